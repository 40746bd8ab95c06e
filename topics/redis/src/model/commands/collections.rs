//! The commands for lists, hashes and sets.
//!
//! Each of the three functions matches a command's name with the shape of its arguments after the
//! key. Its closure (`on_list`, `on_hash` or `on_set`) runs some work on the key's value, and fails
//! if the key holds another type.

use super::{Failure, Outcome, amount, indices, integer, refuse_if, sum};
use crate::model::protocol::{OK, Reply};
use crate::model::server::Server;
use crate::model::value::{
    Fields, LISTPACK_FRAME_BYTES, MOST_PACKED_FIELDS, Set, Value, listpack_entry_bytes,
};
use crate::model::{Bytes, numbers};

pub const LIST_NAMES: &str = "lpush rpush lpushx rpushx lpop rpop llen lrange lindex lset ltrim";
pub const HASH_NAMES: &str =
    "hset hmset hsetnx hget hmget hdel hlen hexists hstrlen hgetall hkeys hvals hincrby";
pub const SET_NAMES: &str = "sadd srem sismember smismember scard smembers sinter sunion sdiff";
const MOST_LIST_BYTES: usize = 8_192;

pub fn list(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    let (key, rest) = arguments.split_first().ok_or(Failure::Arity)?;
    let mut on_list = |work: &dyn Fn(&mut Vec<Bytes>) -> Outcome| {
        server.edit(key, Value::List(Vec::new()), &mut |value| match value {
            Value::List(items) => work(items),
            _ => Err(Failure::WrongType),
        })
    };
    let is_left = name.starts_with('l');
    let position = |index: i64, count: usize| indices(index, index, count).next();
    match (name, rest) {
        ("lpush" | "rpush" | "lpushx" | "rpushx", [_, ..]) => on_list(&|items| {
            let needs_existing_list = name.ends_with('x');
            if !needs_existing_list || !items.is_empty() {
                check_room(items, rest)?;
                for item in rest {
                    let end = if is_left { 0 } else { items.len() };
                    items.insert(end, item.clone());
                }
            }
            Ok(Reply::count(items.len()))
        }),
        ("lpop" | "rpop", [] | [_]) => {
            let wanted = rest.first().map(|word| amount(word)).transpose()?;
            on_list(&|items| {
                let count = items.len();
                if count == 0 {
                    return Ok(Reply::Nil);
                }
                let mut pop =
                    || Reply::Bulk(items.remove(if is_left { 0 } else { items.len() - 1 }));
                Ok(match wanted {
                    None => pop(),
                    Some(wanted) => Reply::List((0..wanted.min(count)).map(|_| pop()).collect()),
                })
            })
        }
        ("llen", []) => on_list(&|items| Ok(Reply::count(items.len()))),
        ("lrange" | "ltrim", [first, last]) => {
            let first = integer(first)?;
            let last = integer(last)?;
            on_list(&|items| {
                let part = &items[indices(first, last, items.len())];
                if name == "lrange" {
                    return Ok(Reply::list(part));
                }
                *items = part.to_vec();
                Ok(OK)
            })
        }
        ("lindex", [index]) => on_list(&|items| match items.len() {
            0 => Ok(Reply::Nil),
            count => Ok(Reply::or_nil(position(integer(index)?, count).map(|index| &items[index]))),
        }),
        ("lset", [index, item]) => on_list(&|items| {
            refuse_if(items.is_empty(), "no such key")?;
            // Redis cuts this index to 32 bits.
            let index = position((integer(index)? as i32).into(), items.len());
            check_room(items, &rest[1..])?;
            items[index.ok_or("index out of range")?] = item.clone();
            Ok(OK)
        }),
        _ => Err(Failure::Arity),
    }
}

/// Fails if `more` would not fit into one listpack, the only form of a list that the model has.
fn check_room(items: &[Bytes], more: &[Bytes]) -> Outcome<()> {
    let sizes =
        items.iter().map(|item| listpack_entry_bytes(item)).chain(more.iter().map(Vec::len));
    if LISTPACK_FRAME_BYTES + sizes.sum::<usize>() > MOST_LIST_BYTES {
        return Err(Failure::NotModelled("the quicklist for lists above 8 kB".into()));
    }
    Ok(())
}

