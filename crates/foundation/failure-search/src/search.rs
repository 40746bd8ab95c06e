//! The two phases of a search: it looks for counterexamples with the user's settings, and then
//! tries remedies for the guarantees that broke. Both write their progress into the shared
//! `Report`.

use crate::report::{Counterexample, DescribedStep, Finding, Kind, Offer, Report, Stage};
use crate::script::{self, Script};
use crate::simulator::{Failure, Outcome, Simulator, computed};
use crate::{Basis, RUNS, shrink};
use explainer::faults::{FaultKind, Guarantee, Plan, Planner, Remedy};
use explainer::pasted::Pasted;
use explainer::words::listed;
use explainer::{Assignment, Opening, Parts, Player, SettingSpec, Verdict, revision};
use std::cell::RefCell;
use std::rc::Rc;

pub async fn search(
    run: Box<dyn Opening>,
    planner: Planner,
    kinds: Option<Vec<String>>,
    report: Rc<RefCell<Report>>,
) {
    let stage = match Searcher::new(computed(run).await, planner, kinds, &report).await {
        Ok(searcher) => {
            let scripts = searcher.find_counterexamples().await;
            searcher.find_remedies(scripts).await;
            Stage::Done
        }
        Err(why) => Stage::Refused(why),
    };
    report.borrow_mut().stage = stage;
}

/// The shortest script so far that breaks one guarantee.
#[derive(Default)]
struct Best {
    script: Option<Script>,
    /// In how many runs the guarantee was checked, and in how many it broke.
    runs: u32,
    failures: u32,
}

impl Best {
    const SHORT_STEPS: usize = 6;
    const MOST_FAILURES: u32 = 6;

    /// Whether to stop looking. A failure that depends on lucky timing hardly shrinks, because
    /// removing any step shifts the random delays, so the search goes on after a long script.
    fn is_settled(&self) -> bool {
        let is_short = self.script.as_ref().is_some_and(|script| script.len() <= Best::SHORT_STEPS);
        is_short || self.failures == Best::MOST_FAILURES
    }
}

struct Searcher<'a> {
    simulator: Simulator,
    planner: Planner,
    allowed: Vec<String>,
    report: &'a RefCell<Report>,
}

