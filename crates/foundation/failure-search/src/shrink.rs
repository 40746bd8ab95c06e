//! Cuts a failing script down to the steps that matter, at round times.

use crate::script::Script;
use crate::simulator::{Failure, Simulator};
use sim::{MS, Micros, SECOND};

/// Times are rounded to the first of these with which the run still fails.
const GRAINS: [Micros; 7] = [5 * SECOND, SECOND, 500 * MS, 100 * MS, 50 * MS, 10 * MS, 5 * MS];
/// A grain fits into the window at least this often.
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
        if script == self.failure.script || !script.is_sorted_by(|one, next| one.at < next.at) {
            return false;
        }
        let Some(failure) = self.simulator.run(script).await.failure(self.check) else {
            return false;
        };
        self.failure = failure;
        true
    }

    /// Afterwards, no single step can be left out. Faults go first.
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

    /// Spares the user the wait for the first step.
    async fn start_earlier(&mut self) {
        let first = self.failure.script.first().map_or(0, |step| step.at);
        let wait = first.saturating_sub(self.simulator.plan.window.start) / MS * MS;
        self.attempt(&|script| script.iter_mut().for_each(|step| step.at -= wait)).await;
    }

    async fn round(&mut self, index: usize) {
        let Some(at) = self.failure.script.get(index).map(|step| step.at) else { return };
        let window = self.simulator.plan.window.clone();
        for grain in GRAINS.into_iter().filter(|grain| grain * FEWEST_GRAINS <= window.end) {
            for round in [at / grain * grain, at.next_multiple_of(grain)]
                .into_iter()
                .filter(|it| *it >= window.start)
            {
                let alone = |script: &mut Script| script[index].at = round;
                // This keeps a race between the step and the next one.
                let with_later = |script: &mut Script| {
                    script[index..].iter_mut().for_each(|it| it.at = it.at + round - at)
                };
                if round == at || self.attempt(&with_later).await || self.attempt(&alone).await {
                    return;
                }
            }
        }
    }
}
