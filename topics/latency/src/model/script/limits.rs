//! Attaches lines such as `timeout 1 s` and `3 retries` to the step that they limit.

use super::{Entry, Role, Source, labels};
use crate::model::read::{Limits, own_limits};
use estimate::notepad::{is_among, line_numbers, says_only, words};

/// `entries` has each line as it reads without that. Returns whether anything has changed.
pub fn attach(sources: &mut [Source], entries: &[Entry]) -> bool {
    // The limits of a line that has nothing else, and the words that say whose they are.
    let only_limits = |line: usize, is_retried: bool| {
        let entry = entries.get(line).filter(|it| it.source.settled.is_none())?;
        let (limits, owner) = own_limits(&entry.source.text, is_retried)?;
        let is_variable = entries.iter().any(|it| it.uses.contains(&line));
        let is_event = limits.timeout.is_some()
            && !limits.is_retried()
            && labels::is_waited(&entry.source.text);
        let owner = words(owner.as_deref()?)
            .filter(|word| {
                !is_among(word, "per each attempt try call retry policy base initial fixed")
            })
            .collect::<Vec<_>>()
            .join(" ");
        if is_variable || is_event { None } else { Some((limits, owner)) }
    };
    let mut has_changed = false;
    let mut next = 0;
    while next < entries.len() {
        let first = next;
        next += 1;
        let Some((own, owner)) = only_limits(first, false) else { continue };
        let mut all = own.clone();
        let mut later = Limits::default();
        while let Some((more, _)) = only_limits(next, all.retries.is_some())
            && let Some(merged) = all.merged(&more).zip(later.merged(&more))
        {
            (all, later) = merged;
            next += 1;
        }
        let is_step = |line: &usize| {
            entries[*line].step().is_some_and(|step| !step.head && !step.is_only_timeout)
                && only_limits(*line, false).is_none()
        };
        let is_whole_call = own.timeout.is_some() && own.is_retried();
        let named = (0..entries.len()).filter(is_step).find(|line| {
            !owner.is_empty()
                && says_only(&owner, &entries[*line].name)
                && !labels::is_general(&owner)
        });
        let above = first.checked_sub(1).filter(is_step).filter(|line| {
            sources[first].indent > sources[*line].indent || (owner.is_empty() && !is_whole_call)
        });
        let completes = |line: &usize| {
            let inline = own_limits(&sources[*line].text, false).map(|it| it.0).unwrap_or_default();
            let is_new = all.timeout.or(all.retries).or(inline.timeout).is_some();
            is_new
                && sources[*line].limits == Limits::default()
                && inline.merged(&all).is_some_and(|it| it.are_complete())
        };
        let follows_backoff = first > 0
            && only_limits(first - 1, false).is_some_and(|(it, _)| !it.backoffs.is_empty());
        let target = if let Some(step) = named.or(above).filter(completes) {
            sources[step].limits = all;
            step
        } else if all.are_complete() && all.is_retried() {
            sources[first].limits = later;
            first
        } else {
            if let Some(ns) =
                own.timeout.filter(|_| all == own && labels::is_general(&owner) && !follows_backoff)
            {
                let has_budget = entries
                    .iter()
                    .map(|it| &it.role)
                    .chain(sources.iter().filter_map(|it| Some(&it.settled.as_ref()?.0)))
                    .any(|role| matches!(role, Role::Budget(_)));
                sources[first].settled = Some((
                    if has_budget { Role::Limit } else { Role::Budget(ns) },
                    "limit, not a step".into(),
                ));
                has_changed = true;
            }
            continue;
        };
        for line in (first..next).filter(|line| *line != target) {
            sources[line].settled =
                Some((Role::Limit, format!("limit for {}", line_numbers(&[target]))));
            has_changed = true;
        }
    }
    has_changed
}
