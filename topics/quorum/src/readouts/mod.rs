//! The readouts and checks.

pub mod charts;
mod pending;
mod summary;

use crate::invariant::Invariant;
use crate::naming::found;
use crate::promise::{Overlap, Pool, Promise};
use crate::settings::{ReplicasAsked, Setting};
use crate::types::{KeyId, Node, Op, OpKind, Outcome};
use crate::world::World;
use draw::chart::Chart;
use explainer::words::{count, milliseconds_number, percent, percent_number};
use explainer::{Check, Ranked, Readout, Readouts, SettingRules, grouped};
use sim::{MS, decimal, quantile};

/// Percentiles use at most this many recent operations: enough for a 99.9th percentile, yet quick
/// to sort.
pub(crate) const WINDOW: usize = 10_000;

impl Readouts for World {
    const RANKING: &'static [Ranked] = summary::RANKING;

    fn readouts(&self) -> Vec<Readout> {
        let key = self.ops.iter().rev().find(|op| op.own).map_or(0, |op| op.key);
        let mut out = self.success_readouts();
        out.extend(self.latency_readouts(OpKind::Read));
        out.extend(self.latency_readouts(OpKind::Write));
        out.push(self.message_readout());
        out.extend(self.last_operation_readouts());
        out.extend(self.replica_readouts(key));
        out.extend(self.counter_readouts());
        out.push(Readout::count("stale-reads", self.stats().stale as usize, ""));
        out.push(Readout::count("in-both", self.overlap_of_clients(key).shared().into(), ""));
        out.extend(summary::readouts(self));
        if self.setup.settings.data_centres > 1 && !self.has_stand_ins() {
            out.splice(0..0, self.promises_of_data_centres());
        }
        out
    }

    fn checks(&self) -> Vec<Check> {
        self.consistency_checks()
    }

    fn pending_reason(&self, check: &Check) -> Option<String> {
        pending::reason(self, Invariant::of(check)?)
    }

    fn charts(&self) -> Vec<Chart> {
        let settings = &self.setup.settings;
        let n = settings.replication_factor() as u32;
        let (r, w) = settings.needs();
        let behind =
            charts::k_staleness(n, r.into(), w.into()).filter(|_| settings.data_centres <= 1);
        let latencies = (self.stats().finished() >= 20).then(|| charts::latencies(self));
        latencies.into_iter().chain(behind).collect()
    }
}

/// A readout that shows a dash while it has no value.
fn readout(
    key: &'static str,
    value: Option<f64>,
    text: String,
    unit: &'static str,
    label: String,
) -> Readout {
    let text = if value.is_some() { text } else { "–".into() };
    Readout { key, value, text, unit, label }
}

impl World {
    fn success_readouts(&self) -> Vec<Readout> {
        let mut out = Vec::new();
        let stats = self.stats();
        let rate = stats.stale_rate();
        let label = format!(
            "stale, of {} so far; {}",
            count(stats.ok_reads, "successful read"),
            self.theory_of_stale_reads()
        );
        out.push(readout(
            "stale",
            rate.map(|rate| rate * 100.0),
            percent_number(rate.unwrap_or(0.0)),
            "%",
            label,
        ));
        let rate = stats.availability();
        let share = rate.map(|rate| format!("; that is {}", percent(rate))).unwrap_or_default();
        let text = format!(
            "{} of {}",
            grouped(stats.succeeded() as i64),
            grouped(stats.finished() as i64)
        );
        out.push(readout(
            "available",
            rate.map(|rate| rate * 100.0),
            text,
            "",
            format!("operations have succeeded so far{share}"),
        ));
        out
    }

    fn latency_readouts(&self, kind: OpKind) -> Vec<Readout> {
        let mut out = Vec::new();
        let (list, noun, keys) = match kind {
            OpKind::Read => {
                (&self.stats().read_latency, "read", ["read-median", "read-p99", "read-p999"])
            }
            OpKind::Write => {
                (&self.stats().write_latency, "write", ["write-median", "write-p99", "write-p999"])
            }
        };
        if list.is_empty() {
            return out;
        }
        let quorum = self.level_text(kind);
        let latencies = quantile::sorted_latest(list, WINDOW);
        let at = |p: f64| quantile::of_sorted(&latencies, p).unwrap_or(0);
        let of = if list.len() > WINDOW { " of the latest 10,000" } else { "" };
        for (i, (key, p)) in keys.into_iter().zip([0.5, 0.99, 0.999]).enumerate() {
            let p99 = milliseconds_number(at(0.99));
            let p999 = milliseconds_number(at(0.999));
            let tile = format!(
                "median {noun}{of} with {quorum}; 99th percentile {p99} ms, 99.9th {p999} ms"
            );
            let label = if i == 0 { tile } else { String::new() };
            out.push(readout(
                key,
                Some(at(p) as f64 / MS as f64),
                milliseconds_number(at(p)),
                "ms",
                label,
            ));
        }
        out
    }

