//! Reads the rows of the first table in a database dump, from SQL's `INSERT`, and from `COPY` as
//! pg_dump writes it:
//!
//! ```text
//! INSERT INTO t (id, ware) VALUES (1, 'tea pot'), (2, 'rug');
//!
//! COPY t (id, ware) FROM stdin;
//! 1<tab>tea pot
//! \.
//! ```
//!
//! A statement may span many lines, and a line may have many rows, so this is a state machine.

use crate::records::row::Texts;
use link::shorten;

/// The most bytes between `INSERT` and `VALUES`.
const LONGEST_HEAD: usize = 4_000;
const MOST_COLUMNS: usize = 200;
/// How the statements that add rows begin.
const INSERTING: [&str; 3] = ["insert ", "replace into ", "copy "];
/// How the statements that change rows begin.
const CHANGING: [&str; 2] = ["update ", "delete from "];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    BetweenStatements,
    /// In an `INSERT`, before `VALUES`. Holds the statement so far.
    Head(String),
    BetweenRows,
    InRow(Tuple),
    /// In the lines after `COPY`.
    Copying,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inserts {
    pub names: Vec<String>,
    /// Only the rows of this table are read.
    first_table: String,
    /// The table of the current statement.
    current_table: String,
    /// The position of each of `names` in the current statement. Empty if they are in their order.
    column_positions: Vec<Option<usize>>,
    /// Whether the current statement is from MySQL, where a backslash always escapes.
    is_mysql: bool,
    stage: Stage,
}

impl Inserts {
    /// Recognises a dump by its first lines.
    pub fn of(lines: &[&str]) -> Option<Inserts> {
        let first_insert = lines.iter().position(|line| begins_with(line, &INSERTING))?;
        // A log of queries has inserts too, but more other statements. pg_dump's own queries do not
        // count.
        let count = |starts: &[&str]| lines.iter().filter(|line| begins_with(line, starts)).count();
        let query_count = count(&["select "]) - count(&["select pg_catalog."]);
        if count(&CHANGING) + query_count > count(&INSERTING) {
            return None;
        }

        // Read on trial, far enough for a statement with a line for each name and each value.
        let mut trial = Inserts::default();
        let mut has_rows = false;
        for line in lines[first_insert..].iter().take(2 * MOST_COLUMNS) {
            _ = trial.line(line, &mut |_| has_rows = true);
        }
        if !has_rows {
            return None;
        }

        let Inserts { first_table, mut names, .. } = trial;
        if names.is_empty() {
            names = names_in_create_table(lines, &first_table).unwrap_or_default();
        }
        Some(Inserts { names, first_table, ..Inserts::default() })
    }

    /// Whether the lines so far end within a statement's head or within a row.
    pub fn is_open(&self) -> bool {
        matches!(self.stage, Stage::Head(_) | Stage::InRow(_))
    }

    /// Calls `on_row` for each row that ends in this line.
    pub fn line(&mut self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        // These errors do not stop the reading of the line. The first of them is returned.
        let mut result = Ok(());
        if self.is_open() && begins_with(line, &["insert into "]) {
            self.stage = Stage::BetweenStatements;
            result = Err("the statement above this line is cut off".into());
        }

        let mut rest = line;
        while !rest.is_empty() {
            // Each arm gives the next stage, and the text that is left for it.
            (self.stage, rest) = match std::mem::take(&mut self.stage) {
                Stage::BetweenStatements if begins_with(rest, &["copy "]) => {
                    let Some((head, _)) = split_at_keyword(rest, "from stdin") else { break };
                    result = result.and(self.begin_statement(head));
                    (Stage::Copying, "")
                }
                Stage::BetweenStatements => self.find_next_insert(rest)?,
                Stage::Head(head) => match split_at_keyword(rest, "values") {
                    Some((end_of_head, rows)) => {
                        result = result.and(self.begin_statement(&(head + end_of_head)));
                        (Stage::BetweenRows, rows)
                    }
                    None if rest.contains(';') || head.len() > LONGEST_HEAD => {
                        return Err("this INSERT has no VALUES, and is left out".into());
                    }
                    None => (Stage::Head(head + rest + " "), ""),
                },
                Stage::BetweenRows => find_next_row(rest),
                Stage::InRow(mut tuple) => match tuple.read(rest, self.is_mysql) {
                    Some(after_row) => {
                        self.emit(&tuple.cells, on_row);
                        (Stage::BetweenRows, after_row)
                    }
                    None => (Stage::InRow(tuple), ""),
                },
                Stage::Copying if rest.trim_ascii() == "\\." => (Stage::BetweenStatements, ""),
                Stage::Copying => {
                    self.emit(&rest.split('\t').collect(), on_row);
                    (Stage::Copying, "")
                }
            };
        }
        result
    }

