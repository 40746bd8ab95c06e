//! One step of an interview in simulated time, and the events that become its captions.
//!
//! A new [`World`] is built from the record whenever the reader changes that. Depending on the
//! step, it has a run of a design, a report, or neither.

use crate::import::Data;
use crate::model::estimates::{self, Estimate, Grade, Quantity};
use crate::model::facts::Facts;
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{Record, Step};
use crate::model::report::Report;
use crate::run::Run;
use crate::settings::{Action, Settings};
use crate::subjects::SubjectKind;
use designer::workbench;
use draw::scene::Subject;
use explainer::{Event, Simulation, Tone};
use sim::{MS, Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How long an answer takes to reach its place in the picture.
pub const ANSWER_TIME: Micros = 700 * MS;
/// While the reader chooses, each problem is presented for this long.
const TURN: Micros = 5 * SECOND;
const LAST_TURN: Micros = 12 * TURN;

#[derive(Clone)]
pub struct World {
    pub record: Rc<Record>,
    /// `None` while the reader chooses a problem.
    pub facts: Option<Facts>,
    /// Empty while the reader chooses a problem.
    pub estimates: Rc<[Estimate]>,
    /// Only in the steps that show a design.
    pub run: Option<Run>,
    /// While the reader builds: the same run at its end.
    pub ended: Option<Rc<workbench::Run>>,
    /// Only in the last step.
    pub report: Option<Rc<Report>>,
    /// The problem whose card is highlighted while the reader chooses.
    pub spotlight: Problem,
    /// When the spotlight moves on to the next problem.
    next_turn: Micros,
    /// The latest question of this run, and when it was asked.
    pub arriving: Option<(Question, Micros)>,
    pub handed_in_at: Option<Micros>,
    /// The captions, unless a design runs, which has its own.
    events: Vec<Event>,
    /// Once the run of a decision is over: its events, with the verdict in place of the last
    /// second's summary.
    concluded: Option<Rc<[Event]>>,
}

/// The other fields follow from the record.
impl Hash for World {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.record, &self.run, self.spotlight, self.next_turn, self.arriving, self.handed_in_at)
            .hash(hasher);
        self.events.hash(hasher);
    }
}

pub fn problem_subject(problem: Problem) -> Subject {
    SubjectKind::Problem.subject(problem as u32 + 1)
}

pub fn question_subject(question: Question) -> Subject {
    SubjectKind::Answer.subject(question as u32 + 1)
}

pub fn quantity_subject(quantity: Quantity) -> Subject {
    SubjectKind::Estimate.subject(quantity as u32 + 1)
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(_settings: &Settings, _seed: u64, data: &Data) -> World {
        World::of(&data.record, data.record.facts())
    }

    fn advance(&mut self, to: Micros) {
        while self.facts.is_none() && self.next_turn <= to && self.next_turn < LAST_TURN {
            self.turn(self.next_turn);
        }
        if let Some(run) = &mut self.run {
            run.advance(to);
        }
        if self.concluded.is_none() {
            self.concluded = self.events_with_verdict();
        }
    }

    fn settled(&self) -> Micros {
        let last_event = self.events.last().map_or(0, |event| event.at);
        match (&self.run, self.step()) {
            (Some(run), _) => run.live.settled(),
            (None, None) => LAST_TURN.max(last_event),
            (None, Some(_)) => last_event + ANSWER_TIME,
        }
    }

    fn events(&self) -> &[Event] {
        match (&self.concluded, &self.run) {
            (Some(events), _) => events,
            (None, Some(run)) => run.live.events(),
            (None, None) => &self.events,
        }
    }

    fn played_until(&self) -> Option<Micros> {
        self.run.as_ref().map_or(Some(self.settled()), |run| run.live.played_until())
    }
}

