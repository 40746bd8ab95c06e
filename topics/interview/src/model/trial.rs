//! Runs the reader's design: at the peak load, and in four *trials*, which are three faults and a
//! tenfold load. It also sets the load and the hardware of each problem, as a `Brief` of the crate
//! `designer`.

use super::facts::Facts;
use super::goals;
use super::problem::Problem;
use designer::model::choices::{Commit, Guard, Idempotent};
use designer::model::{
    self, Brief, Engine, Fault, Figures, GoalResult, Health, Key, Kind, Metric, Need, Op, Target,
    Trouble, Unit, WHOLE,
};
use sim::{Micros, SECOND};

pub const FAULT_AT: Micros = 2 * SECOND;
/// The share of the requests that may fail without any fault, in millionths.
pub const USUAL_ERRORS: u64 = WHOLE / 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trial {
    Service,
    Database,
    /// The fault that is typical of the problem.
    Special,
    Tenfold,
}

impl Trial {
    pub const ALL: [Trial; 4] = [Trial::Service, Trial::Database, Trial::Special, Trial::Tenfold];
    /// The trials in which the goals must hold. Nobody has asked for a design that carries ten
    /// times the peak.
    pub const FAULTS: [Trial; 3] = [Trial::Service, Trial::Database, Trial::Special];

    pub fn key(self) -> &'static str {
        match self {
            Trial::Service => "service",
            Trial::Database => "database",
            Trial::Special => "special",
            Trial::Tenfold => "tenfold",
        }
    }

    pub fn read(key: &str) -> Result<Trial, String> {
        super::named(key, &Trial::ALL, Trial::key)
    }

    pub fn name(self, problem: Problem) -> &'static str {
        let (name, _) = self.words(problem);
        name
    }

    /// Its name, and what happens.
    pub fn words(self, problem: Problem) -> (&'static str, &'static str) {
        match (self, problem) {
            (Trial::Service, _) => {
                ("Server crash", "One machine of each service crashes, and stays down.")
            }
            (Trial::Database, _) => {
                ("Database crash", "The first primary of each database crashes, and stays down.")
            }
            (Trial::Tenfold, _) => {
                ("Tenfold load", "The load rises to ten times the peak, and stays there.")
            }
            (_, Problem::Shortener) => {
                ("Empty cache", "Every cache of your design loses all its keys.")
            }
            (_, Problem::Feed) => ("Hot post", "One celebrity’s post draws half of all requests."),
            (_, Problem::Chat) => {
                ("Slow database", "The database takes three times as long, for 2 s.")
            }
            (_, Problem::Notifications) => {
                ("Provider down", "The outside provider is down for 3 s.")
            }
            (_, Problem::Photos) => ("Empty CDN", "Every CDN of your design loses all its copies."),
            (_, Problem::Tickets) => ("Hot concert", "One concert draws half of all requests."),
            (_, Problem::Payments) => {
                ("Slow bank", "The bank takes five times as long, for 2 s. Users retry after 1 s.")
            }
            (_, Problem::Rides) => ("Sudden rain", "The load rises by half, for 3 s."),
            (_, Problem::Video) => {
                ("Encoder crash", "One machine of the workers crashes, and stays down.")
            }
        }
    }

    /// The fault of this trial. Its target is a kind of part, so that it fits any design.
    fn fault(self, problem: Problem) -> Fault {
        let all = |kind: Kind| Target { name: kind.word().into(), machine: None };
        let first = |kind: Kind| Target { machine: Some(0), ..all(kind) };
        let (trouble, lasts) = match (self, problem) {
            (Trial::Service, _) => (Trouble::Crash(first(Kind::Service)), None),
            (Trial::Database, _) => (Trouble::Crash(first(Kind::Database)), None),
            (Trial::Tenfold, _) => (Trouble::Load(10 * WHOLE), None),
            (_, Problem::Shortener) => (Trouble::Empty(all(Kind::Cache)), None),
            (_, Problem::Feed | Problem::Tickets) => (Trouble::Hot(WHOLE / 2), None),
            (_, Problem::Chat) => (Trouble::Slow(all(Kind::Database), 3 * WHOLE), Some(2 * SECOND)),
            (_, Problem::Notifications) => (Trouble::Crash(all(Kind::Outside)), Some(3 * SECOND)),
            (_, Problem::Photos) => (Trouble::Empty(all(Kind::Cdn)), None),
            (_, Problem::Payments) => {
                (Trouble::Slow(all(Kind::Outside), 5 * WHOLE), Some(2 * SECOND))
            }
            (_, Problem::Rides) => (Trouble::Load(3 * WHOLE / 2), Some(3 * SECOND)),
            (_, Problem::Video) => (Trouble::Crash(first(Kind::Workers)), None),
        };
        Fault { at: FAULT_AT, trouble, lasts }
    }
}

