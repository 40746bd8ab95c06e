//! A *schedule* is the SQL of up to three sessions, in the order in which it is sent. Each
//! statement of a session is a *step*.
//!
//! `transcript` cuts a text into statements and finds their sessions, `grammar` parses each, and
//! `reader` builds the schedule. `run` sends it to an engine. `serial` and `anomaly` judge the
//! outcome, and `script` writes it back as SQL.

mod anomaly;
mod grammar;
mod names;
mod numbering;
mod reader;
mod refusals;
mod run;
mod script;
mod serial;
mod setup;
mod tokens;
mod transcript;

pub use anomaly::{Anomaly, Finding};
pub use names::Names;
pub use reader::{read, reorder_text};
pub use run::{Beat, Outcome, Run, Transaction};
pub use script::{clauses, script, sql};
pub use transcript::fit;

use crate::model::sql::{Expression, Query, Record};
use crate::model::{Level, Session};
use explainer::ParseError;
use names::Index;
use numbering::Numbering;
use std::rc::Rc;

pub const SESSIONS: usize = 3;

explainer::choice! {
    pub enum Product {
        Postgres = ("postgresql", "PostgreSQL"),
        MariaDb = ("mariadb", "MariaDB"),
    }
}

/// The name of a session: A, B or C.
pub fn letter(session: Session) -> &'static str {
    ["A", "B", "C"].get(usize::from(session)).unwrap_or(&"?")
}

#[derive(Clone, Debug, Default)]
pub struct Schedule {
    pub names: Names,
    /// The table before the first step, in the order of the ids.
    pub rows: Vec<Record>,
    pub steps: Vec<Step>,
    /// The lines that were not understood, counted from 0. They are left out.
    pub faults: Vec<(usize, ParseError)>,
    /// A line that only MySQL and MariaDB accept.
    pub mysql_line: Option<usize>,
    /// A line that sets the level before `BEGIN`, which PostgreSQL ignores.
    pub early_level_line: Option<usize>,
    /// The lines that belong to steps. Reordering replaces them by the steps' `source`.
    session_lines: Vec<usize>,
    /// The statements that make the table, each with its line, in case that line is replaced.
    setup_source: Vec<(usize, String)>,
    /// The counters for serial numbers and ids, after the first rows have been inserted.
    numbering: Numbering,
}

impl Schedule {
    /// Keeps the first fault of each line.
    fn add_fault(&mut self, line: usize, fault: ParseError) {
        if let Err(place) = self.faults.binary_search_by_key(&line, |(known, _)| *known) {
            self.faults.insert(place, (line, fault));
        }
    }

    /// The same steps, one session after the other.
    pub fn serial(&self) -> Schedule {
        let of_session =
            |session| self.steps.iter().filter(move |step| step.session == session).cloned();
        Schedule { steps: (0..SESSIONS as Session).flat_map(of_session).collect(), ..self.clone() }
    }

    /// The sessions that have a step.
    pub fn sessions(&self) -> Vec<Session> {
        (0..SESSIONS as Session)
            .filter(|session| self.steps.iter().any(|step| step.session == *session))
            .collect()
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Step {
    pub session: Session,
    /// Its last line in the text, counted from 0.
    pub line: u32,
    /// The step as self-contained lines of SQL, with the statements that set its level.
    pub source: Vec<String>,
    /// The level that its session has set, if the step begins a transaction.
    pub level: Option<Level>,
    /// The `IF` on earlier answers under which `command` is sent.
    pub condition: Option<Expression>,
    pub command: Command,
    /// What is sent if the condition is false.
    pub otherwise: Option<Command>,
}

impl Step {
    fn commands(&self) -> impl Iterator<Item = &Command> {
        [&self.command].into_iter().chain(&self.otherwise)
    }

    fn queries(&self) -> impl Iterator<Item = &Query> {
        self.commands().filter_map(Command::query)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// `None` is the level that the reader has chosen in the settings.
    Begin(Option<Level>),
    Query(Rc<Query>),
    Commit,
    Rollback,
    Timeout,
}

impl Command {
    pub fn query(&self) -> Option<&Query> {
        if let Command::Query(query) = self { Some(query) } else { None }
    }
}
