//! Recognises the many ways in which people say which session sends a statement: a prompt before it
//! (`A:`, `tx2=*#`), a comment after it (`-- T1`), or a heading above it (`== Session 2 ==`).
//!
//! Lists of words are strings with spaces between the words; see `is_one_of`.

use crate::schedule::tokens::is_word_letter;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Label {
    /// A is 1.
    Number(u8),
    /// Such as Alice, in lower case.
    Name(String),
    /// Whichever session is free.
    Any,
    Setup,
}

/// The words for a session. Of two that begin alike, the longer comes first.
const NOUNS: &str = "session sess transaction terminal term connection conn console con client \
                     window thread process worker request user shell tab txn trx tx psql mysql t \
                     s c";
const FILLERS: &str = "in on back to now then the meanwhile switch from and run step a open";
const ORDINALS: [&str; 4] = ["first", "second", "third", "fourth"];
const NUMERALS: [&str; 4] = ["one", "two", "three", "four"];

/// Whether `word` is among the space-separated `words`, in any case.
pub fn is_one_of(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// The first word, without the signs before it, and what follows it.
pub fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(|letter| !is_word_letter(letter));
    text.split_at(text.find(|letter| !is_word_letter(letter)).unwrap_or(text.len()))
}

/// A word's position in the list, counted from 1.
fn place_in(words: [&str; 4], word: &str) -> Option<u8> {
    words.iter().position(|known| known.eq_ignore_ascii_case(word)).map(|place| place as u8 + 1)
}

/// Reads a number, or a letter from A to F as 1 to 6.
fn number(word: &str) -> Option<u8> {
    match word.to_ascii_lowercase().as_bytes() {
        [letter @ b'a'..=b'f'] => Some(letter - b'a' + 1),
        _ => word.parse().ok(),
    }
}

/// Reads `T1`, `tx_b`, `Session #2` or `second terminal` at the start of a text. Returns the rest,
/// too.
fn with_noun(text: &str) -> Option<(Label, &str)> {
    let (word, rest) = first_word(text);
    let (next, after) = first_word(rest);
    if is_one_of(word, "either any") && (is_one_of(next, NOUNS) || ends_label(rest)) {
        return Some((Label::Any, ""));
    }
    if is_one_of(word, "red blue green left right") && is_one_of(next, NOUNS) {
        return Some((Label::Name(word.to_ascii_lowercase()), after));
    }

    // `session 2`, `terminal B` or `session two`
    let begins_with_noun = word.len() > 1 && is_one_of(word, NOUNS);
    if begins_with_noun && let Some(number) = number(next).or(place_in(NUMERALS, next)) {
        return Some((Label::Number(number), after));
    }
    // `second terminal`
    if is_one_of(next, NOUNS)
        && let Some(number) = place_in(ORDINALS, word)
    {
        return Some((Label::Number(number), after));
    }

    // `T1` or `tx_b`, perhaps after another noun, as in `connection con2`
    let (word, rest) = if begins_with_noun { (next, after) } else { (word, rest) };
    let word = word.to_ascii_lowercase();
    let joined =
        NOUNS.split(' ').find_map(|noun| number(word.strip_prefix(noun)?.trim_start_matches('_')));
    Some((Label::Number(joined?), rest))
}

/// Whether no sentence goes on after a label.
fn ends_label(rest: &str) -> bool {
    !rest.trim_start().starts_with(|first| is_word_letter(first) || "'’".contains(first))
        || is_one_of(first_word(rest).0, "again continued continues")
}

/// The label with which a text such as `T1`, `B, waits` or `A: sells mugs` begins, and the rest.
pub fn leading(text: &str) -> Option<(Label, &str)> {
    if let Some((label, rest)) = with_noun(text)
        && ends_label(rest)
    {
        return Some((label, rest));
    }

    // A bare letter or number counts only if it is alone, or punctuation follows.
    let (word, rest) = first_word(text);
    let (next, _) = first_word(rest);
    if !next.is_empty() && !rest.starts_with([':', ',', '.']) {
        return None;
    }
    if is_one_of(word, "setup init schema") {
        return Some((Label::Setup, rest));
    }
    Some((Label::Number(number(word)?), rest))
}

