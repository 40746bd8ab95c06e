//! Findings that are defined in tables (`.tsv` files), because they only need some symptom to
//! appear in the paste.
//!
//! A row has five cells: the symptoms (separated by “ | ”), the rank, the headline, the reason and
//! the advice.

use super::NamedServers;
use super::diagnosis::RING;
use explainer::own_data::{Finding, Rank, Text};
use parsers::known_errors::{self, Occurrence};

/// Makes a finding from each row for which `find` returns servers that show its symptoms.
pub fn findings(
    table: &'static str,
    find: impl Fn(&[&str]) -> Option<NamedServers>,
) -> Vec<Finding> {
    let finding = |row: &'static str| {
        let [symptoms, rank, head, reason, advice] = row.splitn(5, '\t').collect::<Vec<_>>()[..]
        else {
            return None;
        };
        let servers = find(&symptoms.split(" | ").collect::<Vec<_>>())?;
        let rank = match rank {
            "fault" => Rank::Fault,
            "risk" => Rank::Risk,
            _ => Rank::Note,
        };
        Some(servers.finding(rank, head).because(reason).advice_in(advice))
    };
    table.lines().filter_map(finding).collect()
}

/// Marks and explains the error messages that were pasted around a listing of nodes. These are the
/// topic's known errors, and those in `table`, which only make sense beside a listing.
pub fn messages(text: &Text, table: &'static str) -> Vec<Finding> {
    let known = known_errors::find(text, RING.errors);
    let others = findings(table, |symptoms| {
        if !symptoms.iter().any(|symptom| text.as_str().contains(symptom)) {
            return None;
        }
        let lines =
            text.lines().filter(|line| symptoms.iter().any(|symptom| line.text.contains(symptom)));
        NamedServers::of(lines.map(|line| ("", line.mark(line.text, "Message"))))
    });
    known.iter().map(Occurrence::finding).chain(others).collect()
}
