//! The [`Report`] on an interview: which questions were asked, how good the estimates were, and
//! whether the decisions, the design and the predictions held. It is computed from the record, by
//! running each design that the record contains.

use super::decisions::{DecisionKind, Verdict};
use super::estimates::{self, Estimate, Grade, Quantity};
use super::facts::{Facts, needs};
use super::goals::{Finding, Goal, Runs};
use super::question::Question;
use super::record::{Choice, Prediction, Record, Seen};
use super::trial::{self, Outcome, Trial};
use crate::model::versions::InterviewRules;
use designer::model::Standing;

/// The report's list of what it cannot judge.
pub fn not_judged(rules: InterviewRules) -> [&'static str; 5] {
    let [choices, bytes] = if rules.has_decisions {
        [
            "Other APIs and keys than those offered, and security, monitoring and cost in money.",
            "Whether the storage fits. Your design carries bytes only in the problem “Video”.",
        ]
    } else {
        [
            "Your API, data model and keys, and security, monitoring and cost in money.",
            "Whether the storage and the bandwidth fit: the runs count requests, not bytes.",
        ]
    };
    [
        "How you explain, listen and weigh alternatives aloud, which is much of a real interview.",
        choices,
        bytes,
        "Other faults than these three. No load balancer, cache or queue was crashed.",
        "Help that you had. Undo, an earlier attempt and an edited link leave no trace.",
    ]
}

#[derive(Clone, Debug)]
pub struct Report {
    /// The useful questions that were asked before the report was first seen, each with what had
    /// been seen by then.
    pub asked: Vec<(Question, Seen)>,
    pub missed: Vec<Question>,
    pub of_little_use: Vec<Question>,
    pub estimates: [Estimate; 4],
    /// Empty if the interview has no step “Decide”.
    pub decisions: Vec<DecisionResult>,
    pub trials: [TrialResult; 4],
    /// Why the final design could not be run.
    pub objections: Vec<String>,
    pub findings: Vec<Finding>,
    /// Those of the final design, if it can be run.
    pub runs: Option<Runs>,
}

/// A run with a fault, and the reader's prediction for it.
#[derive(Clone, Debug)]
pub struct TrialResult {
    pub trial: Trial,
    pub prediction: Option<Prediction>,
    /// The run of the design that the prediction was about; without a prediction, that of the final
    /// design.
    pub watched: Option<Outcome>,
    /// The run of the final design.
    pub last: Option<Outcome>,
}

impl TrialResult {
    /// `runs` are those of the final design, if it can be run.
    fn new(record: &Record, facts: &Facts, runs: Option<&Runs>, trial: Trial) -> TrialResult {
        let prediction = record.prediction(trial).cloned();
        let last = runs.map(|runs| runs.of(Some(trial)).clone());
        let earlier_design =
            prediction.as_ref().and_then(|prediction| prediction.earlier_design.as_ref());
        let watched = match earlier_design {
            None => last.clone(),
            Some(design) if trial::objections(facts, design).is_empty() => {
                Some(trial::run(facts, design, Some(trial)))
            }
            Some(_) => None,
        };
        TrialResult { trial, prediction, watched, last }
    }
    /// `None` if there is no prediction that counts.
    pub fn was_right(&self) -> Option<bool> {
        let prediction = self.prediction.as_ref().filter(|prediction| !prediction.is_late)?;
        Some(prediction.harm.fits(&self.watched.as_ref()?.figures))
    }
}

#[derive(Clone, Debug)]
pub struct DecisionResult {
    pub decision_kind: DecisionKind,
    pub chosen: Option<(Choice, Verdict)>,
}

impl DecisionResult {
    /// `None` if there is no choice that counts.
    pub fn works(&self) -> Option<bool> {
        self.chosen
            .as_ref()
            .filter(|(choice, _)| !choice.is_late)
            .map(|(_, verdict)| verdict.works())
    }
}

