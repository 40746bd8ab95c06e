//! Parses one SQL statement, in the dialect of either product, by recursive descent. A statement
//! may have a condition on the session's earlier answers, as in `IF :seen > 0 THEN UPDATE seats SET
//! free = :seen - 1 WHERE id = 1`.
//!
//! Each method is named after what it parses. `tokens.take(words)` consumes the words if they come
//! next, and returns whether they did; `tokens.require(words)` fails if they do not.

mod create;
mod expressions;

pub use expressions::{FUNCTIONS, NOW};

use super::tokens::{Tokens, is_word_letter, shorten_name};
use super::transcript::is_one_of;
use super::{Command, Names, Step};
use crate::model::sql::{Datum, Expression, Kind, Query, Sort, Verb};
use crate::model::{IfLocked, Level, Mode, Session};
use explainer::ParseError;

pub const LEVELS: [(Level, &str); 4] = [
    (Level::ReadUncommitted, "READ UNCOMMITTED"),
    (Level::ReadCommitted, "READ COMMITTED"),
    (Level::RepeatableRead, "REPEATABLE READ"),
    (Level::Serializable, "SERIALIZABLE"),
];
/// Statements that begin like this touch no row, unless they have a FROM.
const HARMLESS: [&str; 14] = [
    "USE",
    "SHOW",
    "CREATE DATABASE",
    "DROP DATABASE IF EXISTS",
    "CREATE SCHEMA",
    "SET NAMES",
    "SELECT @ @",
    "SELECT sleep (",
    "DO sleep (",
    "SELECT pg_sleep (",
    "SELECT txid_current (",
    "SELECT pg_backend_pid (",
    "SELECT connection_id (",
    "SELECT version (",
];
/// The words that may follow a table or a selected value, and so are no other name for it.
const CLAUSES: &str = "FROM WHERE SET ORDER GROUP HAVING LIMIT FOR LOCK JOIN LEFT INNER UNION \
                       INTO RETURNING USING ELSE";

pub struct Parser<'a> {
    pub tokens: Tokens<'a>,
    /// What earlier statements have said about the table. Parsing adds to it.
    pub names: Names,
    /// The number at which `CREATE TABLE` lets its serial column begin.
    pub first_serial: u32,
    /// The number of terms so far, and the current depth of brackets. Both are limited.
    terms: u32,
    nesting: u32,
}

/// What a `SET` statement changes.
#[derive(Clone, Copy)]
pub enum Setting {
    NextLevel(Level),
    SessionLevel(Level),
    GlobalLevel(Level),
    Autocommit(bool),
}

