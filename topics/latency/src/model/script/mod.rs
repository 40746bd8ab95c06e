//! Reads the lines of a request together, and gives each its role: a step, a variable, a total, a
//! budget or mere text. Only steps add to the request's time.
//!
//! The sheet's structure comes first: `source` finds its tables and nesting, `parallel` its parallel
//! lists, and `structure` its parts and totals. A tag such as `@step` overrules all of that.
//!
//! Lines are read from the top. A later line can change the role of an earlier one: `rtt = 50 ms`
//! is a step, until `tls: 2 × rtt` uses it as a variable. `read` parses a single line, and the
//! grammar comes from `estimate::notepad`.

mod columns;
mod describe;
mod doubts;
mod labels;
mod limits;
mod markup;
mod parallel;
mod remarks;
mod scope;
mod sections;
mod source;
mod structure;
mod tables;
mod timeline;
mod totals;

use super::numbers::NumberSet;
use super::read::{self, Mention, Problem, Step, Value, vocabulary::ROUND_TRIP};
use estimate::notepad::{self, Layout, LineRole, Names, Reference, line_numbers, says};
pub use source::Source;

/// An `Entry::unused_ns` that could change the verdict on any budget.
const UNBOUNDED: f64 = f64::INFINITY;

#[derive(Clone, Default)]
pub enum Role {
    /// A heading, a remark or an empty line.
    #[default]
    Text,
    Step(Box<Step>),
    /// A variable, or a result that is no part of the request.
    Value,
    /// A line above includes its time.
    Part,
    /// The sum of the steps from this line on. A total above its steps has its own line here.
    Total(usize),
    /// The longest time that the request should take, in ns.
    Budget(f64),
    /// A timeout, retries or a backoff for another line.
    Limit,
    Faulty(Problem),
}

/// A line with its role.
#[derive(Clone, Default)]
pub struct Entry {
    pub source: Source,
    pub role: Role,
    /// The role in words.
    pub words: String,
    /// A warning for the user.
    pub doubt: Option<String>,
    pub value: Option<Value>,
    /// If the line has a number that the result does not use: how long the request could take
    /// according to that number, in ns. `UNBOUNDED` if that is not known.
    pub unused_ns: Option<f64>,
    /// The name by which later lines may refer to it. May be empty.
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

    fn is_understood(&self) -> bool {
        !matches!(self.role, Role::Faulty(_) | Role::Text)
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
    /// Each name, with the latest line that has it.
    names: Names,
}

/// One entry for each line.
pub fn read(text: &str, numbers: NumberSet) -> Vec<Entry> {
    let mut sources = source::all(text, numbers);
    sections::skip(&mut sources);
    parallel::mark(&mut sources);
    let mut script = Script::read(&sources);
    // Only now is it known whether `timeout = 1 s` is a variable.
    if limits::attach(&mut sources, &script.entries) {
        script = Script::read(&sources);
    }
    let has_question = sections::ask_about_alternatives(&mut sources, &script.entries);
    if has_question || structure::mark(&mut script, &mut sources) {
        script = Script::read(&sources);
    }
    script.check_totals();
    script.doubt_unused_values();
    script.doubt_varying_parts();
    script.entries
}

impl Script {
    fn read(sources: &[Source]) -> Script {
        let mut script = Script::default();
        for source in sources {
            let mut entry = script.entry(source);
            if let Role::Faulty(problem) = &entry.role
                && source.settled.is_none()
                && entry.uses.is_empty()
            {
                let readings = remarks::shorter_readings(source, problem);
                let mut entries = readings.iter().map(|shorter| script.entry(shorter));
                entry = entries.find(|shorter| shorter.is_understood()).unwrap_or(entry);
            }
            if entry.name.contains(char::is_alphabetic) {
                script.names.redefine(&entry.name, script.entries.len());
            }
            script.entries.push(entry);
        }
        script
    }

    /// Reads the next line.
    fn entry(&mut self, source: &Source) -> Entry {
        let mut entry =
            Entry { source: source.clone(), doubt: source.doubt.clone(), ..Entry::default() };
        entry.unused_ns = source.has_unread_number.then_some(UNBOUNDED);
        match &source.settled {
            Some((role, words)) => entry.set(role.clone(), words),
            None => self.interpret(&mut entry, source),
        }
        entry
    }

