//! The commands for strings and counters.

use super::{
    Failure, Outcome, SYNTAX, deadline, indices, integer, invalid_expiry, lower, refuse_if, sum,
};
use crate::model::Bytes;
use crate::model::protocol::{OK, Reply};
use crate::model::server::Server;
use crate::model::value::Value;

pub const NAMES: &str = "set get setnx setex psetex getset getdel mget mset msetnx incr decr \
                         incrby decrby append strlen getrange";

pub fn run(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    Ok(match (name, arguments) {
        ("set", [key, value, options @ ..]) => set(server, key, value, options)?,
        ("setnx", [key, value]) => Reply::count(set(server, key, value, &["nx".into()])? == OK),
        ("getset", [key, value]) => set(server, key, value, &["get".into()])?,
        ("setex" | "psetex", [key, lifetime, value]) => {
            let deadline = future_deadline(server, name, lifetime, name == "psetex")?;
            server.store(key, Value::text(value), Some(deadline));
            OK
        }
        ("get", [key]) => Reply::or_nil(get(server, key)?),
        ("getdel", [key]) => {
            let reply = Reply::or_nil(get(server, key)?);
            server.keys.remove(key);
            reply
        }
        // MGET reports a key of another type as missing.
        ("mget", [_, ..]) => Reply::List(
            arguments.iter().map(|key| Reply::or_nil(get(server, key).unwrap_or(None))).collect(),
        ),
        ("mset", [_, ..]) if arguments.len().is_multiple_of(2) => {
            store_pairs(server, arguments);
            OK
        }
        ("msetnx", [_, ..]) if arguments.len().is_multiple_of(2) => {
            let are_all_new = arguments.chunks(2).all(|pair| server.lookup(&pair[0]).is_none());
            if are_all_new {
                store_pairs(server, arguments);
            }
            Reply::count(are_all_new)
        }
        ("incr", [key]) => add(server, key, 1)?,
        ("decr", [key]) => add(server, key, -1)?,
        ("incrby", [key, by]) => add(server, key, integer(by)?)?,
        ("decrby", [key, by]) => {
            add(server, key, integer(by)?.checked_neg().ok_or("decrement would overflow")?)?
        }
        ("append", [key, more]) => {
            let old = get(server, key)?.cloned();
            let is_edited = old.is_some();
            let bytes = [old.unwrap_or_default(), more.clone()].concat();
            let length = bytes.len();
            replace(server, key, Value::Text { bytes, is_edited });
            Reply::count(length)
        }
        ("strlen", [key]) => Reply::count(get(server, key)?.map_or(0, Vec::len)),
        ("getrange", [key, first, last]) => {
            let first = integer(first)?;
            let last = integer(last)?;
            let bytes = get(server, key)?.cloned().unwrap_or_default();
            // Unlike in a list, an end before the start of the string means its first byte.
            let range = indices(first, last.max(-(bytes.len() as i64)), bytes.len());
            let is_backwards = first < 0 && first > last;
            Reply::Bulk(if is_backwards { Vec::new() } else { bytes[range].to_vec() })
        }
        _ => return Err(Failure::Arity),
    })
}

fn get<'a>(server: &'a mut Server, key: &[u8]) -> Outcome<Option<&'a Bytes>> {
    match server.lookup(key).map(|entry| &*entry.value) {
        None => Ok(None),
        Some(Value::Text { bytes, .. }) => Ok(Some(bytes)),
        Some(_) => Err(Failure::WrongType),
    }
}

fn store_pairs(server: &mut Server, keys_and_values: &[Bytes]) {
    for pair in keys_and_values.chunks(2) {
        server.store(&pair[0], Value::text(&pair[1]), None);
    }
}

/// Stores a value, and keeps the key's deadline.
fn replace(server: &mut Server, key: &[u8], value: Value) {
    let deadline = server.lookup(key).and_then(|entry| entry.deadline_ms);
    server.store(key, value, deadline);
}

