//! One database server in leader-follower replication: its log, and when it acknowledges a write.
//!
//! A leader appends each write to its log, and followers copy that log. If the leader acknowledges
//! a write before any follower has it, a failover can lose the write. If it waits for followers,
//! the write takes longer. [`Commit`] chooses how long it waits, as PostgreSQL and MySQL do.
//!
//! Every stage of a write (flushed, confirmed by a follower, acknowledged, visible to reads) is
//! reached in log order. So a [`Replica`] stores each stage as a number: how many entries from the
//! start of the log have reached it. A follower discards entries only when it follows a new leader
//! that lacks them, or when it crashes before it has flushed them.
//!
//! Unlike a real server, a replica holds a single key, and has no clock, disk or network. The
//! caller carries the messages, and reports disk flushes and replayed entries. [`conflicts`] adds
//! replication with two leaders.

pub mod conflicts;

use std::rc::Rc;

/// What a leader waits for before it acknowledges a write. The first five variants are the values
/// of PostgreSQL's `synchronous_commit` (manual 15, section 20.5.1), the last two are the values of
/// MySQL's `rpl_semi_sync_source_wait_point` (manual 8.4, section 19.4.10.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Commit {
    /// Nothing, not even its own disk.
    Off,
    /// The flush to its own disk.
    Local,
    /// Followers have received the write.
    RemoteWrite,
    /// Followers have flushed the write to their disks.
    On,
    /// Followers have made the write visible to reads.
    RemoteApply,
    /// Followers have received the write. Nobody can read it on the leader before then.
    AfterSync,
    /// Like `AfterSync`, but other clients can read the write while its own client waits.
    AfterCommit,
}

impl Commit {
    pub fn waits_for_followers(self) -> bool {
        !matches!(self, Commit::Off | Commit::Local)
    }

    /// Whether the leader falls back to asynchronous replication after a timeout. MySQL does;
    /// PostgreSQL waits for ever (manual 15, section 27.2.8.4).
    pub fn can_fall_back(self) -> bool {
        matches!(self, Commit::AfterSync | Commit::AfterCommit)
    }
}

/// A period of leadership, like a Raft term. A greater epoch is newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    pub number: u32,
    pub leader: u16,
}

/// A log entry for one write. Each write has a unique value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub value: u32,
    pub epoch: Epoch,
    /// The leader's wall-clock time at the write.
    pub timestamp: u64,
    /// The version vector for two-leader replication: the number of writes seen from each leader,
    /// including this write.
    pub version: [u32; 2],
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Replica {
    pub is_leader: bool,
    /// The epoch of the leader that this replica's log comes from.
    pub epoch: Epoch,
    pub log: Rc<Vec<Entry>>,
    /// How many log entries have been flushed to disk.
    pub flushed: usize,
    /// How many log entries are visible to reads.
    pub applied: usize,
    /// For a leader: how many log entries have been acknowledged to clients.
    pub acknowledged: usize,
    /// For a leader: how many log entries each follower has confirmed.
    confirmed: [u32; MOST_SERVERS],
    /// Whether a semi-synchronous leader has stopped waiting for followers.
    pub has_fallen_back: bool,
}

pub const MOST_SERVERS: usize = 5;

impl Replica {
    /// The server after its machine has crashed, which loses the entries that were not flushed. A
    /// leader counts everything on its disk as committed, even if no follower has confirmed it
    /// (PostgreSQL manual 15, section 27.2.8.4).
    pub fn restarted(&self) -> Replica {
        let mut replica = self.clone();
        replica.truncate(self.flushed);
        if self.is_leader {
            replica.lead(self.epoch);
        }
        replica
    }

    /// Becomes the leader of `epoch`, with the whole log counted as flushed and acknowledged.
    pub fn lead(&mut self, epoch: Epoch) {
        let log = self.log.clone();
        let length = log.len();
        *self = Replica {
            is_leader: true,
            epoch,
            log,
            flushed: length,
            applied: length,
            acknowledged: length,
            ..Replica::default()
        };
    }

