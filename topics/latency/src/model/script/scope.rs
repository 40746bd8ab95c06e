//! The values of names, `prev`, `total` and `line 3`.

use super::{Entry, Role, Script, Source};
use crate::model::path::Path;
use crate::model::read::{self, Mention, Value};
use estimate::notepad::{Layout, Names, Reference};
use std::ops::Range;

impl Script {
    pub(super) fn mentions(&self, source: &Source) -> Vec<Mention> {
        let text = source.text.as_str();
        // Lines are counted from the end, so that the latest one with a name wins.
        let named = self
            .entries
            .iter()
            .rev()
            .zip(0..)
            .filter(|(it, _)| it.name.contains(char::is_alphabetic));
        let names =
            Names::new(&named.map(|(it, back)| (it.name.as_str(), back)).collect::<Vec<_>>());
        let lookup = |start: usize| {
            let rest = &text[start..];
            let word = rest.split(|letter: char| !letter.is_alphanumeric()).next()?;
            let plural =
                || names.at_start(word.strip_suffix('s')?).map(|(back, _)| (back, word.len()));
            let name = names
                .at_start(rest)
                .or_else(plural)
                .map(|(back, length)| (Reference::Line(self.entries.len() - 1 - back), length));
            let budget = self
                .entries
                .iter()
                .position(|it| matches!(it.role, Role::Budget(_)))
                .filter(|_| word.eq_ignore_ascii_case("budget"));
            let (reference, length) = name
                .or(Reference::at_start(rest))
                .or(budget.map(|line| (Reference::Line(line), word.len())))?;
            let mention = self.mention(reference, start..start + length, source);
            let is_label = |line: &usize| {
                self.entries[*line].step().is_some() && !self.entries[*line].source.is_assignment()
            };
            Some(Mention {
                is_variable: name.is_none()
                    || source.is_assignment()
                    || !mention.lines.iter().any(is_label),
                ..mention
            })
        };
        let mut found = read::find_mentions(text, &lookup);
        if source.layout == Layout::Continuation {
            // A time that is added is simply the next step, unless it goes on from a value.
            let adds = text.starts_with(['+', 'p']);
            let reference = if adds || text.starts_with(['-', '−', 'm']) {
                Reference::Total
            } else {
                Reference::Previous
            };
            let is_below_value = self.entries.last().is_some_and(|it| {
                it.step().is_none() && !matches!(it.role, Role::Total(_)) && it.value.is_some()
            });
            if !adds || read::share(text).is_some() {
                found.insert(
                    0,
                    self.mention(
                        if is_below_value { Reference::Previous } else { reference },
                        0..0,
                        source,
                    ),
                );
            }
        } else if found.is_empty()
            && source.is_surcharge()
            && !self.steps(0..self.entries.len()).is_empty()
        {
            found.push(self.mention(Reference::Total, 0..0, source));
        }
        found
    }

    fn mention(&self, reference: Reference, span: Range<usize>, source: &Source) -> Mention {
        let end = self.entries.len();
        let is_sibling = |it: &Entry| {
            !matches!(it.role, Role::Text | Role::Limit) && it.source.indent <= source.indent
        };
        let is_added = |it: &Entry| it.source.layout == Layout::Continuation && it.step().is_some();
        let range = match reference {
            Reference::Total | Reference::Subtotal => self.start_of_sum(reference, source)..end,
            Reference::Previous => match self.entries.iter().rposition(is_sibling) {
                Some(line) if is_added(&self.entries[line]) => {
                    let first = self
                        .entries
                        .iter()
                        .rposition(|it| is_sibling(it) && it.source.layout != Layout::Continuation)
                        .unwrap_or(0);
                    self.extent(first).start.min(
                        self.entries[line]
                            .uses
                            .first()
                            .copied()
                            .filter(|_| read::share(&self.entries[line].source.text).is_some())
                            .unwrap_or(first),
                    )..end
                }
                line => self.extent(line.unwrap_or(end)),
            },
            Reference::Line(line) => self.extent(line),
        };
        let (lines, value) = match &self.entries[range.clone()] {
            [only] if !reference.is_sum() => (vec![range.start], only.value.clone()),
            _ => (self.steps(range.clone()), self.time_of(range.clone())),
        };
        let total = if let Reference::Line(line) = reference {
            self.entries.get(line).filter(|it| matches!(it.role, Role::Total(_)))
        } else {
            None
        };
        let value = total.and_then(|it| it.value.clone()).or(value);
        let reference = if total.is_some() { Reference::Total } else { reference };
        Mention { span, reference, lines, value: value.map(Value::referenced), is_variable: true }
    }

    /// A line with the lines that are nested in it, or that it sums up.
    fn extent(&self, line: usize) -> Range<usize> {
        let Some(entry) = self.entries.get(line) else { return 0..0 };
        let is_nested = |it: &&Entry| it.source.indent > entry.source.indent;
        match &entry.role {
            Role::Total(first) => *first..line + 1,
            Role::Step(step) if step.head => {
                line..line + 1 + self.entries[line + 1..].iter().take_while(is_nested).count()
            }
            _ => line..line + 1,
        }
    }

    /// A sum begins in its own group, and a subtotal after the last sum.
    pub(super) fn start_of_sum(&self, sum: Reference, source: &Source) -> usize {
        let ends = |it: &Entry| {
            (it.step().is_some_and(|step| step.head) && it.source.indent < source.indent)
                || (sum == Reference::Subtotal && matches!(it.role, Role::Total(_)))
        };
        self.entries.iter().rposition(ends).map_or(0, |line| line + 1)
    }

    pub(super) fn steps(&self, lines: Range<usize>) -> Vec<usize> {
        lines.filter(|line| self.entries[*line].step().is_some()).collect()
    }

    /// `None` without steps, or if the time of a group among them varies.
    pub(super) fn time_of(&self, lines: Range<usize>) -> Option<Value> {
        let entries = &self.entries[lines];
        let path = Some(Path::of_entries(entries).0).filter(|path| !path.body.is_empty())?;
        if !path.varies() {
            return path.at(0.5).map(Value::fixed);
        }
        Value::in_series(
            &entries
                .iter()
                .filter_map(Entry::step)
                .map(|step| step.value.as_ref())
                .collect::<Option<Vec<_>>>()?,
        )
    }
}
