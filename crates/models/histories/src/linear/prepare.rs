//! Incrementally builds the input of the linearizability search for one key. Each operation becomes
//! a `Task` with the register value that it expects and the value that it writes. Invocations and
//! completions become events, sorted by time. Simple contradictions are detected here, without a
//! search.

use super::{NIL, Op, counts};
use crate::table::{Table, hash};
use std::collections::BTreeSet;

/// Sentinel for “no value”, “no event” or “no operation”.
pub const NONE: u32 = u32::MAX;

/// An operation as the search sees it. Values and events are numbered from 0.
#[derive(Clone, Copy)]
pub struct Task {
    /// The operation's index in the history.
    pub op: u32,
    /// The value that the register must have before the operation; `NONE` if any value will do.
    pub needs: u32,
    /// The value that the register has after the operation; `NONE` if the operation does not change
    /// it.
    pub gives: u32,
    pub begin: u32,
    /// The event by which the operation must have taken effect; `NONE` if there is no such event.
    pub end: u32,
    /// The operation's bit in `Search::placed` while it is in flight. The bit is set once the
    /// operation is linearized.
    pub slot: u32,
}

/// The invocation or the completion of a task, packed into one word because the search reads
/// millions of them.
#[derive(Clone, Copy)]
pub struct Event(u32);

impl Event {
    fn invocation(task_index: u32) -> Event {
        Event(task_index * 2)
    }

    fn completion(task_index: u32) -> Event {
        Event(task_index * 2 + 1)
    }

    /// The index in `Problem::tasks`.
    pub fn task(self) -> u32 {
        self.0 / 2
    }

    pub fn is_invocation(self) -> bool {
        self.0.is_multiple_of(2)
    }
}

/// The input of a search, which stays the same while the search runs.
#[derive(Default)]
pub struct Problem {
    pub tasks: Vec<Task>,
    /// Invocations and completions in time order.
    pub events: Vec<Event>,
    /// Maps the search's value ids to the history's value ids.
    pub values: Vec<u32>,
    /// For each value, how many operations need the register to have it.
    pub readers: Vec<u32>,
    /// The number of bits in `Search::placed` for operations that complete. The bits for operations
    /// that never complete start at the next multiple of 64.
    pub ending_slots: u32,
    pub slots: u32,
    /// The index of the event at which `Rules` proved the history non-linearizable, if any.
    pub contradiction: Option<usize>,
}

/// Each stage has a method that handles one item, and returns `false` if there is none left.
#[derive(Clone, Copy, PartialEq)]
enum Stage {
    /// Counts how many operations observe each value.
    Values,
    Tasks,
    /// Puts the events in time order.
    Events,
    /// Assigns `Task::slot`, and applies the `Rules`.
    Slots,
    Done,
}

pub struct Preparation {
    stage: Stage,
    /// The index of the next item to work on in the current stage of the preparation.
    at: usize,
    problem: Problem,
    table: Table,
    /// Invocations and completions sorted by timestamp, each with the word of its `Event`.
    moments: BTreeSet<(u64, u64)>,
    /// The slots of operations that have ended. Operations that begin later use these slots again.
    free: Vec<u32>,
    rules: Rules,
}

impl Preparation {
    /// `any_start` allows any initial register value, not only nil.
    pub fn new(any_start: bool) -> Preparation {
        let mut new = Preparation {
            stage: Stage::Values,
            at: 0,
            problem: Problem::default(),
            table: Table::default(),
            moments: BTreeSet::new(),
            free: Vec::new(),
            rules: Rules { any_start, ..Rules::default() },
        };
        // An empty register has the value nil, which always gets the number 0.
        new.value(NIL);
        new
    }

    /// The search's id for a value of the history.
    fn value(&mut self, value: u32) -> u32 {
        let values = &mut self.problem.values;
        let hash = hash(&value.to_le_bytes());
        let known = self.table.find(hash, &mut |place| values.get(place as usize) == Some(&value));
        known.unwrap_or_else(|| {
            let place = values.len() as u32;
            self.table.add(hash, place);
            values.push(value);
            self.problem.readers.push(0);
            place
        })
    }

