//! Neighbouring lines that are marked as parallel, such as `db 20 ms (parallel)` or `cache 5 ms (in
//! parallel with db)`. Their times must be fixed, so it is enough to keep the slowest as a step.

use super::{Role, Script, Source};
use crate::model::numbers::NumberSet;
use crate::model::read::{self, vocabulary::PARALLEL};
use estimate::notepad::{line_numbers, says, says_only};

/// For a marked line, its length without the mark, and the partner that the mark names after
/// “with”.
fn mark_of(source: &Source) -> Option<(usize, &str)> {
    if source.settled.is_some() {
        return None;
    }
    let (step, mark) = source.text.rsplit_once(['(', ','])?;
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

/// Sets `overlaps_above` for each line that runs in parallel with the one above, and removes the
/// marks of both.
pub fn mark(sources: &mut [Source]) {
    for line in (0..sources.len()).rev() {
        let Some((length, partner)) = mark_of(&sources[line]) else { continue };
        let is_partner = |above: &Source| {
            if above.indent != sources[line].indent || above.settled.is_some() {
                false
            } else if partner.is_empty() {
                mark_of(above).is_some()
            } else {
                says_only(partner, &[above.label(), "the above previous"].join(" "))
                    && is_fixed(&above.text, above.numbers)
            }
        };
        sources[line].overlaps_above = sources[..line].last().is_some_and(is_partner);
        if sources[line..].iter().take(2).any(|source| source.overlaps_above) {
            sources[line].text.truncate(length);
        }
    }
}

impl Script {
    /// If the latest line runs in parallel with an earlier step, turns the faster of them into a
    /// value. The result means nothing.
    pub(super) fn keep_slowest(&mut self) -> Option<()> {
        let first = self.entries.iter().rposition(|source| !source.source.overlaps_above)?;
        let [earlier, later] = self.steps(first..self.entries.len())[..] else { return None };
        let time = |line: usize| Some(self.entries[line].value.as_ref()?.amount);
        let (faster, slower) =
            if time(earlier)? < time(later)? { (earlier, later) } else { (later, earlier) };
        self.entries[faster]
            .set(Role::Value, &format!("in parallel with {}", line_numbers(&[slower])));
        Some(())
    }
}
