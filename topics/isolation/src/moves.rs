//! Moves one step of a schedule, without changing the order within any session.

use crate::world::Scenario;

/// The steps after the one at `from` has been moved to `to`. It pushes the steps of its own session
/// ahead of it.
pub fn steps_after_move(scenario: &Scenario, from: usize, to: usize) -> Vec<u32> {
    let mut steps = scenario.taken();
    let Some(session) = steps.get(from).map(|step| scenario.session_of(*step)) else {
        return steps;
    };
    let Some(passed) = steps.get_mut(from.min(to)..=from.max(to)) else { return steps };
    let (own, others): (Vec<u32>, Vec<u32>) =
        passed.iter().partition(|step| scenario.session_of(**step) == session);
    let groups = if to < from { [own, others] } else { [others, own] };
    passed.copy_from_slice(&groups.concat());
    steps
}
