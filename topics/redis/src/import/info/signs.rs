//! The findings that rest on one field (`signs.tsv`), or on an error message beside the report
//! (`errors.tsv`).

use super::report::Report;
use explainer::own_data::{Finding, Text};
use explainer::words::count;

fn rows<const CELLS: usize>(table: &str) -> impl Iterator<Item = [&str; CELLS]> {
    table
        .lines()
        .skip(1)
        .filter_map(|line| line.splitn(CELLS, '\t').collect::<Vec<_>>().try_into().ok())
}

/// The first row about this subject whose condition holds. In its head, `{key}` is the field's
/// number of keys.
pub fn sign(report: &Report, subject: &str) -> Option<Finding> {
    rows(include_str!("signs.tsv"))
        .filter(|row| row[0] == subject)
        .find_map(|row| apply(row, report))
}

fn apply(
    [_, condition, rank, head, reason, advice]: [&'static str; 6],
    report: &Report,
) -> Option<Finding> {
    let [name, relation, operand] = condition.split(' ').collect::<Vec<_>>().try_into().ok()?;
    let field = report.get(name)?;
    let holds = match relation {
        ">" => field.number()?.value > operand.parse().ok()?,
        "<" => field.number()?.value < operand.parse().ok()?,
        _ => field.value == operand,
    };
    let new = match rank {
        "fault" => Finding::fault,
        "risk" => Finding::risk,
        _ => Finding::note,
    };
    let finding = match head.split(['{', '}']).collect::<Vec<_>>()[..] {
        [before, unit, after] => {
            new([before, &count(field.number()?.value, unit), after].concat()).quoting(field.at)
        }
        _ => new(head.into()).on([field.at]),
    };
    holds.then(|| finding.because(reason).advice_in(advice))
}

pub fn messages(text: &Text, reports: &[Report]) -> Vec<Finding> {
    let explain = |[phrases, head, lesson, advice]: [&'static str; 4]| {
        let found = phrases.split('|').flat_map(|phrase| text.as_str().matches(phrase));
        let cells: Vec<_> = found.map(|phrase| text.mark(phrase, "error message")).collect();
        let finding = if head.contains("OOM") && reports.iter().all(Report::has_always_had_room) {
            Finding::risk("The OOM error probably comes from another node, or an earlier run.")
                .because("This server is not at a limit, and shows no peak near one.")
                .check("`INFO memory` on each node shows which one is at its maxmemory.")
        } else {
            Finding::risk(head).advice_in(advice)
        };
        (!cells.is_empty()).then(|| Finding {
            lesson: Some(lesson).filter(|it| !it.is_empty()),
            ..finding.on(cells)
        })
    };
    rows(include_str!("errors.tsv")).filter_map(explain).collect()
}
