//! Plays a schedule back in simulated time, and logs its events.
//!
//! The whole run is computed at once, as a `Scenario`. It is a list of *beats*: the moments at
//! which a step is sent, or at which its delayed answer arrives. The world only counts how many of
//! them have been played. Each step takes one *turn* of time.

use crate::import::TypedSchedule;
use crate::model::sql::Record;
use crate::model::{Answer, Failure, Level, Session};
use crate::schedule::{self, Beat, Command, Finding, Outcome, Product, Run, Schedule, letter};
use crate::settings::{Action, Settings, Show, label_of, link_word};
use crate::subjects::SubjectKind;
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
const TYPED_DURATION: Micros = 7 * SECOND;
/// A step's id as a subject is this times its session's number, plus its place in the session.
const STEPS_PER_SESSION: u32 = 100;

/// A schedule's text, with its run and the verdict on it.
pub struct Scenario {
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
impl Hash for Scenario {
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
    let schedule = schedule.clone().for_server(product, level);
    if !schedule.faults.is_empty() {
        return None;
    }
    let run = Run::new(&schedule, product, level);
    let anomaly = run.finding(&schedule.names).map(|finding| finding.anomaly.name());
    anomaly.or(run.beats.iter().find_map(Beat::failure).map(words::failure))
}

/// Why a run in which no anomaly was found still gets no verdict. `None` if nothing prevents a
/// verdict.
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
    if run.state_after(run.beats.len()).versions.is_empty() {
        return Some("The table has no rows; add an INSERT before the sessions.".into());
    }
    if schedule.mysql_line.is_some() {
        let trouble = trouble_in_mariadb(schedule)
            .map(|trouble| format!(" to see its {trouble}"))
            .unwrap_or_default();
        return Some(format!(
            "This SQL is for MySQL; choose MariaDB and repeatable read{trouble}."
        ));
    }
    let open = run.transactions.iter().find(|transaction| transaction.is_open)?;
    Some(format!("{}’s transaction never ends; add COMMIT or ROLLBACK.", letter(open.session)))
}

impl Scenario {
    fn new(text: String, settings: &Settings) -> Scenario {
        let schedule = schedule::read(&text).for_server(settings.product, settings.level.level());
        let run_of =
            |schedule: &Schedule| Run::new(schedule, settings.product, settings.level.level());
        let run = run_of(&schedule);
        let serial_rows = run_of(&schedule.serial())
            .beats
            .pop()
            .map_or_else(|| schedule.rows.clone(), |beat| beat.committed_rows);
        let finding = if schedule.faults.is_empty() { run.finding(&schedule.names) } else { None };
        let unjudged = if finding.is_none() { why_unjudged(&schedule, &run) } else { None };
        Scenario {
            serial_order: if unjudged.is_none() { run.serial_order() } else { None },
            unjudged,
            finding,
            serial_rows,
            text,
            schedule,
            run,
        }
    }

