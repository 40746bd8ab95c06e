//! A backtracking search for a linearization of one key's operations.
//!
//! The search visits invocations and completions in time order. A read is linearized as soon as the
//! register holds its value. When an operation completes without being linearized, the search
//! decides which operation comes next. At a dead end it backtracks and caches the configuration, so
//! as not to explore it again.
//!
//! To *place* an operation is to append it to the linearization. A `Task` is an operation with the
//! value that it `needs` and the one that it `gives`; either may be `NONE`. The search is a state
//! machine (`Phase`) and not recursive, so that it can pause after any step.

use super::prepare::{NONE, Problem, Task};
use super::waiting::Waiting;
use crate::table::{Table, hash};
use sim::order;

/// An entry in the undo log `Search::trail` that records advancing past an event.
const PASSED: u32 = u32::MAX;
/// Choices below this offset are task indexes. `FIRST_VALUE + v` chooses `v` as the register's
/// initial value.
const FIRST_VALUE: u32 = 1 << 31;
/// The size limit of the cache of dead-end configurations, in 64-bit words (64 MB).
const MOST_REMEMBERED: usize = 8 << 20;

/// A backtracking point: the state saved when the search decides which operation to linearize next.
struct Frame {
    event: u32,
    state: u32,
    /// The operation that forced this decision by completing before it was linearized.
    forced: u32,
    /// The choice that was tried first; `NONE` if all choices were listed at once.
    first: u32,
    listed: bool,
    /// The length of the undo log `Search::trail` when the decision was made.
    trail: u32,
    /// How many operations were linearized when the decision was made, excluding operations that
    /// never complete.
    ending: u32,
    /// Where the decision's choices start in [`Search::choices`]. The last choice is tried first.
    choices: u32,
}

/// Why the operations of a key cannot be ordered.
pub struct Stuck {
    /// The history index of the operation that cannot be linearized.
    pub op: u32,
    /// A valid order for the longest linearizable prefix, as history indexes.
    pub order: Vec<u32>,
    /// The values that the register could have held instead of the value that `op` observed.
    pub could: Vec<u32>,
}

pub enum Found {
    /// The operations are linearizable with this initial register value.
    Order(u32),
    Stuck(Stuck),
}

#[derive(Clone, Copy)]
enum Phase {
    /// Advances through invocations and completions in time order.
    Walk,
    /// Linearizes all pending writes whose values are never read, just before the given write
    /// overwrites them.
    Overwrite(u32),
    /// Linearizes all pending reads of the register's current value.
    Read,
    /// Undoes everything since the latest decision, and then tries the decision's next choice.
    Undo,
    /// Lists the alternatives for the latest decision, one per pair of written and expected value.
    /// The field is the cursor for `Waiting::next_kind`.
    List(u64),
}

pub struct Search {
    problem: Problem,
    any_start: bool,
    waiting: Waiting,
    /// A bit set, indexed by `Task::slot`, of the in-flight operations that are already linearized.
    placed: Vec<u64>,
    phase: Phase,
    /// The index of the next event.
    event: usize,
    /// The register's value.
    state: u32,
    /// The initial register value that the search has chosen; nil by default.
    start: u32,
    /// The undo log for backtracking. Each entry is the index of a linearized task, or `PASSED` for
    /// advancing past an event.
    trail: Vec<u32>,
    /// How many operations are linearized, excluding those that never complete.
    ending: u32,
    frames: Vec<Frame>,
    /// The untried choices of all frames.
    choices: Vec<u32>,
    /// The choices that are being listed for the latest decision, each with its rank.
    ranked: Vec<(u64, u32)>,
    /// The cache of dead-end configurations. Each is one word with the event index and register
    /// value, followed by a copy of `placed`.
    dead: Vec<u64>,
    table: Table,
    /// The furthest event at which the search was stuck, and the values that the register had
    /// there.
    furthest: usize,
    could: Vec<u32>,
    /// The event at which the history stops being linearizable, once known. The search then
    /// linearizes only the prefix before it.
    last: Option<usize>,
    pub steps: u64,
}

