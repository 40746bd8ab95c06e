//! Builds a history from records: events (`process`, `type`, `f`, `value`), or whole operations
//! (`client`, `op`, `value`, `start`, `end`).
//!
//! An invocation event opens an operation of its client, and that client's next completion event
//! closes it. The order and unit of times are known only after the last record. Until then, an
//! operation's `invoked` and `completed` are indexes into `moments` or `spans`, which `finish`
//! replaces with times.

mod finish;

use super::fields::{Fields, Function, Name, Phase, phase as to_phase};
use super::form::{Form, parse};
use super::time::{self, Time};
use super::{MOST_OPS, Read};
use crate::history::{Kind, NIL, Op, Outcome};

/// Sentinel for a timestamp before all events.
const EARLIEST: u64 = u64::MAX;
const MIXED: &str = "either events or whole operations were expected, not both";

/// An operation that has begun and not ended.
struct Open {
    op: u32,
    /// The operation's id in the input. It matches a completion to its invocation when a client has
    /// several operations in flight.
    id: Option<String>,
}

#[derive(Default)]
struct Client {
    open: Vec<Open>,
    /// The index of the client's latest event in [`Recorder::moments`].
    last: Option<u64>,
}

/// An event's timestamp and index, if its record has them.
struct Moment {
    time: Option<f64>,
    index: Option<f64>,
}

#[derive(Default)]
pub struct Recorder {
    pub read: Read,
    /// The operation that the last record began or ended.
    pub latest_op: Option<u32>,
    /// Whether the input has exceeded the maximum number of operations.
    pub is_full: bool,
    clients: Vec<Client>,
    /// The times and indexes of all events, in the order of the file.
    moments: Vec<Moment>,
    /// The (minimum, maximum, count) of the event indexes seen, including events of the nemesis
    /// (Jepsen's fault injector).
    indexes: Option<(i64, i64, u64)>,
    /// The start and end time of each record that describes a whole operation.
    spans: Vec<(Time, Option<Time>)>,
    /// Set if the history has a non-register operation: a description such as "uses a queue", and
    /// the function's name.
    first_unsupported_op: Option<(&'static str, String)>,
    /// How many records have an unknown function.
    unknown_count: u64,
    first_unknown_function: String,
    /// Whether a read returned a list.
    has_read_a_list: bool,
    /// Whether a read returned a number.
    has_read_a_number: bool,
    /// Whether the input contains a checker's result (a record with `valid?`).
    has_checker_result: bool,
}

/// The canonical string by which values are compared. 3 and "3" are equal, since many clients
/// return numbers as strings.
fn value_name(form: &Form) -> String {
    match form {
        Form::Text(text) if matches!(parse(text), Ok(Form::Number(number)) if number == *text) => {
            text.clone()
        }
        Form::Number(number) => {
            number.strip_suffix(".0").map_or_else(|| form.name(), str::to_string)
        }
        _ => form.name(),
    }
}

/// The value that a record of a read reports.
fn value_read<'a>(fields: &Fields<'a>) -> Option<&'a Form> {
    if let Some(value) = fields.get(&[Name::Value]) {
        return Some(value);
    }
    // If the record has no end-time field, its `return` field is a timestamp, not the value read.
    let names: &[Name] = if fields.get(&[Name::End]).is_some() {
        &[Name::Output, Name::Result, Name::Return]
    } else {
        &[Name::Output, Name::Result]
    };
    let is_status = |form: &Form| form.word().and_then(to_phase).is_some();
    names.iter().filter_map(|name| fields.get(&[*name])).find(|form| !is_status(form))
}

/// When a whole operation ended; `None` if the record does not say.
fn end_time(fields: &Fields) -> Result<Option<Time>, &'static str> {
    let mut candidates =
        [Name::End, Name::Return, Name::Ok].iter().filter_map(|name| fields.get(&[*name]));
    let given = candidates.find(|form| time::of(form).is_some() || matches!(form, Form::Nil));
    match given.or_else(|| fields.get(&[Name::End])) {
        None | Some(Form::Nil) => Ok(None),
        Some(end) => time::of(end).map(Some).ok_or("a number was expected as the end"),
    }
}

