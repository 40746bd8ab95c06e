//! Finds the entries of `SLOWLOG GET`: an id, a Unix time, microseconds and a command, in this
//! order or by name. redis-cli prints an entry in its *numbered* form:
//!
//! ```text
//! 1) 1) (integer) 7
//!    2) (integer) 1780000000
//!    3) (integer) 240000
//!    4) 1) "KEYS"
//!       2) "user:*"
//! ```
//!
//! Other clients print the bare values, or objects such as `{'id': 7, 'start_time': …}`.

use crate::import::words;
use crate::model::is_real_command;
use explainer::own_data::{Located, Text};
use explainer::words::shortened;

/// Words that clients print between the values. `b` is Python's prefix of a byte string.
const LABELS: [&str; 4] = ["(integer)", "start_time", "duration", "b"];
pub const UNIX_TIMES: std::ops::Range<u64> = 1_200_000_000..4_000_000_000;
const MAX_NAME_LENGTH: usize = 30;

pub struct Entry {
    pub time: Option<u64>,
    pub micros: Located<u64>,
    pub name: Located<String>,
    /// Whether it is `SYNC` or `PSYNC ? -1`.
    pub asks_for_all_data: bool,
}

/// The words of the text that make up one entry. A missing one is empty.
#[derive(Clone, Copy, Default)]
struct RawEntry<'a> {
    id: &'a str,
    time: &'a str,
    micros: &'a str,
    name: &'a str,
    /// The command's first argument.
    argument: &'a str,
}

impl Entry {
    fn read(text: &Text, raw: RawEntry) -> Option<Entry> {
        let RawEntry { id, time, micros, name, argument } = raw;
        let value = integer(micros)?;
        if u32::try_from(value).is_err() || name.is_empty() {
            return None;
        }

        text.mark(id, "id");
        text.mark(time, "time");
        let micros = Located { value, at: text.mark(micros, "duration") };
        let name = Located { value: command_name(name), at: text.mark(name, "command") };
        let asks_for_all_data = name.value == "SYNC" || (name.value == "PSYNC" && argument == "?");
        Some(Entry { time: integer(time), micros, name, asks_for_all_data })
    }
}

pub struct Log {
    /// The newest first.
    pub entries: Vec<Entry>,
    /// How many entries start in the text, including those that are cut off or unreadable.
    pub begun: usize,
    /// Whether it has more than bare values.
    pub is_labelled: bool,
}

impl Log {
    pub fn read(text: &Text) -> Log {
        read_named(text).unwrap_or_else(|| read_in_order(text))
    }
}

/// Python 2 ends a long integer with `L`.
fn integer(word: &str) -> Option<u64> {
    word.trim_end_matches('L').parse().ok()
}

/// Redis Enterprise puts a remark such as “Complexity info: N:12,M:3” before the command.
fn without_complexity(text: &str) -> impl Iterator<Item = &str> {
    let mut parts = text.split("Complexity info: ");
    let is_in_sizes = |c: char| c.is_alphanumeric() || ":,".contains(c);
    parts.next().into_iter().chain(parts.map(move |part| part.trim_start_matches(is_in_sizes)))
}

pub fn command_name(word: &str) -> String {
    shortened(word, MAX_NAME_LENGTH).to_ascii_uppercase()
}

/// Reads the objects of redis-py and ElastiCache, whose fields can come in any order.
fn read_named(text: &Text) -> Option<Log> {
    let whole = text.as_str();
    if !whole.contains("start_time") && !whole.contains("Duration (us)") {
        return None;
    }

    let mut rest = &whole[whole.find('{')?..];
    let mut objects = Vec::new();
    while let Some((before, key, after)) = next_quotation(rest) {
        if before.contains('{') {
            objects.push(RawEntry::default());
        }
        let object = objects.last_mut()?;
        let mut values = words(after.trim_start().strip_prefix(':').unwrap_or_default());
        // `b` and `u` are Python's prefixes of strings.
        let mut next_value = || values.find(|word| !["b", "u"].contains(word)).unwrap_or_default();
        match key {
            "id" | "Id" => object.id = next_value(),
            "start_time" | "Timestamp" => object.time = next_value(),
            "duration" | "Duration (us)" if object.micros.is_empty() => {
                object.micros = next_value()
            }
            "command" | "Command" if object.name.is_empty() => {
                object.name = next_value();
                object.argument = next_value();
            }
            _ => {}
        }
        rest = after;
    }

    let entries: Vec<_> = objects.iter().filter_map(|object| Entry::read(text, *object)).collect();
    let is_slow_log = entries.iter().any(|entry| is_real_command(&entry.name.value));
    is_slow_log.then_some(Log { entries, begun: objects.len(), is_labelled: true })
}

