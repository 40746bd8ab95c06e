//! Lines that sum up others: `total`, `Total: 200 ms`, `total = a + b` and `+ 20%`.

use super::structure::NEAR;
use super::{Entry, Role, Script, UNBOUNDED, labels};
use crate::model::read::{self, Mention, Step, Value};
use crate::model::show::{SECOND, rounded, time};
use estimate::notepad::{LineRole, Reference, agrees, line_numbers, says};

/// Whether two amounts differ only by floating-point errors.
pub fn is_same(one: f64, other: f64) -> bool {
    (one - other).abs() <= 1e-9 * other
}

/// Whether both values exist, and their amounts pass `test`.
pub fn agree(one: Option<&Value>, other: Option<&Value>, test: fn(f64, f64) -> bool) -> bool {
    one.zip(other).is_some_and(|(one, other)| test(one.amount, other.amount))
}

impl Script {
    /// Makes `entry` the total of the steps from the line `first` on.
    fn sum_up(&self, entry: &mut Entry, first: usize) {
        let steps = self.steps(first..self.entries.len());
        entry.set(Role::Total(first), &format!("sum of {}", line_numbers(&steps)));
        entry.value = self.time_of(first..self.entries.len());
    }

    /// Handles a line that only asks for a sum, such as `total`. Returns whether it is one.
    pub(super) fn bare_total(&self, entry: &mut Entry, mentions: &[Mention]) -> bool {
        let text = entry.source.text.as_str();
        let is_bare = !text.contains(['+', '×', '/'])
            && !text.contains(" * ")
            && !text.contains(" - ")
            && !text.split(' ').any(|word| {
                word.contains(char::is_numeric) && !word.starts_with(char::is_alphabetic)
            })
            && !entry.source.has_children;
        let is_alias = matches!(mentions, [only] if only.reference.is_sum());
        if !is_bare {
            return false;
        }
        let is_tagged = entry.source.role == Some(LineRole::Total);
        let mut sum = labels::sum(text).or(is_tagged.then_some(Reference::Total));
        if is_alias || mentions.is_empty() {
            sum = sum.or(Reference::in_label(text));
        }
        let Some(sum) = sum else { return false };
        let first = self.start_of_sum(sum, &entry.source);
        let has_steps = !self.steps(first..self.entries.len()).is_empty();
        if has_steps {
            self.sum_up(entry, first);
        }
        has_steps
    }

    /// The sum that a line claims to be, by its name or by its place as the final formula.
    fn claimed_sum(&self, entry: &Entry, mentions: &[Mention]) -> Option<Reference> {
        if entry.source.text.starts_with('=') {
            return Some(Reference::Total);
        }
        // As in `latency = a + b` at the end of a list of variables.
        let is_final_formula = !mentions.is_empty()
            && self
                .entries
                .iter()
                .all(|above| above.step().is_none() || above.source.is_assignment())
            && labels::is_result(&entry.name)
            && entry.uses.len() > 1
            && !entry.source.has_line_below;
        labels::sum(&entry.name).or(is_final_formula.then_some(Reference::Total))
    }

    /// Handles a line with a time that may be the total of the steps above, and returns whether it
    /// is. A typed time is checked against the steps. A formula replaces them if it differs.
    pub(super) fn stated_total(&mut self, entry: &mut Entry, mentions: &[Mention]) -> bool {
        let claimed = self.claimed_sum(entry, mentions);
        let sounds_like_total = Reference::in_label(&entry.name).is_some();
        let may_be_total = claimed.is_some()
            || sounds_like_total
            || entry.source.text.contains('+')
            || labels::is_general(&entry.source.text);
        if !may_be_total {
            return false;
        }
        let end = self.entries.len();
        let starts = [claimed.unwrap_or(Reference::Total), Reference::Subtotal]
            .map(|sum| self.start_of_sum(sum, &entry.source));
        let steps = self.steps(starts[0]..end);

        // As in `5 ms + 20 ms` below two such steps.
        let repeats_steps = entry.step().is_some_and(|step| step.reading.operands.len() > 1)
            && steps.len() > 1
            && entry.source.text.contains('+')
            && entry.source.label().is_empty();
        // As in “that’s 50 ms” below steps that have names.
        let is_nameless = |candidate: &Entry| {
            labels::is_general(&candidate.source.text)
                && !says(&candidate.source.text, "client user request response a")
        };
        let concludes = steps.len() > 1
            && is_nameless(entry)
            && !steps.iter().any(|line| is_nameless(&self.entries[*line]));

        if (claimed.is_none() && !sounds_like_total && !concludes && !repeats_steps)
            || steps.is_empty()
            || entry.value.is_none()
        {
            return false;
        }

        // A typed total may be rounded, but a calculated one must be exact.
        let test = if mentions.is_empty() && !repeats_steps { agrees } else { is_same };
        let calculates = !mentions.is_empty()
            || entry.step().is_some_and(|step| step.reading.operands.len() > 1);
        if let Some(first) = starts
            .into_iter()
            .find(|first| agree(entry.value.as_ref(), self.time_of(*first..end).as_ref(), test))
        {
            let stated = entry.value.take();
            self.sum_up(entry, first);
            if !calculates {
                entry.check_stated_total(stated.as_ref());
            }
            self.demote_used_lines(entry, mentions);
        } else if claimed.is_none() {
            if sounds_like_total && mentions.is_empty() {
                entry.doubt = Some(
                    "This is added like any other step: call it “total” if it is the sum of the \
                     others."
                        .into(),
                );
            }
            return false;
        } else if calculates {
            for line in steps {
                self.entries[line].set(
                    Role::Value,
                    &format!("not counted: {} is the total", line_numbers(&[end])),
                );
                self.entries[line].doubt = None;
            }
            self.demote_used_lines(entry, mentions);
        } else if entry.source.has_children {
            // It may be the total of the lines under it.
            return false;
        } else {
            let stated = entry.value.take();
            self.sum_up(entry, starts[0]);
            entry.check_stated_total(stated.as_ref());
        }
        true
    }