    /// Does up to `budget` steps of work on the operations at the indexes `places`. Returns the
    /// input of the search once it is ready, and the number of steps that were taken.
    pub fn run(&mut self, ops: &[Op], places: &[u32], budget: u64) -> (Option<Problem>, u64) {
        for step in 0..budget {
            let more = match self.stage {
                Stage::Values => self.count_reader(ops, places),
                Stage::Tasks => self.add_task(ops, places),
                Stage::Events => self.add_event(),
                Stage::Slots => self.give_slot(),
                Stage::Done => return (Some(std::mem::take(&mut self.problem)), step),
            };
            self.at += 1;
            if !more {
                self.at = 0;
                self.stage = match self.stage {
                    Stage::Values => Stage::Tasks,
                    Stage::Tasks => Stage::Events,
                    Stage::Events => {
                        self.rules.grow(self.problem.values.len(), self.problem.tasks.len());
                        Stage::Slots
                    }
                    Stage::Slots | Stage::Done => {
                        self.give_open_slots();
                        Stage::Done
                    }
                };
            }
        }
        (None, budget)
    }

    fn count_reader(&mut self, ops: &[Op], places: &[u32]) -> bool {
        let Some(place) = places.get(self.at) else { return false };
        if let Some(value) = ops.get(*place as usize).filter(|op| counts(op)).and_then(Op::needs) {
            let value = self.value(value);
            if let Some(count) = self.problem.readers.get_mut(value as usize) {
                *count += 1;
            }
        }
        true
    }

    fn add_task(&mut self, ops: &[Op], places: &[u32]) -> bool {
        let Some(place) = places.get(self.at) else { return false };
        let Some(op) = ops.get(*place as usize).filter(|op| counts(op)) else { return true };
        let needs = op.needs().map_or(NONE, |value| self.value(value));
        let gives = op.gives().map_or(NONE, |value| self.value(value));
        let ends = op.ends();
        // An operation with an unknown outcome can be dropped if no operation observes the value
        // that it writes.
        if ends == u64::MAX
            && self.problem.readers.get(gives as usize).is_none_or(|count| *count == 0)
        {
            return true;
        }
        let task = self.problem.tasks.len() as u32;
        let gives = if gives == needs { NONE } else { gives };
        self.problem.tasks.push(Task { op: *place, needs, gives, begin: 0, end: NONE, slot: 0 });
        // At equal timestamps, invocations sort before completions, so the operations count as
        // concurrent.
        let sort_key = |time: u64| time.min(u64::MAX >> 2) * 2;
        self.moments.insert((sort_key(op.invoked), Event::invocation(task).0.into()));
        if ends != u64::MAX {
            self.moments.insert((sort_key(ends) + 1, Event::completion(task).0.into()));
        }
        true
    }

    fn add_event(&mut self) -> bool {
        let Some((_, word)) = self.moments.pop_first() else { return false };
        let event = Event(word as u32);
        let index = self.problem.events.len() as u32;
        if let Some(task) = self.problem.tasks.get_mut(event.task() as usize) {
            if event.is_invocation() {
                task.begin = index;
            } else {
                task.end = index;
            }
        }
        self.problem.events.push(event);
        true
    }

    fn give_slot(&mut self) -> bool {
        let Some(event) = self.problem.events.get(self.at).copied() else { return false };
        let Some(task) = self.problem.tasks.get_mut(event.task() as usize) else { return true };
        if !event.is_invocation() {
            self.free.push(task.slot);
        } else if task.end != NONE {
            task.slot = self.free.pop().unwrap_or_else(|| {
                self.problem.ending_slots += 1;
                self.problem.ending_slots - 1
            });
        }
        let task = *task;
        if self.problem.contradiction.is_none() && self.rules.contradicts(event, &task) {
            self.problem.contradiction = Some(self.at);
        }
        true
    }

    /// Gives each operation that never completes its own slot (a bit in `Search::placed`), which is
    /// never reused.
    fn give_open_slots(&mut self) {
        let problem = &mut self.problem;
        problem.slots = problem.ending_slots.next_multiple_of(64);
        for task in problem.tasks.iter_mut().filter(|task| task.end == NONE) {
            task.slot = problem.slots;
            problem.slots += 1;
        }
    }
}