/// The outcome that a whole operation reports: by a word, by a boolean, or by an error.
fn reported_outcome(fields: &Fields) -> Outcome {
    const STATUS: [Name; 4] = [Name::Status, Name::Ok, Name::Type, Name::Result];
    let phase = STATUS.iter().filter_map(|name| fields.get(&[*name])?.word()).find_map(to_phase);
    let has_error =
        !matches!(fields.get(&[Name::Error]), None | Some(Form::Nil | Form::Bool(false)));
    match (phase, fields.get(&STATUS)) {
        (Some(Phase::Ok), _) | (None, Some(Form::Bool(true))) => Outcome::Ok,
        (Some(Phase::Fail), _) | (None, Some(Form::Bool(false))) => Outcome::Fail,
        (Some(_), _) => Outcome::Info,
        (None, _) => {
            if has_error {
                Outcome::Info
            } else {
                Outcome::Ok
            }
        }
    }
}

impl Client {
    /// Closes the open operation with this id, or else the latest one. Returns its number.
    fn close(&mut self, id: &Option<String>) -> Option<u32> {
        let same_id = self.open.iter().rposition(|open| id.is_some() && open.id == *id);
        let position = same_id.or(self.open.len().checked_sub(1))?;
        Some(self.open.remove(position).op)
    }
}

impl Recorder {
    /// Whether each record is a whole operation, and not a single event.
    pub fn has_operations(&self) -> bool {
        !self.spans.is_empty()
    }

    /// Adds a record. The error says what was expected.
    pub fn add(&mut self, form: &Form) -> Result<(), String> {
        let fields = Fields::of(form);
        if fields.get(&[Name::Valid]).is_some() {
            self.has_checker_result = true;
            return Ok(());
        }
        let mut begin = fields.get(&[Name::Start]).and_then(time::of);
        // `from` is the start time, except in a compare-and-set.
        if begin.is_none()
            && let Some(from) = fields.get(&[Name::From])
            && fields.function() != Some(Function::Cas)
        {
            begin = time::of(from);
        }
        match (begin, fields.phase()) {
            (Some(begin), _) => self.operation(&fields, begin),
            (None, Some(phase)) => self.event(&fields, phase),
            _ => {
                Err("invoke, ok, fail or info was expected as the type, or a start and an end"
                    .into())
            }
        }
    }

    /// The number of the client; `None` for the nemesis, the process that causes faults.
    fn client(&mut self, fields: &Fields) -> Result<Option<u32>, String> {
        let name = match fields.get(&[Name::Process, Name::Client, Name::Thread]) {
            Some(Form::Keyword(_)) => return Ok(None),
            Some(other) if other.word() == Some("nemesis") => return Ok(None),
            Some(name @ (Form::Number(_) | Form::Text(_) | Form::Symbol(_))) => value_name(name),
            // A record of a whole operation need not name its client.
            None if fields.get(&[Name::Start]).is_some() => "–".into(),
            _ => return Err("a process (or client) was expected, as a number or a name".into()),
        };
        let client = self.read.history.clients.number(&name);
        if self.clients.len() <= client as usize {
            self.clients.resize_with(client as usize + 1, Client::default);
        }
        Ok(Some(client))
    }

    /// The record's function. `assumed` applies if the record names none.
    fn function(&mut self, fields: &Fields, assumed: Option<Function>) -> Result<Function, String> {
        let word = fields.function_word();
        let assumed = if word.is_none() { assumed } else { None };
        match fields.function().or(assumed) {
            Some(Function::Foreign(does)) => {
                // `finish` explains this once for the whole history.
                self.first_unsupported_op
                    .get_or_insert((does, word.unwrap_or_default().to_string()));
                Err(String::new())
            }
            Some(function) => Ok(function),
            None => {
                self.unknown_count += 1;
                if self.unknown_count == 1 {
                    self.first_unknown_function = word.unwrap_or_default().to_string();
                }
                Err("read, write or cas was expected as the function".into())
            }
        }
    }

