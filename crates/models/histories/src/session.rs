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
            ConsistentPrefix if self.shown.is_some_and(|shown| shown.0 == self.read) => {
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
                    decimal::fixed(time as f64 / MS as f64, u32::from(!time.is_multiple_of(MS)))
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

/// What a client has written and seen of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Knowledge<V> {
    written: Requirements<V>,
    seen: Requirements<V>,
    /// A log of the most recently started write that the client has seen. Each entry is (time seen,
    /// write's start time, read id, write id).
    latest: Pages<(Micros, Micros, u32, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Key<V> {
    acknowledged: Requirements<V>,
    eventual: Eventual,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<V> {
    bound: Micros,
    keys: Vec<(u32, Key<V>)>,
    /// What each client knows of each key, sorted by client and key.
    knowledge: Vec<((u32, u32), Knowledge<V>)>,
    first: [Option<Breach>; 5],
    broken: [u32; 5],
    reads: u32,
}

fn at<K: Ord + Copy, T>(list: &mut Vec<(K, T)>, key: K, new: impl FnOnce() -> T) -> Option<&mut T> {
    let place = match list.binary_search_by_key(&key, |item| item.0) {
        Ok(place) => place,
        Err(place) => {
            list.insert(place, (key, new()));
            place
        }
    };
    list.get_mut(place).map(|item| &mut item.1)
}

/// The set of required writes that was in effect just before the timestamp `moment`.
fn before<V>(requirements: &Requirements<V>, moment: Micros) -> &[RequiredWrite<V>]
where
    V: Clone,
{
    let past = requirements.partition_point(|required| required.0 < moment);
    past.checked_sub(1).and_then(|last| requirements.get(last)).map_or(&[], |required| &required.1)
}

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
        at(&mut self.keys, key, || Key {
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
        at(&mut self.knowledge, (client, key), new)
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
        let miss = |needs: &[RequiredWrite<V>]| {
            needs.iter().find(|need| !sees(need)).map(|need| (need.write, need.by, need.at))
        };
        let empty = Requirements::default();
        let key = self
            .keys
            .binary_search_by_key(&call.key, |key| key.0)
            .ok()
            .and_then(|place| self.keys.get(place));
        let acknowledged = key.map_or(&empty, |key| &key.1.acknowledged);
        let own = self.knowledge.binary_search_by_key(&(call.client, call.key), |own| own.0);
        let own = own.ok().and_then(|place| self.knowledge.get(place));
        // The `+ 1` includes the client's own operations that ended exactly when the read began.
        // Other clients' operations must have ended strictly earlier.
        let mine = |requirements: &Requirements<V>| miss(before(requirements, call.invoked + 1));
        let strong = miss(before(acknowledged, call.invoked));
        let found = [
            (ReadYourWrites, own.and_then(|own| mine(&own.1.written)), None),
            (MonotonicReads, own.and_then(|own| mine(&own.1.seen)), None),
            {
                let prefix = self.latest(call, sightings);
                let missed = prefix.and_then(|(moment, ..)| miss(before(acknowledged, moment)));
                (ConsistentPrefix, missed, prefix.map(|(_, read, write)| (read, write)))
            },
            (
                BoundedStaleness,
                miss(before(acknowledged, call.invoked.saturating_sub(self.bound))),
                None,
            ),
            (Strong, strong, None),
        ];
        for (place, (guarantee, missed, shown)) in found.into_iter().enumerate() {
            let (Some((write, by, at)), Some(count)) = (missed, self.broken.get_mut(place)) else {
                continue;
            };
            *count += 1;
            let shown = if guarantee == MonotonicReads { Some((by, write)) } else { shown };
            if let Some(first @ None) = self.first.get_mut(place) {
                let late = call.invoked.saturating_sub(at);
                let client = call.client;
                let key = call.key;
                *first = Some(Breach {
                    guarantee,
                    at: call.completed,
                    read: call.id,
                    client,
                    key,
                    missed: write,
                    late,
                    shown,
                });
            }
        }
        self.remember(call, sightings, strong.is_some());
    }

    /// The most recently started write that the client has seen, in this read or in earlier reads
    /// of other keys. Returns (write's start time, read id, write id).
    fn latest(&self, call: &Call, sightings: &[ObservedVersion<V>]) -> Option<(Micros, u32, u32)> {
        let here = sightings.iter().map(|sighting| (sighting.begun, call.id, sighting.write));
        let from = self.knowledge.partition_point(|own| own.0 < (call.client, 0));
        let others = self.knowledge.get(from..).unwrap_or_default().iter();
        let others =
            others.take_while(|own| own.0.0 == call.client).filter(|own| own.0.1 != call.key);
        let known = others.filter_map(|own| {
            let past = own.1.latest.partition_point(|seen| seen.0 <= call.invoked);
            own.1.latest.get(past.checked_sub(1)?).map(|seen| (seen.1, seen.2, seen.3))
        });
        here.chain(known).max_by_key(|seen| seen.0)
    }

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
                if last.is_none_or(|last| last.1 < sighting.begun) {
                    own.latest.push((call.completed, sighting.begun, call.id, write));
                }
            }
        }
        if let Some(key) = self.key(call.key)
            && key.eventual.last.is_some_and(|(_, at)| at < call.invoked)
        {
            let eventual = &mut key.eventual;
            eventual.reads += 1;
            eventual.missed += u32::from(stale);
            eventual.fresh = if stale { 0 } else { eventual.fresh + 1 };
            eventual.last_miss = if stale { Some(call.completed) } else { eventual.last_miss };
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
        let place = self.keys.binary_search_by_key(&key, |item| item.0);
        place
            .ok()
            .and_then(|place| self.keys.get(place))
            .map(|item| item.1.eventual.clone())
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests;
