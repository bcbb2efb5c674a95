//! Reads the files of a trace.

use std::io::Read;
use std::path::{Path, PathBuf};

use raft_sim::trace::{
    Decoder, Limits, LoadError, LoadErrorKind, LoadOptions, Loader, OnError, Source, Trace, TraceCheck,
};
use regex::Regex;

use crate::args::TraceInput;
use crate::error::Error;

const CHUNK_BYTES: u64 = 1 << 16;

/// Reads, orders and checks a trace. `options` supplies what `input` does not set.
pub(crate) fn load(input: &TraceInput, options: LoadOptions) -> Result<Trace, Error> {
    let on_error = if input.keep_going { OnError::LeaveOut } else { OnError::Refuse };
    let mut loader = Loader::new(LoadOptions { on_error, format: input.format, one_clock: input.one_clock, ..options });
    if let Some(run) = input.run {
        loader.select_run(run);
    }
    for path in &input.files {
        let unreadable = |error| Error::File { path: path.clone(), error };
        let mut file = crate::load::open(path).map_err(unreadable)?;
        let mut matcher = input.pattern.as_ref().map(Matcher::new);
        loader.start_file().map_err(|error| explain(input, path, &error))?;
        loader.name_file(&path.to_string_lossy());
        let mut last = false;
        while !last && !loader.has_stopped() {
            let mut chunk = Vec::new();
            last = (file.by_ref().take(CHUNK_BYTES).read_to_end(&mut chunk).map_err(unreadable)? as u64) < CHUNK_BYTES;
            let pushed = match &mut matcher {
                Some(matcher) => matcher.push(&chunk, last, &mut loader),
                None => loader.push(&chunk),
            };
            pushed.map_err(|error| explain(input, path, &error))?;
        }
    }
    loader.finish().and_then(TraceCheck::finish).map_err(|error| explain(input, &input.files[0], &error))
}

/// Adds the file and the next step. `current` is named if the error has no line.
fn explain(input: &TraceInput, current: &Path, error: &LoadError) -> Error {
    let hint = match error.kind {
        LoadErrorKind::InvalidLine => ". --keep-going skips invalid lines",
        LoadErrorKind::UnknownFormat => ". See docs/trace-formats.md, or describe the lines with --pattern",
        LoadErrorKind::Empty if input.pattern.is_some() => " that matches --pattern",
        _ => "",
    };
    let path = error.source.map_or(current, |source| &input.files[source.file as usize]);
    Error::unreadable(path, format!("{error}{hint}"))
}

/// A line number, with its file if there are several.
pub(crate) fn place(files: &[PathBuf], source: Source) -> String {
    match files {
        [_] => source.line.to_string(),
        _ => format!("{} of {}", source.line, files[source.file as usize].display()),
    }
}

/// Applies a regular expression to each line of one file.
struct Matcher<'a> {
    pattern: &'a Regex,
    decoder: Decoder,
    partial: Vec<u8>,
    line: u32,
}

impl<'a> Matcher<'a> {
    fn new(pattern: &'a Regex) -> Self {
        Self { pattern, decoder: Decoder::default(), partial: Vec::new(), line: 0 }
    }

    fn push(&mut self, chunk: &[u8], last: bool, loader: &mut Loader) -> Result<(), LoadError> {
        self.partial.extend(self.decoder.decode(chunk, last)?);
        let whole_lines = self.partial.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1);
        let rest = self.partial.split_off(if last { self.partial.len() } else { whole_lines });
        for line in String::from_utf8_lossy(&std::mem::replace(&mut self.partial, rest)).lines() {
            self.line += 1;
            let groups = self.pattern.captures(line);
            let group = |name| Some(groups.as_ref()?.name(name)?.as_str());
            loader.push_match(
                self.line,
                group("time").unwrap_or(""),
                group("server").unwrap_or(""),
                group("text").unwrap_or(line),
            )?;
        }
        let Limits { line_bytes, lines, .. } = Limits::DEFAULT;
        if self.partial.len() > line_bytes || u64::from(self.line) > lines {
            let message =
                format!("line {}: expected at most {lines} lines of {line_bytes} bytes, found more", self.line + 1);
            return Err(LoadError { source: None, kind: LoadErrorKind::Limit, message });
        }
        Ok(())
    }
}