impl Report {
    pub fn new(record: &Record, facts: &Facts) -> Report {
        let text = record.design_text();
        let objections = trial::objections(facts, &text);
        let runs = objections.is_empty().then(|| Runs {
            peak: trial::run(facts, &text, None),
            trials: Trial::ALL.map(|trial| trial::run(facts, &text, Some(trial))),
        });
        let trials = Trial::ALL.map(|trial| TrialResult::new(record, facts, runs.as_ref(), trial));
        let finding = |goal: Goal| match &runs {
            Some(runs) => goal.judge(facts, runs),
            None if goal == Goal::Job => Finding {
                goal,
                standing: Some(Standing::Misses),
                measured: objections.join(" "),
                trial: None,
            },
            None => Finding { goal, standing: None, measured: "not run".into(), trial: None },
        };
        let findings = Goal::all(facts).into_iter().map(finding).collect();
        let counts = |(question, seen): &(Question, Seen)| {
            question.theme().is_some() && *seen < Seen::Report
        };
        let asked: Vec<_> = record.asked.iter().copied().filter(counts).collect();
        let is_missed = |question: &Question| asked.iter().all(|(other, _)| other != question);
        let missed = Question::useful(facts.rules).filter(is_missed).collect();
        let of_little_use =
            record.questions().filter(|question| question.theme().is_none()).collect();

        let decide = |decision_kind: DecisionKind| DecisionResult {
            decision_kind,
            chosen: record
                .choice(decision_kind)
                .map(|choice| (choice, decision_kind.judge(facts, choice.pick))),
        };
        let decisions = if facts.rules.has_decisions {
            DecisionKind::ALL.map(decide).into()
        } else {
            Vec::new()
        };

        Report {
            decisions,
            missed,
            asked,
            of_little_use,
            estimates: estimates::judge(&record.sheet, facts),
            trials,
            objections,
            findings,
            runs,
        }
    }

    pub fn good_estimates(&self) -> usize {
        self.estimates.iter().filter(|estimate| estimate.grade() == Grade::Good).count()
    }

    pub fn right_predictions(&self) -> usize {
        self.trials.iter().filter(|result| result.was_right() == Some(true)).count()
    }

    fn goals_that(&self, standing: Standing) -> usize {
        self.findings.iter().filter(|finding| finding.standing == Some(standing)).count()
    }

    /// A goal that is too close to call does not count against the reader.
    pub fn goals_met(&self) -> usize {
        self.goals_that(Standing::Meets) + self.goals_that(Standing::TooClose)
    }

    /// Whether the reader has never asked for a goal.
    pub fn is_unasked(&self, goal: Goal) -> bool {
        goal.question().is_some_and(|question| self.missed.contains(&question))
    }

    /// Whether the reader knew all factors of a quantity when they estimated it.
    pub fn could_calculate(&self, quantity: Quantity) -> bool {
        needs(quantity).iter().all(|question| self.asked.contains(&(*question, Seen::Nothing)))
    }

    /// The scores of questions, estimates, goals and predictions, such as “9 of 12”.
    pub fn scores(&self) -> [String; 4] {
        [
            (self.asked.len(), self.asked.len() + self.missed.len()),
            (self.good_estimates(), self.estimates.len()),
            (self.goals_met(), self.findings.len()),
            (self.right_predictions(), self.trials.len()),
        ]
        .map(|(some, all)| format!("{some} of {all}"))
    }

    pub fn summary(&self) -> String {
        let [asked, estimates, goals, predictions] = self.scores();
        let working = self.decisions.iter().filter(|result| result.works() == Some(true)).count();
        let decisions = match self.decisions.len() {
            0 => String::new(),
            all => format!(" Decisions that work: {working} of {all}."),
        };
        let close = match self.goals_that(Standing::TooClose) {
            0 => String::new(),
            close => format!(" ({close} too close to call)"),
        };
        format!(
            "Useful questions asked: {asked}. Good estimates: {estimates}.{decisions} Goals met: \
             {goals}{close}. Right predictions: {predictions}."
        )
    }
}

/// A duration in words: “40 s”, “12 min 5 s”, “3 h 20 min”.
pub fn time_taken(seconds: u64) -> String {
    let hours = seconds / 3_600;
    let minutes = seconds / 60 % 60;
    let rest = seconds % 60;
    match (hours, minutes, rest) {
        (0, 0, _) => format!("{rest} s"),
        (0, _, 0) => format!("{minutes} min"),
        (0, ..) => format!("{minutes} min {rest} s"),
        _ => format!("{hours} h {minutes} min"),
    }
}
