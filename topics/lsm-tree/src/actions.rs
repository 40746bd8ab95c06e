//! The reader's actions on the LSM tree, and their buttons. Each action changes the tree and adds
//! the steps of its animation to a `Story`.

use crate::World;
use crate::settings::{Action, Settings};
use crate::store::{Detail, Pace, Replica, Store, shown_at};
use crate::subjects::{self, LOG, MEMTABLE, MOST_TOUCHABLE_KEYS, REPLICA};
use explainer::words::{count, within};
use explainer::{ActionButton, Actions, TextAction, Tone};
use sim::Micros;
use std::rc::Rc;
use steps::{Step, Story, Touch};
use storage::lsm::Entry;
use storage::lsm::strategy::Plan;
use storage::workload::permuted_index;

/// With more tables than this, actions add no more.
const MOST_TABLES: usize = 600;
/// One `consume` fills at most this many memtables.
const MOST_CONSUMED_MEMTABLES: u32 = 8;
const MOST_DAYS: u32 = 365;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Key to get",
            hint: "write a number on the key axis, such as 12",
            act: "get",
            is_main: false,
        },
        TextAction {
            label: "Key to put",
            hint: "write a number on the key axis, such as 12",
            act: "put",
            is_main: false,
        },
        TextAction {
            label: "Key to delete",
            hint: "write a number on the key axis, such as 12",
            act: "delete",
            is_main: false,
        },
    ];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Store::perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let store = self.latest();
        let lsm = &store.lsm;
        let key = example_key(store);
        let has_room = store.need_room(1).is_ok();
        let is_missing_a_delete = store.replica.is_some_and(|replica| !replica.is_repaired);
        let can_miss = has_room
            && !is_missing_a_delete
            && store.latest_writes.value(key.into(), lsm).is_some();
        let tables_in_compaction = lsm.compaction().map_or(0, |running| running.inputs.len());
        let can_compact = lsm.tables().len() > tables_in_compaction;

        // Whether the action is possible, and the button's label, action and shortcut.
        let candidates = [
            (true, "Get a key", Action::Get(key), 'g'),
            (has_room, "Delete a key", Action::Delete(key), 'd'),
            (true, "Cut the power", Action::Crash, 'c'),
            (has_room && !lsm.memtable().is_empty(), "Flush", Action::Flush, 'u'),
            (can_compact, "Compact all", Action::CompactAll, 'a'),
            (true, "Read the first key", Action::Scan(0), 'r'),
            (true, "Wait 10 days", Action::Wait(10), 'w'),
            (can_miss, "Let a replica miss a delete", Action::MissDelete(key), 'm'),
            (has_room && is_missing_a_delete, "Repair", Action::Repair, 'm'),
        ];

        let possible = candidates.into_iter().filter(|(is_possible, ..)| *is_possible);
        let mut buttons: Vec<_> =
            possible.map(|(_, label, act, key)| ActionButton::new(label, act, key)).collect();
        if store.key_range() <= MOST_TOUCHABLE_KEYS {
            let get = |key: u64| ActionButton {
                key: None,
                ..ActionButton::new("Get this key", Action::Get(key as u32), ' ')
                    .about(subjects::key_subject(key))
            };
            buttons.extend((0..store.key_range()).map(get));
        }
        buttons
    }
}

