//! Finds the *parts* of a log's line by their content, so that the log's format need not be known.
//!
//! ```text
//! 192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "GET /a HTTP/1.1" 200 12 took=3ms
//! ```
//!
//! This line has an address, a time, a request with its method, path and size, a duration, and the
//! pair `took`. Each of its words is a part, too.

mod addresses;
mod pairs;
mod requests;

pub use addresses::address;
pub use pairs::pairs;
pub use requests::{Request, is_path, request};

use super::balancer::Balancer;
use super::moment::{self, Day, Precision};
use crate::duration;
use addresses::client_addresses;
use sim::decimal;

/// At most this many words, and as many pairs, of a line can be fields.
const MOST_WORDS: usize = 40;
/// At most this many times, addresses and durations of a line can be fields.
const MOST_OF_A_KIND: usize = 4;
const ORDINALS: [&str; MOST_OF_A_KIND] = ["first", "second", "third", "fourth"];

/// A part of a line. An index counts the parts of the same kind, from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Time(usize),
    Address(usize),
    /// A number with a unit of time.
    Duration(usize),
    ResponseTime(Balancer),
    Method,
    Path,
    /// The size of the response to the request.
    Size,
    /// The value that has this name, as in `name=value`.
    Pair(String),
    Word(usize),
}

impl Part {
    /// The parts that a line has.
    pub fn all_in(line: &str) -> Vec<Part> {
        let time_count = times(line).take(MOST_OF_A_KIND).count();
        let address_count = client_addresses(line).take(MOST_OF_A_KIND).count();
        let duration_count = durations(line).take(MOST_OF_A_KIND).count();
        let word_count = words(line).take(MOST_WORDS).count();
        let is_present = |part: &Part| part.find(line).is_some();

        let mut parts = Vec::new();
        parts.extend((0..time_count).map(Part::Time));
        parts.extend((0..address_count).map(Part::Address));
        parts.extend([Part::Method, Part::Path, Part::Size].into_iter().filter(is_present));
        parts.extend((0..duration_count).map(Part::Duration));
        parts.extend(Balancer::ALL.into_iter().map(Part::ResponseTime).filter(is_present));
        parts.extend(pairs(line).take(MOST_WORDS).map(|(name, _)| Part::Pair(name.into())));
        parts.extend((0..word_count).map(Part::Word));
        parts
    }

    /// The text of this part in a line.
    pub fn find<'a>(&self, line: &'a str) -> Option<&'a str> {
        match self {
            Part::Time(index) => times(line).nth(*index),
            Part::Address(index) => client_addresses(line).nth(*index),
            Part::Duration(index) => durations(line).nth(*index),
            Part::ResponseTime(balancer) => balancer.response_time(line),
            Part::Method => Some(request(line)?.method),
            Part::Path => Some(request(line)?.target),
            Part::Size => request(line)?.size,
            Part::Pair(wanted) => {
                pairs(line).find(|(name, _)| name == wanted).map(|(_, value)| value)
            }
            Part::Word(index) => words(line).nth(*index),
        }
    }

    /// Its name for the user, such as “second address”.
    pub fn label(&self) -> String {
        let ordinal = |index: &usize| ORDINALS[index % MOST_OF_A_KIND];
        match self {
            Part::Time(index) => format!("{} timestamp", ordinal(index)),
            Part::Address(index) => format!("{} address", ordinal(index)),
            Part::Duration(index) => format!("{} duration", ordinal(index)),
            Part::ResponseTime(balancer) => balancer.label().into(),
            Part::Method => "HTTP method".into(),
            Part::Path => "requested path".into(),
            Part::Size => "response size".into(),
            Part::Pair(name) => link::shorten(name),
            Part::Word(index) => format!("word {}", index + 1),
        }
    }
}

/// The words of a line. A quoted text, a date with its time, and a number with its unit are one
/// word each.
pub fn words(line: &str) -> impl Iterator<Item = &str> {
    let mut rest = line;
    std::iter::from_fn(move || {
        let text = rest.trim_ascii_start();
        if text.is_empty() {
            return None;
        }
        let (word, after) = split_quoted(text)
            .or_else(|| split_timestamp(text))
            .unwrap_or_else(|| text.split_at(word_with_unit(text).len()));
        rest = after;
        Some(word)
    })
}

/// Splits `"a \" b" c` into the text between the quotation marks and the rest.
fn split_quoted(text: &str) -> Option<(&str, &str)> {
    let content = text.strip_prefix('"')?;
    let mut quotes = content.match_indices('"').map(|(offset, _)| offset);
    let end = quotes.find(|offset| !content[..*offset].ends_with('\\'))?;
    Some((&content[..end], &content[end + 1..]))
}