/// How often a value has been set and replaced so far.
#[derive(Clone, Copy, Default)]
struct Sources {
    count: u32,
    /// The latest event by which a write of the value must have taken effect.
    end: u32,
    /// How many compare-and-sets have replaced the value.
    replaced: u32,
}

/// A completed operation, as evidence that the register held a value.
#[derive(Clone, Copy, Default)]
struct Witness {
    /// The index of its invocation event + 1, or 0 if there is no such operation.
    since: u32,
    /// The value that it left in the register.
    value: u32,
}

/// Detects two violations without an exhaustive search. A stale read observes a value that is known
/// to have been overwritten since its last write. A lost update replaces a value more often than it
/// was written. Events must arrive in time order.
#[derive(Default)]
struct Rules {
    any_start: bool,
    /// The register's inferred initial value: an operation observed it before any write of it
    /// began.
    first: Option<u32>,
    sources: Vec<Sources>,
    /// The two most recently invoked operations that have completed and left different values in
    /// the register, the later one first.
    latest: [Witness; 2],
    /// Detects stale reads. For each operation A, take the operations that completed before A began
    /// and left a value other than A expects. The entry is their latest invocation event + 1, or 0
    /// if there are none.
    replaced_since: Vec<u32>,
}

impl Rules {
    fn grow(&mut self, values: usize, tasks: usize) {
        self.sources = vec![Sources::default(); values];
        self.replaced_since = vec![0; tasks];
        self.latest = [Witness { since: 0, value: NONE }; 2];
    }

    /// Takes in the next event, which belongs to `task`. Returns whether it proves a violation.
    fn contradicts(&mut self, event: Event, task: &Task) -> bool {
        let index = event.task() as usize;
        if event.is_invocation() {
            self.note_invocation(index, task);
            return false;
        }
        let is_stale = self.is_stale(index, task);
        let is_lost_update = self.count_replacement(task);
        self.note_completion(task);
        is_stale || is_lost_update
    }

    fn note_invocation(&mut self, index: usize, task: &Task) {
        let of_other_value = self.latest.iter().find(|witness| witness.value != task.needs);
        if let Some(since) = self.replaced_since.get_mut(index) {
            *since = of_other_value.map_or(0, |witness| witness.since);
        }
        if let Some(sources) = self.sources.get_mut(task.gives as usize) {
            sources.count += 1;
            sources.end = sources.end.max(task.end);
        }
    }

    /// Value 0 is nil.
    fn may_be_initial(&self, value: u32) -> bool {
        value == 0 || self.any_start
    }

    /// Whether the value that a task observed was never there, or was overwritten before it began.
    fn is_stale(&mut self, index: usize, task: &Task) -> bool {
        let Some(sources) = self.sources.get(task.needs as usize) else { return false };
        let replaced_since = self.replaced_since.get(index).copied().unwrap_or(0);
        if sources.count > 0 {
            return replaced_since > sources.end.saturating_add(1);
        }
        // Nothing has written the value, so it must be the register's one initial value.
        if !self.may_be_initial(task.needs) || replaced_since > 0 {
            return true;
        }
        self.any_start && *self.first.get_or_insert(task.needs) != task.needs
    }

    /// Counts a compare-and-set. Returns whether its value is now replaced more often than set.
    fn count_replacement(&mut self, task: &Task) -> bool {
        if task.gives == NONE {
            return false;
        }
        let set_initially = if self.may_be_initial(task.needs) { 1 } else { 0 };
        let Some(sources) = self.sources.get_mut(task.needs as usize) else { return false };
        sources.replaced += 1;
        sources.replaced > sources.count + set_initially
    }

    fn note_completion(&mut self, task: &Task) {
        let value = if task.gives == NONE { task.needs } else { task.gives };
        let witness = Witness { since: task.begin + 1, value };
        let [first, second] = &mut self.latest;
        if witness.value == first.value {
            first.since = first.since.max(witness.since);
        } else if witness.since > first.since {
            *second = *first;
            *first = witness;
        } else if witness.since > second.since {
            *second = witness;
        }
    }
}
