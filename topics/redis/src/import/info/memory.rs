//! Rules about where the memory has gone, and what happens when it is full.

use super::NEARLY_FULL;
use super::report::{Number, Report, bytes};
use crate::model::numbers::float;
use explainer::own_data::{Finding, Rank};
use explainer::words::{count, number, quantity, whole_percent};

/// Below this, a difference between resident and used memory means nothing.
const NOTABLE_BYTES: u64 = 100_000_000;
const LARGE_BUFFER_BYTES: u64 = 10_000_000;
const LONG_OUTPUT_LIST: u64 = 1_000;
const LARGE_KEY_BYTES: u64 = 100_000;
const HIGH_RATIO: f64 = 1.5;
const FIND_CLIENT: &str = "In `CLIENT LIST`, a large omem means unread replies: often MONITOR, a \
                           slow subscriber or a long pipeline. A large qbuf means unprocessed \
                           requests.";
const COUNT_SCRIPTS: &str = "If number_of_cached_scripts in `INFO memory` is large, clients put \
                             values into the text of scripts instead of their arguments.";

pub fn output_list(report: &Report) -> Option<Finding> {
    let list = report.above("client_longest_output_list", LONG_OUTPUT_LIST)?;
    let mut reason = format!("{} blocks of replies wait for it.", number(list.value));
    if let (Some(used), Some(keys)) = (report.number("used_memory"), report.keyspace("keys")) {
        reason += &format!(
            " They are part of the {} in use, with {} listed.",
            bytes(used.value),
            count(keys, "key")
        );
    }
    let finding = Finding::fault("A client’s output buffer is filling the memory.").because(reason);
    Some(finding.check(FIND_CLIENT).lesson("redis/forgetting.3").quoting(list.at))
}

pub fn overhead(report: &Report) -> Option<Finding> {
    const HOLDERS: [(&str, &str, &str); 8] = [
        ("client_recent_max_output_buffer", "one client’s output buffer", FIND_CLIENT),
        ("client_recent_max_input_buffer", "one client’s input buffer", FIND_CLIENT),
        ("mem_clients_normal", "the buffers of clients", FIND_CLIENT),
        (
            "mem_clients_slaves",
            "the buffers for replicas",
            "`INFO replication` shows which replica is behind.",
        ),
        (
            "mem_replication_backlog",
            "the replication backlog",
            "`CONFIG GET repl-backlog-size` shows its planned size.",
        ),
        (
            "mem_aof_buffer",
            "the buffer of the append-only file",
            "`iostat -x 1 5` shows whether the disk keeps up.",
        ),
        ("used_memory_lua", "Lua", COUNT_SCRIPTS),
        ("used_memory_scripts", "cached scripts", COUNT_SCRIPTS),
    ];
    let bound = LARGE_BUFFER_BYTES.max(report.number("used_memory").unwrap_or_default().value / 5);
    let large = HOLDERS
        .iter()
        .filter_map(|holder @ (field, ..)| Some((report.above(field, bound)?, holder)));
    let (size, (field, holder, check)) = large.max_by_key(|(size, ..)| size.value)?;
    let finding = Finding::fault(format!("{} went to {holder}, not to keys.", bytes(size.value)));
    let rank = if *field == "mem_replication_backlog" { Rank::Note } else { Rank::Fault };
    Some(Finding { rank, ..finding.check(*check).lesson("redis/forgetting.3").quoting(size.at) })
}

/// What happens at the limit, and how bad it is to be there.
fn at_limit(report: &Report) -> (Rank, &'static str) {
    match report.get("maxmemory_policy").and_then(|policy| policy.value.split('-').next()) {
        _ if report.is_replica() => (Rank::Note, "As a replica, it ignores that limit by default."),
        Some("noeviction") => {
            (Rank::Fault, "At the limit, writes that need memory fail with OOM (noeviction).")
        }
        Some("volatile") if report.keyspace("expires") == Some(0) => (
            Rank::Fault,
            "It may evict only keys with a TTL, and has none, so writes fail with OOM at the \
             limit.",
        ),
        Some("volatile") => (
            Rank::Risk,
            "At the limit, it evicts only keys with a TTL, and refuses writes if there are none.",
        ),
        Some("allkeys") => (Rank::Risk, "At the limit, it may evict any key."),
        _ => (
            Rank::Risk,
            "At the limit, it evicts keys or refuses writes, as maxmemory-policy says.",
        ),
    }
}

fn decide_on_limit(finding: Finding) -> Finding {
    finding
        .check(
            "`MEMORY STATS` shows whether keys (dataset.bytes) or buffers fill it. A pure cache \
             may stay full.",
        )
        .decision(
            "Whether to raise maxmemory, or to let more keys expire or be evicted.",
            "Without spare RAM in the machine or container, also for a fork, the kernel kills \
             Redis. Eviction and TTLs delete keys for good, including queues, locks and sessions.",
            "https://redis.io/docs/latest/develop/reference/eviction/",
        )
}

pub fn usage(report: &Report) -> Option<Finding> {
    let used = report.number("used_memory")?;
    let size = bytes(used.value);
    let finding = match (report.number("maxmemory"), report.fill()) {
        (Some(limit), Some(fill)) => {
            let (rank, reason) = at_limit(report);
            let head = format!(
                "Redis uses {size}, and is at {} of its limit of {}.",
                whole_percent(fill),
                bytes(limit.value)
            );
            let finding = Finding::note(head).because(reason).quoting(limit.at);

            if fill < NEARLY_FULL || report.is_replica() {
                finding
            } else {
                Finding { rank, ..decide_on_limit(finding) }
            }
        }
        (Some(limit), None) => Finding::note(format!("Redis uses {size}, and has no limit."))
            .because("It evicts nothing, and can grow until the machine runs out.")
            .on([limit.at]),
        (None, _) => {
            Finding::note(format!("Redis uses {size}.")).because("The report names no limit.")
        }
    };
    Some(finding.quoting(used.at))
}

