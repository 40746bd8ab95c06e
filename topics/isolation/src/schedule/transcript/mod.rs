//! Cuts pasted text into statements (*pieces*), and finds the session of each. It knows no grammar
//! beyond their first words.
//!
//! The text may be a script with comments, a terminal log with prompts and the client's output, or
//! a Markdown table with a column for each session. For example:
//!
//! ```text
//! -- Session 1
//! shop=# UPDATE stock SET n = 7;
//! UPDATE 1
//! SELECT * FROM stock; -- T2
//! ```

mod labels;

pub use labels::{Label, is_one_of, leading};

use super::tokens::{Tokens, is_word_letter, quoted_length};
use explainer::{Fit, ParseError};
use labels::first_word;

pub const MOST_BYTES: usize = 8_000;
const VERBS: &str = "SELECT UPDATE INSERT DELETE BEGIN START COMMIT END ROLLBACK ABORT TIMEOUT IF \
                     SET CREATE DROP USE SHOW ALTER TRUNCATE LOCK SAVEPOINT REPLACE WITH";
/// How the messages of psql and mysql begin.
const ANSWERS: [&str; 11] = [
    "Query OK",
    "Rows matched",
    "Records:",
    "Empty set",
    "Database changed",
    "ERROR",
    "DETAIL:",
    "HINT:",
    "CONTEXT:",
    "WARNING:",
    "Time:",
];

/// One statement.
#[derive(Default)]
pub struct Piece {
    /// The text from `start` on, with spaces in place of comments, prompts and line ends.
    pub code: String,
    /// Its byte offset in the whole text.
    pub start: usize,
    pub first_line: usize,
    pub last_line: usize,
    /// From its own lines.
    pub label: Option<Label>,
    /// The label of the heading above it.
    pub heading: Option<Label>,
    pub comments: Vec<String>,
}

impl Piece {
    /// The label of its session. One on its own lines overrides the heading.
    pub fn session(&self) -> Option<&Label> {
        self.label.as_ref().or(self.heading.as_ref())
    }
}

/// The statements and comments of a text. The private fields are the state between two lines.
#[derive(Default)]
pub struct Transcript<'a> {
    pub pieces: Vec<Piece>,
    /// The comments that have a line of their own.
    pub remarks: Vec<&'a str>,
    /// The lines with headings, and with what a client has printed.
    pub decoration: Vec<usize>,
    /// Their places count from the start of the text.
    pub faults: Vec<ParseError>,
    heading: Option<Label>,
    /// Whether no statement has followed the heading yet.
    is_heading_new: bool,
    /// The sessions of a Markdown table's columns.
    columns: Vec<Option<Label>>,
    /// The headings that are side by side, each with its distance from the start of the line.
    sides: Vec<(usize, Label)>,
    /// The byte offset of the current line.
    line_start: usize,
    /// Whether the last piece still lacks its end.
    is_open: bool,
    /// Where a comment in `/* */` began, if it is still open.
    open_comment: Option<usize>,
    /// Whether the last statement had a prompt, so that a bare `COMMIT` is its echo.
    was_prompted: bool,
    /// Whether the lines are the rows of psql's answer.
    is_in_result: bool,
}

fn begins_statement(text: &str) -> bool {
    text.trim_start().starts_with(is_word_letter) && is_one_of(first_word(text).0, VERBS)
}

fn has_verb(line: &str) -> bool {
    line.split(|letter| !is_word_letter(letter)).any(begins_statement)
}

/// Whether a line is a horizontal rule, such as `----+----`.
fn is_rule(line: &str) -> bool {
    line.contains(['-', '=', '_']) && line.chars().all(|sign| "-+=_|: ".contains(sign))
}

/// Whether psql or mysql has printed this line.
fn is_output(line: &str) -> bool {
    let (word, rest) = first_word(line);
    let counts_rows = word.parse::<u32>().is_ok() && is_one_of(first_word(rest).0, "row rows");
    let is_tag =
        is_one_of(word, "INSERT UPDATE DELETE") && rest.replace(' ', "").parse::<u32>().is_ok();
    let is_wait = word == "Process" && rest.contains(" waits for ");
    let is_table_row = line.contains('|') && !has_verb(line);
    counts_rows
        || is_tag
        || is_wait
        || is_table_row
        || ANSWERS.iter().any(|start| line.starts_with(start))
}