impl World {
    pub fn of(record: &Record, facts: Option<Facts>) -> World {
        let mut run = None;
        let mut ended = None;
        let mut report = None;
        if let Some(facts) = &facts {
            match record.step {
                Step::Ask | Step::Estimate => {}
                Step::Decide => {
                    run = record.shown_pick().map(|pick| Run::of_approach(record, facts, pick))
                }
                Step::Build => {
                    let start = Run::new(record, facts);
                    let mut finished = start.clone();
                    finished.advance(finished.live.end());
                    run = Some(start);
                    ended = Some(Rc::new(finished.live));
                }
                Step::Break => run = Some(Run::new(record, facts)),
                Step::Report => report = Some(Rc::new(Report::new(record, facts))),
            }
        }
        let mut world = World {
            record: Rc::new(record.clone()),
            estimates: facts
                .iter()
                .flat_map(|facts| estimates::judge(&record.sheet, facts))
                .collect(),
            run,
            ended,
            report,
            facts,
            spotlight: Problem::Shortener,
            next_turn: TURN,
            arriving: None,
            handed_in_at: None,
            events: Vec::new(),
            concluded: None,
        };
        world.add_caption(0);
        world
    }

    /// `None` while the reader chooses a problem.
    pub fn step(&self) -> Option<Step> {
        self.facts.as_ref().map(|_| self.record.step)
    }

    /// The question that the speech bubbles show, in the step “Ask”.
    pub fn latest_question(&self) -> Option<Question> {
        if self.record.step != Step::Ask {
            return None;
        }
        match self.arriving {
            Some((question, _)) => Some(question),
            None => self.record.questions().last(),
        }
    }

    /// Moves the spotlight to the next problem.
    pub fn turn(&mut self, at: Micros) {
        self.spotlight = Problem::ALL[(self.spotlight as usize + 1) % Problem::ALL.len()];
        self.next_turn = at + TURN;
        self.add_caption(at);
    }

    /// Adds a caption that describes the present state.
    pub fn add_caption(&mut self, at: Micros) {
        let (head, text) = self.caption();
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: None });
    }

    /// The events of a decision's finished run, ending with its verdict. `None` unless the reader
    /// has made a choice, because the moral would give a lesson's task away.
    fn events_with_verdict(&self) -> Option<Rc<[Event]>> {
        let has_chosen = self.record.choice(self.record.decision_kind).is_some();
        if self.record.step != Step::Decide || !has_chosen {
            return None;
        }
        let (run, facts) = self.run.as_ref().zip(self.facts.as_ref())?;
        let verdict = run.verdict(facts)?;
        let last = Event {
            at: run.live.end(),
            head: verdict.headline(),
            text: self.record.decision_kind.decision(facts.problem).moral.into(),
            tone: if verdict.works() { Tone::Plain } else { Tone::Bad },
            subject: None,
        };
        let (_, earlier) = run.live.events().split_last()?;
        Some(earlier.iter().cloned().chain([last]).collect())
    }

    fn verdict_on_estimates(&self) -> String {
        let mut given = self.estimates.iter().filter(|estimate| estimate.grade() != Grade::Missing);
        if let (Some(only), None) = (given.next(), given.next()) {
            return format!("{}: {}", only.quantity.label(), only.verdict());
        }
        let good = self.estimates.iter().filter(|estimate| estimate.grade() == Grade::Good).count();
        format!("Good estimates: {good} of {}", self.estimates.len())
    }

    /// The heading and the text of the present state's caption.
    fn caption(&self) -> (String, String) {
        let profile = self.record.problem.unwrap_or(self.spotlight).profile();
        let introduction = || (profile.title.into(), profile.prompt.into());
        if let Some(report) = &self.report {
            return ("Your report".into(), report.summary());
        }
        let Some(facts) = &self.facts else { return introduction() };
        if let Some(question) = self.latest_question() {
            let exchange =
                format!("{} “{}”", question.words(facts.problem), question.answer(facts));
            return ("The interviewer answers".into(), exchange);
        }

        match self.record.step {
            Step::Estimate if self.record.has_handed_in() => {
                let text =
                    "An estimate is good within a factor of 3 to each side of the true value.";
                (self.verdict_on_estimates(), text.into())
            }
            Step::Estimate => {
                let text = "Each tick on a scale is ten times the one before. The true values \
                            appear when you hand in.";
                ("You estimate".into(), text.into())
            }
            Step::Decide => {
                let decision = self.record.decision_kind.decision(facts.problem);
                (decision.title.into(), decision.given.into())
            }
            _ => introduction(),
        }
    }
}
