//! Names, ids and users' text as they are written in sentences and labels.

use crate::model::ot::{Operation, Step};
use crate::model::{Author, Id};
use crate::replica::Replica;
use sim::{MS, Micros, SECOND};

const MAX_QUOTE_LENGTH: usize = 20;

/// A site at the start of a sentence.
pub fn name(site: Author) -> &'static str {
    if site == Author::Server { "The server" } else { letter(site) }
}

/// A site within a sentence.
pub fn name_in_sentence(site: Author) -> &'static str {
    if site == Author::Server { "the server" } else { letter(site) }
}

pub fn letter(site: Author) -> &'static str {
    ["A", "B", "C", "S"][site.index()]
}

pub fn id(id: Id) -> String {
    format!("{}{}", letter(id.author), id.number)
}

/// At most this many characters of a text, without control characters.
pub fn clip_text(text: &str, most: usize) -> String {
    let is_too_long = text.chars().nth(most).is_some();
    // The ellipsis takes the place of one character.
    let room = if is_too_long { most.saturating_sub(1) } else { most };
    let kept = text.chars().take(room);
    let is_unprintable =
        |character: char| character.is_control() || matches!(character, '\u{fffe}' | '\u{ffff}');
    let printable =
        kept.map(|character| if is_unprintable(character) { '\u{fffd}' } else { character });
    printable.chain(is_too_long.then_some('…')).collect()
}

/// A few characters of a text, in which a space can be seen.
pub fn glyphs(text: &str) -> String {
    clip_text(text, 5).replace(' ', "␣")
}

pub fn short_quote(text: &str) -> String {
    format!("“{}”", clip_text(text, MAX_QUOTE_LENGTH).replace(' ', "\u{a0}"))
}

/// What a replica's user reads, for a sentence.
pub fn reading(replica: &Replica) -> String {
    match (replica, replica.value()) {
        (Replica::Counter(_), value) => value,
        (_, value) if value.is_empty() => "nothing".into(),
        (_, value) => short_quote(&value),
    }
}

/// Like `reading`, but a long value is quoted from just before the place where it differs from an
/// earlier one.
pub fn reading_at_change(before: &str, replica: &Replica) -> String {
    let value = replica.value();
    let same = before.chars().zip(value.chars()).take_while(|(old, new)| old == new).count();
    let surplus = value.chars().count().saturating_sub(MAX_QUOTE_LENGTH);
    let skipped = same.saturating_sub(MAX_QUOTE_LENGTH / 2).min(surplus + 1);
    if surplus == 0 || skipped < 2 || before == value {
        return reading(replica);
    }
    short_quote(&['…'].into_iter().chain(value.chars().skip(skipped)).collect::<String>())
}

/// A clock's time after noon, and its seconds alone: “12:00:31.5” and “:31.5”.
pub fn times_of_day(clock: Micros) -> [String; 2] {
    let seconds = clock / SECOND;
    let tenths = clock / (100 * MS) % 10;
    let short = format!(":{:02}.{tenths}", seconds % 60);
    [format!("{}:{:02}{short}", (12 + seconds / 3_600) % 24, seconds / 60 % 60), short]
}

/// What an operation does, without its position: “+r”, “−2”.
pub fn effect(operation: &Operation) -> String {
    let step = |step: &Step| match step {
        Step::Keep(_) => String::new(),
        Step::Delete(length) => format!("−{length}"),
        Step::Insert(text) => format!("+{}", glyphs(text)),
    };
    clip_text(&operation.0.iter().map(step).collect::<String>(), 8)
}

/// An operation in a few characters: “+r at 2”.
pub fn operation(operation: &Operation) -> String {
    operation
        .position()
        .map_or("no change".into(), |position| format!("{} at {position}", effect(operation)))
}

/// How many different values there are.
pub fn count_distinct(values: &[String]) -> usize {
    values.iter().enumerate().filter(|(index, value)| !values[..*index].contains(value)).count()
}
