//! Snapshots of an eviction policy's internal lists, for drawing.

use super::arena::{NONE, Node};
use super::policies::list;
use super::{Cache, Key, Policy};

/// A snapshot of one of an eviction policy's internal lists, for drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyList {
    /// The policy's own name for the list, such as `T1`, `A1in` or `small`.
    pub name: &'static str,
    /// Whether the list holds ghosts: keys that are remembered without their values.
    pub ghost: bool,
    /// The list's capacity, or ARC's target size of T1, in thousandths of an entry or byte.
    pub room: Option<u64>,
    /// The entries in eviction order, with the next victim last. Policies with a clock hand or
    /// per-entry marks may choose a different victim.
    pub entries: Vec<Entry>,
    /// The index in `entries` of the clock hand, the cursor that scans for an entry to evict.
    pub hand: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub key: Key,
    pub size: u32,
    pub mark: Mark,
}

/// What an eviction policy remembers about an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    None,
    /// Whether the entry was requested again since the hand last passed it (CLOCK, SIEVE).
    Bit(bool),
    /// How often the entry was used: the count of LFU or S3-FIFO, or the estimate of W-TinyLFU's
    /// sketch, which is at most 15.
    Count(u32),
}

impl Cache {
    /// Snapshots of the cache's internal lists, for drawing.
    pub fn lists(&self) -> Vec<PolicyList> {
        let thousand = |size: u64| Some(size.saturating_mul(1_000));
        let limits = &self.limits;
        let one = |name, ghost, room, at| PolicyList {
            name,
            ghost,
            room,
            entries: self.entries(at),
            hand: None,
        };
        let mut all = match self.rule {
            Policy::TwoQ => vec![
                one("A1in", false, thousand(limits.first), list::IN),
                one("Am", false, thousand(limits.main), list::MAIN),
                one("A1out", true, thousand(limits.ghosts), list::OUT),
            ],
            Policy::Arc => vec![
                one("T1", false, Some((self.target() * 1e3) as u64), list::T1),
                one("B1", true, None, list::B1),
                one("T2", false, None, list::T2),
                one("B2", true, None, list::B2),
            ],
            Policy::S3Fifo => vec![
                one("small", false, thousand(limits.first), list::IN),
                one("main", false, thousand(limits.main), list::MAIN),
                one("ghost", true, thousand(limits.ghosts), list::OUT),
            ],
            Policy::TinyLfu => vec![
                one("window", false, thousand(limits.first), list::WINDOW),
                one("probation", false, None, list::PROBATION),
                one("protected", false, thousand(limits.main), list::PROTECTED),
            ],
            Policy::Lfu => {
                let mut entries: Vec<Entry> = Vec::with_capacity(self.len());
                for bucket in self.buckets.rising() {
                    let start = entries.len();
                    entries.extend(self.entries(bucket));
                    entries[start..].reverse();
                }
                entries.reverse();
                vec![PolicyList { name: "by count", ghost: false, room: None, entries, hand: None }]
            }
            Policy::Random => {
                let entries = self
                    .drawn
                    .iter()
                    .map(|slot| self.entry(&self.arena.nodes[*slot as usize]))
                    .collect();
                vec![PolicyList {
                    name: "in no order",
                    ghost: false,
                    room: None,
                    entries,
                    hand: None,
                }]
            }
            Policy::Fifo | Policy::Clock | Policy::Sieve => {
                vec![one("queue", false, None, list::ALL)]
            }
            Policy::Lifo => vec![one("stack", false, None, list::ALL)],
            Policy::Lru | Policy::Mru => vec![one("by last use", false, None, list::ALL)],
        };
        if let Some(shown) = all.first_mut() {
            let last = shown.entries.len().checked_sub(1);
            match self.rule {
                Policy::Lifo | Policy::Mru => shown.entries.reverse(),
                Policy::Clock => shown.hand = last,
                Policy::Sieve if self.hand == NONE => shown.hand = last,
                Policy::Sieve => {
                    shown.hand = self.arena.each(list::ALL).position(|(slot, _)| slot == self.hand)
                }
                _ => {}
            }
        }
        all
    }

    fn entries(&self, at: u32) -> Vec<Entry> {
        self.arena.each(at).map(|(_, node)| self.entry(node)).collect()
    }

    fn entry(&self, node: &Node) -> Entry {
        let mark = match self.rule {
            Policy::Clock | Policy::Sieve => Mark::Bit(node.count > 0),
            Policy::Lfu => Mark::Count(node.count),
            Policy::S3Fifo if node.list != list::OUT => Mark::Count(node.count),
            Policy::TinyLfu => Mark::Count(self.sketch.frequency(node.key)),
            _ => Mark::None,
        };
        Entry { key: node.key, size: node.size, mark }
    }
}
