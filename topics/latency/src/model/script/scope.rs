//! Resolves what a line says about the lines above it: their names, and the keywords `prev`,
//! `total` and `line 3`. Each such reference, with its lines and its value, is a `Mention`.

use super::{Entry, Role, Script, Source};
use crate::model::path::Path;
use crate::model::read::{self, Mention, Step, Value};
use estimate::notepad::{Layout, Reference};
use std::ops::Range;

impl Script {
    /// All mentions in the next line, including those that it only implies.
    pub(super) fn mentions(&self, source: &Source) -> Vec<Mention> {
        let text = source.text.as_str();
        let mut found = read::find_mentions(text, &|start| self.mention_at(start, source));

        // An implied mention has an empty span at the start of the line.
        if source.layout == Layout::Continuation {
            if let Some(reference) = self.continued_value(text) {
                found.insert(0, self.mention(reference, 0..0, source));
            }
        } else if found.is_empty() && source.is_surcharge() && self.has_step() {
            found.push(self.mention(Reference::Total, 0..0, source));
        }
        found
    }

    /// The name or keyword that begins at this byte of the line, if there is one.
    fn mention_at(&self, start: usize, source: &Source) -> Option<Mention> {
        let names = &self.names;
        let rest = &source.text[start..];
        let word = rest.split(|letter: char| !letter.is_alphanumeric()).next()?;
        let plural = || names.at_start(word.strip_suffix('s')?).map(|(line, _)| (line, word.len()));
        let name = names
            .at_start(rest)
            .or_else(plural)
            .map(|(line, length)| (Reference::Line(line), length));
        let budget_line = if word.eq_ignore_ascii_case("budget") {
            self.entries.iter().position(|entry| matches!(entry.role, Role::Budget(_)))
        } else {
            None
        };
        let (reference, length) = name
            .or(Reference::at_start(rest))
            .or(budget_line.map(|line| (Reference::Line(line), word.len())))?;

        let mention = self.mention(reference, start..start + length, source);
        let is_label = |line: &usize| {
            self.entries[*line].step().is_some() && !self.entries[*line].source.is_assignment()
        };
        let is_variable =
            name.is_none() || source.is_assignment() || !mention.lines.iter().any(is_label);
        Some(Mention { is_variable, ..mention })
    }

    /// The left operand of a line that begins with an operator, such as `× 3` or `minus 5 ms`.
    /// `None` for an added time, which is simply the next step.
    fn continued_value(&self, text: &str) -> Option<Reference> {
        // The letters begin the words “plus” and “minus”.
        let adds = text.starts_with(['+', 'p']);
        let subtracts = text.starts_with(['-', '−', 'm']);
        if adds && read::share(text).is_none() {
            return None;
        }
        let is_below_value = self.entries.last().is_some_and(|above| {
            above.step().is_none() && !matches!(above.role, Role::Total(_)) && above.value.is_some()
        });
        if (adds || subtracts) && !is_below_value {
            Some(Reference::Total)
        } else {
            Some(Reference::Previous)
        }
    }

    /// Resolves a reference in the line `source` to lines and their value.
    fn mention(&self, reference: Reference, span: Range<usize>, source: &Source) -> Mention {
        let range = match reference {
            Reference::Total | Reference::Subtotal => {
                self.start_of_sum(reference, source)..self.entries.len()
            }
            Reference::Previous => self.lines_of_previous(source),
            Reference::Line(line) => self.extent(line),
        };
        let (lines, value) = match &self.entries[range.clone()] {
            [only] if !reference.is_sum() => (vec![range.start], only.value.clone()),
            _ => (self.steps(range.clone()), self.time_of(range.clone())),
        };

        // A line that is a total counts like the keyword `total`.
        let total = if let Reference::Line(line) = reference {
            self.entries.get(line).filter(|entry| matches!(entry.role, Role::Total(_)))
        } else {
            None
        };
        let value = total.and_then(|total| total.value.clone()).or(value);
        let reference = if total.is_some() { Reference::Total } else { reference };
        Mention { span, reference, lines, value: value.map(Value::referenced), is_variable: true }
    }

    /// The lines that `prev` means: the last one above `source` that is not nested deeper. If that
    /// line is an addition such as `+ 5 ms`, they are the whole sum that it continues.
    fn lines_of_previous(&self, source: &Source) -> Range<usize> {
        let end = self.entries.len();
        let is_candidate = |entry: &Entry| {
            !matches!(entry.role, Role::Text | Role::Limit) && entry.source.indent <= source.indent
        };
        let Some(line) = self.entries.iter().rposition(is_candidate) else { return 0..0 };
        let previous = &self.entries[line];
        if previous.source.layout != Layout::Continuation || previous.step().is_none() {
            return self.extent(line);
        }

        let first = self
            .entries
            .iter()
            .rposition(|entry| is_candidate(entry) && entry.source.layout != Layout::Continuation)
            .unwrap_or(0);
        // `+ 20%` also takes in all lines of which it is a share.
        let base = match previous.uses.first() {
            Some(&base) if read::share(&previous.source.text).is_some() => base,
            _ => first,
        };
        self.extent(first).start.min(base)..end
    }

    /// A line with the lines that are nested in it, or that it sums up.
    fn extent(&self, line: usize) -> Range<usize> {
        let Some(entry) = self.entries.get(line) else { return 0..0 };
        let is_nested = |other: &&Entry| other.source.indent > entry.source.indent;
        match &entry.role {
            Role::Total(first) => *first..line + 1,
            Role::Step(step) if step.opens_group => {
                line..line + 1 + self.entries[line + 1..].iter().take_while(is_nested).count()
            }
            _ => line..line + 1,
        }
    }

    /// The first line that a `total` or `subtotal` in `source` adds up. A sum begins in its own
    /// group, and a subtotal after the last sum.
    pub(super) fn start_of_sum(&self, sum: Reference, source: &Source) -> usize {
        if sum == Reference::Total && source.indent == 0 {
            return 0;
        }
        let ends = |entry: &Entry| {
            (entry.step().is_some_and(|step| step.opens_group)
                && entry.source.indent < source.indent)
                || (sum == Reference::Subtotal && matches!(entry.role, Role::Total(_)))
        };
        self.entries.iter().rposition(ends).map_or(0, |line| line + 1)
    }

    pub(super) fn has_step(&self) -> bool {
        self.entries.iter().any(|entry| entry.step().is_some())
    }

    /// The lines in this range that are steps.
    pub(super) fn steps(&self, lines: Range<usize>) -> Vec<usize> {
        lines.filter(|line| self.entries[*line].step().is_some()).collect()
    }

    /// The time of the steps among these lines. `None` without steps, or if the time of a group
    /// among them varies.
    pub(super) fn time_of(&self, lines: Range<usize>) -> Option<Value> {
        let entries = &self.entries[lines];
        let steps = entries.iter().filter_map(Entry::step);
        let overlaps = entries.iter().skip(1).any(|entry| entry.source.overlaps_above);
        // Most sums need no tree.
        if !overlaps && let Some(ns) = steps.clone().map(Step::fixed_ns).sum::<Option<f64>>() {
            return steps.clone().next().map(|_| Value::fixed(ns));
        }

        let (path, _) = Path::of_entries(entries);
        if path.body.is_empty() {
            return None;
        }
        if !path.varies() {
            return path.at(0.5).map(Value::fixed);
        }
        if overlaps {
            return None;
        }
        let times: Vec<_> = steps.map(|step| step.value.as_ref()).collect::<Option<_>>()?;
        Value::in_series(&times)
    }
}
