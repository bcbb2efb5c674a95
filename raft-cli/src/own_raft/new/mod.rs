//! `raft-sim new`: writes the skeleton of a Raft, with its adapter for the handler protocol (docs/any-language.md).

use std::io::Write;
use std::path::PathBuf;

use crate::shared::error::Error;
use crate::shared::output_file::{Kind, OutputFile};

#[derive(clap::Args, Debug)]
pub(crate) struct New {
    /// The language of the skeleton.
    language: Language,
    /// The folder to write. No file in it is overwritten.
    #[arg(default_value = "my-raft")]
    folder: PathBuf,
}

#[derive(clap::ValueEnum, Clone, Copy, Debug)]
enum Language {
    Rust,
    Python,
    Go,
}

/// The tasks and tests of "Build your own Raft". The page's `workshop-tasks.test.ts` generates this file.
pub(crate) const TASKS: &str = include_str!("tasks.md");

struct Skeleton {
    /// The path and content of each file. The first file is the one that the user edits.
    files: &'static [(&'static str, &'static str)],
    test: &'static str,
}

/// The skeleton's Cargo.toml. It is a string because `cargo package` omits any folder that contains a manifest. The
/// empty `[workspace]` keeps the skeleton out of a surrounding workspace.
const CARGO_MANIFEST: &str = r#"[package]
name = "my-raft"
version = "0.1.0"
edition = "2024"

[dependencies]
serde = { version = "1", features = ["derive"] }
serde_json = "1"

[profile.dev]
opt-level = 1

[workspace]
"#;

const RUST: Skeleton = Skeleton {
    files: &[
        ("src/raft.rs", include_str!("rust/raft.rs")),
        ("src/messages.rs", include_str!("rust/messages.rs")),
        ("src/adapter.rs", include_str!("rust/adapter.rs")),
        ("src/main.rs", include_str!("rust/main.rs")),
        ("Cargo.toml", CARGO_MANIFEST),
    ],
    test: "cargo build && raft-sim test --stage 1 -- target/debug/my-raft",
};

const PYTHON: Skeleton = Skeleton {
    files: &[("raft.py", include_str!("python/raft.py")), ("adapter.py", include_str!("python/adapter.py"))],
    test: if cfg!(windows) {
        "raft-sim test --stage 1 -- python adapter.py"
    } else {
        "raft-sim test --stage 1 -- python3 adapter.py"
    },
};

const GO: Skeleton = Skeleton {
    files: &[
        ("raft.go", include_str!("go/raft.go")),
        ("messages.go", include_str!("go/messages.go")),
        ("adapter.go", include_str!("go/adapter.go")),
        ("go.mod", "module my-raft\n\ngo 1.22\n"),
    ],
    test: "go build && raft-sim test --stage 1 -- ./my-raft",
};

pub(crate) fn new(args: &New, out: &mut impl Write) -> Result<(), Error> {
    let Skeleton { files, test } = match args.language {
        Language::Rust => RUST,
        Language::Python => PYTHON,
        Language::Go => GO,
    };
    let own_file = files[0].0;
    let readme = include_str!("readme.md").replace("{file}", own_file).replace("{test}", test) + TASKS;
    let files = files.iter().copied().chain([("README.md", readme.as_str())]);
    let files: Vec<_> = files.map(|(name, text)| (args.folder.join(name), text)).collect();
    if let Some((path, _)) = files.iter().find(|(path, _)| path.symlink_metadata().is_ok()) {
        return Err(Error::unreadable(path, "the file exists, so nothing was written; name another folder"));
    }
    let outputs = files.iter().map(|(path, _)| OutputFile::open(path, Kind::Skeleton, &[]));
    let outputs: Vec<_> = outputs.collect::<Result<_, _>>()?;
    for (output, (_, text)) in outputs.into_iter().zip(files) {
        output.save(text)?;
    }
    let folder = args.folder.display();
    Ok(writeln!(out, "Wrote {folder}. Write stage 1 in {own_file}, and test it in that folder:\n\n    {test}")?)
}
