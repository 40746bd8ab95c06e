//! What a run counts, and how much of it each server has. Picture, captions and readouts take their
//! numbers from here.
//!
//! All amounts are in the run's [`Unit`]: keys, replicas if keys are replicated, or bytes for
//! Cassandra with a size of data. Only such a run has `World::ranges`.

use crate::change::Change;
use crate::world::World;
use explainer::words::{bytes, count, number, quantity};
use sim::decimal;

pub const GB: u64 = 1_000_000_000;
pub const MIB: f64 = 1_048_576.0;

#[derive(Clone, Copy, PartialEq)]
pub enum Unit {
    /// Each key is on one server.
    Keys,
    /// A key counts on each server that has it.
    Replicas,
    Bytes,
}

impl Unit {
    /// The noun in phrases such as “of the keys” and “of the data”.
    pub fn noun(self) -> &'static str {
        match self {
            Unit::Keys => "keys",
            Unit::Replicas => "replicas",
            Unit::Bytes => "data",
        }
    }

    /// “1 key”, “12 replicas”, “1,030 GB”.
    pub fn text(self, amount: u64) -> String {
        match self {
            Unit::Keys => count(amount, "key"),
            Unit::Replicas => count(amount, "replica"),
            // In TB, servers that differ by a few per cent would read the same.
            Unit::Bytes if (10 * GB..100_000 * GB).contains(&amount) => {
                number((amount + GB / 2) / GB) + "\u{a0}GB"
            }
            Unit::Bytes => bytes(amount),
        }
    }

    /// Like `text`, but without “keys” or “replicas”, for a place where that noun is nearby.
    pub fn short_text(self, amount: u64) -> String {
        if self == Unit::Bytes { self.text(amount) } else { number(amount) }
    }

    /// “143 of 1,000 keys”, “646 GB of 6,000 GB”.
    pub fn part_text(self, part: u64, whole: u64) -> String {
        format!("{} of {}", self.short_text(part), self.text(whole))
    }
}

/// How evenly the servers that are up share something. Each server's amount is divided by its
/// weight.
#[derive(Clone, Copy)]
pub struct Balance {
    /// The largest amount, as a multiple of the mean.
    pub peak: f64,
    /// The standard deviation, as a share of the mean.
    pub spread: f64,
}

/// A real length of time: “3.6 h”.
pub fn time_text(seconds: f64) -> String {
    match seconds {
        ..60.0 => quantity(seconds) + "\u{a0}s",
        ..3_600.0 => quantity(seconds / 60.0) + "\u{a0}min",
        _ => quantity(seconds / 3_600.0) + "\u{a0}h",
    }
}

/// A rate on the network: “380 Mbit/s”, “12.7 Gbit/s”.
pub fn rate_text(bits_per_second: f64) -> String {
    match bits_per_second {
        ..1e9 => quantity(bits_per_second / 1e6) + "\u{a0}Mbit/s",
        _ => quantity(bits_per_second / 1e9) + "\u{a0}Gbit/s",
    }
}

/// A ratio with two decimals: “1.25”.
pub fn ratio_text(ratio: f64) -> String {
    decimal::fixed(ratio, 2)
}

impl World {
    pub fn unit(&self) -> Unit {
        if self.ranges.is_some() { Unit::Bytes } else { self.key_unit() }
    }

    /// The unit of what is counted key by key, such as the dots of the picture.
    pub fn key_unit(&self) -> Unit {
        if self.replication_factor() > 1 { Unit::Replicas } else { Unit::Keys }
    }

    /// What a server stores when the latest handover has ended. Bytes that only wait for a cleanup
    /// do not count.
    pub fn stored(&self, id: u16) -> u64 {
        match &self.ranges {
            Some(ranges) => ranges.volume_of(id).stored,
            None => self.server(id).map_or(0, |server| u64::from(server.held_replicas)),
        }
    }

    /// What the fullest server stores. `None` if no server is up.
    pub fn most_stored(&self) -> Option<u64> {
        self.live.iter().map(|id| self.stored(*id)).max()
    }

    /// The servers that store the most and the least. Of equal ones, the first is the fullest and
    /// the last the emptiest.
    pub fn fullest_and_emptiest(&self) -> Option<(u16, u16)> {
        // Of equal ones, `max_by_key` takes the last and `min_by_key` the first.
        let backwards = || self.live.iter().rev().copied();
        let fullest = backwards().max_by_key(|id| self.stored(*id))?;
        let emptiest = backwards().min_by_key(|id| self.stored(*id))?;
        Some((fullest, emptiest))
    }

