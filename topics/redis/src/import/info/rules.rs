//! The order of all rules for `INFO`, and those about saving, clients and commands.
//!
//! A rule looks at one report, and returns a finding if it has something to say. The simplest rules
//! are rows of the table `signs.tsv`, which `table_finding` looks up by their subject.

use super::report::{Field, Report};
use super::signs::table_finding;
use super::{memory, replication};
use crate::import::slowlog::{SLOW_MICROS, command_name, explain_command};
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, measured_time, shortened, whole_percent};

pub const RULES: &[Rule<Report>] = &[
    |report| table_finding(report, "snapshot"),
    |report| table_finding(report, "append"),
    |report| {
        table_finding(report, "link")
            .or_else(|| table_finding(report, "no link").map(replication::decide_on_primary))
    },
    replication::sentinel,
    |report| table_finding(report, "loading"),
    memory::output_list,
    memory::overhead,
    memory::swapping,
    memory::fragmentation,
    memory::usage,
    memory::machine_is_small,
    |report| table_finding(report, "rejected"),
    |report| table_finding(report, "disk"),
    commands,
    replication::replicas,
    replication::lag,
    replication::full_syncs,
    |report| table_finding(report, "evictions"),
    memory::earlier_peak,
    memory::little_is_data,
    slow_fork,
    clients,
    |report| table_finding(report, "blocked"),
    |report| table_finding(report, "restart"),
    memory::keys,
    errors,
    hit_ratio,
    saving,
];

/// Any cache misses this often while it warms up.
const FEW_MISSES: u64 = 1_000;
const MANY_CLIENTS: u64 = 1_000;

fn slow_fork(report: &Report) -> Option<Finding> {
    let fork = report.number("latest_fork_usec").filter(|field| field.value >= SLOW_MICROS)?;
    let finding = Finding::risk(format!(
        "The last fork stalled all clients for {}.",
        measured_time(fork.value as f64)
    ));
    Some(
        finding
            .because("A snapshot, a rewrite or a full copy forks. More memory makes that slower.")
            .quoting(fork.at),
    )
}

fn saving(report: &Report) -> Option<Finding> {
    let appends = report.number("aof_enabled")?;
    if appends.value > 0 {
        let reason = "What a power cut loses depends on appendfsync, which INFO does not show.";
        return Some(Finding::note("The append-only file is on.").because(reason).on([appends.at]));
    }
    let unsaved = report.number("rdb_changes_since_last_save");
    let lost = unsaved.map_or("all changes".into(), |changes| count(changes.value, "change"));
    let reason = format!(
        "A crash now loses {lost} since the last snapshot, if there is one. Turning appendonly on \
         by a restart can lose all keys."
    );
    Some(
        Finding::note("The append-only file is off.")
            .because(reason)
            .on([appends.at])
            .summing(unsaved.map(|field| field.at)),
    )
}

fn clients(report: &Report) -> Option<Finding> {
    let clients = report.number("connected_clients")?;
    let head = format!("Redis has {}.", count(clients.value, "open connection"));
    let many =
        report.number("maxclients").map_or(MANY_CLIENTS, |most| MANY_CLIENTS.min(most.value / 2));
    if clients.value <= many {
        // A normal number is worth a note only if the reader pasted just the section on clients.
        let is_whole_report = report.get("used_memory").is_some();
        return if is_whole_report { None } else { Some(Finding::note(head).quoting(clients.at)) };
    }
    let check = "`CLIENT LIST` shows addr and idle. Many idle connections point to a leak or an \
                 oversized pool.";
    Some(
        Finding::risk(head)
            .because("At maxclients, it refuses new ones.")
            .check(check)
            .quoting(clients.at),
    )
}

/// The command that has taken the most time in all. Those that are slow per call come first.
fn commands(report: &Report) -> Option<Finding> {
    let mean = |stats: &Field| stats.subfield("usec")?.checked_div(stats.subfield("calls")?);
    let is_slow = |stats: &Field| mean(stats).is_some_and(|micros| micros >= SLOW_MICROS);
    let worst =
        report.all("cmdstat").max_by_key(|stats| (is_slow(stats), stats.subfield("usec")))?;
    let name = command_name(worst.name.trim_start_matches("cmdstat_"));
    let mean = mean(worst)?;
    let reason = format!(
        "Its {} took about {} each.",
        count(worst.subfield("calls")?, "call"),
        measured_time(mean as f64)
    );
    let finding = if mean >= SLOW_MICROS || name == "KEYS" {
        explain_command(
            Finding::risk(format!("{name} can stall all other clients.")).because(reason),
            &name,
        )
    } else {
        Finding::note(format!("{name} has taken the most time.")).because(reason)
    };
    Some(finding.on([worst.at]))
}

/// Commands were refused for lack of memory, or else which error is the most frequent.
fn errors(report: &Report) -> Option<Finding> {
    if let Some(refusals) = report.all("errorstat").find(|field| field.name.ends_with("_OOM")) {
        let head = format!(
            "Redis has refused {} with OOM, at maxmemory.",
            count(refusals.subfield("count")?, "command")
        );
        let check = "A second `INFO errorstats` shows whether the count still rises.";
        return Some(
            Finding::risk(head).check(check).lesson("redis/forgetting.3").on([refusals.at]),
        );
    }
    let commonest = report.all("errorstat").max_by_key(|field| field.subfield("count"))?;
    let name = shortened(commonest.name.trim_start_matches("errorstat_"), 30);
    let times = count(commonest.subfield("count")?, "time");
    Some(
        Finding::note(format!("The most frequent error is {name}, sent {times}."))
            .on([commonest.at]),
    )
}

/// The share of lookups that hit. Mostly misses are a risk if eviction does not explain them.
fn hit_ratio(report: &Report) -> Option<Finding> {
    let hits = report.number("keyspace_hits")?;
    let misses = report.above("keyspace_misses", 0)?;
    let ratio = hits.value as f64 / (hits.value as f64 + misses.value as f64);
    let head = format!("{} of the lookups found their key.", whole_percent(ratio));

    let mostly_misses = misses.value > hits.value.max(FEW_MISSES);
    let finding = match (report.number("evicted_keys"), report.number("expired_keys")) {
        (Some(evicted), Some(expired)) if mostly_misses && evicted.value == 0 => {
            let cause = if expired.value < misses.value / 10 {
                "were probably never written, or deleted"
            } else {
                "may expire too soon"
            };
            let reason = format!(
                "Nothing was evicted, and {} expired, so the missing keys {cause}. More memory \
                 will not help, unless writes fail with OOM.",
                count(expired.value, "key")
            );
            Finding::risk(head).because(reason).on([evicted.at, expired.at])
        }
        _ => Finding::note(head),
    };
    Some(finding.on([hits.at, misses.at]))
}