    /// Makes `+ 20%` a step of its own, so that the steps above keep their bars. Returns whether it
    /// is one.
    pub(super) fn surcharge(&self, entry: &mut Entry, mentions: &[Mention]) -> bool {
        let source = &entry.source;
        let ([base], Some(share)) = (mentions, read::share(&source.text)) else { return false };
        let is_added = source.is_surcharge() && base.span.is_empty() && base.reference.is_sum();
        if !is_added {
            return false;
        }
        let Some(ns) = base.value.as_ref().and_then(Value::fixed_ns) else { return false };
        let mut step = Step::fixed(&source.text, ns * share.amount);
        step.reading.words = format!("{} of the {} above", share.shown, time(ns));
        entry.value.clone_from(&step.value);
        entry.role = Role::Step(Box::new(step));
        true
    }

    /// Turns lines into values if this formula repeats their times, so that those are not added
    /// twice. `0.9 × 2 ms + 0.1 × 50 ms` does that to the lines for a hit and a miss. One time can
    /// recur by chance, so `3 × 50 ms` only makes `RTT 50 ms` a question.
    pub(super) fn demote_copied_times(&mut self, entry: &Entry) {
        let text = &entry.source.text;
        if entry
            .step()
            .is_none_or(|step| step.reading.operands.len() < 2 || step.attempts.is_some())
        {
            return;
        }

        // For each time in the formula, find the latest line that has only that time.
        let mut origins: Vec<usize> = Vec::new();
        for &ns in &entry.source.times {
            let has_only_this_time = |line: &usize| {
                let other = &self.entries[*line];
                let is_plain = other.step().map_or(matches!(other.role, Role::Faulty(_)), |step| {
                    !step.opens_group && step.reading.operands.len() == 1
                });
                other.source.times == [ns]
                    && is_plain
                    && other.source.role.is_none()
                    && !origins.contains(line)
            };
            origins.extend((0..self.entries.len()).rfind(has_only_this_time));
        }

        let is_summary = labels::is_result(&entry.name)
            || labels::sum(&entry.name).is_some()
            || (origins.len() > 1 && (entry.source.label().is_empty() || text.contains("max(")));
        let formula = line_numbers(&[self.entries.len()]);
        let words = format!("value, used in {formula}");
        for line in origins {
            let origin = &mut self.entries[line];
            let is_unit_cost =
                origin.name.eq_ignore_ascii_case("rtt") || says(&origin.source.text, "per each");
            if is_summary {
                origin.value = read::times(&origin.source.text).pop().map(Value::fixed);
                origin.set(Role::Value, &words);
            } else if is_unit_cost {
                let why = format!("{formula} has the same time, and may include this one");
                let roles = [LineRole::Variable, LineRole::Step];
                origin.role =
                    Role::Faulty(origin.source.role_question("Variable, or step?", &why, roles));
            }
        }
    }

    /// Checks the totals that the sheet's structure or a tag has revealed.
    pub(super) fn check_totals(&mut self) {
        for line in 0..self.entries.len() {
            let entry = &self.entries[line];
            let (Role::Total(_), Some(terms)) = (&entry.role, entry.source.related.clone()) else {
                continue;
            };
            let steps = self.steps(terms.clone());
            let sum = self.time_of(terms);
            let entry = &mut self.entries[line];
            if steps.is_empty() {
                entry.words = "no step to add up".into();
                continue;
            }
            entry.words = format!("sum of {}", line_numbers(&steps));
            let stated = std::mem::replace(&mut entry.value, sum);
            entry.check_stated_total(stated.as_ref());
        }
    }
}

impl Entry {
    /// Compares a typed total with the sum of its steps, which is the line's value. If the sum does
    /// not confirm it, the line gets a warning, and its time counts as unused.
    fn check_stated_total(&mut self, stated: Option<&Value>) {
        let Some(stated) = stated else { return };
        let stated_ns = stated.amount * SECOND;
        let sum = self.value.as_ref();
        let is_confirmed = agree(Some(stated), sum, agrees);
        let mut unused_ns = UNBOUNDED;

        let why = if let Some(sum_ns) = sum.and_then(Value::fixed_ns) {
            if !is_confirmed {
                format!("The steps add up to {}, not {}.", time(sum_ns), time(stated_ns))
            } else if stated.varies() {
                "This spread is not used: give the steps their own percentiles.".into()
            } else {
                return;
            }
        } else if let Some(sum) = sum
            && !NEAR.contains(&(stated.amount / sum.amount))
        {
            let typical = rounded(sum.amount * SECOND, 2);
            format!("The steps typically add up to about {typical}, not {}.", time(stated_ns))
        } else {
            unused_ns = stated.fixed_ns().unwrap_or(UNBOUNDED);
            "This time is not used: the steps vary, so compare it with the median and p99 below."
                .into()
        };
        self.doubt = Some(why);
        self.unused_ns.get_or_insert(unused_ns);
    }
}
