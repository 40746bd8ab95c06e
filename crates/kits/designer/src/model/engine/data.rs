//! The data in a database or an object store, and the shards that hold it.
//!
//! No values are stored, only a version number for each record (a group of neighbouring keys). That
//! is enough to tell whether a read is stale. A replica keeps no versions of its own: it sees the
//! newest version once its lag has passed, and the previous one until then.
//!
//! The machines are numbered shard by shard, `copies` for each.

use super::calls::Request;
use super::machine::Machine;
use super::plan::Plan;
use crate::model::choices::{Commit, Guard, ReadFrom, Split};
use crate::model::design::Op;
use crate::model::options::Key;
use hashes::partition::{Key as ShardKey, partition_hash};
use sim::{Micros, SECOND};
use std::collections::VecDeque;
use std::ops::Range;

/// A sampled run counts the writes of this long to tell how many were on their way to the replicas.
const COUNTING_TIME: Micros = 2 * SECOND;

/// The place of a key among `places`, as PostgreSQL partitions by hash.
pub fn place(key: u32, places: usize) -> usize {
    if places <= 1 {
        0
    } else {
        (partition_hash(&ShardKey::Integer(key.into())) % places as u64) as usize
    }
}

/// One entry for each record. Versions are numbers that rise with the time at which a client sends
/// a write.
#[derive(Clone, Hash)]
struct Versions {
    newest: Vec<u32>,
    previous: Vec<u32>,
    /// The newest version that a client has been told is written.
    promised: Vec<u32>,
    written_at: Vec<Micros>,
}

#[derive(Clone, Hash)]
pub struct Shard {
    pub primary: usize,
    /// The writes that the crashed primary had acknowledged, and no replica has.
    pub at_risk: u64,
    /// Counts the reads, which go to the shard's machines in turn.
    turn: u32,
    /// When the recent writes happened.
    commits: VecDeque<Micros>,
}

#[derive(Clone, Hash)]
pub struct Data {
    versions: Versions,
    pub shards: Vec<Shard>,
    /// The number of machines of each shard: its primary and its replicas.
    pub copies: usize,
    pub lag: Micros,
    pub commit: Commit,
    pub is_by_range: bool,
    read_from: ReadFrom,
    /// For how long a write uses its row.
    pub hold: Micros,
    pub guard: Guard,
}

impl Data {
    pub fn new(plan: &Plan, part: usize) -> Data {
        let part = &plan.design.parts[part];
        let copies = 1 + part.get(Key::Replicas) as usize;
        let shard = |index: usize| Shard {
            primary: index * copies,
            at_risk: 0,
            turn: 0,
            commits: VecDeque::new(),
        };
        let zeros = vec![0; plan.records.count as usize];
        let written_at = vec![0; zeros.len()];
        Data {
            versions: Versions {
                newest: zeros.clone(),
                previous: zeros.clone(),
                promised: zeros,
                written_at,
            },
            shards: (0..part.get(Key::Shards).max(1) as usize).map(shard).collect(),
            copies,
            lag: part.get(Key::Lag),
            commit: part.chosen(),
            is_by_range: part.chosen::<Split>() == Split::Range,
            read_from: part.chosen(),
            hold: part.get(Key::Hold),
            guard: part.chosen(),
        }
    }

    pub fn shard_of(&self, key: u32, keys: u32) -> usize {
        let shards = self.shards.len();
        if self.is_by_range {
            (u64::from(key) * shards as u64 / u64::from(keys)) as usize
        } else {
            place(key, shards)
        }
    }

    pub fn machines_of(&self, shard: usize) -> Range<usize> {
        shard * self.copies..(shard + 1) * self.copies
    }

    pub fn replicas_of(&self, shard: usize) -> impl Iterator<Item = usize> + Clone + use<> {
        let primary = self.shards[shard].primary;
        self.machines_of(shard).filter(move |machine| *machine != primary)
    }

    /// The replicas that must have a write before this primary acknowledges it.
    pub fn awaited(&self, primary: usize, machines: &[Machine]) -> impl Iterator<Item = usize> {
        self.replicas_of(primary / self.copies)
            .filter(|replica| self.commit.waits_for_followers() && machines[*replica].is_running())
    }