pub fn little_is_data(report: &Report) -> Option<Finding> {
    let used = report.above("used_memory", NOTABLE_BYTES)?;
    let finding = if report.keyspace("keys") == Some(0) {
        Finding::risk(format!("No key is listed, yet {} is in use.", bytes(used.value)))
    } else {
        let overhead = report.above("used_memory_overhead", used.value / 2)?;
        Finding::risk(format!(
            "Of {}, {} is overhead, not data.",
            bytes(used.value),
            bytes(overhead.value)
        ))
        .because("The usual causes are buffers, or very many tiny keys.")
        .quoting(overhead.at)
    };
    Some(finding.check("`MEMORY STATS` and `CLIENT LIST` show what holds it.").quoting(used.at))
}

pub fn earlier_peak(report: &Report) -> Option<Finding> {
    let used = report.number("used_memory")?.value;
    let limit = report.above("maxmemory", 0).filter(|_| report.fill() < Some(NEARLY_FULL));
    let spike = used.saturating_mul(2).saturating_add(LARGE_BUFFER_BYTES);
    let peak =
        report.above("used_memory_peak", limit.map_or(spike, |limit| limit.value.min(spike)))?;
    let finding =
        Finding::risk(format!("The memory was fuller earlier: {} at its peak.", bytes(peak.value)))
            .because(
                "The usual causes are keys that are gone since, or large replies or pipelines.",
            )
            .check("evicted_keys in `INFO stats` shows whether the peak has cost keys.");
    Some(finding.quoting(peak.at))
}

pub fn machine_is_small(report: &Report) -> Option<Finding> {
    let total = report.above("total_system_memory", 0)?;
    let used = report.above("used_memory", total.value / 2)?;
    let finding = Finding::risk(format!(
        "Redis uses {} of the machine’s {}.",
        bytes(used.value),
        bytes(total.value)
    ))
    .because("Saving forks the process, which can then fail, or need up to twice the memory.")
    .check(
        "`free -m` shows the spare RAM. Unless `sysctl vm.overcommit_memory` shows 1, Linux may \
         refuse the fork.",
    )
    .lesson("redis/crash.2");
    Some(finding.quoting(used.at).quoting(total.at))
}

pub fn swapping(report: &Report) -> Option<Finding> {
    let used = report.above("used_memory", 0)?;
    let resident = report.above("used_memory_rss", 0)?;
    let finding = Finding::risk("A part of Redis may be swapped out.")
        .because(format!("Only {} of its {} is in RAM.", bytes(resident.value), bytes(used.value)))
        .check(
            "`grep VmSwap /proc/PID/status` shows how much is swapped out. A read from swap \
             stalls every client. Without swap, the rest was allocated but never touched.",
        );
    let notable = (used.value / 4).clamp(LARGE_BUFFER_BYTES, NOTABLE_BYTES);
    (used.value.saturating_sub(resident.value) > notable)
        .then(|| finding.quoting(resident.at).quoting(used.at))
}

pub fn fragmentation(report: &Report) -> Option<Finding> {
    let used = report.above("used_memory", 0)?;
    let resident = report.above("used_memory_rss", 0).or_else(|| {
        let ratio = report.get("mem_fragmentation_ratio")?;
        Some(Number {
            value: (float(ratio.value.as_bytes())?.0 * used.value as f64) as u64,
            at: ratio.at,
        })
    })?;
    let ratio = resident.value as f64 / used.value as f64;
    let excess = resident.value.checked_sub(used.value)?;
    let waste = Finding::risk(format!("The process holds {} more than Redis uses.", bytes(excess)))
        .check(
            "In `INFO memory`, allocator_frag_bytes counts gaps between values, and \
             allocator_rss_bytes free pages. maxmemory limits neither.",
        );
    let finding = if excess <= NOTABLE_BYTES {
        Finding::note(format!(
            "The fragmentation ratio of {} is harmless at this size.",
            quantity(ratio)
        ))
        .because(format!(
            "It stands for only {}, which includes the program itself.",
            bytes(excess)
        ))
    } else if let Some(peak) = report.above("used_memory_peak", used.value + excess / 2) {
        waste
            .because(format!(
                "It once used {}, and the freed memory has not gone back to the system.",
                bytes(peak.value)
            ))
            .quoting(peak.at)
    } else {
        waste.because(
            "The usual cause is fragmentation: gaps that deleted or resized values have left.",
        )
    };
    (ratio > HIGH_RATIO)
        .then(|| finding.on([used.at, resident.at]).on_field("mem_fragmentation_ratio"))
}

pub fn keys(report: &Report) -> Option<Finding> {
    let keys = report.keyspace("keys").filter(|keys| *keys > 0)?;
    let expiring = report.keyspace("expires")?;
    let finding = Finding::note(format!(
        "It has {}, {} of them with a TTL.",
        count(keys, "key"),
        number(expiring)
    ))
    .on_field("dbN");
    let Some(used) = report.above("used_memory", NOTABLE_BYTES) else { return Some(finding) };
    let finding =
        finding.because(format!("The memory comes to {} for each key.", bytes(used.value / keys)));
    let rank = if used.value / keys > LARGE_KEY_BYTES { Rank::Risk } else { Rank::Note };
    let check = "`redis-cli --memkeys -i 0.1` finds the keys with the most bytes. It scans all \
                 keys, with pauses.";
    Some(Finding { rank, ..finding.check(check) })
}