    fn message_readout(&self) -> Readout {
        let stats = self.stats();
        let finished = stats.finished();
        // The means per operation include unfinished operations, because the totals include their
        // messages.
        let begun = finished + self.ops.iter().filter(|op| op.completed.is_none()).count() as u64;
        let per = |sum: u64| (begun > 0).then(|| sum as f64 / begun as f64);
        let bytes = grouped(libm::round(per(stats.bytes).unwrap_or(0.0)) as i64);
        let label = format!(
            "messages between nodes per operation, {bytes} bytes in all (a value has 1,024, a \
             digest 16)"
        );
        readout(
            "messages",
            per(stats.messages),
            decimal::fixed(per(stats.messages).unwrap_or(0.0), 1),
            "",
            label,
        )
    }

    fn last_operation_readouts(&self) -> Vec<Readout> {
        let mut out = Vec::new();
        if let Some(read) = self.latest(OpKind::Read) {
            let found = found(&read.versions);
            let value = found.iter().map(|version| version.value).max().unwrap_or(0);
            let ok = (read.outcome == Some(Outcome::Ok)).then_some(f64::from(value));
            let took = milliseconds_number(read.latency().unwrap_or(0));
            let label = format!(
                "what your last read of {} returned, after {took} ms",
                self.naming.value_of(read.key)
            );
            out.push(readout("answer", ok, self.naming.versions(found), "", label));
            let back = self.written.iter().rev().position(|written| written.key == read.key);
            let latest = back.map_or(0, |back| self.written.len() - back);
            let how = if value as usize >= latest { "newer" } else { "older" };
            out.push(readout(
                "got",
                ok,
                format!("{}, the {how} {}", self.naming.versions(found), self.naming.value_noun()),
                "",
                String::new(),
            ));
            let count = ok.map(|_| found.len() as f64);
            out.push(readout("siblings", count, found.len().to_string(), "", String::new()));
            let took = read.latency().map(|took| took as f64 / MS as f64);
            out.push(readout(
                "read-took",
                took,
                milliseconds_number(read.latency().unwrap_or(0)),
                "ms",
                String::new(),
            ));
        }
        if let Some(write) = self.latest(OpKind::Write) {
            let took = write.latency().map(|took| took as f64 / MS as f64);
            out.push(readout(
                "write-took",
                took,
                milliseconds_number(write.latency().unwrap_or(0)),
                "ms",
                String::new(),
            ));
        }
        out
    }

    fn replica_readouts(&self, key: KeyId) -> Vec<Readout> {
        let mut out = Vec::new();
        let n = self.setup.settings.replication_factor();
        let value = self.naming.value_noun();
        if self.watch().newest(key) > 0 {
            let copies = self.copies_of_newest(key);
            let newest = self.watch().newest(key);
            let label = format!(
                "of {n} replicas hold {} for {}, or a newer {value}",
                self.written_text(newest),
                self.naming.the_key(key)
            );
            out.push(readout("copies", Some(f64::from(copies)), copies.to_string(), "", label));
        }
        if self.setup.settings.deletes {
            let replicas = self.replicas_with_deleted_price(key).count_ones();
            let label = format!("of {n} replicas hold a deleted {value} whose tombstone is purged");
            out.push(readout(
                "resurrected",
                Some(replicas.into()),
                replicas.to_string(),
                "",
                label,
            ));
        }
        out
    }

    fn counter_readouts(&self) -> Vec<Readout> {
        let mut out = Vec::new();
        let count = |n: u64| (Some(n as f64), grouped(n as i64));
        if self.watch().lost > 0 {
            let (value, text) = count(self.watch().lost);
            out.push(readout(
                "lost",
                value,
                text,
                "",
                "acknowledged writes that are stored nowhere any more".into(),
            ));
        }
        if self.watch().dropped > 0 {
            let (value, text) = count(self.watch().dropped);
            let label = "acknowledged writes that a concurrent write has replaced".into();
            out.push(readout("dropped", value, text, "", label));
        }
        if let Some(hashes) = self.stats().hashes {
            let (value, text) = count(hashes);
            out.push(readout(
                "hashes",
                value,
                text,
                "",
                "of 31 hashes were compared to find where two nodes differ".into(),
            ));
        }
        if self.setup.settings.hinted_handoff || self.setup.settings.sloppy_quorum {
            let (value, text) = count(self.nodes.iter().map(|node| node.hints.len() as u64).sum());
            out.push(readout(
                "hints",
                value,
                text,
                "",
                "hints that their replica has not confirmed yet".into(),
            ));
        }
        out
    }

