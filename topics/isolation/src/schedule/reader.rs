//! Builds a `Schedule` from text: first the table and its rows, and then the sessions' statements.
//!
//! ```text
//! INSERT INTO stock VALUES (1, 10); -- mugs
//! A: BEGIN;
//! B: UPDATE stock SET n = n - 2 WHERE id = 1;
//! ```
//!
//! `Transcript` has cut the text into *pieces*, one for each statement, with a *label* that names
//! its session. A statement that is not understood becomes a *fault*, and is left out.

use super::grammar::{Parser, Setting};
use super::setup::Setup;
use super::tokens::{Tokens, shorten_name};
use super::transcript::{Label, Piece, Transcript, leading};
use super::{Command, SESSIONS, Schedule, Step, letter};
use crate::model::{Level, Session};
use explainer::ParseError;
use explainer::words::capitalised;

const MOST_STEPS: usize = 30;
/// This bounds the number of serial orders that are tried.
const MOST_TRANSACTIONS: usize = 9;
const NO_SESSION: &str = "this statement has no session; begin the line with A:, B: or C:";

#[derive(Clone, Default)]
struct Reader {
    schedule: Schedule,
    setup: Setup,
    sessions: [SessionState; SESSIONS],
    transactions: usize,
    /// Whether the text counts its sessions from 0.
    has_session_zero: bool,
}

#[derive(Clone, Default)]
struct SessionState {
    label: Option<Label>,
    level: Option<Level>,
    /// The level of the next transaction alone.
    next_level: Option<Level>,
    /// The statements since its last step that only change its settings.
    settings: Vec<String>,
    is_in_transaction: bool,
    is_autocommit_off: bool,
}

pub fn read(text: &str) -> Schedule {
    let Transcript { pieces, remarks, decoration, mut faults, .. } = Transcript::new(text);
    let has_session_zero = pieces.iter().any(|piece| piece.session() == Some(&Label::Number(0)));
    let mut reader = Reader { has_session_zero, ..Reader::default() };
    reader.schedule.session_lines = decoration;

    for piece in &pieces {
        // Each statement is tried on a copy, so that one with a fault changes nothing.
        let mut trial = reader.clone();
        match trial.piece(piece) {
            Ok(()) => reader = trial,
            Err(fault) => {
                faults.push(ParseError {
                    from: piece.start + fault.from,
                    to: piece.start + fault.to,
                    ..fault
                });
                // Without the table and its rows, every later answer would be wrong.
                if reader.is_setup(piece) {
                    break;
                }
            }
        }
    }
    for remark in remarks {
        reader.remark(remark);
    }
    let mut schedule = reader.schedule;
    reader.setup.finish(&mut schedule);
    for (line, fault) in faults.into_iter().map(|fault| locate_in_line(text, fault)) {
        schedule.add_fault(line, fault);
    }
    schedule
}

/// Turns a fault with offsets in the whole text into its line number and offsets in that line.
fn locate_in_line(text: &str, fault: ParseError) -> (usize, ParseError) {
    let before = text.get(..fault.from).unwrap_or(text);
    let start = before.rfind('\n').map_or(0, |end| end + 1);
    let line = text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or("");
    let place = |offset: usize| {
        let in_line = offset - start;
        if line.is_char_boundary(in_line) { in_line } else { line.len() }
    };
    (
        before.matches('\n').count(),
        ParseError { from: place(fault.from), to: place(fault.to), ..fault },
    )
}

/// The text with its steps in the order of these sessions. `None` unless `order` has each step
/// exactly once.
pub fn reorder_text(text: &str, schedule: &Schedule, order: &[Session]) -> Option<String> {
    let mut left: Vec<_> = schedule.steps.iter().collect();
    let mut order = order.iter();
    let mut lines = Vec::new();
    for (number, line) in text.split('\n').enumerate() {
        if schedule.session_lines.contains(&number) {
            // The line is replaced, but a statement on it that makes the table must stay.
            let setup = schedule.setup_source.iter().filter(|(line, _)| *line == number);
            lines.extend(setup.map(|(_, sql)| sql.as_str()));
        } else {
            lines.push(line);
        }

        // Each step on this line makes room for the next step of the new order.
        for _ in schedule.steps.iter().filter(|step| step.line as usize == number) {
            let session = order.next()?;
            let step = left.remove(left.iter().position(|step| step.session == *session)?);
            lines.extend(step.source.iter().map(String::as_str));
        }
    }
    order.next().is_none().then(|| lines.join("\n"))
}

/// A statement on a line of its own, with its session.
fn source(piece: &Piece, session: Session) -> String {
    let comment = if piece.comments.is_empty() {
        String::new()
    } else {
        format!(" -- {}", piece.comments.join(", "))
    };
    format!("{}: {};{comment}", letter(session), Tokens::new(&piece.code).compact())
}

