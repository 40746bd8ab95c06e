//! A schedule's run in simulated time. The run is computed at once, and its beats are told one
//! after the other.

use crate::import::OwnSchedule;
use crate::model::sql::Record;
use crate::model::{Answer, Failure, Level, Session};
use crate::schedule::{self, Beat, Command, Finding, Outcome, Product, Run, Schedule, letter};
use crate::settings::{Action, Settings, Show, option};
use crate::table::{self, Cell};
use crate::words;
use draw::scene::Subject;
use explainer::words::{capitalised, count};
use explainer::{Event, LinkAction, Simulation, Tone};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The time that a typed schedule takes, whatever its length, so that a run which has ended stays
/// so while it is edited.
const OWN_DURATION: Micros = 7 * SECOND;
/// A step's number as a thing is this times its session's number, plus its place in the session.
const STEPS_PER_SESSION: u32 = 100;

/// A text, and everything that follows from it.
pub struct Case {
    pub text: String,
    pub schedule: Schedule,
    pub run: Run,
    /// The reason why the run is not judged. It then has neither a serial order nor a finding.
    pub unjudged: Option<String>,
    pub serial_order: Option<Vec<u32>>,
    pub finding: Option<Finding>,
    /// The table after the applications have run one after the other.
    pub serial_rows: Vec<Record>,
}

/// The schedule is left out: it follows from the text, and its lists of `usize` hash differently in
/// WebAssembly.
impl Hash for Case {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (
            &self.text,
            &self.run,
            &self.unjudged,
            &self.serial_order,
            &self.finding,
            &self.serial_rows,
        )
            .hash(state);
    }
}

/// The anomaly or the error that a schedule has at MariaDB's default level.
fn trouble_in_mariadb(schedule: &Schedule) -> Option<&'static str> {
    let product = Product::MariaDb;
    let level = Level::RepeatableRead;
    let schedule =
        Some(schedule.clone().for_server(product, level)).filter(|it| it.faults.is_empty())?;
    let run = Run::new(&schedule, product, level);
    let anomaly = run.finding(&schedule.names).map(|finding| finding.anomaly.name());
    anomaly.or(run.beats.iter().find_map(Beat::failure).map(words::failure))
}

/// Why “no anomaly” would say more than is known.
fn why_unjudged(schedule: &Schedule, run: &Run) -> Option<String> {
    if let Some(((line, _), others)) = schedule.faults.split_first() {
        return Some(match others.len() {
            0 => format!("Line {} of the SQL is not understood.", line + 1),
            more => format!("Line {} of the SQL and {more} more are not understood.", line + 1),
        });
    }
    if schedule.sessions().len() < 2 {
        return Some("The SQL has fewer than two sessions; begin its lines with A: and B:.".into());
    }
    if run.inside(run.beats.len()).versions.is_empty() {
        return Some("The table has no rows; add an INSERT before the sessions.".into());
    }
    if schedule.mysql_line.is_some() {
        let trouble =
            trouble_in_mariadb(schedule).map(|it| format!(" to see its {it}")).unwrap_or_default();
        return Some(format!(
            "This SQL is for MySQL; choose MariaDB and repeatable read{trouble}."
        ));
    }
    let open = run.transactions.iter().find(|transaction| transaction.is_open)?;
    Some(format!("{}’s transaction never ends; add COMMIT or ROLLBACK.", letter(open.session)))
}

impl Case {
    fn new(text: String, settings: &Settings) -> Case {
        let schedule = schedule::read(&text).for_server(settings.product, settings.level.level());
        let run_of =
            |schedule: &Schedule| Run::new(schedule, settings.product, settings.level.level());
        let run = run_of(&schedule);
        let serial_rows = run_of(&schedule.serial())
            .beats
            .pop()
            .map_or_else(|| schedule.rows.clone(), |it| it.committed_rows);
        let finding = if schedule.faults.is_empty() { run.finding(&schedule.names) } else { None };
        let unjudged = why_unjudged(&schedule, &run).filter(|_| finding.is_none());
        Case {
            serial_order: if unjudged.is_none() { run.serial_order() } else { None },
            unjudged,
            finding,
            serial_rows,
            text,
            schedule,
            run,
        }
    }

    /// A step as a thing, which it stays when it is moved: B's third step is `step-203`.
    pub fn subject(&self, step: u32) -> Subject {
        let session = self.schedule.steps.get(step as usize).map_or(0, |step| step.session);
        let earlier = self
            .schedule
            .steps
            .iter()
            .take(step as usize)
            .filter(|it| it.session == session)
            .count();
        Subject {
            kind: "step",
            id: STEPS_PER_SESSION * (u32::from(session) + 1) + earlier as u32 + 1,
        }
    }

    pub fn step_of(&self, subject: Subject) -> Option<u32> {
        (0..self.schedule.steps.len() as u32).find(|step| self.subject(*step) == subject)
    }

