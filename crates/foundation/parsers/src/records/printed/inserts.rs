//! The rows of the first table in a dump: SQL's `INSERT`, and `COPY` as pg_dump writes it.

use crate::records::row::Texts;
use link::shorten;

/// The most bytes between `INSERT` and `VALUES`.
const LONGEST_HEAD: usize = 4_000;
const MOST_COLUMNS: usize = 200;
const STARTS: [&str; 3] = ["insert ", "replace into ", "copy "];
const CHANGES: [&str; 2] = ["update ", "delete from "];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    Outside,
    /// The statement so far, before its values.
    Head(String),
    BetweenRows,
    Row(Tuple),
    Copying,
}

/// The values within a pair of brackets, as far as they have been read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Tuple {
    cells: Texts,
    /// What the current value has outside of strings.
    bare: String,
    /// Its first string stands for the value, as in `DATE '2026-03-03'` or `'a'::text`.
    strings: Vec<String>,
    quote: Option<char>,
    depth: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inserts {
    pub names: Vec<String>,
    table: String,
    /// The table of the current statement.
    target: String,
    /// Where each column is in the current statement. Empty: they are in their order.
    order: Vec<Option<usize>>,
    is_mysql: bool,
    stage: Stage,
}

fn begins(line: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| {
        line.trim_ascii_start().get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start))
    })
}

fn unquoted(name: &str) -> String {
    name.trim().replace(['`', '"', '[', ']'], "")
}

/// Splits a text around a keyword that is a word of its own.
fn around<'a>(text: &'a str, keyword: &str) -> Option<(&'a str, &'a str)> {
    let is_in_name = |c: char| c.is_alphanumeric() || "_`\"[".contains(c);
    let mut splits = text.as_bytes().windows(keyword.len()).enumerate();
    splits.find_map(|(at, word)| {
        word.eq_ignore_ascii_case(keyword.as_bytes()).then_some(())?;
        let before = text.get(..at)?;
        let after = text.get(at + keyword.len()..)?;
        (!before.ends_with(is_in_name) && !after.starts_with(is_in_name)).then_some((before, after))
    })
}

/// The table in `INSERT INTO t (a, b)` or `CREATE TABLE t (…`, and what follows the bracket.
fn table_of(head: &str) -> (String, &str) {
    let (before, list) = head.split_once('(').unwrap_or((head, ""));
    (unquoted(before.split_ascii_whitespace().next_back().unwrap_or_default()), list)
}

/// The names in the `CREATE TABLE` of a table.
fn declared_names(lines: &[&str], table: &str) -> Option<Vec<String>> {
    const CONSTRAINTS: [&str; 8] =
        ["primary ", "key ", "unique ", "constraint ", "foreign ", "index ", "check ", "fulltext "];
    let start = lines
        .iter()
        .position(|line| begins(line, &["create table "]) && table_of(line).0 == table)?;
    let statement = lines[start..lines.len().min(start + MOST_COLUMNS)].join(" ").replace('"', "`");
    let statement: String = statement.split('\'').step_by(2).collect();
    let mut tuple = Tuple::default();
    tuple.read(table_of(&statement).1, false)?;
    let is_column = |it: &&str| {
        !begins(it, &CONSTRAINTS) || begins(it, &["key text", "key varchar", "key int"])
    };
    let names =
        tuple.cells.iter().filter(is_column).filter_map(|it| it.split_ascii_whitespace().next());
    Some(names.map(unquoted).take(MOST_COLUMNS).collect())
}

impl Tuple {
    /// Returns the text after the closing bracket, if that is in this line.
    fn read<'a>(&mut self, text: &'a str, is_mysql: bool) -> Option<&'a str> {
        let mut rest = text.chars();
        while let Some(c) = rest.next() {
            if let Some((quote, string)) = self.quote.zip(self.strings.last_mut()) {
                let after_quote = rest.as_str().strip_prefix(quote);
                let escapes = c == '\\'
                    && (is_mysql || after_quote.is_some_and(|it| !it.starts_with([',', ')'])));
                if escapes || (c == quote && after_quote.is_some()) {
                    string.extend(rest.next().map(|it| if "nrt".contains(it) { ' ' } else { it }));
                } else if c == quote {
                    self.quote = None;
                } else {
                    string.push(c);
                }
            } else if c == '\'' || c == '"' {
                self.quote = Some(c);
                self.strings.push(String::new());
            } else if self.depth == 0 && (c == ',' || c == ')') {
                self.cells.push(self.strings.first().map_or(self.bare.trim(), String::as_str));
                self.strings.clear();
                self.bare.clear();
                if c == ')' {
                    return Some(rest.as_str());
                }
            } else {
                self.depth = (self.depth + usize::from("([{".contains(c)))
                    .saturating_sub(usize::from(")]}".contains(c)));
                self.bare.push(c);
            }
        }
        if let Some((_, string)) = self.quote.zip(self.strings.last_mut()) {
            string.push(' ');
        }
        None
    }
}

