//! Findings that need only a sign in the paste. A row has the signs, a rank, a head, a reason and
//! advice.

use super::Subject;
use super::diagnosis::RING;
use explainer::own_data::{Finding, Rank, Text};
use parsers::known_errors::{self, Occurrence};

/// `find` says who shows one of a row's signs.
pub fn findings(table: &'static str, find: impl Fn(&[&str]) -> Option<Subject>) -> Vec<Finding> {
    let finding = |row: &'static str| {
        let [signs, rank, head, reason, advice] = row.splitn(5, '\t').collect::<Vec<_>>()[..]
        else {
            return None;
        };
        let subject = find(&signs.split(" | ").collect::<Vec<_>>())?;
        let rank = match rank {
            "fault" => Rank::Fault,
            "risk" => Rank::Risk,
            _ => Rank::Note,
        };
        Some(subject.finding(rank, head).because(reason).advice_in(advice))
    };
    table.lines().filter_map(finding).collect()
}

/// Marks and explains the error messages around a listing. `table` has those that mean something
/// only there.
pub fn messages(text: &Text, table: &'static str) -> Vec<Finding> {
    let known = known_errors::find(text, RING.errors);
    let others = findings(table, |signs| {
        signs.iter().find(|sign| text.as_str().contains(**sign))?;
        let lines = text.lines().filter(|line| signs.iter().any(|sign| line.text.contains(sign)));
        Subject::of(lines.map(|line| ("", line.mark(line.text, "Message"))))
    });
    known.iter().map(Occurrence::finding).chain(others).collect()
}
