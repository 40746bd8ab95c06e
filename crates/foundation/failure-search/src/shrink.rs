//! Cuts a failing script down to the steps that matter, at round times.

use crate::script::Script;
use crate::simulator::{Failure, Simulator};
use sim::{MS, Micros, SECOND};

/// Times are rounded to the first of these with which the run still fails.
const GRAINS: [Micros; 7] = [5 * SECOND, SECOND, 500 * MS, 100 * MS, 50 * MS, 10 * MS, 5 * MS];
/// A grain is used only if it fits at least this often into the time in which faults happen.
const FEWEST_GRAINS: Micros = 4;

pub async fn shrink(simulator: &Simulator, check: &str, failure: Failure) -> Failure {
    let mut shrinker = Shrinker { simulator, check, failure };
    shrinker.remove_steps().await;
    shrinker.start_earlier().await;
    for index in 0..shrinker.failure.script.len() {
        shrinker.round(index).await;
    }
    shrinker.remove_steps().await;
    shrinker.failure
}

struct Shrinker<'a> {
    simulator: &'a Simulator,
    check: &'a str,
    failure: Failure,
}

impl Shrinker<'_> {
    /// Keeps the edited script if it still fails.
    async fn attempt(&mut self, edit: &dyn Fn(&mut Script)) -> bool {
        let mut script = self.failure.script.clone();
        edit(&mut script);
        let is_in_order = script.is_sorted_by(|step, next| step.at < next.at);
        if script == self.failure.script || !is_in_order {
            return false;
        }
        let Some(failure) = self.simulator.run(script).await.failure(self.check) else {
            return false;
        };
        self.failure = failure;
        true
    }

    /// Removes steps until no single one can be left out. Faults are tried first.
    async fn remove_steps(&mut self) {
        let broken_at = self.failure.at;
        self.attempt(&|script| script.retain(|step| step.at <= broken_at)).await;
        loop {
            let mut candidates = self.failure.script.clone();
            candidates.sort_by_key(|step| step.what.is_fault);
            for candidate in candidates.iter().rev() {
                self.attempt(&|script| script.retain(|step| step != candidate)).await;
            }
            if self.failure.script.len() == candidates.len() {
                return;
            }
        }
    }

    /// Moves the whole script to the start of the window, so that the user need not wait for it.
    async fn start_earlier(&mut self) {
        let first = self.failure.script.first().map_or(0, |step| step.at);
        let wait = first.saturating_sub(self.simulator.plan.window.start) / MS * MS;
        self.attempt(&|script| script.iter_mut().for_each(|step| step.at -= wait)).await;
    }

    /// Moves one step to the roundest nearby time at which the script still fails.
    async fn round(&mut self, index: usize) {
        let Some(at) = self.failure.script.get(index).map(|step| step.at) else { return };
        let window = self.simulator.plan.window.clone();
        for grain in GRAINS.into_iter().filter(|grain| grain * FEWEST_GRAINS <= window.end) {
            let rounded_down = at / grain * grain;
            for rounded in [rounded_down, at.next_multiple_of(grain)] {
                if rounded < window.start {
                    continue;
                }
                let alone = |script: &mut Script| script[index].at = rounded;
                // Moving the later steps too keeps a race between this step and the next one.
                let with_later = |script: &mut Script| {
                    for step in &mut script[index..] {
                        step.at = step.at + rounded - at;
                    }
                };
                if rounded == at || self.attempt(&with_later).await || self.attempt(&alone).await {
                    return;
                }
            }
        }
    }
}