impl Search {
    /// `any_start` allows any initial register value, not only nil.
    pub fn new(problem: Problem, any_start: bool) -> Search {
        let mut new = Search {
            waiting: Waiting::new(&problem),
            placed: vec![0; (problem.slots as usize).div_ceil(64)],
            any_start,
            phase: Phase::Walk,
            event: 0,
            state: 0,
            start: 0,
            trail: Vec::new(),
            ending: 0,
            frames: Vec::new(),
            choices: Vec::new(),
            ranked: Vec::new(),
            dead: Vec::new(),
            table: Table::default(),
            furthest: 0,
            could: Vec::new(),
            last: problem.contradiction,
            steps: 0,
            problem,
        };
        new.begin();
        new
    }

    fn begin(&mut self) {
        self.phase = Phase::Walk;
        self.start = 0;
        // If any initial value is possible, the register's value is `NONE`, and the first decision
        // chooses it.
        self.state = if self.any_start { NONE } else { 0 };
    }

    pub fn progress(&self) -> f64 {
        self.event as f64 / self.problem.events.len().max(1) as f64
    }

    /// Whether the cache of dead-end configurations has exceeded its size limit.
    pub fn is_full(&self) -> bool {
        self.dead.len() > MOST_REMEMBERED
    }

    /// Takes about `budget` steps. `None` means that the search is not done yet.
    pub fn run(&mut self, budget: u64) -> Option<Found> {
        let end = self.steps.saturating_add(budget);
        while self.steps < end {
            self.steps += 1;
            match self.phase {
                Phase::Walk => {
                    if self.event >= self.last.unwrap_or(self.problem.events.len()) {
                        return Some(self.found());
                    }
                    self.walk();
                }
                Phase::Overwrite(choice) => match self.waiting.unread_write(choice) {
                    Some(write) => self.place(write),
                    None => self.choose(choice),
                },
                Phase::Read => match self.waiting.reader(self.state) {
                    Some(read) => self.place(read),
                    None => self.phase = Phase::Walk,
                },
                Phase::Undo => self.undo(),
                Phase::List(kind) => self.list_choice(kind),
            }
        }
        None
    }

    fn task(&self, number: u32) -> Option<Task> {
        self.problem.tasks.get(number as usize).copied()
    }

    fn is_placed(&self, slot: u32) -> bool {
        self.placed.get(slot as usize / 64).is_some_and(|word| word & (1 << (slot % 64)) != 0)
    }

    fn set_placed(&mut self, slot: u32, on: bool) {
        if let Some(word) = self.placed.get_mut(slot as usize / 64) {
            let bit = 1 << (slot % 64);
            *word = if on { *word | bit } else { *word & !bit };
        }
    }

    /// Advances past the next event. If that event completes an operation that is not linearized
    /// yet, calls `decide` instead.
    fn walk(&mut self) {
        let Some(event) = self.problem.events.get(self.event).copied() else { return };
        let number = event.task();
        let Some(task) = self.task(number) else { return };
        if event.is_invocation() {
            self.waiting.add(&self.problem, number, &task);
        } else if self.is_placed(task.slot) {
            self.set_placed(task.slot, false);
        } else {
            return self.decide(number, &task);
        }
        self.event += 1;
        self.trail.push(PASSED);
        if event.is_invocation() && task.gives == NONE && task.needs == self.state {
            self.place(number);
        }
    }

    /// Appends an operation to the linearization.
    fn place(&mut self, number: u32) {
        let Some(task) = self.task(number) else { return };
        self.waiting.remove(&self.problem, number, &task);
        self.set_placed(task.slot, true);
        if task.end != NONE {
            self.ending += 1;
        }
        self.trail.push(number);
    }

    /// Undoes the last step of the search. If all steps since the latest decision are undone, takes
    /// the next choice of that decision.
    fn undo(&mut self) {
        let Some(frame) = self.frames.last() else { return self.restart() };
        if self.trail.len() > frame.trail as usize {
            return self.take_back();
        }
        self.state = frame.state;
        if !frame.listed {
            self.phase = Phase::List(0);
            return;
        }
        if self.choices.len() > frame.choices as usize
            && let Some(choice) = self.choices.pop()
        {
            return self.take(choice);
        }
        self.remember_dead();
        self.frames.pop();
        self.phase = Phase::Undo;
    }

