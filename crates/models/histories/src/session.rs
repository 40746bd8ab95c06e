//! Checks of session guarantees, from Terry, "Replicated Data Consistency Explained Through
//! Baseball" (CACM 56:12, 2013; MSR-TR-2011-137) and Terry et al., "Session Guarantees for Weakly
//! Consistent Replicated Data" (PDIS 1994). They run online, and receive operations in the order of
//! their ends.
//!
//! A read must see certain acknowledged writes. It has seen a write if it returned that version or
//! a newer one in the store's own order. If the store wrongly puts a later write before an older
//! one, a read of the older one counts as a read of both. Other checks report the lost write.

use super::pages::Pages;
use sim::{MS, Micros, decimal};
use std::rc::Rc;

/// A version of a value, with the order in which the store puts versions. The order may be partial.
pub trait Version: Clone {
    /// Whether this version is `other` or a newer one.
    fn covers(&self, other: &Self) -> bool;
}

/// One of the versions that a read returned.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ObservedVersion<V> {
    pub write: u32,
    /// When the write of this version began.
    pub begun: Micros,
    pub version: V,
}

/// An operation: its number, client and key, and when it began and ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    pub id: u32,
    pub client: u32,
    pub key: u32,
    pub invoked: Micros,
    pub completed: Micros,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Guarantee {
    ReadYourWrites,
    MonotonicReads,
    /// A client that has seen a write must also see all writes that were acknowledged before that
    /// write began. On the same key this holds at once, and on other keys from the client's next
    /// read on.
    ConsistentPrefix,
    /// A read must see all writes that were acknowledged longer ago than a given bound.
    BoundedStaleness,
    /// A read must see all writes that were acknowledged before it began.
    Strong,
}

use Guarantee::{BoundedStaleness, ConsistentPrefix, MonotonicReads, ReadYourWrites, Strong};

impl Guarantee {
    pub const ALL: [Guarantee; 5] =
        [ReadYourWrites, MonotonicReads, ConsistentPrefix, BoundedStaleness, Strong];

    pub fn key(self) -> &'static str {
        match self {
            ReadYourWrites => "read-your-writes",
            MonotonicReads => "monotonic-reads",
            ConsistentPrefix => "consistent-prefix",
            BoundedStaleness => "bounded-staleness",
            Strong => "strong",
        }
    }
}

/// The first read that broke a guarantee.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Breach {
    pub guarantee: Guarantee,
    /// When the read that broke the guarantee was answered.
    pub at: Micros,
    pub read: u32,
    pub client: u32,
    pub key: u32,
    /// The write that the read should have seen.
    pub missed: u32,
    /// How long before the read the missed write was acknowledged. For monotonic reads, it is the
    /// time since an earlier read returned that write.
    pub late: Micros,
    /// The (read, write) pair that proves the violation. For monotonic reads: the missed write and
    /// the earlier read that returned it. For consistent prefix: a later write and the read that
    /// returned it.
    pub shown: Option<(u32, u32)>,
}

impl Breach {
    /// The operations of the counterexample, the read last.
    pub fn ops(&self) -> Vec<u32> {
        let mut ops = vec![self.missed];
        if let Some((read, write)) = self.shown {
            ops.extend(
                [write, read].into_iter().filter(|op| *op != self.missed && *op != self.read),
            );
        }
        ops.push(self.read);
        ops
    }

