//! The three design decisions of each problem: its API, its keys, and a deep dive.
//!
//! A [`Decision`] offers three [`Approach`]es. Which of them work depends on one answer of the
//! interviewer, of which there are two [`Case`]s. No approach is marked as the right one: the
//! picked one is inserted into a small design (the [`Rig`]), and the run of that design judges it.
//!
//! Stored interviews refer to cases and approaches by their positions, so their order and numbers
//! must not change.

mod chat;
mod feed;
mod mishap;
mod notifications;
mod payments;
mod photos;
mod rides;
mod shortener;
mod tickets;
mod video;

pub use mishap::Mishap;

use super::facts::Facts;
use super::problem::Problem;
use super::question::Question;
use designer::model::{self, Engine, GoalResult, Metric, Standing};

/// All variants share it, so that chance never decides between two readers who chose alike.
pub const SEED: u64 = 1;

/// Which of a problem's three decisions is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DecisionKind {
    Api,
    Keys,
    Dive,
}

impl DecisionKind {
    pub const ALL: [DecisionKind; 3] = [DecisionKind::Api, DecisionKind::Keys, DecisionKind::Dive];

    pub fn key(self) -> &'static str {
        self.question().key()
    }

    pub fn read(key: &str) -> Result<DecisionKind, String> {
        super::named(key, &DecisionKind::ALL, DecisionKind::key)
    }

    pub fn title(self) -> &'static str {
        match self {
            DecisionKind::Api => "API",
            DecisionKind::Keys => "Keys",
            DecisionKind::Dive => "Deep dive",
        }
    }

    /// The question on whose answer it depends.
    pub fn question(self) -> Question {
        match self {
            DecisionKind::Api => Question::Api,
            DecisionKind::Keys => Question::Keys,
            DecisionKind::Dive => Question::Dive,
        }
    }

    pub fn decision(self, problem: Problem) -> &'static Decision {
        &content_of(problem).decisions[self as usize]
    }

    /// The answer that the interviewer gives in this variant.
    pub fn case(self, facts: &Facts) -> &'static Case {
        &self.decision(facts.problem).cases[facts.cases[self as usize]]
    }

    pub fn approach(self, problem: Problem, pick: Pick) -> &'static Approach {
        &self.decision(problem).approaches[pick as usize]
    }

    /// The text of the design that tries an approach.
    pub fn design(self, facts: &Facts, pick: Pick) -> String {
        let mut text = self
            .decision(facts.problem)
            .rig
            .text
            .replace("{}", self.approach(facts.problem, pick).text);
        let values = ["$1", "$2"].into_iter().zip(self.case(facts).values.iter().copied());
        for (short, long) in values.chain(SHORTHANDS) {
            text = text.replace(short, long);
        }
        format!("design 2\n{}\ngoal errors <= 1%\n", text.trim_end())
    }

    /// The verdict on the very run that the reader watches.
    pub fn judge(self, facts: &Facts, pick: Pick) -> Verdict {
        let design = model::read(&self.design(facts, pick)).design;
        let mut engine = Engine::new(&design, SEED);
        engine.advance(design.length());
        Verdict::of(&engine, facts.problem)
    }
}

/// One of a decision's approaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pick {
    A,
    B,
    C,
}

impl Pick {
    pub const ALL: [Pick; 3] = [Pick::A, Pick::B, Pick::C];

    pub fn key(self) -> &'static str {
        ["a", "b", "c"][self as usize]
    }

    pub fn read(key: &str) -> Result<Pick, String> {
        super::named(key, &Pick::ALL, Pick::key)
    }
}

/// Whether the run of an approach has met its goals.
#[derive(Clone, Debug)]
pub struct Verdict {
    missed: Vec<GoalResult>,
    /// The kind of request that fails most, to which the goal for errors applies.
    worst_clients: String,
    mishap: Option<Mishap>,
}