impl Reader {
    /// `-- A: sells mugs` says what a session does, and `-- row 12: noon` names a row that is
    /// inserted later.
    fn remark(&mut self, remark: &str) {
        let names = &mut self.schedule.names;
        if let Some((label, rest)) = leading(remark)
            && !remark.starts_with(char::is_numeric)
            && let Some(role) = rest.strip_prefix([':', ','])
            && let Some(session) =
                self.sessions.iter().position(|state| state.label.as_ref() == Some(&label))
            && names.roles[session].is_empty()
        {
            names.roles[session] = shorten_name(role.trim());
        }

        if let Some(rest) = remark.strip_prefix("row ")
            && let Some((id, name)) = rest.split_once(": ")
            && let Ok(id) = id.parse()
        {
            names.rows.push((id, shorten_name(name)));
        }
    }

    /// Whether a statement makes the table or its first rows, and so is no step of a session.
    fn is_setup(&self, piece: &Piece) -> bool {
        if !self.schedule.steps.is_empty() {
            return false;
        }
        let verbs = ["CREATE", "DROP", "TRUNCATE", "ALTER", "INSERT"];
        match Tokens::new(&piece.code).take_any(&verbs) {
            Some("INSERT") => !self.is_insert_a_step(piece),
            verb => verb.is_some(),
        }
    }

    /// An `INSERT` before all steps is a step itself if it names another session than the one that
    /// created the table, or if it is below a heading while autocommit is off.
    fn is_insert_a_step(&self, piece: &Piece) -> bool {
        let names_session = piece.label.as_ref().is_some_and(|label| *label != Label::Setup);
        let is_autocommit_off = self.sessions.iter().any(|state| state.is_autocommit_off);
        (names_session && !self.setup.is_by_creator(piece))
            || (piece.heading.is_some() && is_autocommit_off)
    }

    /// Whether no session is in a transaction.
    fn is_idle(&self) -> bool {
        self.sessions.iter().all(|state| !state.is_in_transaction)
    }

    /// The session that sends a statement, if its label or heading names one. Remembers the label.
    fn session(&mut self, piece: &Piece) -> Result<Option<Session>, &'static str> {
        let place_of = |label: Option<&Label>| {
            self.sessions.iter().position(|state| state.label.as_ref() == label)
        };
        let label = piece.session();
        let place = match label {
            None | Some(Label::Setup) => return Ok(None),
            Some(Label::Any) => {
                let idle = self.sessions.iter().position(|state| !state.is_in_transaction);
                return Ok(idle.map(|place| place as Session));
            }
            Some(Label::Number(number)) => {
                let first_number = if self.has_session_zero { 0 } else { 1 };
                usize::from(*number).checked_sub(first_number)
            }
            // A new name gets the first session that has no label yet.
            Some(Label::Name(_)) => place_of(label).or(place_of(None)),
        };

