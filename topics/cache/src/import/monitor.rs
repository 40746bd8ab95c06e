//! Splits lines of `redis-cli monitor`, such as `1700000000.123456 [0 10.0.0.1:50000] "GET"
//! "user:1"`. Redis 2.4 has `(db 0)` in place of the brackets.

use super::commands::{Command, KeyPosition, Kind, usage};
use explainer::own_data::Line;
use parsers::cells::quoted;
use sim::decimal;
use std::borrow::Cow;

const UNCLOSED: &str = "a closing quotation mark is missing";
/// How many characters a log may put before a line.
const LONGEST_PREFIX: usize = 200;

/// A Unix time has at least this many digits before the point.
const UNIX_TIME_DIGITS: usize = 9;

/// The parts of a line. The time and the client may be empty. `words` is the command in quotes.
#[derive(Default)]
struct Parts<'a> {
    time: &'a str,
    client: &'a str,
    database: u64,
    words: &'a str,
}

/// Splits off the number with a fraction that a text begins with.
fn split_time(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start_matches('+');
    let (time, rest) =
        text.split_at(text.bytes().position(|byte| !byte.is_ascii_digit() && byte != b'.')?);
    (time.contains('.') && rest.starts_with(' ')).then(|| (time, rest.trim_ascii_start()))
}

/// Whether a line starts with a Unix time and a client.
pub fn begins(line: &str) -> bool {
    split_time(line).is_some_and(|(time, rest)| {
        time.find('.') >= Some(UNIX_TIME_DIGITS) && rest.starts_with(['[', '(', '"'])
    })
}

pub fn is_monitor_line(line: &str) -> bool {
    parts(line).is_some()
}

/// Splits a line. It may lack the time and the client, or follow a log's prefix.
fn parts(line: &str) -> Option<Parts<'_>> {
    if line.starts_with('"') {
        let (name, rest) = quoted(line)?;
        let is_command = (rest.is_empty() || rest.starts_with(" \"")) && usage(name).is_some();
        return is_command.then(|| Parts { words: line, ..Parts::default() });
    }
    let mut borders =
        line.char_indices().take(LONGEST_PREFIX).filter(|(_, letter)| " :\t|".contains(*letter));
    from_time(line)
        .or_else(|| from_client(line))
        .or_else(|| borders.find_map(|(at, _)| from_time(&line[at + 1..])))
}

/// Splits a text that begins with the time.
fn from_time(text: &str) -> Option<Parts<'_>> {
    let (time, words) = split_time(text).filter(|(time, _)| time.find('.') == time.rfind('.'))?;
    let rest = if words.starts_with('"') {
        Parts { words, ..Parts::default() }
    } else {
        from_client(words)?
    };
    Some(Parts { time, ..rest })
}

/// Splits a text that begins with the client: `[0 10.0.0.1:50000] "GET" …`.
fn from_client(text: &str) -> Option<Parts<'_>> {
    let (client, words) = text.split_at(text.find('"')?);
    let inside = client
        .strip_prefix('[')
        .or(client.strip_prefix("(db "))?
        .trim_ascii_end()
        .strip_suffix([']', ')'])?;
    Some(Parts { time: "", client, database: inside.split(' ').next()?.parse().ok()?, words })
}

/// Parses a line, and labels its time and client in the pasted text.
pub fn command(line: Line<'_>) -> Result<Command<'_>, String> {
    let Parts { time, client, database, words } =
        parts(line.text).ok_or("a line of redis-cli monitor was expected")?;
    let (name, mut rest) = quoted(words).ok_or(UNCLOSED)?;
    let mut arguments = Vec::new();
    while let Some((word, after)) = quoted(rest) {
        arguments.push(word);
        rest = after;
    }

    // A line that is cut off can still be used if all that matters is its first key.
    let needs_no_more =
        |usage| matches!(usage, (Kind::Read | Kind::Write | Kind::SetFor, KeyPosition::First));
    if rest.starts_with(" \"") && (arguments.is_empty() || !usage(name).is_none_or(needs_no_more)) {
        return Err(UNCLOSED.into());
    }

    line.mark(time, "time");
    line.mark(client, "sender");
    Ok(Command { seconds: decimal::parse(time).unwrap_or(0.0), database, name, arguments })
}

/// The bytes that a quoted word stands for, with escapes such as `\x00` and `\n` resolved.
pub fn unescaped(word: &str) -> Cow<'_, [u8]> {
    if !word.contains('\\') {
        return word.as_bytes().into();
    }
    let mut bytes = Vec::new();
    let mut rest = word.as_bytes();
    let digit = |byte: u8| char::from(byte).to_digit(16).unwrap_or(0) as u8;
    loop {
        let (byte, length) = match *rest {
            [b'\\', b'x', high, low, ..] => (digit(high) << 4 | digit(low), 4),
            [b'\\', b'n', ..] => (b'\n', 2),
            [b'\\', b'r', ..] => (b'\r', 2),
            [b'\\', b't', ..] => (b'\t', 2),
            [b'\\', sign @ (b'"' | b'\\'), ..] => (sign, 2),
            [byte, ..] => (byte, 1),
            [] => return bytes.into(),
        };
        bytes.push(byte);
        rest = &rest[length..];
    }
}