    fn truncate(&mut self, len: usize) {
        Rc::make_mut(&mut self.log).truncate(len);
        self.flushed = self.flushed.min(len);
        self.applied = self.applied.min(len);
    }

    /// For a leader: appends a client's write to the log.
    pub fn write(&mut self, value: u32, timestamp: u64) {
        let mut version = conflicts::version(&self.log);
        version[usize::from(self.epoch.leader % 2)] += 1;
        Rc::make_mut(&mut self.log).push(Entry { value, epoch: self.epoch, timestamp, version });
    }

    /// Copies the leader's log. Returns how many local entries were discarded because a new leader
    /// does not have them.
    pub fn copy_leader_log(&mut self, epoch: Epoch, log: &[Entry]) -> usize {
        let length_before = self.log.len();
        if epoch != self.epoch {
            let common_prefix =
                self.log.iter().zip(log).take_while(|(ours, theirs)| ours == theirs).count();
            self.truncate(common_prefix);
        }

        let kept = self.log.len();
        let missing = log.get(kept..).unwrap_or_default();
        Rc::make_mut(&mut self.log).extend_from_slice(missing);
        self.epoch = epoch;
        length_before - kept
    }

    /// How many log entries this follower can confirm to the leader under the `commit` mode.
    pub fn confirmable(&self, commit: Commit) -> usize {
        match commit {
            Commit::Off | Commit::Local => 0,
            // A MySQL replica confirms what it has written to its relay log. By default, it syncs
            // that file only after 10,000 events (`sync_relay_log`).
            Commit::RemoteWrite | Commit::AfterSync | Commit::AfterCommit => self.log.len(),
            Commit::On => self.flushed,
            Commit::RemoteApply => self.applied,
        }
    }

    /// For a leader: records that `follower` has confirmed the first `entries` entries.
    pub fn confirm(&mut self, follower: usize, entries: usize) {
        if let Some(confirmed) = self.confirmed.get_mut(follower) {
            *confirmed = (*confirmed).max(entries as u32);
        }
    }

    /// Stops counting what a follower has confirmed.
    pub fn forget(&mut self, follower: usize) {
        if let Some(confirmed) = self.confirmed.get_mut(follower) {
            *confirmed = 0;
        }
    }

    /// Acknowledges the entries that now satisfy the `commit` mode, and returns them. `quorum` is
    /// how many followers must confirm an entry.
    pub fn acknowledge(&mut self, commit: Commit, quorum: usize) -> &[Entry] {
        let confirmed = self.flushed.min(self.confirmed_by_quorum(quorum));
        let have_followers_caught_up = confirmed == self.flushed;
        if have_followers_caught_up {
            self.has_fallen_back = false;
        }

        let ready = if commit == Commit::Off {
            self.log.len()
        } else if commit == Commit::Local || quorum == 0 || self.has_fallen_back {
            self.flushed
        } else {
            confirmed
        };
        let before = self.acknowledged;
        self.acknowledged = before.max(ready);
        self.applied = if commit == Commit::AfterCommit { self.flushed } else { self.acknowledged };
        self.log.get(before..self.acknowledged).unwrap_or_default()
    }

    /// The largest number of entries that at least `quorum` followers have confirmed.
    fn confirmed_by_quorum(&self, quorum: usize) -> usize {
        let has_quorum = |entries: &u32| {
            self.confirmed.iter().filter(|confirmed| *confirmed >= entries).count() >= quorum
        };
        self.confirmed.into_iter().filter(has_quorum).max().unwrap_or(0) as usize
    }

    /// The entries that are visible to reads.
    pub fn readable(&self) -> &[Entry] {
        self.log.get(..self.applied).unwrap_or_default()
    }
}

/// Whether `entries` contains a write of `value`. Always true for 0, which means “no value”.
pub fn includes(entries: &[Entry], value: u32) -> bool {
    value == 0 || entries.iter().rev().any(|entry| entry.value == value)
}
