//! The commands that list keys or members in pieces. Each call takes a cursor, and returns some
//! items and the next cursor. A scan starts with cursor 0, and is complete when 0 comes back.

use super::keys::matches;
use super::{Failure, Outcome, SYNTAX, integer, lower, refuse_if};
use crate::model::Bytes;
use crate::model::numbers::{score_text, seventeen_digits};
use crate::model::protocol::Reply;
use crate::model::server::Server;
use crate::model::table::Table;
use crate::model::value::Value;

pub const NAMES: &str = "scan sscan hscan zscan";
const DEFAULT_COUNT: u64 = 10;

/// A member, and its value or score if it has one.
type Member = (Bytes, Option<Bytes>);

struct Options<'a> {
    count: u64,
    pattern: &'a [u8],
    type_name: Option<String>,
    has_values: bool,
}

pub fn run(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    let (next, found) = match (name, arguments) {
        ("scan", [cursor, options @ ..]) => {
            scan_keys(server, read_cursor(cursor)?, &read_options(name, options)?)
        }
        (_, [key, cursor, options @ ..]) => {
            let cursor = read_cursor(cursor)?;
            match server.lookup(key) {
                Some(entry) => scan_value(&entry.value, name, cursor, options)?,
                None => (0, Vec::new()),
            }
        }
        _ => return Err(Failure::Arity),
    };
    Ok(Reply::List(vec![Reply::Bulk(next.to_string().into()), Reply::list(&found)]))
}

/// Filters apply after the buckets are read, so a reply can be empty before the scan has ended.
fn scan_keys(server: &mut Server, cursor: u64, options: &Options) -> (u64, Vec<Bytes>) {
    let (next, entries) = server.keys.scan(cursor, options.count);
    let mut keys: Vec<_> = entries.into_iter().map(|(key, _)| key).collect();
    let has_type =
        |value: &Value| options.type_name.as_ref().is_none_or(|name| name == value.type_name());
    keys.retain(|key| {
        matches(options.pattern, key)
            && server.lookup(key).is_some_and(|entry| has_type(&entry.value))
    });
    (next, keys)
}

fn scan_value(
    value: &Value,
    name: &str,
    cursor: u64,
    options: &[Bytes],
) -> Outcome<(u64, Vec<Bytes>)> {
    let mut next = 0;
    let mut members = members(value, name)?;
    let options = read_options(name, options)?;
    // A packed value has no buckets, so it comes in one piece.
    if matches!(value.encoding(), "hashtable" | "skiplist") {
        let mut table = Table::default();
        for (member, detail) in members {
            table.insert(&member, detail);
            table.rehash_all();
        }
        (next, members) = table.scan(cursor, options.count);
    }
    let mut found = Vec::new();
    for (member, detail) in members {
        if !matches(options.pattern, &member) {
            continue;
        }
        found.push(member);
        if options.has_values {
            found.extend(detail);
        }
    }
    Ok((next, found))
}

fn members(value: &Value, name: &str) -> Outcome<Vec<Member>> {
    Ok(match (name, value) {
        ("sscan", Value::Set(set)) => {
            set.members.iter().map(|member| (member.clone(), None)).collect()
        }
        ("hscan", Value::Hash(hash)) => {
            hash.pairs.iter().cloned().map(|[field, value]| (field, Some(value))).collect()
        }
        ("zscan", Value::Sorted(set)) => {
            let text = if set.is_unpacked { seventeen_digits } else { score_text };
            set.list
                .iter()
                .map(|node| (node.member.clone(), Some(text(node.score()).into())))
                .collect()
        }
        _ => return Err(Failure::WrongType),
    })
}

fn read_cursor(word: &[u8]) -> Outcome<u64> {
    let number = lower(word.trim_ascii_start()).parse::<i128>().ok();
    Ok(number.and_then(|number| u64::try_from(number).ok()).ok_or("invalid cursor")?)
}

fn read_options<'a>(name: &str, words: &'a [Bytes]) -> Outcome<Options<'a>> {
    let mut options =
        Options { count: DEFAULT_COUNT, pattern: b"*", type_name: None, has_values: true };
    let mut words = words.iter();
    while let Some(option) = words.next() {
        match &*lower(option) {
            "count" => {
                let count = integer(words.next().ok_or(SYNTAX)?)?;
                refuse_if(count < 1, SYNTAX)?;
                options.count = count.unsigned_abs();
            }
            "match" => options.pattern = words.next().ok_or(SYNTAX)?,
            "type" if name == "scan" => {
                options.type_name = Some(lower(words.next().ok_or(SYNTAX)?))
            }
            "novalues" if name == "hscan" => options.has_values = false,
            "novalues" => return Err("NOVALUES option can only be used in HSCAN".into()),
            _ => return Err(SYNTAX.into()),
        }
    }
    Ok(options)
}
