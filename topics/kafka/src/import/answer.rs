//! Presents “what if” results for the user's group (for example, a consumer crash) as text, bars
//! and a chart, comparing the group's rebalance protocol with alternatives.

use super::described::{Data, Described};
use super::link::text;
use super::whatif::{CASES, Case, MAX_DEPLOYED, Outcome, WhatIf};
use crate::Settings;
use crate::picture::what_if;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use crate::types::ConsumerId;
use crate::wording::{bare_seconds, partition_seconds, per_record};
use draw::chart::{Cell, Chart, Heads, Plot};
use draw::scene::Scene;
use explainer::own_data::{Finding, judge};
use explainer::words::{count, seconds};
use explainer::{ImportAnalysis, SettingRules, SettingSpec, SettingsSchema, Study, grouped};
use sim::{Micros, digest};
use std::rc::Rc;

/// The seed of the runs for a paste.
const SEED: u64 = 7;

/// A time with an ordinary space, because the answer is also printed in a terminal.
pub fn secs(time: Micros) -> String {
    if time == 0 { "0 s".into() } else { seconds(time).replace('\u{a0}', " ") }
}

/// The answers to the “what if” questions about a group, such as what happens if a consumer
/// crashes.
pub struct Answer {
    group: Rc<Described>,
    pub runs: WhatIf,
    settings: Settings,
    seed: u64,
}

impl Answer {
    /// Prepares the answers to the “what if” questions. Returns `None` if the paste names no
    /// members of the group.
    pub fn new(settings: &Settings, seed: u64, data: &Data) -> Option<Answer> {
        let group = data.group.clone().filter(|group| !group.members.is_empty())?;
        Some(Answer {
            group,
            runs: WhatIf::new(settings, seed, data),
            settings: settings.clone(),
            seed,
        })
    }

    /// With the settings that the simulator gets for this paste: the `stated` keys and values, and
    /// otherwise Kafka's defaults.
    pub fn of_paste(group: &Rc<Described>, stated: &[(&str, String)]) -> Option<Answer> {
        let stated_value = |spec: &SettingSpec| {
            let (_, value) = stated.iter().rfind(|(key, _)| *key == spec.key)?;
            spec.read(value).ok()
        };
        let mut settings = Settings::new();
        for (index, spec) in Settings::SCHEMA.iter().enumerate() {
            settings.set(index, stated_value(spec).unwrap_or(spec.default));
        }

        // The real defaults depend on the stated client, so they need a second pass.
        let defaults = settings.real_defaults();
        for (index, spec) in Settings::SCHEMA.iter().enumerate() {
            settings.set(index, stated_value(spec).or(defaults.of(spec)).unwrap_or(spec.default));
        }
        Answer::new(&settings, SEED, &Data { group: Some(group.clone()) })
    }

    pub fn title(&self, case: Case) -> String {
        match case {
            Case::Crash => {
                let names = self.group.names();
                match self.runs.victim.and_then(|who| names.get(who.index())) {
                    Some(name) => format!("“{name}” crashes"),
                    None => "A consumer crashes".into(),
                }
            }
            Case::Join => "One more consumer joins".into(),
            Case::Double => "Twice the partitions".into(),
            Case::Deploy => "A rolling deploy".into(),
        }
    }

    /// Why a “what if” case, such as the crash of a consumer, cannot be computed for the group.
    pub fn why_not(&self, case: Case) -> String {
        let why = match case {
            Case::Crash if self.group.members.len() == 1 => {
                "no other consumer is left to read its partitions".into()
            }
            Case::Join if self.group.members.len() >= MAX_CONSUMERS => {
                format!("{} consumers are the limit here", grouped(MAX_CONSUMERS as i64))
            }
            Case::Double if 2 * self.group.partition_count() > MAX_PARTITIONS => {
                format!("{} partitions are the limit here", grouped(MAX_PARTITIONS as i64))
            }
            Case::Deploy if self.group.members.len() > MAX_DEPLOYED => {
                format!("that takes too long with more than {MAX_DEPLOYED} consumers")
            }
            _ => "nobody reads a partition".into(),
        };
        format!("not computed, since {why}")
    }

    /// A sentence with all results of one run. `case` indexes `CASES`, and `plan` the protocols.
    pub fn full(&self, case: usize, plan: usize) -> String {
        let name = self.runs.plans.get(plan).map_or("", |plan| plan.name);
        let what = CASES.get(case).map_or_else(String::new, |case| self.title(*case));
        let Some(outcome) = self.runs.outcome(case, plan) else {
            let why = CASES.get(case).map_or_else(String::new, |case| self.why_not(*case));
            return format!("{what}, {name}: {why}");
        };
        let over = match outcome.took {
            Some(took) => format!("the change takes {}", secs(took)),
            None => "the change is not over after an hour".into(),
        };
        format!(
            "{what}, {name}: {} without a consumer, and {} in the \
             longest pause; {} changed owners, in {}; {over}",
            partition_seconds(outcome.unread),
            secs(outcome.longest),
            count(outcome.moved as usize, "partition"),
            count(outcome.rebalances as usize, "rebalance"),
        )
    }

    fn outcome(&self, case: Case, plan: usize) -> Option<&Outcome> {
        self.runs.outcome(CASES.iter().position(|other| *other == case)?, plan)
    }

    fn cost_of_crash(&self) -> Option<Finding> {
        let pause = secs(self.outcome(Case::Crash, 0)?.longest);
        let finding = Finding::note(format!(
            "In the simulation, a crash stops a consumer’s partitions for {pause}."
        ));
        Some(finding.because(format!(
            "The group first waits for a session timeout of {} s.",
            self.settings.session_timeout.0
        )))
    }

