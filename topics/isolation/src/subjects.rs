//! The things that the reader can follow, and the picture in words.

use crate::model::Session;
use crate::schedule::{self, letter};
use crate::settings::{self, Show, option};
use crate::world::{World, session_subject};
use crate::{editor, picture, table, words};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] = &["session", "step", "cell"];

    fn followable(&self) -> Vec<Subject> {
        if self.settings.show == Show::Table {
            return Vec::new();
        }
        let steps = self.case.taken().into_iter().map(|step| self.case.subject(step));
        self.case.schedule.sessions().into_iter().map(session_subject).chain(steps).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        if let Some(cell) = cell_of(self, subject) {
            let (row, column) = table::place(cell);
            let (anomaly, _) = table::ROWS.get(row)?;
            let (product, level) = table::COLUMNS.get(column)?;
            return Some(format!(
                "{}, {}, {}",
                option(*product).1,
                option(*level).1.to_ascii_lowercase(),
                anomaly.name()
            ));
        }
        if let Some(session) = session_of(self, subject) {
            return Some(format!("Session {}", letter(session)));
        }
        let step = self.case.schedule.steps.get(self.case.step_of(subject)? as usize)?;
        Some(format!(
            "{}’s {}",
            letter(step.session),
            words::brief(&step.command, &self.case.schedule.names).0
        ))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        if let Some(cell) = cell_of(self, subject) {
            return Some(format!("{}; click to open its schedule", self.cells.get(cell)?.words()));
        }
        if let Some(session) = session_of(self, subject) {
            let inside = self.case.run.inside(self.told as usize);
            let locks = inside.locks.iter().filter(|lock| lock.session == session).count();
            let waits = if inside.waits.iter().any(|wait| wait.session == session) {
                "waits, and "
            } else {
                ""
            };
            return Some(format!("{waits}holds {}", explainer::words::count(locks, "lock")));
        }
        Some(editor::answer_of(self, self.case.step_of(subject)?).unwrap_or("still to come".into()))
    }

    fn describe(&self, _at: Micros) -> String {
        if self.settings.show == Show::Table {
            let column =
                |(column, (product, level)): (usize, (schedule::Product, settings::Isolation))| {
                    let cells = self
                        .cells
                        .iter()
                        .skip(column)
                        .step_by(table::COLUMNS.len())
                        .zip(table::ROWS);
                    let allowed = cells
                        .filter(|(cell, _)| **cell == table::Cell::Occurs)
                        .map(|(_, row)| row.0.name());
                    let allowed = Some(allowed.into_iter().collect::<Vec<_>>().join(", "))
                        .filter(|all| !all.is_empty());
                    format!(
                        "{}, {}: {}.",
                        option(product).1,
                        option(level).1,
                        allowed.as_deref().unwrap_or("no anomaly")
                    )
                };
            return table::COLUMNS
                .into_iter()
                .enumerate()
                .map(column)
                .collect::<Vec<_>>()
                .join(" ");
        }
        let names = &self.case.schedule.names;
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
            .or_else(|| Some(self.case.session_of(self.case.step_of(subject)?)));
        session.map(picture::colour)
    }
}

fn session_of(world: &World, subject: Subject) -> Option<Session> {
    world.case.schedule.sessions().into_iter().find(|session| session_subject(*session) == subject)
}

/// The index of the cell of the table of anomalies that is this thing.
fn cell_of(world: &World, subject: Subject) -> Option<usize> {
    (0..world.cells.len()).find(|cell| picture::cell_subject(*cell) == subject)
}