    /// The size of the data without replicas.
    pub fn unreplicated(&self) -> u64 {
        self.ranges.as_ref().map_or(self.setup.keys.len() as u64, |ranges| ranges.data_bytes)
    }

    pub fn unreplicated_unit(&self) -> Unit {
        if self.ranges.is_some() { Unit::Bytes } else { Unit::Keys }
    }

    /// How many replicas each key has. With few servers, that is less than the replication factor.
    pub fn replicas_per_key(&self) -> u64 {
        self.replication_factor().min(self.live.len()).max(1) as u64
    }

    /// What all servers together store if nothing is lost.
    pub fn total(&self) -> u64 {
        self.unreplicated() * self.replicas_per_key()
    }

    /// The part of `unreplicated` of which no replica is left.
    pub fn lost_amount(&self) -> u64 {
        self.ranges.as_ref().map_or(self.lost.len() as u64, |ranges| ranges.lost_bytes)
    }

    /// The part of `total` that the latest change has given to other servers.
    pub fn moved(&self) -> u64 {
        match &self.ranges {
            Some(ranges) => ranges.streamed_bytes() - ranges.restarted_bytes,
            None => self.change.as_ref().map_or(0, |change| u64::from(change.moved)),
        }
    }

    /// What the latest handover sends. Unlike `moved`, this leaves out lost keys, and includes the
    /// data of an earlier handover that was interrupted.
    pub fn copied(&self) -> u64 {
        match &self.ranges {
            Some(ranges) => ranges.streamed_bytes(),
            None => self.transfers().len() as u64,
        }
    }

    /// The number of changes that `copied` is for, if there are several. Cassandra streams for one
    /// node at a time, so bytes are for several changes only if a crash has restarted streams.
    pub fn merged_changes(&self, change: &Change) -> Option<u32> {
        let is_merged = match &self.ranges {
            Some(ranges) => ranges.restarted_bytes > 0,
            None => change.changes_in_handover > 1,
        };
        is_merged.then_some(change.changes_in_handover)
    }

    /// The least real time for the streams of the latest change, if the run counts bytes.
    pub fn streaming_seconds(&self) -> Option<f64> {
        let ranges = self.ranges.as_ref()?;
        Some(ranges.streaming_seconds(self.settings().stream_limit))
    }

    /// The server that receives the most in `streaming_seconds`, and its mean rate in bit/s.
    pub fn busiest_receiver(&self) -> Option<(u16, f64)> {
        self.ranges.as_ref()?.busiest_receiver(self.settings().stream_limit)
    }

    /// What a server's bar shows: its requests per second if the run is about them, and otherwise
    /// what it stores.
    pub fn usage(&self, id: u16) -> u64 {
        if self.counts_requests() { self.load_of(id) } else { self.stored(id) }
    }

    /// The noun for what `usage` counts.
    pub fn usage_noun(&self) -> &'static str {
        if self.counts_requests() { "requests" } else { self.unit().noun() }
    }

    /// The mean `usage` of the servers that are up.
    pub fn mean_usage(&self) -> f64 {
        let total = if self.counts_requests() {
            self.total_requests()
        } else {
            (self.unreplicated() - self.lost_amount()) * self.replicas_per_key()
        };
        total as f64 / self.live.len().max(1) as f64
    }

    /// How evenly the servers share an amount, such as `World::stored`. `None` if they have
    /// nothing.
    pub fn balance(&self, amount_of: fn(&World, u16) -> u64) -> Option<Balance> {
        // Weights are in per cent.
        let amount_per_weight =
            |id: u16| amount_of(self, id) as f64 * 100.0 / f64::from(self.weight_of(id).max(1));
        let amounts: Vec<f64> = self.live.iter().map(|id| amount_per_weight(*id)).collect();

        let servers = amounts.len().max(1) as f64;
        let mean = amounts.iter().sum::<f64>() / servers;
        if mean <= 0.0 {
            return None;
        }

        let squared_errors = amounts.iter().map(|amount| (amount - mean) * (amount - mean));
        let variance = squared_errors.sum::<f64>() / servers;
        let largest = amounts.iter().copied().fold(0.0, f64::max);
        Some(Balance { peak: largest / mean, spread: variance.sqrt() / mean })
    }
}
