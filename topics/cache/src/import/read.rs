//! Reads the lines of a pasted request trace, in whichever `Format` was recognised, into
//! `Requests`. `mark` labels a piece of the paste for the user, `skip` says why a line is ignored,
//! and an `Err` rejects the line.

use super::commands::{Command, operation_named, usage};
use super::format::{Format, command_of};
use super::requests::Requests;
use super::rules::{Facts, RULES};
use super::{Answer, Trace, monitor};
use crate::model::trace::Op;
use explainer::own_data::{Imported, Line, Rows, Text, judge};
use explainer::words::count;
use parsers::cells::bare_key;
use parsers::records;

const WIDEST_TERMINAL: usize = 500;

pub struct TraceReader {
    format: Format,
    requests: Requests,
    /// The line in which the current wrapped command began.
    wrapped_line: u32,
}

impl TraceReader {
    /// Keeps at most `most` requests.
    pub fn open(text: &Text, most: usize) -> Result<TraceReader, String> {
        let format = Format::of(&records::first_lines(text)?, text)?;
        Ok(TraceReader {
            format,
            requests: Requests { most, ..Requests::default() },
            wrapped_line: 1,
        })
    }

    /// Reads a line of `redis-cli monitor`.
    fn monitored(&mut self, line: Line) -> Result<(), String> {
        if line.text == "OK" {
            line.skip("the reply to MONITOR");
            return Ok(());
        }
        self.requests.add_command(&monitor::command(line)?, line)
    }

    /// Reads a command that was joined from several wrapped lines.
    fn unwrapped(&mut self, text: &Text, command: &str) {
        // To be labelled, each word is searched for in the first of those lines. That would be slow
        // in a very long one.
        let first = text.line(self.wrapped_line).filter(|line| line.text.len() <= WIDEST_TERMINAL);
        let line = first.unwrap_or(Line::new(text, self.wrapped_line, ""));
        self.monitored(line.with_text(command)).unwrap_or_else(|why| line.reject(why));
    }

    /// Reads a command as a person would type it: `get user:1`.
    fn typed(&mut self, line: Line) -> Result<(), String> {
        let mut words =
            command_of(line.text).unwrap_or_default().split_ascii_whitespace().map(bare_key);
        let Some(name) = words.next() else { return Ok(()) };
        if usage(name).is_some() {
            let command = Command { name, arguments: words.collect(), ..Command::default() };
            return self.requests.add_command(&command, line);
        }
        line.mark(name, "operation");
        self.requests.add_key(
            operation_named(name).unwrap_or(Op::Read),
            words.next().unwrap_or_default(),
            line,
        )
    }

    /// Ends the reading. Returns the report for the user, and the trace unless no command had a
    /// key.
    pub fn conclude(mut self, text: &Text) -> Result<(Imported, Option<Trace>), String> {
        if let Format::Monitor(Some(wrapped)) = &mut self.format
            && let Some(last) = wrapped.finish()
        {
            self.unwrapped(text, &last);
        }

        let mut requests = self.requests;
        if requests.builder.reads == 0 && requests.builder.writes > 0 {
            requests.has_only_writes = true;
            requests.builder.writes_as_reads();
        }
        if requests.builder.reads == 0 && requests.commands.is_empty() {
            return Err("No requests were found: paste rows or lines that each have a key.".into());
        }

        let seconds =
            requests.period.map(|(first, last)| last - first).filter(|seconds| *seconds > 0.0);
        let trace = Trace::new(&mut requests.builder, seconds);
        let reads =
            count(trace.reads, if requests.has_only_writes { "write" } else { trace.noun() });
        let found = if trace.reads > 0 {
            format!("{reads} for {}", count(trace.keys, "key"))
        } else {
            "Commands that neither read nor write a key".into()
        };
        let summary = found + self.format.in_words();
        let facts = Facts { requests, trace, format: self.format };
        let imported = Imported::new("Your requests", summary, judge(&facts, RULES));
        Ok((imported, Some(facts.trace).filter(|trace| trace.reads > 0)))
    }
}

impl Rows for TraceReader {
    fn line(&mut self, line: Line) -> Result<(), String> {
        if line.text.trim_ascii().is_empty() {
            return Ok(());
        }
        match &mut self.format {
            Format::Monitor(None) => self.monitored(line)?,
            Format::Monitor(Some(wrapped)) => {
                line.mark(line.text, "wrapped command");
                if let Some(command) = wrapped.take(line.text) {
                    self.unwrapped(line.paste, &command);
                }
                if monitor::begins(line.text) {
                    self.wrapped_line = line.number;
                }
            }
            Format::Tabular(tabular) => tabular.line(line, &mut self.requests)?,
            Format::Varnish(op) => {
                match line.text.trim_start_matches(['-', ' ']).split_once([' ', '\t']) {
                    Some(("ReqMethod", method)) => {
                        line.mark(method, "operation");
                        *op = operation_named(method.trim()).unwrap_or(Op::Read);
                    }
                    Some(("ReqURL", address)) => {
                        self.requests.add_key(*op, address.trim(), line)?
                    }
                    Some(("VCL_call", _)) => self.requests.add_outcome(line),
                    _ => {}
                }
            }
            Format::Commands => self.typed(line)?,
            // In LIRS trace files, a lone asterisk separates sections.
            Format::Keys if line.text == "*" || records::is_margin(line.text.trim()) => {
                line.skip("a border or a footer")
            }
            Format::Keys => self.requests.add_key(Op::Read, bare_key(line.text), line)?,
        }
        Ok(())
    }

    fn has_stopped(&self) -> bool {
        self.requests.has_more
    }

    fn finish(self: Box<Self>, text: &Text) -> Result<Imported, String> {
        Ok(match self.conclude(text)? {
            (imported, Some(trace)) => imported.analysing(Answer::new(trace)),
            (imported, None) => imported,
        })
    }
}
