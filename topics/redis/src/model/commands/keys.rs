//! The commands for keys of any type, such as `DEL`, `EXPIRE` and `KEYS`, and the glob patterns
//! that `KEYS` and `SCAN` take.

use super::{
    Failure, MAX_QUOTE_LENGTH, Outcome, SYNTAX, clipped_text, deadline, integer, lower, refuse_if,
};
use crate::model::Bytes;
use crate::model::protocol::{OK, Reply};
use crate::model::server::Server;

pub const NAMES: &str = "ping echo del unlink exists touch type keys dbsize flushdb flushall \
                         rename renamenx expire pexpire ttl pttl persist object";

pub fn run(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    Ok(match (name, arguments) {
        ("ping", []) => Reply::Status("PONG"),
        ("ping" | "echo", [text]) => Reply::Bulk(text.clone()),
        ("del" | "unlink", [_, ..]) => {
            let mut deleted: usize = 0;
            for key in arguments {
                // The lookup comes first, so that an expired key does not count.
                if server.lookup(key).is_some() && server.keys.remove(key).is_some() {
                    deleted += 1;
                }
            }
            Reply::count(deleted)
        }
        ("exists" | "touch", [_, ..]) => {
            Reply::count(arguments.iter().filter(|key| server.lookup(key).is_some()).count())
        }
        ("type", [key]) => {
            Reply::Status(server.lookup(key).map_or("none", |entry| entry.value.type_name()))
        }
        ("keys", [pattern]) => {
            let keys = server.keys.iter().map(|(key, _)| key);
            Reply::list(keys.filter(|key| matches(pattern, key) && !server.is_expired(key)))
        }
        ("dbsize", []) => Reply::count(server.keys.count),
        ("flushdb" | "flushall", modes) => {
            let is_mode = |word: &Bytes| matches!(lower(word).as_str(), "sync" | "async");
            refuse_if(modes.len() > 1 || !modes.iter().all(is_mode), SYNTAX)?;
            server.keys = Default::default();
            OK
        }
        ("rename" | "renamenx", [from, to]) => {
            let entry = server.lookup(from).ok_or("no such key")?.clone();
            let is_allowed = name == "rename" || server.lookup(to).is_none();
            if is_allowed {
                server.keys.remove(from);
                server.keys.insert(to, entry);
            }
            if name == "rename" { OK } else { Reply::count(is_allowed) }
        }
        ("expire" | "pexpire", [key, lifetime, options @ ..]) => {
            Reply::count(expire(server, name, key, lifetime, options)?)
        }
        ("ttl" | "pttl", [key]) => {
            // Redis replies -2 for a missing key, and -1 for one that never expires.
            Reply::Integer(match (server.lookup(key).is_some(), server.ms_left(key)) {
                (false, _) => -2,
                (_, None) => -1,
                (_, Some(ms)) if name == "pttl" => ms,
                (_, Some(ms)) => ms.saturating_add(500) / 1_000,
            })
        }
        ("persist", [key]) => {
            Reply::count(server.lookup(key).and_then(|entry| entry.deadline_ms.take()).is_some())
        }
        ("object", [verb, rest @ ..]) => object(server, verb, rest)?,
        _ => return Err(Failure::Arity),
    })
}

fn object(server: &mut Server, verb: &[u8], arguments: &[Bytes]) -> Outcome {
    match (&*lower(verb), arguments) {
        ("encoding", [key]) => Ok(server
            .lookup(key)
            .map_or(Reply::Nil, |entry| Reply::Bulk(entry.value.encoding().into()))),
        ("encoding", _) => Err("wrong number of arguments for 'object|encoding' command".into()),
        (verb @ ("freq" | "help" | "idletime" | "refcount"), _) => {
            Err(Failure::NotModelled(format!("the command OBJECT {}", verb.to_ascii_uppercase())))
        }
        _ => Err(Failure::Error(format!(
            "unknown subcommand '{}'. Try OBJECT HELP.",
            clipped_text(verb, MAX_QUOTE_LENGTH)
        ))),
    }
}

/// Runs `EXPIRE` or `PEXPIRE`, and returns whether the deadline was set. The options set it only if
/// there is none (NX), if there is one (XX), or if it becomes greater (GT) or less (LT).
fn expire(
    server: &mut Server,
    name: &str,
    key: &[u8],
    lifetime: &[u8],
    options: &[Bytes],
) -> Outcome<bool> {
    const OPTIONS: [&str; 4] = ["nx", "xx", "gt", "lt"];
    if let Some(option) = options.iter().find(|word| !OPTIONS.contains(&&*lower(word))) {
        let option = clipped_text(option, usize::MAX);
        return Err(Failure::Error(format!(
            "Unsupported option {}",
            option.trim_end_matches(['\r', '\n'])
        )));
    }
    let [nx, xx, gt, lt] = OPTIONS.map(|option| options.iter().any(|word| lower(word) == option));
    refuse_if(
        nx && (xx || gt || lt),
        "NX and XX, GT or LT options at the same time are not compatible",
    )?;
    refuse_if(gt && lt, "GT and LT options at the same time are not compatible")?;
    let new = deadline(server, name, integer(lifetime)?, name == "pexpire")?;
    let Some(entry) = server.lookup(key) else { return Ok(false) };
    let is_ruled_out = match entry.deadline_ms {
        // No deadline counts as an infinite one, and nothing is greater.
        None => xx || gt,
        Some(old) => nx || (gt && new <= old) || (lt && new >= old),
    };
    if is_ruled_out {
        return Ok(false);
    }
    entry.deadline_ms = Some(new);
    if new <= server.now_ms {
        server.keys.remove(key);
    }
    Ok(true)
}

/// Whether a key fits a pattern with `*`, `?` and `[a-z]`.
pub fn matches(mut pattern: &[u8], mut key: &[u8]) -> bool {
    if key.is_empty() {
        return matches!(pattern, b"" | b"*");
    }
    // The pattern after the latest `*`, and the rest of the key that it is being tried on. After a
    // mismatch, the star swallows one more byte.
    let mut last_star = None;
    while let [byte, rest @ ..] = key {
        if let [b'*', after @ ..] = pattern {
            pattern = after;
            last_star = Some((after, key));
        } else if let Some(after) = match_byte(pattern, *byte) {
            pattern = after;
            key = rest;
        } else if let Some((after, [_, later @ ..])) = last_star {
            pattern = after;
            key = later;
            last_star = Some((after, later));
        } else {
            return false;
        }
    }
    pattern.iter().all(|literal| *literal == b'*')
}

/// The rest of the pattern, if its first part fits the byte.
fn match_byte(pattern: &[u8], byte: u8) -> Option<&[u8]> {
    let (is_negated, mut class) = match pattern {
        [] => return None,
        [b'?', rest @ ..] => return Some(rest),
        [b'[', b'^', class @ ..] => (true, class),
        [b'[', class @ ..] => (false, class),
        [b'\\', literal, rest @ ..] | [literal, rest @ ..] => {
            return (*literal == byte).then_some(rest);
        }
    };

    // A class such as `[a-cx]` is a row of ranges. A single byte is a range from itself to itself.
    let mut is_in_class = false;
    loop {
        let (from, to, rest) = match class {
            [b']', rest @ ..] | rest @ [] => return (is_in_class != is_negated).then_some(rest),
            [b'\\', literal, rest @ ..] => (literal, literal, rest),
            [from, b'-', to, rest @ ..] => (from, to, rest),
            [literal, rest @ ..] => (literal, literal, rest),
        };
        is_in_class |= (*from.min(to)..=*from.max(to)).contains(&byte);
        class = rest;
    }
}
