//! The schedule as a text that the reader edits, with each line's answer beside it.

use crate::import::{OwnSchedule, SQL_KEY};
use crate::schedule::{Product, Run, clauses, letter, script};
use crate::settings::{Settings, Show, option};
use crate::table::{COLUMNS, ROWS};
use crate::words;
use crate::world::World;
use explainer::{Calculator, Note, Page, Table};

const HINT: &str = "Create and fill one table. Then name each statement’s session: before it \
                    (A:), after it (-- T1), or in a heading. A session can compute with :seen and \
                    :id (the first row of its last SELECT), :count, :sum and :changed, and decide \
                    with IF … THEN … ELSE.";
/// Only this many lines of a text get a note.
const MOST_NOTES: usize = 10_000;

pub struct Editor;

/// What a step has been answered so far. A typed schedule has all its answers at once.
pub fn answer_of(world: &World, step: u32) -> Option<String> {
    let case = &world.case;
    let beats = if world.is_own { &case.run.beats } else { world.beats() };
    let beat = beats.iter().rfind(|beat| beat.step == step)?;
    let answer = Some(words::answer(beat, &case.schedule.names))
        .filter(|it| !it.is_empty())
        .unwrap_or("done".into());
    Some(if beat.has_waited { format!("waits, then {answer}") } else { answer })
}

impl Calculator<World> for Editor {
    fn label(&self) -> &'static str {
        "SQL"
    }

    fn jumps_to_end(&self) -> bool {
        true
    }
    fn link_key(&self) -> &'static str {
        SQL_KEY
    }

    fn page(&self, world: &World, _view_cache: &()) -> Page {
        let case = &world.case;
        let mut notes = vec![Note::default(); case.text.split('\n').take(MOST_NOTES).count()];
        for (index, step) in (0..).zip(&case.schedule.steps) {
            let Some(note) = notes.get_mut(step.line as usize) else { continue };
            let separator = if note.result.is_empty() { "" } else { "; " };
            note.result.extend(answer_of(world, index).map(|answer| [separator, &answer].concat()));
            note.subject = Some(case.subject(index));
            note.doubt = case
                .run
                .unsent
                .contains(&index)
                .then(|| "never sent: its session still waits".into());
        }
        let doubts = [
            (
                case.schedule.mysql_line,
                "this is MySQL’s dialect, but PostgreSQL answers; choose MariaDB",
            ),
            (
                case.schedule.early_level_line,
                "the level is applied here, but a real PostgreSQL ignores it before BEGIN",
            ),
        ];
        for (line, why) in doubts {
            if let Some(note) = line.and_then(|line| notes.get_mut(line)) {
                note.doubt = Some(why.into());
            }
        }
        for (line, fault) in &case.schedule.faults {
            if let Some(note) = notes.get_mut(*line) {
                note.error = Some(fault.clone());
            }
        }
        let copy = |product| {
            script(
                &case.schedule,
                &Run::new(&case.schedule, product, world.settings.level.level()),
                product,
            )
        };
        let copies = vec![
            ("Copy for PostgreSQL", copy(Product::Postgres)),
            ("Copy for MariaDB", copy(Product::MariaDb)),
        ];
        Page { text: case.text.clone(), notes, hint: HINT, copies, ..Page::default() }
    }

    fn write(&self, settings: &Settings, own: &mut OwnSchedule, text: &str) {
        own.0 = (text != settings.preset.text()).then(|| text.into());
    }

    fn refine(&self, _world: &World, _view_cache: &mut ()) -> bool {
        false
    }

    fn table(&self, world: &World, _view_cache: &()) -> Option<Table> {
        if world.settings.show == Show::Table {
            let levels = COLUMNS
                .map(|(product, level)| format!("{}: {}", option(product).1, option(level).1));
            let rows =
                ROWS.iter().zip(world.cells.chunks(COLUMNS.len())).map(|((anomaly, _), cells)| {
                    [anomaly.name()]
                        .into_iter()
                        .chain(cells.iter().map(|cell| cell.words()))
                        .map(String::from)
                        .collect()
                });
            return Some(Table {
                head: [&["anomaly".into()], &levels[..]].concat(),
                rows: rows.collect(),
                numeric_columns: &[],
            });
        }
        let names = &world.case.schedule.names;
        let rows = world.case.run.beats.iter().filter(|beat| !beat.has_waited).filter_map(|beat| {
            let sql = clauses(beat.statement.as_ref()?, names, world.settings.product).join(" ");
            Some(vec![
                letter(beat.session).into(),
                sql,
                answer_of(world, beat.step).unwrap_or_default(),
            ])
        });
        Some(Table {
            head: ["session", "statement", "answer"].map(String::from).into(),
            rows: rows.collect(),
            numeric_columns: &[],
        })
    }
}
