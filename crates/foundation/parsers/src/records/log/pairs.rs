//! Finds the named values in a log's line: `name=value`, `name="a value"`, `name: value`,
//! `[Name value]`, and `name:value` between tabs, which is the format LTSV.

use super::{first_word, split_quoted, word_with_unit};
use crate::records::{moment, names};

/// The pairs of a line, each as its name and its value.
pub fn pairs(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_ltsv = is_ltsv(line);
    let mut rest = line;
    std::iter::from_fn(move || {
        loop {
            rest = rest.trim_start_matches([' ', '\t', ',', ';', '|']);
            if rest.is_empty() {
                return None;
            }
            if let Some(Pair { name, value, after }) = pair_at_start(rest, is_ltsv) {
                rest = after;
                return Some((name, value));
            }
            rest = skip_word(rest);
        }
    })
}

/// Whether the first three cells between tabs each begin with a name and a colon.
fn is_ltsv(line: &str) -> bool {
    let has_label = |cell: &&str| split_name(cell).is_some_and(|(_, rest)| rest.starts_with(':'));
    line.split('\t').take(3).filter(has_label).count() == 3
}

/// Skips a quoted text, a word, or else one byte of whitespace.
fn skip_word(text: &str) -> &str {
    match split_quoted(text) {
        Some((_, rest)) => rest,
        None => &text[first_word(text).len().max(1)..],
    }
}

/// Splits off a leading name, such as `request_id` or `@timestamp`.
fn split_name(text: &str) -> Option<(&str, &str)> {
    let is_in_name = |byte: &u8| byte.is_ascii_alphanumeric() || b"_-.@".contains(byte);
    let length = text.bytes().take_while(is_in_name).count();
    if length == 0 || text.starts_with(|first: char| first.is_ascii_digit()) {
        return None;
    }
    Some(text.split_at(length))
}

struct Pair<'a> {
    name: &'a str,
    value: &'a str,
    /// The rest of the line.
    after: &'a str,
}

fn pair_at_start(text: &str, is_ltsv: bool) -> Option<Pair<'_>> {
    let after_brackets = text.trim_start_matches(['[', '(', '{']);
    let is_in_brackets = after_brackets.len() < text.len();
    let (name, after_name) = split_name(after_brackets)?;

    if is_ltsv && let Some(from_value) = after_name.strip_prefix(':') {
        let (value, after) = from_value.split_once('\t').unwrap_or((from_value, ""));
        return Some(Pair { name, value, after });
    }

    // Colons and spaces are common in prose, so they need a usual name of a field.
    let from_value = match after_name.as_bytes() {
        [b'=', ..] => &after_name[1..],
        [b':', b' ', ..] if !name.contains(char::is_uppercase) && names::is_known(name) => {
            &after_name[2..]
        }
        [b' ', ..] if is_in_brackets && names::is_known(name) => &after_name[1..],
        _ => return None,
    };
    let (value, after) = split_quoted(from_value).unwrap_or_else(|| split_bare_value(from_value));
    Some(Pair { name, value, after })
}

/// Splits off a word, a number with its unit, or a date with its time.
fn split_bare_value(text: &str) -> (&str, &str) {
    let timestamp_length = moment::at_start(text).map_or(0, |(_, length)| length);
    let (value, after) = text.split_at(timestamp_length.max(word_with_unit(text).len()));
    (value.trim_end_matches([',', ';', ']', ')']), after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pairs_are_not_taken_from_urls_or_quoted_texts() {
        let line =
            r#"GET /a?key=1 "b=2 c=3" msg="x \"y\"" took=3 ms, client: 192.0.2.1, [Length 5]"#;
        let expected =
            [("msg", r#"x \"y\""#), ("took", "3 ms"), ("client", "192.0.2.1"), ("Length", "5")];
        assert_eq!(pairs(line).collect::<Vec<_>>(), expected);
    }
}
