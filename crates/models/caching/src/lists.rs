//! Snapshots of an eviction policy's internal lists, for drawing.

use super::arena::{ListId, NONE, Node};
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

impl PolicyList {
    /// A list of cached entries that has no capacity of its own, and no hand.
    fn new(name: &'static str, entries: Vec<Entry>) -> PolicyList {
        PolicyList { name, ghost: false, room: None, entries, hand: None }
    }

    fn with_capacity(self, capacity: u64) -> PolicyList {
        PolicyList { room: Some(capacity.saturating_mul(1_000)), ..self }
    }

    fn reversed(mut self) -> PolicyList {
        self.entries.reverse();
        self
    }
}

impl Cache {
    /// Snapshots of the cache's internal lists, for drawing.
    pub fn lists(&self) -> Vec<PolicyList> {
        let limits = &self.limits;
        match self.policy {
            Policy::Fifo => vec![self.snapshot("queue", list::ALL)],
            Policy::Lifo => vec![self.snapshot("stack", list::ALL).reversed()],
            Policy::Lru => vec![self.snapshot("by last use", list::ALL)],
            Policy::Mru => vec![self.snapshot("by last use", list::ALL).reversed()],
            Policy::Lfu => vec![PolicyList::new("by count", self.entries_by_falling_count())],
            Policy::Random => {
                let entries =
                    self.random_pool.iter().map(|slot| self.entry(self.arena.node(*slot)));
                vec![PolicyList::new("in no order", entries.collect())]
            }
            Policy::Clock | Policy::Sieve => {
                vec![PolicyList { hand: self.hand_position(), ..self.snapshot("queue", list::ALL) }]
            }
            Policy::TwoQ => vec![
                self.snapshot("A1in", list::NEWCOMERS).with_capacity(limits.newcomers),
                self.snapshot("Am", list::MAIN).with_capacity(limits.main),
                self.snapshot("A1out", list::GHOSTS).with_capacity(limits.ghosts),
            ],
            Policy::Arc => {
                let target = Some(self.t1_target_in_thousandths());
                vec![
                    PolicyList { room: target, ..self.snapshot("T1", list::T1) },
                    self.snapshot("B1", list::B1),
                    self.snapshot("T2", list::T2),
                    self.snapshot("B2", list::B2),
                ]
            }
            Policy::S3Fifo => vec![
                self.snapshot("small", list::NEWCOMERS).with_capacity(limits.newcomers),
                self.snapshot("main", list::MAIN).with_capacity(limits.main),
                self.snapshot("ghost", list::GHOSTS).with_capacity(limits.ghosts),
            ],
            Policy::TinyLfu => vec![
                self.snapshot("window", list::WINDOW).with_capacity(limits.newcomers),
                self.snapshot("probation", list::PROBATION),
                self.snapshot("protected", list::PROTECTED).with_capacity(limits.main),
            ],
        }
    }

    /// One of the arena's lists, newest entry first.
    fn snapshot(&self, name: &'static str, list: ListId) -> PolicyList {
        let ghost = list >= self.first_ghost_list;
        PolicyList { ghost, ..PolicyList::new(name, self.entries(list)) }
    }

    /// Where the next search for a victim starts, counted from the newest entry. CLOCK never sets
    /// `sieve_hand`, and always starts at the oldest entry.
    fn hand_position(&self) -> Option<usize> {
        if self.sieve_hand == NONE {
            return self.len().checked_sub(1);
        }
        self.arena.iter(list::ALL).position(|(slot, _)| slot == self.sieve_hand)
    }

    /// LFU's entries, with the next victim last.
    fn entries_by_falling_count(&self) -> Vec<Entry> {
        let mut entries = Vec::with_capacity(self.len());
        for bucket in self.buckets.ascending() {
            let oldest_first = self.entries(bucket).into_iter().rev();
            entries.extend(oldest_first);
        }
        entries.reverse();
        entries
    }

    fn entries(&self, list: ListId) -> Vec<Entry> {
        self.arena.iter(list).map(|(_, node)| self.entry(node)).collect()
    }

    fn entry(&self, node: &Node) -> Entry {
        let mark = match self.policy {
            Policy::Clock | Policy::Sieve => Mark::Bit(node.count > 0),
            Policy::Lfu => Mark::Count(node.count),
            Policy::S3Fifo if node.list != list::GHOSTS => Mark::Count(node.count),
            Policy::TinyLfu => Mark::Count(self.sketch.frequency(node.key)),
            _ => Mark::None,
        };
        Entry { key: node.key, size: node.size, mark }
    }
}