pub fn hash(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    let (key, rest) = arguments.split_first().ok_or(Failure::Arity)?;
    let mut on_hash = |work: &dyn Fn(&mut Fields) -> Outcome| {
        server.edit(key, Value::Hash(Fields::default()), &mut |value| match value {
            Value::Hash(fields) => work(fields),
            _ => Err(Failure::WrongType),
        })
    };
    match (name, rest) {
        ("hset" | "hmset", [_, ..]) if rest.len().is_multiple_of(2) => on_hash(&|hash| {
            let before = hash.pairs.len();
            hash.is_unpacked |= rest.len() / 2 > MOST_PACKED_FIELDS;
            rest.chunks(2).for_each(|pair| hash.put(&pair[0], &pair[1]));
            Ok(if name == "hset" { Reply::count(hash.pairs.len() - before) } else { OK })
        }),
        ("hsetnx", [field, value]) => on_hash(&|hash| {
            let is_new = hash.get(field).is_none();
            if is_new {
                hash.put(field, value);
            }
            Ok(Reply::count(is_new))
        }),
        ("hget", [field]) => on_hash(&|hash| Ok(Reply::or_nil(hash.get(field)))),
        ("hmget", [_, ..]) => on_hash(&|hash| {
            Ok(Reply::List(rest.iter().map(|field| Reply::or_nil(hash.get(field))).collect()))
        }),
        ("hdel", [_, ..]) => on_hash(&|hash| {
            Ok(Reply::count(hash.pairs.extract_if(.., |[field, _]| rest.contains(field)).count()))
        }),
        ("hlen", []) => on_hash(&|hash| Ok(Reply::count(hash.pairs.len()))),
        ("hexists", [field]) => on_hash(&|hash| Ok(Reply::count(hash.get(field).is_some()))),
        ("hstrlen", [field]) => {
            on_hash(&|hash| Ok(Reply::count(hash.get(field).map_or(0, Vec::len))))
        }
        ("hgetall", []) => on_hash(&|hash| Ok(Reply::list(hash.pairs.as_flattened()))),
        ("hkeys", []) => {
            on_hash(&|hash| Ok(Reply::list(hash.pairs.iter().map(|[field, _]| field))))
        }
        ("hvals", []) => {
            on_hash(&|hash| Ok(Reply::list(hash.pairs.iter().map(|[_, value]| value))))
        }
        ("hincrby", [field, change]) => {
            let change = integer(change)?;
            on_hash(&|hash| {
                let old = hash.get(field).map_or(Some(0), |text| numbers::integer(text));
                let new = sum(old.ok_or("hash value is not an integer")?, change)?;
                hash.put(field, new.to_string().as_bytes());
                Ok(Reply::Integer(new))
            })
        }
        _ => Err(Failure::Arity),
    }
}

pub fn set(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    let (key, rest) = arguments.split_first().ok_or(Failure::Arity)?;
    let mut on_set = |key: &[u8], work: &mut dyn FnMut(&mut Set) -> Reply| {
        server.edit(key, Value::Set(Set::default()), &mut |value| match value {
            Value::Set(set) => Ok(work(set)),
            _ => Err(Failure::WrongType),
        })
    };
    let has = |set: &Set, member: &Bytes| Reply::count(set.members.contains(member));
    match (name, rest) {
        ("sadd", [_, ..]) => on_set(key, &mut |set| {
            let before = set.members.len();
            set.add(rest);
            Reply::count(set.members.len() - before)
        }),
        ("srem", [_, ..]) => on_set(key, &mut |set| {
            Reply::count(set.members.extract_if(.., |member| rest.contains(member)).count())
        }),
        ("sismember", [member]) => on_set(key, &mut |set| has(set, member)),
        ("smismember", [_, ..]) => on_set(key, &mut |set| {
            Reply::List(rest.iter().map(|member| has(set, member)).collect())
        }),
        ("scard", []) => on_set(key, &mut |set| Reply::count(set.members.len())),
        ("smembers", []) => on_set(key, &mut |set| Reply::list(&set.members)),
        ("sinter" | "sunion" | "sdiff", _) => {
            let mut result = Set::default();
            for (index, key) in arguments.iter().enumerate() {
                // A key that is named again changes nothing, unless it is taken from itself.
                if arguments[..index].iter().skip(1).any(|earlier| earlier == key) {
                    continue;
                }
                on_set(key, &mut |set| {
                    if index == 0 || name == "sunion" {
                        result.add(&set.members);
                    } else if name == "sinter" {
                        result.members.retain(|member| set.members.contains(member));
                    } else {
                        result.members.retain(|member| !set.members.contains(member));
                    }
                    OK
                })?;
            }
            Ok(Reply::list(&result.members))
        }
        _ => Err(Failure::Arity),
    }
}
