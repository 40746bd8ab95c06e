//! Reads the statements before the sessions begin, which make the table and its first rows, such as
//! `INSERT INTO stock VALUES (1, 10), (2, 6); -- mugs, bowls`. It also refuses later queries that
//! depend on a part of this table that is not modelled.

use super::grammar::Parser;
use super::numbering::Numbering;
use super::tokens::shorten_name;
use super::transcript::{Label, Piece};
use super::{Command, Index, Names, Schedule, Step};
use crate::model::sql::{Expression, Kind, Query, Record, Schema, Verb};
use explainer::ParseError;

const MOST_ROWS: usize = 6;
/// The first rows and those that the sessions insert. Each has a column in the picture.
const MOST_ROWS_EVER: usize = 36;
const MOST_SHOWN_COLUMNS: usize = 3;

#[derive(Clone, Default)]
pub struct Setup {
    /// Each with the name that a comment gives it. The id of a text key is final only when all
    /// texts are known.
    rows: Vec<(Record, Option<String>)>,
    numbering: Numbering,
    /// The rows of every insert.
    inserted: Vec<Vec<Expression>>,
    /// The session in which the table was created.
    creator: Option<Label>,
    pub is_dropped: bool,
}

impl Setup {
    /// Whether a statement has the same session label as `CREATE TABLE`.
    pub fn is_by_creator(&self, piece: &Piece) -> bool {
        self.creator == piece.label
    }

    /// Consumes a statement, and returns whether it is a plain `SELECT` or a `COMMIT` after the
    /// first rows. People write those to check their setup, and they are ignored.
    pub fn skip_check_of_setup(&self, parser: &mut Parser) -> bool {
        let is_look = |command: Command| {
            command == Command::Commit
                || command.query().is_some_and(|query| query.verb == Verb::Read)
        };
        !self.rows.is_empty() && parser.command().is_ok_and(is_look)
    }

    /// Reads one statement of the setup.
    pub fn statement(&mut self, parser: &mut Parser, piece: &Piece) -> Result<(), ParseError> {
        let start = parser.tokens.fault("");
        let fault = |why: String| ParseError { why, ..start.clone() };
        let verbs = [
            "CREATE TABLE",
            "CREATE INDEX",
            "CREATE UNIQUE INDEX",
            "INSERT",
            "DROP TABLE",
            "TRUNCATE",
        ];
        match parser.tokens.take_any(&verbs) {
            None => {
                return Err(fault(
                    "this statement is not modelled; describe the table in CREATE TABLE".into(),
                ));
            }
            Some("CREATE TABLE") if parser.names.is_declared || !self.rows.is_empty() => {
                return Err(fault(
                    "a schedule has one table; put the rows that matter into the first one".into(),
                ));
            }
            Some("CREATE TABLE") => {
                parser.create_table()?;
                self.numbering.serial = parser.first_serial.saturating_sub(1) as i32;
                self.creator = piece.label.clone();
            }
            Some("INSERT") => {
                self.insert(&parser.insert()?, &parser.names, piece).map_err(fault)?
            }
            Some(verb @ ("DROP TABLE" | "TRUNCATE")) => {
                parser.tokens.take_any(&["IF EXISTS", "TABLE"]);
                parser.table()?;
                parser.tokens.take("CASCADE");
                *self = Setup::default();
                if verb == "DROP TABLE" {
                    parser.names = Names::default();
                }
            }
            Some(index) => parser.create_index(index.contains("UNIQUE"))?,
        }
        Ok(())
    }

    fn insert(&mut self, query: &Query, names: &Names, piece: &Piece) -> Result<(), String> {
        self.admit(query, names)?;
        let schema = &names.schema;
        let comment = piece.comments.join(",");
        // A comment names the rows, separated by commas.
        let has_names = !comment.is_empty() && comment.split(',').count() == query.inserted().len();
        let mut row_names = comment.split(',').map(|name| shorten_name(name.trim()));

        for values in query.inserted() {
            if values.iter().any(Expression::has_variable) {
                return Err("only a session has variables; write a number".into());
            }
            let skips_given = true;
            let record = self.numbering.record(schema, values, skips_given);
            let record = record
                .map_err(|_| "a value does not fit its column’s type or constraints; change it")?;
            let key_of = |(_, cells): &Record| cells.get(schema.key?).cloned();
            if let Some(key) = key_of(&record)
                && self.rows.iter().any(|(row, _)| key_of(row).as_ref() == Some(&key))
            {
                return Err(format!("the table already has a row {key}; choose another id"));
            }
            if self.rows.len() == MOST_ROWS {
                return Err(format!(
                    "the table begins with at most {MOST_ROWS} rows; leave some out"
                ));
            }
            let name = if has_names { row_names.next() } else { None };
            self.rows.push((record, name));
        }
        Ok(())
    }