/// The text before, within and after the first pair of quotation marks.
fn next_quotation(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once(['"', '\''])?;
    let mark = text.as_bytes()[before.len()];
    let mut is_escaped = false;
    let end = rest.bytes().position(|byte| {
        let is_end = byte == b'\n' || (byte == mark && !is_escaped);
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    })?;
    Some((before, &rest[..end], &rest[end + 1..]))
}

/// A word that is no label, and its number if it may be an id, a time or a duration.
type Value<'a> = (&'a str, Option<u64>);

/// Whether a word is a list position of redis-cli, such as `3)`.
fn is_position(word: &str) -> bool {
    word.strip_suffix(')').is_some_and(|digits| digits.parse::<u32>().is_ok())
}

/// The values of a text without their labels, and how many entries the labels announce.
fn values_in<'a>(paste: &'a Text, is_numbered: bool) -> (Vec<Value<'a>>, usize) {
    let mut values = Vec::new();
    let mut begun = 0;
    for line in paste.as_str().split(['\n', '\r']) {
        // If the line breaks are lost, what looks like a comment holds the other entries.
        let can_have_comment = is_numbered && line.matches("(integer)").count() <= 1;
        let data = match line.split_once(['#', '/']) {
            Some((data, _comment)) if can_have_comment => data,
            _ => line,
        };
        let words: Vec<_> = without_complexity(data).flat_map(words).collect();
        let begins_entry = |pair: &&[&str]| matches!(pair, ["1)", "(integer)"] | ["start_time", _]);
        begun += words.windows(2).filter(begins_entry).count();

        // In the numbered form, an argument that looks like a number must not begin an entry.
        let is_argument = is_numbered && !line.contains("(integer)");
        if is_numbered && words.first().is_some_and(|word| is_position(word)) {
            paste.mark(data, if is_argument { "arguments and client" } else { "entry" });
        }

        for word in words {
            let is_command_label = word == "command" && begun > 0 && !is_numbered;
            if LABELS.contains(&word) || is_position(word) || is_command_label {
                continue;
            }
            let number = if is_argument { None } else { integer(word) };
            values.push((word, number));
        }
    }
    (values, begun)
}

/// The numeric id and the words of an entry, if five values in a row look like one.
fn candidate<'a>(window: &[Value<'a>]) -> Option<(u64, RawEntry<'a>)> {
    let [id, time, micros, name, argument] = *window else { return None };
    let (id, Some(number)) = id else { return None };
    let (time, Some(seconds)) = time else { return None };
    let (micros, Some(_)) = micros else { return None };
    let (name, None) = name else { return None };
    let (argument, _) = argument;
    let is_plausible = UNIX_TIMES.contains(&seconds) && name.starts_with(char::is_alphabetic);
    is_plausible.then_some((number, RawEntry { id, time, micros, name, argument }))
}

/// Reads entries whose values come in Redis's own order, with or without labels.
fn read_in_order(paste: &Text) -> Log {
    let is_numbered = paste.as_str().contains("(integer)");
    let (mut values, begun) = values_in(paste, is_numbered);
    // The last command may have no argument.
    values.push(("", None));
    let candidates: Vec<_> = values.windows(5).filter_map(candidate).collect();

    // Arguments can look like an entry. So a run of consecutive ids counts only if it has a known
    // command. That still admits a module's or a renamed command next to a known one.
    let mut entries = Vec::new();
    for run in candidates.chunk_by(|(newer, _), (older, _)| newer.checked_sub(1) == Some(*older)) {
        if is_numbered || run.iter().any(|(_, raw)| is_real_command(&command_name(raw.name))) {
            entries.extend(run.iter().filter_map(|(_, raw)| Entry::read(paste, *raw)));
        }
    }
    Log { entries, begun: begun.max(candidates.len()), is_labelled: is_numbered }
}
