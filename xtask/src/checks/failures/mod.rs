//! Extracts the name and error of each failure from the output of test programs and compilers.

#[cfg(test)]
mod tests;

use crate::error::Error;

/// The number of final output lines to show if no line looks like an error.
const LAST_LINES: usize = 10;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Failure {
    /// `None` if the check failed outside any test.
    pub(super) test: Option<String>,
    /// The error's lines. The most informative comes first, because the report may cut the rest.
    pub(super) error: Vec<String>,
}

impl Failure {
    fn of_test(name: &str, error: &[&str]) -> Self {
        Self { test: Some(name.trim().to_owned()), error: tidied(error) }
    }

    /// A failure outside any test: a compile error, a linter's finding or a failed installation.
    pub(super) fn without_test(error: &Error) -> Self {
        let Error::Command { line, outcome, output } = error else {
            return Self { test: None, error: error.to_string().lines().map(str::to_owned).collect() };
        };
        let lines: Vec<&str> = output.lines().collect();
        let first = first_finding(&lines).unwrap_or(lines.len().saturating_sub(LAST_LINES));
        let mut error = tidied(&lines[first..]);
        error.push(format!("`{line}` {outcome}"));
        Self { test: None, error }
    }
}

/// The line at which the first finding of a compiler, linter or formatter starts.
fn first_finding(lines: &[&str]) -> Option<usize> {
    const MARKS: [&str; 6] = ["error", "Error", "ERROR", "-->", "Diff", "warn"];
    let is_separator = |char: char| char.is_whitespace() || ":[]".contains(char);
    // npm repeats its script after `>`, with options such as `--log-level warn`.
    let is_marked = |line: &&str| !line.starts_with("> ") && line.split(is_separator).any(|word| MARKS.contains(&word));
    // Look for a rustc error first: its warnings come earlier, and contain `-->` too.
    let of_rustc = lines.iter().position(|line| line.starts_with("error"));
    let marked = of_rustc.or_else(|| lines.iter().position(is_marked))?;
    // An indented line belongs to the heading above it: ESLint's file name, or Ruff's rule.
    lines[..=marked].iter().rposition(|line| !line.starts_with(' '))
}

/// Removes empty lines, JavaScript stack frames and the common indentation.
fn tidied(lines: &[&str]) -> Vec<String> {
    let is_frame = |line: &str| line.trim_start().starts_with("at ") && line.contains(':');
    let kept: Vec<&str> = lines.iter().copied().filter(|line| !line.trim().is_empty() && !is_frame(line)).collect();
    let indentation = kept.iter().map(|line| line.len() - line.trim_start_matches(' ').len()).min().unwrap_or(0);
    kept.iter().map(|line| line[indentation..].trim_end().to_owned()).collect()
}

/// Splits `text` into named sections. One starts where `heading` returns a name, and ends at the next or at `is_end`.
fn sections<'a>(
    text: &'a str,
    heading: impl Fn(&'a str) -> Option<&'a str>,
    is_end: impl Fn(&str) -> bool,
) -> Vec<(&'a str, Vec<&'a str>)> {
    let (mut sections, mut is_open) = (Vec::new(), false);
    for line in text.lines() {
        if let Some(name) = heading(line) {
            sections.push((name, Vec::new()));
            is_open = true;
        } else if is_end(line) {
            is_open = false;
        } else if let Some((_, lines)) = sections.last_mut().filter(|_| is_open) {
            lines.push(line);
        }
    }
    sections
}

/// cargo test prints `---- NAME stdout ----` above the output of a failed test, and wasm-pack `---- NAME output ----`.
pub(super) fn cargo(text: &str) -> Vec<Failure> {
    fn heading(line: &str) -> Option<&str> {
        let title = line.strip_prefix("---- ")?;
        title.strip_suffix(" stdout ----").or_else(|| title.strip_suffix(" output ----"))
    }
    let failed = sections(text, heading, |line| line == "failures:");
    let failed = failed.iter().map(|(name, output)| Failure::of_test(name, error_in_rust_output(output)));
    failed.chain(text.lines().filter_map(crash)).collect()
}