    /// Refuses a query whose answer or locks depend on a part of the table that is not modelled.
    pub fn admit(&mut self, query: &Query, names: &Names) -> Result<(), String> {
        if let Some(clock) = names.clocks.iter().find(|column| query.mentions(**column)) {
            return Err(format!(
                "the model has no clock for {}; use a version number",
                names.schema.name(*clock)
            ));
        }
        let is_changed = |index: &&Index| {
            index.is_unique && index.columns.iter().any(|column| query.assigns(*column))
        };
        if let Some(index) = names.indexes.iter().find(is_changed) {
            return Err(index.refusal(names));
        }

        for row in query.inserted() {
            let may_clash = |index: &&Index| {
                index.is_unique && self.inserted.iter().any(|other| may_collide(index, row, other))
            };
            if let Some(index) = names.indexes.iter().find(may_clash) {
                return Err(index.refusal(names));
            }
            if self.inserted.len() == MOST_ROWS_EVER {
                return Err(format!(
                    "a schedule inserts at most {MOST_ROWS_EVER} rows; leave some out"
                ));
            }
            self.inserted.push(row.clone());
        }
        Ok(())
    }

    /// Puts the first rows into the schedule, names them, and chooses the columns to show.
    pub fn finish(self, schedule: &mut Schedule) {
        let names = &mut schedule.names;
        let schema = &names.schema;
        let queries: Vec<_> = schedule.steps.iter().flat_map(Step::queries).collect();
        let mut columns: Vec<_> =
            (0..schema.columns.len()).filter(|column| schema.key != Some(*column)).collect();
        let title = self.title_column(schema, &columns, &queries);
        columns.retain(|column| Some(*column) != title);
        names.shown = shown_columns(&columns, &queries);

        for ((id, cells), name) in self.rows {
            let id = schema.key.and_then(|key| schema.id(cells.get(key)?)).unwrap_or(id);
            let title_cell = title.and_then(|title| cells.get(title));
            if let Some(name) = name.or_else(|| Some(shorten_name(&title_cell?.to_string()))) {
                names.rows.push((id, name));
            }
            let position = schedule.rows.partition_point(|(other, _)| *other < id);
            schedule.rows.insert(position, (id, cells));
        }
        schedule.numbering = self.numbering;
    }

    /// The column whose values name the rows: a text that never changes and tells them apart.
    /// `columns` are all but the key.
    fn title_column(
        &self,
        schema: &Schema,
        columns: &[usize],
        queries: &[&Query],
    ) -> Option<usize> {
        let has_inserts = self.inserted.len() > self.rows.len();
        let has_text_key = schema.key.is_some_and(|key| schema.kind(key).is_text());
        if columns.len() <= 1 || has_inserts || has_text_key {
            return None;
        }
        columns.iter().copied().find(|&column| {
            let cells: Vec<_> = self.rows.iter().map(|((_, cells), _)| cells.get(column)).collect();
            let are_distinct =
                cells.iter().enumerate().all(|(nth, cell)| !cells[..nth].contains(cell));
            let is_assigned = queries.iter().any(|query| query.assigns(column));
            matches!(schema.kind(column), Kind::Text { .. }) && !is_assigned && are_distinct
        })
    }
}

/// The columns that the picture shows: those that are assigned, or else those that queries name, or
/// else the first few.
fn shown_columns(candidates: &[usize], queries: &[&Query]) -> Vec<usize> {
    let is_assigned = |column| queries.iter().any(|query| query.assigns(column));
    let is_named = |column| queries.iter().any(|query| query.mentions(column));
    let preferences: [&dyn Fn(usize) -> bool; 3] = [&is_assigned, &is_named, &|_| true];
    for is_wanted in preferences {
        let wanted = candidates.iter().copied().filter(|column| is_wanted(*column));
        let shown: Vec<usize> = wanted.take(MOST_SHOWN_COLUMNS).collect();
        if !shown.is_empty() {
            return shown;
        }
    }
    vec![0]
}

/// Whether two inserted rows may be equal in all columns of an index. A variable may equal
/// anything.
fn may_collide(index: &Index, row: &[Expression], other: &[Expression]) -> bool {
    index.columns.iter().all(|&column| {
        let (Some(new), Some(old)) = (row.get(column), other.get(column)) else { return false };
        (new == old && *new != Expression::NULL) || new.has_variable() || old.has_variable()
    })
}
