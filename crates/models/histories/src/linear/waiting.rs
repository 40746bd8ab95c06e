//! The in-flight operations that are not linearized yet, indexed by the register value that they
//! expect and the value that they write.
//!
//! The search adds and removes an operation in nearly every step, so reads are kept in doubly
//! linked lists of task indexes, in which `NONE` is the null link.

use super::prepare::{NONE, Problem, Task};
use std::collections::BTreeSet;

/// The operations before and after an operation in its linked list.
#[derive(Clone, Copy)]
struct Links {
    before: u32,
    after: u32,
}

pub struct Waiting {
    /// The heads of the linked lists of pending reads, indexed by value. An extra last list holds
    /// the writes whose value is never read.
    first: Vec<u32>,
    links: Vec<Links>,
    /// For each value, how many waiting operations need it.
    wanted: Vec<u32>,
    /// The pending writes and compare-and-sets that are in no linked list. The sort key packs four
    /// 32-bit fields: written value, expected value, completion event and task index.
    changes: BTreeSet<(u64, u64)>,
}

/// Packs two numbers into one that sorts like the pair. Casting it to `u32` gives `low`.
fn pair(high: u32, low: u32) -> u64 {
    (u64::from(high) << 32) | u64::from(low)
}

impl Waiting {
    pub fn new(problem: &Problem) -> Waiting {
        let values = problem.values.len();
        Waiting {
            first: vec![NONE; values + 1],
            links: vec![Links { before: NONE, after: NONE }; problem.tasks.len()],
            wanted: vec![0; values],
            changes: BTreeSet::new(),
        }
    }

    /// The linked list that an operation belongs to, or `None` if the operation is in `changes`.
    fn list(&self, problem: &Problem, task: &Task) -> Option<usize> {
        if task.gives == NONE {
            return Some(task.needs as usize);
        }
        let unread = problem.readers.get(task.gives as usize) == Some(&0);
        (task.needs == NONE && unread).then_some(self.first.len() - 1)
    }

    pub fn add(&mut self, problem: &Problem, number: u32, task: &Task) {
        if let Some(count) = self.wanted.get_mut(task.needs as usize) {
            *count += 1;
        }
        let Some(list) = self.list(problem, task) else {
            self.changes.insert((pair(task.gives, task.needs), pair(task.end, number)));
            return;
        };
        let Some(first) = self.first.get_mut(list) else { return };
        let after = std::mem::replace(first, number);
        if let Some(links) = self.links.get_mut(after as usize) {
            links.before = number;
        }
        if let Some(links) = self.links.get_mut(number as usize) {
            *links = Links { before: NONE, after };
        }
    }

    pub fn remove(&mut self, problem: &Problem, number: u32, task: &Task) {
        if let Some(count) = self.wanted.get_mut(task.needs as usize) {
            *count -= 1;
        }
        let Some(list) = self.list(problem, task) else {
            self.changes.remove(&(pair(task.gives, task.needs), pair(task.end, number)));
            return;
        };
        let Some(Links { before, after }) = self.links.get(number as usize).copied() else {
            return;
        };
        if let Some(links) = self.links.get_mut(after as usize) {
            links.before = before;
        }
        match self.links.get_mut(before as usize) {
            Some(links) => links.after = after,
            None => {
                if let Some(first) = self.first.get_mut(list) {
                    *first = after;
                }
            }
        }
    }

    /// A pending read that returned `value`, if there is one.
    pub fn reader(&self, value: u32) -> Option<u32> {
        self.first.get(value as usize).copied().filter(|task| *task != NONE)
    }

    /// A pending write, other than `but`, whose value is never read.
    pub fn unread_write(&self, but: u32) -> Option<u32> {
        let first = self.first.last().copied().unwrap_or(NONE);
        let next = if first == but {
            self.links.get(first as usize).map_or(NONE, |links| links.after)
        } else {
            first
        };
        (next != NONE).then_some(next)
    }

    /// Whether any waiting operation needs the register to have this value.
    pub fn is_wanted(&self, value: u32) -> bool {
        self.wanted.get(value as usize).is_some_and(|count| *count > 0)
    }

    /// All values that waiting operations need the register to have.
    pub fn wanted(&self) -> impl Iterator<Item = u32> {
        (0..).zip(&self.wanted).filter(|(_, count)| **count > 0).map(|(value, _)| value)
    }

    /// Whether any waiting operation sets the register to this value, whatever value it needs
    /// before.
    pub fn is_given(&self, value: u32) -> bool {
        self.changes.range((pair(value, 0), 0)..=(pair(value, NONE), u64::MAX)).next().is_some()
    }

    /// The earliest-ending pending operation that can change the register from `state` to `value`.
    pub fn earliest_writer_of(&self, value: u32, state: u32) -> Option<u32> {
        let earliest = |needs: u32| {
            let kind = pair(value, needs);
            let (_, end_and_task) = self.changes.range((kind, 0)..=(kind, u64::MAX)).next()?;
            Some(*end_and_task)
        };
        let write = earliest(NONE);
        let compare_and_set = earliest(state);
        write.into_iter().chain(compare_and_set).min().map(|end_and_task| end_and_task as u32)
    }

    /// Iterates over pending operations grouped by (written value, expected value). Returns the
    /// earliest-ending operation of the first group at or after the cursor `kind`, and the next
    /// cursor.
    pub fn next_kind(&self, kind: u64) -> Option<(u32, u64)> {
        let (found, task) = self.changes.range((kind, 0)..).next()?;
        Some((*task as u32, found.checked_add(1)?))
    }
}
