//! Cuts a text into statements, and finds the session of each. It knows no grammar beyond their
//! first words.

mod labels;

pub use labels::{Label, is_one_of, leading};

use super::tokens::{Tokens, is_word_letter, quoted_length};
use explainer::{Fit, ParseError};
use labels::first_word;

pub const MOST_BYTES: usize = 8_000;
const VERBS: &str = "SELECT UPDATE INSERT DELETE BEGIN START COMMIT END ROLLBACK ABORT TIMEOUT IF \
                     SET CREATE DROP USE SHOW ALTER TRUNCATE LOCK SAVEPOINT REPLACE WITH";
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
    pub heading: Option<Label>,
    pub comments: Vec<String>,
}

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
    /// The headings that stand side by side, each with its distance from the start of the line.
    sides: Vec<(usize, Label)>,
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
            transcript.line(
                number,
                start + line.len() - bare.len(),
                bare.trim_end(),
                is_underlined,
            );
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
        let mut rest = line;
        let mut label = None;
        while let Some(prompt) = labels::prompt(rest) {
            self.is_open &= prompt.continues;
            (rest, label) = (rest.get(prompt.bytes..).unwrap_or(""), label.or(prompt.label));
        }
        let has_prompt = rest.len() < line.len();
        let is_code = has_prompt
            || begins_statement(line)
            || ["--", "#", "/*", "//"].iter().any(|it| line.starts_with(it));
        // Inside a statement, `b,` is a column.
        let may_be_column = self.is_open && first_word(line).0.len() <= 2;
        let may_be_heading =
            !is_code && !may_be_column && !line.trim_end_matches(';').contains([';', '|']);
        // psql indents the rows of its answer.
        let is_row = self.is_in_result && start > self.line_start;
        let is_heading = may_be_heading && !is_row && labels::heading(line).is_some();
        let has_statement = line.split([':', ')', '-', '.']).any(begins_statement)
            || (line.ends_with(';') && has_verb(line));
        if (is_heading && !has_statement) || (rest.is_empty() && label.is_some()) {
            return self.remark(number, line);
        }
        let is_result = !is_code
            && !line.is_empty()
            && !has_verb(line)
            && !line.contains(';')
            && (self.is_in_result || is_underlined);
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
        let are_sessions = labels::mentioned(line).len() > 1 && !line.contains(';');
        if are_sessions
            && heads.iter().flatten().count() > 1
            && self.pieces.iter().all(|it| it.heading.is_none())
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
        let mentioned = labels::mentioned(text);
        if let Some(label) = labels::heading(text) {
            self.heading = Some(label);
            self.is_heading_new = true;
            self.is_open = false;
            self.decoration.extend((!text.contains(": ")).then_some(number));
        } else if !self.is_heading_new
            && mentioned.iter().any(|label| Some(label) != self.heading.as_ref())
        {
            // “Blocks until T1 commits” is a remark, but “now T1 commits” may be meant as a
            // heading.
            let is_about_wait = text.split(' ').any(|word| is_one_of(word, "until for by because"));
            self.heading.take_if(|_| !is_about_wait);
        }
    }

    fn code(&mut self, number: usize, start: usize, line: &'a str, prefix: Option<Label>) {
        self.is_open &= !begins_statement(line) || self.goes_on_with(line);
        let first_piece = self.pieces.len() - usize::from(self.is_open);
        let mut rest = line;
        let mut comments = Vec::new();
        let mut has_code = false;
        while let Some(first) = rest.chars().next() {
            let at = start + line.len() - rest.len();
            if self.open_comment.is_some() || rest.starts_with("/*") {
                let (comment, after) = rest.split_once("*/").unwrap_or((rest, ""));
                self.open_comment =
                    self.open_comment.or(Some(at)).filter(|_| comment.len() == rest.len());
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
        if !has_code {
            return comments.into_iter().for_each(|comment| self.remark(number, comment));
        }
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

    fn append(&mut self, number: usize, start: usize, part: &str) {
        if !std::mem::replace(&mut self.is_open, true) {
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

/// How well a text fits a schedule. It is certain for the SQL of several sessions.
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
        match piece.label.as_ref().or(piece.heading.as_ref())? {
            label @ Label::Number(_) => Some(label),
            // `DEBUG:` before a statement in a log looks like a name.
            label @ Label::Name(_) => begins(piece).then_some(label),
            Label::Any | Label::Setup => None,
        }
    });
    let first = sessions.next();
    // A numbered list of queries has no transaction and no write.
    let only_reads = statements.iter().all(|piece| is_one_of(first_word(&piece.code).0, "SELECT"));
    match sessions.any(|other| Some(other) != first) && !only_reads {
        true => Fit::Certain,
        false => Fit::Likely.only_if(pieces.iter().any(begins)),
    }
}
