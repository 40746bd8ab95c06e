//! Decides whether a design solves a task (a [`Brief`]).
//!
//! The design runs under the task's load and faults, and must meet every goal. It can still fail
//! if it meets them by a trick, such as refusing all writes. Each function that “objects” below
//! detects one such trick, and returns a sentence for the reader.

use super::analyses::{
    Analysis, Outcome, Trial, Trials, awaits_failover, keeps_failing, with_crash,
};
use super::brief::Brief;
use super::choices::{Commit, Durable};
use super::design::{Design, Goal, Metric, Op, Trouble};
use super::kinds::Kind;
use super::options::Key;
use super::report::{GoalResult, Symptom, share};
use super::units::{Unit, WHOLE};
use derive_where::derive_where;

/// If more than this share of the requests fail for good, that is an outage.
const GRAVE_ERRORS: u64 = WHOLE / 100;

#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Verdict {
    /// Why the design was not run, or why it fails although it meets every goal.
    #[derive_where(skip)]
    pub objections: Vec<String>,
    /// The run under the brief, one without autoscaling if it has any, and one for each crash if
    /// the brief asks.
    pub runs: Vec<Outcome>,
    /// Each goal with its worst result in any run.
    pub goals: Vec<GoalResult>,
    pub passes: bool,
}

/// Objects to a run that stays within its goal for errors by giving up on the reads or the writes.
fn neglect(run: &Outcome) -> Option<String> {
    /// Among fewer requests, chance decides.
    const MIN_REQUESTS: u64 = 200;

    // Failed requests are not counted by operation, so the number of writes is estimated.
    let figures = &run.figures;
    let write_rate: u64 =
        run.design.parts.iter().map(|part| part.get(Key::Rate) * part.get(Key::Writes)).sum();
    let sent_writes = figures.requests() * (write_rate / run.design.rate().max(1)) / WHOLE;
    let sent_reads = figures.requests() - sent_writes;
    let overall_success = share(figures.reads + figures.writes, figures.requests());

    for (op, sent, done) in
        [(Op::Read, sent_reads, figures.reads), (Op::Write, sent_writes, figures.writes)]
    {
        let success = share(done, sent);
        if sent >= MIN_REQUESTS && success < overall_success * 2 / 3 {
            let succeeded = Unit::Share.show(success);
            let requests = op.plural();
            return Some(format!(
                "The goals are met, but only about {succeeded} of the {requests} succeed. Serve \
                 the {requests} too."
            ));
        }
    }
    None
}

/// Objects to confirming writes that nothing keeps, although no machine crashes.
fn drops_writes(run: &Outcome) -> Option<String> {
    let has_crash = run
        .design
        .faults
        .iter()
        .any(|fault| matches!(fault.trouble, Trouble::Crash(_) | Trouble::Cut(_)));
    (!has_crash && run.figures.lost > 0)
        .then(|| "Some confirmed writes reach no part that keeps them.".into())
}

/// Objects to spending the errors that are allowed for a fault on ordinary times.
fn never_recovers(run: &Outcome) -> Option<String> {
    (run.last_errors > GRAVE_ERRORS).then(|| {
        let errors = Unit::Share.show(run.last_errors);
        format!(
            "{errors} of the requests still fail at the end of the run. Errors are allowed only \
             for a short time."
        )
    })
}

/// Objects to a crash whose errors stay within the goal only because the run ends. `baseline` has
/// no such crash.
fn stays_broken(run: &Outcome, baseline: &Outcome) -> Option<String> {
    let index = run.design.find(&run.design.faults.last()?.trouble.target()?.name)?;
    let part = &run.design.parts[index];
    let loses_keys = part.kind == Kind::Database && part.get(Key::Replicas) == 0;
    let is_grave = loses_keys || run.last_errors > baseline.last_errors + GRAVE_ERRORS;
    (is_grave && keeps_failing(run, baseline) && !awaits_failover(&run.design, index)).then(|| {
        let name = &part.name;
        let errors = Unit::Share.show(run.last_errors);
        let overloaded =
            run.bottleneck.as_ref().filter(|bottleneck| bottleneck.symptom == Symptom::Overloaded);
        let advice = overloaded.map_or("Let another take over.", |bottleneck| &bottleneck.sentence);
        format!(
            "After a machine of “{name}” crashes, {errors} of the requests go on failing. {advice}"
        )
    })
}

