//! Finds a command, checks the number of its arguments, and runs it. Each family checks in the
//! order that Redis does, because that order decides which error a doubly wrong command gets.

mod collections;
mod keys;
mod scan;
mod sorted;
mod strings;

use super::protocol::{Reply, split};
use super::server::Server;
use super::value::Value;
use super::{Bytes, numbers};
use std::ops::Range;
use std::rc::Rc;

/// The commands of Redis 7.4, and those that Redis 8 adds.
const REAL_NAMES: &str = include_str!("names.txt");
/// The prefixes of the commands of Redis's modules, as in `JSON.GET`.
const MODULES: [&str; 8] = ["json", "ft", "ts", "bf", "cf", "cms", "topk", "tdigest"];
const SYNTAX: &str = "syntax error";
/// An error quotes at most this many bytes.
const MAX_QUOTE_LENGTH: usize = 128;

enum Failure {
    /// What Redis says after “ERR”.
    Error(String),
    WrongType,
    /// The wrong number of arguments.
    Arity,
    /// Something that Redis can do, and the model cannot.
    NotModelled(String),
}

impl From<&str> for Failure {
    fn from(why: &str) -> Failure {
        Failure::Error(why.into())
    }
}

type Outcome<T = Reply> = Result<T, Failure>;
/// Runs a command, given its name in lower case and its arguments.
type Family = fn(&mut Server, &str, &[Bytes]) -> Outcome;

const FAMILIES: [(&str, Family); 7] = [
    (keys::NAMES, keys::run),
    (scan::NAMES, scan::run),
    (strings::NAMES, strings::run),
    (collections::LIST_NAMES, collections::list),
    (collections::HASH_NAMES, collections::hash),
    (collections::SET_NAMES, collections::set),
    (sorted::NAMES, sorted::run),
];

impl Server {
    /// Runs a typed line. An error of Redis is a reply; `Err` means that the model cannot say what
    /// Redis replies.
    pub fn run(&mut self, line: &str) -> Result<Reply, String> {
        let words = split(line).ok_or("a quotation must be closed, and a space must follow it")?;
        let (typed, arguments) =
            words.split_first().ok_or("type a command, such as SET name owl")?;
        let name = lower(typed);
        let is_in = |names: &str| names.split_ascii_whitespace().any(|known| known == name);
        let outcome = if let Some((_, family)) = FAMILIES.iter().find(|(names, _)| is_in(names)) {
            self.moved = self.keys.rehash_step();
            family(self, &name, arguments)
        } else if let Some(module) = module_of(&name) {
            Err(Failure::NotModelled(format!(
                "a module for {} commands",
                module.to_ascii_uppercase()
            )))
        } else if is_real_command(&name) {
            Err(Failure::NotModelled(format!("the command {}", name.to_ascii_uppercase())))
        } else {
            Err(unknown(typed, arguments))
        };
        outcome.or_else(|failure| match failure {
            Failure::Error(why) => Ok(Reply::error(&why)),
            Failure::WrongType => Ok(Reply::Error(
                "WRONGTYPE Operation against a key holding the wrong kind of value".into(),
            )),
            Failure::Arity => {
                Ok(Reply::error(&format!("wrong number of arguments for '{name}' command")))
            }
            Failure::NotModelled(what) => {
                Err(format!("real Redis has {what}, but this model lacks it"))
            }
        })
    }

    /// Works on a collection. A missing key counts as `empty`, and an emptied collection loses its
    /// key.
    fn edit(
        &mut self,
        key: &[u8],
        mut empty: Value,
        work: &mut dyn FnMut(&mut Value) -> Outcome,
    ) -> Outcome {
        let value = match self.lookup(key) {
            Some(entry) => Rc::make_mut(&mut entry.value),
            None => &mut empty,
        };
        let outcome = work(value);
        if value.count() == 0 {
            self.keys.remove(key);
        } else if empty.count() > 0 {
            // The key was missing, and the work has filled its stand-in.
            self.store(key, empty, None);
        }
        outcome
    }
}

pub fn is_real_command(name: &str) -> bool {
    module_of(name).is_some()
        || REAL_NAMES.split_ascii_whitespace().any(|known| known.eq_ignore_ascii_case(name))
}

fn module_of(name: &str) -> Option<&'static str> {
    let (prefix, _) = name.split_once('.')?;
    MODULES.into_iter().find(|module| module.eq_ignore_ascii_case(prefix))
}

/// Redis's error for an unknown command, which quotes the first arguments.
fn unknown(name: &[u8], arguments: &[Bytes]) -> Failure {
    let mut list = Vec::new();
    for argument in arguments {
        if list.len() < MAX_QUOTE_LENGTH {
            list.extend([b"'", c_string(argument, MAX_QUOTE_LENGTH - list.len()), b"' "].concat());
        }
    }
    let list = String::from_utf8_lossy(&list);
    Failure::Error(format!(
        "unknown command '{}', with args beginning with: {list}",
        clipped_text(name, MAX_QUOTE_LENGTH)
    ))
}

/// At most `most` bytes, and none from the first zero on, as C reads a string.
fn c_string(bytes: &[u8], most: usize) -> &[u8] {
    let length = bytes.iter().take(most).take_while(|byte| **byte != 0).count();
    &bytes[..length]
}

fn clipped_text(bytes: &[u8], most: usize) -> String {
    String::from_utf8_lossy(c_string(bytes, most)).into()
}

fn lower(word: &[u8]) -> String {
    String::from_utf8_lossy(word).to_ascii_lowercase()
}

fn refuse_if(is_wrong: bool, why: &str) -> Outcome<()> {
    if is_wrong { Err(why.into()) } else { Ok(()) }
}

fn integer(word: &[u8]) -> Outcome<i64> {
    Ok(numbers::integer(word).ok_or("value is not an integer or out of range")?)
}

/// A count, which must not be negative.
fn amount(word: &[u8]) -> Outcome<usize> {
    let value = numbers::integer(word)
        .filter(|value| *value >= 0)
        .ok_or("value is out of range, must be positive")?;
    Ok(usize::try_from(value).unwrap_or(usize::MAX))
}

fn sum(value: i64, change: i64) -> Outcome<i64> {
    Ok(value.checked_add(change).ok_or("increment or decrement would overflow")?)
}

/// The indices from `first` to `last`. Negative ones count from the end.
fn indices(first: i64, last: i64, count: usize) -> Range<usize> {
    let count = count as i64;
    let [first, last] = [first, last].map(|index| if index < 0 { index + count } else { index });
    let start = first.clamp(0, count);
    let end = last.saturating_add(1).clamp(start, count);
    start as usize..end as usize
}

fn invalid_expiry(command: &str) -> Failure {
    Failure::Error(format!("invalid expire time in '{command}' command"))
}

/// The time in milliseconds at which a lifetime that begins now ends.
fn deadline(server: &Server, command: &str, lifetime: i64, is_in_ms: bool) -> Outcome<i64> {
    let ms = lifetime.checked_mul(if is_in_ms { 1 } else { 1_000 });
    ms.and_then(|ms| ms.checked_add(server.now_ms)).ok_or_else(|| invalid_expiry(command))
}
