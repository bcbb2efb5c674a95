//! Rewrites MkDocs and MDX syntax to CommonMark, so that the parser can distinguish code from text.
//! Every replacement has the length of its original, so offsets stay valid.

use pulldown_cmark::{Event, Options, Parser, Tag};

/// Markers whose content is indented by four spaces: the admonitions ("boxes") and tabs of MkDocs, and a definition.
const BOX_SIGNS: [&str; 7] = ["!!! ", "??? ", "???+ ", "=== ", "===+ ", "===! ", ":   "];
/// The Markdown list marker that replaces each of the [`BOX_SIGNS`]. Its content is indented by four spaces too.
const ITEM: &str = "-   x";

/// Rewrites each of the [`BOX_SIGNS`] as a list item, so that its indented content is not parsed as code.
pub(super) fn from_markdown(text: &str) -> String {
    let mut common = String::with_capacity(text.len());
    for line in body(text).split_inclusive('\n') {
        let content = line.trim_start_matches([' ', '\t', '>']);
        // Trim the end, so that a bare `=== `, which underlines a heading, is not taken for the marker of a tab.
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

/// Rewrites MDX, which has no indented code and no HTML blocks: tags become text, and indentation moves to the end of
/// the previous line.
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

/// Replaces the front matter by empty lines, and each lone carriage return by a line feed.
fn body(text: &str) -> String {
    let lines: Vec<_> = text.split("\r\n").map(|line| line.replace('\r', "\n")).collect();
    let whole = lines.join("\r\n");
    // Front matter counts only at the start of the file. Further down, `---` separates slides.
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let body = match Parser::new_ext(&whole, options).into_offset_iter().next() {
        Some((Event::Start(Tag::MetadataBlock(_)), range)) if range.start == 0 => &whole[range.end..],
        _ => &whole,
    };
    "\n".repeat(text.len() - body.len()) + body
}
