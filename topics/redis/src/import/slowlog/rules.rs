//! Rules that judge a slow log. Redis runs all commands on one thread, so each slow command has
//! stalled every other client. Each rule returns a finding if it has something to say.

use super::entries::{Entry, Log};
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{count, entries, listed, measured_time, number};
use std::collections::BTreeMap;

pub const RULES: &[Rule<Log>] =
    &[clock_ticks, resynchronisations, called_by_script, costliest, other_commands, left_out];

/// The default of `slowlog-log-slower-than`.
pub const SLOW_MICROS: u64 = 10_000;
const MOST_NAMED: usize = 4;
/// Full copies that are further apart than this may come from ordinary restarts.
const HOUR_SECONDS: u64 = 3_600;
/// About 1/64 s.
const WINDOWS_TICK_MICROS: std::ops::Range<u64> = 15_500..15_750;

fn total_micros(calls: &[&Entry]) -> u64 {
    calls.iter().map(|entry| entry.micros.value).sum()
}

/// Whether a script or transaction has spent most of its time in the command that was logged just
/// before it.
fn encloses(outer: &Entry, inner: &Entry) -> bool {
    let is_batch =
        |entry: &Entry| ["EVAL", "EVALSHA", "FCALL", "EXEC"].contains(&&*entry.name.value);
    let is_same_moment =
        outer.time.zip(inner.time).is_some_and(|(outer, inner)| outer.abs_diff(inner) <= 1);
    let most_of_outer = outer.micros.value * 3 / 4..=outer.micros.value;
    is_batch(outer)
        && !is_batch(inner)
        && is_same_moment
        && most_of_outer.contains(&inner.micros.value)
}

/// Whether a flush stalls other clients depends on the version, which the log does not show.
fn is_flush(name: &str) -> bool {
    ["FLUSHALL", "FLUSHDB"].contains(&name)
}

/// The calls of each command, the costliest command first. No stall counts twice.
fn by_command(log: &Log) -> Vec<(&str, Vec<&Entry>)> {
    if has_only_ticks(log) {
        return Vec::new();
    }
    let mut commands = BTreeMap::<&str, Vec<&Entry>>::new();
    for (index, entry) in log.entries.iter().enumerate() {
        let older = log.entries.get(index + 1);
        let repeats_inner_stall = older.is_some_and(|inner| encloses(entry, inner));
        if !repeats_inner_stall {
            commands.entry(&entry.name.value).or_default().push(entry);
        }
    }
    let mut commands: Vec<_> = commands.into_iter().collect();
    let has_slow = |calls: &[&Entry]| calls.iter().any(|call| call.micros.value >= SLOW_MICROS);
    commands.sort_by_key(|(_, calls)| std::cmp::Reverse((has_slow(calls), total_micros(calls))));
    commands
}

fn clock_ticks(log: &Log) -> Option<Finding> {
    let finding =
        Finding::risk("These durations are probably ticks of the clock, not slow commands.")
            .because("All are about 15.6 ms, the step in which the clock of Windows advances.")
            .check("The field os in `INFO server` shows whether Redis runs on Windows.");
    has_only_ticks(log).then(|| finding.on_field("duration"))
}

fn has_only_ticks(log: &Log) -> bool {
    let is_tick = |entry: &Entry| {
        WINDOWS_TICK_MICROS.contains(&entry.micros.value) && entry.name.value != "KEYS"
    };
    log.entries.len() > 2 && log.entries.iter().all(is_tick)
}

/// A replica asks for a full copy again and again: three times or more, at short intervals.
fn resynchronisations(log: &Log) -> Option<Finding> {
    let is_full_sync = |entry: &&Entry| {
        let is_slow_psync = entry.name.value == "PSYNC" && entry.micros.value >= SLOW_MICROS;
        entry.asks_for_all_data || is_slow_psync
    };
    let calls: Vec<_> = log.entries.iter().filter(is_full_sync).collect();
    let [newest, _, .., oldest] = calls[..] else { return None };
    let gap = newest.time?.abs_diff(oldest.time?) / (calls.len() as u64 - 1);
    if newest.time == oldest.time || gap >= HOUR_SECONDS {
        return None;
    }
    let finding = Finding::fault(format!(
        "Something needs a full resynchronisation about every {} s.",
        number(gap.max(1))
    ))
    .because(format!(
        "Each of these {} requests can fork the process and send all data.",
        number(calls.len())
    ))
    .check(
        "The server’s log names the replica or backup tool, and why it starts over: often a full \
         output buffer or a timeout.",
    );
    Some(finding.on(calls.iter().map(|entry| entry.name.at)))
}