    /// Decides the role of the next line, which is not in `entries` yet.
    fn interpret(&mut self, entry: &mut Entry, source: &Source) {
        let text = source.text.as_str();
        let label = source.label();
        entry.name = label.into();

        let mentions = self.mentions(source);
        entry.uses = mentions.iter().flat_map(|mention| mention.lines.clone()).collect();
        let is_budget = source.role.map_or_else(
            || labels::sets_budget(source, !mentions.is_empty()),
            |role| role == LineRole::Budget,
        );
        if is_budget {
            return self.budget(entry, &mentions);
        }
        let may_be_sum = source.role.is_none_or(|role| role == LineRole::Total);
        if (may_be_sum && self.bare_total(entry, &mentions)) || self.surcharge(entry, &mentions) {
            return;
        }

        let step = read::line(text, &mentions, &source.limits, source.numbers);
        entry.value = match &step {
            Ok(step) => step.value.clone(),
            Err(_) => read::value(text, &mentions, source.numbers),
        };

        if entry.value.is_some() && self.takes_given_role(entry) {
            return;
        }

        // A time that is calculated from the budget is no step, except for a share that is allotted
        // to one, as in `db: 40% of budget`.
        let is_allotted = entry.uses.len() == 1 && read::share(text).is_some() && says(text, "of");
        entry.is_allowance = (entry.uses.iter().any(|line| self.entries[*line].is_allowance)
            && !is_allotted)
            || labels::is_remainder(label);
        // As in `size = 2 MB`.
        let is_other_quantity = |value: &Value| {
            !value.is_time()
                && (!mentions.is_empty() || (source.is_assignment() && !value.is_count()))
        };
        entry.is_allowance &= source.role.is_none();
        if entry.value.as_ref().is_some_and(|value| entry.is_allowance || is_other_quantity(value))
        {
            entry.set(Role::Value, "a value, not a step");
            return self.demote_used_lines(entry, &mentions);
        }

        match step {
            Ok(step) => self.interpret_step(entry, source, step, &mentions),
            Err(problem) => {
                if mentions.is_empty() && labels::is_heading(source) {
                    entry.name.clear();
                    entry.words = "heading".into();
                } else {
                    entry.role = Role::Faulty(problem);
                }
            }
        }
    }

    /// Handles a line with a value that its tag or the sheet's structure keeps from being a step.
    /// Returns whether it is one.
    fn takes_given_role(&self, entry: &mut Entry) -> bool {
        let source = &entry.source;
        let is_called_part = source.role.is_none() && notepad::begins_as_part(&source.text);
        match (source.role, source.related.clone()) {
            (Some(LineRole::Part), Some(whole)) => {
                entry.set(Role::Part, &format!("included in {}", line_numbers(&[whole.start])));
            }
            (Some(LineRole::Total), Some(terms)) => {
                entry.role = Role::Total(terms.start.min(self.entries.len()));
            }
            (Some(LineRole::Variable), _) => entry.set(Role::Value, "a value, not a step"),
            (role, _) if is_called_part || role == Some(LineRole::Part) => {
                entry.set(Role::Part, "included in the line above");
            }
            _ => return false,
        }
        true
    }