impl<'a> Searcher<'a> {
    async fn new(
        run: Box<dyn Player>,
        planner: Planner,
        kinds: Option<Vec<String>>,
        report: &'a RefCell<Report>,
    ) -> Result<Searcher<'a>, String> {
        let workload_settings = planner(&*run)?.workload_settings;
        let simulator = Simulator::new(&*run, &workload_settings, planner).await?;
        let plan = &simulator.plan;
        let allowed = allowed_kinds(plan, kinds)?;
        let kind = |kind: &FaultKind| {
            let is_possible = !kind.episodes.is_empty();
            let is_allowed = is_possible && allowed.iter().any(|name| name == kind.name);
            Kind { name: kind.name, is_possible, is_allowed, was_tried: false }
        };
        let pasted = Pasted::of(&*run);
        let finding = |guarantee: &Guarantee| Finding {
            check: guarantee.check,
            title: guarantee.title,
            basis: Basis::of(guarantee, pasted.as_ref()),
            runs: 0,
            counterexample: None,
            offer: Offer::Unchecked,
        };
        report.replace(Report {
            setup: plan.setup.clone(),
            replaced_settings: replaced_settings(&*run, &workload_settings),
            kinds: plan.faults.iter().map(kind).collect(),
            findings: plan.guarantees.iter().map(finding).collect(),
            stage: Stage::Starting,
        });
        Ok(Searcher { simulator, planner, allowed, report })
    }

    async fn random_run(&self, simulator: &Simulator, number: u32) -> Outcome {
        let script = script::random(&simulator.plan, &self.allowed, simulator.idle.seed(), number);
        simulator.run(script).await
    }

    /// Returns the index of each broken guarantee with its script, in the order in which they were
    /// found.
    async fn find_counterexamples(&self) -> Vec<(usize, Script)> {
        let is_judged = |index: &usize| self.report.borrow().findings[*index].basis.is_judged();
        let judged = (0..self.simulator.plan.guarantees.len()).filter(is_judged);
        let mut bests: Vec<_> = judged.map(|index| (index, Best::default())).collect();
        for number in 0..RUNS {
            if bests.iter().all(|(_, best)| best.is_settled()) {
                break;
            }
            self.report.borrow_mut().stage = Stage::Searching { runs: number };
            let outcome = self.random_run(&self.simulator, number).await;
            for kind in &mut self.report.borrow_mut().kinds {
                kind.was_tried |= outcome
                    .script
                    .iter()
                    .any(|step| step.what.is_fault && step.kind == Some(kind.name));
            }
            for (index, best) in bests.iter_mut().filter(|(_, best)| !best.is_settled()) {
                self.examine(&outcome, *index, best).await;
            }
        }
        let mut found: Vec<_> =
            bests.into_iter().filter_map(|(index, best)| Some((index, best.script?))).collect();
        found.sort_by_key(|(index, _)| self.report.borrow().findings[*index].runs);
        found
    }

    /// Reports what a run says about the guarantee with this index.
    async fn examine(&self, outcome: &Outcome, index: usize, best: &mut Best) {
        let guarantee = &self.simulator.plan.guarantees[index];
        if outcome.verdict(guarantee.check).is_some() {
            best.runs += 1;
        }
        if let Some(failure) = outcome.failure(guarantee.check) {
            best.failures += 1;
            let failure = shrink::shrink(&self.simulator, guarantee.check, failure).await;
            if best.script.as_ref().is_some_and(|known| known.len() <= failure.script.len()) {
                return;
            }
            let counterexample =
                self.counterexample(guarantee, &failure, outcome.script.len()).await;
            self.report.borrow_mut().findings[index].counterexample = Some(counterexample);
            best.script = Some(failure.script);
        } else if best.script.is_some() {
            // The report keeps the number of the run that the counterexample comes from.
            return;
        }
        self.report.borrow_mut().findings[index].runs = best.runs;
    }

    /// Describes a shrunk failure for the user: a sentence for each step, and a link that shows it.
    async fn counterexample(
        &self,
        guarantee: &Guarantee,
        failure: &Failure,
        random_steps: usize,
    ) -> Counterexample {
        let last_step = failure.script.last().map_or(0, |step| step.at);
        let shown_at = failure.at.max(last_step) + guarantee.shown_after;
        let run = self.simulator.open(&failure.script, shown_at).await;
        let events = run.events();

        let mut steps = Vec::new();
        for (index, step) in failure.script.iter().enumerate() {
            // Find the first event that the step has caused. Other events may have the same time,
            // but those are also in the run without the step.
            let run_without_step = self.simulator.open(&failure.script[..index], step.at).await;
            let earlier_events = events.partition_point(|event| event.at < step.at);
            let first_caused = run_without_step.events().len().max(earlier_events);

            let caused = events.get(first_caused..).unwrap_or_default();
            let sentence = (self.simulator.plan.sentence)(&step.what, caused);
            steps.push(DescribedStep { at: step.at, what: step.what.clone(), sentence });
        }

        // The link names the picture's optional layers only if they are not the default ones.
        let mut link = revision::stamped(run.link(), run.meta().corrections.len());
        if Parts::named(run.parts(), &guarantee.parts) != run.first_parts() {
            link.parts.push((Parts::LINK_KEY.into(), guarantee.parts.join(",")));
        }
        Counterexample {
            link,
            steps,
            random_steps,
            broken_at: failure.at,
            why: failure.why.clone(),
        }
    }

    async fn find_remedies(&self, scripts: Vec<(usize, Script)>) {
        for (index, script) in scripts {
            let guarantee = &self.simulator.plan.guarantees[index];
            let mut offer = Offer::NoneFound;
            for remedy in &guarantee.remedies {
                if self.withstands(remedy, guarantee.check, &script).await {
                    offer = Offer::Remedy(remedy.clone());
                    break;
                }
            }
            self.report.borrow_mut().findings[index].offer = offer;
        }
    }

    /// Whether the check holds with the remedy's settings. A setting may escape one script by a
    /// lucky shift of timing, so it gets a whole search of its own.
    async fn withstands(&self, remedy: &Remedy, check: &str, script: &Script) -> bool {
        let Ok(simulator) =
            Simulator::new(&*self.simulator.idle, &remedy.settings, self.planner).await
        else {
            return false;
        };
        let replay = simulator.run(script.clone()).await;
        let were_all_steps_possible = replay.script == *script;
        if !were_all_steps_possible || replay.verdict(check) != Some(&Verdict::Holds) {
            return false;
        }
        // The last runs have the most faults, and refute a remedy soonest.
        for (runs, number) in (0..).zip((0..RUNS).rev()) {
            self.report.borrow_mut().stage =
                Stage::CheckingRemedy { name: remedy.name.clone(), runs };
            if self.random_run(&simulator, number).await.failure(check).is_some() {
                return false;
            }
        }
        true
    }
}

fn allowed_kinds(plan: &Plan, chosen: Option<Vec<String>>) -> Result<Vec<String>, String> {
    let Some(chosen) = chosen else {
        return Ok(plan
            .faults
            .iter()
            .filter(|kind| kind.is_default)
            .map(|kind| kind.name.into())
            .collect());
    };
    let known: Vec<_> = plan.faults.iter().map(|kind| kind.name).collect();
    match chosen.iter().find(|name| !known.contains(&name.as_str())) {
        Some(name) => {
            Err(format!("“{name}” is no kind of fault here. The kinds are {}.", listed(&known)))
        }
        None => Ok(chosen),
    }
}

/// “Label: value” for each of `settings` that differs from the user's.
fn replaced_settings(run: &dyn Player, settings: &[Assignment]) -> Vec<String> {
    let replaced = |(index, spec): (usize, &SettingSpec)| {
        let value = spec.value_in(settings).filter(|value| *value != run.setting_value(index))?;
        Some(format!("{}: {}", spec.label, spec.show(value)))
    };
    run.schema().iter().enumerate().filter_map(replaced).collect()
}