/// The label in a comment after a statement. Below a heading, `-- 2` and `-- T2 waits` are only
/// remarks.
pub fn trailing(comment: &str, is_below_heading: bool) -> Option<Label> {
    let begins_with_number = first_word(comment).0.parse::<u8>().is_ok();
    let found = if !is_below_heading {
        leading(comment).or(with_noun(comment))
    } else if begins_with_number {
        None
    } else {
        leading(comment)
    };
    found.map(|(label, _)| label)
}

/// The label of a heading such as `== Session 1 ==` or `3. Back in terminal B:`.
pub fn heading(mut text: &str) -> Option<Label> {
    loop {
        let (word, rest) = first_word(text);
        let is_number = word.parse::<u8>().is_ok();
        if !is_number && let Some((label, _)) = leading(text) {
            return Some(label);
        }
        // The number of a list item and filler words may come before the label.
        if !is_number && !is_one_of(word, FILLERS) {
            return None;
        }
        text = rest;
    }
}

/// The sessions that a text mentions. “The other terminal” is `Label::Any`.
pub fn mentioned_sessions(mut text: &str) -> Vec<Label> {
    let mut labels = Vec::new();
    while let (word, rest) = first_word(text)
        && !word.is_empty()
    {
        let is_other = is_one_of(word, "other another new separate different")
            && is_one_of(first_word(rest).0, NOUNS);
        if let Some((label, _)) = with_noun(text) {
            labels.push(label);
        } else if is_other {
            labels.push(Label::Any);
        }
        text = rest;
    }
    labels.dedup();
    labels
}

/// A prompt at the start of a line. `bytes` is its length.
pub struct Prompt {
    pub label: Option<Label>,
    pub bytes: usize,
    /// Whether it asks for the rest of a statement, as `->` does.
    pub continues: bool,
}

/// Reads `A:`, `[T1]`, `s1>`, `Alice:`, `shop=*#`, `mysql>` or `MariaDB [shop]>`.
pub fn prompt(line: &str) -> Option<Prompt> {
    // The prompt is the `head` of the line, and the `sign` that ends it.
    let is_bracketed = line.trim_start().starts_with('[');
    let signs: &[char] = if is_bracketed { &[']'] } else { &[':', '>', '#'] };
    let (head, rest) = line.split_once(signs)?;
    let bytes = head.len() + 1;
    let sign = line.as_bytes().get(head.len()).copied();
    let head = head.trim_start().trim_start_matches('[');

    // psql prints the database, then `=` (or `-` or `(` inside a statement), and then `*` or `!`
    // inside a transaction.
    let without_state = head.trim_end_matches(['*', '!']);
    let database =
        if sign == Some(b':') { None } else { without_state.strip_suffix(['=', '-', '(']) };
    let name = database.unwrap_or(head).trim_end();
    let is_word = name.chars().all(is_word_letter);
    let label = match leading(name) {
        Some((label, "")) if name.starts_with(is_word_letter) => Some(label),
        _ => None,
    };

    // The prompt of a database client need not name a session.
    let is_psql = database.is_some() && is_word;
    let is_mysql = sign == Some(b'>') && is_one_of(name.split(' ').next()?, "mysql mariadb sql");
    if is_mysql || is_psql {
        let continues = database.is_some() && !without_state.ends_with('=');
        return Some(Prompt { label, bytes, continues });
    }

    // Any other prompt does: by a label, or by any word before a statement, as in `Alice: BEGIN`.
    let has_verb = super::begins_statement(rest);
    let is_name = is_word && has_verb && !name.is_empty() && !super::is_output(line);
    let label = match label {
        Some(label) => label,
        None if is_name => Label::Name(name.to_ascii_lowercase()),
        None => return None,
    };
    let is_comment = sign == Some(b'#');
    let may_be_comparison = sign == Some(b'>') && !has_verb && head.ends_with(' ');
    if is_comment || may_be_comparison {
        return None;
    }
    Some(Prompt { label: Some(label), bytes, continues: false })
}