/// Objects to a run that must lose no write, and has lost none only by luck.
fn risks_writes(run: &Outcome) -> Option<String> {
    let design = &run.design;
    if !design.goals.contains(&Goal { metric: Metric::Lost, most: 0 }) {
        return None;
    }
    let crashes = |part: usize| {
        design.faults.iter().any(|fault| match &fault.trouble {
            Trouble::Crash(target) => design.hits(target, part, 0),
            _ => false,
        })
    };
    design.parts.iter().enumerate().find_map(|(index, part)| {
        let cure = match part.kind {
            Kind::Queue if part.chosen::<Durable>() == Durable::Off => "Make it durable",
            Kind::Database if crashes(index) && part.chosen::<Commit>() == Commit::Local => {
                "Give it sync replication"
            }
            _ => return None,
        };
        Some(format!("This run has lost no write, but a crash of “{}” can. {cure}.", part.name))
    })
}

/// Objects to autoscaling that may order more machines than the goal allows.
fn outgrows_budget(run: &Outcome) -> Option<String> {
    let budget = run.design.goals.iter().find(|goal| goal.metric == Metric::Machines)?.most;
    let most = run.design.max_machines();
    (most > budget).then(|| {
        format!("Autoscaling may go up to {most} machines in all, and the budget is {budget}.")
    })
}

/// Objects to a copy of an outside service, which would do the same work again or double its
/// capacity for nothing.
fn invents_partner(run: &Outcome) -> Option<String> {
    let second = run.design.parts.iter().filter(|part| part.kind == Kind::Outside).nth(1)?;
    Some(format!("The task has no second outside service. Remove “{}”.", second.name))
}

/// Why runs that meet every goal do not pass.
fn objection(runs: &[Outcome]) -> Option<String> {
    let (baseline, others) = runs.split_first()?;
    neglect(baseline)
        .or_else(|| never_recovers(baseline))
        .or_else(|| {
            others.iter().find_map(|run| stays_broken(run, baseline).or_else(|| neglect(run)))
        })
        .or_else(|| drops_writes(baseline))
        .or_else(|| runs.iter().find_map(risks_writes))
        .or_else(|| outgrows_budget(baseline))
        .or_else(|| invents_partner(baseline))
}

/// Autoscaling makes a run longer, which would thin out the errors of a fault.
fn without_autoscaling(design: &Design) -> Design {
    let mut design = design.clone();
    for part in &mut design.parts {
        part.options.retain(|(key, _)| *key != Key::GrowTo);
    }
    design
}

/// Judges a design against a brief.
#[derive(Clone)]
pub struct Judge {
    objections: Vec<String>,
    trials: Trials,
}

impl Judge {
    pub fn new(design: &Design, brief: &Brief, seed: u64) -> Judge {
        let objections = brief.objections(design);
        let design = brief.impose(design);
        let mut trials = Vec::new();
        if objections.is_empty() {
            trials.push(Trial::settling(&design, seed));
            let fixed = without_autoscaling(&design);
            if fixed.length() < design.length() {
                trials.push(Trial::settling(&fixed, seed));
            }
            for (index, part) in design.parts.iter().enumerate() {
                if brief.survives_any_crash && part.kind.has_machines() {
                    trials.push(Trial::settling(&with_crash(&fixed, index), seed));
                }
            }
        }
        Judge { objections, trials: Trials(trials) }
    }

    /// `None` until it is finished.
    pub fn verdict(&self) -> Option<Verdict> {
        let runs: Vec<Outcome> =
            self.trials.0.iter().map(|trial| trial.outcome().cloned()).collect::<Option<_>>()?;
        let results = || runs.iter().flat_map(|run| &run.goals);
        let worst = |metric| {
            results()
                .filter(|result| result.goal.metric == metric)
                .max_by_key(|result| (!result.is_met, result.value))
                .copied()
        };
        let asked = runs.first().map_or(Vec::new(), |run| run.design.goals_or_usual());
        let goals: Vec<_> = asked
            .iter()
            .map(|goal| goal.metric)
            .chain([Metric::Growth])
            .filter_map(worst)
            .collect();
        let mut objections = self.objections.clone();
        let meets_goals = goals.iter().all(|goal| goal.is_met);
        if meets_goals {
            objections.extend(objection(&runs));
        }
        Some(Verdict { passes: meets_goals && objections.is_empty(), objections, runs, goals })
    }
}

impl Analysis for Judge {
    fn step(&mut self) -> bool {
        self.trials.step()
    }

    fn progress(&self) -> f64 {
        self.trials.progress()
    }
}