        let is_free = |place: &usize| {
            self.sessions
                .get(*place)
                .is_some_and(|state| state.label.is_none() || state.label.as_ref() == label)
        };
        let place =
            place.filter(is_free).ok_or("there are three sessions; call them A, B and C")?;
        self.sessions[place].label = label.cloned();
        if let Some(Label::Name(name)) = label {
            self.schedule.names.roles[place] = capitalised(&shorten_name(name));
        }
        Ok(Some(place as Session))
    }

    /// Reads one statement into the schedule.
    fn piece(&mut self, piece: &Piece) -> Result<(), ParseError> {
        let mut parser = Parser::new(&piece.code, self.schedule.names.clone());
        let start = parser.tokens.fault("");
        let fault = |why: &str| ParseError { why: why.into(), ..start.clone() };
        if !parser.tokens.peek().starts_with(|first: char| first.is_ascii_alphabetic()) {
            return Err(parser.tokens.expected("a statement, or -- before a comment"));
        }
        let is_after_steps = !self.schedule.steps.is_empty() && self.is_idle();
        if self.setup.is_dropped {
            return Err(fault("the table has been dropped; run one example at a time"));
        }
        if parser.is_harmless() {
            return Ok(());
        }

        let mysql_words = ["InnoDB", "AUTO_INCREMENT", "UNIQUE KEY", "SET autocommit"];
        if mysql_words.iter().any(|words| parser.tokens.has(words)) {
            self.schedule.mysql_line.get_or_insert(piece.first_line);
        }
        if self.is_setup(piece) {
            self.setup.statement(&mut parser, piece)?;
            self.schedule.setup_source.push((piece.first_line, parser.tokens.compact() + ";"));
        } else if is_after_steps && parser.tokens.take("DROP TABLE") {
            self.setup.is_dropped = true;
            return Ok(());
        } else {
            // A final SELECT needs no session, because it gives the same answer in any.
            let is_final_select =
                is_after_steps && parser.tokens.peek().eq_ignore_ascii_case("SELECT");
            let mut session = self.session(piece).map_err(fault)?;
            if session.is_none() && is_final_select {
                session = Some(0);
            }
            parser.names.roles = self.schedule.names.roles.clone();
            self.session_statement(&mut parser, piece, session)?;
        }

        if !parser.tokens.peek().is_empty() {
            let why = "the statement is not modelled from here on; end it here";
            return Err(parser.tokens.fault(why));
        }
        self.schedule.names = parser.names;
        Ok(())
    }

    /// Reads a statement that is not part of the setup: a setting or a step.
    fn session_statement(
        &mut self,
        parser: &mut Parser,
        piece: &Piece,
        session: Option<Session>,
    ) -> Result<(), ParseError> {
        let start = parser.tokens.fault("");
        let fault = |why: &str| ParseError { why: why.into(), ..start.clone() };
        let lines = piece.first_line..=piece.last_line;
        if session.is_some() {
            self.schedule.session_lines.extend(lines.clone());
        }

        let is_before_steps = self.schedule.steps.is_empty();
        match (parser.setting()?, session) {
            (Some(Setting::GlobalLevel(level)), _) if is_before_steps => {
                self.schedule.session_lines.retain(|line| !lines.contains(line));
                for state in &mut self.sessions {
                    state.level = Some(level);
                }
                Ok(())
            }
            (Some(setting), Some(session)) => self.set(setting, session, piece).map_err(fault),
            (None, Some(session)) => {
                let mut step = parser.step(session, piece.last_line)?;
                step.source = vec![source(piece, session)];
                for query in step.queries() {
                    self.setup.admit(query, &parser.names).map_err(|why| fault(&why))?;
                }
                self.add_step(step).map_err(|why| fault(&why))
            }
            (None, None) if is_before_steps && self.setup.skip_check_of_setup(parser) => Ok(()),
            (_, None) => Err(fault(NO_SESSION)),
        }
    }

    /// Applies a session's `SET`. In a transaction, it may only set the level right after `BEGIN`.
    fn set(
        &mut self,
        setting: Setting,
        session: Session,
        piece: &Piece,
    ) -> Result<(), &'static str> {
        let state = &mut self.sessions[usize::from(session)];
        if state.is_in_transaction {
            let last = self.schedule.steps.iter_mut().rfind(|step| step.session == session);
            let (
                Setting::NextLevel(level),
                Some(Step { command: Command::Begin(begun_at), source: lines, .. }),
            ) = (setting, last)
            else {
                return Err("the transaction has already begun; set the level before its BEGIN");
            };
            *begun_at = Some(level);
            lines.push(source(piece, session));
            return Ok(());
        }
        state.settings.push(source(piece, session));
        match setting {
            Setting::GlobalLevel(_) => {
                return Err("a global level applies only to new sessions; write SET SESSION");
            }
            Setting::SessionLevel(level) => state.level = Some(level),
            Setting::Autocommit(is_on) => state.is_autocommit_off = !is_on,
            Setting::NextLevel(level) => {
                state.next_level = Some(level);
                self.schedule.early_level_line.get_or_insert(piece.first_line);
            }
        }
        Ok(())
    }

    fn add_step(&mut self, mut step: Step) -> Result<(), String> {
        let state = &self.sessions[usize::from(step.session)];

        // With autocommit off, the first query begins a transaction.
        if state.is_autocommit_off && !state.is_in_transaction && step.queries().next().is_some() {
            let source = vec![format!("{}: BEGIN;", letter(step.session))];
            self.add_step(Step {
                source,
                condition: None,
                command: Command::Begin(None),
                otherwise: None,
                ..step
            })?;
        }

        let state = &mut self.sessions[usize::from(step.session)];
        let is_begin = |command: &Command| matches!(command, Command::Begin(_));
        let is_end = |command: &Command| matches!(command, Command::Commit | Command::Rollback);
        if step.condition.is_some()
            && step.commands().any(|command| is_begin(command) || *command == Command::Timeout)
        {
            return Err("BEGIN and TIMEOUT cannot have a condition; remove the IF".into());
        }
        if step.condition.is_some()
            && step.commands().filter(|command| is_end(command)).count() == 1
        {
            return Err("the transaction must end either way; write IF … THEN COMMIT ELSE \
                        ROLLBACK"
                .into());
        }
        if is_begin(&step.command) && state.is_in_transaction {
            return Err("this session is already in a transaction; end that with COMMIT or \
                        ROLLBACK first"
                .into());
        }

        let begins_transaction =
            !state.is_in_transaction && !is_end(&step.command) && step.command != Command::Timeout;
        if begins_transaction {
            self.transactions += 1;
            step.level = state.next_level.take().or(state.level);
        }
        state.is_in_transaction =
            is_begin(&step.command) || (state.is_in_transaction && !is_end(&step.command));
        if let Command::Begin(level) = &mut step.command {
            *level = level.or(step.level);
        }

        if self.schedule.steps.len() == MOST_STEPS || self.transactions > MOST_TRANSACTIONS {
            let limits = format!("{MOST_STEPS} steps and {MOST_TRANSACTIONS} transactions");
            return Err(format!("a schedule has at most {limits}; leave some out"));
        }
        step.source = [std::mem::take(&mut state.settings), step.source].concat();
        self.schedule.steps.push(step);
        Ok(())
    }
}
