//! How clients and programs print a key, and what else they print.

use std::borrow::Cow;

/// Extracts the key from an entry of a list. An entry in no known notation is itself the key.
pub fn key_in(text: &str) -> Cow<'_, [u8]> {
    let entry = text.strip_suffix(',').unwrap_or(text);
    // The word after `prefix`, if the rest of the line contains `marker`.
    let word_after = |prefix: &str, marker: &str| {
        text.strip_prefix(prefix).filter(|rest| rest.contains(marker))?.split(' ').next()
    };

    // redis-cli: `"user:1"`.
    if let Some((key, [])) = unquoted(entry) {
        return key.into();
    }
    // JSON: `{"key": "user:1", …}`.
    if let Some((key, _)) = key_of_object(entry) {
        return key.into();
    }
    // memcached's `lru_crawler metadump`: `key=user%3A1 exp=-1 …`.
    if let Some(key) = word_after("key=", " exp=") {
        return link::decode(key).into_bytes().into();
    }

    // Python: `'user:1'` or `b'user:1'`.
    let literal = entry.strip_prefix('b').unwrap_or(entry);
    let in_python = literal.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\''));
    // memcached's `stats cachedump`: `ITEM user:1 [5 b; 0 s]`.
    let in_dump = || word_after("ITEM ", " s]");
    let after_bullet = || ["- ", "* ", "• "].iter().find_map(|bullet| text.strip_prefix(bullet));
    in_python.or_else(in_dump).or_else(after_bullet).unwrap_or(text).as_bytes().into()
}

/// The entry after a number such as `12) `.
pub fn without_number(line: &str) -> Option<&str> {
    let rest = line.trim_ascii_start().strip_prefix(|c: char| c.is_ascii_digit())?;
    rest.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix(") ").map(str::trim_ascii)
}

/// The string in double quotes at the start of a text, and what follows it. It may have the escapes
/// that redis-cli writes.
fn unquoted(text: &str) -> Option<(Vec<u8>, &[u8])> {
    let mut bytes = text.strip_prefix('"')?.as_bytes().iter();
    let mut key = Vec::new();
    let digit = |byte: Option<&u8>| char::from(*byte?).to_digit(16);
    loop {
        key.push(match *bytes.next()? {
            b'"' => break,
            b'\\' => match *bytes.next()? {
                b'n' => b'\n',
                b'r' => b'\r',
                b't' => b'\t',
                b'a' => 7,
                b'b' => 8,
                b'x' => (digit(bytes.next())? * 16 + digit(bytes.next())?) as u8,
                other => other,
            },
            other => other,
        });
    }
    Some((key, bytes.as_slice()))
}

/// The value of “key” in a line of JSON, and what follows it.
fn key_of_object(line: &str) -> Option<(Vec<u8>, &[u8])> {
    let (_, after_name) = line.strip_prefix('{')?.split_once("\"key\"")?;
    let value = after_name.trim_start().strip_prefix(':')?;
    unquoted(value.trim_start())
}

/// Whether a line is a client's status message or command rather than a key: `(0.53s)`,
/// `stats cachedump 1 100`.
pub fn is_message(line: &str) -> bool {
    const STARTS: [&str; 5] =
        ["(empty ", "(nil)", "(integer) ", "stats cachedump ", "lru_crawler metadump "];
    let took = line.strip_prefix('(').and_then(|line| line.strip_suffix("s)"));
    took.and_then(sim::decimal::parse).is_some()
        || STARTS.iter().any(|start| line.starts_with(start))
}

/// Whether a line is a border of a table.
pub fn is_border(line: &str) -> bool {
    line.chars().all(|c| "-+|: ".contains(c) || ('─'..='╿').contains(&c))
        && (line.contains("--") || line.contains('─'))
}

/// Whether a line follows a table: `(3 rows)`, `3 rows in set`, `Time: 0.4 ms`.
pub fn is_footer(line: &str) -> bool {
    let Some((first, rest)) = line.split_once(' ') else { return false };
    let is_count = first.trim_start_matches('(').parse::<u64>().is_ok();
    let is_bracketed = line.starts_with('(') && line.ends_with(')');
    let says_rows = rest.starts_with("rows in set") || rest.starts_with("row in set");
    let is_timing = first == "Time:" && rest.contains(" ms");
    (is_count && (is_bracketed || says_rows)) || is_timing
}