    /// Describes the breach in a sentence. `op` names an operation, such as `B's read 7`. `bound`
    /// is the greatest staleness that the guarantee “bounded staleness” allows.
    pub fn words(&self, op: &dyn Fn(u32) -> String, bound: Micros) -> String {
        let read = op(self.read);
        let missed = op(self.missed);
        let (by, later) = self
            .shown
            .map_or((String::new(), String::new()), |(read, write)| (op(read), op(write)));
        match self.guarantee {
            ReadYourWrites => {
                format!("{read} did not see {missed}, an acknowledged write of the same client.")
            }
            MonotonicReads => {
                format!("{read} did not see {missed}, which {by} had shown to the same client.")
            }
            ConsistentPrefix if self.shown.is_some_and(|(read, _)| read == self.read) => {
                format!(
                    "{read} showed {later} without {missed}, which was acknowledged before that \
                     later write began."
                )
            }
            ConsistentPrefix => format!(
                "{read} did not see {missed}, which was acknowledged before {later} began; {by} \
                 had shown this later write to the same client."
            ),
            BoundedStaleness => {
                let ms = |time: Micros| {
                    let decimals = if time.is_multiple_of(MS) { 0 } else { 1 };
                    decimal::fixed(time as f64 / MS as f64, decimals)
                };
                let late = ms(self.late);
                let bound = ms(bound);
                format!(
                    "{read} did not see {missed}, which was acknowledged {late} ms earlier; the \
                     bound is {bound} ms."
                )
            }
            Strong => {
                format!("{read} did not see {missed}, which was acknowledged before it began.")
            }
        }
    }
}

/// What a run shows about eventual consistency on one key. No finite run can break this guarantee,
/// because it sets no time limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Eventual {
    /// The write that was acknowledged last, and the time of its acknowledgement.
    pub last: Option<(u32, Micros)>,
    /// The number of answered reads that began after the last write was acknowledged, and how many
    /// of these reads missed an acknowledged write.
    pub reads: u32,
    pub missed: u32,
    /// When the last read that missed an acknowledged write was answered.
    pub last_miss: Option<Micros>,
    /// The length of the current streak of reads that missed no acknowledged write.
    pub fresh: u32,
}

impl Eventual {
    pub fn words(&self, op: &dyn Fn(u32) -> String) -> String {
        let Some((write, _)) = self.last else { return "Nothing was written yet.".into() };
        let write = op(write);
        match (self.reads, self.missed) {
            (0, _) => format!("No read has begun since {write} was acknowledged."),
            (all, 0) => format!(
                "All {all} reads since {write} was acknowledged saw every acknowledged write."
            ),
            (all, missed) => {
                let last = match self.fresh {
                    0 => "one is among them".to_string(),
                    1 => "one did not".to_string(),
                    fresh => format!("{fresh} did not"),
                };
                format!(
                    "{missed} of {all} reads since {write} was acknowledged missed a write; the \
                     last {last}."
                )
            }
        }
    }
}

/// A write that later reads must see. It became known when the operation `by` ended, at the time
/// `at`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct RequiredWrite<V> {
    write: u32,
    by: u32,
    at: Micros,
    version: V,
}

/// The set of writes that a read must see, over time, as (valid from, set) pairs. Each set omits
/// superseded writes.
type Requirements<V> = Pages<(Micros, Rc<[RequiredWrite<V>]>)>;

/// A client's sighting of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Sighting {
    at: Micros,
    write_begun: Micros,
    read: u32,
    write: u32,
}

impl Sighting {
    fn of<V>(read: &Call, version: &ObservedVersion<V>) -> Sighting {
        Sighting {
            at: read.completed,
            write_begun: version.begun,
            read: read.id,
            write: version.write,
        }
    }
}

/// A required write that a read did not see.
#[derive(Clone, Copy)]
struct Miss {
    write: u32,
    /// The operation that made the write required, and when it ended.
    by: u32,
    at: Micros,
}

/// What a client has written and seen of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Knowledge<V> {
    written: Requirements<V>,
    seen: Requirements<V>,
    /// A log of the most recently started write that the client has seen.
    latest: Pages<Sighting>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Key<V> {
    acknowledged: Requirements<V>,
    eventual: Eventual,
}

/// The checker. Call `wrote` or `read` whenever an operation ends.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<V> {
    bound: Micros,
    keys: Vec<(u32, Key<V>)>,
    /// What each client knows of each key, sorted by client and key.
    knowledge: Vec<((u32, u32), Knowledge<V>)>,
    /// For each `Guarantee`, its first breach and the number of reads that broke it.
    first: [Option<Breach>; 5],
    broken: [u32; 5],
    reads: u32,
}

/// Looks up a key in a list that is sorted by key.
fn lookup<K: Ord + Copy, T>(list: &[(K, T)], key: K) -> Option<&T> {
    let index = list.binary_search_by_key(&key, |(key, _)| *key).ok()?;
    list.get(index).map(|(_, value)| value)
}