/// Splits off a leading date or time, with its brackets and whatever else is attached to it.
fn split_timestamp(text: &str) -> Option<(&str, &str)> {
    let after_bracket = text.strip_prefix('[').unwrap_or(text);
    let (_, length) = moment::at_start(after_bracket)?;
    let after_moment = &after_bracket[length..];
    let rest = &after_moment[first_word(after_moment).len()..];
    Some(text.split_at(text.len() - rest.len()))
}

/// The text up to the first whitespace.
fn first_word(text: &str) -> &str {
    &text[..text.bytes().position(|byte| byte.is_ascii_whitespace()).unwrap_or(text.len())]
}

/// The first word of a text, and the second one too if they are a number and its unit: `3 ms`.
fn word_with_unit(text: &str) -> &str {
    let word = first_word(text);
    let Some(after_space) = text[word.len()..].strip_prefix(' ') else { return word };
    let unit = first_word(after_space).trim_end_matches([',', '.', ')', ']', ';']);
    let has_unit = unit.starts_with(['n', 'u', 'µ', 'μ', 'm', 's'])
        && decimal::parse(word).is_some()
        && duration::unit(unit).is_some();
    if has_unit { &text[..word.len() + 1 + unit.len()] } else { word }
}

/// For each place at which a value can begin, the rest of the line from there.
fn value_starts(line: &str) -> impl Iterator<Item = &str> {
    let bytes = line.as_bytes();
    let begins_value = move |&offset: &usize| {
        // An IPv6 address may begin with a colon.
        let is_first_byte = bytes[offset].is_ascii_alphanumeric() || bytes[offset] == b':';
        is_first_byte && (offset == 0 || may_precede_value(bytes[offset - 1]))
    };
    (0..bytes.len()).filter(begins_value).map(|offset| &line[offset..])
}

fn may_precede_value(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'"' | b'\'' | b'[' | b'(' | b'=' | b',' | b';' | b'|' | b'>')
}

/// The text up to the next space, bracket or other delimiter.
fn first_value(text: &str) -> &str {
    let ends_value = |byte| may_precede_value(byte) || matches!(byte, b']' | b')');
    &text[..text.bytes().position(ends_value).unwrap_or(text.len())]
}

/// Dates with times, times of day, and Unix times.
fn times(line: &str) -> impl Iterator<Item = &str> {
    // What begins before this offset is part of something that has been read already.
    let mut next_offset = 0;
    value_starts(line).filter_map(move |text| {
        let offset = line.len() - text.len();
        if offset < next_offset {
            return None;
        }

        if let Some((moment, length)) = moment::at_start(text) {
            next_offset = offset + length;
            // `10:30` alone could be many things.
            let needed =
                if moment.day == Day::Missing { Precision::Second } else { Precision::Minute };
            return (moment.precision >= needed).then(|| &text[..length]);
        }

        let value = first_value(text);
        if has_form_of_date(value) {
            // The date does not exist, and the time of day after it is no time of its own.
            let start_of_next_word = offset + value.len() + 1;
            next_offset = start_of_next_word + 1;
        }
        is_unix_time(value).then_some(value)
    })
}

fn has_form_of_date(value: &str) -> bool {
    value.len() >= "26-02-30".len()
        && value.matches(['-', '/']).count() == 2
        && !value.contains(char::is_alphabetic)
}

/// From 2001 to 2033, a Unix time has at least ten digits and begins with 1.
fn is_unix_time(value: &str) -> bool {
    value.len() >= 10
        && value.starts_with('1')
        && decimal::parse(value).and_then(moment::unix_us).is_some()
}

/// Numbers with a unit of time.
fn durations(line: &str) -> impl Iterator<Item = &str> {
    value_starts(line).filter_map(duration_at_start)
}

fn duration_at_start(text: &str) -> Option<&str> {
    if !text.starts_with(|first: char| first.is_ascii_digit()) {
        return None;
    }
    let value = first_value(text);
    let may_have_separate_unit = text[value.len()..].starts_with(' ');
    let candidate = if may_have_separate_unit { word_with_unit(text) } else { value };
    let candidate = candidate.trim_end_matches('.');

    // In a log, `512M` is a size, and not a number of minutes.
    let has_ambiguous_unit = candidate.ends_with(['M', 'H']);
    (duration::has_unit(candidate) && !has_ambiguous_unit).then_some(candidate)
}