    /// Begins an `INSERT`, or skips another statement. Returns the next stage and the text for it.
    fn find_next_insert<'a>(&self, text: &'a str) -> Result<(Stage, &'a str), String> {
        if begins_with(text, &INSERTING) {
            return Ok((Stage::Head(String::new()), text));
        }
        let is_stray_row = begins_with(text, &["("]) && !self.current_table.is_empty();
        if is_stray_row || begins_with(text, &CHANGING) {
            return Err("this line is not part of an INSERT, and is left out".into());
        }
        let after_statement = text.split_once(';').map_or("", |(_, rest)| rest);
        Ok((Stage::BetweenStatements, after_statement))
    }

    /// Notes the table and the columns in a head such as `INSERT INTO t (a, b)`.
    fn begin_statement(&mut self, head: &str) -> Result<(), String> {
        let (table, after_bracket) = split_table_name(head);
        let list = after_bracket.split(')').next().unwrap_or_default();
        let names: Vec<String> =
            list.split_terminator(',').map(unquoted_name).take(MOST_COLUMNS).collect();
        if self.first_table.is_empty() {
            self.first_table = table.clone();
            self.names = names.clone();
        }
        self.current_table = table;
        self.is_mysql = head.contains('`');

        self.column_positions.clear();
        if !names.is_empty() && names != self.names {
            let position_of =
                |wanted: &String| names.iter().position(|name| name.eq_ignore_ascii_case(wanted));
            self.column_positions.extend(self.names.iter().map(position_of));
        }

        if !self.is_in_first_table() {
            let table = shorten(&self.first_table);
            return Err(format!("only the table “{table}” is read, so these rows are left out"));
        }
        Ok(())
    }

    fn is_in_first_table(&self) -> bool {
        self.current_table.eq_ignore_ascii_case(&self.first_table)
    }

    /// Passes on a row of the first table, with its cells in the order of `names`.
    fn emit(&self, cells: &Texts, on_row: &mut dyn FnMut(&Texts)) {
        if !self.is_in_first_table() {
            return;
        }
        if self.column_positions.is_empty() {
            on_row(cells);
            return;
        }
        let cell_at = |position: &Option<usize>| position.and_then(|index| cells.get(index));
        let reordered = self.column_positions.iter().map(cell_at).map(Option::unwrap_or_default);
        on_row(&reordered.collect());
    }
}

/// Begins the next row of an `INSERT`, or ends the statement. Returns the next stage and the text
/// for it.
fn find_next_row(text: &str) -> (Stage, &str) {
    let text = text.trim_start_matches([',', ' ', '\t']);
    if text.is_empty() || text.starts_with("--") {
        (Stage::BetweenRows, "")
    } else if let Some(values) = text.strip_prefix('(') {
        (Stage::InRow(Tuple::default()), values)
    } else {
        (Stage::BetweenStatements, text)
    }
}

/// The values within a pair of brackets, as far as they have been read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Tuple {
    /// The complete values.
    cells: Texts,
    /// What the current value has outside of strings.
    unquoted: String,
    /// The strings of the current value. If there are any, the first is taken as the value, as in
    /// `DATE '2026-03-03'` or `'a'::text`.
    strings: Vec<String>,
    /// The quotation mark of the last string, while that is open.
    open_quote: Option<char>,
    /// How many brackets within the current value are open.
    depth: usize,
}

