//! The [`Record`] of what the reader has done in one interview. It is stored in the link, and the
//! report is computed from it alone. Fields that end in `_s` are seconds of real time.

use super::decisions::{DecisionKind, Pick};
use super::facts::Facts;
use super::problem::Problem;
use super::question::Question;
use super::trial::{Harm, Trial};
use crate::model::versions::{self, InterviewRules};

pub const LENGTH_S: u64 = 45 * 60;
pub const LAST_VARIANT: u32 = 9_999;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Step {
    #[default]
    Ask,
    Estimate,
    Decide,
    Build,
    Break,
    Report,
}

impl Step {
    const ALL: [Step; 6] =
        [Step::Ask, Step::Estimate, Step::Decide, Step::Build, Step::Break, Step::Report];

    pub fn all(rules: InterviewRules) -> impl Iterator<Item = Step> {
        Step::ALL.into_iter().filter(move |step| *step != Step::Decide || rules.has_decisions)
    }

    /// The steps during which the clock runs.
    pub fn timed(rules: InterviewRules) -> impl Iterator<Item = Step> {
        Step::all(rules).filter(|step| *step != Step::Report)
    }

    pub fn key(self) -> &'static str {
        match self {
            Step::Ask => "ask",
            Step::Estimate => "estimate",
            Step::Decide => "decide",
            Step::Build => "build",
            Step::Break => "break",
            Step::Report => "report",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Step::Ask => "Ask",
            Step::Estimate => "Estimate",
            Step::Decide => "Decide",
            Step::Build => "Build",
            Step::Break => "Break",
            Step::Report => "Report",
        }
    }

    /// Our suggestion for dividing the 45 minutes.
    pub fn planned_minutes(self, rules: InterviewRules) -> u64 {
        // The report is not timed.
        rules.planned_minutes.get(self as usize).copied().unwrap_or(0)
    }

    pub fn read(key: &str, rules: InterviewRules) -> Result<Step, String> {
        super::named(key, &Step::all(rules).collect::<Vec<_>>(), Step::key)
    }
}

/// How much the page has given away. What the reader does afterwards cannot count in the same way.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Seen {
    #[default]
    Nothing,
    /// The true values of the estimates.
    Estimates,
    /// All requirements, and the results of all runs.
    Report,
}

impl Seen {
    pub const ALL: [Seen; 3] = [Seen::Nothing, Seen::Estimates, Seen::Report];

    pub fn key(self) -> &'static str {
        match self {
            Seen::Nothing => "nothing",
            Seen::Estimates => "estimates",
            Seen::Report => "report",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prediction {
    pub harm: Harm,
    /// The design that it was about, if the reader has changed the design since.
    pub earlier_design: Option<String>,
    /// Whether the reader could have seen the result before.
    pub is_late: bool,
}

/// The approach that the reader chose first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Choice {
    pub pick: Pick,
    /// Whether the reader could have seen the result before.
    pub is_late: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub rules: InterviewRules,
    /// `None` while the reader chooses.
    pub problem: Option<Problem>,
    pub variant: u32,
    pub step: Step,
    pub shows_clock: bool,
    /// When the present step began, in seconds since 1970, or 0 if that is unknown.
    pub since_s: u64,
    /// The time of each step before the report, without the present visit.
    pub spent_s: [u32; 5],
    /// In their order, each with what the reader had seen by then.
    pub asked: Vec<(Question, Seen)>,
    /// The text of the estimates.
    pub sheet: String,
    pub seen: Seen,
    /// `None` until the reader has changed the design with which they start.
    pub design: Option<String>,
    pub has_changed_after_report: bool,
    /// The trial that `Step::Break` shows.
    pub trial: Trial,
    /// Whether faults happen without a prediction, as in lessons.
    pub is_demonstration: bool,
    /// For each of `Trial::ALL`.
    pub predictions: [Option<Prediction>; 4],
    /// The decision that `Step::Decide` shows.
    pub decision_kind: DecisionKind,
    /// For each of `DecisionKind::ALL`.
    pub choices: [Option<Choice>; 3],
    /// The approach that runs in place of the chosen one.
    pub trying: Option<Pick>,
}

impl Default for Record {
    fn default() -> Record {
        Record {
            rules: versions::UNSTATED,
            problem: None,
            variant: 1,
            step: Step::Ask,
            shows_clock: true,
            since_s: 0,
            spent_s: [0; 5],
            asked: Vec::new(),
            sheet: String::new(),
            seen: Seen::Nothing,
            design: None,
            has_changed_after_report: false,
            trial: Trial::Service,
            is_demonstration: false,
            predictions: Default::default(),
            decision_kind: DecisionKind::Api,
            choices: [None; 3],
            trying: None,
        }
    }
}

impl Record {
    /// A record with nothing but this one's choices of variant and clock.
    pub fn blank(&self) -> Record {
        Record { variant: self.variant, shows_clock: self.shows_clock, ..Record::default() }
    }

    pub fn facts(&self) -> Option<Facts> {
        self.problem.map(|problem| Facts::new(problem, self.variant, self.rules))
    }