    /// The steps in the order in which they are taken.
    pub fn taken(&self) -> Vec<u32> {
        let sent = self.run.beats.iter().filter(|beat| !beat.has_waited).map(|beat| beat.step);
        sent.chain(self.run.unsent.iter().copied()).collect()
    }

    pub fn session_of(&self, step: u32) -> Session {
        self.schedule.steps.get(step as usize).map_or(0, |step| step.session)
    }

    /// Whether a beat commits a transaction that has written a row.
    pub fn commits_a_write(&self, commit: &Beat) -> bool {
        let is_write =
            |beat: &Beat| beat.transaction == commit.transaction && beat.matched() > Some(0);
        commit.answer() == Some(&Answer::Committed) && self.run.beats.iter().any(is_write)
    }

    /// Whether a step is sent in the middle of another transaction.
    fn has_overlap(&self) -> bool {
        let mut turns: Vec<_> = self.run.beats.iter().filter_map(|beat| beat.transaction).collect();
        turns.dedup();
        turns.len() > self.run.transactions.len()
    }

    /// The outcome as a heading and a sentence.
    pub fn verdict(&self) -> (String, String) {
        if let Some(why) = &self.unjudged {
            return ("No verdict".into(), why.clone());
        }
        if let Some(finding) = &self.finding {
            return (capitalised(finding.anomaly.name()), finding.why.clone());
        }
        let order = words::order(&self.run, self.serial_order.as_deref().unwrap_or_default());
        ("No anomaly".into(), format!("The outcome is that of {order}."))
    }
}

