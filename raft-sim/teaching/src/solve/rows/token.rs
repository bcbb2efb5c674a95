//! Splits a line into numbers, words and punctuation.

use std::fmt;

pub(super) type Tokenizer = fn(&str) -> Vec<Token>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Token {
    /// A run of digits, kept as text because it may overflow any integer.
    Number(String),
    /// Letters, and the digits that follow them directly, as in `S1`.
    Word(String, String),
    Sign(char),
    /// The annotation `voted S2`, or `voted none`.
    Voted(Option<u32>),
    /// The annotation `candidate`.
    Candidate,
    /// In a figure, the value of the preceding entry.
    #[cfg(feature = "figure")]
    Value(String),
    /// In a figure, the annotation `match 4`.
    #[cfg(feature = "figure")]
    Match(u32),
}

/// The meaning of a word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Keyword {
    Term,
    Commit,
    Leader,
    Down,
    Empty,
    Server,
    Index,
    /// A word that is ignored, such as `for` in "leader for term 8".
    Filler,
}

impl Token {
    pub(super) fn keyword(&self) -> Option<Keyword> {
        let Self::Word(word, _) = self else { return None };
        Some(match word.to_ascii_lowercase().as_str() {
            "term" | "currentterm" | "任期" => Keyword::Term,
            "commit" | "committed" | "commitindex" | "提交" | "已提交" => Keyword::Commit,
            "leader" | "leads" | "领导者" | "领导人" => Keyword::Leader,
            "down" | "crashed" | "宕机" | "崩溃" => Keyword::Down,
            "empty" | "空" => Keyword::Empty,
            "server" | "node" | "peer" | "服务器" | "节点" => Keyword::Server,
            "index" | "indexes" | "indices" | "idx" | "索引" | "下标" | "日志索引" => Keyword::Index,
            "for" | "of" | "in" | "log" | "follower" | "日志" | "跟随者" => Keyword::Filler,
            _ => return None,
        })
    }

    /// Whether the token is a name with a number, such as `S1` or `node2`.
    pub(super) fn is_numbered_server(&self) -> bool {
        matches!(self, Self::Word(_, digits) if !digits.is_empty())
            && matches!(self.keyword(), None | Some(Keyword::Server))
    }

    pub(super) fn is_unknown_word(&self) -> bool {
        matches!(self, Self::Word(_, digits) if digits.is_empty()) && self.keyword().is_none()
    }

    pub(super) const fn is_number(&self) -> bool {
        matches!(self, Self::Number(_))
    }

    /// Whether the token is one of the characters in `signs`.
    pub(super) fn is(&self, signs: &str) -> bool {
        matches!(self, Self::Sign(sign) if signs.chars().any(|each| each == *sign))
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(digits) => f.write_str(digits),
            Self::Word(word, digits) => write!(f, "{word}{digits}"),
            Self::Sign(sign) => write!(f, "{sign}"),
            Self::Voted(_) => f.write_str("voted"),
            Self::Candidate => f.write_str("candidate"),
            #[cfg(feature = "figure")]
            Self::Value(value) => f.write_str(value),
            #[cfg(feature = "figure")]
            Self::Match(_) => f.write_str("match"),
        }
    }
}

/// Maps full-width forms and typographic signs to ASCII, and quotes and invisible characters to spaces.
pub(super) fn plain(character: char) -> char {
    match character {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character) - 0xfee0).map_or(character, plain),
        '\u{2010}'..='\u{2015}' | '−' | '∅' => '-',
        '、' => ',',
        '【' | '{' => '[',
        '】' | '}' => ']',
        '"' | '\'' | '`' | '“' | '”' | '\u{200b}' | '\u{feff}' => ' ',
        '\t' => '\t',
        _ if character.is_whitespace() => ' ',
        _ => character,
    }
}

/// Accepts only ASCII letters and Chinese characters. A table of all letters would enlarge the WebAssembly modules.
const fn is_letter(character: char) -> bool {
    matches!(character, 'a'..='z' | 'A'..='Z' | '\u{4e00}'..='\u{9fff}')
}

pub(super) fn tokens(line: &str) -> Vec<Token> {
    let mut rest = line.chars().map(plain).peekable();
    let mut tokens: Vec<Token> = Vec::new();
    while rest.peek().is_some() {
        let word: String = std::iter::from_fn(|| rest.next_if(|&next| is_letter(next))).collect();
        let digits: String = std::iter::from_fn(|| rest.next_if(char::is_ascii_digit)).collect();
        match (word.as_str(), digits.is_empty(), tokens.last_mut()) {
            ("", true, _) => tokens.extend(rest.next().filter(|&sign| sign != ' ').map(Token::Sign)),
            // Join `Server 1` into the one token `Server1`.
            ("", false, Some(last)) if last.keyword() == Some(Keyword::Server) && !last.is_numbered_server() => {
                *last = Token::Word(last.to_string(), digits);
            }
            ("" | "t" | "T", false, _) => tokens.push(Token::Number(digits)),
            _ => {
                let whole = Token::Word(word.clone(), digits.clone());
                if digits.is_empty() || whole.is_numbered_server() {
                    tokens.push(whole);
                } else {
                    tokens.extend([Token::Word(word, String::new()), Token::Number(digits)]);
                }
            }
        }
    }
    tokens
}