/// What a reader predicts: the share of a whole run's requests that fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Harm {
    Few,
    Some,
    Most,
}

impl Harm {
    pub const ALL: [Harm; 3] = [Harm::Few, Harm::Some, Harm::Most];
    /// Where `Some` and `Most` begin, in millionths.
    pub const BORDERS: [u64; 2] = [WHOLE / 100, WHOLE / 2];

    pub fn key(self) -> &'static str {
        match self {
            Harm::Few => "few",
            Harm::Some => "some",
            Harm::Most => "most",
        }
    }

    pub fn read(key: &str) -> Result<Harm, String> {
        super::named(key, &Harm::ALL, Harm::key)
    }

    pub fn range(self) -> &'static str {
        match self {
            Harm::Few => "under 1%",
            Harm::Some => "1% to 50%",
            Harm::Most => "50% or more",
        }
    }

    /// Whether a run bears this prediction out. Near a border, where chance decides, both sides are
    /// right.
    pub fn fits(self, figures: &Figures) -> bool {
        const PER_MILLE: u64 = WHOLE / 1_000;
        let failed = figures.get(Metric::Errors);
        match self {
            Harm::Few => failed <= 20 * PER_MILLE,
            Harm::Some => (5 * PER_MILLE..=600 * PER_MILLE).contains(&failed),
            Harm::Most => (400 * PER_MILLE..=WHOLE).contains(&failed),
        }
    }

    pub fn of(figures: &Figures) -> Harm {
        let failed = figures.get(Metric::Errors);
        Harm::ALL[Harm::BORDERS.iter().filter(|border| failed >= **border).count()]
    }
}

/// The line of a design's text for the clients, with the load at the peak.
pub fn clients_line(facts: &Facts) -> String {
    let rate = facts.peak_reads() + facts.peak_writes();
    let writes = sim::decimal::trimmed(100.0 * facts.peak_writes() as f64 / rate as f64, 2);
    let options = match facts.problem {
        Problem::Photos if facts.rules.has_immutable_photos => " data=immutable".into(),
        Problem::Video => format!(" data=immutable size={}kB", facts.item_bytes / 1_000),
        Problem::Payments => " retries=1".into(),
        _ => String::new(),
    };
    format!("users: clients rate={rate}/s writes={writes}%{options}")
}

/// The load, the hardware and the parts that a problem needs, and the fault of a trial. It has no
/// goals.
pub fn brief(facts: &Facts, trial: Option<Trial>) -> Brief {
    let (distance_ms, hardware) = match facts.problem {
        Problem::Shortener | Problem::Chat | Problem::Rides => (20, ""),
        Problem::Feed => (20, "workers: workers work=100ms slots=64"),
        Problem::Notifications => (20, "workers: workers slots=128\nprovider: outside slots=5000"),
        Problem::Photos => (100, "files: store slots=2000"),
        Problem::Tickets if !facts.rules.checks_double_booking => {
            (20, "provider: outside work=100ms")
        }
        Problem::Tickets => (20, "provider: outside work=100ms\ndb: database hold=5ms"),
        Problem::Payments => (20, "provider: outside work=100ms slots=2000"),
        Problem::Video => (100, "files: store slots=2000\nworkers: workers work=1s slots=4"),
    };
    let skew = sim::decimal::trimmed(facts.skew as f64 / 100.0, 2);
    let mut brief = Brief::read(&format!(
        "{} skew={skew} distance={distance_ms}ms\n{hardware}",
        clients_line(facts)
    ));
    // The kinds of parts that all reads or all writes must reach.
    let read = (Op::Read, Kind::Database);
    let write = (Op::Write, Kind::Database);
    let needs: &[(Op, Kind)] = match facts.problem {
        Problem::Shortener | Problem::Chat | Problem::Rides => &[read, write],
        Problem::Feed => &[read, write, (Op::Write, Kind::Workers)],
        Problem::Notifications | Problem::Tickets | Problem::Payments => {
            &[read, write, (Op::Write, Kind::Outside)]
        }
        Problem::Photos => &[write, (Op::Read, Kind::Store), (Op::Write, Kind::Store)],
        Problem::Video => {
            &[write, (Op::Read, Kind::Store), (Op::Write, Kind::Store), (Op::Write, Kind::Workers)]
        }
    };
    brief.needs = needs.iter().map(|&(op, kind)| Need { clients: None, op, kind }).collect();
    brief.faults.extend(trial.map(|trial| trial.fault(facts.problem)));
    brief
}

