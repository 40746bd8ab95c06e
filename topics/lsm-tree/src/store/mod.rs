//! The state of the explainer: the LSM engine (`storage::lsm`) with a workload and a limited disk.
//!
//! The engine does each operation at once. The methods named `animate_…` also record it as `Step`s
//! in a `Story`, each with a copy of the store, which the page then plays one after another. Every
//! read is checked against `LatestWrites`, a record that the engine never sees.

mod latest_writes;
mod reads;
mod tracing;
mod upkeep;
mod work;

use crate::settings::{Action, Settings};
use explainer::words::count;
use latest_writes::LatestWrites;
use sim::{CowVec, MS, Micros};
use std::rc::Rc;
use steps::{Step, Story, Structure};
use storage::lsm::strategy::Reason;
use storage::lsm::{Compaction, Entry, Lookup, Lsm, Scan};
use storage::workload::{OwnOperations, Workload};
pub use tracing::shown_at;
use work::BATCH;

explainer::checks! {
    pub enum Invariant {
        Latest = (
            "latest",
            "Every read returns the latest write",
            "A read missed the latest write",
        ),
        Room = (
            "room",
            "The disk has room for every write and compaction",
            "The disk ran out of room",
        ),
        FewTables = (
            "few-tables",
            "A get checks at most 20 SSTables",
            "A get checked more than 20 SSTables",
        ),
    }
}

const MOST_TABLES_ASKED: usize = 20;

#[derive(Clone)]
pub struct Store {
    pub settings: Rc<Settings>,
    pub lsm: Lsm,
    pub latest_writes: LatestWrites,
    workload: Workload,
    /// Whether the workload is shown one operation at a time, and not in batches.
    is_animated_singly: bool,
    /// The days that the workload has let pass.
    workload_days: u16,
    pub last_get: Option<Get>,
    pub last_scan: Option<Scan>,
    pub last_merge: Option<Merged>,
    pub replica: Option<Replica>,
    /// The entries that the next compaction needs, while the disk has no room for them.
    pub room_needed: Option<u64>,
    pub refused_writes: u32,
    pub lost_writes: u32,
    pub wrong_reads: u32,

    /// How many tables were deleted without being read.
    pub expired_tables: u32,
    /// The fullest that the disk has been since the last step.
    recent_peak: u64,
    pub history: CowVec<Sample>,
    /// The first violation of each check, kept here because the work before the start has no story.
    violations: Vec<(Invariant, Rc<str>)>,
}

impl std::hash::Hash for Store {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        (&self.lsm, &self.workload, &self.last_get, self.last_scan, self.replica, self.room_needed)
            .hash(state);
        (self.refused_writes, self.lost_writes, self.wrong_reads, &self.history).hash(state);
    }
}

/// What a step shows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Detail {
    Write(Entry),
    /// The number of the new table.
    Flush(u32),
    /// `Store::last_get` has come one step further.
    Get,
    Scan,
    Merging,
    Merged,
    /// The writes that are gone for good.
    Crash(Rc<[Entry]>),
    Replay(Rc<[Entry]>),
    Repair(Entry),
    /// Many operations at once, or days in which nothing is written.
    Other,
}

/// A get, as far as its animation has come.
#[derive(Clone, Hash)]
pub struct Get {
    pub lookup: Rc<Lookup>,
    pub tables_asked: u32,
    pub is_answered: bool,
    pub is_wrong: bool,
}

/// What a finished compaction has done.
#[derive(Clone, Copy)]
pub struct Merged {
    pub reason: Reason,
    pub inputs: usize,
    pub outputs: usize,
    /// The numbers of the first and the last new table.
    pub tables: Option<(u32, u32)>,
    pub entries_in: u64,
    pub entries_out: u64,
    pub purged: u64,
}

impl Merged {
    fn of(compaction: &Compaction) -> Merged {
        let Compaction { reason, inputs, outputs, purged, .. } = compaction;
        Merged {
            reason: *reason,
            inputs: inputs.len(),
            outputs: outputs.len(),
            tables: outputs.first().zip(outputs.last()).map(|(first, last)| (first.id, last.id)),
            entries_in: compaction.input_size(),
            entries_out: compaction.output_size(),
            purged: *purged,
        }
    }

    pub fn has_made(&self, table: u32) -> bool {
        self.tables.is_some_and(|(first, last)| (first..=last).contains(&table))
    }
}

/// Another replica, which has missed a delete.
#[derive(Clone, Copy, Hash)]
pub struct Replica {
    pub kept: Entry,
    pub is_repaired: bool,
}

#[derive(Clone, Copy, Hash)]
pub struct Sample {
    pub at: Micros,
    pub disk_entries: u64,
    pub live: u64,
    pub level_zero_tables: u32,
}

/// How long the steps of a story take.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// For what the reader has asked for.
    Slow,
    /// For the workload.
    Brisk,
}

impl Pace {
    pub fn step(self) -> Micros {
        match self {
            Pace::Slow => 1_000 * MS,
            Pace::Brisk => 500 * MS,
        }
    }

    /// How long a compaction takes to read its inputs, if no workload runs beside it.
    fn merge(self) -> Micros {
        3 * self.step()
    }
}

impl Structure for Store {
    type Settings = Settings;
    type Operation = Action;
    type Detail = Detail;
    type Data = OwnOperations;

