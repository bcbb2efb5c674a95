//! Reads the files of a trace.

use std::path::{Path, PathBuf};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use raft_sim::trace::{
    Decoder, Format, Limits, LoadError, LoadErrorKind, LoadOptions, Loader, OnError, Source, Trace, TraceCheck,
    Unpacker,
};
use regex::Regex;

use crate::logs::trace_files::{self, Listed};
use crate::shared::error::Error;
use crate::shared::progress::Progress;

#[derive(clap::Args, Debug, Default)]
pub(crate) struct TraceInput {
    /// Trace or log files of one run (docs/trace-formats.md), also as gzip, zip or a folder, or `-` for standard input.
    #[arg(required = true, value_name = "TRACE")]
    pub(crate) files: Vec<PathBuf>,
    /// Skip unreadable or inconsistent lines and use the rest.
    #[arg(long)]
    pub(crate) keep_going: bool,
    /// Format of the files. By default it is detected from their content.
    #[arg(long, value_parser = format())]
    pub(crate) format: Option<Format>,
    /// Read any text with a regular expression that has the group `server`, and optionally `time` and `text`.
    #[arg(long, value_name = "REGEX", value_parser = pattern, conflicts_with = "format")]
    pub(crate) pattern: Option<Regex>,
    /// Declare that all servers share one clock. A commit before its saves is then a violation.
    #[arg(long)]
    pub(crate) one_clock: bool,
    /// Which of several runs or Raft groups to use, from 1. The default is the first with a violation, or else a trace's
    /// last and a log's largest.
    #[arg(long, value_name = "N")]
    pub(crate) run: Option<u32>,
}

fn format() -> impl TypedValueParser<Value = Format> {
    PossibleValuesParser::new(Format::ALL.iter().map(|&(name, _)| name))
        .try_map(|name| Format::ALL.iter().find(|(known, _)| *known == name).map(|&(_, format)| format).ok_or(name))
}

fn pattern(text: &str) -> Result<Regex, String> {
    let pattern = Regex::new(text).map_err(|error| error.to_string())?;
    if !pattern.capture_names().any(|name| name == Some("server")) {
        return Err(r"expected a group named `server`, as in '(?<time>\S+) node (?<server>\d+) (?<text>.*)'".to_owned());
    }
    Ok(pattern)
}

/// The number of events between two updates of the progress bar.
const SLICE_EVENTS: usize = 1_000;

/// Reads, orders and checks a trace. `options` supplies the settings that `input` lacks.
///
/// Also returns the files that `Source::file` indexes, including files inside folders and archives.
pub(crate) fn load(input: &TraceInput, options: LoadOptions) -> Result<(Trace, Vec<PathBuf>), Error> {
    let progress = Progress::waiting("Reading");
    let mut listed = trace_files::list(&input.files)?;
    measure(&mut listed, options.limits)?;
    let on_error = if input.keep_going { OnError::LeaveOut } else { OnError::Refuse };
    let mut reading = Reading {
        input,
        unpacker: Unpacker::new(options.limits.bytes),
        loader: Loader::new(LoadOptions { on_error, format: input.format, one_clock: input.one_clock, ..options }),
        files: Vec::new(),
    };
    if let Some(run) = input.run {
        reading.loader.select_run(run);
    }
    for file in &mut listed {
        progress.set_status(&file.path.to_string_lossy());
        reading.read(file).map_err(|error| explain(input, &reading.files, &file.path, &error))?;
    }
    let loaded = reading.loader.finish();
    drop(progress);
    match loaded.and_then(check_all) {
        Ok(trace) => Ok((trace, reading.files)),
        Err(error) => Err(explain(input, &reading.files, &input.files[0], &error)),
    }
}

/// Checks all events. The first Ctrl+C does not stop this, because a finding is certain only at the end of the trace.
fn check_all(mut check: TraceCheck) -> Result<Trace, LoadError> {
    let progress = Progress::start(check.progress().1 as u64, "events");
    for _ in 0..check.progress().1 / SLICE_EVENTS {
        check.advance(SLICE_EVENTS);
        progress.advance(SLICE_EVENTS as u64);
    }
    check.finish()
}

/// Refuses compressed files that unpack to too many bytes, before their lines take any memory.
fn measure(listed: &mut [Listed], limits: Limits) -> Result<(), Error> {
    let mut unpacker = Unpacker::new(limits.bytes);
    for file in listed.iter_mut().filter(|file| !file.is_pipe()) {
        if let Ok(bytes) = file.open() {
            unpacker.add("", bytes, file.is_found);
            unpacker.measure().map_err(|error| Error::unreadable(&file.path, error))?;
        }
    }
    Ok(())
}

struct Reading<'a> {
    input: &'a TraceInput,
    unpacker: Unpacker,
    loader: Loader,
    files: Vec<PathBuf>,
}

impl Reading<'_> {
    /// Reads a file, or the files inside an archive.
    fn read(&mut self, file: &mut Listed) -> Result<(), LoadError> {
        let name = file.path.to_string_lossy().into_owned();
        match file.open() {
            Ok(bytes) => self.unpacker.add(&name, bytes, file.is_found),
            Err(why) => return self.start(name).map(|()| self.loader.skip_rest(&why)),
        }
        while let Some(name) = self.unpacker.next_file()? {
            self.start(name)?;
            let mut matcher = self.input.pattern.as_ref().map(Matcher::new);
            while !self.loader.has_stopped()
                && let Some(chunk) = self.unpacker.read()?
            {
                match &mut matcher {
                    Some(matcher) => matcher.push(&chunk, false, &mut self.loader)?,
                    None => self.loader.push(&chunk)?,
                }
            }
            if let Some(matcher) = &mut matcher {
                matcher.push(&[], true, &mut self.loader)?;
            }
            if let Some(why) = self.unpacker.unread() {
                self.loader.skip_rest(&why);
            }
        }
        Ok(())
    }

    fn start(&mut self, name: String) -> Result<(), LoadError> {
        self.loader.start_file()?;
        self.loader.name_file(&name);
        self.files.push(name.into());
        Ok(())
    }
}

/// Adds the file name and advice to an error. The file is `current` if the error does not point to a line.
fn explain(input: &TraceInput, files: &[PathBuf], current: &Path, error: &LoadError) -> Error {
    let hint = match error.kind {
        LoadErrorKind::InvalidLine => ". --keep-going skips invalid lines",
        LoadErrorKind::UnknownFormat => ". See docs/trace-formats.md, or describe the lines with --pattern",
        LoadErrorKind::Empty if input.pattern.is_some() => " that matches --pattern",
        _ => "",
    };
    let path = error.source.and_then(|source| files.get(source.file as usize)).map_or(current, PathBuf::as_path);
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
        self.partial.extend(self.decoder.decode(chunk));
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
