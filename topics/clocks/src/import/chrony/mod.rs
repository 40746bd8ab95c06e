//! `chronyc tracking`, as lines of names and values or as CSV, and `chronyc sources`.

mod sources;
mod tracking;

use super::answer::{conclude, judge_each};
use super::number;
use explainer::own_data::{Finding, Fit, Meaning, Reading, Text};
use parsers::cells::Separator;
use parsers::named_rows::{Row, Table, field_name};

/// The table of fields begins with the columns of the CSV, in their order.
const CSV_COLUMNS: usize = 14;
const NO_DAEMON: &str = "506 cannot talk to daemon";
const NO_REPORT: &str = "No report of “chronyc tracking” or “chronyc sources” was found.";
const DAEMON_IS_SILENT: &str = "chronyd does not answer, so perhaps nothing sets this clock. A \
                                start of chronyd can make the clock jump.";
const CHECK_DAEMON: &str = "`ps -e` shows whether chronyd or another time service runs.";

/// The values of a line of `chronyc -c tracking`. All but the first two and the last are numbers.
fn csv_values(line: &str) -> Option<Vec<&str>> {
    let mut rows =
        Separator::SIGNS.iter().map(|sign| sign.split(line.trim_end_matches([',', ';', '\t'])));
    rows.find(|row| {
        row.len() == CSV_COLUMNS
            && row[2..CSV_COLUMNS - 1].iter().all(|cell| number(cell).is_some())
    })
}

/// Whether a text is chrony's output.
pub fn fit(text: &str) -> Fit {
    Fit::Certain.only_if(text.to_ascii_lowercase().lines().map(str::trim).any(is_chrony_line))
}

fn is_chrony_line(line: &str) -> bool {
    let known_starts = [NO_DAEMON, sources::HEADER, "ref time (utc)", "leap status "];
    let leap_statuses = ["normal", " second", "synchronised"];

    let has_known_start = known_starts.iter().any(|start| line.starts_with(start));
    let is_system_time = line.starts_with("system time") && line.ends_with("of ntp time");
    let is_csv = leap_statuses.iter().any(|leap| line.contains(leap)) && csv_values(line).is_some();
    let is_source_row = line.starts_with('^') && line.contains("] +/- ");
    has_known_start || is_system_time || is_csv || is_source_row
}

/// A row for each report of `chronyc tracking`.
fn reports(text: &Text) -> Vec<Row> {
    let columns: Vec<_> = Meaning::all_in(include_str!("fields.tsv"))
        .take(CSV_COLUMNS)
        .map(|field| field.name())
        .collect();
    let mut table = Table::default();
    for line in text.lines() {
        if let Some(values) = csv_values(line.text) {
            table.rows.push(Row::marked(line, &columns, &values));
        } else if let Some((name, value)) = line.text.trim().split_once(':')
            && field_name(text, name.trim()).is_some_and(|name| columns.contains(&name))
        {
            table.push_pair(line, name.trim(), value.trim());
        }
    }
    table.rows
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let reports = reports(text);
    let lists = sources::lists(text);
    let failure = text.lines().find(|line| line.text.to_ascii_lowercase().contains(NO_DAEMON));
    if reports.is_empty() && lists.is_empty() {
        return Err(if failure.is_some() { DAEMON_IS_SILENT } else { NO_REPORT }.into());
    }

    let synchronised = reports.iter().filter(|report| tracking::is_synchronised(report));
    let estimates: Vec<_> = synchronised.map(tracking::estimate).collect::<Result<_, _>>()?;
    let mut findings =
        [judge_each(&lists, sources::RULES), judge_each(&reports, tracking::RULES)].concat();
    if let Some(line) = failure {
        findings.push(Finding::fault(DAEMON_IS_SILENT).check(CHECK_DAEMON).on([line.whole()]));
    }
    if reports.is_empty() {
        findings.push(Finding::limit("Add “chronyc tracking” to see the clock’s error."));
    }
    Ok(conclude(reports.len().max(lists.len()), findings, &estimates))
}