    /// Undoes the last entry of the undo log.
    fn take_back(&mut self) {
        let Some(last) = self.trail.pop() else { return };
        if last != PASSED {
            let Some(task) = self.task(last) else { return };
            self.set_placed(task.slot, false);
            if task.end != NONE {
                self.ending -= 1;
            }
            return self.waiting.add(&self.problem, last, &task);
        }
        self.event -= 1;
        let Some(event) = self.problem.events.get(self.event).copied() else { return };
        let Some(task) = self.task(event.task()) else { return };
        if event.is_invocation() {
            self.waiting.remove(&self.problem, event.task(), &task);
        } else {
            self.set_placed(task.slot, true);
        }
    }

    /// Called when all choices are exhausted. Searches again, only up to the furthest event
    /// reached, to recover a valid order for that prefix.
    fn restart(&mut self) {
        if !self.trail.is_empty() {
            return self.take_back();
        }
        self.last = Some(self.furthest);
        self.table = Table::default();
        self.dead = Vec::new();
        self.begin();
    }

    /// Chooses the next operation to linearize when `forced` is about to complete but is still
    /// pending. Tries the most promising choice first.
    fn decide(&mut self, forced: u32, goal: &Task) {
        self.remember_furthest();
        self.phase = Phase::Undo;
        if self.repeats() || (!self.dead.is_empty() && self.is_dead()) {
            return;
        }
        let first = if self.state == NONE {
            NONE
        } else if goal.needs == NONE || goal.needs == self.state {
            forced
        } else {
            self.waiting.earliest_writer_of(goal.needs, self.state).unwrap_or(NONE)
        };
        self.frames.push(Frame {
            event: self.event as u32,
            state: self.state,
            forced,
            first,
            listed: false,
            trail: self.trail.len() as u32,
            ending: self.ending,
            choices: self.choices.len() as u32,
        });
        if first != NONE {
            self.take(first);
        }
    }

    /// Follows one choice of a decision.
    fn take(&mut self, choice: u32) {
        if choice >= FIRST_VALUE {
            self.state = choice - FIRST_VALUE;
            self.start = self.state;
            self.phase = Phase::Read;
        } else if self.task(choice).is_some_and(|task| task.needs == NONE) {
            self.phase = Phase::Overwrite(choice);
        } else {
            self.choose(choice);
        }
    }

    /// Places an operation that changes the register.
    fn choose(&mut self, choice: u32) {
        self.place(choice);
        self.state = self.task(choice).map_or(0, |task| task.gives);
        self.phase = Phase::Read;
    }

    /// Considers one more alternative for the latest decision, and adds it to `ranked` if viable.
    /// `kind` is the cursor for `Waiting::next_kind`.
    fn list_choice(&mut self, kind: u64) {
        let Some(frame) = self.frames.last() else { return };
        let first = frame.first;
        let state = frame.state;
        let Some(goal) = self.task(frame.forced) else { return };
        if state == NONE {
            // Ranks the possible initial values of the register: the value that `forced` needs
            // comes first, then nil.
            let rank = |value: u32| if value == goal.needs { 0 } else { u64::from(value) + 1 };
            let nil = (!self.waiting.is_wanted(0)).then_some(0);
            self.ranked.extend(
                self.waiting.wanted().chain(nil).map(|value| (rank(value), FIRST_VALUE + value)),
            );
            self.steps += self.problem.values.len() as u64 / 16;
            return self.end_list();
        }
        let hopeless =
            goal.needs != NONE && goal.needs != state && !self.waiting.is_given(goal.needs);
        if hopeless {
            return self.end_list();
        }
        let Some((number, next)) = self.waiting.next_kind(kind) else {
            return self.end_list();
        };
        self.phase = Phase::List(next);
        let Some(task) = self.task(number) else { return };
        let fits = task.needs == NONE || task.needs == state;
        // An operation that never completed may not have taken effect, so it is linearized only if
        // a pending operation expects its value.
        let idle = task.end == NONE && !self.waiting.is_wanted(task.gives);
        if fits && !idle && number != first {
            // Prefer writes of the needed value, and then the one that completes first.
            let rank = if task.gives == goal.needs { 0 } else { 1 << 32 };
            self.ranked.push((rank | u64::from(task.end), number));
        }
    }