impl Store {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        match *action {
            Action::Put(key) | Action::Delete(key) => {
                self.need_room(1)?;
                let is_delete = matches!(action, Action::Delete(_));
                self.animate_write(self.key(key)?, is_delete, story, Pace::Slow);
            }
            Action::Get(key) => self.animate_get(self.key(key)?, story, Pace::Slow),
            Action::Scan(key) => self.animate_scan(self.key(key)?, story),
            Action::Consume(keys) => self.consume(keys, story)?,
            Action::Flush if self.lsm.memtable().is_empty() => {
                return Err("the memtable is empty; put a key first".into());
            }
            Action::Flush => {
                self.need_room(0)?;
                self.flush(&mut Some((story, Pace::Slow)));
            }
            Action::Compact => self.compact(self.lsm.next_compaction(), story)?,
            Action::CompactAll => {
                self.complete_compaction(&mut None);
                self.compact(self.lsm.major_compaction(), story)?;
            }
            Action::Crash => self.crash(story),
            Action::Wait(days) => {
                self.lsm.pass_days(within(days, 1..=MOST_DAYS, "the number of days")? as u16);
                let head = format!("It is {} later.", count(days as usize, "day"));
                self.add_step(
                    story,
                    slow(Touch::Visited, Detail::Other).saying(head, "Time alone changes no file."),
                );
            }
            Action::MissDelete(key) => self.miss_delete(self.key(key)?, story)?,
            Action::Repair => self.repair(story)?,
            Action::Resend(key) => self.resend(self.key(key)?, story)?,
        }

