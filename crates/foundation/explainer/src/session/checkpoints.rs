//! Copies of a simulation's state (its *world*) at some times of a run. To seek, a session clones
//! the checkpoint before the wanted time, and simulates on. When the copies exceed their limits,
//! those that save the least work are dropped.

use crate::Explainer;
use sim::Micros;

/// If a run has more checkpoints than this, some are removed.
pub const MOST_CHECKPOINTS: usize = 1_000;
/// The memory for the checkpoints of one run, as measured by `Simulation::bytes`. A page may have
/// four runs: two that are compared, and their copies in the worker that paints.
const MOST_BYTES: usize = 32 * 1024 * 1024;

#[derive(Clone)]
pub struct Checkpoint<E: Explainer> {
    pub at: Micros,
    /// How many actions have been applied.
    pub applied: usize,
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
        Checkpoints(vec![Checkpoint { at: 0, applied: 0, world, bytes: 0 }])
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

    /// Removes those that are later than `at`, or have more than `applied` actions.
    pub fn cut_after(&mut self, at: Micros, applied: usize) {
        let kept = self
            .0
            .partition_point(|checkpoint| checkpoint.at <= at && checkpoint.applied <= applied);
        self.0.truncate(kept.max(1));
    }

    /// Adds a checkpoint at the end, and drops earlier ones if there are too many.
    pub fn push(&mut self, at: Micros, applied: usize, world: E) {
        let bytes = world.bytes(&self.last().world);
        self.0.push(Checkpoint { at, applied, world, bytes });
        while self.exceeds_limits() {
            let Some(index) = self.least_useful() else { break };
            self.remove(index);
        }
    }

    fn exceeds_limits(&self) -> bool {
        let bytes =
            self.0.iter().fold(0_usize, |sum, checkpoint| sum.saturating_add(checkpoint.bytes));
        self.0.len() > MOST_CHECKPOINTS || bytes > MOST_BYTES
    }

    /// The index of the checkpoint whose removal leaves the smallest gap, in actions and then in
    /// time. It is never the first or the last.
    fn least_useful(&self) -> Option<usize> {
        (1..self.0.len() - 1).min_by_key(|index| {
            let before = &self.0[index - 1];
            let after = &self.0[index + 1];
            // One action in a gap costs little. Counting it would keep all checkpoints beside
            // actions, and no others.
            let extra_actions = (after.applied - before.applied).saturating_sub(1);
            (extra_actions, after.at - before.at)
        })
    }

    /// Removes a checkpoint that is neither the first nor the last.
    fn remove(&mut self, index: usize) {
        self.0.remove(index);
        // The next one now has another predecessor with which it shares memory.
        self.0[index].bytes = E::bytes(&self.0[index].world, &self.0[index - 1].world);
    }
}
