use super::*;
use std::path::PathBuf;

struct Folder(PathBuf);

impl Folder {
    fn new(name: &str, files: &[(&str, &str)]) -> Self {
        let folder = std::env::temp_dir().join(format!("raft-xtask-sizes-{name}-{}", std::process::id()));
        for (path, content) in files {
            let path = folder.join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, content).unwrap();
        }
        Self(folder)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

const ESSAY_PAGE: &str = r#"<script src="./site-theme.js"></script><script src="./invent-raft.js"></script>"#;

/// Each file's name, content and fake gzipped size. The sizes are chosen so that a sum shows which files it includes.
const SITE: [(&str, &str, u64); 24] = [
    ("index.html", r#"<script type="module" src="./page.js"></script><a href="embed.js">embed</a"#, 0),
    ("page.js", r#"import{a}from"./chunks/a.js";import('./chunks/late.js')"#, 1),
    ("chunks/a.js", r#"import "./b.js"; import "/nowhere.js""#, 10),
    ("chunks/b.js", "b('raft_wasm_bg-A.wasm')", 100),
    ("raft_wasm_bg-A.wasm", "\0asm", 1_000),
    ("chunks/late.js", "late('./raft_wasm_trace_bg-A.wasm')", 10_000),
    ("raft_wasm_trace_bg-A.wasm", "\0asm", 100_000),
    ("raft_wasm_lesson_bg-A.wasm", "\0asm", 200_000),
    ("raft_wasm_hosted_bg-A.wasm", "\0asm", 300_000),
    ("raft_wasm_explore_bg-A.wasm", "\0asm", 400_000),
    ("raft-playground.iife.js", "the element in one script", 50_000),
    ("raft-playground.html", "<p>the same in one file</p>", 60_000),
    ("invent-raft.html", ESSAY_PAGE, 1),
    ("invent-raft.zh-Hans.html", ESSAY_PAGE, 2),
    ("keep-raft-running.html", ESSAY_PAGE, 4),
    ("keep-raft-running.zh-Hans.html", ESSAY_PAGE, 5),
    ("invent-raft.css", "", 10),
    ("site-header.css", "", 20),
    ("site-theme.js", "", 40),
    ("invent-raft.js", r#"import "./chunk-A.js"; import "./raft-figure.js""#, 100),
    ("chunk-A.js", "", 200),
    ("raft-figure.js", "", 1_000),
    ("raft_wasm_figure_bg-A.wasm", "\0asm", 10_000),
    ("raft-figure.iife.js", "", 100_000),
];

fn site(name: &str) -> Folder {
    Folder::new(name, &SITE.map(|(name, content, _)| (name, content)))
}

/// The bytes of the named downloads of [`SITE`].
fn bytes_of<const N: usize>(test: &str, names: [&str; N]) -> [u64; N] {
    let folder = site(test);
    let mut files = weigh(&folder.0).unwrap().files;
    for file in &mut files {
        file.gzip_bytes = SITE.iter().find(|(name, ..)| Path::new(name) == Path::new(&file.name)).unwrap().2;
    }
    let downloads = downloads::downloads(&folder.0, &files).unwrap();
    names.map(|name| downloads.iter().find(|download| download.name == name).unwrap().bytes)
}

/// A report of downloads whose limit is 9 kB, compared with `file`.
fn report(file: &Path, sizes: &[(&'static str, u64)]) -> Report {
    let downloads = sizes.iter().map(|&(name, bytes)| Download { name, gzipped: true, bytes, bytes_max: 9_000 });
    Report { files: Vec::new(), downloads: downloads.collect(), recorded: Recorded::default() }.compared_with(file)
}

fn rows(file: &Path) -> Vec<String> {
    std::fs::read_to_string(file).unwrap().lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
}

#[test]
fn each_download_counts_only_the_files_that_it_loads() {
    let names = ["first load", "classic script", "single file", "figure", "trace module"];
    assert_eq!(bytes_of("page", names), [1_111, 50_000, 27, 11_000, 100_000]);
}

#[test]
fn each_essay_is_weighed_in_its_larger_language() {
    assert_eq!(bytes_of("essay", ["essay text", "whole essay"]), [75, 11_375]);
}

#[test]
fn a_missed_budget_is_reported_with_the_size_and_the_limit() {
    let folder = Folder::new("missed", &[("sizes.tsv", "figure\t9001\nessay\t9000\nfile\t9500\n")]);
    let mut report = report(&folder.0.join("sizes.tsv"), &[("figure", 9_001), ("essay", 9_000), ("file", 9_500)]);
    report.downloads[2].gzipped = false;
    assert_eq!(
        report.misses(),
        ["figure: 9.0 kB gzipped, 0.0 kB over the limit of 9.0 kB", "file: 9.5 kB, 0.5 kB over the limit of 9.0 kB"]
    );
    assert!(report.to_string().contains("!!! OVER BUDGET: figure"));
    assert!(report.to_string().contains("MISSED"));
}

#[test]
fn each_size_is_shown_with_its_change_since_it_was_recorded() {
    let folder = Folder::new("recorded", &[("sizes.tsv", "<<<<<<< HEAD\nfigure\tmany\n")]);
    let file = folder.0.join("sizes.tsv");
    let unrecorded = report(&file, &[("figure", 1_000)]);
    assert_eq!(unrecorded.summary(), "figure 1.0 kB (unrecorded)");
    assert_eq!(unrecorded.misses(), ["figure: no size is recorded; run `cargo xtask build --record-sizes`"]);

    report(&file, &[("figure", 1_000), ("essay", 2_000), ("file", 3_000)]).record(&file, None).unwrap();
    let later = report(&file, &[("figure", 1_016), ("essay", 1_999), ("file", 3_000)]);
    assert_eq!(later.summary(), "figure 1.0 kB (+16 B), essay 2.0 kB (-1 B), file 3.0 kB (unchanged)");
    assert!(later.to_string().contains("1.0 kB       +16 B      9.0 kB  kept"), "{later}");
}

#[test]
fn growth_over_two_percent_is_a_miss_until_it_is_recorded_with_a_reason() {
    let folder = Folder::new("growth", &[("sizes.tsv", "figure\t5000\nessay\t5000\n")]);
    let file = folder.0.join("sizes.tsv");
    let sizes = [("figure", 5_101), ("essay", 5_100)];
    let misses = report(&file, &sizes).misses();
    assert_eq!(misses.len(), 1);
    assert!(misses[0].starts_with("figure: grew by over 2 %, from 5.0 kB to 5.1 kB;"), "{misses:?}");

    let refusal = report(&file, &sizes).record(&file, None).unwrap_err().to_string();
    assert!(refusal.starts_with("figure: grew") && refusal.contains("--reason"), "{refusal}");
    assert_eq!(rows(&file), ["figure\t5000", "essay\t5000"]);

    report(&file, &sizes).record(&file, Some("Figures\tshow\nleases")).unwrap();
    assert_eq!(rows(&file), ["figure\t5101\tFigures show leases", "essay\t5100"]);
    assert!(report(&file, &sizes).misses().is_empty());
}

#[test]
fn a_reason_stays_until_its_download_needs_another() {
    let folder = Folder::new("reasons", &[("sizes.tsv", "figure\t5000\tLeases\nessay\t5000\tChinese\n")]);
    let file = folder.0.join("sizes.tsv");
    report(&file, &[("figure", 5_050), ("essay", 4_000)]).record(&file, None).unwrap();
    assert_eq!(rows(&file), ["figure\t5050\tLeases", "essay\t4000\tChinese"]);
    report(&file, &[("figure", 5_050), ("essay", 5_000)]).record(&file, Some("A new section")).unwrap();
    assert_eq!(rows(&file), ["figure\t5050\tLeases", "essay\t5000\tA new section"]);
}

#[test]
fn a_site_without_a_module_is_an_error() {
    for (file, complaint) in
        [("raft_wasm_bg-A.wasm", "contains no wasm module"), ("raft_wasm_lesson_bg-A.wasm", "no raft_wasm_lesson_bg")]
    {
        let folder = site("incomplete");
        std::fs::remove_file(folder.0.join(file)).unwrap();
        assert!(weigh(&folder.0).unwrap_err().to_string().contains(complaint), "{file}");
    }
}

#[test]
fn kilobytes_are_thousands_with_one_rounded_decimal() {
    assert_eq!(kilobytes(0), "0.0 kB");
    assert_eq!(kilobytes(49), "0.0 kB");
    assert_eq!(kilobytes(50), "0.1 kB");
    assert_eq!(kilobytes(99_950), "100.0 kB");
}
