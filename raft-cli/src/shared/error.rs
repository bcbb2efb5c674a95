//! The errors that end a command without a verdict.

use std::path::PathBuf;
use std::{fmt, io};

/// Why a command could not do its work.
#[derive(Debug)]
pub(crate) enum Error {
    /// A file could not be read or written.
    File { path: PathBuf, error: io::Error },
    /// A file exceeds the size limit.
    TooLarge { path: PathBuf, at_most: u64 },
    /// A file has invalid content.
    Unreadable { path: PathBuf, why: String },
    /// The arguments or the scenario are invalid, or another error that a message describes.
    Scenario(String),
    /// A tested program has ended, hangs or breaks the protocol. The text may have several lines.
    Program(String),
    /// The output could not be written.
    Output(io::Error),
    /// Ctrl+C came before there was anything to report.
    Interrupted,
}

impl Error {
    pub(crate) fn is_closed_pipe(&self) -> bool {
        matches!(self, Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe)
    }

    pub(crate) fn unreadable(path: impl Into<PathBuf>, why: impl ToString) -> Self {
        Self::Unreadable { path: path.into(), why: why.to_string() }
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File { path, error } => write!(f, "{}: {error}", path.display()),
            Self::TooLarge { path, at_most } => {
                write!(f, "{} is larger than {at_most} bytes, the size limit", path.display())
            }
            Self::Unreadable { path, why } => write!(f, "{}: {why}", path.display()),
            Self::Scenario(why) | Self::Program(why) => f.write_str(why),
            Self::Interrupted => f.write_str("interrupted"),
            Self::Output(error) => write!(f, "the output could not be written: {error}"),
        }
    }
}
