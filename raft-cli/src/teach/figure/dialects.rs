//! Rewrites what other dialects add to CommonMark, so that its parser tells their code from their text.
//! Every replacement has the length of its original, so offsets stay valid.

use pulldown_cmark::{Event, Options, Parser, Tag};

/// What follows these is indented by four spaces: the boxes and tabs of MkDocs, and a definition.
const BOX_SIGNS: [&str; 7] = ["!!! ", "??? ", "???+ ", "=== ", "===+ ", "===! ", ":   "];
/// A list item with the same indentation.
const ITEM: &str = "-   x";

/// Markdown in which each box is a list item.
pub(super) fn from_markdown(text: &str) -> String {
    let mut common = String::with_capacity(text.len());
    for line in body(text).split_inclusive('\n') {
        let content = line.trim_start_matches([' ', '\t', '>']);
        // Without a title, `===` underlines a heading.
        match BOX_SIGNS.into_iter().find(|signs| content.trim_end().starts_with(signs)) {
            Some(signs) => {
                let indent = &line[..line.len() - content.len()];
                common.extend([indent, &ITEM[..signs.len()], &content[signs.len()..]]);
            }
            None => common += line,
        }
    }
    common
}

/// MDX has neither indented code nor blocks of HTML. So tags become text, and indentation moves to the line before.
pub(super) fn from_mdx(text: &str) -> String {
    let mut common = String::with_capacity(text.len());
    for line in body(text).replace('<', "%").replace('\r', " ").split_inclusive('\n') {
        let content = without_item_marker(line.trim_start_matches([' ', '\t']));
        let content_start = common.len() + line.len() - content.len();
        if content_start > common.len() {
            common.pop();
            common += &" ".repeat(content_start - 1 - common.len());
            common.push('\n');
        }
        common += content;
    }
    common
}

fn without_item_marker(line: &str) -> &str {
    let Some((marker, content)) = line.split_once(' ') else { return line };
    let is_number = marker.strip_suffix(['.', ')']).is_some_and(|digits| digits.parse::<u32>().is_ok());
    if is_number || ["-", "*", "+"].contains(&marker) { content.trim_start_matches(' ') } else { line }
}

/// The text with empty lines for its byte order mark and front matter, and a line feed for each lone carriage return.
fn body(text: &str) -> String {
    let lines: Vec<_> =
        text.trim_start_matches('\u{feff}').split("\r\n").map(|line| line.replace('\r', "\n")).collect();
    let unmarked = lines.join("\r\n");
    // Only at the start: further down, `---` separates slides.
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let body = match Parser::new_ext(&unmarked, options).into_offset_iter().next() {
        Some((Event::Start(Tag::MetadataBlock(_)), range)) if range.start == 0 => &unmarked[range.end..],
        _ => &unmarked,
    };
    "\n".repeat(text.len() - body.len()) + body
}
