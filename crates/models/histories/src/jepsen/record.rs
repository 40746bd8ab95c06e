//! Builds a history from records: events (`process`, `type`, `f`, `value`), or whole operations
//! (`client`, `op`, `value`, `start`, `end`).

use super::fields::{Fields, Function, Name, Phase, phase as to_phase};
use super::form::{Form, parse};
use super::time::{self, Time};
use super::{MOST_OPS, Read};
use crate::history::{Before, Kind, NIL, Op, Outcome};
use sim::order;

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
    foreign: Option<(&'static str, String)>,
    /// How many records have an unknown function, and the name of the first one.
    unknown: (u64, String),
    /// Whether a read returned a list.
    lists: bool,
    /// Whether a read returned a number.
    numbers: bool,
    /// Whether the input contains a checker's result (a record with `valid?`).
    analysis: bool,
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

impl Recorder {
    /// Whether each record is a whole operation, and not a single event.
    pub fn has_operations(&self) -> bool {
        !self.spans.is_empty()
    }

    /// Adds a record. The error says what was expected.
    pub fn add(&mut self, form: &Form) -> Result<(), String> {
        let fields = Fields::of(form);
        if fields.get(&[Name::Valid]).is_some() {
            self.analysis = true;
            return Ok(());
        }
        let begin = fields.get(&[Name::Start]).and_then(time::of);
        let is_cas = || fields.function() == Some(Function::Cas);
        let begin =
            begin.or_else(|| fields.get(&[Name::From]).filter(|_| !is_cas()).and_then(time::of));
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

    /// The key and the kind of an operation, from its function and its value. `known` is the
    /// function to assume if the record names none.
    fn kind(&mut self, fields: &Fields, known: Option<Function>) -> Result<(u32, Kind), String> {
        let known = known.filter(|_| fields.function_word().is_none());
        let function = match fields.function().or(known) {
            Some(Function::Foreign(does)) => {
                let word = fields.function_word().unwrap_or_default().to_string();
                self.foreign.get_or_insert((does, word));
                return Err(String::new());
            }
            Some(function) => function,
            None => {
                self.unknown.0 += 1;
                if self.unknown.0 == 1 {
                    self.unknown.1 = fields.function_word().unwrap_or_default().to_string();
                }
                return Err("read, write or cas was expected as the function".into());
            }
        };
        let nil = Form::Nil;
        let is_read = function == Function::Read;
        let not_ok = |form: &&Form| form.word().and_then(to_phase).is_none();
        let given =
            match is_read {
                true => fields.get(&[Name::Value]).or_else(|| {
                    // If the record has no end-time field, its `return` field is a timestamp, not
                    // the value read.
                    let has_end = fields.get(&[Name::End]).is_some();
                    let other = [Name::Output, Name::Result, Name::Return]
                        .iter()
                        .take(if has_end { 3 } else { 2 });
                    other.filter_map(|name| fields.get(&[*name])).find(not_ok)
                }),
                false => fields.get(&[Name::Value, Name::Argument, Name::To, Name::Input]),
            };
        let mut value = given.unwrap_or(&nil);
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
        let values = &mut self.read.history.values;
        let kind = match function {
            Function::Read => Kind::Read(given.map(|_| values.number(&value_name(value)))),
            Function::Write if given.is_none() => {
                return Err("a value was expected for the write".into());
            }
            Function::Write => Kind::Write(values.number(&value_name(value))),
            Function::Delete => Kind::Write(NIL),
            _ => match (value, fields.get(&[Name::From]), fields.get(&[Name::To])) {
                (_, Some(from), Some(to)) => {
                    Kind::Cas(values.number(&value_name(from)), values.number(&value_name(to)))
                }
                (Form::List(pair), ..) if pair.len() == 2 => {
                    let mut of = |at: usize| {
                        pair.get(at).map_or(NIL, |form| values.number(&value_name(form)))
                    };
                    Kind::Cas(of(0), of(1))
                }
                _ => return Err("[old new] was expected as the value of a cas".into()),
            },
        };
        if let (true, Form::List(_)) = (is_read, value) {
            self.lists = true;
        }
        self.numbers |= is_read && matches!(value, Form::Number(_));
        Ok((key, kind))
    }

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
        let op = self.clients.get_mut(client as usize).and_then(|client| {
            let same = client.open.iter().rposition(|open| id.is_some() && open.id == id);
            Some(client.open.remove(same.or(client.open.len().checked_sub(1))?).op)
        });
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
        match overlaps {
            // The client has begun another operation before its earlier one has ended. The earlier
            // one stays open, because it may still take effect.
            true => {
                let name = self.read.history.client(client);
                Err(format!("process {name} begins an operation before its previous one has ended"))
            }
            false => Ok(()),
        }
    }

    fn count_index(&mut self, fields: &Fields) {
        if let Some(Time::Whole(index)) = fields.get(&[Name::Index]).and_then(time::of) {
            let (least, most, count) = self.indexes.unwrap_or((index, index, 0));
            self.indexes = Some((least.min(index), most.max(index), count + 1));
        }
    }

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
        let times =
            [Name::End, Name::Return, Name::Ok].iter().filter_map(|name| fields.get(&[*name]));
        let given =
            times.clone().find(|form| time::of(form).is_some() || matches!(form, Form::Nil));
        let end = match given.or_else(|| fields.get(&[Name::End])) {
            None | Some(Form::Nil) => None,
            Some(end) => Some(time::of(end).ok_or("a number was expected as the end")?),
        };
        if end.is_some_and(|end| end.number() < begin.number()) {
            return Err("the operation ends before it starts".into());
        }
        let said = fields.get(&[Name::Status, Name::Ok, Name::Type, Name::Result]);
        let error = fields
            .get(&[Name::Error])
            .is_some_and(|error| *error != Form::Nil && *error != Form::Bool(false));
        let phase = [Name::Status, Name::Ok, Name::Type, Name::Result].iter();
        let phase = phase.filter_map(|name| fields.get(&[*name])?.word()).find_map(to_phase);
        let outcome = match (phase, said) {
            (Some(Phase::Ok), _) | (None, Some(Form::Bool(true))) => Outcome::Ok,
            (Some(Phase::Fail), _) | (None, Some(Form::Bool(false))) => Outcome::Fail,
            (Some(_), _) => Outcome::Info,
            _ if error => Outcome::Info,
            _ => Outcome::Ok,
        };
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

    /// Completes the history after the last record, and returns it.
    pub fn finish(mut self) -> Read {
        self.read.instead = self.unsupported_history_reason();
        let unread = |op: &&Op| op.outcome == Outcome::Ok && op.kind == Kind::Read(None);
        self.read.unread = self.read.history.ops.iter().filter(unread).count() as u64;
        self.read.history.before = Before::Unknown;
        if self.spans.is_empty() {
            self.order_events();
        } else {
            self.order_operations();
        }
        self.read
    }

    /// If the records are not a register history, describes what they appear to be.
    fn unsupported_history_reason(&self) -> Option<String> {
        let limit =
            "but only reads, writes and compare-and-set (cas) of single values can be checked";
        if let Some((does, word)) = &self.foreign {
            let does = match (self.lists, self.numbers) {
                _ if !does.starts_with("adds") => does,
                (true, _) => "adds to a set",
                (_, true) => "adds to a counter",
                _ => does,
            };
            return Some(format!("This history {does} (“{}”), {limit}.", link::shorten(word)));
        }
        let ops = self.read.history.ops.len() as u64;
        if self.unknown.0 * 3 > ops && !self.unknown.1.is_empty() {
            return Some(format!(
                "This history has the operation “{}”, {limit}.",
                link::shorten(&self.unknown.1)
            ));
        }
        let result = "This is the result of an analysis. The history itself is needed, such as \
                      Jepsen’s history.edn.";
        let nothing = "There is no operation in this text. Maps of EDN or JSON are needed, or \
                       lines such as “0 :invoke :write 3”.";
        match (ops, self.analysis) {
            (0, true) => Some(result.into()),
            (0, false) if self.read.ignored > 0 && self.read.bad.is_empty() => Some(nothing.into()),
            _ => None,
        }
    }

    /// Converts the operations' start and end times to microseconds since the earliest timestamp.
    fn order_operations(&mut self) {
        let all = || self.spans.iter().flat_map(|(begin, end)| [Some(*begin), *end]).flatten();
        let real = all().any(|time| matches!(time, Time::Real(_)));
        let first = all().map(|time| time.micros(real)).min().unwrap_or(0);
        let moment =
            |time: Time| (time.micros(real) - first).clamp(0, i128::from(u64::MAX >> 3)) as u64;
        for (op, (begin, end)) in self.read.history.ops.iter_mut().zip(&self.spans) {
            op.invoked = moment(*begin);
            op.completed = end.map(moment);
        }
        self.read.timed = true;
    }

    /// Orders events chronologically: by index if all have one, else by timestamp if the file is
    /// out of time order (grouped by client, for example), else by position in the file.
    fn order_events(&mut self) {
        if let Some((least, most, count)) = self.indexes {
            self.read.first_index = (least > 1).then_some(least);
            self.read.missing = most.abs_diff(least).saturating_add(1).saturating_sub(count);
        }
        if self.read.first_index.is_some() || self.read.headless > 0 {
            self.read.history.before = Before::Midway;
        }
        let rises = |list: &[f64]| list.windows(2).all(|pair| pair[0] <= pair[1]);
        let ranks = |list: &[f64]| {
            let first = list.iter().copied().fold(f64::INFINITY, f64::min);
            list.iter().map(|v| order::sort_key(*v) - order::sort_key(first)).collect::<Vec<u64>>()
        };
        let indexes: Option<Vec<f64>> = self.moments.iter().map(|moment| moment.index).collect();
        let times: Option<Vec<f64>> = self.moments.iter().map(|moment| moment.time).collect();
        match (indexes, times) {
            (Some(indexes), _) if !rises(&indexes) => self.move_events(&ranks(&indexes)),
            // If events have the same time, their order is not known, so they count as concurrent.
            (None, Some(times)) if !rises(&times) => self.move_events(&ranks(&times)),
            (_, Some(times)) if rises(&times) => {
                // The order of the events is known, so equal timestamps are adjusted to be strictly
                // increasing.
                let first = times.first().copied().unwrap_or(0.0);
                let mut next = 0;
                let micros = times.iter().map(|time| {
                    let at = (libm::floor((time - first) / 1e3).clamp(0.0, 1e15) as u64).max(next);
                    next = at + 1;
                    at
                });
                self.move_events(&micros.collect::<Vec<u64>>());
                self.read.timed = true;
            }
            _ => {}
        }
        for op in self.read.history.ops.iter_mut().filter(|op| op.invoked == EARLIEST) {
            op.invoked = 0;
        }
    }

    /// Replaces the event indexes stored in each operation's `invoked` and `completed` with
    /// timestamps from `moments`.
    fn move_events(&mut self, moments: &[u64]) {
        let moment = |place: u64| moments.get(place as usize).copied().unwrap_or(place);
        for op in &mut self.read.history.ops {
            op.invoked = moment(op.invoked);
            op.completed = op.completed.map(moment);
        }
    }
}
