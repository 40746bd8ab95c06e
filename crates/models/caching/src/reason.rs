//! Why an entry was evicted, with the numbers needed to explain it to the user. `ago` is always
//! measured in requests. Under W-TinyLFU, `its` is the estimated frequency of the evicted entry,
//! and `other` the estimated frequency of the entry with which it competed.

use sim::decimal;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EvictionReason {
    /// FIFO evicts the entry that was stored first.
    Oldest { ago: u32 },
    /// LIFO evicts the entry that was stored last.
    Newest { ago: u32 },
    /// LRU evicts the least recently used entry.
    LeastRecent { ago: u32 },
    /// MRU evicts the most recently used entry.
    MostRecent { ago: u32 },
    /// LFU evicts the least frequently used entry. If several entries have the same count, it
    /// evicts the one that has had this count for the longest time.
    LeastFrequent { count: u32, ago: u32 },
    /// The random policy draws the entry to evict from `of` entries.
    Drawn { of: u32 },
    /// CLOCK and SIEVE evict an entry that was not requested since the hand last passed it. On its
    /// way there, the hand has cleared the marks of `passed` other entries.
    Unvisited { passed: u32 },
    /// 2Q evicts the oldest entry of A1in, the queue of new entries, and remembers its key.
    OldestIn { ago: u32 },
    /// 2Q evicts the least recently used entry of Am, the list of entries that were requested
    /// again.
    LeastRecentMain { ago: u32 },
    /// ARC evicts the least recently used entry of T1, the list of entries that were requested
    /// once. `once` is the size of T1, and `target` its target size in thousandths of an entry.
    OnceOnly { once: u64, target: u64 },
    /// ARC evicts the least recently used entry of T2, the list of entries that were requested
    /// again.
    AskedAgain { once: u64, target: u64 },
    /// S3-FIFO evicts an entry that reaches the end of the small queue with fewer than two hits,
    /// and remembers its key.
    SmallQueue { hits: u32 },
    /// S3-FIFO evicts an entry that reaches the end of the main queue without a hit. Before it,
    /// `passed` other entries had hits and went round the queue again.
    MainQueue { passed: u32 },
    /// W-TinyLFU evicts the entry that left the window, because it was requested no more often than
    /// the main part's next victim.
    LostToResident { its: u32, other: u32 },
    /// W-TinyLFU evicts the main part's next victim, because the entry that left the window was
    /// requested more often.
    LostToNewcomer { its: u32, other: u32 },
    /// W-TinyLFU evicts the main part's next victim, although the newcomer was requested no more
    /// often. One such newcomer in 128 is admitted by chance, as a defence against attacks on the
    /// hash function.
    LostToChance { its: u32, other: u32 },
    /// W-TinyLFU evicts the next victim, because no other entry competes with it.
    NextInLine,
    /// The entry cannot be cached: it is larger than the whole cache, or its key is not below
    /// 2^24.
    TooLarge,
}

impl EvictionReason {
    /// The reason in words, to complete a sentence that begins “k3 is evicted: ”.
    pub fn words(&self) -> String {
        match *self {
            EvictionReason::Oldest { ago } => format!("it came first, {}", requests_ago(ago)),
            EvictionReason::Newest { ago } => format!("it came last, {}", requests_ago(ago)),
            EvictionReason::LeastRecent { ago } => {
                format!("the least recently used, last asked for {}", requests_ago(ago))
            }
            EvictionReason::MostRecent { ago } => {
                format!("the most recently used, asked for {}", requests_ago(ago))
            }
            EvictionReason::LeastFrequent { count, ago } => {
                format!(
                    "the least frequently used, asked for {}, last {}",
                    times(count),
                    requests_ago(ago)
                )
            }
            EvictionReason::Drawn { of } => format!("drawn at random, one of {of}"),
            EvictionReason::Unvisited { passed: 0 } => "the hand found no mark on it".into(),
            EvictionReason::Unvisited { passed } => {
                let marks = if passed == 1 { "1 mark".into() } else { format!("{passed} marks") };
                format!("the hand cleared {marks} and found none on it")
            }
            EvictionReason::OldestIn { ago } => {
                format!(
                    "the oldest entry of A1in, stored {}; A1out remembers its key",
                    requests_ago(ago)
                )
            }
            EvictionReason::LeastRecentMain { ago } => {
                format!("the least recently used entry of Am, last asked for {}", requests_ago(ago))
            }
            EvictionReason::OnceOnly { once, target } => {
                let target = from_thousandths(target);
                format!(
                    "the least recently used entry of T1, which holds {once} and should hold \
                     {target}"
                )
            }
            EvictionReason::AskedAgain { once, target } => {
                let target = from_thousandths(target);
                format!(
                    "the least recently used entry of T2, because T1 holds {once} and may hold \
                     {target}"
                )
            }
            EvictionReason::SmallQueue { hits: 0 } => {
                "it left the small queue without a hit".into()
            }
            EvictionReason::SmallQueue { hits } => {
                format!("it left the small queue with {hits} hit, and two are needed")
            }
            EvictionReason::MainQueue { passed: 0 } => {
                "it reached the end of the main queue without a hit".into()
            }
            EvictionReason::MainQueue { passed } => {
                format!(
                    "it had no hit in the main queue; {passed} others had hits and went round \
                     again"
                )
            }
            EvictionReason::LostToResident { its, other } => {
                format!(
                    "the sketch counted it {}, and the entry that it would replace {}",
                    times(its),
                    times(other)
                )
            }
            EvictionReason::LostToNewcomer { its, other } => {
                format!("the sketch counted it {}, and the newcomer {}", times(its), times(other))
            }
            EvictionReason::LostToChance { its, other } => format!(
                "replaced by chance, although the sketch counted it {} and the newcomer {}",
                times(its),
                times(other)
            ),
            EvictionReason::NextInLine => {
                "the next victim, with no other to compare it with".into()
            }
            EvictionReason::TooLarge => "larger than the whole cache".into(),
        }
    }
}

fn requests_ago(requests: u32) -> String {
    match requests {
        0 => "just now".to_string(),
        1 => "1 request ago".to_string(),
        _ => format!("{requests} requests ago"),
    }
}

fn times(count: u32) -> String {
    if count == 1 { "once".to_string() } else { format!("{count} times") }
}

/// Writes 3,000 thousandths as “3”, and 2,500 as “2.50”.
fn from_thousandths(thousandths: u64) -> String {
    let decimals = if thousandths.is_multiple_of(1_000) { 0 } else { 2 };
    decimal::fixed(thousandths as f64 / 1_000.0, decimals)
}