impl Tuple {
    /// Reads on, and returns the text after the closing bracket if the bracket is in this line.
    fn read<'a>(&mut self, line: &'a str, is_mysql: bool) -> Option<&'a str> {
        let mut letters = line.chars();
        while let Some(letter) = letters.next() {
            if let Some((quote, string)) = self.open_quote.zip(self.strings.last_mut()) {
                if is_escape(letter, letters.as_str(), quote, is_mysql) {
                    // `\n`, `\r` and `\t` become spaces.
                    let unescape = |escaped| if "nrt".contains(escaped) { ' ' } else { escaped };
                    string.extend(letters.next().map(unescape));
                } else if letter == quote {
                    self.open_quote = None;
                } else {
                    string.push(letter);
                }
                continue;
            }

            match letter {
                '\'' | '"' => {
                    self.open_quote = Some(letter);
                    self.strings.push(String::new());
                }
                ',' if self.depth == 0 => self.end_value(),
                ')' if self.depth == 0 => {
                    self.end_value();
                    return Some(letters.as_str());
                }
                _ => self.push_unquoted(letter),
            }
        }

        // A line break within a string becomes a space.
        if let Some((_, string)) = self.open_quote.zip(self.strings.last_mut()) {
            string.push(' ');
        }
        None
    }

    fn push_unquoted(&mut self, letter: char) {
        match letter {
            '(' | '[' | '{' => self.depth += 1,
            ')' | ']' | '}' => self.depth = self.depth.saturating_sub(1),
            _ => {}
        }
        self.unquoted.push(letter);
    }

    fn end_value(&mut self) {
        self.cells.push(self.strings.first().map_or(self.unquoted.trim(), String::as_str));
        self.strings.clear();
        self.unquoted.clear();
    }
}

/// Whether a character of a string escapes the next one. `rest` is the text after it.
fn is_escape(letter: char, rest: &str, quote: char, is_mysql: bool) -> bool {
    let after_quote = rest.strip_prefix(quote);
    if letter == '\\' {
        // In standard SQL, `'C:\'` is a whole string. So outside MySQL, a backslash escapes only a
        // quotation mark after which the value goes on.
        is_mysql || after_quote.is_some_and(|text| !text.starts_with([',', ')']))
    } else {
        // A quotation mark is escaped by doubling it.
        letter == quote && after_quote.is_some()
    }
}

/// Whether a line begins with one of these texts, ignoring case and indentation.
fn begins_with(line: &str, starts: &[&str]) -> bool {
    let line = line.trim_ascii_start();
    starts
        .iter()
        .any(|start| line.get(..start.len()).is_some_and(|text| text.eq_ignore_ascii_case(start)))
}

fn unquoted_name(name: &str) -> String {
    name.trim().replace(['`', '"', '[', ']'], "")
}

/// Splits a text around the first occurrence of a keyword that is a word of its own.
fn split_at_keyword<'a>(text: &'a str, keyword: &str) -> Option<(&'a str, &'a str)> {
    let is_in_name = |letter: char| letter.is_alphanumeric() || "_`\"[".contains(letter);
    for (offset, window) in text.as_bytes().windows(keyword.len()).enumerate() {
        if window.eq_ignore_ascii_case(keyword.as_bytes())
            && let Some(before) = text.get(..offset)
            && let Some(after) = text.get(offset + keyword.len()..)
            && !before.ends_with(is_in_name)
            && !after.starts_with(is_in_name)
        {
            return Some((before, after));
        }
    }
    None
}

/// The table in `INSERT INTO t (a, b)` or `CREATE TABLE t (…`, and the text after the bracket.
fn split_table_name(head: &str) -> (String, &str) {
    let (before_bracket, after_bracket) = head.split_once('(').unwrap_or((head, ""));
    let table = before_bracket.split_ascii_whitespace().next_back().unwrap_or_default();
    (unquoted_name(table), after_bracket)
}

/// The column names in the `CREATE TABLE` of a table.
fn names_in_create_table(lines: &[&str], table: &str) -> Option<Vec<String>> {
    const CONSTRAINTS: [&str; 8] =
        ["primary ", "key ", "unique ", "constraint ", "foreign ", "index ", "check ", "fulltext "];
    const COLUMNS_NAMED_KEY: [&str; 3] = ["key text", "key varchar", "key int"];
    let start = lines.iter().position(|line| {
        begins_with(line, &["create table "]) && split_table_name(line).0 == table
    })?;
    let end = lines.len().min(start + MOST_COLUMNS);

    // `Tuple` would take a string for the whole definition of a column. So quoted names get
    // backticks, and strings such as default values are removed.
    let statement = lines[start..end].join(" ").replace('"', "`");
    let statement: String = statement.split('\'').step_by(2).collect();
    let (_, after_bracket) = split_table_name(&statement);
    let mut definitions = Tuple::default();
    let is_mysql = false;
    definitions.read(after_bracket, is_mysql)?;

    let columns = definitions.cells.iter().filter(|definition| {
        !begins_with(definition, &CONSTRAINTS) || begins_with(definition, &COLUMNS_NAMED_KEY)
    });
    let names = columns.filter_map(|definition| definition.split_ascii_whitespace().next());
    Some(names.map(unquoted_name).take(MOST_COLUMNS).collect())
}
