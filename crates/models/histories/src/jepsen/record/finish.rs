//! Completes a history after its last record: orders the events, converts their times, and
//! recognises input that is not a history of registers.
//!
//! `Read` is the result of reading the input, and `Kind::Read` is an operation on a register. Until
//! this module has run, an operation's `invoked` and `completed` hold indexes, and not times.

use super::{EARLIEST, Recorder};
use crate::history::{Before, Kind, Op, Outcome};
use crate::jepsen::Read;
use crate::jepsen::time::Time;
use sim::order;

/// Later times are clamped to this, far below `u64::MAX`, which stands for “never ends”.
const MAX_MICROS: u64 = u64::MAX >> 3;

impl Recorder {
    /// Completes the history after the last record, and returns it.
    pub fn finish(mut self) -> Read {
        self.read.instead = self.unsupported_history_reason();
        let is_read_without_value =
            |op: &&Op| op.outcome == Outcome::Ok && op.kind == Kind::Read(None);
        self.read.unread =
            self.read.history.ops.iter().filter(is_read_without_value).count() as u64;
        self.read.history.before = Before::Unknown;
        // The records are either all events, or all whole operations, which have `spans`.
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
        // `does` is a phrase such as “uses a queue”, and `word` is the function's name.
        if let Some((does, word)) = &self.first_unsupported_op {
            // What the reads return shows whether `add` belongs to a set or a counter.
            let adds = does.starts_with("adds");
            let does = if adds && self.has_read_a_list {
                "adds to a set"
            } else if adds && self.has_read_a_number {
                "adds to a counter"
            } else {
                does
            };
            return Some(format!("This history {does} (“{}”), {limit}.", link::shorten(word)));
        }
        let ops = self.read.history.ops.len() as u64;
        let is_often_unknown = self.unknown_count * 3 > ops;
        if is_often_unknown && !self.first_unknown_function.is_empty() {
            let function = link::shorten(&self.first_unknown_function);
            return Some(format!("This history has the operation “{function}”, {limit}."));
        }

        let result = "This is the result of an analysis. The history itself is needed, such as \
                      Jepsen’s history.edn.";
        let nothing = "There is no operation in this text. Maps of EDN or JSON are needed, or \
                       lines such as “0 :invoke :write 3”.";
        match (ops, self.has_checker_result) {
            (0, true) => Some(result.into()),
            (0, false) if self.read.ignored > 0 && self.read.bad.is_empty() => Some(nothing.into()),
            _ => None,
        }
    }

    /// Converts the operations' start and end times to microseconds since the earliest timestamp.
    fn order_operations(&mut self) {
        let all_times =
            || self.spans.iter().flat_map(|(begin, end)| [Some(*begin), *end]).flatten();
        let is_in_seconds = all_times().any(|time| matches!(time, Time::Real(_)));
        let first = all_times().map(|time| time.micros(is_in_seconds)).min().unwrap_or(0);
        let micros_since_first = |time: Time| {
            (time.micros(is_in_seconds) - first).clamp(0, i128::from(MAX_MICROS)) as u64
        };
        for (op, (begin, end)) in self.read.history.ops.iter_mut().zip(&self.spans) {
            op.invoked = micros_since_first(*begin);
            op.completed = end.map(micros_since_first);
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
        let has_completion_without_invocation = self.read.headless > 0;
        if self.read.first_index.is_some() || has_completion_without_invocation {
            self.read.history.before = Before::Midway;
        }

        let rises = |list: &[f64]| list.windows(2).all(|pair| pair[0] <= pair[1]);
        // Integers from 0 that have the order of the list's numbers.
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
                let mut earliest_free = 0;
                let mut micros = Vec::new();
                for nanos in &times {
                    let since_first = libm::floor((nanos - first) / 1e3).clamp(0.0, 1e15) as u64;
                    let at = since_first.max(earliest_free);
                    micros.push(at);
                    earliest_free = at + 1;
                }
                self.move_events(&micros);
                self.read.timed = true;
            }
            _ => {}
        }
        // If a client's first event is a completion, its operation begins with the history.
        for op in self.read.history.ops.iter_mut().filter(|op| op.invoked == EARLIEST) {
            op.invoked = 0;
        }
    }

    /// Replaces the event indexes stored in each operation's `invoked` and `completed` with
    /// the events' `times`. `EARLIEST` is no event's index, and stays as it is.
    fn move_events(&mut self, times: &[u64]) {
        let time_of = |event: u64| times.get(event as usize).copied().unwrap_or(event);
        for op in &mut self.read.history.ops {
            op.invoked = time_of(op.invoked);
            op.completed = op.completed.map(time_of);
        }
    }
}