/// Like `lookup`, but inserts a new value if the key is missing.
fn entry<K: Ord + Copy, T>(
    list: &mut Vec<(K, T)>,
    key: K,
    new: impl FnOnce() -> T,
) -> Option<&mut T> {
    let index = match list.binary_search_by_key(&key, |(key, _)| *key) {
        Ok(index) => index,
        Err(index) => {
            list.insert(index, (key, new()));
            index
        }
    };
    list.get_mut(index).map(|(_, value)| value)
}

/// The set of required writes that was in effect just before the timestamp `moment`.
fn before<V: Clone>(requirements: &Requirements<V>, moment: Micros) -> &[RequiredWrite<V>] {
    let past = requirements.partition_point(|(valid_from, _)| *valid_from < moment);
    let last = past.checked_sub(1).and_then(|last| requirements.get(last));
    last.map_or(&[], |(_, writes)| writes)
}

/// Requires a write from the time `since` on, in place of those that it supersedes.
fn add<V: Version>(requirements: &mut Requirements<V>, since: Micros, need: RequiredWrite<V>) {
    let now = before(requirements, Micros::MAX);
    if now.iter().any(|old| old.version.covers(&need.version)) {
        return;
    }
    let mut next: Vec<RequiredWrite<V>> =
        now.iter().filter(|old| !need.version.covers(&old.version)).cloned().collect();
    next.push(need);
    requirements.push((since, next.into()));
}

impl<V: Version> Sessions<V> {
    /// `bound` is the greatest staleness that the guarantee “bounded staleness” allows, in
    /// microseconds.
    pub fn new(bound: Micros) -> Sessions<V> {
        let first = [const { None }; 5];
        Sessions { bound, keys: Vec::new(), knowledge: Vec::new(), first, broken: [0; 5], reads: 0 }
    }

    fn key(&mut self, key: u32) -> Option<&mut Key<V>> {
        entry(&mut self.keys, key, || Key {
            acknowledged: Pages::default(),
            eventual: Eventual::default(),
        })
    }

    fn knowledge_of(&mut self, client: u32, key: u32) -> Option<&mut Knowledge<V>> {
        let new = || Knowledge {
            written: Pages::default(),
            seen: Pages::default(),
            latest: Pages::default(),
        };
        entry(&mut self.knowledge, (client, key), new)
    }

    /// Records that a write was acknowledged to its client.
    pub fn wrote(&mut self, call: &Call, version: &V) {
        let need = RequiredWrite {
            write: call.id,
            by: call.id,
            at: call.completed,
            version: version.clone(),
        };
        if let Some(key) = self.key(call.key) {
            add(&mut key.acknowledged, call.completed, need.clone());
            key.eventual =
                Eventual { last: Some((call.id, call.completed)), ..Eventual::default() };
        }
        if let Some(own) = self.knowledge_of(call.client, call.key) {
            add(&mut own.written, call.completed, need);
        }
    }

    /// Records that a read was answered: with nothing, one version, or several that the store could
    /// not order.
    pub fn read(&mut self, call: &Call, sightings: &[ObservedVersion<V>]) {
        self.reads += 1;
        let sees = |need: &RequiredWrite<V>| {
            sightings.iter().any(|sighting| sighting.version.covers(&need.version))
        };
        let first_miss = |requirements: &Requirements<V>, moment: Micros| {
            let need = before(requirements, moment).iter().find(|need| !sees(need))?;
            Some(Miss { write: need.write, by: need.by, at: need.at })
        };

        // The `+ 1` includes the client's own operations that ended exactly when the read began.
        // Other clients' operations must have ended strictly earlier.
        let own = lookup(&self.knowledge, (call.client, call.key));
        let own_write = own.and_then(|own| first_miss(&own.written, call.invoked + 1));
        let seen_before = own.and_then(|own| first_miss(&own.seen, call.invoked + 1));

        let key = lookup(&self.keys, call.key);
        let acknowledged_before = |moment: Micros| first_miss(&key?.acknowledged, moment);
        let latest = self.latest(call, sightings);
        let in_prefix = latest.and_then(|latest| acknowledged_before(latest.write_begun));
        let beyond_bound = acknowledged_before(call.invoked.saturating_sub(self.bound));
        let any = acknowledged_before(call.invoked);

        self.judge(call, ReadYourWrites, own_write, None);
        self.judge(
            call,
            MonotonicReads,
            seen_before,
            seen_before.map(|miss| (miss.by, miss.write)),
        );
        self.judge(
            call,
            ConsistentPrefix,
            in_prefix,
            latest.map(|latest| (latest.read, latest.write)),
        );
        self.judge(call, BoundedStaleness, beyond_bound, None);
        self.judge(call, Strong, any, None);
        self.remember(call, sightings, any.is_some());
    }

