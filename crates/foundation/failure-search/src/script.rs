//! Draws random scripts from a topic's plan.
//!
//! A script is made of *episodes*: short sequences that belong together, such as a crash and the
//! later restart. Each episode starts at a random time in the plan's window.

use crate::RUNS;
use explainer::faults::{Episode, FaultKind, Move, Plan};
use sim::random::{Stream, stream};
use sim::{MS, Micros};
use std::ops::Range;

/// How many of the first runs have only the workload.
const RUNS_WITHOUT_FAULTS: u32 = 30;
/// How near to another step an episode may begin: within the window's length, halved a random
/// number of times from this range. That gives 1/8 to 1/256 of the window.
const HALVINGS: Range<u32> = 3..9;

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub at: Micros,
    pub what: Move,
    /// The name of the kind of fault from whose episode it comes.
    pub kind: Option<&'static str>,
}

/// Steps at rising times, which are whole milliseconds.
pub type Script = Vec<Step>;

/// The script of the run with this number, from 0. Later runs have more faults, so that a failure
/// is first found with few.
pub fn random(plan: &Plan, allowed: &[String], seed: u64, number: u32) -> Script {
    let mut writer = Writer {
        random: stream(seed, &format!("failure search, run {number}")),
        window: plan.window.clone(),
        script: Vec::new(),
    };
    for _ in 0..plan.operations {
        writer.add_one_of(&plan.workload, None);
    }
    let is_allowed = |kind: &&FaultKind| {
        !kind.episodes.is_empty() && allowed.iter().any(|name| name == kind.name)
    };
    let kinds: Vec<_> = plan.faults.iter().filter(is_allowed).collect();
    // Swarm testing: a failure that needs the same fault three times is rare if every run mixes all
    // kinds. So each run uses a random half of them.
    let mut chosen = Vec::new();
    for kind in &kinds {
        if writer.toss_coin() {
            chosen.push(*kind);
        }
    }
    let kinds = if chosen.is_empty() { kinds } else { chosen };
    for _ in 0..fault_count(plan, number) {
        if let Some(kind) = pick(&mut writer.random, &kinds) {
            writer.add_one_of(&kind.episodes, Some(kind.name));
        }
    }
    writer.finish()
}

/// Rises evenly from 0 in the first runs to `plan.most_faults` in the last.
fn fault_count(plan: &Plan, number: u32) -> u32 {
    let runs_without_faults = if plan.workload.is_empty() { 1 } else { RUNS_WITHOUT_FAULTS };
    let runs_with_faults_so_far = (number + 1).saturating_sub(runs_without_faults);
    (plan.most_faults * runs_with_faults_so_far).div_ceil(RUNS - runs_without_faults)
}

fn pick<'a, T>(random: &mut Stream, all: &'a [T]) -> Option<&'a T> {
    all.get(random.below(all.len().max(1) as u32) as usize)
}

struct Writer {
    random: Stream,
    window: Range<Micros>,
    script: Script,
}

impl Writer {
    fn add_one_of(&mut self, episodes: &[Episode], kind: Option<&'static str>) {
        let mut at = self.start();
        for what in pick(&mut self.random, episodes).into_iter().flatten() {
            at += self.time_in(what.delay.clone());
            self.script.push(Step { at: at / MS * MS, what: what.clone(), kind });
        }
    }

    /// Every second episode begins near an earlier step, because races have narrow windows.
    fn start(&mut self) -> Micros {
        let Range { start, end } = self.window;
        let neighbour = pick(&mut self.random, &self.script).map(|step| step.at.min(end));
        if let Some(neighbour) = neighbour
            && self.toss_coin()
        {
            let halvings = HALVINGS.start + self.random.below(HALVINGS.len() as u32);
            let distance = end.saturating_sub(start) >> halvings;
            let earliest = neighbour.saturating_sub(distance).max(start);
            let latest = (neighbour + distance).min(end);
            return self.time_in(earliest..latest);
        }
        self.time_in(start..end)
    }

    fn toss_coin(&mut self) -> bool {
        self.random.below(2) == 0
    }

    fn time_in(&mut self, range: Range<Micros>) -> Micros {
        range.start + self.random.next_u64() % range.end.saturating_sub(range.start).max(1)
    }

    /// Sorts the steps, and moves them apart so that no two have the same millisecond.
    fn finish(mut self) -> Script {
        self.script.sort_by_key(|step| step.at);
        let mut earliest = 0;
        for step in &mut self.script {
            step.at = step.at.max(earliest);
            earliest = step.at + MS;
        }
        self.script
    }
}