impl Parser<'_> {
    pub fn new(code: &str, names: Names) -> Parser<'_> {
        Parser { tokens: Tokens::new(code), names, first_serial: 1, terms: 0, nesting: 0 }
    }

    /// Whether the statement touches no row, and so can be ignored.
    pub fn is_harmless(&self) -> bool {
        HARMLESS.iter().any(|words| self.tokens.follows(words))
            && !["FROM", "UPDATE", "INSERT"].iter().any(|word| self.tokens.has(word))
    }

    /// Reads a statement that begins with `SET`.
    pub fn setting(&mut self) -> Result<Option<Setting>, ParseError> {
        if !self.tokens.take("SET") {
            return Ok(None);
        }
        self.tokens.take("@ @");
        let scope = self.tokens.take_any(&["SESSION CHARACTERISTICS AS", "SESSION", "GLOBAL"]);
        self.tokens.take(".");
        let lasting_level =
            if scope == Some("GLOBAL") { Setting::GlobalLevel } else { Setting::SessionLevel };

        if self.tokens.take("TRANSACTION ISOLATION LEVEL") {
            let level = self.level()?;
            let setting =
                if scope.is_some() { lasting_level(level) } else { Setting::NextLevel(level) };
            return Ok(Some(setting));
        }

        // Otherwise it assigns a variable, as in `SET tx_isolation = 'READ-COMMITTED'`.
        let name = self.tokens.take_any(&[
            "autocommit",
            "transaction_isolation",
            "default_transaction_isolation",
            "tx_isolation",
        ]);
        let name = name.ok_or_else(|| {
            self.tokens
                .fault("only the isolation level and autocommit can be set; remove this line")
        })?;
        self.tokens.take_any(&["=", "TO"]);
        let value = self.tokens.peek().trim_matches('\'').replace('-', " ");
        let setting = if name != "autocommit" {
            let named = LEVELS.iter().find(|(_, words)| words.eq_ignore_ascii_case(&value));
            named.map(|(level, _)| lasting_level(*level))
        } else if is_one_of(&value, "1 on true") {
            Some(Setting::Autocommit(true))
        } else if is_one_of(&value, "0 off false") {
            Some(Setting::Autocommit(false))
        } else {
            None
        };
        let setting = setting
            .ok_or_else(|| self.tokens.expected("a level in quotes, or 0 or 1 for autocommit"))?;
        self.tokens.skip(1);
        Ok(Some(setting))
    }

    pub fn step(&mut self, session: Session, line: usize) -> Result<Step, ParseError> {
        let condition = if self.tokens.take("IF") { Some(self.condition()?) } else { None };
        if let Some(condition) = &condition {
            self.require_no_column(condition)?;
            self.tokens.require("THEN")?;
        }
        let command = self.command()?;
        let otherwise = if condition.is_some() && self.tokens.take("ELSE") {
            Some(self.command()?)
        } else {
            None
        };
        Ok(Step {
            session,
            line: line as u32,
            source: Vec::new(),
            level: None,
            condition,
            command,
            otherwise,
        })
    }

    pub fn command(&mut self) -> Result<Command, ParseError> {
        let query = match self.tokens.take_any(&["SELECT", "UPDATE", "INSERT", "DELETE", "TIMEOUT"])
        {
            Some("SELECT") => self.select()?,
            Some("UPDATE") => self.update()?,
            Some("INSERT") => self.insert()?,
            Some("DELETE") => Query::new(Verb::Delete, self.source()?),
            Some(_) => return Ok(Command::Timeout),
            None => return self.begin_or_end(),
        };
        Ok(Command::Query(query.into()))
    }

    fn begin_or_end(&mut self) -> Result<Command, ParseError> {
        let verb = self.tokens.take_any(&[
            "BEGIN",
            "START TRANSACTION",
            "COMMIT",
            "END",
            "ROLLBACK",
            "ABORT",
        ]);
        let verb = verb.ok_or_else(|| {
            self.tokens.expected("BEGIN, SELECT, UPDATE, INSERT, DELETE, COMMIT or ROLLBACK")
        })?;
        self.tokens.take_any(&["WORK", "TRANSACTION"]);
        Ok(match verb {
            "COMMIT" | "END" => Command::Commit,
            "ROLLBACK" | "ABORT" => Command::Rollback,
            _ => {
                let level =
                    if self.tokens.take("ISOLATION LEVEL") { Some(self.level()?) } else { None };
                self.tokens.take_any(&["READ WRITE", ", READ WRITE"]);
                Command::Begin(level)
            }
        })
    }

    fn level(&mut self) -> Result<Level, ParseError> {
        let found = LEVELS.iter().find(|(_, words)| self.tokens.take(words));
        let levels = "READ UNCOMMITTED, READ COMMITTED, REPEATABLE READ or SERIALIZABLE";
        found.map(|(level, _)| *level).ok_or_else(|| self.tokens.expected(levels))
    }

    /// What follows `INSERT`.
    pub fn insert(&mut self) -> Result<Query, ParseError> {
        self.tokens.require("INTO")?;
        self.table()?;
        let columns = match self.tokens.peek() {
            "(" => self.bracketed_list(Self::column)?,
            _ => (0..self.names.schema.columns.len()).collect(),
        };
        if columns.iter().enumerate().any(|(nth, column)| columns[..nth].contains(column)) {
            return Err(self.tokens.fault_before("a column is named twice; name it once"));
        }
        self.tokens
            .take_any(&["VALUES", "VALUE"])
            .ok_or_else(|| self.tokens.expected("“VALUES”"))?;
        let rows = self.list(|parser| parser.row(&columns))?;
        self.returning(Query::new(Verb::Insert(rows), None))
    }

    /// Parses the bracketed values for these columns. The other columns get their defaults.
    fn row(&mut self, columns: &[usize]) -> Result<Vec<Expression>, ParseError> {
        let defaults = self.names.schema.columns.iter().map(|column| column.default.clone());
        let mut row: Vec<_> = defaults.map(Expression::Constant).collect();
        for (nth, column) in columns.iter().enumerate() {
            self.tokens.require(if nth == 0 { "(" } else { "," })?;
            if let Some(cell) = row.get_mut(*column)
                && !self.tokens.take("DEFAULT")
            {
                *cell = self.value_for(*column)?;
                self.require_no_column(cell)?;
            }
        }
        self.tokens.require(")")?;
        Ok(row)
    }

    fn require_no_column(&self, expression: &Expression) -> Result<(), ParseError> {
        if expression.has_column() {
            let why = "a name has no value here; write a constant, or a variable such as :seen";
            return Err(self.tokens.fault_before(why));
        }
        Ok(())
    }

    fn value_for(&mut self, column: usize) -> Result<Expression, ParseError> {
        let value = self.scalar()?;
        let kind = self.names.schema.kind(column);
        let value = self.converted(value, kind)?;
        let needs_int = kind == Kind::INT || self.names.schema.key == Some(column);
        if needs_int
            && matches!(value.constant(), Some(number @ Datum::Number(_)) if number.int().is_none())
        {
            return Err(self.tokens.fault_before(
                "this number does not fit into an int; use a whole one from -2147483648 to \
                 2147483647",
            ));
        }
        Ok(value)
    }

    fn select(&mut self) -> Result<Query, ParseError> {
        let ungrouped = self
            .tokens
            .fault("a column beside an aggregate is not modelled; select one group with WHERE");
        let item = |parser: &mut Self| parser.expression().inspect(|_| parser.skip_alias());
        self.skip_qualifier();
        let output = if self.tokens.take("*") { Vec::new() } else { self.list(item)? };
        let mut query = Query { output, ..Query::new(Verb::Read, self.source()?) };
        if query.aggregates() && query.output.iter().any(|item| item.aggregated(&[]).has_column()) {
            return Err(ungrouped);
        }

        // In a table of just a key and a value, any list of columns counts as `*`, so that both
        // `:seen` and `:id` get a value.
        let has_only_columns =
            query.output.iter().all(|item| matches!(item, Expression::Column(_)));
        if self.names.schema.is_pair() && has_only_columns {
            query.output.clear();
        }

        if self.tokens.take("ORDER BY") {
            query.order = self.list(Self::sort)?;
            let is_by_rising_key =
                |sort: &Sort| Some(sort.column) == self.names.schema.key && !sort.is_descending;
            if query.order.first().is_some_and(is_by_rising_key) {
                query.order.clear();
                query.is_in_key_order = true;
            }
        }

        // LIMIT may come before or after the locking clause.
        query.limit = self.limit()?;
        query.verb = self.lock();
        query.limit = query.limit.or(self.limit()?);
        if query.limit.is_some() && query.order.is_empty() && !query.aggregates() {
            query.is_in_key_order = true;
        }
        Ok(query)
    }

    fn sort(&mut self) -> Result<Sort, ParseError> {
        Ok(Sort {
            column: self.column()?,
            is_descending: self.tokens.take_any(&["ASC", "DESC"]) == Some("DESC"),
        })
    }

    fn limit(&mut self) -> Result<Option<usize>, ParseError> {
        // `LIMIT 0` is not modelled. It stays unread, and the caller reports the leftover.
        if self.tokens.follows("LIMIT 0") || !self.tokens.take("LIMIT") {
            return Ok(None);
        }
        Ok(Some(self.count()? as usize))
    }

    fn lock(&mut self) -> Verb {
        let mode = match self.tokens.take_any(&[
            "FOR UPDATE",
            "FOR NO KEY UPDATE",
            "FOR SHARE",
            "LOCK IN SHARE MODE",
        ]) {
            None => return Verb::Read,
            Some("FOR UPDATE" | "FOR NO KEY UPDATE") => Mode::Update,
            Some(_) => Mode::Share,
        };
        let if_locked = match self.tokens.take_any(&["NOWAIT", "SKIP LOCKED"]) {
            None => IfLocked::Wait,
            Some("NOWAIT") => IfLocked::Fail,
            Some(_) => IfLocked::Skip,
        };
        Verb::Lock(mode, if_locked)
    }

    fn update(&mut self) -> Result<Query, ParseError> {
        self.table()?;
        self.skip_alias();
        self.tokens.require("SET")?;
        let query = Query::new(Verb::Update(self.list(Self::assignment)?), self.filter()?);
        self.returning(query)
    }

    fn returning(&mut self, query: Query) -> Result<Query, ParseError> {
        let output = match self.tokens.take_any(&["RETURNING *", "RETURNING"]) {
            None => Vec::new(),
            Some("RETURNING") => self.list(Self::scalar)?,
            Some(_) => (0..self.names.schema.columns.len()).map(Expression::Column).collect(),
        };
        Ok(Query { output, ..query })
    }

    fn assignment(&mut self) -> Result<(usize, Expression), ParseError> {
        let column = self.column()?;
        if self.names.schema.key == Some(column) {
            return Err(self.tokens.fault_before(
                "changing a key is not modelled; delete the row, and insert another",
            ));
        }
        self.tokens.require("=")?;
        Ok((column, self.value_for(column)?))
    }

    /// Reads `FROM … WHERE …`, and returns the condition.
    fn source(&mut self) -> Result<Option<Expression>, ParseError> {
        self.tokens.require("FROM")?;
        self.table()?;
        self.skip_alias();
        self.filter()
    }

    fn filter(&mut self) -> Result<Option<Expression>, ParseError> {
        if self.tokens.take("WHERE") { Ok(Some(self.condition()?)) } else { Ok(None) }
    }

    /// Without AS, a word is an alias only before a clause, so that no keyword is taken for one.
    fn skip_alias(&mut self) {
        let word = self.tokens.peek();
        let next = self.tokens.ahead(1);
        let is_name = word.starts_with(char::is_alphabetic) && !is_one_of(word, CLAUSES);
        let looks_like_alias = next == "," || is_one_of(next, CLAUSES) || word.len() == 1;
        if self.tokens.take("AS") || (is_name && looks_like_alias) {
            self.tokens.skip(1);
        }
    }

    /// Skips `public.` before a table, or `accounts.` before a column.
    fn skip_qualifier(&mut self) {
        if self.tokens.ahead(1) == "." {
            self.tokens.skip(2);
        }
    }

    fn list<T>(
        &mut self,
        item: impl Fn(&mut Self) -> Result<T, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        let mut items = vec![item(self)?];
        while self.tokens.take(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    fn bracketed_list<T>(
        &mut self,
        item: fn(&mut Self) -> Result<T, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        self.tokens.require("(")?;
        let items = self.list(item)?;
        self.tokens.require(")")?;
        Ok(items)
    }

    /// A number from 0 that fits into an `int`.
    fn count(&mut self) -> Result<u32, ParseError> {
        let count: i32 =
            self.tokens.peek().parse().map_err(|_| self.tokens.expected("a whole number"))?;
        self.tokens.skip(1);
        Ok(count.unsigned_abs())
    }

    fn name(&mut self, what: &str) -> Result<String, ParseError> {
        let word = self.tokens.peek();
        let is_keyword = ["FROM", "WHERE", "SET", "VALUES"]
            .iter()
            .any(|keyword| keyword.eq_ignore_ascii_case(word));
        if is_keyword
            || !word.starts_with(|first: char| is_word_letter(first) && !first.is_numeric())
        {
            return Err(self.tokens.expected(what));
        }
        if shorten_name(word) != word {
            return Err(self.tokens.fault("this name is too long; use at most 30 letters"));
        }
        self.tokens.skip(1);
        Ok(word.to_ascii_lowercase())
    }

    /// Parses the table's name. The first use sets it, and every later one must repeat it.
    pub fn table(&mut self) -> Result<(), ParseError> {
        self.skip_qualifier();
        match &self.names.table {
            None => self.names.table = Some(self.name("the name of the table")?),
            Some(table) if self.tokens.take(table) => {}
            Some(table) => {
                return Err(self
                    .tokens
                    .expected(&format!("{table}, because a schedule has one table")));
            }
        }
        Ok(())
    }

    fn column(&mut self) -> Result<usize, ParseError> {
        const VALUE: usize = 1;
        self.skip_qualifier();
        let columns = &self.names.schema.columns;
        if let Some(column) = columns.iter().position(|column| self.tokens.take(&column.name)) {
            self.names.is_value_named |= column == VALUE;
            return Ok(column);
        }
        if self.names.is_declared {
            let names: Vec<&str> = columns.iter().map(|column| &*column.name).collect();
            let wanted = format!("a column ({}), or a text in single quotes", names.join(", "));
            return Err(self.tokens.expected(&wanted));
        }

        // Without CREATE TABLE, the first unknown name becomes the name of the value column.
        let name = self.name("the name of a column")?;
        match self.names.schema.columns.get_mut(VALUE) {
            Some(column) if !self.names.is_value_named => {
                column.name = name;
                self.names.is_value_named = true;
                Ok(VALUE)
            }
            _ => {
                Err(self.tokens.fault_before("this column is unknown; add CREATE TABLE at the top"))
            }
        }
    }
}
