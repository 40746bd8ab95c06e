//! Runs the workload. A small one is animated operation by operation, and a large one in batches.

use super::{Detail, Pace, Store, shown_at};
use crate::store::Invariant;
use crate::subjects::{MEMTABLE, key_subject};
use explainer::Tone;
use explainer::words::{count, entries};
use sim::{MS, Micros};
use steps::{Step, Story, Touch};
use storage::workload::Operation;

pub const MOST_ANIMATED_SINGLY: u32 = 600;
const BATCHES: u32 = 200;
pub const BATCH: Micros = 100 * MS;
/// In a batch, compactions get their turn this many times while a memtable fills.
const TURNS_PER_FLUSH: u32 = 16;
/// A batch has a caption whenever this share of the workload is done.
const CAPTIONS: u32 = 10;

impl Store {
    pub fn operations(&self) -> u32 {
        self.workload.done() + self.workload.left()
    }

    pub fn batch_size(&self) -> u32 {
        self.operations().div_ceil(BATCHES).max(1)
    }

    fn next_operation(&mut self) -> Option<Operation> {
        // The workload's days pass evenly over its operations.
        let elapsed = u64::from(self.workload.done()) * u64::from(self.settings.days);
        let operation = self.workload.next()?;
        let days = (elapsed / u64::from(self.operations())) as u16;
        self.lsm.pass_days(days - self.workload_days);
        self.workload_days = days;
        Some(operation)
    }

    fn refuse_write(&mut self) {
        self.refused_writes += 1;
        self.violate(Invariant::Room, || "The disk is full, and a write is refused.".into());
    }

    /// Runs operations without animating them, in turns that alternate with flushes and compaction.
    pub(super) fn run_batch(&mut self, operations: u32) {
        let turn = (self.lsm.config().memtable_entries / TURNS_PER_FLUSH).max(1);
        let mut left = operations.min(self.workload.left());
        while left > 0 {
            let mut done = 0;
            let mut room = self.room_for_writes();
            while done < turn.min(left) && (done == 0 || !self.lsm.is_memtable_full()) {
                done += 1;
                match self.next_operation() {
                    Some(Operation::Get(key)) => _ = self.get(key),
                    Some(_) if room == 0 => self.refuse_write(),
                    Some(write) => {
                        room -= 1;
                        self.write(write.key(), matches!(write, Operation::Delete(_)));
                    }
                    None => return,
                }
            }
            left -= done;
            self.flush_and_compact(u64::from(done) * u64::from(self.settings.speed), &mut None);
        }
    }

    pub fn animate_operation(&mut self, story: &mut Story<Store>) {
        let Some(operation) = self.next_operation() else { return };
        let speed = u64::from(self.settings.speed);
        let budget = speed - self.lsm.continue_compaction(speed);
        match operation {
            Operation::Get(key) => self.animate_get(key, story, Pace::Brisk),
            _ if self.room_for_writes() == 0 => {
                self.refuse_write();
                let step = Step::new(Touch::Compared, Detail::Other).lasting(Pace::Brisk.step());
                self.add_step(
                    story,
                    step.saying("A write is refused.", "The disk is full.").in_tone(Tone::Bad),
                );
            }
            Operation::Put(key) => self.animate_write(key, false, story, Pace::Brisk),
            Operation::Delete(key) => self.animate_write(key, true, story, Pace::Brisk),
        }
        self.flush_and_compact(budget, &mut Some((story, Pace::Brisk)));
    }

    pub fn animate_write(
        &mut self,
        key: u64,
        is_delete: bool,
        story: &mut Story<Store>,
        pace: Pace,
    ) {
        let at = shown_at(story.now(), pace.step());
        let entry = self.in_turn(MEMTABLE, Some(at), |store| store.write(key, is_delete));
        let (head, what) = if is_delete {
            (format!("Key {key} is deleted."), "A tombstone")
        } else {
            (format!("Key {key} is written."), "The entry")
        };
        let places = if self.lsm.log().is_empty() { "" } else { "to the end of the log, and " };
        let text = format!("{what} goes {places}into the memtable. No SSTable is touched.");
        let step = Step::new(Touch::Written, Detail::Write(entry))
            .saying(head, text)
            .about(key_subject(key));
        let tone = if pace == Pace::Slow { Tone::Plain } else { Tone::Minor };
        self.add_step(story, step.in_tone(tone).lasting(pace.step()));
    }

    pub fn animate_batch(&mut self, story: &mut Story<Store>) {
        let tenths = |store: &Store| store.workload.done() * CAPTIONS / store.operations();
        let tenths_before = tenths(self);
        self.run_batch(self.batch_size());
        let mut step = Step::new(Touch::Written, Detail::Other).lasting(BATCH);
        if tenths(self) > tenths_before {
            let done = count(self.workload.done() as usize, "operation");
            // A caption stays on screen during later steps, so it names only numbers that are
            // final.
            step = match (self.workload.left() > 0, self.lsm.compaction().is_some()) {
                (true, _) => {
                    step.saying(format!("The workload has passed {done}."), self.progress())
                }
                (false, true) => {
                    step.saying(format!("All {done} are done."), "Compaction is still at work.")
                }
                (false, false) => step.saying(format!("All {done} are done."), self.summary()),
            };
        }
        self.add_step(story, step);
    }

    /// After the workload, lets compaction work for the length of one batch.
    pub fn catch_up(&mut self, story: &mut Story<Store>) {
        let before = *self.lsm.counters();
        self.flush_and_compact(
            u64::from(self.batch_size()) * u64::from(self.settings.speed),
            &mut None,
        );
        if *self.lsm.counters() != before {
            let mut step = Step::new(Touch::Moved, Detail::Other).lasting(BATCH);
            if self.room_needed.is_some() {
                step = step
                    .saying("The disk is too full for the next compaction.", self.summary())
                    .in_tone(Tone::Bad);
            } else if self.lsm.compaction().is_none() {
                step = step.saying("The last compaction has ended.", self.summary());
            }
            self.add_step(story, step);
        }
    }

    fn progress(&self) -> &'static str {
        match self.settings.speed {
            0 => "Each flush adds an SSTable, and nothing merges them.",
            _ => "Flushes add SSTables, and compactions merge them.",
        }
    }

    pub fn summary(&self) -> String {
        let tables = count(self.lsm.tables().len(), "SSTable");
        let stored = entries(self.lsm.disk_entries());
        format!(
            "The disk has {tables} with {stored}, for {}.",
            count(self.live() as usize, "live key")
        )
    }
}
