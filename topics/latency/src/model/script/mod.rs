//! Gives each line of a request its role, by the grammar of `estimate::notepad`. Only steps add to
//! the request's time.

mod describe;
mod doubts;
mod labels;
mod limits;
mod parallel;
mod scope;
mod source;
mod totals;

use super::numbers::NumberSet;
use super::read::{self, Mention, Problem, Step, Value, vocabulary::ROUND_TRIP};
use estimate::notepad::{Layout, Reference, line_numbers, says};
pub use source::Source;

#[derive(Clone, Default)]
pub enum Role {
    #[default]
    Text,
    Step(Box<Step>),
    /// A variable, or a result that is no part of the request.
    Value,
    /// The sum of the steps from this line on.
    Total(usize),
    Budget(f64),
    /// A timeout, retries or a backoff for another line.
    Limit,
    Faulty(Problem),
}

#[derive(Clone, Default)]
pub struct Entry {
    pub source: Source,
    pub role: Role,
    /// The role in words.
    pub words: String,
    pub doubt: Option<String>,
    pub value: Option<Value>,
    /// By which later lines may refer to it.
    pub name: String,
    /// The lines that it refers to.
    uses: Vec<usize>,
    /// Whether it is a budget or is calculated from one, and so is time that may be spent.
    is_allowance: bool,
}

impl Entry {
    pub fn step(&self) -> Option<&Step> {
        if let Role::Step(step) = &self.role { Some(step) } else { None }
    }

    fn set(&mut self, role: Role, words: &str) {
        self.role = role;
        self.words = words.into();
    }
}

/// The lines that have been read so far.
#[derive(Default)]
struct Script {
    entries: Vec<Entry>,
}

/// One entry for each line.
pub fn read(text: &str, numbers: NumberSet) -> Vec<Entry> {
    let mut sources = source::all(text, numbers);
    parallel::mark(&mut sources);
    let mut script = Script::read(&sources);
    // Only now is it known whether `timeout = 1 s` is a variable.
    if limits::attach(&mut sources, &script.entries) {
        script = Script::read(&sources);
    }
    script.check_totals();
    script.doubt_unused_values();
    script.entries
}

impl Script {
    fn read(sources: &[Source]) -> Script {
        let mut script = Script::default();
        for source in sources {
            let mut entry = Entry { source: source.clone(), ..Entry::default() };
            match &source.settled {
                Some((role, words)) => entry.set(role.clone(), words),
                None => script.interpret(&mut entry, source),
            }
            script.entries.push(entry);
            script.keep_slowest();
        }
        script
    }

    fn interpret(&mut self, entry: &mut Entry, source: &Source) {
        let text = source.text.as_str();
        let label = source.label();
        entry.name = label.into();
        let mentions = self.mentions(source);
        entry.uses = mentions.iter().flat_map(|it| it.lines.clone()).collect();
        if labels::is_budget(source)
            && (text.contains(char::is_numeric) || !mentions.is_empty() || !source.is_title)
        {
            return self.budget(entry, &mentions);
        }
        if self.bare_total(entry, &mentions) || self.surcharge(entry, &mentions) {
            return;
        }
        let step = read::line(text, &mentions, &source.limits, source.numbers);
        entry.value = match &step {
            Ok(step) => step.value.clone(),
            Err(_) => read::value(text, &mentions, source.numbers),
        };
        // In `db: 40% of budget`, a step gets its part.
        let is_allotted = entry.uses.len() == 1 && read::share(text).is_some() && says(text, "of");
        entry.is_allowance = (entry.uses.iter().any(|line| self.entries[*line].is_allowance)
            && !is_allotted)
            || labels::is_remainder(label)
            || (says(label, "headroom slack") && self.is_rest_of_budget(entry));
        let is_figure = |value: &Value| {
            !value.is_time()
                && (!mentions.is_empty() || (source.is_assignment() && !value.is_count()))
        };
        match step {
            _ if entry
                .value
                .as_ref()
                .is_some_and(|value| entry.is_allowance || is_figure(value)) =>
            {
                entry.set(Role::Value, "a value, not a step");
                self.take_in(entry, &mentions);
            }
            Ok(step)
                if !step.head && step.reading.operands.len() == 1 && labels::is_excluded(text) =>
            {
                entry.set(Role::Value, "not counted: off the critical path")
            }
            Ok(step)
                if step.head
                    && step.is_plain_group()
                    && !source.has_children
                    && source.is_above_line =>
            {
                entry.words = "heading".into()
            }
            Ok(_)
                if source.is_title
                    && source.numbers == NumberSet::Classic
                    && mentions.is_empty()
                    && source.is_above_time
                    && !says(text, ROUND_TRIP)
                    && read::is_new_name(text) =>
            {
                entry.name.clear();
                entry.words = "heading".into();
                entry.doubt = Some(
                    "This is read as a heading: to add today’s number, begin it with “1 ×”.".into(),
                );
            }
            Ok(step) => {
                if entry.name.is_empty()
                    && step.times == 1
                    && mentions.is_empty()
                    && step.label != text
                {
                    entry.name.clone_from(&step.label);
                }
                if step.reading.known.is_some() && read::after_label(text) == 0 {
                    entry.name.clear();
                }
                entry.role = Role::Step(Box::new(step));
                self.complete_step(entry, &mentions);
                entry.doubt = entry.doubt.take().or(self.doubt_about_step(entry).map(String::from));
            }
            Err(_)
                if source.is_title
                    && mentions.is_empty()
                    && !text.contains(|it: char| it.is_numeric() || "=+*".contains(it))
                    && !says(text, "fibre fiber parallel") =>
            {
                entry.name.clear();
                entry.words = "heading".into();
            }
            Err(problem) => entry.role = Role::Faulty(problem),
        }
    }