    fn new(settings: &Settings, seed: u64, own: &OwnOperations) -> Store {
        let workload = Workload::new(settings.mix(), seed, own);
        let config = settings.config(workload.left());
        let mut store = Store {
            settings: Rc::new(settings.clone()),
            lsm: Lsm::new(config),
            latest_writes: LatestWrites::default(),
            is_animated_singly: workload.left().saturating_sub(settings.preload)
                <= work::MOST_ANIMATED_SINGLY,
            workload,
            workload_days: 0,
            last_get: None,
            last_scan: None,
            last_merge: None,
            replica: None,
            room_needed: None,
            refused_writes: 0,
            lost_writes: 0,
            wrong_reads: 0,

            expired_tables: 0,
            recent_peak: 0,
            history: CowVec::default(),
            violations: Vec::new(),
        };
        store.run_batch(settings.preload);
        store.recent_peak = 0;
        store.sample(0);
        store.trace_start();
        store
    }

    fn introduction(&self) -> (String, String) {
        if !self.lsm.tables().is_empty() {
            let layout = "Keys run from left to right, and newer SSTables lie above older ones.";
            return ("Each SSTable is a sorted file.".into(), layout.into());
        }
        let writes = count(self.lsm.config().memtable_entries as usize, "write");
        (
            "Writes collect in the memtable.".into(),
            format!("After {writes}, it becomes an SSTable on the disk."),
        )
    }

    fn work(&mut self, story: &mut Story<Store>) {
        if self.workload.left() > 0 {
            if self.is_animated_singly {
                self.animate_operation(story);
            } else {
                self.animate_batch(story);
            }
            return;
        }

        // The workload is over, but compactions may still be due.
        if self.settings.speed == 0 {
            return;
        }
        if self.is_animated_singly {
            let animation = &mut Some((story, Pace::Brisk));
            self.flush_and_compact(0, animation);
            self.complete_compaction(animation);
        } else {
            self.catch_up(story);
        }
    }

    /// About how long the rest of the workload takes, and the compaction that is running or due.
    fn work_left(&self) -> Micros {
        let is_due = self.room_needed.is_none() && self.lsm.next_compaction().is_some();
        // The entries that compaction still has to read. One that has not begun counts as 1.
        let to_read = match self.lsm.compaction() {
            Some(running) => running.to_read - running.read + 1,
            None if is_due => 1,
            None => 0,
        };
        let to_read = if self.settings.speed == 0 { 0 } else { to_read };
        if self.is_animated_singly {
            // Flushes and compactions take about as long as the operations.
            let last_compaction_steps = if to_read > 0 { 6 } else { 0 };
            return (2 * u64::from(self.workload.left()) + last_compaction_steps)
                * Pace::Brisk.step();
        }

        let read_in_a_batch = u64::from(self.batch_size()) * u64::from(self.settings.speed.max(1));
        u64::from(self.workload.left().div_ceil(self.batch_size()))
            .max(to_read.div_ceil(read_in_a_batch))
            * BATCH
    }

    fn bytes(&self, earlier: &Store) -> usize {
        let writes = self.lsm.counters().writes.abs_diff(earlier.lsm.counters().writes);
        size_of::<Store>()
            + self.lsm.unshared_bytes(&earlier.lsm)
            + self.latest_writes.unshared_bytes(writes)
    }
}

impl Store {
    /// Every key is below this number.
    pub fn key_range(&self) -> u64 {
        self.workload.key_range().max(1)
    }

    pub fn live(&self) -> u64 {
        self.latest_writes.live(&self.lsm)
    }

    /// How many entries fit on the disk.
    pub fn capacity(&self) -> Option<u64> {
        (self.settings.disk_percent > 0)
            .then(|| self.key_range() * u64::from(self.settings.disk_percent) / 100)
    }

    /// The room that is left when the running compaction has written everything.
    pub fn free_entries(&self) -> u64 {
        let Some(capacity) = self.capacity() else { return u64::MAX };
        let unwritten =
            self.lsm.compaction().map_or(0, |running| running.output_size() - running.written());
        capacity.saturating_sub(self.lsm.disk_entries() + unwritten)
    }

    /// How many more writes the next flush has room for.
    pub fn room_for_writes(&self) -> u64 {
        self.free_entries().saturating_sub(self.lsm.memtable().len() as u64)
    }

    pub fn write(&mut self, key: u64, is_delete: bool) -> Entry {
        let entry = if is_delete { self.lsm.delete(key) } else { self.lsm.put(key) };
        self.latest_writes.record(entry);
        entry
    }

    fn violate(&mut self, claim: Invariant, why: impl FnOnce() -> String) {
        if self.violations.iter().all(|(known, _)| *known != claim) {
            self.violations.push((claim, why().into()));
        }
    }

    /// Adds a point to the charts, after one for any peak since the last step.
    fn sample(&mut self, at: Micros) {
        let now = Sample {
            at,
            disk_entries: self.lsm.disk_entries(),
            live: self.live(),
            level_zero_tables: self.level_zero_tables() as u32,
        };
        let peak = std::mem::take(&mut self.recent_peak);
        if peak > now.disk_entries {
            self.history.push(Sample { disk_entries: peak, ..now });
        }
        self.history.push(now);
    }

    /// Adds a step to the story, with the violations so far.
    pub fn add_step(&mut self, story: &mut Story<Store>, step: Step<Detail>) {
        self.sample(story.now());
        self.violations.iter().for_each(|(claim, why)| story.violate(*claim, why.to_string()));
        story.record(self, step);
    }
}