    fn end_list(&mut self) {
        order::sort(&mut self.ranked);
        self.choices.extend(self.ranked.drain(..).rev().map(|(_, choice)| choice));
        if let Some(frame) = self.frames.last_mut() {
            frame.listed = true;
        }
        self.phase = Phase::Undo;
    }

    /// Detects a useless cycle: the search is back at the event and register value of an earlier
    /// decision, and has since linearized only operations that never complete.
    fn repeats(&mut self) -> bool {
        let mut looked = 0;
        let mut found = false;
        for frame in self.frames.iter().rev() {
            if found || frame.event as usize != self.event || frame.ending != self.ending {
                break;
            }
            looked += 1;
            found = frame.state == self.state;
        }
        // Eight comparisons take about as long as one step.
        self.steps += looked / 8;
        found
    }

    /// The first word of a configuration in the cache.
    fn event_and_state(&self) -> u64 {
        ((self.event as u64) << 32) | u64::from(self.state)
    }

    /// Returns the hash of the current configuration, and how many words of `placed` it covers. The
    /// bits of operations that never complete are not hashed, because `is_dead` compares them as
    /// subsets.
    fn configuration(&self) -> (u64, usize) {
        let exact = self.problem.ending_slots.div_ceil(64) as usize;
        let mut mixed = self.event_and_state();
        for word in self.placed.get(..exact).unwrap_or_default() {
            mixed = (mixed ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29);
        }
        (mixed, exact)
    }

    /// Whether the current configuration is a known dead end. A cached configuration also matches
    /// if it had linearized only a subset of the never-completing operations: it failed even with
    /// more choices left.
    fn is_dead(&mut self) -> bool {
        let (mixed, exact) = self.configuration();
        let first = self.event_and_state();
        let size = self.placed.len() + 1;
        let mut looked = 0;
        let same = &mut |place: u32| {
            looked += 1;
            let known = self.dead.get(place as usize * size..(place as usize + 1) * size);
            let Some((cached_first, known)) = known.and_then(|known| known.split_first()) else {
                return false;
            };
            let pairs = || known.iter().zip(&self.placed);
            *cached_first == first
                && pairs().take(exact).all(|(cached, now)| cached == now)
                && pairs().skip(exact).all(|(cached, now)| cached & !now == 0)
        };
        let found = self.table.find(hash(&mixed.to_le_bytes()), same).is_some();
        self.steps += (looked + size as u64) / 8;
        found
    }

    fn remember_dead(&mut self) {
        let (mixed, _) = self.configuration();
        let size = self.placed.len() + 1;
        self.steps += size as u64 / 8;
        self.table.add(hash(&mixed.to_le_bytes()), (self.dead.len() / size) as u32);
        self.dead.push(self.event_and_state());
        self.dead.extend_from_slice(&self.placed);
    }

    fn remember_furthest(&mut self) {
        if self.event > self.furthest {
            self.furthest = self.event;
            self.could.clear();
        }
        let new = self.state != NONE && !self.could.contains(&self.state);
        if self.event == self.furthest && self.could.len() < 16 && new {
            self.could.push(self.state);
        }
    }

    /// The answer of the search, once it has ended.
    fn found(&mut self) -> Found {
        if self.last.is_some() {
            self.remember_furthest();
        }
        let value = |value: &u32| self.problem.values.get(*value as usize).copied().unwrap_or(0);
        let op = |number: &u32| self.problem.tasks.get(*number as usize).map(|task| task.op);
        if self.last.is_none() {
            return Found::Order(value(&self.start));
        }
        let stuck =
            self.problem.events.get(self.furthest).and_then(|event| op(&event.task())).unwrap_or(0);
        let could = self.could.iter().map(value).collect();
        let order = self.trail.iter().filter(|step| **step != PASSED).filter_map(op).collect();
        Found::Stuck(Stuck { op: stuck, order, could })
    }
}