impl Inserts {
    pub fn of(lines: &[&str]) -> Option<Inserts> {
        let first = lines.iter().position(|line| begins(line, &STARTS))?;
        let count = |starts: &[&str]| lines.iter().filter(|line| begins(line, starts)).count();
        // A log of queries has inserts too.
        if count(&CHANGES) + count(&["select "]) > count(&STARTS) + count(&["select pg_catalog."]) {
            return None;
        }
        let mut trial = Inserts::default();
        let mut has_rows = false;
        for line in lines[first..].iter().take(2 * MOST_COLUMNS) {
            _ = trial.line(line, &mut |_| has_rows = true);
        }
        let Inserts { table, names, .. } = has_rows.then_some(trial)?;
        let names = if names.is_empty() {
            declared_names(lines, &table).unwrap_or_default()
        } else {
            names
        };
        Some(Inserts { names, table, ..Inserts::default() })
    }

    fn begin(&mut self, head: &str) -> Result<(), String> {
        let (target, list) = table_of(head);
        let list = list.split(')').next().unwrap_or_default();
        let names: Vec<String> =
            list.split_terminator(',').map(unquoted).take(MOST_COLUMNS).collect();
        if self.table.is_empty() {
            self.table = target.clone();
            self.names = names.clone();
        }
        self.order.clear();
        if !names.is_empty() && names != self.names {
            self.order.extend(
                self.names
                    .iter()
                    .map(|name| names.iter().position(|it| it.eq_ignore_ascii_case(name))),
            );
        }
        self.target = target;
        self.is_mysql = head.contains('`');
        if self.is_first_table() {
            return Ok(());
        }
        Err(format!(
            "only the table “{}” is read, so these rows are left out",
            shorten(&self.table)
        ))
    }

    fn is_first_table(&self) -> bool {
        self.target.eq_ignore_ascii_case(&self.table)
    }

    fn row(&self, cells: &Texts, take: &mut dyn FnMut(&Texts)) {
        if self.is_first_table() && self.order.is_empty() {
            take(cells);
        } else if self.is_first_table() {
            take(
                &self
                    .order
                    .iter()
                    .map(|at| at.and_then(|at| cells.get(at)).unwrap_or_default())
                    .collect(),
            );
        }
    }

    pub fn is_open(&self) -> bool {
        matches!(self.stage, Stage::Head(_) | Stage::Row(_))
    }

    pub fn line(&mut self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        let mut rest = line;
        let mut result = Ok(());
        if matches!(self.stage, Stage::Row(_) | Stage::Head(_)) && begins(line, &["insert into "]) {
            self.stage = Stage::Outside;
            result = Err("the statement above this line is cut off".into());
        }
        while !rest.is_empty() {
            let after_statement = move || rest.split_once(';').map_or("", |it| it.1);
            (self.stage, rest) = match std::mem::take(&mut self.stage) {
                Stage::Outside if begins(rest, &["copy "]) => match around(rest, "from stdin") {
                    Some((head, _)) => {
                        result = result.and(self.begin(head));
                        (Stage::Copying, "")
                    }
                    None => (Stage::Outside, ""),
                },
                Stage::Outside if begins(rest, &STARTS) => (Stage::Head(String::new()), rest),
                Stage::Outside
                    if begins(rest, &CHANGES)
                        || (begins(rest, &["("]) && !self.target.is_empty()) =>
                {
                    return Err("this line is not part of an INSERT, and is left out".into());
                }
                Stage::Outside => (Stage::Outside, after_statement()),
                Stage::Head(head) => match around(rest, "values") {
                    Some((end, values)) => {
                        result = result.and(self.begin(&(head + end)));
                        (Stage::BetweenRows, values)
                    }
                    None if rest.contains(';') || head.len() > LONGEST_HEAD => {
                        return Err("this INSERT has no VALUES, and is left out".into());
                    }
                    None => (Stage::Head(head + rest + " "), ""),
                },
                Stage::BetweenRows => match rest.trim_start_matches([',', ' ', '\t']) {
                    next if next.is_empty() || next.starts_with("--") => (Stage::BetweenRows, ""),
                    next => next
                        .strip_prefix('(')
                        .map_or((Stage::Outside, next), |it| (Stage::Row(Tuple::default()), it)),
                },
                Stage::Row(mut tuple) => match tuple.read(rest, self.is_mysql) {
                    Some(after) => {
                        self.row(&tuple.cells, take);
                        (Stage::BetweenRows, after)
                    }
                    None => (Stage::Row(tuple), ""),
                },
                Stage::Copying if rest.trim_ascii() == "\\." => (Stage::Outside, ""),
                Stage::Copying => {
                    self.row(&rest.split('\t').collect(), take);
                    (Stage::Copying, "")
                }
            };
        }
        result
    }
}
