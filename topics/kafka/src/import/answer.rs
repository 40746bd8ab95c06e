//! Presents “what if” results for the user's group (for example, a consumer crash) as text, bars
//! and a chart, comparing the group's rebalance protocol with alternatives.

use super::described::{Data, Described};
use super::link::text;
use super::whatif::{CASES, Case, MAX_DEPLOYED, Outcome, WhatIf};
use crate::Settings;
use crate::picture::what_if;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use crate::types::ConsumerId;
use draw::chart::{Cell, Chart, Heads, Plot};
use draw::scene::Scene;
use explainer::own_data::{Finding, judge};
use explainer::words::{count, seconds};
use explainer::{
    ImportAnalysis, Millis, SettingRules, SettingSpec, SettingsSchema, Study, grouped,
};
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

    /// With the settings that the simulator gets for this paste: `set`, and otherwise Kafka's
    /// defaults.
    pub fn of_paste(group: &Rc<Described>, set: &[(&str, String)]) -> Option<Answer> {
        let mut settings = Settings::new();
        let stated =
            |knob: &SettingSpec| knob.read(&set.iter().rfind(|it| it.0 == knob.key)?.1).ok();
        for (i, knob) in Settings::SCHEMA.iter().enumerate() {
            settings.set(i, stated(knob).unwrap_or(knob.default));
        }
        // They depend on the stated client.
        let defaults = settings.real_defaults();
        for (i, knob) in Settings::SCHEMA.iter().enumerate() {
            settings.set(i, stated(knob).or(defaults.of(knob)).unwrap_or(knob.default));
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

    /// A sentence with all results of the “what if” scenario `case` under the protocol `plan`.
    pub fn full(&self, case: usize, plan: usize) -> String {
        let name = self.runs.plans.get(plan).map_or("", |plan| plan.name);
        let what = CASES.get(case).map_or_else(String::new, |case| self.title(*case));
        let Some(found) = self.runs.outcome(case, plan) else {
            let why = CASES.get(case).map_or_else(String::new, |case| self.why_not(*case));
            return format!("{what}, {name}: {why}");
        };
        let over = match found.took {
            Some(took) => format!("the change takes {}", secs(took)),
            None => "the change is not over after an hour".into(),
        };
        format!(
            "{what}, {name}: {} without a consumer, added up over all partitions, and {} in the \
             longest pause; {} changed owners, in {}; {over}",
            secs(found.unread),
            secs(found.longest),
            count(found.moved as usize, "partition"),
            count(found.rebalances as usize, "rebalance"),
        )
    }

    fn outcome(&self, case: Case, plan: usize) -> Option<&Outcome> {
        self.runs.outcome(CASES.iter().position(|it| *it == case)?, plan)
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
        let mut out = format!(
            "Each is one run on invented traffic, and does not rank the protocols. Computed with \
             session.timeout {} s, metadata.max.age {} s, restarts of {} s and {} per record.",
            settings.session_timeout.0,
            settings.metadata_max_age.0,
            settings.restart_time.0,
            if settings.processing_time < Millis(1_000) {
                format!("{} ms", settings.processing_time.0)
            } else {
                secs(settings.processing_time.micros())
            }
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
const FIGURES: usize = 6;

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

    fn found(&self) -> Vec<f64> {
        let victim = self.0.runs.victim.map_or(-1.0, |id| f64::from(id.0));
        let one = |found: &Option<Outcome>| match found {
            None => [0.0; FIGURES],
            Some(it) => {
                let moved = f64::from(it.moved);
                let rebalances = f64::from(it.rebalances);
                let took = it.took.map_or(-1.0, |took| took as f64);
                [1.0, moved, it.unread as f64, it.longest as f64, rebalances, took]
            }
        };
        std::iter::once(victim).chain(self.0.runs.found.iter().flat_map(one)).collect()
    }

    fn resume(&mut self, found: &[f64]) {
        let Some((victim, cells)) = found.split_first() else { return };
        let one = |it: &[f64]| {
            let [1.0, moved, unread, longest, rebalances, took] = *it else { return None };
            let took = (took >= 0.0).then_some(took as Micros);
            let unread = unread as Micros;
            let longest = longest as Micros;
            Some(Outcome {
                moved: moved as u32,
                unread,
                longest,
                rebalances: rebalances as u32,
                took,
            })
        };
        let found = cells.chunks_exact(FIGURES).map(one).take(self.0.runs.runs()).collect();
        self.0.runs.resume((*victim >= 0.0).then_some(ConsumerId(*victim as u16)), found);
    }

    fn chart(&self) -> Chart {
        let answer = &self.0;
        let plans = &answer.runs.plans;
        let mut cells = Vec::new();
        for case in 0..CASES.len() {
            let unread = |plan| answer.runs.outcome(case, plan).map_or(0, |found| found.unread);
            let most = (0..plans.len()).map(unread).max().unwrap_or(0).max(1);
            for plan in 0..plans.len() {
                let known = plan * CASES.len() + case < answer.runs.found.len();
                let lines = match answer.runs.outcome(case, plan) {
                    Some(found) => vec![
                        secs(found.unread),
                        format!("{} moved", grouped(i64::from(found.moved))),
                    ],
                    None if known => vec!["–".into()],
                    None => vec!["…".into()],
                };
                let name = answer.full(case, plan);
                cells.push(Cell {
                    lines,
                    heat: unread(plan) as f64 / most as f64,
                    here: plan == 0,
                    name,
                });
            }
        }
        let across =
            plans.iter().enumerate().map(|(i, plan)| if i == 0 { "as it is" } else { plan.short });
        let across = across.map(String::from).collect();
        let down = ["crash", "join", "doubled", "deploy"].map(String::from).to_vec();
        Chart {
            key: "what-if",
            title: "Your group: what if".into(),
            note: format!(
                "The time without a consumer, added up over all partitions, and the number of \
                 partitions that moved: if a consumer crashes, if one joins, if every topic gets \
                 twice the partitions, and if all consumers restart one by one. {}",
                answer.notes()
            ),
            plot: Plot::Grid { heads: Heads { across, down }, cells },
        }
    }
}
