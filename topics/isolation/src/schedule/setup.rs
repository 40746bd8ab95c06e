//! The statements that make the table and its first rows, and what that table rules out later.

use super::grammar::Parser;
use super::numbering::Numbering;
use super::tokens::shortened;
use super::transcript::{Label, Piece};
use super::{Command, Index, Names, Schedule, Step};
use crate::model::sql::{Expression, Kind, Query, Record, Verb};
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
    pub fn is_by(&self, piece: &Piece) -> bool {
        self.creator == piece.label
    }

    /// Reads a `SELECT` or a `COMMIT` that follows the first rows.
    pub fn is_looked_at(&self, parser: &mut Parser) -> bool {
        let is_look = |command: Command| {
            command == Command::Commit || command.query().is_some_and(|it| it.verb == Verb::Read)
        };
        !self.rows.is_empty() && parser.command().is_ok_and(is_look)
    }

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
        let mut row_names =
            comment.split(',').filter(|_| has_names).map(|name| shortened(name.trim()));
        for values in query.inserted() {
            if values.iter().any(Expression::has_variable) {
                return Err("only a session has variables; write a number".into());
            }
            let record = self.numbering.record(schema, values, true);
            let record = record
                .map_err(|_| "a value does not fit its column’s type or constraints; change it")?;
            let key_of = |(_, cells): &Record| cells.get(schema.key?).cloned();
            if let Some(key) = key_of(&record)
                .filter(|_| self.rows.iter().any(|(row, _)| key_of(row) == key_of(&record)))
            {
                return Err(format!("the table already has a row {key}; choose another id"));
            }
            if self.rows.len() == MOST_ROWS {
                return Err(format!(
                    "the table begins with at most {MOST_ROWS} rows; leave some out"
                ));
            }
            self.rows.push((record, row_names.next()));
        }
        Ok(())
    }

    /// Refuses a query whose answer or locks depend on a part of the table that is not modelled.
    pub fn admit(&mut self, query: &Query, names: &Names) -> Result<(), String> {
        if let Some(clock) = names.clocks.iter().find(|column| query.names(**column)) {
            return Err(format!(
                "the model has no clock for {}; use a version number",
                names.schema.name(*clock)
            ));
        }
        let is_changed =
            |index: &&Index| index.is_unique && index.columns.iter().any(|it| query.assigns(*it));
        if let Some(index) = names.indexes.iter().find(is_changed) {
            return Err(index.refusal(names));
        }
        for row in query.inserted() {
            let may_equal = |other: &[Expression], column: usize| {
                let pair = row.get(column).zip(other.get(column));
                pair.is_some_and(|(new, old)| {
                    (new == old && *new != Expression::NULL)
                        || new.has_variable()
                        || old.has_variable()
                })
            };
            let may_clash = |index: &&Index| {
                index.is_unique
                    && self
                        .inserted
                        .iter()
                        .any(|other| index.columns.iter().all(|it| may_equal(other, *it)))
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

    pub fn finish(self, schedule: &mut Schedule) {
        let names = &mut schedule.names;
        let schema = &names.schema;
        let queries: Vec<_> = schedule.steps.iter().flat_map(Step::queries).collect();
        let others: Vec<_> =
            (0..schema.columns.len()).filter(|column| schema.key != Some(*column)).collect();
        let is_assigned = |column: &usize| queries.iter().any(|query| query.assigns(*column));
        // A text that never changes and tells the rows apart names them, unless the key is a text.
        let is_title = |column: &usize| {
            let cells: Vec<_> =
                self.rows.iter().map(|((_, cells), _)| cells.get(*column)).collect();
            let are_distinct =
                cells.iter().enumerate().all(|(nth, cell)| !cells[..nth].contains(cell));
            matches!(schema.kind(*column), Kind::Text { .. })
                && !is_assigned(column)
                && are_distinct
        };
        let has_inserts = self.inserted.len() > self.rows.len();
        let needs_title = others.len() > 1
            && !has_inserts
            && !schema.key.is_some_and(|key| schema.kind(key).is_text());
        let title = others.iter().copied().find(is_title).filter(|_| needs_title);
        let those = |test: &dyn Fn(&usize) -> bool| {
            others
                .iter()
                .copied()
                .filter(|it| Some(*it) != title && test(it))
                .take(MOST_SHOWN_COLUMNS)
                .collect::<Vec<_>>()
        };
        let choices = [
            those(&is_assigned),
            those(&|column| queries.iter().any(|it| it.names(*column))),
            those(&|_| true),
        ];
        names.shown = choices.into_iter().find(|columns| !columns.is_empty()).unwrap_or(vec![0]);
        for ((id, cells), name) in self.rows {
            let id = schema.key.and_then(|key| schema.id(cells.get(key)?)).unwrap_or(id);
            names.rows.extend(
                name.or_else(|| Some(shortened(&cells.get(title?)?.to_string())))
                    .map(|name| (id, name)),
            );
            schedule.rows.insert(schedule.rows.partition_point(|row| row.0 < id), (id, cells));
        }
        schedule.numbering = self.numbering;
    }
}
