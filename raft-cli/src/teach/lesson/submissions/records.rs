//! Splits a text into records: CSV records if some separator fits, otherwise lines.

use super::codes;

/// The usual CSV separators. If two fit a text equally well, the later wins, as names and numbers often contain commas.
const SEPARATORS: [u8; 4] = *b",|;\t";
/// Characters that people type next to a completion code, and that are never taken for a CSV separator.
const TYPED: &[u8] = b"\"'`()<>[]{}.:-_=";
/// The minimum length of a completion code. A shorter match is an example in a form's question, such as "raft1-…".
const CODE_CHARS_MIN: usize = 18;

pub(super) struct Record {
    /// The line at which the record starts, counted from 1.
    pub(super) line: usize,
    /// The trimmed cells. At least one cell contains a letter or a digit.
    pub(super) cells: Vec<String>,
    /// The index of the first cell with a completion code.
    pub(super) code_column: Option<usize>,
}

impl Record {
    fn new<'a>(line: usize, cells: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let cells: Vec<String> = cells.into_iter().map(|cell| cell.trim().to_owned()).collect();
        let has_code = |cell: &String| codes::split(cell).1.iter().any(|code| code.len() >= CODE_CHARS_MIN);
        let code_column = cells.iter().position(has_code);
        cells.iter().any(|cell| cell.contains(char::is_alphanumeric)).then_some(Self { line, cells, code_column })
    }

    pub(super) fn codes(&self) -> Vec<String> {
        self.cells.iter().flat_map(|cell| codes::split(cell).1).collect()
    }

    pub(super) fn is_comment(&self) -> bool {
        self.cells[0].starts_with('#') && self.codes().is_empty()
    }
}

pub(super) fn split(text: &str) -> Vec<Record> {
    // Excel names the separator in a first line such as `sep=;`.
    if let [b's', b'e', b'p', b'=', separator, b'\n', ..] = text.as_bytes() {
        return as_csv(text, *separator).into_iter().skip(1).collect();
    }
    let separators =
        beside_first_code(text).chain(SEPARATORS).filter(|&separator| text.contains(char::from(separator)));
    let has_open_quote = text.matches('"').count() % 2 == 1;
    let tables = separators.map(|separator| as_csv(text, separator));
    let best = tables.filter_map(|records| Some((fit(&records, has_open_quote)?, records))).max_by_key(|(fit, _)| *fit);
    best.map_or_else(|| as_lines(text), |(_, records)| records)
}

/// The punctuation before and after the first completion code, as candidates for an unusual CSV separator.
fn beside_first_code(text: &str) -> impl Iterator<Item = u8> {
    let sides = codes::split(text).1.first().and_then(|code| text.split_once(code.as_str()));
    let around = [' ', '"'];
    let bytes = sides.map(|(before, after)| {
        [before.trim_end_matches(around).bytes().last(), after.trim_start_matches(around).bytes().next()]
    });
    bytes.into_iter().flatten().flatten().filter(|byte| byte.is_ascii_punctuation() && !TYPED.contains(byte))
}

fn as_lines(text: &str) -> Vec<Record> {
    (1..).zip(text.lines()).filter_map(|(line, text)| Record::new(line, [text])).collect()
}

fn as_csv(text: &str, separator: u8) -> Vec<Record> {
    let mut reader =
        csv::ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).from_reader(text.as_bytes());
    let (mut records, mut line, mut counted) = (Vec::new(), 1, 0);
    // `flatten` drops nothing, because a flexible reader cannot fail on valid UTF-8.
    for record in reader.records().flatten() {
        // The reader's position is before any empty lines that it skipped, so skip them here too.
        let position = record.position().map_or(counted, |position| position.byte() as usize);
        let start = text.len() - text[position..].trim_start_matches('\n').len();
        line += text[counted..start].matches('\n').count();
        counted = start;
        records.extend(Record::new(line, &record));
    }
    records
}

/// The most frequent number of cells per record. If any records have a completion code, only those count.
pub(super) fn usual_width(records: &[Record]) -> usize {
    let has_codes = records.iter().any(|record| record.code_column.is_some());
    let counted = records.iter().filter(|record| record.code_column.is_some() == has_codes);
    let mut widths: Vec<usize> = counted.map(|record| record.cells.len()).collect();
    widths.sort_unstable();
    widths.chunk_by(usize::eq).max_by_key(|equal| equal.len()).map_or(0, |equal| equal[0])
}

/// Rates how well a CSV separator has split a text: returns how many records have the most frequent number of cells,
/// and that number. `None` if the records form no table.
fn fit(records: &[Record], has_open_quote: bool) -> Option<(usize, usize)> {
    let width = usual_width(records);
    // Reject this split if an unclosed quotation mark has joined several learners' lines into one cell.
    let is_joined = |record: &Record| {
        (has_open_quote || record.cells.len() != width)
            && record.cells.iter().any(|cell| cell.contains('\n') && codes::split(cell).1.len() > 1)
    };
    let regular = records.iter().filter(|record| record.cells.len() == width).count();
    (width > 1 && !records.iter().any(is_joined)).then_some((regular, width))
}