/// Why the design in a text cannot be judged. Empty if it can.
pub fn objections(facts: &Facts, text: &str) -> Vec<String> {
    let reading = model::read(text);
    if reading.can_run() {
        return brief(facts, None).objections(&reading.design);
    }
    let errors = reading.problems.into_iter().filter(|problem| problem.stops);
    errors.map(|problem| problem.sentence).collect()
}

/// How a run went.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub figures: Figures,
    /// `None` if hardly any request failed, and no work piled up.
    pub cause: Option<Cause>,
    /// Whether a database with asynchronous replicas crashed, so that it was chance if no write was
    /// lost.
    pub has_risked_writes: bool,
    /// Whether no database guards its rows, so that it was chance if no writes clashed.
    pub has_risked_clashes: bool,
    /// Whether a database or provider lacks idempotency keys, so that it was chance if no write was
    /// doubled.
    pub has_risked_duplicates: bool,
    /// The engine's verdicts, which know how far a sampled run can be trusted.
    pub goals: Vec<GoalResult>,
}

/// The part that was in trouble.
#[derive(Clone, Debug)]
pub struct Cause {
    pub kind: Kind,
    pub is_overloaded: bool,
    /// Whether the trouble was over at the end of the run.
    pub has_passed: bool,
    pub sentence: String,
}

impl Cause {
    /// Trouble that lasts to the end explains more than the worst second, which is usually that of
    /// the crash itself.
    fn of(engine: &Engine, figures: &Figures) -> Option<Cause> {
        let lasting = engine.bottleneck().filter(|bottleneck| bottleneck.is_trouble);
        let has_passed = lasting.is_none();
        if has_passed && figures.get(Metric::Errors) <= USUAL_ERRORS {
            return None;
        }

        let worst =
            lasting.or_else(|| engine.worst_bottleneck()).filter(|worst| worst.is_trouble)?;
        let is_running =
            engine.machines(worst.part).iter().any(|machine| machine.health != Health::Crashed);
        Some(Cause {
            kind: engine.design().parts.get(worst.part)?.kind,
            is_overloaded: is_running && worst.load > WHOLE,
            has_passed,
            sentence: worst.sentence,
        })
    }
}

impl Outcome {
    pub fn of(engine: &Engine) -> Outcome {
        let figures = engine.totals();
        let cause = Cause::of(engine, &figures);

        let has_risked_writes = engine.design().parts.iter().enumerate().any(|(index, part)| {
            let is_async = part.kind == Kind::Database
                && part.get(Key::Replicas) > 0
                && !part.chosen::<Commit>().waits_for_followers();
            is_async
                && engine.machines(index).iter().any(|machine| machine.health == Health::Crashed)
        });
        let parts = |kind: Kind| engine.design().parts.iter().filter(move |part| part.kind == kind);
        let has_risked_clashes =
            parts(Kind::Database).all(|part| part.chosen::<Guard>() == Guard::None);
        let has_risked_duplicates = parts(Kind::Database)
            .chain(parts(Kind::Outside))
            .any(|part| part.chosen::<Idempotent>() == Idempotent::Off);
        Outcome {
            figures,
            cause,
            has_risked_writes,
            has_risked_clashes,
            has_risked_duplicates,
            goals: engine.goals(),
        }
    }

    /// The share of the requests that failed.
    pub fn failed(&self) -> String {
        Unit::Share.show(self.figures.get(Metric::Errors))
    }

    /// Why requests failed or waited. Empty without a cause.
    pub fn why(&self) -> String {
        let Some(cause) = &self.cause else { return String::new() };
        let when = if cause.has_passed { "For a while" } else { "At the end" };
        format!("{when}: {}", cause.sentence)
    }
}

/// A whole run. It is the very run that the reader watches.
pub fn run(facts: &Facts, text: &str, trial: Option<Trial>) -> Outcome {
    let (goals, budget) = goals::known(facts, trial, &|_| true);
    let design = Brief { goals, budget, ..brief(facts, trial) }.impose(&model::read(text).design);
    let mut engine = Engine::new(&design, facts.seed());
    engine.advance(design.length());
    Outcome::of(&engine)
}
