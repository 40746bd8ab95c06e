//! What the commands of Redis do with their keys, according to `COMMAND INFO` of Redis 7.2.
//!
//! This turns a command such as `SET user:1 Ann EX 60` into effects on a cache: a write of
//! `user:1`, and an expiry in 60 seconds.

use super::trace::KeyState;
use crate::model::trace::Op;
use parsers::records::Operation;
use sim::decimal;

/// The effect of a command on a key.
#[derive(Clone, Copy)]
pub enum Effect {
    Request(Op),
    /// When the entry expires, in seconds. `None`: never.
    Expiry(Option<f64>),
}

const EXPIRY_OPTIONS: [&str; 4] = ["EX", "PX", "EXAT", "PXAT"];
const READ: Effect = Effect::Request(Op::Read);
const WRITE: Effect = Effect::Request(Op::Write);
const DELETE: Effect = Effect::Request(Op::Delete);
const FOREVER: Effect = Effect::Expiry(None);

/// How a command uses its keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Read,
    Write,
    Delete,
    /// Reads the old value and writes a new one.
    Exchange,
    ReadAndDelete,
    /// Writes the value, with an optional expiry argument such as `EX 60`.
    Set,
    /// Writes the value. The second argument is the time to live.
    SetFor,
    /// Reads the value. Options after the key may set a time to live.
    ReadFor,
    /// Sets the time to live or the expiry timestamp.
    Expire,
    /// Removes the time to live.
    Persist,
    /// Reads all keys but the first, and writes the first.
    Store,
    /// Reads the first key, and writes the second.
    Copy,
    /// Deletes the first key, and writes the second.
    Move,
    FlushDb,
    FlushAll,
}

/// Which arguments of a command are keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyPosition {
    First,
    /// The first two arguments are keys.
    Two,
    All,
    /// Keys and values alternate, starting with a key.
    Pairs,
    Second,
    FromSecond,
    /// All arguments but the last are keys. The last one is a timeout or a path.
    ButLast,
    /// The first argument is the number of keys, and the keys follow it.
    Counted,
    /// The first argument is the key of the destination. The second is the number of further keys,
    /// and these keys follow it.
    CountedAfter,
    /// The first half of the arguments after the word STREAMS are keys. The other half are ids.
    Streams,
}

