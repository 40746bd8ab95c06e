//! Copies of the world at moments of a run, for fast seeking, within a limit of memory.

use crate::Explainer;
use sim::Micros;

/// If a run has more checkpoints than this, some are removed.
pub const MOST: usize = 1_000;
/// The memory for the checkpoints of one run, as measured by `Simulation::bytes`. A page may have
/// four runs: two that are compared, and their copies in the worker that paints.
const MOST_BYTES: usize = 32 << 20;

#[derive(Clone)]
pub struct Checkpoint<E: Explainer> {
    pub at: Micros,
    /// How many actions have been applied.
    pub done: usize,
    pub world: E,
    /// The memory that it does not share with the checkpoint before it.
    bytes: usize,
}

/// Sorted by time, from 0 to the end of the run. If worlds are large, some actions have no
/// checkpoint.
#[derive(Clone)]
pub struct Checkpoints<E: Explainer>(Vec<Checkpoint<E>>);

impl<E: Explainer> Checkpoints<E> {
    pub fn starting_with(world: E) -> Self {
        Checkpoints(vec![Checkpoint { at: 0, done: 0, world, bytes: 0 }])
    }

    pub fn iter(&self) -> impl Iterator<Item = &Checkpoint<E>> {
        self.0.iter()
    }

    /// The first checkpoint is never removed, so there is always one.
    pub fn last(&self) -> &Checkpoint<E> {
        &self.0[self.0.len() - 1]
    }

    /// The last checkpoint at or before `at`.
    pub fn before(&self, at: Micros) -> &Checkpoint<E> {
        &self.0[self.0.partition_point(|checkpoint| checkpoint.at <= at).saturating_sub(1)]
    }

    pub fn first(&self) -> &Checkpoint<E> {
        &self.0[0]
    }

    /// Removes those that are later than `at`, or have more than `done` actions.
    pub fn cut_after(&mut self, at: Micros, done: usize) {
        let kept =
            self.0.partition_point(|checkpoint| checkpoint.at <= at && checkpoint.done <= done);
        self.0.truncate(kept.max(1));
    }

    pub fn push(&mut self, at: Micros, done: usize, world: E) {
        let bytes = world.bytes(&self.last().world);
        self.0.push(Checkpoint { at, done, world, bytes });
        while self.is_too_much() && self.remove_least_useful() {}
    }

    fn is_too_much(&self) -> bool {
        let bytes =
            self.0.iter().fold(0_usize, |sum, checkpoint| sum.saturating_add(checkpoint.bytes));
        self.0.len() > MOST || bytes > MOST_BYTES
    }

    /// Removes the checkpoint that leaves the smallest gap, in actions and then in time. The first
    /// and the last stay.
    fn remove_least_useful(&mut self) -> bool {
        let gap = |index: &usize| {
            let before = &self.0[index - 1];
            let after = &self.0[index + 1];
            // One action in a gap costs little. Counting it would keep all checkpoints beside
            // actions, and no others.
            ((after.done - before.done).saturating_sub(1), after.at - before.at)
        };
        let Some(index) = (1..self.0.len() - 1).min_by_key(gap) else { return false };
        self.0.remove(index);
        self.0[index].bytes = E::bytes(&self.0[index].world, &self.0[index - 1].world);
        true
    }
}
