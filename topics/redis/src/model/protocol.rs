//! Typed lines and replies, as redis-cli reads and shows them.

use super::Bytes;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Reply {
    Nil,
    Status(&'static str),
    Integer(i64),
    Bulk(Bytes),
    List(Vec<Reply>),
    Error(String),
}

pub const OK: Reply = Reply::Status("OK");

/// Redis's error for a score that is no number.
pub const NOT_A_FLOAT: &str = "value is not a valid float";

impl Reply {
    /// An error with the generic code `ERR`.
    pub fn error(why: &str) -> Reply {
        Reply::Error(format!("ERR {}", why.replace(['\r', '\n'], " ")))
    }

    pub fn count(count: impl TryInto<i64>) -> Reply {
        Reply::Integer(count.try_into().unwrap_or(i64::MAX))
    }

    pub fn or_nil(bytes: Option<&Bytes>) -> Reply {
        bytes.cloned().map_or(Reply::Nil, Reply::Bulk)
    }

    pub fn list<'a>(items: impl IntoIterator<Item = &'a Bytes>) -> Reply {
        Reply::List(items.into_iter().cloned().map(Reply::Bulk).collect())
    }

    pub fn data_bytes(&self) -> usize {
        match self {
            Reply::Bulk(bytes) => bytes.len(),
            Reply::List(items) => items.iter().map(Reply::data_bytes).sum(),
            _ => 0,
        }
    }

    /// The reply in one line.
    pub fn text(&self) -> String {
        match self {
            Reply::Nil => "(nil)".into(),
            Reply::Status(status) => (*status).into(),
            Reply::Integer(value) => format!("(integer) {value}"),
            Reply::Bulk(bytes) => format!("\"{}\"", printable(bytes)),
            Reply::Error(why) => {
                format!("(error) {}", why.trim_end().replace(char::is_control, " "))
            }
            Reply::List(items) if items.is_empty() => "(empty array)".into(),
            Reply::List(items) => {
                format!("[{}]", items.iter().map(Reply::text).collect::<Vec<_>>().join(", "))
            }
        }
    }
}

pub fn printable(bytes: &[u8]) -> String {
    bytes.escape_ascii().to_string().replace("\\'", "'")
}

/// The words of a line. `None` if a quotation does not end, or ends within a word.
pub fn split(line: &str) -> Option<Vec<Bytes>> {
    let mut words = Vec::new();
    let mut rest = line.as_bytes().trim_ascii_start();
    while !rest.is_empty() {
        let length = rest.iter().take_while(|byte| !b" \t\r\n\"'".contains(byte)).count();
        let mut word = rest[..length].to_vec();
        rest = &rest[length..];
        if let [quote @ (b'"' | b'\''), inner @ ..] = rest {
            rest = read_quoted(*quote, inner, &mut word)?;
        }
        rest = rest.trim_ascii_start();
        words.push(word);
    }
    Some(words)
}

/// The byte that a backslash and this letter mean.
fn unescape(letter: u8) -> u8 {
    match letter {
        b'n' => b'\n',
        b'r' => b'\r',
        b't' => b'\t',
        b'b' => 0x08,
        b'a' => 0x07,
        literal => literal,
    }
}

/// Adds the quoted bytes to `word`, and returns what follows the closing mark.
fn read_quoted<'a>(quote: u8, mut rest: &'a [u8], word: &mut Bytes) -> Option<&'a [u8]> {
    let hex = |digit: &u8| char::from(*digit).to_digit(16).map(|value| value as u8);
    loop {
        let (byte, length) = match (quote, rest) {
            (b'"', [b'\\', b'x', high, low, ..]) if hex(high).and(hex(low)).is_some() => {
                (hex(high)? * 16 + hex(low)?, 4)
            }
            (b'"', [b'\\', letter, ..]) => (unescape(*letter), 2),
            (_, [b'\\', b'\'', ..]) => (b'\'', 2),
            (_, [end, after @ ..]) if *end == quote => {
                return after.first().is_none_or(u8::is_ascii_whitespace).then_some(after);
            }
            _ => (*rest.first()?, 1),
        };
        word.push(byte);
        rest = &rest[length..];
    }
}