    /// The machine of a shard for a request: the `nth` of those that may answer it.
    pub fn machine(
        &self,
        shard: usize,
        op: Op,
        nth: u32,
        is_usable: impl Fn(usize) -> bool,
    ) -> usize {
        let primary = self.shards[shard].primary;
        if op == Op::Write || self.copies == 1 || self.read_from == ReadFrom::Primary {
            return primary;
        }
        let reads_all = self.read_from == ReadFrom::All;
        let mut readers = self
            .machines_of(shard)
            .filter(|machine| is_usable(*machine) && (reads_all || *machine != primary));
        let count = readers.clone().count();
        readers.nth(nth as usize % count.max(1)).unwrap_or(primary)
    }

    pub fn next_turn(&mut self, shard: usize, op: Op) -> u32 {
        let turn = &mut self.shards[shard].turn;
        if op == Op::Read {
            *turn = turn.wrapping_add(1);
        }
        *turn
    }

    /// How far a machine is behind its primary.
    pub fn behind(&self, now: Micros, index: usize, machine: &Machine) -> Micros {
        if self.shards[index / self.copies].primary == index {
            0
        } else {
            machine.slowed(self.lag)
                + machine.delay(now)
                + machine.round_trip
                + machine.parted_at.map_or(0, |at| now - at)
        }
    }

    /// The version of a record that a machine sees if it lags by `behind`.
    pub fn read(&self, plan: &Plan, now: Micros, record: u32, behind: Micros) -> u32 {
        let versions = &self.versions;
        let index = record as usize;
        let has_arrived = self.commit.waits_for_followers()
            || now >= versions.written_at[index] + plan.stretched(behind, record);
        if has_arrived { versions.newest[index] } else { versions.previous[index] }
    }

    pub fn write(&mut self, plan: &Plan, now: Micros, request: &Request, machine: usize) {
        let versions = &mut self.versions;
        let index = request.record as usize;
        if request.version > versions.newest[index] && !plan.is_immutable(request) {
            versions.previous[index] = versions.newest[index];
            versions.newest[index] = request.version;
            versions.written_at[index] = now;
        }
        let commits = &mut self.shards[machine / self.copies].commits;
        while commits.pop_front_if(|at| *at + self.lag.max(COUNTING_TIME) < now).is_some() {}
        commits.push_back(now);
    }

    /// Records that a client has been told that this write has succeeded.
    pub fn promise(&mut self, request: &Request) {
        let promised = &mut self.versions.promised[request.record as usize];
        *promised = request.version.max(*promised);
    }

    pub fn is_stale(&self, record: u32, version: u32) -> bool {
        version < self.versions.promised[record as usize]
    }

    /// The running replica that is least behind.
    pub fn successor(&self, now: Micros, shard: usize, machines: &[Machine]) -> Option<usize> {
        let running = self.replicas_of(shard).filter(|replica| machines[*replica].is_running());
        running.min_by_key(|replica| self.behind(now, *replica, &machines[*replica]))
    }

    /// Notes how many acknowledged writes have not reached a replica, now that the shard's primary
    /// is lost.
    pub fn lose_primary(&mut self, now: Micros, shard: usize, scale: u64, machines: &[Machine]) {
        let successor = self.successor(now, shard, machines);
        let last_crash =
            self.replicas_of(shard).filter_map(|replica| machines[replica].crashed_at).max();
        let behind = match (successor, last_crash) {
            (Some(replica), _) => self.behind(now, replica, &machines[replica]),
            (None, Some(at)) => {
                now - at + if self.commit.waits_for_followers() { 0 } else { self.lag }
            }
            (None, None) => 0,
        };
        let behind = behind.min(now);
        // A full run counts the writes of exactly that time. A sampled run sees too few of them, so
        // it counts over a longer window, and scales the result down.
        let remembered = self.lag.max(COUNTING_TIME).min(now);
        let window = if scale == 1 { behind.min(remembered) } else { remembered };
        let shard = &mut self.shards[shard];
        let recent = shard.commits.drain(..).filter(|at| at + window > now).count() as u64;
        // A synchronous primary does not wait for replicas that are down.
        let lost =
            if self.commit.waits_for_followers() && successor.is_some() { 0 } else { recent };
        shard.at_risk = (lost * scale * behind).div_ceil(window.max(1));
    }
}
