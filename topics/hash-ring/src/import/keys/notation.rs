//! How clients and programs print a key, and what else they print.

use std::borrow::Cow;

/// The key in an entry of a list.
pub fn key_in(text: &str) -> Cow<'_, [u8]> {
    let entry = text.strip_suffix(',').unwrap_or(text);
    // memcached's `stats cachedump` and `lru_crawler metadump` print more after the key.
    let word = |start: &str, sign: &str| {
        text.strip_prefix(start).filter(|it| it.contains(sign))?.split(' ').next()
    };
    let decoded = unquoted(entry)
        .filter(|(_, rest)| rest.is_empty())
        .or_else(|| key_of_object(entry))
        .map(|(key, _)| key);
    if let Some(key) = decoded.or_else(|| Some(link::decode(word("key=", " exp=")?).into())) {
        return key.into();
    }
    let of_python = entry
        .strip_prefix('b')
        .unwrap_or(entry)
        .strip_prefix('\'')
        .and_then(|it| it.strip_suffix('\''));
    let listed = || ["- ", "* ", "• "].iter().find_map(|bullet| text.strip_prefix(bullet));
    of_python.or_else(|| word("ITEM ", " s]")).or_else(listed).unwrap_or(text).as_bytes().into()
}

/// The entry after a number such as `12) `.
pub fn without_number(line: &str) -> Option<&str> {
    let rest = line.trim_ascii_start().strip_prefix(|c: char| c.is_ascii_digit())?;
    rest.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix(") ").map(str::trim_ascii)
}

/// The string in double quotes at the start of a text, and what follows it. Escapes are those of
/// redis-cli.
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
    unquoted(
        line.strip_prefix('{')?
            .split_once("\"key\"")?
            .1
            .trim_start()
            .strip_prefix(':')?
            .trim_start(),
    )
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
pub fn is_rule(line: &str) -> bool {
    line.chars().all(|c| "-+|: ".contains(c) || ('─'..='╿').contains(&c))
        && (line.contains("--") || line.contains('─'))
}

/// Whether a line follows a table: `(3 rows)`, `3 rows in set`, `Time: 0.4 ms`.
pub fn is_footer(line: &str) -> bool {
    let Some((first, rest)) = line.split_once(' ') else { return false };
    let is_count = first.trim_start_matches('(').parse::<u64>().is_ok();
    let is_bracketed = line.starts_with('(') && line.ends_with(')');
    (is_count
        && (is_bracketed || rest.starts_with("rows in set") || rest.starts_with("row in set")))
        || (first == "Time:" && rest.contains(" ms"))
}