/// The last panic or returned error without its backtrace. Other output, such as a compile error, is kept whole.
fn error_in_rust_output<'a>(output: &'a [&'a str]) -> &'a [&'a str] {
    let start = output.iter().rposition(|line| line.contains("panicked at ") || line.starts_with("Error: "));
    let error = &output[start.unwrap_or(0)..];
    let is_trailer =
        |line: &&str| ["stack backtrace:", "Stack:", "note: run with"].iter().any(|it| line.trim().starts_with(it));
    &error[..error.iter().position(is_trailer).unwrap_or(error.len())]
}

/// Detects a crashed test program, which prints no list of failures.
fn crash(line: &str) -> Option<Failure> {
    if line.ends_with("has overflowed its stack") {
        return Some(Failure::of_test(line.split('\'').nth(1)?, &[line]));
    }
    let is_killed = line.trim_start().starts_with("process didn't exit successfully") && line.contains("(signal: ");
    is_killed.then(|| Failure { test: None, error: tidied(&[line]) })
}

/// `node --test` ends with `✖ failing tests:`, and then has `✖ NAME (1.5ms)` above each indented error.
pub(super) fn node(text: &str) -> Vec<Failure> {
    fn heading(line: &str) -> Option<&str> {
        let title = line.strip_prefix("✖ ")?;
        Some(title.strip_suffix("ms)").and_then(|timed| timed.rsplit_once(" (")).map_or(title, |(name, _)| name))
    }
    // The output may hold several lists of failures. Each ends at a line that is neither indented nor a heading.
    let is_in_list = |line: &&str| line.is_empty() || ["  ", "✖ ", "test at "].iter().any(|it| line.starts_with(it));
    let mut failures = Vec::new();
    for rest in text.split("✖ failing tests:\n").skip(1) {
        let list = rest.lines().take_while(is_in_list).collect::<Vec<_>>().join("\n");
        for (name, error) in sections(&list, heading, |line| line.starts_with("test at ")) {
            // A test file that cannot load is listed only as "test failed". Its error is above its first `✖` line.
            if error.first() == Some(&"  'test failed'") {
                let before = text.split(&format!("✖ {name}")).next().unwrap_or_default();
                let is_error = |line: &&str| line.split([' ', ':']).next().is_some_and(|word| word.ends_with("Error"));
                failures.push(Failure::of_test(name, &[before.lines().rfind(is_error).unwrap_or(error[0])]));
                continue;
            }
            // Cut at the stack trace: the error's fields follow it, and only repeat the message.
            let message = error.iter().position(|line| line.starts_with("      at ")).unwrap_or(error.len());
            failures.push(Failure::of_test(name, &error[..message]));
        }
    }
    failures
}

/// Playwright prints `  1) [PROJECT] › FILE › TITLE ───` above each error.
pub(super) fn playwright(text: &str) -> Vec<Failure> {
    fn heading(line: &str) -> Option<&str> {
        let (number, title) = line.strip_prefix("  ")?.split_once(") ")?;
        number.parse::<u32>().ok().map(|_| title.trim_end_matches([' ', '─']))
    }
    let is_end = |line: &str| line.starts_with("    attachment #") || !(line.is_empty() || line.starts_with("   "));
    sections(text, heading, is_end).iter().map(|(name, error)| Failure::of_test(name, error)).collect()
}

/// pytest ends with a summary of lines such as `FAILED tests/test_png.py::test_size - assert 1 == 2`.
pub(super) fn pytest(text: &str) -> Vec<Failure> {
    fn heading(line: &str) -> Option<&str> {
        line.strip_prefix("FAILED ").or_else(|| line.strip_prefix("ERROR "))
    }
    let Some((details, summary)) = text.rsplit_once(" short test summary info ") else { return Vec::new() };
    let failure = |title: &str| match title.split_once(" - ") {
        Some((name, error)) => Failure::of_test(name, &[error]),
        // For a test file that cannot be imported, the error is not in the summary line but in the details above.
        None => {
            let mut section = details.lines().skip_while(|line| !line.contains(title));
            Failure::of_test(title, section.find_map(|line| line.strip_prefix("E ")).as_slice())
        }
    };
    summary.lines().filter_map(heading).map(failure).collect()
}