impl Verdict {
    pub fn of(engine: &Engine, problem: Problem) -> Verdict {
        let design = engine.design();
        let worst =
            design.clients().max_by_key(|clients| engine.totals_of(*clients).get(Metric::Errors));
        Verdict {
            missed: engine
                .goals()
                .into_iter()
                .filter(|goal| goal.standing() == Standing::Misses)
                .collect(),
            worst_clients: worst
                .map(|clients| design.parts[clients].name.clone())
                .unwrap_or_default(),
            mishap: Mishap::of(problem, design),
        }
    }

    pub fn works(&self) -> bool {
        self.missed.is_empty()
    }

    /// The first goal that is missed, in a few words.
    pub fn headline(&self) -> String {
        self.missed.first().map_or("It meets its goals".into(), |result| self.describe(result))
    }

    fn describe(&self, missed: &GoalResult) -> String {
        let metric = missed.goal.metric;
        let value = metric.unit().show(missed.value);
        match (metric, self.mishap) {
            (Metric::Growth, _) => "Work keeps piling up".into(),
            (Metric::Errors, _) => format!("Errors for “{}”: {value}", self.worst_clients),
            (_, Some(mishap)) if mishap.metric == metric => format!("{}: {value}", mishap.label),
            _ => missed.describe(),
        }
    }

    pub fn sentence(&self) -> String {
        let missed: Vec<_> = self.missed.iter().map(|result| self.describe(result)).collect();
        let text = if self.works() { self.headline() } else { missed.join(". ") };
        text + "."
    }
}

/// What is specific to one problem.
pub struct ProblemContent {
    /// For each of `DecisionKind::ALL`.
    decisions: [Decision; 3],
    /// Questions that sound specific, but fix no requirement.
    pub asides: [&'static str; 2],
}

pub fn content_of(problem: Problem) -> &'static ProblemContent {
    match problem {
        Problem::Shortener => &shortener::CONTENT,
        Problem::Feed => &feed::CONTENT,
        Problem::Chat => &chat::CONTENT,
        Problem::Notifications => &notifications::CONTENT,
        Problem::Photos => &photos::CONTENT,
        Problem::Tickets => &tickets::CONTENT,
        Problem::Payments => &payments::CONTENT,
        Problem::Rides => &rides::CONTENT,
        Problem::Video => &video::CONTENT,
    }
}

pub struct Decision {
    pub title: &'static str,
    /// What the reader is told without asking.
    pub given: &'static str,
    pub rig: Rig,
    pub question: &'static str,
    /// The words under a case's note on the whiteboard.
    pub note_label: &'static str,
    pub cases: [Case; 2],
    pub approaches: [Approach; 3],
    /// What the runs teach, in either case.
    pub moral: &'static str,
}

/// The small system in which the approaches are tried.
pub struct Rig {
    /// What the reader is told about it.
    pub words: &'static str,
    /// A design with `SHORTHANDS`, in which `{}` stands for the text of an approach.
    text: &'static str,
}

/// One answer that the interviewer may give.
pub struct Case {
    pub answer: &'static str,
    /// The answer in a few words, for the whiteboard.
    pub note: &'static str,
    /// They replace `$1` and `$2` in the design.
    values: &'static [&'static str],
}

pub struct Approach {
    pub name: &'static str,
    pub words: &'static str,
    /// The piece of a design that replaces `{}` in the rig.
    text: &'static str,
}

/// Abbreviations in the texts of rigs and approaches, with what they stand for.
const SHORTHANDS: [(&str, &str); 3] = [
    ("; ", "\n"),
    ("readers", "clients writes=0% skew=0"),
    ("writers", "clients writes=100% skew=0"),
];

const ONE_DATABASE: Rig = Rig {
    words: "The database does 250 writes or 500 reads a second.",
    text: "{}; app: service work=0.5ms threads=0 -> db; db: database slots=2",
};

/// Requests that all go to one shard have `keys=1`, and those that ask every shard have `effort=4`.
const FOUR_SHARDS: Rig = Rig {
    words: "There are four shards, and each does 250 writes or 500 reads a second.",
    text: "{}; app: service work=0.5ms threads=0 -> db; db: database shards=4 slots=2",
};