    /// The key and the kind of an operation, from its function and its value.
    fn kind(&mut self, fields: &Fields, assumed: Option<Function>) -> Result<(u32, Kind), String> {
        let function = self.function(fields, assumed)?;
        let is_read = function == Function::Read;
        let given = if is_read {
            value_read(fields)
        } else {
            fields.get(&[Name::Value, Name::Argument, Name::To, Name::Input])
        };

        let mut value = given.unwrap_or(&Form::Nil);
        let mut key = fields.get(&[Name::Key]).map(Form::name);
        // In Jepsen's tests with independent keys, the value is a pair of the key and the value
        // proper.
        if let (None, Form::List(pair)) = (&key, value)
            && let [first, second] = pair.as_slice()
            && (function != Function::Cas || matches!(second, Form::List(_)))
        {
            key = Some(first.name());
            value = second;
        }
        let key = self.read.history.keys.number(key.as_deref().unwrap_or("x"));

        let mut intern = |form: &Form| self.read.history.values.number(&value_name(form));
        let kind = match function {
            Function::Read if given.is_none() => Kind::Read(None),
            Function::Read => Kind::Read(Some(intern(value))),
            Function::Write if given.is_none() => {
                return Err("a value was expected for the write".into());
            }
            Function::Write => Kind::Write(intern(value)),
            Function::Delete => Kind::Write(NIL),
            _ => {
                if let (Some(from), Some(to)) = (fields.get(&[Name::From]), fields.get(&[Name::To]))
                {
                    Kind::Cas(intern(from), intern(to))
                } else if let Form::List(pair) = value
                    && let [from, to] = pair.as_slice()
                {
                    Kind::Cas(intern(from), intern(to))
                } else {
                    return Err("[old new] was expected as the value of a cas".into());
                }
            }
        };

        self.has_read_a_list |= is_read && matches!(value, Form::List(_));
        self.has_read_a_number |= is_read && matches!(value, Form::Number(_));
        Ok((key, kind))
    }

    /// Adds a record that is an invocation or a completion.
    fn event(&mut self, fields: &Fields, phase: Phase) -> Result<(), String> {
        self.count_index(fields);
        let Some(client) = self.client(fields)? else {
            self.read.ignored += 1;
            return Ok(());
        };
        if !self.spans.is_empty() {
            return Err(MIXED.into());
        }
        let now = self.moments.len() as u64;
        let id = fields.get(&[Name::Id]).map(Form::name);
        let outcome = match phase {
            Phase::Invoke => return self.invoke(fields, client, now, id),
            Phase::Ok => Outcome::Ok,
            Phase::Fail => Outcome::Fail,
            Phase::Info => Outcome::Info,
        };

        let op = self.clients.get_mut(client as usize).and_then(|client| client.close(&id));
        let op = match op.and_then(|op| self.read.history.ops.get(op as usize)).copied() {
            // A successful read takes its value from the completion record. Other operations take
            // only their outcome from it.
            Some(Op { id, kind: Kind::Read(_), key, .. }) if outcome == Outcome::Ok => {
                let read = match self.kind(fields, Some(Function::Read))? {
                    (same, Kind::Read(value)) if same == key => value,
                    // The first element is not the operation's key, so the whole pair is the value
                    // that was read.
                    _ => fields
                        .get(&[Name::Value])
                        .map(|pair| self.read.history.values.number(&pair.name())),
                };
                if let Some(op) = self.read.history.ops.get_mut(id as usize) {
                    op.kind = Kind::Read(read);
                }
                id
            }
            Some(op) => op.id,
            // The invocation record is missing, so assume the earliest possible start: just after
            // the client's previous event.
            None => {
                let (key, kind) = self.kind(fields, None)?;
                let is_read = matches!(kind, Kind::Read(_));
                let kind = if is_read && outcome != Outcome::Ok { Kind::Read(None) } else { kind };
                self.read.headless += 1;
                let last = self.clients.get(client as usize).and_then(|client| client.last);
                self.push(client, key, kind, last.unwrap_or(EARLIEST))
            }
        };

        self.latest_op = Some(op);
        if let Some(op) = self.read.history.ops.get_mut(op as usize) {
            op.completed = (outcome != Outcome::Info).then_some(now);
            op.outcome = outcome;
        }
        self.add_moment(client, fields);
        Ok(())
    }