    /// Why reads can be stale however much the quorums overlap.
    fn risk_beyond_sets(&self) -> Option<String> {
        let settings = &self.setup.settings;
        let value = self.naming.value_noun();
        if self.watch().is_broken(Invariant::StaysDeleted) {
            return Some(format!("a deleted {value} has returned, which no quorum prevents"));
        }
        if let Some((_, day)) = self.keys().find_map(|key| self.coming_resurrection(key)) {
            return Some(format!(
                "from day {day}, reads can return a deleted {value}, because no repair comes in \
                 time"
            ));
        }
        let cause = if settings.deletes && !settings.repairs_within_grace_period() {
            "a tombstone can be purged before a repair"
        } else if !self.failed_repairs().is_empty() {
            "a repair has failed"
        } else if self.nodes.iter().any(|node| node.wiped.is_some()) {
            "a disk was lost"
        } else if self.nodes.iter().any(|node| node.skew > 0)
            && settings.matters(Setting::ClockSkew)
        {
            "a clock is wrong"
        } else {
            return None;
        };
        Some(format!("in theory there can be some, because {cause}"))
    }

    fn theory_of_stale_reads(&self) -> String {
        let overlap = self.overlap(0, 0, 0);
        let Overlap { w, r, n, pool, .. } = overlap;
        let sum = match pool {
            Pool::Replicas if self.setup.settings.data_centres == 1 => {
                format!("R + W = {} {} N = {n}: ", w + r, if overlap.is_sure() { ">" } else { "≤" })
            }
            Pool::WithStandIns => "stand-ins count: ".into(),
            _ => String::new(),
        };
        let condition =
            if self.setup.settings.deletes { ", as long as every repair succeeds" } else { "" };
        match (self.promise(), self.risk_beyond_sets()) {
            (Promise::Refused(_), _) => {
                "a consistency level asks for more replicas than there are".into()
            }
            (Promise::Nowhere, _) => format!("{sum}in theory there can be some"),
            (Promise::SameDataCentre, Some(risk)) => {
                format!("the quorums are sure to overlap only within a centre, and {risk}")
            }
            (Promise::SameDataCentre, None) => {
                "the quorums are sure to overlap only within a centre".into()
            }
            (Promise::Everywhere, Some(risk)) => format!("{sum}the quorums overlap, but {risk}"),
            (Promise::Everywhere, None) if self.stats().stale > 0 => {
                format!(
                    "{sum}the quorums overlap, so the cause is the order of timestamps, or a \
                     purged tombstone"
                )
            }
            (Promise::Everywhere, None) => format!("{sum}in theory there are none{condition}"),
        }
    }

    fn promises_of_data_centres(&self) -> [Readout; 3] {
        let shared = |key, in_same_dc, place: &str| {
            let shared = self.least_overlap(in_same_dc).map(Overlap::shared);
            let label =
                format!("replicas must be in both quorums if writer and reader are in {place}");
            Readout::word(key, shared.map(|it| (it.into(), it.to_string())), "").labelled(&label)
        };
        let (kinds, text) =
            match [OpKind::Write, OpKind::Read].map(|kind| self.survives_lost_dc(kind)) {
                [true, true] => (2.0, "writes and reads"),
                [true, false] => (1.0, "only writes"),
                [false, true] => (1.0, "only reads"),
                [false, false] => (0.0, "neither writes nor reads"),
            };
        let mut label = "are sure to have enough replicas in the other data centres if one centre \
                         is lost"
            .to_string();
        if self.setup.settings.replicas_asked == ReplicasAsked::Needed {
            label += "; until its nodes are considered dead, a read that asks them can time out";
        }
        [
            shared("in-both-here", true, "the same data centre"),
            shared("in-both-elsewhere", false, "different data centres"),
            Readout::word("centre-lost", Some((kinds, text.into())), &label),
        ]
    }

    /// The user's most recent completed operation of the given kind.
    pub fn latest(&self, kind: OpKind) -> Option<&Op> {
        self.ops
            .iter()
            .rev()
            .map(|op| &**op)
            .find(|op| op.own && op.kind == kind && op.completed.is_some())
    }

    /// How many nodes have stored the newest acknowledged write of a key, or a later one. Hints do
    /// not count.
    pub fn copies_of_newest(&self, key: KeyId) -> u32 {
        let newest = self.watch().newest(key);
        let holds = |node: &&Node| {
            node.store
                .get(usize::from(key))
                .is_some_and(|held| held.iter().any(|version| version.value >= newest))
        };
        if newest == 0 { 0 } else { self.nodes.iter().filter(holds).count() as u32 }
    }
}
