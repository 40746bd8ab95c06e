//! Recognises pasted counters of a cache, such as memcached's `stats` or `INFO` of Redis. They
//! cannot be replayed like requests, so they are refused, with a message that says what they do
//! show: the hit ratio, the use of memory, and evictions.

use super::format::MAX_LINES;
use explainer::words::{count, number, percent};

const PASTE_REQUESTS: &str = "To see other cache sizes and eviction policies, paste the requests: \
                              from “redis-cli monitor”, “varnishncsa”, or memcached’s “watch \
                              fetchers mutations”. MONITOR can halve Redis’s throughput, so run \
                              it for seconds only.";
/// Names that only the counters of a cache have.
const TYPICAL_NAMES: [&str; 8] = [
    "get_hits",
    "get_misses",
    "keyspace_hits",
    "keyspace_misses",
    "cache_hit",
    "cache_miss",
    "cmd_get",
    "used_memory",
];

/// The name and the value in a line such as `STAT get_hits 990`, `keyspace_hits:990` or
/// `MAIN.cache_hit 990 0.5 Hits`.
fn counter(line: &str) -> Option<(&str, &str)> {
    let line = line.trim().trim_start_matches("STAT ");
    // Prometheus has labels between the name and the value:
    // `redis_keyspace_hits_total{addr="…"} 990`.
    let (name, rest) = match line.split_once('{') {
        Some((name, labelled)) => (name, labelled.rsplit('}').next()?),
        None => line.split_once(|c: char| c.is_whitespace() || ":=".contains(c))?,
    };
    let name =
        name.trim_start_matches("MAIN.").trim_start_matches("redis_").trim_end_matches("_total");
    let value = rest.split_whitespace().next()?;
    value.bytes().all(|byte| byte.is_ascii_digit()).then_some((name, value))
}

fn typical_name(name: &str) -> Option<&str> {
    TYPICAL_NAMES.into_iter().find(|known| name.ends_with(known))
}

pub fn are_counters(lines: &[&str]) -> bool {
    let is_typical = |line: &&str| {
        line.starts_with("redis_version:")
            || counter(line).and_then(|(name, _)| typical_name(name)).is_some()
    };
    lines.iter().take(MAX_LINES).any(is_typical)
        || lines.iter().filter(|line| line.starts_with("STAT ")).count() * 2 > lines.len()
}

pub fn refusal(lines: &[&str]) -> String {
    let facts: String =
        [hit_ratio(lines), memory(lines), evictions(lines)].into_iter().flatten().collect();
    format!("These are counters of a cache, not its requests. {facts}{PASTE_REQUESTS}")
}

/// The value of the last counter that has one of these names.
fn last_value(lines: &[&str], names: &[&str]) -> Option<u64> {
    last_matching(lines, |name| names.contains(&name))
}

fn last_matching(lines: &[&str], is_wanted: impl Fn(&str) -> bool) -> Option<u64> {
    let mut counters = lines.iter().filter_map(|line| counter(line));
    let (_, value) = counters.rfind(|(name, _)| is_wanted(name))?;
    value.parse().ok()
}

fn memory(lines: &[&str]) -> Option<String> {
    let limit = last_value(lines, &["limit_maxbytes", "maxmemory"]).filter(|limit| *limit > 0)?;
    let used = last_value(lines, &["bytes", "used_memory"])?;
    Some(format!("It uses {} of its memory. ", percent(used as f64 / limit as f64)))
}

fn evictions(lines: &[&str]) -> Option<String> {
    Some(match last_value(lines, &["evictions", "evicted_keys", "n_lru_nuked"])? {
        0 => "Nothing was evicted, so its size is not the cause of misses, unless it refuses \
              writes. "
            .into(),
        evicted => format!("It counts {}. ", count(evicted, "eviction")),
    })
}

fn hit_ratio(lines: &[&str]) -> Option<String> {
    let last = |kind: &str| {
        last_matching(lines, |name| typical_name(name).is_some_and(|name| name.contains(kind)))
    };
    let hits = last("_hit")?;
    let reads = hits.checked_add(last("_miss")?).filter(|reads| *reads > 0)?;
    Some(format!(
        "Since they began, {} of {} reads were hits. ",
        percent(hits as f64 / reads as f64),
        number(reads)
    ))
}