/// A script or transaction is slow because of one command within it.
fn called_by_script(log: &Log) -> Option<Finding> {
    let pairs = log
        .entries
        .iter()
        .zip(log.entries.iter().skip(1))
        .filter(|(outer, inner)| encloses(outer, inner));
    let (outer, inner) = pairs.max_by_key(|(_, inner)| inner.micros.value)?;
    if outer.micros.value < SLOW_MICROS {
        return None;
    }

    let whole = measured_time(outer.micros.value as f64);
    let part = measured_time(inner.micros.value as f64);
    let finding = Finding::fault(format!(
        "{} is slow because it calls {}.",
        outer.name.value, inner.name.value
    ))
    .because(format!(
        "Each such pair of entries is one stall: the inner command took {part} of {whole}."
    ))
    .check("The outer entry’s arguments and client show which script or transaction it is.");
    Some(finding.quoting(outer.micros.at).quoting(inner.micros.at))
}

/// The command that has taken the most time in all.
fn costliest(log: &Log) -> Option<Finding> {
    let (name, calls) = by_command(log).into_iter().next()?;
    let longest = calls.iter().map(|entry| entry.micros).max_by_key(|micros| micros.value)?;
    // A module's command, such as GRAPH.QUERY, may run on another thread.
    let verb = if is_flush(name) || name.contains('.') { "took" } else { "held the thread for" };
    let head = format!("{name} {verb} up to {}.", measured_time(longest.value as f64));
    let total = measured_time(total_micros(&calls) as f64);
    let reason = format!("The log has {}, with {total} in all.", count(calls.len(), "call"));
    let is_slow = longest.value >= SLOW_MICROS;
    let finding = if is_slow || ["KEYS", "SYNC", "PSYNC", "SAVE"].contains(&name) {
        let rank = if is_slow && !is_flush(name) { Rank::Fault } else { Rank::Risk };
        explain_command(Finding::new(rank, head).because(reason), name)
    } else {
        Finding::note(head).because(
            reason
                + " Durations are in microseconds, and slowlog-log-slower-than is below its \
                   default of 10 ms.",
        )
    };
    Some(finding.quoting(longest.at).summing(calls.iter().map(|entry| entry.micros.at)))
}

/// The slow commands besides the costliest one.
fn other_commands(log: &Log) -> Option<Finding> {
    let longest = by_command(log)
        .into_iter()
        .skip(1)
        .filter_map(|(_, calls)| calls.into_iter().max_by_key(|call| call.micros.value));
    let slow: Vec<_> = longest.filter(|entry| entry.micros.value >= SLOW_MICROS).collect();
    let named = &slow[..slow.len().min(MOST_NAMED)];
    let times: Vec<_> = named
        .iter()
        .map(|call| {
            let duration = measured_time(call.micros.value as f64);
            format!("{} took up to {duration}", call.name.value)
        })
        .collect();
    let finding =
        Finding::risk(format!("The log has {}.", count(slow.len(), "other slow command")))
            .because(listed(&times) + ".");
    let finding = explain_command(finding, &slow.first()?.name.value);
    Some(named.iter().map(|entry| entry.micros.at).fold(finding, Finding::quoting))
}

fn left_out(log: &Log) -> Option<Finding> {
    let lost = log.begun.saturating_sub(log.entries.len());
    (lost > 0).then(|| {
        Finding::note(format!("Left out as cut off or unreadable: {}.", entries(lost as u64)))
    })
}

/// Adds why this command can be slow, and the advice for it.
pub fn explain_command(mut finding: Finding, name: &str) -> Finding {
    // A row has the names of commands, the cause and the advice. In a name such as `CONFIG|GET`,
    // only the first part counts.
    let mut rows = include_str!("advice.tsv").lines().filter_map(|line| line.split_once('\t'));
    let row = rows.find(|(commands, _)| {
        commands.split(' ').any(|command| name.split('|').next() == Some(command))
    });
    let Some((cause, advice)) = row.and_then(|(_, cells)| cells.split_once('\t')) else {
        return finding.check(
            "If the command touches little data, `vmstat 1 5` may show swapping or a shortage of \
             CPU.",
        );
    };
    finding.reason += &format!(" {}", cause.replace("{name}", name));
    finding.advice_in(advice)
}