    /// What the reader has seen, including what the present step shows.
    pub fn seen(&self) -> Seen {
        if self.problem.is_none() {
            return self.seen;
        }
        self.seen.max(match self.step {
            Step::Ask | Step::Estimate => Seen::Nothing,
            Step::Decide | Step::Build | Step::Break => Seen::Estimates,
            Step::Report => Seen::Report,
        })
    }

    pub fn has_handed_in(&self) -> bool {
        self.problem.is_some() && self.seen() >= Seen::Estimates
    }

    pub fn has_asked(&self, question: Question) -> bool {
        self.seen_when_asked(question).is_some()
    }

    /// What the reader had seen when they asked a question, or `None` if they have not asked it.
    pub fn seen_when_asked(&self, question: Question) -> Option<Seen> {
        self.asked.iter().find(|(asked, _)| *asked == question).map(|(_, seen)| *seen)
    }

    /// The questions so far, in the order in which they were asked.
    pub fn questions(&self) -> impl Iterator<Item = Question> {
        self.asked.iter().map(|(question, _)| *question)
    }

    pub fn ask(&mut self, question: Question) -> Result<(), String> {
        if self.has_asked(question) {
            return Ok(());
        }

        let is_decided = |decision_kind: DecisionKind| {
            decision_kind.question() == question && self.choice(decision_kind).is_some()
        };
        if DecisionKind::ALL.into_iter().any(is_decided) {
            return Err("you have decided without this answer; the step “Decide” shows it".into());
        }
        let most = Question::max_asked(self.rules);
        if self.asked.len() >= most {
            return Err(format!(
                "the interviewer has time for {most} questions; go on with what you know"
            ));
        }
        self.asked.push((question, self.seen()));
        Ok(())
    }

    /// The time of each timed step, in seconds.
    pub fn times(&self) -> impl Iterator<Item = (Step, u32)> {
        Step::timed(self.rules).map(|step| (step, self.spent_s[step as usize]))
    }

    pub fn choice(&self, decision_kind: DecisionKind) -> Option<Choice> {
        self.choices[decision_kind as usize]
    }

    /// The approach whose run the present step shows.
    pub fn shown_pick(&self) -> Option<Pick> {
        if self.step != Step::Decide {
            return None;
        }
        self.trying.or(self.choice(self.decision_kind).map(|choice| choice.pick))
    }

    /// Runs an approach to the present decision. Only the first one counts.
    pub fn pick(&mut self, pick: Pick) {
        let is_late = self.seen() == Seen::Report || self.trying.is_some();
        let first =
            self.choices[self.decision_kind as usize].get_or_insert(Choice { pick, is_late });
        self.trying = (first.pick != pick).then_some(pick);
    }

    /// Ends the present step at this moment of the reader's clock, and begins another.
    pub fn go_to(&mut self, step: Step, clock_s: u64) {
        if self.since_s > 0
            && let Some(spent) = self.spent_s.get_mut(self.step as usize)
        {
            let elapsed = u32::try_from(clock_s.saturating_sub(self.since_s)).unwrap_or(u32::MAX);
            *spent = spent.saturating_add(elapsed);
        }
        self.seen = self.seen();
        self.step = step;
        self.since_s = if step == Step::Report { 0 } else { clock_s };
    }

    pub fn total_s(&self) -> u64 {
        self.spent_s.iter().map(|spent| u64::from(*spent)).sum()
    }

    /// The moment of the reader's clock at which the time is up, if they want to see it.
    pub fn ends_s(&self) -> Option<u64> {
        (self.shows_clock && self.since_s > 0)
            .then(|| self.since_s.saturating_add(LENGTH_S).saturating_sub(self.total_s()))
    }

    pub fn prediction(&self, trial: Trial) -> Option<&Prediction> {
        self.predictions[trial as usize].as_ref()
    }

    /// The fault of a trial happens only once the reader has predicted its effect.
    pub fn has_fault(&self, trial: Trial) -> bool {
        self.prediction(trial).is_some() || self.is_demonstration
    }

    pub fn predict(&mut self, trial: Trial, harm: Harm) -> Result<(), String> {
        if self.prediction(trial).is_some() {
            return Err(
                "you have seen this run, so its prediction stays; choose another fault".into()
            );
        }
        let is_late = self.seen() == Seen::Report || self.is_demonstration;
        self.predictions[trial as usize] = Some(Prediction { harm, earlier_design: None, is_late });
        Ok(())
    }

    /// The text of the present design.
    pub fn design_text(&self) -> String {
        let start = || self.facts().map(|facts| super::reference::start(&facts));
        self.design.clone().or_else(start).unwrap_or_default()
    }

    /// Changes the design. Each prediction keeps the design that it was about.
    pub fn set_design(&mut self, text: &str) {
        let before = self.design_text();
        // Moving a part or writing a note changes only the text.
        let differs =
            |other: &str| designer::model::read(other).design != designer::model::read(text).design;
        for prediction in self.predictions.iter_mut().flatten() {
            let about = prediction.earlier_design.take().unwrap_or_else(|| before.clone());
            prediction.earlier_design = differs(&about).then_some(about);
        }
        self.has_changed_after_report |= self.seen() == Seen::Report && differs(&before);
        self.design = Some(text.into());
    }
}