pub fn session_subject(session: Session) -> Subject {
    Subject { kind: "session", id: u32::from(session) + 1 }
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub is_own: bool,
    pub case: Rc<Case>,
    /// The table of anomalies, if it is shown.
    pub cells: Rc<[Cell]>,
    /// When the schedule began to play.
    began: Micros,
    /// How many beats have been told.
    pub told: u32,
    /// When the outcome was told.
    pub ended: Option<Micros>,
    pub events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = OwnSchedule;

    fn new(settings: &Settings, _seed: u64, own: &OwnSchedule) -> World {
        let case =
            Case::new(own.0.clone().unwrap_or_else(|| settings.preset.text().into()), settings);
        let cells = if settings.show == Show::Table { table::cells() } else { Vec::new() };
        let mut world = World {
            settings: settings.clone(),
            is_own: own.0.is_some(),
            case: Rc::new(case),
            cells: cells.into(),
            began: 0,
            told: 0,
            ended: None,
            events: Vec::new(),
        };
        world.begin(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        if self.ended.is_some() || self.settings.show == Show::Table {
            return;
        }
        let case = self.case.clone();
        while let Some(beat) =
            case.run.beats.get(self.told as usize).filter(|beat| self.time_of(beat) <= to)
        {
            self.events.push(self.event(beat));
            self.told += 1;
        }
        if self.end() <= to {
            self.finish(self.end());
        }
    }

    fn settled(&self) -> Micros {
        self.end()
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    /// The product and the level, such as “PostgreSQL, read committed”.
    pub fn setup(&self) -> String {
        let has_own_level = |step: &schedule::Step| {
            step.level.is_some() || matches!(step.command, Command::Begin(Some(_)))
        };
        let default = option(self.settings.level).1.to_ascii_lowercase();
        let level = match self.case.schedule.steps.iter().any(has_own_level) {
            true if self.is_own => "levels as in the SQL".into(),
            true => format!("default: {default}"),
            false => default,
        };
        format!("{}, {level}", option(self.settings.product).1)
    }

    fn schedule_word(&self) -> &'static str {
        if self.is_own { "own" } else { option(self.settings.preset).0 }
    }

    /// The action that puts these steps into this order.
    pub fn order_action(&self, steps: &[u32]) -> Action {
        let letters: String =
            steps.iter().map(|step| letter(self.case.session_of(*step))).collect();
        Action::Order(self.schedule_word().into(), letters)
    }

    pub fn beats(&self) -> &[Beat] {
        self.case.run.beats.get(..self.told as usize).unwrap_or_default()
    }

    pub fn rows(&self) -> &[Record] {
        self.beats().last().map_or(&self.case.schedule.rows, |beat| &beat.committed_rows)
    }

    fn turn_length(&self) -> Micros {
        if self.is_own {
            OWN_DURATION / (self.case.schedule.steps.len() as Micros + 1)
        } else {
            SECOND
        }
    }

    pub fn time_of(&self, beat: &Beat) -> Micros {
        let length = self.turn_length();
        self.began
            + (Micros::from(beat.turn) + 1) * length
            + if beat.has_waited { length / 2 } else { 0 }
    }

    pub fn end(&self) -> Micros {
        self.ended.unwrap_or(
            self.began + (self.case.schedule.steps.len() as Micros + 1) * self.turn_length(),
        )
    }

    /// How long the picture takes to show a beat.
    pub fn motion(&self) -> Micros {
        self.turn_length() / 3
    }

    pub fn reordered(&self, schedule: &str, letters: &str) -> Result<Case, String> {
        let case = &self.case;
        let word = self.schedule_word();
        if schedule != word {
            return Err(format!(
                "this order is for another schedule; the one that is shown is “{word}”"
            ));
        }
        let order: Vec<_> =
            letters.bytes().map(|letter| letter.to_ascii_uppercase().wrapping_sub(b'A')).collect();
        let text = schedule::reordered(&case.text, &case.schedule, &order);
        let example = || self.order_action(&case.taken()).to_link();
        let text = text.ok_or_else(|| {
            format!("write a session’s letter for each step, such as {}", example())
        })?;
        let new = Case::new(text, &self.settings);
        match new.schedule.steps.len() == case.schedule.steps.len()
            && new.schedule.faults.len() == case.schedule.faults.len()
        {
            true => Ok(new),
            false => Err("in this order, a line would change its meaning; move the lines in the \
                          SQL"
            .into()),
        }
    }

    pub fn begin(&mut self, at: Micros) {
        self.began = at;
        self.told = 0;
        self.ended = None;
        let schedule = &self.case.schedule;
        let (head, text) = match self.settings.show {
            Show::Table => (
                "Anomalies by level".into(),
                "Each cell is the result of running one schedule.".into(),
            ),
            Show::Schedule => {
                let sessions = count(schedule.sessions().len(), "session");
                let steps = count(schedule.steps.len(), "step");
                (
                    self.setup(),
                    format!("The schedule has {sessions} and {steps}. Time runs downwards."),
                )
            }
        };
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: None });
    }

    pub fn finish(&mut self, at: Micros) {
        self.ended = Some(at);
        let (mut head, mut text) = self.case.verdict();
        let failed =
            self.case.run.beats.iter().find_map(|beat| Some((beat.session, beat.failure()?)));
        if let Some((session, failure)) =
            failed.filter(|_| self.case.finding.is_none() && self.case.schedule.faults.is_empty())
        {
            text =
                format!("{} got an error ({}). {text}", letter(session), words::failure(failure));
            if self.is_own && failure == Failure::Deadlock {
                head = "Deadlock".into();
            }
        }
        if let Some(wait) = self.case.run.inside(self.told as usize).waits.first() {
            text += &format!(" {} still waits.", letter(wait.session));
        }
        if self.is_own && self.case.serial_order.is_some() && !self.case.has_overlap() {
            text += " But the transactions never overlap; choose “Take turns” to interleave them.";
        }
        let tone = match (&self.case.finding, &self.case.unjudged) {
            (Some(_), _) => Tone::Bad,
            (_, Some(_)) => Tone::Warn,
            _ => Tone::Plain,
        };
        self.events.push(Event { at, head, text, tone, subject: None });
    }

    fn event(&self, beat: &Beat) -> Event {
        let names = &self.case.schedule.names;
        let session = letter(beat.session);
        let head = match &beat.statement {
            Some(_) if beat.has_waited => format!("{session} stops waiting"),
            Some(statement) => format!("{session}: {}", words::brief(statement, names).0),
            None => format!("{session} skips a step"),
        };
        let (tone, text) = match &beat.outcome {
            Outcome::Skipped => {
                (Tone::Plain, "After the answers so far, the application does not send it.".into())
            }
            Outcome::Waits if beat.statement == Some(Command::Timeout) => {
                (Tone::Warn, "The wait ends.".into())
            }
            Outcome::Waits => (Tone::Warn, words::wait(beat, names)),
            Outcome::Answered(Answer::Failed(failure)) => (
                Tone::Warn,
                format!(
                    "{}. {}",
                    capitalised(words::failure(*failure)),
                    words::cause(beat, *failure)
                ),
            ),
            Outcome::Answered(Answer::Rows(_)) => {
                (Tone::Plain, format!("{session} {}.", words::answer(beat, names)))
            }
            Outcome::Answered(Answer::Changed { .. }) => {
                (Tone::Plain, words::answer(beat, names) + ".")
            }
            Outcome::Answered(_) if beat.transaction.is_none() => {
                (Tone::Plain, "No transaction is open.".into())
            }
            Outcome::Answered(Answer::Begun) => (Tone::Plain, "A transaction begins.".into()),
            Outcome::Answered(Answer::Committed) => {
                (Tone::Plain, "The transaction commits, and holds no more locks.".into())
            }
            Outcome::Answered(Answer::RolledBack) => {
                (Tone::Plain, "The transaction ends without any effect.".into())
            }
        };
        Event {
            at: self.time_of(beat),
            head,
            text,
            tone,
            subject: Some(self.case.subject(beat.step)),
        }
    }
}