    /// The identifier of a step, which stays the same when it is moved: B's third is `step-203`.
    pub fn subject(&self, step: u32) -> Subject {
        let session = self.session_of(step);
        let earlier_steps = self.schedule.steps.iter().take(step as usize);
        let earlier = earlier_steps.filter(|earlier| earlier.session == session).count();
        SubjectKind::Step.subject(STEPS_PER_SESSION * (u32::from(session) + 1) + earlier as u32 + 1)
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
    SubjectKind::Session.subject(u32::from(session) + 1)
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    /// Whether the user has typed the schedule, as opposed to choosing a preset.
    pub is_typed: bool,
    pub scenario: Rc<Scenario>,
    /// The table of anomalies, if it is shown.
    pub cells: Rc<[Cell]>,
    /// When the schedule began to play.
    began: Micros,
    /// How many beats have been played.
    pub played: u32,
    /// When the run has ended, if it has.
    pub ended: Option<Micros>,
    pub events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = TypedSchedule;

    fn new(settings: &Settings, _seed: u64, own: &TypedSchedule) -> World {
        let scenario =
            Scenario::new(own.0.clone().unwrap_or_else(|| settings.preset.text().into()), settings);
        let cells = if settings.show == Show::Table { table::cells() } else { Vec::new() };
        let mut world = World {
            settings: settings.clone(),
            is_typed: own.0.is_some(),
            scenario: Rc::new(scenario),
            cells: cells.into(),
            began: 0,
            played: 0,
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
        let scenario = self.scenario.clone();
        while let Some(beat) =
            scenario.run.beats.get(self.played as usize).filter(|beat| self.time_of(beat) <= to)
        {
            self.events.push(self.event(beat));
            self.played += 1;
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
        let default = label_of(self.settings.level).to_ascii_lowercase();
        let level = match self.scenario.schedule.steps.iter().any(has_own_level) {
            true if self.is_typed => "levels as in the SQL".into(),
            true => format!("default: {default}"),
            false => default,
        };
        format!("{}, {level}", label_of(self.settings.product))
    }

    fn schedule_word(&self) -> &'static str {
        if self.is_typed { "own" } else { link_word(self.settings.preset) }
    }

    /// The action that puts these steps into this order.
    pub fn order_action(&self, steps: &[u32]) -> Action {
        let letters: String =
            steps.iter().map(|step| letter(self.scenario.session_of(*step))).collect();
        Action::Order(self.schedule_word().into(), letters)
    }

    /// The beats that have been played.
    pub fn beats(&self) -> &[Beat] {
        self.scenario.run.beats.get(..self.played as usize).unwrap_or_default()
    }

    /// The committed rows at this moment.
    pub fn rows(&self) -> &[Record] {
        self.beats().last().map_or(&self.scenario.schedule.rows, |beat| &beat.committed_rows)
    }

    fn turn_length(&self) -> Micros {
        if self.is_typed {
            TYPED_DURATION / (self.scenario.schedule.steps.len() as Micros + 1)
        } else {
            SECOND
        }
    }

    pub fn time_of(&self, beat: &Beat) -> Micros {
        let length = self.turn_length();
        let sent = self.began + (Micros::from(beat.turn) + 1) * length;
        if beat.has_waited { sent + length / 2 } else { sent }
    }

    pub fn end(&self) -> Micros {
        self.ended.unwrap_or(
            self.began + (self.scenario.schedule.steps.len() as Micros + 1) * self.turn_length(),
        )
    }

    /// How long the picture takes to show a beat.
    pub fn motion(&self) -> Micros {
        self.turn_length() / 3
    }

    /// The result of `Action::Order`: `letters` has the session of each step, such as `AABBAB`.
    pub fn reordered(&self, schedule: &str, letters: &str) -> Result<Scenario, String> {
        let scenario = &self.scenario;
        let word = self.schedule_word();
        if schedule != word {
            return Err(format!(
                "this order is for another schedule; the one that is shown is “{word}”"
            ));
        }

        let order: Vec<_> =
            letters.bytes().map(|letter| letter.to_ascii_uppercase().wrapping_sub(b'A')).collect();
        let text = schedule::reorder_text(&scenario.text, &scenario.schedule, &order);
        let example = || self.order_action(&scenario.taken()).to_link();
        let text = text.ok_or_else(|| {
            format!("write a session’s letter for each step, such as {}", example())
        })?;

        let new = Scenario::new(text, &self.settings);
        let keeps_meaning = new.schedule.steps.len() == scenario.schedule.steps.len()
            && new.schedule.faults.len() == scenario.schedule.faults.len();
        if !keeps_meaning {
            let why = "in this order, a line would change its meaning; move the lines in the SQL";
            return Err(why.into());
        }
        Ok(new)
    }

    /// Starts the playback from the first step.
    pub fn begin(&mut self, at: Micros) {
        self.began = at;
        self.played = 0;
        self.ended = None;
        let schedule = &self.scenario.schedule;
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

    /// Ends the playback, and logs the verdict.
    pub fn finish(&mut self, at: Micros) {
        self.ended = Some(at);
        let (mut head, mut text) = self.scenario.verdict();
        let failed =
            self.scenario.run.beats.iter().find_map(|beat| Some((beat.session, beat.failure()?)));
        if let Some((session, failure)) = failed
            && self.scenario.finding.is_none()
            && self.scenario.schedule.faults.is_empty()
        {
            text =
                format!("{} got an error ({}). {text}", letter(session), words::failure(failure));
            if self.is_typed && failure == Failure::Deadlock {
                head = "Deadlock".into();
            }
        }
        if let Some(wait) = self.scenario.run.state_after(self.played as usize).waits.first() {
            text += &format!(" {} still waits.", letter(wait.session));
        }
        if self.is_typed && self.scenario.serial_order.is_some() && !self.scenario.has_overlap() {
            text += " But the transactions never overlap; choose “Take turns” to interleave them.";
        }

        let tone = match (&self.scenario.finding, &self.scenario.unjudged) {
            (Some(_), _) => Tone::Bad,
            (_, Some(_)) => Tone::Warn,
            _ => Tone::Plain,
        };
        self.events.push(Event { at, head, text, tone, subject: None });
    }

    fn event(&self, beat: &Beat) -> Event {
        let names = &self.scenario.schedule.names;
        let session = letter(beat.session);
        let head = match &beat.statement {
            Some(_) if beat.has_waited => format!("{session} stops waiting"),
            Some(statement) => {
                let (line, _) = words::brief(statement, names);
                format!("{session}: {line}")
            }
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
            subject: Some(self.scenario.subject(beat.step)),
        }
    }
}