/// A group of similar Redis commands: their access kind, their key positions, and their
/// space-separated names.
type Commands = (Kind, KeyPosition, &'static str);

const COMMANDS: &[Commands] = &[
    (
        Kind::Read,
        KeyPosition::First,
        " get strlen getrange substr getbit bitcount bitpos ttl pttl expiretime pexpiretime type \
         dump hget hmget hgetall hkeys hvals hlen hexists hstrlen hscan hrandfield lrange lindex \
         llen lpos smembers sismember smismember scard srandmember sscan zrange zrevrange \
         zrangebyscore zrevrangebyscore zrangebylex zrevrangebylex zcard zcount zlexcount zscore \
         zmscore zrank zrevrank zscan zrandmember geopos geodist geohash geosearch georadius_ro \
         georadiusbymember_ro xrange xrevrange xlen xpending sort_ro bitfield_ro json.get ",
    ),
    (Kind::Read, KeyPosition::All, " mget exists touch sinter sunion sdiff pfcount "),
    (Kind::Read, KeyPosition::Two, " lcs "),
    (Kind::Read, KeyPosition::Second, " object memory xinfo "),
    (Kind::Read, KeyPosition::ButLast, " json.mget "),
    (Kind::Write, KeyPosition::Second, " xgroup "),
    (Kind::Read, KeyPosition::Counted, " zinter zunion zdiff sintercard zintercard "),
    (Kind::Read, KeyPosition::Streams, " xread xreadgroup "),
    (
        Kind::Write,
        KeyPosition::First,
        " setrange setbit append incr decr incrby decrby incrbyfloat hset hmset hsetnx hincrby \
         hincrbyfloat hdel hgetdel hgetex lpush rpush lpushx rpushx lpop rpop lset lrem ltrim \
         linsert sadd srem spop zadd zrem zincrby zpopmin zpopmax zremrangebyscore \
         zremrangebyrank zremrangebylex pfadd xadd xdel xtrim xack xclaim xautoclaim geoadd \
         restore bitfield sort georadius georadiusbymember json.set json.numincrby hexpire \
         hpexpire hpersist hsetex ",
    ),
    (Kind::Set, KeyPosition::First, " set setnx "),
    (Kind::SetFor, KeyPosition::First, " setex psetex "),
    (Kind::Exchange, KeyPosition::First, " getset "),
    (Kind::ReadAndDelete, KeyPosition::First, " getdel "),
    (Kind::ReadFor, KeyPosition::First, " getex "),
    (Kind::Expire, KeyPosition::First, " expire pexpire expireat pexpireat "),
    (Kind::Persist, KeyPosition::First, " persist "),
    (Kind::Write, KeyPosition::Two, " smove rpoplpush brpoplpush lmove blmove "),
    (Kind::Copy, KeyPosition::Two, " copy "),
    (Kind::Move, KeyPosition::Two, " rename renamenx "),
    (Kind::Store, KeyPosition::Two, " zrangestore geosearchstore "),
    (Kind::Store, KeyPosition::All, " sinterstore sunionstore sdiffstore pfmerge "),
    (Kind::Set, KeyPosition::Pairs, " mset msetnx "),
    (Kind::Store, KeyPosition::FromSecond, " bitop "),
    (Kind::Write, KeyPosition::ButLast, " blpop brpop bzpopmin bzpopmax "),
    (Kind::Write, KeyPosition::Counted, " lmpop zmpop "),
    (Kind::Store, KeyPosition::CountedAfter, " zinterstore zunionstore zdiffstore "),
    (Kind::Delete, KeyPosition::All, " del unlink "),
    (Kind::Delete, KeyPosition::First, " move "),
    (Kind::FlushDb, KeyPosition::All, " flushdb "),
    (Kind::FlushAll, KeyPosition::All, " flushall "),
];

/// What a command does, and which of its arguments are keys.
pub type Usage = (Kind, KeyPosition);

/// `None`: the command has no keys, or is unknown.
pub fn usage(name: &str) -> Option<Usage> {
    let word = format!(" {} ", name.to_ascii_lowercase());
    COMMANDS.iter().find(|(.., all)| all.contains(&word)).map(|(kind, at, _)| (*kind, *at))
}

/// Interprets an operation's name in any cache's log, or an HTTP method. An empty name is a read.
pub fn operation_named(word: &str) -> Option<Op> {
    match Operation::within(word) {
        Some(Operation::Read) => Some(Op::Read),
        Some(Operation::Write) => Some(Op::Write),
        Some(Operation::Delete) => Some(Op::Delete),
        None => word.is_empty().then_some(Op::Read),
    }
}

/// One command. Its words are slices of the pasted line, and still have their escapes.
#[derive(Default)]
pub struct Command<'a> {
    /// A Unix time, or 0.
    pub seconds: f64,
    pub database: u64,
    pub name: &'a str,
    pub arguments: Vec<&'a str>,
}

impl<'a> Command<'a> {
    /// The arguments that are keys. With `Pairs`, the values are between them.
    pub fn keys(&self, position: KeyPosition) -> &[&'a str] {
        let words = &self.arguments;
        let all = self.arguments.len();
        // The keys whose number is the argument `at`.
        let counted = |at: usize| {
            let count = words.get(at).and_then(|word| word.parse().ok()).unwrap_or(0);
            let first = at + 1;
            first..first.saturating_add(count)
        };
        let range = match position {
            KeyPosition::First => 0..1,
            KeyPosition::Two => 0..2,
            KeyPosition::All | KeyPosition::Pairs => 0..all,
            KeyPosition::Second => 1..2,
            KeyPosition::FromSecond => 1..all,
            KeyPosition::ButLast => 0..all.saturating_sub(1),
            KeyPosition::Counted => counted(0),
            KeyPosition::CountedAfter => counted(1),
            KeyPosition::Streams => {
                let from = words
                    .iter()
                    .position(|word| word.eq_ignore_ascii_case("streams"))
                    .map_or(all, |at| at + 1);
                from..from + (all - from) / 2
            }
        };
        words.get(range.start..range.end.min(all)).unwrap_or_default()
    }

