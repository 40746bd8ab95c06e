//! Neighbouring lines that end with `(parallel)`. Their times are fixed, so only the slowest is a
//! step.

use super::{Role, Script, Source};
use crate::model::numbers::NumberSet;
use crate::model::read::{self, vocabulary::PARALLEL};
use estimate::notepad::{line_numbers, says, says_only};

/// The length of a line without its mark, and what the mark has after “with”.
fn mark_of(source: &Source) -> Option<(usize, &str)> {
    let (step, mark) = source.text.rsplit_once(['(', ',']).filter(|_| source.settled.is_none())?;
    let (mark, partner) = mark.split_once(" with ").unwrap_or((mark, ""));
    let is_mark = says(mark, PARALLEL) && says_only(mark, &[PARALLEL, "in runs"].join(" "));
    if is_mark && is_fixed(step.trim_end(), source.numbers) {
        Some((step.trim_end().len(), partner))
    } else {
        None
    }
}

fn is_fixed(text: &str, numbers: NumberSet) -> bool {
    read::step(text, numbers).and_then(|step| step.value?.fixed_ns()).is_some()
}

/// Removes the marks of lines that have a partner.
pub fn mark(sources: &mut [Source]) {
    for line in (0..sources.len()).rev() {
        let Some((length, partner)) = mark_of(&sources[line]) else { continue };
        let is_partner = |above: &Source| match partner {
            _ if above.indent != sources[line].indent || above.settled.is_some() => false,
            "" => mark_of(above).is_some(),
            _ => {
                says_only(partner, &[above.label(), "the above previous"].join(" "))
                    && is_fixed(&above.text, above.numbers)
            }
        };
        sources[line].overlaps_above = sources[..line].last().is_some_and(is_partner);
        if sources[line..].iter().take(2).any(|it| it.overlaps_above) {
            sources[line].text.truncate(length);
        }
    }
}

impl Script {
    pub(super) fn keep_slowest(&mut self) -> Option<()> {
        let first = self.entries.iter().rposition(|it| !it.source.overlaps_above)?;
        let [earlier, later] = self.steps(first..self.entries.len())[..] else { return None };
        let time = |line: usize| Some(self.entries[line].value.as_ref()?.amount);
        let (faster, slower) =
            if time(earlier)? < time(later)? { (earlier, later) } else { (later, earlier) };
        self.entries[faster]
            .set(Role::Value, &format!("in parallel with {}", line_numbers(&[slower])));
        Some(())
    }
}
