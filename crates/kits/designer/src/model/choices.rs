//! The options of a part that are a choice among words, such as `backoff=jitter`. The first word of
//! each is its default, unless `options.rs` names another.

use super::options::Key;
pub use caching::Policy as Eviction;
pub use replicated_log::Commit;
use sim::{MS, Micros};
pub use traffic_control::limiting::Algorithm;
pub use traffic_control::retrying::backoff::Backoff;

/// An enum that is the value of an option. A part stores it as an index into `ALL`.
pub trait Choice: Copy + 'static {
    const KEY: Key;
    const ALL: &'static [Self];
    /// How a text spells the values, in the order of `ALL`.
    const WORDS: &'static [&'static str];
}

/// Implements `Choice` for an existing enum: `Enum for Key: Variant "word", …`.
macro_rules! words {
    ($name:ident for $key:ident: $($variant:ident $word:literal),+) => {
        impl Choice for $name {
            const KEY: Key = Key::$key;
            const ALL: &'static [$name] = &[$($name::$variant),+];
            const WORDS: &'static [&'static str] = &[$($word),+];
        }
    };
}

/// Like `words!`, and also defines the enum.
macro_rules! choice {
    ($name:ident for $key:ident: $($variant:ident $word:literal),+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum $name { $($variant),+ }
        words!($name for $key: $($variant $word),+);
    };
}

words!(Backoff for Backoff:
    None "none", Fixed "fixed", Exponential "exponential", FullJitter "jitter");
words!(Commit for Commit: Local "async", RemoteApply "sync");
words!(Algorithm for Algorithm:
    TokenBucket "token-bucket", Gcra "gcra", FixedWindow "fixed-window",
    SlidingCounter "sliding-counter");
words!(Eviction for Policy:
    Lru "lru", Fifo "fifo", Lfu "lfu", Random "random", Clock "clock", TwoQ "2q", Arc "arc",
    Sieve "sieve", S3Fifo "s3-fifo", TinyLfu "tinylfu");
choice!(Balancing for Policy:
    RoundRobin "round-robin", LeastConnections "least-connections", Random "random", Two "two");
choice!(Breaking for Breaker: Off "off", On "on");
choice!(Calling for Calls: InSeries "series", InParallel "parallel");
choice!(Content for Content: Changing "changing", Immutable "immutable");
choice!(Delivery for Delivery: ToOne "one", ToAll "all");
choice!(Durable for Durable: On "on", Off "off");
choice!(Guard for Guard: None "none", Lock "lock", Version "version");
choice!(Idempotent for Idempotent: Off "off", On "on");
choice!(OnWrite for OnWrite: Delete "delete", Set "set", Keep "keep");
choice!(PoolFull for PoolFull: Wait "wait", Fail "fail");
choice!(Promote for Promote: Anywhere "anywhere", SameRegion "same-region");
choice!(ReadFrom for ReadFrom: All "all", Primary "primary", Replicas "replicas");
choice!(Region for Region: East "east", West "west", Europe "europe");
choice!(Split for Split: Hash "hash", Range "range");
choice!(Spread for Spread: Modulo "modulo", Ring "ring");

/// Where a database's replicas are, if not with their first primary.
impl Choice for Option<Region> {
    const KEY: Key = Key::ReplicaRegion;
    const ALL: &'static [Self] =
        &[None, Some(Region::East), Some(Region::West), Some(Region::Europe)];
    const WORDS: &'static [&'static str] = &["same", "east", "west", "europe"];
}

impl Region {
    pub fn word(self) -> &'static str {
        Region::WORDS[self as usize]
    }

    pub fn read(word: &str) -> Option<Region> {
        Region::ALL.iter().copied().find(|region| region.word().eq_ignore_ascii_case(word))
    }

    /// Round figures for the two coasts of North America and for Europe, on one line.
    pub fn round_trip(self, other: Region) -> Micros {
        let from_west = |region| match region {
            Region::West => 0,
            Region::East => 70 * MS,
            Region::Europe => 150 * MS,
        };
        from_west(self).abs_diff(from_west(other))
    }
}
