//! The JSON tokenizer and string escapes for pasted text. Unlike `serde_json`, it accepts text that
//! is cut off, and its tokens are slices of the input, so a caller can mark them in the paste. It
//! has no state: callers limit the depth.

/// Each character that has a short escape, with the letter after that escape's backslash.
const ESCAPES: [(char, char); 7] = [
    ('"', '"'),
    ('\\', '\\'),
    ('\n', 'n'),
    ('\r', 'r'),
    ('\t', 't'),
    ('\u{8}', 'b'),
    ('\u{c}', 'f'),
];
/// The number of hexadecimal digits after `\u`.
const CODE_UNIT_DIGITS: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    Standard,
    /// Also what Python and mongosh print: other quotation marks, tuples, and calls such as
    /// `Long(7)`.
    Relaxed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token<'a> {
    OpenObject,
    CloseObject,
    OpenArray,
    CloseArray,
    Colon,
    Comma,
    /// A string without its quotation marks. Its escapes are not decoded.
    Text(&'a str),
    /// A string that is still open at the end of the input.
    UnclosedText(&'a str),
    /// Anything else, such as a number or `null`. It is not validated.
    Bare(&'a str),
}

/// The next token, and the text after it. `None` if only whitespace is left.
pub fn token(text: &str, dialect: Dialect) -> Option<(Token<'_>, &str)> {
    let text = text.trim_ascii_start();
    let first_byte = text.bytes().next()?;
    let is_relaxed = dialect == Dialect::Relaxed;

    let punctuation = match first_byte {
        b'{' => Token::OpenObject,
        b'}' => Token::CloseObject,
        b'[' => Token::OpenArray,
        b']' => Token::CloseArray,
        b'(' if is_relaxed => Token::OpenArray,
        b')' if is_relaxed => Token::CloseArray,
        b':' => Token::Colon,
        b',' => Token::Comma,
        b'"' => return Some(string(&text[1..], first_byte)),
        b'\'' | b'`' if is_relaxed => return Some(string(&text[1..], first_byte)),
        _ => return Some(bare_word(text, dialect)),
    };
    Some((punctuation, &text[1..]))
}

/// Reads a token without quotation marks, and returns it with the text after it.
fn bare_word(text: &str, dialect: Dialect) -> (Token<'_>, &str) {
    if dialect == Dialect::Standard {
        let (word, rest) = split_before(text, |byte| b",:{}[]".contains(&byte));
        return (Token::Bare(word.trim_end()), rest);
    }

    let ends_word = |byte: u8| b"(),:{}[]\"'".contains(&byte) || byte.is_ascii_whitespace();
    let (word, rest) = split_before(text, ends_word);
    match rest.strip_prefix('(') {
        Some(arguments) => call_argument(arguments),
        None => (Token::Bare(word), rest),
    }
}

fn split_before(text: &str, is_end: impl Fn(u8) -> bool) -> (&str, &str) {
    text.split_at(text.bytes().position(is_end).unwrap_or(text.len()))
}

/// Reads a string from the text after its opening quotation mark.
fn string(text: &str, quote: u8) -> (Token<'_>, &str) {
    let mut end = 0;
    while let Some(&byte) = text.as_bytes().get(end) {
        if byte == quote {
            return (Token::Text(&text[..end]), &text[end + 1..]);
        }
        // The byte after a backslash cannot end the string.
        end += if byte == b'\\' { 2 } else { 1 };
    }
    (Token::UnclosedText(text), "")
}

/// Reads the value in a call such as `ObjectId('…')` or `Long(7)`, from the text after its opening
/// bracket. The value is the first quoted string, or else all that is between the brackets.
fn call_argument(text: &str) -> (Token<'_>, &str) {
    let mut depth = 1;
    let ends_call = |letter: char| {
        match letter {
            '(' => depth += 1,
            ')' => depth -= 1,
            _ => {}
        }
        depth == 0
    };
    let (arguments, rest) = text.split_once(ends_call).unwrap_or((text, ""));
    let first_string = arguments.split(['"', '\'']).nth(1);
    (Token::Text(first_string.unwrap_or(arguments)), rest)
}

/// Reads the hexadecimal digits after `\u`, and returns their value with the text after them.
fn utf16_unit(text: &str) -> Option<(u16, &str)> {
    let (digits, rest) = text.split_at_checked(CODE_UNIT_DIGITS)?;
    let mut unit: u16 = 0;
    for digit in digits.chars() {
        unit = unit * 16 + digit.to_digit(16)? as u16;
    }
    Some((unit, rest))
}

/// Decodes one escape or surrogate pair, from the text after its backslash. Also returns the
/// remaining text.
fn decode_escape(text: &str) -> Option<(char, &str)> {
    let mut letters = text.chars();
    let letter = letters.next()?;
    let rest = letters.as_str();
    match letter {
        'u' => {
            let (first, rest) = utf16_unit(rest)?;
            if let Some(decoded) = char::from_u32(first.into()) {
                return Some((decoded, rest));
            }
            // `first` is a surrogate, so the other half of its pair must follow.
            let (second, rest) = utf16_unit(rest.strip_prefix("\\u")?)?;
            Some((char::decode_utf16([first, second]).next()?.ok()?, rest))
        }
        '/' => Some(('/', rest)),
        _ => {
            let (decoded, _) = ESCAPES.iter().find(|(_, escape)| *escape == letter)?;
            Some((*decoded, rest))
        }
    }
}

/// Decodes the escapes in a string. `None` if one is invalid.
pub fn unescape(mut text: &str) -> Option<String> {
    let mut out = String::with_capacity(text.len());
    while let Some((plain, escape)) = text.split_once('\\') {
        let (letter, rest) = decode_escape(escape)?;
        out.push_str(plain);
        out.push(letter);
        text = rest;
    }
    Some(out + text)
}

/// Decodes the escapes in a string for display. `\b`, `\f` and unknown escapes only lose their
/// backslash.
pub fn unescape_lossy(mut text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    while let Some((plain, escape)) = text.split_once('\\') {
        out.push_str(plain);
        text = escape;
        if escape.starts_with(['b', 'f']) {
            continue;
        }

        if let Some((letter, rest)) = decode_escape(escape) {
            out.push(letter);
            text = rest;
        } else if escape.is_empty() || escape.starts_with('u') {
            // Half of a surrogate pair stays as it is written, so that different keys stay
            // different.
            out.push('\\');
        }
    }
    out + text
}

/// A text as a JSON string, with its quotation marks.
pub fn quoted(text: &str) -> String {
    let mut out = String::from('"');
    for letter in text.chars() {
        match ESCAPES.iter().find(|(plain, _)| *plain == letter) {
            Some((_, escape)) => out.extend(['\\', *escape]),
            None if letter < ' ' => out += &format!("\\u{:04x}", letter as u32),
            None => out.push(letter),
        }
    }
    out + "\""
}

#[cfg(test)]
mod tests {
    use super::Token::*;
    use super::*;

    fn tokens(text: &str, dialect: Dialect) -> Vec<Token<'_>> {
        let mut tokens = Vec::new();
        let mut rest = text;
        while let Some((next, after)) = token(rest, dialect) {
            tokens.push(next);
            rest = after;
        }
        tokens
    }

    #[test]
    fn a_document_may_be_cut_off() {
        let expected = [
            OpenObject,
            Text(r#"a\""#),
            Colon,
            OpenArray,
            Bare("-1.5"),
            Comma,
            UnclosedText("\\é\\"),
        ];
        for dialect in [Dialect::Standard, Dialect::Relaxed] {
            assert_eq!(tokens(r#" {"a\"": [-1.5 , "\é\"#, dialect), expected);
        }
    }

    #[test]
    fn only_the_relaxed_dialect_has_tuples_and_calls() {
        let text = "('a', Long(7))";
        assert_eq!(
            tokens(text, Dialect::Relaxed),
            [OpenArray, Text("a"), Comma, Text("7"), CloseArray]
        );
        assert_eq!(tokens(text, Dialect::Standard), [Bare("('a'"), Comma, Bare("Long(7))")]);
    }

    #[test]
    fn escapes_are_decoded() {
        for (written, strict, lossy) in [
            (r"\u00e9\ud83d\ude00\/\\n\n", Some("é😀/\\n\n"), "é😀/\\n\n"),
            (r"\b\f", Some("\u{8}\u{c}"), "bf"),
            (r"\ud83d\u0041", None, r"\ud83dA"),
            (r"\u000é", None, r"\u000é"),
            (r"it\'s", None, "it's"),
            (r"a\", None, r"a\"),
        ] {
            assert_eq!(unescape(written).as_deref(), strict);
            assert_eq!(unescape_lossy(written), lossy);
        }
    }
}
