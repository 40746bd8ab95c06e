//! Names and descriptions of the objects in the picture (sessions, steps, and the cells of the
//! table of anomalies), for tooltips, the event log and screen readers.

use crate::model::Session;
use crate::schedule::letter;
use crate::settings::{Show, label_of};
use crate::world::{World, session_subject};
use crate::{editor, picture, table, words};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Session = "session",
        Step = "step",
        Cell = "cell",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        if self.settings.show == Show::Table {
            return Vec::new();
        }
        let steps = self.scenario.taken().into_iter().map(|step| self.scenario.subject(step));
        self.scenario.schedule.sessions().into_iter().map(session_subject).chain(steps).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        if let Some(cell) = cell_of(self, subject) {
            let (row, column) = table::place(cell);
            let (anomaly, _) = table::ROWS.get(row)?;
            let (product, level) = table::COLUMNS.get(column)?;
            let product = label_of(*product);
            let level = label_of(*level).to_ascii_lowercase();
            return Some(format!("{product}, {level}, {}", anomaly.name()));
        }
        if let Some(session) = session_of(self, subject) {
            return Some(format!("Session {}", letter(session)));
        }
        let step = self.scenario.schedule.steps.get(self.scenario.step_of(subject)? as usize)?;
        let (statement, _) = words::brief(&step.command, &self.scenario.schedule.names);
        Some(format!("{}’s {statement}", letter(step.session)))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        if let Some(cell) = cell_of(self, subject) {
            return Some(format!("{}; click to open its schedule", self.cells.get(cell)?.words()));
        }
        if let Some(session) = session_of(self, subject) {
            let state = self.scenario.run.state_after(self.played as usize);
            let locks = state.locks.iter().filter(|lock| lock.session == session).count();
            let waits = if state.waits.iter().any(|wait| wait.session == session) {
                "waits, and "
            } else {
                ""
            };
            return Some(format!("{waits}holds {}", explainer::words::count(locks, "lock")));
        }
        Some(
            editor::answer_of(self, self.scenario.step_of(subject)?)
                .unwrap_or("still to come".into()),
        )
    }

    fn describe(&self, _at: Micros) -> String {
        if self.settings.show == Show::Table {
            return describe_anomaly_table(self);
        }
        let names = &self.scenario.schedule.names;
        let rows: String = self
            .rows()
            .iter()
            .map(|(id, cells)| {
                format!(" Committed: {} = {}.", names.row(*id), names.content(cells))
            })
            .collect();
        let latest = self
            .events
            .last()
            .map(|event| format!("{}. {}", event.head, event.text))
            .unwrap_or_default();
        format!(
            "The steps of the sessions run down beside the versions of the rows.{rows} {latest}"
        )
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let session = session_of(self, subject)
            .or_else(|| Some(self.scenario.session_of(self.scenario.step_of(subject)?)));
        session.map(picture::colour)
    }
}

/// A sentence for each product and level, with the anomalies that it allows.
fn describe_anomaly_table(world: &World) -> String {
    let mut sentences = Vec::new();
    for (column, (product, level)) in table::COLUMNS.into_iter().enumerate() {
        let cells = world.cells.iter().skip(column).step_by(table::COLUMNS.len());
        let allowed: Vec<&str> = cells
            .zip(table::ROWS)
            .filter(|(cell, _)| **cell == table::Cell::Occurs)
            .map(|(_, (anomaly, _))| anomaly.name())
            .collect();
        let allowed = if allowed.is_empty() { "no anomaly".into() } else { allowed.join(", ") };
        sentences.push(format!("{}, {}: {allowed}.", label_of(product), label_of(level)));
    }
    sentences.join(" ")
}

fn session_of(world: &World, subject: Subject) -> Option<Session> {
    world
        .scenario
        .schedule
        .sessions()
        .into_iter()
        .find(|session| session_subject(*session) == subject)
}

/// The index in the table of anomalies, if the subject is one of its cells.
fn cell_of(world: &World, subject: Subject) -> Option<usize> {
    (0..world.cells.len()).find(|cell| picture::cell_subject(*cell) == subject)
}
