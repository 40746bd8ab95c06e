//! Reads the pasted output of `INFO`, which has lines such as `used_memory:980000000`.
//!
//! A paste can hold several reports. The rules judge each one alone, and a table compares them.

mod memory;
mod replication;
mod report;
mod rules;
mod signs;

use super::Reports;
use crate::settings::Setting;
use explainer::own_data::{Finding, Fit, Imported, Rank, Reading, Text};
use explainer::words::{count, listed, number};
use report::{Field, MOST_FIELDS, Report, bytes};

pub const FIELDS: &str = include_str!("fields.tsv");
/// Prefixes of field names that only Redis prints.
const DISTINCTIVE_PREFIXES: [&str; 14] = [
    "used_memory",
    "maxmemory",
    "mem_",
    "evicted_",
    "aof_",
    "rdb_",
    "latest_fork",
    "rejected_",
    "connected_",
    "master_link",
    "master_repl",
    "keyspace_",
    "cmdstat",
    "dbN",
];
/// Each subject, the fault that the rules look for in it, and the field that they need.
const SUBJECTS: [(&str, &str, &str); 5] = [
    ("the memory limit", "memory near its limit", "maxmemory"),
    ("saving", "a failed snapshot", "rdb_last_bgsave_status"),
    ("evictions", "evictions", "evicted_keys"),
    ("replication", "a replica that lags or has no link", "role"),
    ("slow commands", "slow commands", "cmdstat"),
];
/// From this share of `maxmemory` on, the memory counts as full.
const NEARLY_FULL: f64 = 0.9;

/// How sure it is that a text is the output of `INFO`.
pub fn fit(text: &str) -> Fit {
    let report = Report(report::fields(&Text::new(text, "")));
    let is_distinctive =
        |field: &&Field| DISTINCTIVE_PREFIXES.iter().any(|prefix| field.kind.starts_with(prefix));
    let lists_other_servers = report.get("masterN").or(report.get("slaveN")).is_some();

    match report.0.iter().filter(is_distinctive).count() {
        0 => Fit::Likely.only_if(lists_other_servers),
        1 if report.get("role").is_none() => Fit::Likely,
        _ => Fit::Certain,
    }
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let fields = report::fields(text);
    if fields.len() > MOST_FIELDS {
        return Err("These are too many reports. Paste the first and the last one.".into());
    }
    if let Some(field) = fields.iter().find(|field| field.is_malformed()) {
        return Err(format!(
            "The field {} is not a plain whole number. Paste it as “redis-cli info” prints it.",
            field.kind
        ));
    }

    // A section heading is stored as a field whose value is its name. It does not count.
    let field_count = fields.iter().filter(|field| field.name != field.value).count();
    let reports = report::reports(fields);
    let mut findings = judge_all(&reports);
    let last = match reports.last() {
        Some(last) if !findings.is_empty() => last,
        _ => return Err(refusal(text.as_str()).into()),
    };
    findings.splice(..0, signs::error_messages(text, &reports));

    let mut checked_faults = Vec::new();
    let mut missing_subjects = Vec::new();
    for (subject, fault, field) in SUBJECTS {
        if reports.iter().any(|report| report.get(field).is_some()) {
            checked_faults.push(fault);
        } else {
            missing_subjects.push(subject);
        }
    }
    missing_subjects.push("single keys");
    let missing = listed(&missing_subjects);
    findings.push(Finding::limit(format!(
        "The paste lacks the fields to judge {missing}. The picture has sample data."
    )));

    let summary =
        format!("{}, with {}", count(reports.len(), "report"), count(field_count, "known field"));
    let imported = Imported::new("Your Redis", summary, findings);
    let imported = with_comparison(imported, &reports).checked_for(checked_faults);
    Ok(Reading::Done(imported.playing(Reports, settings(last))))
}

/// The error message for a text in which no rule has found anything.
fn refusal(text: &str) -> &'static str {
    if text.contains("NOAUTH") {
        "Redis asked for a password, and gave no report. Run “redis-cli --askpass info”."
    } else if text.contains(" omem=") {
        "This is CLIENT LIST, in which omem is the memory of a client’s unread replies. Paste \
         “redis-cli info”."
    } else {
        "This has no field that can be judged, such as used_memory or aof_enabled. Paste all of \
         “redis-cli info”."
    }
}

/// Applies each rule to all reports, and keeps its most severe finding. The latest wins a tie.
fn judge_all(reports: &[Report]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (index, rule) in rules::RULES.iter().enumerate() {
        let found = reports
            .iter()
            .enumerate()
            .rev()
            .filter_map(|(at, report)| Some((at + 1, rule(report)?)));
        let Some((number, mut finding)) = found.min_by_key(|(_, finding)| finding.rank) else {
            continue;
        };
        if reports.len() > 1 && finding.rank != Rank::Limit {
            finding.head = format!("Report {number}: {}", finding.head);
        }
        findings.push(Finding { rule: index, ..finding });
    }
    findings
}

/// The reports may come from different servers, so the table only lists them, and no difference is
/// called a change.
fn with_comparison(imported: Imported, reports: &[Report]) -> Imported {
    let mut fields = vec![
        "used_memory",
        "used_memory_rss",
        "connected_clients",
        "connected_slaves",
        "evicted_keys",
    ];
    fields.retain(|field| reports.iter().any(|report| report.number(field).is_some()));

    let mut rows = Vec::new();
    if !fields.is_empty() {
        for (report, position) in reports.iter().zip(1..) {
            let mut row = vec![number(position)];
            row.extend(fields.iter().map(|field| cell(report, field)));
            rows.push(row);
        }
    }
    let mut headings = vec!["Report"];
    headings.extend(fields);
    imported.with_totals(&headings, rows)
}

fn cell(report: &Report, field: &'static str) -> String {
    match report.number(field) {
        Some(size) if field.contains("memory") => bytes(size.value),
        Some(amount) => number(amount.value),
        None => "unknown".into(),
    }
}

/// Chooses the picture to open: a crash if there is room and the report says how Redis saves, and
/// otherwise eviction.
fn settings(report: &Report) -> Vec<(&'static str, String)> {
    let evicts = report.position_if("maxmemory_policy", "noeviction").is_none();
    let has_room = report.fill().is_none_or(|fill| fill < NEARLY_FULL);
    let settings = match report.number("aof_enabled") {
        Some(appends) if has_room => [
            (Setting::Show, "crash"),
            (Setting::Saving, if appends.value > 0 { "everysec" } else { "snapshot" }),
        ],
        _ => [(Setting::Show, "eviction"), (Setting::Evicts, if evicts { "on" } else { "off" })],
    };
    settings.map(|(setting, value)| (setting.key(), value.into())).into()
}