fn add(server: &mut Server, key: &[u8], change: i64) -> Outcome {
    let old = match get(server, key)? {
        Some(bytes) => integer(bytes)?,
        None => 0,
    };
    let value = sum(old, change)?;
    replace(server, key, Value::text(value.to_string().as_bytes()));
    Ok(Reply::Integer(value))
}

fn future_deadline(server: &Server, name: &str, lifetime: &[u8], is_in_ms: bool) -> Outcome<i64> {
    match integer(lifetime)? {
        ..=0 => Err(invalid_expiry(name)),
        lifetime => deadline(server, name, lifetime, is_in_ms),
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Condition {
    IfAbsent,
    IfPresent,
}

#[derive(Clone, Copy, PartialEq)]
enum Expiry {
    Keep,
    AfterSeconds,
    AfterMillis,
    AtSecond,
    AtMilli,
}

/// What follows the key and the value in `SET`.
#[derive(Default)]
struct SetOptions<'a> {
    condition: Option<Condition>,
    expiry: Option<Expiry>,
    /// The argument of the expiry, if it takes one.
    time: Option<&'a Bytes>,
    returns_old_value: bool,
}

fn set_options(words: &[Bytes]) -> Outcome<SetOptions<'_>> {
    let mut options = SetOptions::default();
    let mut words = words.iter();
    while let Some(word) = words.next() {
        let word = lower(word);
        match word.as_str() {
            "nx" => choose(&mut options.condition, Condition::IfAbsent)?,
            "xx" => choose(&mut options.condition, Condition::IfPresent)?,
            "get" => options.returns_old_value = true,
            "keepttl" => choose(&mut options.expiry, Expiry::Keep)?,
            "ex" => choose(&mut options.expiry, Expiry::AfterSeconds)?,
            "px" => choose(&mut options.expiry, Expiry::AfterMillis)?,
            "exat" => choose(&mut options.expiry, Expiry::AtSecond)?,
            "pxat" => choose(&mut options.expiry, Expiry::AtMilli)?,
            "ifeq" | "ifne" | "ifdeq" | "ifdne" => {
                return Err(Failure::NotModelled("this option in version 8".into()));
            }
            _ => return Err(SYNTAX.into()),
        }
        if matches!(word.as_str(), "ex" | "px" | "exat" | "pxat") {
            options.time = Some(words.next().ok_or(SYNTAX)?);
        }
    }
    Ok(options)
}

/// An option may be repeated, but not combined with another of its kind.
fn choose<T: Copy + PartialEq>(chosen: &mut Option<T>, option: T) -> Outcome<()> {
    refuse_if(chosen.is_some_and(|earlier| earlier != option), SYNTAX)?;
    *chosen = Some(option);
    Ok(())
}

fn set(server: &mut Server, key: &[u8], value: &[u8], options: &[Bytes]) -> Outcome {
    let SetOptions { condition, expiry, time, returns_old_value } = set_options(options)?;
    if matches!(expiry, Some(Expiry::AtSecond | Expiry::AtMilli)) {
        return Err(Failure::NotModelled("expiry at a date".into()));
    }
    let is_in_ms = expiry == Some(Expiry::AfterMillis);
    let deadline =
        time.map(|lifetime| future_deadline(server, "set", lifetime, is_in_ms)).transpose()?;
    let old = if returns_old_value { Some(Reply::or_nil(get(server, key)?)) } else { None };
    let exists = server.lookup(key).is_some();
    let is_allowed = match condition {
        Some(Condition::IfAbsent) => !exists,
        Some(Condition::IfPresent) => exists,
        None => true,
    };
    if !is_allowed {
        return Ok(old.unwrap_or(Reply::Nil));
    }
    if expiry == Some(Expiry::Keep) {
        replace(server, key, Value::text(value));
    } else {
        server.store(key, Value::text(value), deadline);
    }
    Ok(old.unwrap_or(OK))
}