    /// Sets the role of a line that parses as a step. It may still be a heading, or not count.
    fn interpret_step(
        &mut self,
        entry: &mut Entry,
        source: &Source,
        mut step: Step,
        mentions: &[Mention],
    ) {
        let text = source.text.as_str();
        if let Some(name) = &source.row_name {
            step.label.clone_from(name);
        }
        step.label = step.label.replace("**", "");
        if source.role.is_some() && !step.opens_group {
            entry.role = Role::Step(Box::new(step));
            return self.demote_used_lines(entry, mentions);
        }
        if !step.opens_group && step.reading.operands.len() == 1 && labels::is_excluded(text) {
            return entry.set(Role::Value, "not counted: off the critical path");
        }

        // “Backend:” with no indented line under it is a heading.
        if step.opens_group
            && step.is_plain_group()
            && !source.has_children
            && source.has_line_below
        {
            entry.words = "heading".into();
            return;
        }
        // So is “Cold start” above a time, although today's set has a number of that name.
        let is_known_name_as_heading = source.is_title
            && source.numbers == NumberSet::Classic
            && mentions.is_empty()
            && source.has_time_below
            && !says(text, ROUND_TRIP)
            && read::is_new_name(text);
        if is_known_name_as_heading {
            entry.name.clear();
            entry.words = "heading".into();
            entry.doubt = Some(
                "This is read as a heading: to add today’s number, begin it with “1 ×”.".into(),
            );
            return;
        }

        // Later lines can refer to `5 ms db` as “db”, but `ssd read` defines no name.
        if entry.name.is_empty() && step.times == 1 && mentions.is_empty() && step.label != text {
            entry.name.clone_from(&step.label);
        }
        if step.reading.known.is_some() && read::after_label(text) == 0 {
            entry.name.clear();
        }
        entry.role = Role::Step(Box::new(step));
        self.complete_step(entry, mentions);
        if entry.doubt.is_none() {
            entry.doubt = self.doubt_about_step(entry).map(String::from);
        }
    }

    /// Reads a budget. Only the first one is checked.
    fn budget(&mut self, entry: &mut Entry, mentions: &[Mention]) {
        let first = self.entries.iter().position(|entry| matches!(entry.role, Role::Budget(_)));
        match read::budget(&entry.source.text, mentions, entry.source.numbers) {
            Ok(ns) => {
                entry.value = Some(Value::fixed(ns));
                entry.role = Role::Budget(ns);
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
                self.demote_used_lines(entry, mentions);
            }
            Err(problem) => entry.role = Role::Faulty(problem),
        }
    }

    /// Relates a new step to the lines above: it may be their total, or use them as variables.
    fn complete_step(&mut self, entry: &mut Entry, mentions: &[Mention]) {
        // As in `headroom: 10% of total`.
        let is_share = mentions.iter().any(|mention| mention.reference.is_sum())
            && labels::is_surcharge(&entry.name)
            && entry
                .value
                .as_ref()
                .zip(mentions.first().and_then(|mention| mention.value.as_ref()))
                .is_some_and(|(part, whole)| part.amount < whole.amount);
        if is_share || self.stated_total(entry, mentions) {
            return;
        }

        // Two formulas with several times in common are probably alternatives, so warn about adding
        // them.
        let is_alternative = |other: &Entry| {
            let shared = entry.uses.iter().filter(|line| {
                other.uses.contains(line)
                    && self.entries[**line].value.as_ref().is_some_and(Value::is_time)
            });
            other.step().is_some() && shared.count() > 1
        };
        let alternative =
            if entry.uses.len() > 1 { self.entries.iter().position(is_alternative) } else { None };
        let alternative = alternative.filter(|line| !entry.uses.contains(line));
        self.demote_used_lines(entry, mentions);
        let used_step =
            entry.uses.iter().copied().find(|line| self.entries[*line].step().is_some());
        if let Some(line) = alternative.or(used_step) {
            entry.doubt = Some(format!(
                "This is added to {}: if it is the whole request, begin it with “total =”.",
                line_numbers(&[line])
            ));
        }
        self.demote_copied_times(entry);
    }

    /// Turns the lines that `entry` is calculated from into values, so that their time is not added
    /// twice. A labelled step that uses just one other step leaves it a step.
    fn demote_used_lines(&mut self, entry: &Entry, mentions: &[Mention]) {
        let words = format!("value, used in {}", line_numbers(&[self.entries.len()]));
        let is_formula = entry.source.layout == Layout::Continuation
            || mentions.first().is_some_and(|mention| mention.span.start == 0)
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
                let becomes_value = match used.role {
                    Role::Step(_) => {
                        entry.step().is_some() && is_input && used.source.role.is_none()
                    }
                    Role::Value | Role::Faulty(_) => true,
                    _ => false,
                };
                if becomes_value {
                    used.set(Role::Value, &words);
                    used.doubt = None;
                }
            }
        }
    }
}
