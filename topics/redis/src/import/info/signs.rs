//! The findings that rest on one field (`signs.tsv`), or on an error message beside the report
//! (`errors.tsv`).

use super::report::Report;
use explainer::own_data::{Finding, Text};
use explainer::words::count;

/// The rows of a tab-separated table, without its header.
fn rows<const CELLS: usize>(table: &str) -> impl Iterator<Item = [&str; CELLS]> {
    table
        .lines()
        .skip(1)
        .filter_map(|line| line.splitn(CELLS, '\t').collect::<Vec<_>>().try_into().ok())
}

/// The finding of the first row of `signs.tsv` about this subject whose condition holds.
pub fn table_finding(report: &Report, subject: &str) -> Option<Finding> {
    rows::<6>(include_str!("signs.tsv"))
        .filter(|[row_subject, ..]| *row_subject == subject)
        .find_map(|row| apply(row, report))
}

/// The finding of a row, if its condition, such as `evicted_keys > 0`, holds.
fn apply(row: [&'static str; 6], report: &Report) -> Option<Finding> {
    let [_subject, condition, rank, head, reason, advice] = row;
    let [name, relation, operand] = condition.split(' ').collect::<Vec<_>>().try_into().ok()?;
    let field = report.get(name)?;
    let holds = match relation {
        ">" => field.number()?.value > operand.parse().ok()?,
        "<" => field.number()?.value < operand.parse().ok()?,
        _ => field.value == operand,
    };
    if !holds {
        return None;
    }

    let new_finding = match rank {
        "fault" => Finding::fault,
        "risk" => Finding::risk,
        _ => Finding::note,
    };
    // A placeholder such as `{key}` becomes the field's number with that unit: "12 keys".
    let pieces: Vec<_> = head.split(['{', '}']).collect();
    let finding = if let [before, unit, after] = pieces[..] {
        let amount = count(field.number()?.value, unit);
        new_finding(format!("{before}{amount}{after}")).quoting(field.at)
    } else {
        new_finding(head.into()).on([field.at])
    };
    Some(finding.because(reason).advice_in(advice))
}

/// A finding for each error message of `errors.tsv` that occurs anywhere in the text.
pub fn error_messages(text: &Text, reports: &[Report]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for [phrases, head, lesson, advice] in rows(include_str!("errors.tsv")) {
        let found = phrases.split('|').flat_map(|phrase| text.as_str().matches(phrase));
        let places: Vec<_> = found.map(|phrase| text.mark(phrase, "error message")).collect();
        if places.is_empty() {
            continue;
        }

        let finding = if head.contains("OOM") && reports.iter().all(Report::has_always_had_room) {
            Finding::risk("The OOM error probably comes from another node, or an earlier run.")
                .because("This server is not at a limit, and shows no peak near one.")
                .check("`INFO memory` on each node shows which one is at its maxmemory.")
        } else {
            Finding::risk(head).advice_in(advice)
        };
        let lesson = if lesson.is_empty() { None } else { Some(lesson) };
        findings.push(Finding { lesson, ..finding.on(places) });
    }
    findings
}
