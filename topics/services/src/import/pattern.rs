//! Runs the regular expressions of a paste, and invents paths for them.

use crate::model::routing::needs_pcre;
use regex_lite::{Regex, RegexBuilder};

const MOST_REGEX_BYTES: usize = 16 << 10;

/// `None` for an expression that only PCRE can run.
pub fn compile(expression: &str, ignores_case: bool) -> Option<Regex> {
    if needs_pcre(expression) {
        return None;
    }
    RegexBuilder::new(expression)
        .case_insensitive(ignores_case)
        .size_limit(MOST_REGEX_BYTES)
        .build()
        .ok()
}

/// Fills in what an expression has captured of a path: `$1` or `$name`. `None` if it does not
/// match.
pub fn expand(regex: &Regex, path: &str, template: &str) -> Option<String> {
    let captures = regex.captures(path)?;
    let mut parts = template.split('$');
    let mut text = parts.next()?.to_string();
    for part in parts {
        let (name, rest) = part.split_at(name_length(part));
        let capture = match name.parse() {
            Ok(number) => captures.get(number),
            Err(_) => captures.name(name),
        };
        match capture {
            Some(found) => text.extend([found.as_str(), rest]),
            None => text.extend(["$", part]),
        }
    }
    Some(text)
}

/// The length of the variable's name with which a text begins.
fn name_length(text: &str) -> usize {
    if text.starts_with(|first: char| first.is_ascii_digit()) {
        return 1;
    }
    text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'_').count()
}

/// A path that matches, from the first alternative of each group. It is a guess, which is checked
/// at the end: `^/(a|b)/\d+` gives `/a/7`.
pub fn example(regex: &Regex) -> Option<String> {
    let mut path = String::new();
    let mut letters = regex.as_str().chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            // A class such as `\d` becomes 7, and an escaped symbol itself.
            '\\' => path
                .extend(letters.next().map(|next| if next.is_alphabetic() { '7' } else { next })),
            // Skip the start of `(?:…)` or `(?<name>…)`, or flags such as `(?i)`.
            '(' if letters.peek() == Some(&'?') => {
                _ = letters.find(|next| matches!(next, ':' | '>' | ')'))
            }
            '[' => {
                let class: String = letters.by_ref().take_while(|next| *next != ']').collect();
                path.push(class.chars().next().filter(char::is_ascii_alphanumeric).unwrap_or('7'));
            }
            '{' => _ = letters.find(|next| *next == '}'),
            '|' => skip_alternatives(&mut letters),
            '.' if matches!(letters.peek(), Some('*' | '+')) => path.push('a'),
            '^' | '$' | '(' | ')' | '?' | '*' | '+' => {}
            _ => path.push(letter),
        }
    }
    let start = match path.chars().next() {
        Some('/') => "",
        Some('.') => "/a",
        _ => "/",
    };
    Some(format!("{start}{path}")).filter(|path| regex.is_match(path))
}

/// Skips to the end of the current group.
fn skip_alternatives(letters: &mut impl Iterator<Item = char>) {
    let mut depth = 1;
    for letter in letters {
        match letter {
            '(' => depth += 1,
            ')' if depth == 1 => return,
            ')' => depth -= 1,
            _ => {}
        }
    }
}
