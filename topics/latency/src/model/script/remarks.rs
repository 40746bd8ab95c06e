//! Second readings of a line that is not understood as a whole: without its remark in brackets,
//! without its later sentences, or as nothing but its time. Each comes with a warning, so that no
//! number is silently dropped.

use super::{Source, labels, markup};
use crate::model::read::{self, Problem, vocabulary::ROUND_TRIP};
use crate::model::show::{MS, time};
use estimate::notepad::says;
use sim::decimal;
use std::ops::Range;

/// A warning quotes this many letters of a remark.
const MOST_QUOTED: usize = 30;

/// The shorter versions of a line, the fullest first. There are none if the user is asked how its
/// numbers combine.
pub fn shorter_readings(source: &Source, problem: &Problem) -> Vec<Source> {
    if source.times.is_empty() || problem.asks_about_calculation() {
        return Vec::new();
    }
    let remarks = [last_brackets(&source.text), later_sentences(&source.text)];
    let without_remarks = remarks.into_iter().flatten().map(|span| without(source, span));
    without_remarks.chain(only_time(source)).filter(|shorter| !shorter.times.is_empty()).collect()
}

/// The last brackets, unless the calculation goes on after them, or they count round trips.
fn last_brackets(text: &str) -> Option<Range<usize>> {
    let start = text.rfind(" (")? + 1;
    let end = start + text[start..].find(')')? + 1;
    (read::times(&text[end..]).is_empty() && !says(&text[start..end], ROUND_TRIP))
        .then_some(start..end)
}

/// All after the first sentence, unless that may be further steps.
fn later_sentences(text: &str) -> Option<Range<usize>> {
    let (first, rest) = text.split_once(". ")?;
    let own = read::times(first);
    let is_complete = first.contains('=') || read::times(rest).iter().all(|ns| own.contains(ns));
    is_complete.then_some(first.len()..text.len())
}

fn without(source: &Source, remark: Range<usize>) -> Source {
    let text = source.text[remark.clone()].trim_start_matches(['.', ' ']);
    let cut = text.char_indices().nth(MOST_QUOTED);
    let quote = cut.map_or(text.into(), |(end, _)| format!("{}…", &text[..end]));
    let mut shorter = source.clone();
    shorter.doubt = Some(format!("“{quote}” is read as a remark, and not calculated."));
    shorter.has_unread_number = text.contains(char::is_numeric);
    markup::blank(&mut shorter.text, remark);
    shorter.text.truncate(shorter.text.trim_end().len());
    shorter.times = read::times(&shorter.text);
    shorter
}

/// The one time of a line with a tag, or the first time of a stated total.
fn only_time(source: &Source) -> Option<Source> {
    let first = *source.times.first()?;
    let is_total = labels::sum(source.label()).is_some() && !source.text.contains(['+', '=']);
    let ns = if source.role.is_some() {
        let as_step = read::step(&source.text, source.numbers).and_then(|step| step.fixed_ns());
        as_step.or((is_total || source.times.iter().all(|ns| *ns == first)).then_some(first))?
    } else {
        is_total.then_some(first)?
    };

    let mut shorter = source.clone();
    let label = if source.role.is_some() { "" } else { "total: " };
    shorter.set_text(&format!("{label}{} ms", decimal::trimmed(ns / MS, 9)));
    if !source.label().is_empty() {
        shorter.row_name.get_or_insert_with(|| source.label().into());
    }
    shorter.has_unread_number = source.times.iter().any(|other| *other != ns);
    shorter.doubt = Some(format!("Only the {} in this line is read.", time(ns)));
    Some(shorter)
}
