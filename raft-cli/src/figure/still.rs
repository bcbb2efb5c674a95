//! Puts pictures into their tags.

use super::tags::{Found, Syntax};

/// The attribute of the pictures that this command has made, and may therefore replace.
pub(super) const MARK: &str = "data-raft-sim";
/// Signs that Markdown, or a template language around it, would interpret within a line of HTML.
const MARKUP: &str = "*_`[]{}|$\\~";

pub(super) fn marked(svg: &str) -> String {
    svg.replacen("<svg", &format!("<svg {MARK}=\"\""), 1)
}

/// The text with each picture as the first child of its tag, or in the place of an earlier picture.
pub(super) fn embed<'a>(text: &str, pictures: impl Iterator<Item = (&'a Found, &'a str)>, syntax: Syntax) -> String {
    let (mut result, mut copied) = (String::new(), 0);
    for (figure, svg) in pictures.filter(|(figure, _)| !figure.has_own_still) {
        let replaced = figure.embedded.clone().unwrap_or(figure.start_tag.end..figure.start_tag.end);
        result += &text[copied..replaced.start];
        if figure.embedded.is_none() {
            result += &line_break(text, figure, syntax).unwrap_or_default();
        }
        result += &child(svg);
        copied = replaced.end;
    }
    result + &text[copied..]
}

/// A start tag that is alone on its line stays so, because only then is it a block of HTML in Markdown.
fn line_break(text: &str, figure: &Found, syntax: Syntax) -> Option<String> {
    let after = text[figure.start_tag.end..].trim_start_matches([' ', '\t']);
    let line_end = ["\r\n", "\n"].into_iter().find(|end| after.starts_with(end))?;
    let indent = text[..figure.start_tag.start].rsplit(['\n', '\u{feff}']).next()?;
    let is_indent = |sign| matches!(sign, ' ' | '\t') || (sign == '>' && syntax != Syntax::Html);
    indent.chars().all(is_indent).then(|| format!("{line_end}{indent}"))
}

/// One line of ASCII, which means the same in every encoding and in Markdown.
fn child(svg: &str) -> String {
    let mut line = String::new();
    for sign in marked(&svg.replacen("<svg", "<svg slot=\"still\"", 1)).chars() {
        match sign {
            '\r' | '\n' => line.push(' '),
            _ if !sign.is_ascii() || MARKUP.contains(sign) => line += &format!("&#{};", u32::from(sign)),
            _ => line.push(sign),
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::tags::find;

    fn embedded(text: &str, svg: &str, syntax: Syntax) -> String {
        let tags = find(text, syntax).unwrap();
        embed(text, tags.figures.iter().map(|figure| (figure, svg)), syntax)
    }

    #[test]
    fn a_picture_is_added_once_and_nothing_else_changes() {
        let child = "<svg data-raft-sim=\"\" slot=\"still\"><svg></svg>&#19968;&#42;</svg>";
        for (text, syntax, before_child) in [
            ("\u{feff}<p>é<raft-figure a=1>%Caption <svg></svg></raft-figure>\r\n", Syntax::Html, ""),
            ("a\r\n\t<raft-figure>%\r\n\tCaption\r\n</raft-figure>", Syntax::Html, "\r\n\t"),
            ("> <raft-figure>%\n> Caption\n> </raft-figure>", Syntax::Markdown, "\n> "),
        ] {
            let first = embedded(&text.replace('%', ""), "<svg>old</svg>", syntax);
            let second = embedded(&first, "<svg><svg></svg>一*</svg>", syntax);
            assert_eq!(second, text.replace('%', &format!("{before_child}{child}")));
            assert_eq!(embedded(&second, "<svg>old</svg>", syntax), first);
        }
    }

    #[test]
    fn the_authors_own_still_stays() {
        for still in ["<img slot=still src=a.png>", "<svg slot='still'></svg>"] {
            let text = format!("<raft-figure>{still}</raft-figure>");
            assert_eq!(embedded(&text, "<svg></svg>", Syntax::Html), text);
        }
    }
}