    /// Calls `apply` with each key and its effects. Sources are read before the destination is
    /// written.
    pub fn run(
        &self,
        (kind, position): Usage,
        mut apply: impl FnMut(&'a str, &[Effect]) -> Result<(), String>,
    ) -> Result<(), String> {
        let (sources, destination) = match (kind, self.keys(position)) {
            (_, []) => {
                return Err(format!("a key was expected after {}", self.name.to_uppercase()));
            }
            (_, keys) if position == KeyPosition::CountedAfter => (keys, self.arguments.first()),
            (Kind::Store, [first, rest @ ..]) => (rest, Some(first)),
            (Kind::Copy | Kind::Move, keys) => (&keys[..1], keys.get(1)),
            (_, keys) => (keys, None),
        };

        let effects: &[Effect] = match kind {
            Kind::Read | Kind::Store | Kind::Copy => &[READ],
            Kind::Write => &[WRITE],
            Kind::Delete | Kind::Move => &[DELETE],
            Kind::Exchange => &[READ, WRITE, FOREVER],
            Kind::ReadAndDelete => &[READ, DELETE],
            Kind::Set if position == KeyPosition::Pairs => &[WRITE, FOREVER],
            Kind::Set if self.option(2, "KEEPTTL").is_some() => &[WRITE],
            Kind::Set => &[WRITE, Effect::Expiry(self.expiry_option(2))],
            Kind::ReadFor if self.arguments.len() == 1 => &[READ],
            Kind::ReadFor => &[READ, Effect::Expiry(self.expiry_option(1))],
            Kind::SetFor => &[WRITE, self.expiry_argument()?],
            Kind::Expire => &[self.expiry_argument()?],
            Kind::Persist => &[FOREVER],
            Kind::FlushDb | Kind::FlushAll => &[],
        };

        let step = if position == KeyPosition::Pairs { 2 } else { 1 };
        sources.iter().step_by(step).try_for_each(|key| apply(key, effects))?;
        destination.map_or(Ok(()), |key| apply(key, &[WRITE, FOREVER]))
    }

    /// Whether a condition such as NX is known to fail, so that the command changes nothing.
    pub fn is_declined(
        &self,
        (kind, position): Usage,
        state_of: impl Fn(&str) -> KeyState,
    ) -> bool {
        let has = |option| position == KeyPosition::First && self.option(2, option).is_some();
        let mut states = self.keys(position).iter().step_by(2).map(|key| state_of(key));
        let is_named = |name: &str| self.name.eq_ignore_ascii_case(name);
        match kind {
            Kind::Set if has("NX") || is_named("setnx") || is_named("msetnx") => {
                states.any(|state| matches!(state, KeyState::Written { .. }))
            }
            Kind::Set if has("XX") => states.any(|state| matches!(state, KeyState::Removed)),
            Kind::Expire if self.arguments.len() > 2 => {
                let Some(KeyState::Written { expiry: old @ Some(_) }) = states.next() else {
                    return false;
                };
                let new = self.expiry(self.name, 1);
                has("NX") || (has("GT") && new <= old) || (has("LT") && new >= old)
            }
            _ => false,
        }
    }

    /// The arguments that say when the key expires.
    pub fn expiry_words(&self, usage: Usage) -> &[&'a str] {
        let option = |from| {
            EXPIRY_OPTIONS
                .iter()
                .find_map(|name| self.option(from, name))
                .map_or(0..0, |at| at..at + 2)
        };
        let range = match usage {
            (Kind::SetFor | Kind::Expire, _) => 1..2,
            (Kind::Set, KeyPosition::First) => option(2),
            (Kind::ReadFor, _) => option(1),
            _ => 0..0,
        };
        self.arguments.get(range).unwrap_or_default()
    }

    /// The index of the option `name`, among the arguments from index `from` on.
    fn option(&self, from: usize, name: &str) -> Option<usize> {
        (from..self.arguments.len()).find(|at| self.arguments[*at].eq_ignore_ascii_case(name))
    }

    fn expiry_option(&self, from: usize) -> Option<f64> {
        EXPIRY_OPTIONS.iter().find_map(|name| self.expiry(name, self.option(from, name)? + 1))
    }

    fn expiry_argument(&self) -> Result<Effect, String> {
        Ok(Effect::Expiry(Some(self.expiry(self.name, 1).ok_or("a time to live was expected")?)))
    }

    /// Converts an argument to a Unix time, by the command or option `word` that it belongs to. One
    /// that begins with P takes milliseconds, and one that ends in AT takes a Unix time.
    fn expiry(&self, word: &str, argument: usize) -> Option<f64> {
        let unit = if word.starts_with(['p', 'P']) { 1e-3 } else { 1.0 };
        let origin = if word.ends_with(['t', 'T']) { 0.0 } else { self.seconds };
        Some(origin + decimal::parse(self.arguments.get(argument)?)? * unit)
    }
}
