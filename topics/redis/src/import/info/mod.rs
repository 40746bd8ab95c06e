//! Reads `INFO`. Each report is judged alone, and a table compares them.

mod memory;
mod replication;
mod report;
mod rules;
mod signs;

use super::Reports;
use crate::settings::Setting;
use explainer::own_data::{Finding, Fit, Imported, Rank, Reading, Text};
use explainer::words::{count, listed, number};
use report::{MOST_FIELDS, Report, bytes};

pub const FIELDS: &str = include_str!("fields.tsv");
/// How the names begin that other programs do not print.
const TELLTALES: [&str; 14] = [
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
const NEARLY_FULL: f64 = 0.9;

pub fn fit(text: &str) -> Fit {
    let report = Report(report::fields(&Text::new(text, "")));
    match report
        .0
        .iter()
        .filter(|field| TELLTALES.iter().any(|start| field.kind.starts_with(start)))
        .count()
    {
        0 => Fit::Likely.only_if(report.get("masterN").or(report.get("slaveN")).is_some()),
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
    let known = count(fields.iter().filter(|it| it.name != it.value).count(), "known field");
    let reports = report::reports(fields);
    let mut findings = judge_all(&reports);
    let Some(last) = reports.last().filter(|_| !findings.is_empty()) else {
        return Err(refusal(text.as_str()).into());
    };
    findings.splice(..0, signs::messages(text, &reports));
    let (present, missing): (Vec<_>, Vec<_>) = SUBJECTS
        .into_iter()
        .partition(|(.., field)| reports.iter().any(|it| it.get(field).is_some()));
    let missing = listed(
        &missing.iter().map(|(subject, ..)| *subject).chain(["single keys"]).collect::<Vec<_>>(),
    );
    findings.push(Finding::limit(format!(
        "The paste lacks the fields to judge {missing}. The picture has sample data."
    )));
    let imported = Imported::new(
        "Your Redis",
        format!("{}, with {known}", count(reports.len(), "report")),
        findings,
    );
    let imported =
        with_comparison(imported, &reports).checked_for(present.iter().map(|(_, fault, _)| *fault));
    Ok(Reading::Done(imported.playing(Reports, settings(last))))
}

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

/// Each rule speaks of the report in which it finds the worst, and among equals of the latest.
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

/// The reports may come from different servers, so they stand side by side, and no difference is
/// called a change.
fn with_comparison(imported: Imported, reports: &[Report]) -> Imported {
    let mut fields = vec![
        "used_memory",
        "used_memory_rss",
        "connected_clients",
        "connected_slaves",
        "evicted_keys",
    ];
    fields.retain(|field| reports.iter().any(|it| it.number(field).is_some()));
    let rows = reports.iter().zip(1..).filter(|_| !fields.is_empty()).map(|(report, position)| {
        let cells = fields.iter().map(|field| {
            let written = if field.contains("memory") { bytes } else { number };
            report.number(field).map_or("unknown".into(), |it| written(it.value))
        });
        [number(position)].into_iter().chain(cells).collect::<Vec<_>>()
    });
    imported.with_totals(&[&["Report"], &fields[..]].concat(), rows.collect())
}

fn settings(report: &Report) -> Vec<(&'static str, String)> {
    let evicts = report.says("maxmemory_policy", "noeviction").is_none();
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