    fn is_rest_of_budget(&self, entry: &Entry) -> bool {
        let spent = self
            .time_of(0..self.entries.len())
            .zip(entry.value.as_ref())
            .and_then(|(steps, own)| Some(steps.fixed_ns()? + own.fixed_ns()?));
        self.entries.iter().any(|it| matches!(it.role, Role::Budget(ns) if Some(ns) == spent))
    }

    fn budget(&mut self, entry: &mut Entry, mentions: &[Mention]) {
        let first = self.entries.iter().position(|it| matches!(it.role, Role::Budget(_)));
        match read::budget(&entry.source.text, mentions, entry.source.numbers) {
            Ok(ns) => {
                entry.value = Some(Value::fixed(ns));
                entry.set(Role::Budget(ns), "budget, not a step");
                entry.is_allowance = true;
                if first.is_some() && !mentions.is_empty() {
                    entry.set(Role::Value, "a value, not a step");
                } else if let Some(first) = first {
                    entry.set(
                        Role::Limit,
                        &format!("limit, not checked: {} is the budget", line_numbers(&[first])),
                    );
                    if self.entries[first].name == entry.name {
                        entry.role = Role::Faulty(Problem::new(
                            &(0..entry.source.text.len()),
                            "a path has one budget, and there is one already: remove this line",
                        ));
                    }
                }
                self.take_in(entry, mentions);
            }
            Err(problem) => entry.role = Role::Faulty(problem),
        }
    }

    fn complete_step(&mut self, entry: &mut Entry, mentions: &[Mention]) {
        // As in `headroom: 10% of total`.
        let is_share = mentions.iter().any(|it| it.reference.is_sum())
            && labels::is_surcharge(&entry.name)
            && entry
                .value
                .as_ref()
                .zip(mentions.first().and_then(|it| it.value.as_ref()))
                .is_some_and(|(part, whole)| part.amount < whole.amount);
        if is_share || self.stated_total(entry, mentions) {
            return;
        }
        let is_alternative = |other: &Entry| {
            let shared = entry.uses.iter().filter(|line| {
                other.uses.contains(line)
                    && self.entries[**line].value.as_ref().is_some_and(Value::is_time)
            });
            other.step().is_some() && shared.count() > 1
        };
        let alternative =
            self.entries.iter().position(is_alternative).filter(|line| !entry.uses.contains(line));
        self.take_in(entry, mentions);
        if let Some(line) = alternative.or(entry
            .uses
            .iter()
            .copied()
            .find(|line| self.entries[*line].step().is_some()))
        {
            entry.doubt = Some(format!(
                "This is added to {}: if it is the whole request, begin it with “total =”.",
                line_numbers(&[line])
            ));
        }
        self.take_in_copied_times(entry);
    }

    /// The lines that a step is calculated from are no steps themselves. A labelled step may use
    /// another, though.
    fn take_in(&mut self, entry: &Entry, mentions: &[Mention]) {
        let words = format!("value, used in {}", line_numbers(&[self.entries.len()]));
        let is_formula = entry.source.layout == Layout::Continuation
            || mentions.first().is_some_and(|it| it.span.start == 0)
            || entry.source.label().is_empty()
            || mentions.len() > 1;
        for mention in mentions {
            for line in &mention.lines {
                let used = &mut self.entries[*line];
                let is_input = is_formula
                    || mention.reference.is_sum()
                    || mention.reference == Reference::Previous
                    || used.source.is_assignment()
                    || entry.source.is_assignment()
                    || labels::is_unit_cost(&used.source.text);
                match used.role {
                    Role::Step(_) if entry.step().is_none() || !is_input => {}
                    Role::Step(_) | Role::Value | Role::Faulty(_) => {
                        used.set(Role::Value, &words);
                        used.doubt = None;
                    }
                    _ => {}
                }
            }
        }
    }
}
