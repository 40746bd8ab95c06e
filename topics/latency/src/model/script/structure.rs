//! Finds the lines that only look like steps: the parts of another line, by their indent, and the
//! totals of their neighbours, by their name. A step can equal the sum of the others by chance, or
//! have “budget” in its name, so such a line is only asked about.
//!
//! It works on a first reading of the sheet, in which all these lines are steps, and records its
//! findings in their `Source`s for the next reading.

use super::totals::is_same;
use super::{Role, Script, Source, labels};
use crate::model::read::Step;
use crate::model::show::{SECOND, time};
use estimate::notepad::{Layout, LineRole, agrees, line_numbers, says};
use std::ops::Range;

/// A line that is named like a total is one if it is within these factors of its neighbours' sum.
pub const NEAR: Range<f64> = 0.8..1.25;

pub struct Structure<'a> {
    /// A line that turns out to be no step becomes a value here, so that later sums leave it out.
    script: &'a mut Script,
    sources: &'a mut [Source],
    has_changed: bool,
}

/// Returns whether the sheet has to be read again.
pub fn mark(script: &mut Script, sources: &mut [Source]) -> bool {
    let lines = 0..sources.len();
    let mut structure = Structure { script, sources, has_changed: false };
    for line in lines.clone() {
        structure.ask_about_budget(line);
    }

    let steps: Vec<_> = lines.filter(|line| structure.script.seconds(*line).is_some()).collect();
    let Some((&first, later)) = steps.split_first() else { return structure.has_changed };
    for &line in steps.iter().rev() {
        structure.find_parts(line, line == first);
    }
    // A total at the top comes last, because it must not add the subtotals below it.
    let last = (0..structure.sources.len())
        .rfind(|line| structure.script.seconds(*line).is_some() || structure.states_total(*line));
    for &line in later.iter().chain([&first]) {
        structure.find_total(line, line == first || Some(line) == last);
    }
    structure.has_changed
}

impl Script {
    /// The median of a step that has a time of its own.
    fn seconds(&self, line: usize) -> Option<f64> {
        Some(self.entries[line].step()?.value.as_ref()?.amount)
    }

    /// The medians of the steps among these lines.
    fn medians(&self, lines: Range<usize>) -> Vec<f64> {
        lines.filter_map(|line| self.seconds(line)).collect()
    }

    /// How long these lines take together. If the time varies, this is roughly the median.
    fn seconds_of(&self, lines: Range<usize>) -> f64 {
        let sum = self.time_of(lines.clone()).map(|sum| sum.amount);
        sum.unwrap_or_else(|| self.medians(lines).iter().sum())
    }
}