    /// Counts a breach of the guarantee if the read has missed a write. For `shown`, see `Breach`.
    fn judge(
        &mut self,
        call: &Call,
        guarantee: Guarantee,
        miss: Option<Miss>,
        shown: Option<(u32, u32)>,
    ) {
        let Some(miss) = miss else { return };
        self.broken[guarantee as usize] += 1;
        self.first[guarantee as usize].get_or_insert(Breach {
            guarantee,
            at: call.completed,
            read: call.id,
            client: call.client,
            key: call.key,
            missed: miss.write,
            late: call.invoked.saturating_sub(miss.at),
            shown,
        });
    }

    /// The most recently started write that the client has seen, in this read or in earlier reads
    /// of other keys.
    fn latest(&self, call: &Call, sightings: &[ObservedVersion<V>]) -> Option<Sighting> {
        let in_this_read = sightings.iter().map(|version| Sighting::of(call, version));

        let start = self.knowledge.partition_point(|((client, _), _)| *client < call.client);
        let from_client = self.knowledge.get(start..).unwrap_or_default().iter();
        let of_other_keys = from_client
            .take_while(|((client, _), _)| *client == call.client)
            .filter(|((_, key), _)| *key != call.key)
            .filter_map(|(_, knowledge)| {
                let past = knowledge.latest.partition_point(|sighting| sighting.at <= call.invoked);
                knowledge.latest.get(past.checked_sub(1)?).copied()
            });
        in_this_read.chain(of_other_keys).max_by_key(|sighting| sighting.write_begun)
    }

    /// Adds what a read has returned to its client's knowledge, and to the key's statistics.
    fn remember(&mut self, call: &Call, sightings: &[ObservedVersion<V>], stale: bool) {
        if let Some(own) = self.knowledge_of(call.client, call.key) {
            for sighting in sightings {
                let write = sighting.write;
                let version = sighting.version.clone();
                add(
                    &mut own.seen,
                    call.completed,
                    RequiredWrite { write, by: call.id, at: call.completed, version },
                );
                let last = own.latest.len().checked_sub(1).and_then(|last| own.latest.get(last));
                if last.is_none_or(|last| last.write_begun < sighting.begun) {
                    own.latest.push(Sighting::of(call, sighting));
                }
            }
        }
        if let Some(key) = self.key(call.key)
            && key.eventual.last.is_some_and(|(_, at)| at < call.invoked)
        {
            let eventual = &mut key.eventual;
            eventual.reads += 1;
            if stale {
                eventual.missed += 1;
                eventual.fresh = 0;
                eventual.last_miss = Some(call.completed);
            } else {
                eventual.fresh += 1;
            }
        }
    }

    /// The first breach of a guarantee; `None` if it holds.
    pub fn breach(&self, guarantee: Guarantee) -> Option<&Breach> {
        self.first.get(guarantee as usize)?.as_ref()
    }

    /// How many reads broke the guarantee.
    pub fn broken(&self, guarantee: Guarantee) -> u32 {
        self.broken.get(guarantee as usize).copied().unwrap_or(0)
    }

    /// How many reads were answered.
    pub fn reads(&self) -> u32 {
        self.reads
    }

    pub fn eventual(&self, key: u32) -> Eventual {
        lookup(&self.keys, key).map(|key| key.eventual.clone()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests;
