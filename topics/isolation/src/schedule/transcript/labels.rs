//! The ways in which people say which session sends a statement.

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

/// The longer of two that begin alike comes first.
const NOUNS: &str = "session sess transaction terminal term connection conn console con client \
                     window thread process worker request user shell tab txn trx tx psql mysql t \
                     s c";
const FILLERS: &str = "in on back to now then the meanwhile switch from and run step a open";
const ORDINALS: [&str; 4] = ["first", "second", "third", "fourth"];
const NUMERALS: [&str; 4] = ["one", "two", "three", "four"];

pub fn is_one_of(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// The first word, without the signs before it, and what follows it.
pub fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(|letter| !is_word_letter(letter));
    text.split_at(text.find(|letter| !is_word_letter(letter)).unwrap_or(text.len()))
}

fn place_in(words: [&str; 4], word: &str) -> Option<u8> {
    words.iter().position(|known| known.eq_ignore_ascii_case(word)).map(|place| place as u8 + 1)
}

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
    let apart = number(next)
        .or(place_in(NUMERALS, next))
        .filter(|_| word.len() > 1 && is_one_of(word, NOUNS));
    if let Some(number) = apart.or(place_in(ORDINALS, word).filter(|_| is_one_of(next, NOUNS))) {
        return Some((Label::Number(number), after));
    }
    let (word, rest) =
        if word.len() > 1 && is_one_of(word, NOUNS) { (next, after) } else { (word, rest) };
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
    let (word, rest) = first_word(text);
    let setup = is_one_of(word, "setup init schema").then_some(Label::Setup);
    let bare = number(word).map(Label::Number).or(setup).map(|label| (label, rest));
    let bare = bare.filter(|_| first_word(rest).0.is_empty() || rest.starts_with([':', ',', '.']));
    with_noun(text).filter(|(_, rest)| ends_label(rest)).or(bare)
}

/// The label in a comment after a statement. Below a heading, `-- 2` and `-- T2 waits` are only
/// remarks.
pub fn trailing(comment: &str, is_below_heading: bool) -> Option<Label> {
    let found = match is_below_heading {
        true => leading(comment).filter(|_| first_word(comment).0.parse::<u8>().is_err()),
        false => leading(comment).or(with_noun(comment)),
    };
    found.map(|(label, _)| label)
}

/// The label of a heading such as `== Session 1 ==` or `3. Back in terminal B:`.
pub fn heading(mut text: &str) -> Option<Label> {
    loop {
        let (word, rest) = first_word(text);
        let is_number = word.parse::<u8>().is_ok();
        match leading(text) {
            Some((label, _)) if !is_number => return Some(label),
            _ if is_number || is_one_of(word, FILLERS) => text = rest,
            _ => return None,
        }
    }
}

/// The sessions that a text mentions. “The other terminal” is `Label::Any`.
pub fn mentioned(mut text: &str) -> Vec<Label> {
    let mut labels = Vec::new();
    while let (word, rest) = first_word(text)
        && !word.is_empty()
    {
        let is_other = is_one_of(word, "other another new separate different")
            && is_one_of(first_word(rest).0, NOUNS);
        labels.extend(with_noun(text).map(|(label, _)| label).or(is_other.then_some(Label::Any)));
        text = rest;
    }
    labels.dedup();
    labels
}

/// What stands before a statement.
pub struct Prompt {
    pub label: Option<Label>,
    pub bytes: usize,
    /// Whether it asks for the rest of a statement, as `->` does.
    pub continues: bool,
}

/// Reads `A:`, `[T1]`, `s1>`, `Alice:`, `shop=*#`, `mysql>` or `MariaDB [shop]>`.
pub fn prompt(line: &str) -> Option<Prompt> {
    let is_bracketed = line.trim_start().starts_with('[');
    let (head, rest) = line.split_once(if is_bracketed { &[']'][..] } else { &[':', '>', '#'] })?;
    let bytes = head.len() + 1;
    let sign = line.as_bytes().get(head.len()).copied();
    let head = head.trim_start().trim_start_matches('[');
    let without_state = head.trim_end_matches(['*', '!']);
    let database = without_state.strip_suffix(['=', '-', '(']).filter(|_| sign != Some(b':'));
    let name = database.unwrap_or(head).trim_end();
    let is_word = name.chars().all(is_word_letter);
    let label =
        leading(name).filter(|(_, rest)| rest.is_empty() && name.starts_with(is_word_letter));
    let label = label.map(|(label, _)| label);
    let is_mysql = sign == Some(b'>') && is_one_of(name.split(' ').next()?, "mysql mariadb sql");
    if is_mysql || (database.is_some() && is_word) {
        return Some(Prompt {
            label,
            bytes,
            continues: database.is_some() && !without_state.ends_with('='),
        });
    }
    let has_verb = super::begins_statement(rest);
    let is_name = is_word && has_verb && !name.is_empty() && !super::is_output(line);
    let label = label.or(is_name.then(|| Label::Name(name.to_ascii_lowercase())))?;
    // `a > 5` may be a line of a condition.
    let is_prompt = sign != Some(b'#') && (sign != Some(b'>') || has_verb || !head.ends_with(' '));
    is_prompt.then_some(Prompt { label: Some(label), bytes, continues: false })
}
