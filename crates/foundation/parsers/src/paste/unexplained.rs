//! Points out the errors and warnings in a report that its parser has not explained. Beside them,
//! calm findings would reassure falsely.

use super::answer::Answer;
use super::echo::Echo;
use crate::alarm::{Alarm, Certainty, continues_message, is_stack_frame};
use crate::known_errors;
use explainer::own_data::{Evidence, Finding, Line, Mark, Rank, Span};
use explainer::words::count;
use std::collections::BTreeSet;

struct Report {
    at: Span,
    alarm: Alarm,
    /// Whether it is part of a log message of which another line is explained, as the heading of an
    /// exception is.
    is_partly_explained: bool,
}

/// `findings` are the parser's. The result comes before them, unless they may well explain the
/// error.
pub fn finding(answer: &Answer, findings: &[Finding]) -> Option<Finding> {
    let explained = explained_messages(answer, findings);
    let mut reports = reports(answer, &explained);
    let surest = reports.iter().map(|it| it.alarm.certainty).max()?;
    if surest > Certainty::Remark || !explained.is_empty() {
        // The person only talks about the program's messages.
        reports.retain(|it| it.alarm.certainty > Certainty::Remark);
    }

    let is_preferred = |it: &&Report| it.alarm.certainty == surest && !it.is_partly_explained;
    let first = reports.iter().find(is_preferred).or(reports.first())?;
    let Alarm { certainty, what } = first.alarm;
    let verb = if certainty == Certainty::Certain { "reports" } else { "seems to report" };
    let head = format!("Line {} {verb} {what} that we cannot explain.", first.at.line);
    let mut reason = "It may matter more than the other findings.".to_string();
    if reports.len() > 1 {
        reason += &format!(" The same goes for {}.", count(reports.len() - 1, "other line"));
    }
    let finding = Finding::risk(head).because(reason).on(reports.iter().map(|it| it.at));

    let is_cause_known = !explained.is_empty() || findings.iter().any(|it| it.rank == Rank::Fault);
    let leads = match certainty {
        Certainty::Certain => !first.is_partly_explained,
        Certainty::Likely => !is_cause_known,
        Certainty::Remark => false,
    };
    Some(if leads { finding.leading() } else { finding })
}

/// The lines that are known errors, or errors that a leading finding is about.
fn explained_messages(answer: &Answer, findings: &[Finding]) -> BTreeSet<u32> {
    let mut lines = BTreeSet::new();
    for (at, mark) in answer.text.marks().iter() {
        if matches!(mark, Mark::Value(field) if field.is_named(known_errors::FIELD)) {
            lines.insert(at.line);
        }
    }
    for evidence in findings.iter().filter(|it| it.leads).flat_map(|it| &it.evidence) {
        if let Evidence::Cell(at) = evidence
            && Alarm::of(answer.text.at(*at)).is_some()
        {
            lines.insert(at.line);
        }
    }
    lines
}

fn reports(answer: &Answer, explained: &BTreeSet<u32>) -> Vec<Report> {
    let mut unjudged: BTreeSet<u32> = Echo::new(answer, &[]).unjudged_lines().collect();
    unjudged.retain(|line| !explained.contains(line));
    let lines: Vec<_> = answer.text.lines().collect();
    let last_lines = last_lines_of_tracebacks(&lines);
    let alarm_in = |line: &Line| {
        if last_lines.contains(&line.number) {
            return Some(Alarm { certainty: Certainty::Certain, what: "an error" });
        }
        Alarm::of(line.text)
    };
    let is_explained_error = |line: &Line| {
        // Stack frames are marked as known if any message in the paste is.
        let is_error = explained.contains(&line.number) || alarm_in(line).is_some();
        !unjudged.contains(&line.number) && is_error && !is_stack_frame(line.text)
    };

    let mut all = Vec::new();
    for message in lines.chunk_by(|_, next| continues_message(next.text)) {
        let unjudged_lines = message.iter().filter(|line| unjudged.contains(&line.number));
        let alarms: Vec<(Span, Alarm)> =
            unjudged_lines.filter_map(|line| Some((line.whole(), alarm_in(line)?))).collect();
        let is_partly_explained = !alarms.is_empty() && message.iter().any(is_explained_error);
        all.extend(alarms.into_iter().map(|(at, alarm)| Report { at, alarm, is_partly_explained }));
    }
    all
}

/// Python ends a traceback with the exception, whose name may be anything.
fn last_lines_of_tracebacks(lines: &[Line]) -> BTreeSet<u32> {
    let mut last_lines = BTreeSet::new();
    let mut is_in_traceback = false;
    for line in lines.iter().filter(|line| line.text.starts_with(|it: char| !it.is_whitespace())) {
        if is_in_traceback && !is_stack_frame(line.text) {
            last_lines.insert(line.number);
        }
        is_in_traceback = line.text.starts_with("Traceback (most recent");
    }
    last_lines
}