    /// Notes on the “what if” results: the settings used, and the costs that are not included.
    pub fn notes(&self) -> String {
        let settings = &self.settings;
        let per_record = per_record(settings.processing_time);
        let mut out = format!(
            "Each is one run on invented traffic, and does not rank the protocols. Computed with \
             session.timeout {} s, metadata.max.age {} s, restarts of {} s and {per_record} per \
             record.",
            settings.session_timeout.0, settings.metadata_max_age.0, settings.restart_time.0,
        );
        out += " With the classic protocol, clients learn of new partitions when they refresh \
                their metadata; with KIP-848 the broker tells them at once.";
        if settings.is_eager() {
            out += " Changing the protocol takes rolling deploys, which are not included: two for \
                    cooperative-sticky (one if the group has Kafka’s default list of assignors, \
                    KIP-429), and one for KIP-848.";
        }
        out
    }
}

impl ImportAnalysis for Answer {
    fn step(&mut self) -> bool {
        self.runs.step()
    }

    fn progress(&self) -> f64 {
        self.runs.progress()
    }

    fn findings(&self) -> Vec<Finding> {
        judge(self, &[Answer::cost_of_crash])
    }

    fn scene(&self, width: f32) -> Scene {
        what_if::scene(self, width)
    }
}

/// A background `Study` that computes the “what if” results for a pasted group, using the current
/// run's settings.
pub struct WhatIfStudy(pub Answer);

/// The number of `f64` values in a serialised `Option<Outcome>`. The first value is 1 for `Some`
/// and 0 for `None`.
const NUMBERS_PER_OUTCOME: usize = 6;
/// Stands for `None` in a serialised id or time.
const ABSENT: f64 = -1.0;

fn serialise(outcome: &Option<Outcome>) -> [f64; NUMBERS_PER_OUTCOME] {
    let Some(outcome) = outcome else { return [0.0; NUMBERS_PER_OUTCOME] };
    let moved = f64::from(outcome.moved);
    let rebalances = f64::from(outcome.rebalances);
    let took = outcome.took.map_or(ABSENT, |took| took as f64);
    [1.0, moved, outcome.unread as f64, outcome.longest as f64, rebalances, took]
}

fn deserialise(numbers: &[f64]) -> Option<Outcome> {
    let [1.0, moved, unread, longest, rebalances, took] = *numbers else { return None };
    Some(Outcome {
        moved: moved as u32,
        unread: unread as Micros,
        longest: longest as Micros,
        rebalances: rebalances as u32,
        took: if took >= 0.0 { Some(took as Micros) } else { None },
    })
}

impl Answer {
    /// The cell of the study's chart for one run. It is hotter the longer partitions were unread.
    fn cell(&self, case: usize, plan: usize) -> Cell {
        let unread = |plan| self.runs.outcome(case, plan).map_or(0, |outcome| outcome.unread);
        let most_unread = (0..self.runs.plans.len()).map(unread).fold(1, u64::max);
        let is_done = plan * CASES.len() + case < self.runs.found.len();
        let lines = match self.runs.outcome(case, plan) {
            Some(outcome) => {
                // The unit is too long for a cell, so the chart's note has it.
                vec![
                    bare_seconds(outcome.unread),
                    format!("{} moved", grouped(i64::from(outcome.moved))),
                ]
            }
            None if is_done => vec!["–".into()],
            None => vec!["…".into()],
        };
        let heat = unread(plan) as f64 / most_unread as f64;
        Cell { lines, heat, here: plan == 0, name: self.full(case, plan) }
    }
}

impl Study for WhatIfStudy {
    fn step(&mut self) -> bool {
        self.0.runs.step()
    }

    fn progress(&self) -> f64 {
        self.0.runs.progress()
    }

    fn key(&self) -> u32 {
        // Hash the group's link encoding, which omits host names, so that everyone who opens a
        // shared link gets the same key.
        digest(&("what if", &self.0.settings, self.0.seed, text(&self.0.group))) as u32
    }

    /// The results so far as numbers: the consumer that crashes, and then each outcome.
    fn found(&self) -> Vec<f64> {
        let runs = &self.0.runs;
        let victim = runs.victim.map_or(ABSENT, |id| f64::from(id.0));
        std::iter::once(victim).chain(runs.found.iter().flat_map(serialise)).collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((&victim, numbers)) = found.split_first() else { return };
        let runs = &mut self.0.runs;
        let victim = if victim >= 0.0 { Some(ConsumerId(victim as u16)) } else { None };
        let (outcomes, _) = numbers.as_chunks::<NUMBERS_PER_OUTCOME>();
        let outcomes = outcomes.iter().map(|outcome| deserialise(outcome));
        runs.resume(victim, outcomes.take(runs.runs()).collect());
    }

    fn chart(&self) -> Chart {
        let answer = &self.0;
        let plans = &answer.runs.plans;
        let mut cells = Vec::new();
        for case in 0..CASES.len() {
            for plan in 0..plans.len() {
                cells.push(answer.cell(case, plan));
            }
        }

        // The first plan is the group's own protocol.
        let across = plans
            .iter()
            .enumerate()
            .map(|(index, plan)| if index == 0 { "as it is" } else { plan.short });
        let across = across.map(String::from).collect();
        let down = ["crash", "join", "doubled", "deploy"].map(String::from).to_vec();
        Chart {
            key: "what-if",
            title: "Your group: what if".into(),
            note: format!(
                "The partition-seconds without a consumer, and the number of \
                 partitions that moved: if a consumer crashes, if one joins, if every topic gets \
                 twice the partitions, and if all consumers restart one by one. {}",
                answer.notes()
            ),
            plot: Plot::Grid { heads: Heads { across, down }, cells },
        }
    }
}