    fn invoke(
        &mut self,
        fields: &Fields,
        client: u32,
        now: u64,
        id: Option<String>,
    ) -> Result<(), String> {
        let (key, kind) = self.kind(fields, None)?;
        let kind = if let Kind::Read(_) = kind { Kind::Read(None) } else { kind };
        let op = self.push(client, key, kind, now);
        self.add_moment(client, fields);
        let Some(state) = self.clients.get_mut(client as usize) else { return Ok(()) };
        let overlaps = state.open.iter().any(|open| open.id.is_none() || open.id == id);
        state.open.push(Open { op, id });
        if overlaps {
            // The earlier operation stays open, because it may still take effect.
            let name = self.read.history.client(client);
            return Err(format!(
                "process {name} begins an operation before its previous one has ended"
            ));
        }
        Ok(())
    }

    fn count_index(&mut self, fields: &Fields) {
        if let Some(Time::Whole(index)) = fields.get(&[Name::Index]).and_then(time::of) {
            let (least, most, count) = self.indexes.unwrap_or((index, index, 0));
            self.indexes = Some((least.min(index), most.max(index), count + 1));
        }
    }

    /// Adds an operation that has not completed. Returns its id, or an invalid one if the history
    /// is full.
    fn push(&mut self, client: u32, key: u32, kind: Kind, invoked: u64) -> u32 {
        let id = self.read.history.ops.len() as u32;
        if id as usize >= MOST_OPS {
            self.is_full = true;
            return u32::MAX;
        }
        let op = Op { id, client, key, kind, invoked, completed: None, outcome: Outcome::Info };
        self.read.history.ops.push(op);
        self.latest_op = Some(id);
        id
    }

    fn add_moment(&mut self, client: u32, fields: &Fields) {
        if let Some(client) = self.clients.get_mut(client as usize) {
            client.last = Some(self.moments.len() as u64);
        }
        let at = |name: Name| fields.get(&[name]).and_then(time::of).map(Time::number);
        self.moments.push(Moment { time: at(Name::Time), index: at(Name::Index) });
    }

    /// Adds a record that is a whole operation.
    fn operation(&mut self, fields: &Fields, begin: Time) -> Result<(), String> {
        let Some(client) = self.client(fields)? else {
            self.read.ignored += 1;
            return Ok(());
        };
        if !self.moments.is_empty() {
            return Err(MIXED.into());
        }
        let (key, mut kind) = self.kind(fields, None)?;
        let end = end_time(fields)?;
        if end.is_some_and(|end| end.number() < begin.number()) {
            return Err("the operation ends before it starts".into());
        }

        let outcome = reported_outcome(fields);
        // If a record has no end time, the operation may not have been answered, so its outcome is
        // unknown.
        let outcome = if end.is_none() && outcome == Outcome::Ok { Outcome::Info } else { outcome };
        if outcome != Outcome::Ok && matches!(kind, Kind::Read(_)) {
            kind = Kind::Read(None);
        }

        // The unit of the times is known only after the last record. Until then, the operation has
        // indexes into `spans` instead of times.
        let place = self.spans.len() as u64;
        self.spans.push((begin, end));
        let op = self.push(client, key, kind, place);
        if let Some(op) = self.read.history.ops.get_mut(op as usize) {
            op.completed = end.map(|_| place);
            op.outcome = outcome;
        }
        Ok(())
    }
}