impl Structure<'_> {
    fn assign(&mut self, line: usize, role: LineRole, related: Range<usize>) {
        self.sources[line].role = Some(role);
        self.sources[line].related = Some(related);
        self.script.entries[line].role = Role::Value;
        self.has_changed = true;
    }

    fn warn(&mut self, line: usize, doubt: String) {
        self.sources[line].doubt = Some(doubt);
        self.has_changed = true;
    }

    fn ask(&mut self, line: usize, question: &'static str, why: &str, role: LineRole) {
        self.sources[line].ask_role(question, why, [role, LineRole::Step]);
        self.has_changed = true;
    }

    /// The lines that are indented under this one.
    fn nested_in(&self, line: usize) -> Range<usize> {
        let indent = self.sources[line].indent;
        let is_nested = |source: &&Source| source.indent > indent || source.is_text();
        line + 1..line + 1 + self.sources[line + 1..].iter().take_while(is_nested).count()
    }

    /// Decides whether the steps that are indented under a step are its parts. If the first step
    /// has all others as its parts, and they explain its time, it is their total.
    fn find_parts(&mut self, parent: usize, is_first: bool) {
        if !self.sources[parent].has_children || self.sources[parent].role == Some(LineRole::Total)
        {
            return;
        }
        let nested = self.nested_in(parent);
        let children = self.script.steps(nested.clone());
        let first_child = nested
            .clone()
            .find(|line| !self.sources[*line].times.is_empty() && !self.sources[*line].is_text());
        let first_child =
            first_child.filter(|line| self.sources[*line].role == Some(LineRole::Part));
        let Some(own) = self.script.seconds(parent) else { return };
        let Some(&first_step) = children.first() else { return };
        // The answer to a question about all these lines is the tag of the first.
        let first_child = first_child.unwrap_or(first_step);
        let sum = self.script.seconds_of(nested.clone());
        let longest = self.script.medians(nested.clone()).into_iter().fold(0.0, f64::max);

        let source = &self.sources[parent];
        let child = &self.sources[first_child];
        let is_untagged = source.role.is_none();
        let is_bullet_list = child.indent == source.indent + 1;
        let is_named_total = labels::sum(source.label()).is_some();
        let is_root = is_first && self.script.steps(nested.end..self.sources.len()).is_empty();
        let is_explained = agrees(own, sum) && children.len() > 1;
        let fits = |part: f64| part <= own || agrees(own, part);
        let is_list_under_total = is_named_total && (is_bullet_list || !fits(longest));
        if is_untagged && ((is_explained && (is_root || is_named_total)) || is_list_under_total) {
            return self.assign(parent, LineRole::Total, nested);
        }

        let whole = line_numbers(&[parent]);
        if child.role != Some(LineRole::Part) {
            let is_in_doubt = child.follows_arrow()
                || !(fits(sum) || agrees(own, longest) || labels::is_whole(source.label()));
            // In `SQL (x12) 210 ms`, the time may be the total of all twelve.
            let mut typed = children.iter().flat_map(|line| &self.sources[*line].times);
            let may_fit = fits(longest) || typed.all(|ns| fits(ns / SECOND));
            if !may_fit {
                if !is_bullet_list && !child.follows_arrow() && child.role.is_none() {
                    self.warn(
                        first_child,
                        format!(
                            "This is added: the lines under {whole} take too long to be its parts."
                        ),
                    );
                }
                return;
            }
            if is_in_doubt && child.role.is_none() {
                let why = format!(
                    "this line and the next ones may be parts of {whole}, or further steps"
                );
                return self.ask(first_child, "Parts, or steps?", &why, LineRole::Part);
            }
            if is_in_doubt {
                return;
            }
        }

        if is_named_total && !is_explained {
            self.warn(
                parent,
                format!("Its parts add up to {}, but its own time counts.", time(sum * SECOND)),
            );
            self.sources[parent].role.get_or_insert(LineRole::Step);
        }
        for line in children {
            if self.sources[line].role != Some(LineRole::Step) {
                self.assign(line, LineRole::Part, parent..parent + 1);
            }
        }
    }

    /// Asks about a line that may be the budget.
    fn ask_about_budget(&mut self, line: usize) {
        let entry = &mut self.script.entries[line];
        let source = &mut self.sources[line];
        let has_time = match &entry.role {
            Role::Step(step) => !step.opens_group,
            Role::Faulty(_) => !source.times.is_empty(),
            _ => false,
        };
        let is_open = has_time && source.role.is_none() && source.settled.is_none();
        // `db: 40% of budget` only refers to the budget.
        let is_about_itself = entry.uses.is_empty() || labels::names_target(source.label());
        if !is_open || !is_about_itself || !labels::may_be_budget(&entry.source) {
            return;
        }

        let choices = vec![
            (LineRole::Budget.name().into(), as_budget(&source.typed)),
            (LineRole::Step.name().into(), LineRole::Step.given_to(&source.typed)),
        ];
        source.ask("Budget, or step?", "this may be a budget, which is not added", choices);
        entry.role = Role::Value;
        self.has_changed = true;
    }

    /// Whether a line is a total with a typed time.
    fn states_total(&self, line: usize) -> bool {
        let source = &self.sources[line];
        let is_total = source.role == Some(LineRole::Total)
            || matches!(self.script.entries[line].role, Role::Total(_));
        is_total && !source.times.is_empty()
    }

    /// Whether a step has the time of a stated total, which the steps exceed by far.
    fn repeats_total(&self, line: usize) -> bool {
        let all = 0..self.sources.len();
        let states_it = |other: usize| {
            self.states_total(other) && self.sources[other].times == self.sources[line].times
        };
        let is_exceeded = |own: f64| self.script.seconds_of(all.clone()) > NEAR.end * own;
        all.clone().any(states_it) && self.script.seconds(line).is_some_and(is_exceeded)
    }

    /// Whether a line's words or its looks suggest a total.
    fn stands_out(&self, line: usize) -> bool {
        let source = &self.sources[line];
        let is_bold = source.typed.contains("**")
            && !source.typed.contains("**:")
            && !source.typed.contains(":**");
        let is_below_rule = line > 0
            && self.sources[line - 1].layout == Layout::Decoration
            && self.sources[line - 1].typed.contains(['-', '=', '─'])
            && line > 1
            && !self.sources[line - 2].times.is_empty();
        is_bold
            || is_below_rule
            || source.role == Some(LineRole::Total)
            || labels::is_whole(source.label())
            || says(&source.text, "total")
    }

    /// The lines above and below a line, up to the next gap, heading or total.
    fn neighbours(&self, line: usize) -> [Range<usize>; 2] {
        let is_neighbour = |other: &usize| {
            let source = &self.sources[*other];
            let is_break = source.layout == Layout::Blank
                || (source.times.is_empty()
                    && matches!(self.script.entries[*other].role, Role::Text)
                    && source.layout != Layout::Decoration)
                || matches!(self.script.entries[*other].role, Role::Total(_));
            !is_break && !self.stands_out(*other)
        };
        let above = (0..line).rev().take_while(is_neighbour).count();
        let below = (line + 1..self.sources.len()).take_while(is_neighbour).count();
        [line - above..line, line + 1..line + 1 + below]
    }

    /// Decides whether a step is the total of its neighbours. `is_outermost` says whether it is the
    /// first or the last step, which may be the total of all others.
    fn find_total(&mut self, line: usize, is_outermost: bool) {
        let Some(own) = self.script.seconds(line) else { return };
        let entry = &self.script.entries[line];
        let source = &self.sources[line];
        let is_tagged = source.role == Some(LineRole::Total);
        let is_one_time =
            |step: &Step| step.reading.operands.len() == 1 && step.reading.known.is_none();
        let is_typed_time = entry.uses.is_empty() && entry.step().is_some_and(is_one_time);
        let stands_out = self.stands_out(line);
        let is_candidate = is_typed_time
            && source.role.is_none()
            && source.settled.is_none()
            && (stands_out || is_outermost);
        if !is_tagged && !is_candidate {
            return;
        }

        let mut groups = self.neighbours(line).to_vec();
        if is_outermost || is_tagged {
            groups.extend([0..line, line + 1..self.sources.len()]);
        }
        let label = source.label();
        let is_certain = is_tagged || (labels::sum(label).is_some() && !source.has_children);
        let fewest = if is_certain { 1 } else { 2 };
        groups.retain(|lines| self.script.medians(lines.clone()).len() >= fewest);
        let ratio = |lines: &Range<usize>| own / self.script.seconds_of(lines.clone());
        let distance = |lines: &Range<usize>| (ratio(lines) - 1.0).abs();
        let Some(nearest) =
            groups.iter().min_by(|a, b| distance(a).total_cmp(&distance(b))).cloned()
        else {
            if is_tagged {
                self.assign(line, LineRole::Total, 0..line);
            }
            return;
        };

        let ratio = ratio(&nearest);
        let terms = self.script.medians(nearest.clone());
        let lines = line_numbers(&self.script.steps(nearest.clone()));
        let is_named = labels::is_whole(label);
        if is_certain || (is_named && NEAR.contains(&ratio)) {
            return self.assign(line, LineRole::Total, nearest);
        }

        let sounds_like_total =
            is_named || says(label, "total") || (is_outermost && self.repeats_total(line));
        // A total that stands out may be rounded.
        let is_sum = if stands_out { agrees(ratio, 1.0) } else { is_same(ratio, 1.0) };
        let why = if is_sum {
            // Two round numbers add up to a third too often to ask each time.
            if !stands_out && terms.len() == 2 && terms.iter().all(|term| is_round(*term)) {
                let doubt = format!(
                    "This is added, but it equals the sum of {lines}: make it a total if it is one."
                );
                return self.warn(line, doubt);
            }
            format!("this equals the sum of {lines}")
        } else if sounds_like_total && terms.iter().all(|term| *term <= own) {
            format!("this sounds like the total of {lines}, but is not their sum")
        } else {
            return;
        };
        self.ask(line, "Total, or step?", &why, LineRole::Total);
    }
}

/// A line, rewritten so that it sets the budget. Steps after the budget get a line of their own.
fn as_budget(typed: &str) -> String {
    match labels::budget_before_steps(typed) {
        Some((budget, steps)) => format!("{}\n{steps}", LineRole::Budget.given_to(budget)),
        None => LineRole::Budget.given_to(typed),
    }
}

/// Whether a time is like 20 ms, 150 ms or 8 ms, and not like 47 ms or 120 ms.
fn is_round(seconds: f64) -> bool {
    let has_one_digit = |value: f64| is_same(estimate::number::to_digits(value, 1), value);
    has_one_digit(seconds) || has_one_digit(2.0 * seconds) || has_one_digit(4.0 * seconds)
}
