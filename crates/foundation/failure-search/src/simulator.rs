//! Simulates scripts. Each is opened as a link, so the link of a counterexample replays exactly
//! what was found.

use crate::script::{Script, Step};
use explainer::faults::{Plan, Planner};
use explainer::{Assignment, Check, Opening, Player, Verdict};
use link::Link;
use sim::{Micros, time};
use std::future::poll_fn;
use std::task::Poll;

/// One set of settings, with the topic's plan for them.
pub struct Simulator {
    /// The run without actions.
    pub idle: Box<dyn Player>,
    pub plan: Plan,
}

pub struct Outcome {
    /// The steps that were possible.
    pub script: Script,
    pub checks: Vec<Check>,
}

pub struct Failure {
    pub script: Script,
    pub at: Micros,
    pub why: String,
}

impl Outcome {
    pub fn verdict(&self, check: &str) -> Option<&Verdict> {
        self.checks.iter().find(|found| found.key == check).map(|found| &found.verdict)
    }

    pub fn failure(&self, check: &str) -> Option<Failure> {
        let Verdict::Broken(at, why) = self.verdict(check)? else { return None };
        Some(Failure { script: self.script.clone(), at: *at, why: why.clone() })
    }
}

/// Computes a run, and yields after each small step of that.
pub async fn computed(mut opening: Box<dyn Opening>) -> Box<dyn Player> {
    poll_fn(|_| if opening.step() { Poll::Pending } else { Poll::Ready(()) }).await;
    opening.finish().0
}

impl Simulator {
    /// Takes `run` without its actions, and with these settings.
    pub async fn new(
        run: &dyn Player,
        settings: &[Assignment],
        planner: Planner,
    ) -> Result<Simulator, String> {
        let mut link = Link { actions: Vec::new(), at: None, follow: None, ..run.link() };
        for spec in run.schema() {
            if let Some(value) = spec.value_in(settings) {
                link.parts.push((spec.key.into(), spec.write(value)));
            }
        }
        let idle = computed(run.begin_beside(&link)).await;
        Ok(Simulator { plan: planner(&*idle)?, idle })
    }

    /// The run with the script's steps as its actions, at the time `at`.
    pub async fn open(&self, script: &[Step], at: Micros) -> Box<dyn Player> {
        let actions = script.iter().map(|step| (step.at, step.what.action.clone())).collect();
        computed(self.idle.begin_beside(&Link { actions, at: Some(at), ..self.idle.link() })).await
    }

    pub async fn run(&self, mut script: Script) -> Outcome {
        let run = self.open(&script, time::MAX).await;
        // A run drops the actions that it refuses, such as the crash of a server that is down.
        let possible = run.link().actions;
        script.retain(|step| possible.iter().any(|(at, _)| *at == step.at));
        Outcome { script, checks: run.all_checks() }
    }
}