impl<'a> Transcript<'a> {
    pub fn new(text: &'a str) -> Transcript<'a> {
        let mut transcript = Transcript::default();
        let mut start = 0;
        let mut lines = text.split('\n').enumerate().peekable();
        while let Some((number, line)) = lines.next() {
            if start + line.len() >= MOST_BYTES {
                let why = format!(
                    "a schedule has at most {MOST_BYTES} bytes, so the rest is left out; shorten \
                     it"
                );
                transcript.faults.push(ParseError { from: start, to: start, why });
                return transcript;
            }
            let bare = line
                .trim_start_matches(|letter: char| letter.is_whitespace() || letter == '\u{feff}');
            let is_underlined = lines.peek().is_some_and(|(_, next)| is_rule(next.trim()));
            transcript.line_start = start;
            transcript.find_sides(line);
            if !transcript.sides.is_empty() && line.contains('\t') {
                transcript.fault(
                    start,
                    "with tabs, a statement’s column is unclear; put | between the sessions",
                );
            }
            let indent = line.len() - bare.len();
            transcript.line(number, start + indent, bare.trim_end(), is_underlined);
            start += line.len() + 1;
        }
        if let Some(from) = transcript.open_comment {
            transcript.fault(from, "this comment never ends; close it with */");
        }
        transcript
    }

    fn fault(&mut self, from: usize, why: &str) {
        self.faults.push(ParseError { from, to: from, why: why.into() });
    }

    /// Classifies one trimmed line as a heading, a client's output or code. `start` is its byte
    /// offset, and `is_underlined` says that the next line is a rule.
    fn line(&mut self, number: usize, start: usize, line: &'a str, is_underlined: bool) {
        if let Some(place) = line.find('\r') {
            return self.fault(
                start + place,
                "a carriage return alone does not end a line; use line feeds",
            );
        }
        if self.open_comment.is_some() {
            return self.code(number, start, line, None);
        }
        if line.contains('|') && self.table_row(number, start, line) {
            return self.decoration.push(number);
        }

        // A line can have several prompts, as in `B: mysql> …`.
        let mut rest = line;
        let mut label = None;
        while let Some(prompt) = labels::prompt(rest) {
            self.is_open &= prompt.continues;
            rest = rest.get(prompt.bytes..).unwrap_or("");
            label = label.or(prompt.label);
        }
        let has_prompt = rest.len() < line.len();
        let is_comment = ["--", "#", "/*", "//"].iter().any(|sign| line.starts_with(sign));
        let is_code = has_prompt || begins_statement(line) || is_comment;

        let is_only_label = rest.is_empty() && label.is_some();
        if is_only_label || (!is_code && self.is_heading(start, line)) {
            return self.remark(number, line);
        }

        // psql's result begins with an underlined row of names, and ends with “(2 rows)”.
        let may_be_result = !is_code && !line.is_empty() && !has_verb(line) && !line.contains(';');
        let is_result = may_be_result && (self.is_in_result || is_underlined);
        self.is_in_result =
            (is_result && !line.starts_with('(')) || (self.is_in_result && is_rule(line));
        let is_printed = !has_prompt
            && !self.is_open
            && (is_result || is_output(line) || self.is_echo(number, line));
        if is_printed || is_rule(line) || line.starts_with("```") {
            return self.decoration.push(number);
        }

        self.was_prompted = has_prompt || (self.was_prompted && self.is_open);
        self.code(number, start + line.len() - rest.len(), rest, label);
    }

    /// Whether a line of plain text is a heading that names a session, and nothing more.
    fn is_heading(&self, start: usize, line: &str) -> bool {
        // Inside a statement, `b,` is a column.
        let may_be_column = self.is_open && first_word(line).0.len() <= 2;
        // psql indents the rows of its answer.
        let is_result_row = self.is_in_result && start > self.line_start;
        let has_separator = line.trim_end_matches(';').contains([';', '|']);
        let has_statement = line.split([':', ')', '-', '.']).any(begins_statement)
            || (line.ends_with(';') && has_verb(line));

        let is_something_else = may_be_column || is_result_row || has_separator || has_statement;
        !is_something_else && labels::heading(line).is_some()
    }

    /// Notes headings that are side by side, such as `Session 1    Session 2`. The statements below
    /// them belong to the nearest.
    fn find_sides(&mut self, line: &str) {
        if line.contains(['|', ';']) || labels::heading(line).is_none() || has_verb(line) {
            return;
        }
        let mut distance = 0;
        self.sides.clear();
        for part in line.replace('\t', "  ").split("  ") {
            self.sides.extend(labels::heading(part).map(|label| (distance, label)));
            distance += part.len() + 2;
        }
        if self.sides.len() < 2 {
            self.sides.clear();
        }
    }

    /// psql answers some statements with their first words.
    fn is_echo(&self, number: usize, line: &str) -> bool {
        let Some(last) = self.pieces.last().filter(|last| last.last_line + 1 == number) else {
            return false;
        };
        let verb = first_word(&last.code).0;
        match line {
            "SET" | "CREATE TABLE" | "DROP TABLE" | "CREATE INDEX" => true,
            "BEGIN" | "START TRANSACTION" => self.was_prompted || is_one_of(verb, "BEGIN START"),
            "COMMIT" | "ROLLBACK" => is_one_of(verb, "COMMIT END ROLLBACK ABORT"),
            _ => false,
        }
    }

    /// Reads a line of a Markdown table that has a column for each session. Returns whether it is
    /// one.
    fn table_row(&mut self, number: usize, mut start: usize, line: &'a str) -> bool {
        let heads: Vec<_> = line.split('|').map(labels::heading).collect();

        // The table's head names the sessions.
        let are_sessions = labels::mentioned_sessions(line).len() > 1 && !line.contains(';');
        if are_sessions
            && heads.iter().flatten().count() > 1
            && self.pieces.iter().all(|piece| piece.heading.is_none())
        {
            self.columns = heads;
            return true;
        }

        let is_short_row =
            heads.len() < self.columns.len() && line.split('|').any(begins_statement);
        if (heads.len() != self.columns.len() && !is_short_row) || is_rule(line) {
            return false;
        }
        for (cell, label) in line.split('|').zip(self.columns.clone()) {
            let code = cell.trim_start_matches([' ', '`']);
            self.is_open = false;
            if (label.is_some() || code.contains(';'))
                && !is_output(code)
                && code.contains(is_word_letter)
            {
                self.code(number, start + cell.len() - code.len(), code, label);
            }
            start += cell.len() + 1;
        }
        self.is_open = false;
        true
    }

    /// A line without a statement, which may be a heading.
    fn remark(&mut self, number: usize, text: &'a str) {
        self.remarks.push(text);
        let mentioned = labels::mentioned_sessions(text);
        if let Some(label) = labels::heading(text) {
            self.heading = Some(label);
            self.is_heading_new = true;
            self.is_open = false;
            // A heading such as `A: sells mugs` also gives a role, so reordering must keep it.
            if !text.contains(": ") {
                self.decoration.push(number);
            }
        } else if !self.is_heading_new
            && mentioned.iter().any(|label| Some(label) != self.heading.as_ref())
        {
            // “Blocks until T1 commits” is a remark, but “now T1 commits” may be meant as a
            // heading.
            let is_about_wait = text.split(' ').any(|word| is_one_of(word, "until for by because"));
            if !is_about_wait {
                self.heading = None;
            }
        }
    }

    /// Splits a line into statements and comments. `prefix` is the label of its prompt.
    fn code(&mut self, number: usize, start: usize, line: &'a str, prefix: Option<Label>) {
        if begins_statement(line) && !self.goes_on_with(line) {
            self.is_open = false;
        }
        let first_piece = if self.is_open { self.pieces.len() - 1 } else { self.pieces.len() };

        let mut rest = line;
        let mut comments = Vec::new();
        let mut has_code = false;
        while let Some(first) = rest.chars().next() {
            let at = start + line.len() - rest.len();
            if self.open_comment.is_some() || rest.starts_with("/*") {
                let (comment, after) = rest.split_once("*/").unwrap_or((rest, ""));
                let is_closed = comment.len() < rest.len();
                self.open_comment = if is_closed { None } else { self.open_comment.or(Some(at)) };
                comments.push(comment.trim_matches(['/', '*', ' ']));
                rest = after;
            } else if ["--", "#", "//"].iter().any(|sign| rest.starts_with(sign)) {
                comments.push(rest.trim_start_matches(['-', '#', '/']).trim());
                break;
            } else if let Some(after) = rest.strip_prefix(';').or(rest.strip_prefix("\\G")) {
                rest = after;
                self.is_open = false;
                has_code = true;
            } else {
                let length = if first == '\'' {
                    quoted_length(rest).unwrap_or(rest.len())
                } else {
                    first.len_utf8()
                };
                let (part, after) = rest.split_at(length);
                if !first.is_whitespace() && first != '`' {
                    self.append(number, at, part);
                    has_code = true;
                }
                rest = after;
            }
        }

        if has_code {
            self.label_pieces(first_piece, number, prefix, comments);
        } else {
            for comment in comments {
                self.remark(number, comment);
            }
        }
    }

    /// Gives the pieces on a line, from `first_piece` on, the label of its prompt or its comments.
    /// Comments that have not served as the label go to the last piece.
    fn label_pieces(
        &mut self,
        first_piece: usize,
        number: usize,
        prefix: Option<Label>,
        mut comments: Vec<&str>,
    ) {
        let is_below_heading =
            self.heading.as_ref().is_some_and(|heading| *heading != Label::Setup);
        let trailing =
            comments.iter().find_map(|comment| labels::trailing(comment, is_below_heading));
        comments.retain(|comment| !comment.is_empty() && (prefix.is_some() || trailing.is_none()));
        for piece in self.pieces.iter_mut().skip(first_piece) {
            piece.label = piece.label.take().or(prefix.clone()).or(trailing.clone());
            piece.last_line = number;
        }
        if let Some(last) = self.pieces.last_mut() {
            last.comments.extend(comments.into_iter().map(String::from));
        }
    }

    /// Whether a line that begins with a verb belongs to the statement before it.
    fn goes_on_with(&self, line: &str) -> bool {
        let Some(piece) = self.pieces.last() else { return false };
        let words = || piece.code.split(|letter| !is_word_letter(letter));
        let has = |wanted: &str| words().any(|word| word.eq_ignore_ascii_case(wanted));
        let is_in_brackets = piece.code.matches('(').count() > piece.code.matches(')').count();
        let is_clause =
            match Tokens::new(line).take_any(&["SET", "END", "LOCK IN", "SELECT", "WITH"]) {
                Some("SET") => has("UPDATE") && !has("SET") && !has("FOR"),
                Some("END") => has("CASE") && !has("END"),
                Some("SELECT") => has("INSERT") && !has("VALUES"),
                other => other.is_some(),
            };
        is_clause
            || is_in_brackets
            || words().next_back().is_some_and(|last| is_one_of(last, "FOR THEN ELSE UNION"))
    }

    /// Adds text at the byte offset `start` to the open piece, or begins a new one with it.
    fn append(&mut self, number: usize, start: usize, part: &str) {
        if !self.is_open {
            self.is_open = true;
            let side = self
                .sides
                .iter()
                .min_by_key(|(distance, _)| start.abs_diff(self.line_start + distance));
            let heading = side.map(|(_, label)| label).or(self.heading.as_ref()).cloned();
            self.pieces.push(Piece { start, first_line: number, heading, ..Piece::default() });
            self.is_heading_new = false;
        }
        if let Some(piece) = self.pieces.last_mut() {
            let gap = start.saturating_sub(piece.start + piece.code.len());
            piece.code.extend([&" ".repeat(gap), part]);
        }
    }
}

/// How likely it is that pasted text is meant for this topic. It is certain for the SQL of several
/// sessions.
pub fn fit(text: &str) -> Fit {
    let pieces = Transcript::new(text).pieces;
    let begins = |piece: &Piece| {
        Tokens::new(&piece.code).take_any(&["BEGIN", "START TRANSACTION"]).is_some()
    };
    let uses_rows = |piece: &Piece| {
        is_one_of(first_word(&piece.code).0, "SELECT UPDATE INSERT DELETE")
            && piece.code.split(' ').any(|word| is_one_of(word, "FROM SET INTO"))
    };
    let statements: Vec<_> = pieces.iter().filter(|piece| begins_statement(&piece.code)).collect();
    if statements.len() * 2 <= pieces.len() || !pieces.iter().any(uses_rows) {
        return Fit::No;
    }
    let mut sessions = statements.iter().filter_map(|piece| {
        match piece.session()? {
            label @ Label::Number(_) => Some(label),
            // `DEBUG:` before a statement in a log looks like a name.
            label @ Label::Name(_) => begins(piece).then_some(label),
            Label::Any | Label::Setup => None,
        }
    });
    let first = sessions.next();
    let has_several_sessions = sessions.any(|other| Some(other) != first);
    // A numbered list of queries has no transaction and no write.
    let only_reads = statements.iter().all(|piece| is_one_of(first_word(&piece.code).0, "SELECT"));
    if has_several_sessions && !only_reads {
        Fit::Certain
    } else {
        Fit::Likely.only_if(pieces.iter().any(begins))
    }
}
