//! The totals of a run, which the protocol counts up and the readouts show.

use super::Observer;
use crate::model::merkle::Diff;
use crate::types::{Op, OpKind, Outcome};
use sim::cow_vec::CowVec;
use sim::{Micros, quantile};
use std::rc::Rc;

/// Operations are counted when they finish.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stats {
    pub reads: u64,
    pub writes: u64,
    pub ok_reads: u64,
    pub ok_writes: u64,
    /// How many successful reads were stale.
    pub stale: u64,
    /// How many hashes the latest comparison of Merkle trees looked at.
    pub hashes: Option<u64>,
    /// Those hashes, each with its position in the tree and whether it differed.
    pub compared: Rc<Vec<(u32, bool)>>,
    /// The time of that comparison.
    pub compared_at: Micros,
    /// How many successful reads returned siblings (concurrent versions).
    pub siblings: u64,
    pub timeouts: u64,
    /// How many operations were refused because too few replicas were considered alive.
    pub unavailable: u64,
    /// How many operations failed because no coordinator could be reached.
    pub failed: u64,
    /// How many messages one node has sent to another. Those to and from clients do not count.
    pub messages: u64,
    /// The total size of these messages.
    pub bytes: u64,
    /// How many writes read repair has sent.
    pub repairs: u64,
    /// How many writes were kept as hints.
    pub hints: u64,
    /// How many deliveries of hints were confirmed.
    pub replays: u64,
    /// How many versions anti-entropy and scheduled repairs have delivered.
    pub streamed: u64,
    /// The latencies of successful reads in µs, in the order in which they completed.
    pub read_latency: CowVec<u32>,
    /// The same for writes.
    pub write_latency: CowVec<u32>,
}

impl Stats {
    pub fn finished(&self) -> u64 {
        self.reads + self.writes
    }

    pub fn succeeded(&self) -> u64 {
        self.ok_reads + self.ok_writes
    }

    /// The share of finished operations that succeeded.
    pub fn availability(&self) -> Option<f64> {
        ratio(self.succeeded(), self.finished())
    }

    /// The share of successful reads that were stale.
    pub fn stale_rate(&self) -> Option<f64> {
        ratio(self.stale, self.ok_reads)
    }

    pub fn latencies(&self, kind: OpKind) -> &CowVec<u32> {
        match kind {
            OpKind::Read => &self.read_latency,
            OpKind::Write => &self.write_latency,
        }
    }

    /// The latencies of all successful operations of a kind, in ascending order.
    pub fn sorted_latencies(&self, kind: OpKind) -> Vec<Micros> {
        let latencies = self.latencies(kind);
        quantile::sorted_latest(latencies, latencies.len())
    }

    pub(super) fn count_completed(&mut self, op: &Op) {
        match op.kind {
            OpKind::Read => self.reads += 1,
            OpKind::Write => self.writes += 1,
        }
        match op.outcome {
            Some(Outcome::Ok) => self.count_success(op),
            Some(Outcome::Timeout) => self.timeouts += 1,
            Some(Outcome::Unavailable) => self.unavailable += 1,
            Some(Outcome::Failed) => self.failed += 1,
            None => explainer::impossible!("a completed operation has an outcome"),
        }
    }

    fn count_success(&mut self, op: &Op) {
        debug_assert!(op.completed.is_some(), "only completed operations are counted");
        let latency = u32::try_from(op.latency().unwrap_or(0)).unwrap_or(u32::MAX);
        match op.kind {
            OpKind::Read => {
                self.ok_reads += 1;
                self.read_latency.push(latency);
                if op.versions.len() > 1 {
                    self.siblings += 1;
                }
            }
            OpKind::Write => {
                self.ok_writes += 1;
                self.write_latency.push(latency);
            }
        }
    }
}

fn ratio(part: u64, whole: u64) -> Option<f64> {
    (whole > 0).then(|| part as f64 / whole as f64)
}

impl Observer {
    pub fn count_message(&mut self, bytes: u32) {
        self.stats.messages += 1;
        self.stats.bytes += u64::from(bytes);
    }

    pub fn count_repair(&mut self) {
        self.stats.repairs += 1;
    }

    pub fn count_hint(&mut self) {
        self.stats.hints += 1;
    }

    pub fn count_replay(&mut self) {
        self.stats.replays += 1;
    }

    pub fn count_streamed(&mut self, versions: usize) {
        self.stats.streamed += versions as u64;
    }

    /// Keeps the latest comparison of two Merkle trees.
    pub fn note_comparison(&mut self, at: Micros, diff: &Diff) {
        self.stats.hashes = Some(diff.compared.len() as u64);
        self.stats.compared = Rc::new(diff.compared.clone());
        self.stats.compared_at = at;
    }
}
