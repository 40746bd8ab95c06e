//! Points out the errors and warnings in a tool's report that its parser has not explained, with a
//! finding such as “Line 7 reports an error that we cannot explain.” Without it, the parser's other
//! findings might reassure the user falsely.

use super::answer::Answer;
use super::echo::Echo;
use crate::alarm::{Alarm, Certainty, continues_message, is_stack_frame};
use crate::known_errors;
use explainer::own_data::{Evidence, Finding, Line, Mark, Rank, Span};
use explainer::words::count;
use std::collections::BTreeSet;

/// A line that looks like an error or a warning, and in which the parser has marked nothing.
struct UnexplainedLine {
    at: Span,
    alarm: Alarm,
    /// Whether another line of the same log message is explained, such as the exception below a
    /// heading.
    is_partly_explained: bool,
}

/// One finding for all unexplained lines, if there are any. `findings` are the parser's. The result
/// is shown before them, unless they may well explain the error.
pub fn finding(answer: &Answer, findings: &[Finding]) -> Option<Finding> {
    let explained = explained_errors(answer, findings);
    let mut lines = unexplained_lines(answer, &explained);
    let highest_certainty = lines.iter().map(|line| line.alarm.certainty).max()?;
    let has_message_of_program = highest_certainty > Certainty::Remark || !explained.is_empty();
    if has_message_of_program {
        // Then a person's remarks only talk about that message.
        lines.retain(|line| line.alarm.certainty > Certainty::Remark);
    }

    let most_telling = lines
        .iter()
        .find(|line| line.alarm.certainty == highest_certainty && !line.is_partly_explained);
    let named_line = most_telling.or(lines.first())?;
    let Alarm { certainty, description } = named_line.alarm;
    let verb = if certainty == Certainty::Certain { "reports" } else { "seems to report" };
    let head = format!("Line {} {verb} {description} that we cannot explain.", named_line.at.line);
    let mut reason = "It may matter more than the other findings.".to_string();
    if lines.len() > 1 {
        reason += &format!(" The same goes for {}.", count(lines.len() - 1, "other line"));
    }
    let finding = Finding::risk(head).because(reason).on(lines.iter().map(|line| line.at));

    let has_fault = findings.iter().any(|finding| finding.rank == Rank::Fault);
    let is_cause_known = has_fault || !explained.is_empty();
    let comes_first = match certainty {
        Certainty::Certain => !named_line.is_partly_explained,
        Certainty::Likely => !is_cause_known,
        Certainty::Remark => false,
    };
    Some(if comes_first { finding.leading() } else { finding })
}

/// The numbers of the lines that are known errors, or errors that a leading finding is about.
fn explained_errors(answer: &Answer, findings: &[Finding]) -> BTreeSet<u32> {
    let mut numbers = BTreeSet::new();
    for (at, mark) in answer.text.marks().iter() {
        if matches!(mark, Mark::Value(field) if field.is_named(known_errors::FIELD)) {
            numbers.insert(at.line);
        }
    }

    let leading_findings = findings.iter().filter(|finding| finding.leads);
    for evidence in leading_findings.flat_map(|finding| &finding.evidence) {
        if let Evidence::Cell(at) = evidence
            && Alarm::of(answer.text.at(*at)).is_some()
        {
            numbers.insert(at.line);
        }
    }
    numbers
}

fn unexplained_lines(answer: &Answer, explained: &BTreeSet<u32>) -> Vec<UnexplainedLine> {
    let mut unjudged: BTreeSet<u32> = Echo::new(answer, &[]).unjudged_lines().collect();
    unjudged.retain(|number| !explained.contains(number));
    let lines: Vec<Line> = answer.text.lines().collect();

    let python_exceptions = last_lines_of_tracebacks(&lines);
    let alarm_in = |line: &Line| {
        if python_exceptions.contains(&line.number) {
            return Some(Alarm { certainty: Certainty::Certain, description: "an error" });
        }
        Alarm::of(line.text)
    };
    let is_explained_error = |line: &Line| {
        let is_error = explained.contains(&line.number) || alarm_in(line).is_some();
        // Stack frames prove nothing: all are marked as known if any message in the paste is.
        is_error && !unjudged.contains(&line.number) && !is_stack_frame(line.text)
    };

    let mut unexplained = Vec::new();
    for message in lines.chunk_by(|_, next| continues_message(next.text)) {
        let unjudged_lines = message.iter().filter(|line| unjudged.contains(&line.number));
        let alarms: Vec<(Span, Alarm)> =
            unjudged_lines.filter_map(|line| Some((line.whole(), alarm_in(line)?))).collect();
        if alarms.is_empty() {
            continue;
        }

        let is_partly_explained = message.iter().any(is_explained_error);
        for (at, alarm) in alarms {
            unexplained.push(UnexplainedLine { at, alarm, is_partly_explained });
        }
    }
    unexplained
}

/// Python ends a traceback with the exception, whose name may be anything. It is the first line
/// after the heading that is not indented.
fn last_lines_of_tracebacks(lines: &[Line]) -> BTreeSet<u32> {
    let is_unindented = |line: &&Line| line.text.starts_with(|first: char| !first.is_whitespace());
    let mut numbers = BTreeSet::new();
    let mut is_in_traceback = false;
    for line in lines.iter().filter(is_unindented) {
        if is_in_traceback && !is_stack_frame(line.text) {
            numbers.insert(line.number);
        }
        is_in_traceback = line.text.starts_with("Traceback (most recent");
    }
    numbers
}
