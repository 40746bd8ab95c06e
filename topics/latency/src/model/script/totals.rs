//! Lines that sum up others: `total`, `Total: 200 ms`, `total = a + b` and `+ 20%`.

use super::{Entry, Role, Script, labels};
use crate::model::read::{self, Mention, Step, Value};
use crate::model::show::{SECOND, time};
use estimate::notepad::{Reference, agrees, line_numbers, says};

pub fn is_same(one: f64, other: f64) -> bool {
    (one - other).abs() <= 1e-9 * other
}

pub fn agree(one: Option<&Value>, other: Option<&Value>, test: fn(f64, f64) -> bool) -> bool {
    one.zip(other).is_some_and(|(one, other)| test(one.amount, other.amount))
}

impl Script {
    fn sum_up(&self, entry: &mut Entry, first: usize) {
        let steps = self.steps(first..self.entries.len());
        entry.set(Role::Total(first), &format!("sum of {}", line_numbers(&steps)));
        entry.value = self.time_of(first..self.entries.len());
    }

    /// Returns whether the line only asks for a sum.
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
        let Some(sum) = labels::sum(text)
            .or(Reference::in_label(text).filter(|_| is_alias || mentions.is_empty()))
            .filter(|_| is_bare)
        else {
            return false;
        };
        let first = self.start_of_sum(sum, &entry.source);
        let has_steps = !self.steps(first..self.entries.len()).is_empty();
        if has_steps {
            self.sum_up(entry, first);
        }
        has_steps
    }

    /// A total with a time is checked against the steps. One with a formula replaces them if it
    /// differs.
    pub(super) fn stated_total(&mut self, entry: &mut Entry, mentions: &[Mention]) -> bool {
        let named = if entry.source.text.starts_with('=') {
            Some(Reference::Total)
        } else {
            labels::sum(&entry.name)
        };
        let is_among_variables = !mentions.is_empty()
            && self.entries.iter().all(|it| it.step().is_none() || it.source.is_assignment());
        let named = named.or(Some(Reference::Total).filter(|_| {
            is_among_variables
                && labels::is_result(&entry.name)
                && entry.uses.len() > 1
                && !entry.source.is_above_line
        }));
        let is_likely = Reference::in_label(&entry.name).is_some();
        let end = self.entries.len();
        let starts = [named.unwrap_or(Reference::Total), Reference::Subtotal]
            .map(|sum| self.start_of_sum(sum, &entry.source));
        let steps = self.steps(starts[0]..end);
        let repeats_steps = entry.step().is_some_and(|step| step.reading.operands.len() > 1)
            && steps.len() > 1
            && entry.source.text.contains('+')
            && entry.source.label().is_empty();
        // As in “that’s 50 ms” below steps that have names.
        let is_nameless = |it: &Entry| {
            labels::is_general(&it.source.text)
                && !says(&it.source.text, "client user request response a")
        };
        let concludes = steps.len() > 1
            && is_nameless(entry)
            && !steps.iter().any(|line| is_nameless(&self.entries[*line]));
        if (named.is_none() && !is_likely && !concludes && !repeats_steps)
            || steps.is_empty()
            || entry.value.is_none()
        {
            return false;
        }
        let test = if mentions.is_empty() && !repeats_steps { agrees } else { is_same };
        let calculates = !mentions.is_empty()
            || entry.step().is_some_and(|step| step.reading.operands.len() > 1);
        if let Some(first) = starts
            .into_iter()
            .find(|first| agree(entry.value.as_ref(), self.time_of(*first..end).as_ref(), test))
        {
            self.sum_up(entry, first);
            self.take_in(entry, mentions);
        } else if named.is_none() {
            if is_likely && mentions.is_empty() {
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
            self.take_in(entry, mentions);
        } else {
            let stated = entry.value.take();
            self.sum_up(entry, starts[0]);
            entry.doubt = objection(stated.as_ref(), entry.value.as_ref());
        }
        true
    }

    /// Makes `+ 20%` a step of its own, so that the steps above keep their bars. Returns whether it
    /// is one.
    pub(super) fn surcharge(&self, entry: &mut Entry, mentions: &[Mention]) -> bool {
        let source = &entry.source;
        let ([base], Some(share)) = (mentions, read::share(&source.text)) else { return false };
        let is_added = source.is_surcharge() && base.span.is_empty() && base.reference.is_sum();
        let Some(ns) = base.value.as_ref().and_then(Value::fixed_ns).filter(|_| is_added) else {
            return false;
        };
        let mut step = Step::fixed(&source.text, ns * share.amount);
        step.reading.words = format!("{} of the {} above", share.shown, time(ns));
        entry.value.clone_from(&step.value);
        entry.role = Role::Step(Box::new(step));
        true
    }

    /// `0.9 × 2 ms + 0.1 × 50 ms` takes in the lines that gave those times, as `3 × 50 ms` does
    /// with `RTT 50 ms`.
    pub(super) fn take_in_copied_times(&mut self, entry: &Entry) {
        let text = &entry.source.text;
        if entry
            .step()
            .is_none_or(|step| step.reading.operands.len() < 2 || step.attempts.is_some())
        {
            return;
        }
        let mut origins: Vec<usize> = Vec::new();
        for ns in read::times(text) {
            let gives = |line: &usize| {
                let other = &self.entries[*line];
                let is_plain = other.step().map_or(matches!(other.role, Role::Faulty(_)), |step| {
                    !step.head && step.reading.operands.len() == 1
                });
                is_plain && !origins.contains(line) && read::times(&other.source.text) == [ns]
            };
            origins.extend((0..self.entries.len()).rfind(gives));
        }
        let is_summary = labels::is_result(&entry.name)
            || labels::sum(&entry.name).is_some()
            || (origins.len() > 1 && (entry.source.label().is_empty() || text.contains("max(")));
        let words = format!("value, used in {}", line_numbers(&[self.entries.len()]));
        for line in origins {
            let origin = &mut self.entries[line];
            if is_summary
                || origin.name.eq_ignore_ascii_case("rtt")
                || says(&origin.source.text, "per each")
            {
                origin.value = read::times(&origin.source.text).pop().map(Value::fixed);
                origin.set(Role::Value, &words);
            }
        }
    }

    /// Checks a total that stands above its steps.
    pub(super) fn check_totals(&mut self) {
        let end = self.entries.len();
        let steps = self.steps(0..end);
        let [first, _, ..] = steps[..] else { return };
        let entry = &self.entries[first];
        if labels::sum(&entry.name).is_some()
            && entry.uses.is_empty()
            && entry.value.is_some()
            && entry.step().is_some_and(|step| step.reading.operands.len() == 1)
        {
            let mut total = entry.clone();
            self.sum_up(&mut total, first + 1);
            total.doubt = objection(entry.value.as_ref(), total.value.as_ref());
            self.entries[first] = total;
        }
    }
}

fn objection(stated: Option<&Value>, sum: Option<&Value>) -> Option<String> {
    match sum.and_then(Value::fixed_ns) {
        Some(_) if agree(stated, sum, agrees) => None,
        Some(ns) => Some(format!(
            "The steps add up to {}, not {}.",
            time(ns),
            time(stated?.amount * SECOND)
        )),
        None => Some(
            "This time is not used: the steps vary, so compare it with the median and p99 below."
                .into(),
        ),
    }
}
