//! The totals of a run.

use super::Observer;
use crate::types::{Op, OpKind, Outcome};
use sim::Micros;
use sim::cow_vec::CowVec;
use std::rc::Rc;

/// Totals over all finished operations. Message counts exclude messages to and from clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stats {
    pub reads: u64,
    pub writes: u64,
    /// How many finished reads and writes succeeded.
    pub ok_reads: u64,
    pub ok_writes: u64,
    /// How many successful reads were stale.
    pub stale: u64,
    /// How many hashes the latest comparison of Merkle trees looked at.
    pub hashes: Option<u64>,
    /// The hashes that the latest comparison of Merkle trees looked at, each with its position in
    /// the tree and whether it differed. `compared_at` is the time of that comparison.
    pub compared: Rc<Vec<(u32, bool)>>,
    pub compared_at: Micros,
    /// How many successful reads returned siblings (concurrent versions).
    pub siblings: u64,
    pub timeouts: u64,
    pub unavailable: u64,
    /// How many operations failed because no coordinator could be reached.
    pub failed: u64,
    pub messages: u64,
    pub bytes: u64,
    /// How many versions read repair has written.
    pub repairs: u64,
    pub hints: u64,
    pub replays: u64,
    pub streamed: u64,
    /// The latencies of successful reads and writes in µs, in the order in which they completed.
    pub read_latency: CowVec<u32>,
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
        (self.finished() > 0).then(|| self.succeeded() as f64 / self.finished() as f64)
    }
    /// The share of successful reads that were stale.
    pub fn stale_rate(&self) -> Option<f64> {
        (self.ok_reads > 0).then(|| self.stale as f64 / self.ok_reads as f64)
    }

    pub(super) fn count_completed(&mut self, op: &Op) {
        let (finished, succeeded, latencies) = match op.kind {
            OpKind::Read => (&mut self.reads, &mut self.ok_reads, &mut self.read_latency),
            OpKind::Write => (&mut self.writes, &mut self.ok_writes, &mut self.write_latency),
        };
        *finished += 1;
        match op.outcome {
            Some(Outcome::Ok) => {
                *succeeded += 1;
                latencies.push(op.latency().unwrap_or(0).min(u64::from(u32::MAX)) as u32);
                self.siblings += u64::from(op.kind == OpKind::Read && op.versions.len() > 1);
            }
            Some(Outcome::Timeout) => self.timeouts += 1,
            Some(Outcome::Unavailable) => self.unavailable += 1,
            Some(Outcome::Failed) => self.failed += 1,
            None => explainer::impossible!("a completed operation has an outcome"),
        }
    }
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
}
