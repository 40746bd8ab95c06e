//! The other orders into which the reader can put a schedule's steps.

use crate::world::Case;

/// The steps after the one at `from` has been moved to `to`. It pushes the steps of its own session
/// ahead of it.
pub fn moved(case: &Case, from: usize, to: usize) -> Vec<u32> {
    let mut steps = case.taken();
    let Some(session) = steps.get(from).map(|step| case.session_of(*step)) else { return steps };
    let Some(passed) = steps.get_mut(from.min(to)..=from.max(to)) else { return steps };
    let (own, others): (Vec<u32>, Vec<u32>) =
        passed.iter().partition(|step| case.session_of(**step) == session);
    passed.copy_from_slice(&if to < from { [own, others] } else { [others, own] }.concat());
    steps
}
