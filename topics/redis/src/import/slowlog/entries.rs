//! Finds the entries of `SLOWLOG GET`: an id, a Unix time, microseconds and a command, in this
//! order or by name.

use crate::import::words;
use crate::model::is_real_command;
use explainer::own_data::{Located, Text};
use explainer::words::shortened;

const LABELS: [&str; 4] = ["(integer)", "start_time", "duration", "b"];
pub const UNIX_TIMES: std::ops::Range<u64> = 1_200_000_000..4_000_000_000;
const LONGEST_NAME: usize = 30;

pub struct Entry {
    pub time: Option<u64>,
    pub micros: Located<u64>,
    pub name: Located<String>,
    /// Whether it is `SYNC` or `PSYNC ? -1`.
    pub asks_for_all_data: bool,
}

impl Entry {
    fn read(text: &Text, [id, time, micros, name, argument]: [&str; 5]) -> Option<Entry> {
        let value = integer(micros).filter(|it| u32::try_from(*it).is_ok() && !name.is_empty())?;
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
    /// How many entries the text begins, where its form shows that.
    pub begun: usize,
    /// Whether it has more than bare values.
    pub is_labelled: bool,
}

impl Log {
    pub fn read(text: &Text) -> Log {
        read_named(text).unwrap_or_else(|| read_in_order(text))
    }
}

fn integer(word: &str) -> Option<u64> {
    word.trim_end_matches('L').parse().ok()
}

/// Redis Enterprise puts a remark such as “Complexity info: N:12,M:3” before the command.
fn without_complexity(text: &str) -> impl Iterator<Item = &str> {
    let mut parts = text.split("Complexity info: ");
    let is_in_sizes = |sign: char| sign.is_alphanumeric() || ":,".contains(sign);
    parts.next().into_iter().chain(parts.map(move |part| part.trim_start_matches(is_in_sizes)))
}

pub fn command_name(word: &str) -> String {
    shortened(word, LONGEST_NAME).to_ascii_uppercase()
}

/// Reads the objects of redis-py and ElastiCache, whose fields can stand in any order.
fn read_named(text: &Text) -> Option<Log> {
    let mut rest = Some(text.as_str())
        .filter(|it| it.contains("start_time") || it.contains("Duration (us)"))?;
    rest = &rest[rest.find('{')?..];
    let mut objects = Vec::new();
    while let Some((before, quoted, after)) = next_quotation(rest) {
        objects.extend(before.contains('{').then_some([""; 5]));
        let [id, time, micros, name, argument] = objects.last_mut()?;
        let mut values = words(after.trim_start().strip_prefix(':').unwrap_or_default());
        let mut value = || values.find(|word| !["b", "u"].contains(word)).unwrap_or_default();
        match quoted {
            "id" | "Id" => *id = value(),
            "start_time" | "Timestamp" => *time = value(),
            "duration" | "Duration (us)" if micros.is_empty() => *micros = value(),
            "command" | "Command" if name.is_empty() => (*name, *argument) = (value(), value()),
            _ => {}
        }
        rest = after;
    }
    let entries: Vec<_> = objects.iter().filter_map(|object| Entry::read(text, *object)).collect();
    entries.iter().any(|it| is_real_command(&it.name.value)).then_some(Log {
        entries,
        begun: objects.len(),
        is_labelled: true,
    })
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

fn read_in_order(paste: &Text) -> Log {
    let text = paste.as_str();
    let is_position =
        |word: &str| word.strip_suffix(')').is_some_and(|digits| digits.parse::<u32>().is_ok());
    let is_numbered = text.contains("(integer)");
    let mut values = Vec::new();
    let mut begun = 0;
    for line in text.split(['\n', '\r']) {
        // If the line breaks are lost, what looks like a comment holds the other entries.
        let can_have_comment = is_numbered && line.matches("(integer)").count() <= 1;
        let data = line.split(['#', '/']).next().filter(|_| can_have_comment).unwrap_or(line);
        let words: Vec<_> = without_complexity(data).flat_map(words).collect();
        begun += words
            .windows(2)
            .filter(|pair| matches!(pair, ["1)", "(integer)"] | ["start_time", _]))
            .count();
        // In redis-cli's numbered form, an argument that looks like a number must not begin an
        // entry.
        let is_argument = is_numbered && !line.contains("(integer)");
        if is_numbered && words.first().is_some_and(|word| is_position(word)) {
            paste.mark(data, if is_argument { "arguments and client" } else { "entry" });
        }
        let is_label = |word: &str| {
            LABELS.contains(&word)
                || is_position(word)
                || (word == "command" && begun > 0 && !is_numbered)
        };
        let kept = words.into_iter().filter(|word| !is_label(word));
        values.extend(kept.map(|word| (word, integer(word).filter(|_| !is_argument))));
    }
    // The last command may have no argument.
    values.push(("", None));
    let candidates: Vec<_> = values
        .windows(5)
        .filter_map(|window| match *window {
            [
                (id, Some(number)),
                (time, Some(seconds)),
                (micros, Some(_)),
                (name, None),
                (argument, _),
            ] if UNIX_TIMES.contains(&seconds) && name.starts_with(char::is_alphabetic) => {
                Some((number, [id, time, micros, name, argument]))
            }
            _ => None,
        })
        .collect();
    let mut entries = Vec::new();
    // Arguments can look like an entry. A module's or a renamed command counts if its id continues
    // a neighbour's.
    for run in candidates.chunk_by(|(newer, _), (older, _)| newer.checked_sub(1) == Some(*older)) {
        if is_numbered || run.iter().any(|(_, [.., name, _])| is_real_command(&command_name(name)))
        {
            entries.extend(run.iter().filter_map(|(_, words)| Entry::read(paste, *words)));
        }
    }
    Log { entries, begun: begun.max(candidates.len()), is_labelled: is_numbered }
}
