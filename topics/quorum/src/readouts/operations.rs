//! The readouts about operations: how many were stale or succeeded, how long they took, how many
//! messages they needed, and what the user's latest ones returned.

use super::{readout, theory};
use crate::naming::visible_versions;
use crate::observer::event_texts::kind_text;
use crate::types::{KeyId, Op, OpKind, Outcome, Value};
use crate::world::World;
use explainer::words::{count, milliseconds_number, percent, percent_number};
use explainer::{Readout, grouped};
use sim::{MS, Micros, decimal, quantile};

pub fn readouts(world: &World) -> Vec<Readout> {
    let mut readouts = vec![stale_rate(world), availability(world)];
    readouts.extend(latencies(world, OpKind::Read));
    readouts.extend(latencies(world, OpKind::Write));
    readouts.push(messages_per_operation(world));

    if let Some(read) = world.latest(OpKind::Read) {
        readouts.extend(result_of_read(world, read));
        readouts.push(duration("read-took", read.latency(), ""));
    }
    if let Some(write) = world.latest(OpKind::Write) {
        readouts.push(duration("write-took", write.latency(), ""));
    }
    readouts
}

fn duration(key: &'static str, time: Option<Micros>, label: &str) -> Readout {
    let shown = time.map(|time| (time as f64 / MS as f64, milliseconds_number(time)));
    Readout { unit: "ms", ..Readout::word(key, shown, label) }
}

fn stale_rate(world: &World) -> Readout {
    let stats = world.stats();
    let reads = count(stats.ok_reads, "successful read");
    let in_theory = theory::expectation_of_stale_reads(world);
    let label = format!("stale, of {reads} so far; {in_theory}");

    let shown = stats.stale_rate().map(|rate| (rate * 100.0, percent_number(rate)));
    Readout { unit: "%", ..Readout::word("stale", shown, &label) }
}

fn availability(world: &World) -> Readout {
    let stats = world.stats();
    let succeeded = grouped(stats.succeeded() as i64);
    let finished = grouped(stats.finished() as i64);
    let rate = stats.availability();

    let mut label = "operations have succeeded so far".to_string();
    if let Some(rate) = rate {
        label += &format!("; that is {}", success_percent(rate));
    }
    readout(
        "available",
        rate.map(|rate| rate * 100.0),
        format!("{succeeded} of {finished}"),
        &label,
    )
}

/// A rate of success, which is written as 100% only if nothing has failed.
fn success_percent(rate: f64) -> String {
    const HIGHEST_BELOW_ALL: f64 = 0.999;
    if rate > HIGHEST_BELOW_ALL && rate < 1.0 {
        return format!("over {}", percent(HIGHEST_BELOW_ALL));
    }
    percent(rate)
}

/// The median, the 99th and the 99.9th percentile; none before the first success. Only the median
/// is listed, and its label quotes the other two.
fn latencies(world: &World, kind: OpKind) -> Vec<Readout> {
    let sorted = world.stats().sorted_latencies(kind);
    if sorted.is_empty() {
        return Vec::new();
    }
    // The list is not empty, so every quantile exists.
    let at_quantile = |p: f64| quantile::of_sorted(&sorted, p).unwrap_or(0);
    let median = at_quantile(0.5);
    let p99 = at_quantile(0.99);
    let p999 = at_quantile(0.999);

    let label = {
        let noun = kind_text(kind);
        let level = world.level_text(kind);
        let p99 = milliseconds_number(p99);
        let p999 = milliseconds_number(p999);
        format!("median {noun} with {level}; 99th percentile {p99} ms, 99.9th {p999} ms")
    };
    let [median_key, p99_key, p999_key] = match kind {
        OpKind::Read => ["read-median", "read-p99", "read-p999"],
        OpKind::Write => ["write-median", "write-p99", "write-p999"],
    };
    vec![
        duration(median_key, Some(median), &label),
        duration(p99_key, Some(p99), ""),
        duration(p999_key, Some(p999), ""),
    ]
}

fn messages_per_operation(world: &World) -> Readout {
    let stats = world.stats();
    // The means include unfinished operations, because the totals include their messages.
    let unfinished = world.ops.iter().filter(|op| op.completed.is_none()).count() as u64;
    let begun = stats.finished() + unfinished;
    let mean = |total: u64| (begun > 0).then(|| total as f64 / begun as f64);

    let bytes = grouped(libm::round(mean(stats.bytes).unwrap_or(0.0)) as i64);
    let label = format!(
        "messages between nodes per operation, with {bytes} bytes per operation (a value has \
         1,024, a digest 16)"
    );
    let shown = mean(stats.messages).map(|messages| (messages, decimal::fixed(messages, 1)));
    Readout::word("messages", shown, &label)
}

/// What a completed read returned, in three forms. They show a dash if it failed.
fn result_of_read(world: &World, read: &Op) -> [Readout; 3] {
    let has_succeeded = read.outcome == Some(Outcome::Ok);
    let returned = visible_versions(&read.versions);
    let returned_text = world.naming.versions(returned);
    // A read that returns nothing has the initial value, 0.
    let highest = returned.iter().map(|version| version.value).max().unwrap_or(0);
    let value = has_succeeded.then_some(f64::from(highest));

    let keys_value = world.naming.value_of(read.key);
    let took_ms = milliseconds_number(read.latency().unwrap_or(0));
    let label = format!("what your last read of {keys_value} returned, after {took_ms} ms");

    let age = if highest >= latest_written_value(world, read.key) { "newer" } else { "older" };
    let with_age = format!("{returned_text}, the {age} {}", world.naming.value_noun());

    let siblings = has_succeeded.then_some(returned.len() as f64);
    [
        readout("answer", value, returned_text, &label),
        readout("got", value, with_age, ""),
        readout("siblings", siblings, returned.len().to_string(), ""),
    ]
}

/// The value of a key's latest write, whether acknowledged or not; 0 if there is none.
fn latest_written_value(world: &World, key: KeyId) -> Value {
    let records = &world.write_records;
    let later_writes = records.iter().rev().position(|record| record.key == key);
    later_writes.map_or(0, |later_writes| (records.len() - later_writes) as Value)
}
