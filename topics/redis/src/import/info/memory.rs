//! Rules about where the memory has gone, and what happens when it is full.
//!
//! Each public function is a rule: it looks at one `INFO` report, and returns a finding if it has
//! something to say. `report.above(field, bound)` is the field's number if the number exceeds the
//! bound. `quoting` and `on` point a finding at the places in the pasted text that support it.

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

/// A client does not read its replies, so they pile up in the server.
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

/// The largest buffer or cache, if it takes more than a fifth of the memory.
pub fn overhead(report: &Report) -> Option<Finding> {
    /// A field, what holds the memory that it counts, and how to learn more.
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

    let used_bytes = report.number("used_memory").unwrap_or_default().value;
    let bound = LARGE_BUFFER_BYTES.max(used_bytes / 5);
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
    if report.is_replica() {
        return (Rank::Note, "As a replica, it ignores that limit by default.");
    }
    // The first word of a policy such as `volatile-lru` says which keys may be evicted.
    match report.get("maxmemory_policy").and_then(|policy| policy.value.split('-').next()) {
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

/// Adds the advice for a server whose memory is nearly full.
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

/// How much memory is in use, and how near that is to `maxmemory`. A limit of 0 means no limit.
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

/// Much memory is in use, but there are no keys, or more than half of it is overhead.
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

/// The peak was more than twice today's use, or above a limit that is now far away.
pub fn earlier_peak(report: &Report) -> Option<Finding> {
    let used = report.number("used_memory")?.value;
    let mut notable_peak = used.saturating_mul(2).saturating_add(LARGE_BUFFER_BYTES);
    let has_room = report.fill().is_none_or(|fill| fill < NEARLY_FULL);
    if has_room && let Some(limit) = report.above("maxmemory", 0) {
        notable_peak = notable_peak.min(limit.value);
    }
    let peak = report.above("used_memory_peak", notable_peak)?;
    let finding =
        Finding::risk(format!("The memory was fuller earlier: {} at its peak.", bytes(peak.value)))
            .because(
                "The usual causes are keys that are gone since, or large replies or pipelines.",
            )
            .check("evicted_keys in `INFO stats` shows whether the peak has cost keys.");
    Some(finding.quoting(peak.at))
}

/// Redis uses more than half of the machine's RAM.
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

/// Much less memory is resident in RAM (`used_memory_rss`) than Redis has allocated.
pub fn swapping(report: &Report) -> Option<Finding> {
    let used = report.above("used_memory", 0)?;
    let resident = report.above("used_memory_rss", 0)?;
    let notable = (used.value / 4).clamp(LARGE_BUFFER_BYTES, NOTABLE_BYTES);
    if used.value.saturating_sub(resident.value) <= notable {
        return None;
    }

    let finding = Finding::risk("A part of Redis may be swapped out.")
        .because(format!("Only {} of its {} is in RAM.", bytes(resident.value), bytes(used.value)))
        .check(
            "`grep VmSwap /proc/PID/status` shows how much is swapped out. A read from swap \
             stalls every client. Without swap, the rest was allocated but never touched.",
        );
    Some(finding.quoting(resident.at).quoting(used.at))
}

/// The process's bytes in RAM: as reported, or else computed from the fragmentation ratio.
fn resident_bytes(report: &Report, used_bytes: u64) -> Option<Number> {
    if let Some(reported) = report.above("used_memory_rss", 0) {
        return Some(reported);
    }
    let field = report.get("mem_fragmentation_ratio")?;
    let ratio = float(field.value.as_bytes())?.0;
    Some(Number { value: (ratio * used_bytes as f64) as u64, at: field.at })
}

/// Much more memory is resident in RAM than Redis has allocated.
pub fn fragmentation(report: &Report) -> Option<Finding> {
    let used = report.above("used_memory", 0)?;
    let resident = resident_bytes(report, used.value)?;
    let ratio = resident.value as f64 / used.value as f64;
    let excess = resident.value.checked_sub(used.value)?;
    if ratio <= HIGH_RATIO {
        return None;
    }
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
    Some(finding.on([used.at, resident.at]).on_field("mem_fragmentation_ratio"))
}

/// How many keys there are and, on a large server, how large they are on average.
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

    let bytes_per_key = used.value / keys;
    let finding =
        finding.because(format!("The memory comes to {} for each key.", bytes(bytes_per_key)));
    let rank = if bytes_per_key > LARGE_KEY_BYTES { Rank::Risk } else { Rank::Note };
    let check = "`redis-cli --memkeys -i 0.1` finds the keys with the most bytes. It scans all \
                 keys, with pauses.";
    Some(Finding { rank, ..finding.check(check) })
}