        if self.lsm.is_memtable_full() {
            self.flush(&mut Some((story, Pace::Slow)));
        }
        Ok(())
    }

    fn key(&self, key: u32) -> Result<u64, String> {
        within(key, 0..=(self.key_range() - 1) as u32, "the key").map(u64::from)
    }

    /// Refuses an action if this many writes would not fit on the disk.
    pub fn need_room(&self, writes: u32) -> Result<(), String> {
        if self.lsm.tables().len() >= MOST_TABLES {
            return Err(format!(
                "there can be at most {MOST_TABLES} SSTables here; compact them first"
            ));
        }
        if self.room_for_writes() < u64::from(writes) {
            return Err("the disk is full; choose a larger one in the settings".into());
        }
        Ok(())
    }

    fn need_value(&self, key: u64) -> Result<Entry, String> {
        self.latest_writes
            .value(key, &self.lsm)
            .ok_or_else(|| format!("key {key} has no value; choose one that has"))
    }

    /// Deletes the lowest keys, as the consumer of a queue does. That leaves a run of tombstones.
    fn consume(&mut self, keys: u32, story: &mut Story<Store>) -> Result<(), String> {
        let most = MOST_CONSUMED_MEMTABLES * self.lsm.config().memtable_entries;
        self.need_room(within(keys, 1..=most, "the number of keys")?)?;
        let lowest: Vec<_> =
            self.latest_writes.values_from(0, &self.lsm).take(keys as usize).collect();
        if lowest.is_empty() {
            return Err("no key has a value; put one first".into());
        }

        for entry in &lowest {
            let is_delete = true;
            self.write(entry.key, is_delete);
            if self.lsm.is_memtable_full() {
                self.flush(&mut None);
            }
        }

        let head = format!("A consumer deletes the lowest {}.", count(lowest.len(), "key"));
        self.add_step(
            story,
            slow(Touch::Written, Detail::Other).saying(head, "Each delete adds a tombstone."),
        );
        Ok(())
    }

    /// Completes the running compaction, or else runs the planned one.
    fn compact(&mut self, plan: Option<Plan>, story: &mut Story<Store>) -> Result<(), String> {
        let animation = &mut Some((story, Pace::Slow));
        if self.lsm.compaction().is_none() {
            let plan = plan.ok_or("there is nothing to compact; flush more SSTables first")?;
            self.room_needed = None;
            if !self.begin_compaction(&plan, animation) {
                return Ok(());
            }
        }
        self.animate_merging(true, animation);
        self.complete_compaction(animation);
        Ok(())
    }

    /// Cuts the power, and restarts. Writes that the log has not synced to the disk are lost.
    fn crash(&mut self, story: &mut Story<Store>) {
        let lost: Rc<[Entry]> = match self.lsm.config().sync_every {
            Some(_) => self.lsm.log().iter().skip(self.lsm.synced()).copied().collect(),
            None => self.lsm.memtable().values().copied().collect(),
        };
        let lost_writes = self.lsm.writes_since_flush().saturating_sub(self.lsm.synced() as u32);
        self.lost_writes = self.lost_writes.saturating_add(lost_writes);
        let duration = 2 * Pace::Slow.step();
        self.in_turn(MEMTABLE, Some(shown_at(story.now(), duration)), |store| store.lsm.crash());
        let step =
            slow(Touch::Moved, Detail::Crash(lost.clone())).about(MEMTABLE).in_tone(Tone::Warn);
        let text = "The memtable is gone. The SSTables are safe, because they are complete files \
                    on the disk.";
        self.add_step(story, step.saying("The power fails.", text).lasting(duration));

        let at = shown_at(story.now(), duration);
        self.in_turn(MEMTABLE, Some(at), |store| store.lsm.replay_log());
        let head =
            format!("The restart replays {} from the log.", count(self.lsm.log().len(), "write"));
        let (text, tone) = match lost_writes {
            0 => ("Nothing is lost.".into(), Tone::Plain),
            lost => (
                format!("It cannot bring back {}.", count(lost as usize, "acknowledged write")),
                Tone::Bad,
            ),
        };
        let step = slow(Touch::Written, Detail::Replay(lost)).about(LOG).in_tone(tone);
        self.add_step(story, step.saying(head, text).lasting(duration));
    }

    /// Deletes a key while a second replica is down, which therefore keeps the old value.
    fn miss_delete(&mut self, key: u64, story: &mut Story<Store>) -> Result<(), String> {
        self.need_room(1)?;
        if self.replica.is_some_and(|replica| !replica.is_repaired) {
            return Err("replica B has already missed a delete; repair it first".into());
        }

        let kept = self.need_value(key)?;
        self.replica = Some(Replica { kept, is_repaired: false });
        let is_delete = true;
        let step = slow(Touch::Written, Detail::Write(self.write(key, is_delete)))
            .about(REPLICA)
            .in_tone(Tone::Warn);
        let head = format!("Key {key} is deleted while replica B is down.");
        self.add_step(
            story,
            step.saying(head, "This replica writes a tombstone, and replica B keeps the value."),
        );
        Ok(())
    }

    fn resend(&mut self, key: u64, story: &mut Story<Store>) -> Result<(), String> {
        self.need_room(1)?;
        let entry = self.need_value(key)?;
        self.lsm.receive(entry);
        let head = format!("A repair delivers key {key} again.");
        let text =
            "The entry keeps its old timestamp, but will share an SSTable with today’s writes.";
        self.add_step(
            story,
            slow(Touch::Written, Detail::Repair(entry)).about(MEMTABLE).saying(head, text),
        );
        Ok(())
    }

    fn repair(&mut self, story: &mut Story<Store>) -> Result<(), String> {
        self.need_room(1)?;
        let replica = self.replica.as_mut().filter(|replica| !replica.is_repaired);
        let replica = replica.ok_or("no replica has missed a delete; use miss-delete first")?;
        replica.is_repaired = true;
        let kept = replica.kept;
        self.lsm.receive(kept);
        let head = format!("A repair copies key {} from replica B.", kept.key);
        let text = "The value keeps its old timestamp, so any newer entry hides it.";
        self.add_step(
            story,
            slow(Touch::Written, Detail::Repair(kept)).about(REPLICA).saying(head, text),
        );
        Ok(())
    }
}

fn slow(touch: Touch, detail: Detail) -> Step<Detail> {
    Step::new(touch, detail).lasting(Pace::Slow.step())
}

/// A key of the oldest table, so that a get has far to go. It changes with every get and write.
fn example_key(store: &Store) -> u32 {
    let turn = store.lsm.counters().gets + store.lsm.counters().writes;
    let stored = store.lsm.tables().last().map(|table| table.entries()).unwrap_or_default();
    let entry = stored.get(permuted_index(0, stored.len() as u32, turn) as usize);
    entry.map_or(permuted_index(0, store.key_range() as u32, turn), |entry| entry.key as u32)
}
