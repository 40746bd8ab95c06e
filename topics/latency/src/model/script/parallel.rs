//! Finds the lines that run in parallel with the step above them, although no group says so: those
//! with a *mark*, such as `db 20 ms in parallel` or `cache 5 ms (in parallel with db)`, and those in
//! a list under a heading such as `Parallel calls:`.

use super::{Source, labels, markup};
use crate::model::read::{self, Concurrency, vocabulary::PARALLEL};
use estimate::notepad::{Layout, LineRole, line_numbers, says, says_only};
use std::ops::Range;

struct Mark {
    span: Range<usize>,
    /// What it names after “with”.
    partner: String,
}

fn mark_of(source: &Source) -> Option<Mark> {
    let text = &source.text;
    if source.settled.is_some() || !says(text, PARALLEL) {
        return None;
    }
    let mut starts: Vec<_> = text.rmatch_indices(['(', '[', ',']).collect();
    // `db 20 ms in parallel` has a mark, too, because it means nothing by itself.
    if read::step(text, source.numbers).is_none() {
        starts.extend(text.rmatch_indices(" in "));
    }
    starts.into_iter().find_map(|(start, _)| {
        let end = text[start..].find([')', ']']).map_or(text.len(), |end| start + end + 1);
        let (words, partner) =
            text[start..end].split_once(" with ").unwrap_or((&text[start..end], ""));
        let is_mark = says(words, PARALLEL) && says_only(words, &format!("{PARALLEL} in runs run"));
        if !is_mark {
            return None;
        }
        // In `5 x 30 ms (parallel)`, the mark is about the line's own copies.
        let step =
            read::step(format!("{}{}", &text[..start], &text[end..]).trim(), source.numbers)?;
        let is_single =
            step.times == 1 && step.concurrency == Concurrency::Serial && !step.opens_group;
        is_single.then(|| Mark { span: start..end, partner: partner.into() })
    })
}

/// The nearest of these lines that is not nested in another, if it is at the same level as `line`.
fn sibling(
    sources: &[Source],
    line: usize,
    mut others: impl Iterator<Item = usize>,
) -> Option<usize> {
    let indent = sources[line].indent;
    let other = others.find(|other| sources[*other].indent <= indent)?;
    (sources[other].indent == indent && sources[other].settled.is_none()).then_some(other)
}

/// Sets `overlaps_above`, and removes the marks.
pub fn mark(sources: &mut [Source]) {
    let marks: Vec<_> = sources.iter().map(mark_of).collect();
    for (line, mark) in marks.iter().enumerate() {
        let Some(mark) = mark else { continue };
        let is_partner = |other: &usize| {
            if mark.partner.is_empty() {
                marks[*other].is_some() && !sources[line].has_children
            } else {
                let shares_partner =
                    marks[*other].as_ref().is_some_and(|its| its.partner == mark.partner);
                let names = format!("{} the above previous", sources[*other].label());
                shares_partner || says_only(&mark.partner, &names)
            }
        };
        let above = sibling(sources, line, (0..line).rev()).filter(is_partner);
        let below = sibling(sources, line, line + 1..sources.len()).filter(is_partner);
        match (above, below) {
            (Some(_), _) => sources[line].overlaps_above = true,
            (None, Some(below)) => sources[below].overlaps_above = true,
            (None, None) => ask_about_lone_mark(&mut sources[line], mark, line),
        }
        let source = &mut sources[line];
        markup::blank(&mut source.text, mark.span.clone());
        source.text.truncate(source.text.trim_end().len());
    }

    for line in 0..sources.len() {
        govern_list(sources, line);
    }
    for source in sources {
        if let Some(role) = source.role {
            source.overlaps_above = role == LineRole::Parallel;
        }
    }
}

/// A mark without a partner may be about the calls inside its own step.
fn ask_about_lone_mark(source: &mut Source, mark: &Mark, line: usize) {
    if source.has_children || source.role.is_some() || source.overlaps_above {
        return;
    }
    let is_in_name = mark.partner.is_empty() && mark.span.end < source.text.len();
    if is_in_name || line == 0 {
        source.doubt = Some("No neighbour is marked as parallel, so this step is added.".into());
    } else {
        let why = "it is not clear what this runs in parallel with";
        source.ask_role("With the step above?", why, [LineRole::Parallel, LineRole::Step]);
    }
}

/// If this line is a heading about parallel calls, makes the list below it parallel. An indented
/// list is a group, and needs nothing.
fn govern_list(sources: &mut [Source], line: usize) {
    let head = &sources[line];
    let is_heading = head.text.starts_with("##")
        || (head.settled.is_none()
            && (head.text.ends_with(':') || head.is_title || head.heads_list || head.is_set_apart));
    let governs = is_heading
        && head.times.is_empty()
        && !head.has_children
        && head.role.is_none()
        && !head.text.contains(['×', '='])
        && labels::is_parallel(&head.text);
    if !governs {
        return;
    }

    let is_gap = |source: &&Source| source.is_text() && !source.text.starts_with('#');
    let first = line + 1 + sources[line + 1..].iter().take_while(is_gap).count();
    let Some(first_item) = sources.get(first) else { return };
    let is_item = |source: &&Source| {
        source.settled.is_none()
            && !source.times.is_empty()
            && source.has_bullet == first_item.has_bullet
            && source.role != Some(LineRole::Step)
            && !says(source.label(), "then after finally total")
    };
    let items = first..first + sources[first..].iter().take_while(is_item).count();
    if items.len() < 2 {
        return;
    }

    let has_clear_end = first_item.has_bullet
        || items.len() == 2
        || sources.get(items.end).is_some_and(|next| {
            next.layout == Layout::Blank || next.times.is_empty() || next.role.is_some()
        });
    let lines = line_numbers(&items.clone().collect::<Vec<_>>());
    sources[line].leave_out(&format!("{lines} run in parallel"));
    if !has_clear_end {
        sources[line].doubt = Some(format!(
            "All of {lines} are read as parallel: make the first one that is not a step."
        ));
    }
    for item in &mut sources[items.start + 1..items.end] {
        item.overlaps_above = true;
    }
}
