//! How each kind of number of an estimate is named, measured and written.

use explainer::page::{Amount, Meaning};
use explainer::words::{self, bytes, count, measured_time};
use link::ESTIMATE_KEY;
use quantity::Dimension;
use std::ops::RangeInclusive;

/// The values that a link may give. No real system has others.
pub const RANGE: RangeInclusive<f64> = 1e-9..=1e19;

/// The name in links, the label, and the dimension.
fn properties(meaning: Meaning) -> (&'static str, &'static str, Dimension) {
    match meaning {
        Meaning::Data => ("data", "Stored data, one copy", Dimension::DATA),
        Meaning::ReplicatedData => ("replicated-data", "Or with all replicas", Dimension::DATA),
        Meaning::Nodes => ("nodes", "Nodes", Dimension::NONE),
        Meaning::Replicas => ("replicas", "Replicas", Dimension::NONE),
        Meaning::WorkingSet => ("working-set", "Working set", Dimension::DATA),
        Meaning::EntrySize => ("entry", "Size of an entry", Dimension::DATA),
        Meaning::Reads => ("reads", "Read rate", Dimension::RATE),
        Meaning::Records => ("records", "Rate of records", Dimension::RATE),
        Meaning::Partitions => ("partitions", "Partitions", Dimension::NONE),
        Meaning::Consumers => ("consumers", "Consumers", Dimension::NONE),
        Meaning::ConsumerSpeed => ("consumer-speed", "Speed of one consumer", Dimension::RATE),
        Meaning::Requests => ("requests", "Requests to all servers", Dimension::RATE),
        Meaning::Servers => ("servers", "Servers", Dimension::NONE),
        Meaning::ServerSpeed => ("server-speed", "Speed of one server", Dimension::RATE),
        Meaning::RequestTime => ("request-time", "Work for one request", Dimension::TIME),
        Meaning::Workers => ("workers", "Workers in one server", Dimension::NONE),
    }
}

/// What links call it.
pub fn name(meaning: Meaning) -> &'static str {
    let (name, ..) = properties(meaning);
    name
}

/// Such as `estimate.data`.
pub fn key(meaning: Meaning) -> String {
    format!("{ESTIMATE_KEY}.{}", name(meaning))
}

pub fn label(meaning: Meaning) -> &'static str {
    let (_, label, _) = properties(meaning);
    label
}

fn dimension(meaning: Meaning) -> Dimension {
    let (.., dimension) = properties(meaning);
    dimension
}

/// Whether a line can have this meaning. A share, such as 90%, counts nothing.
pub fn fits(meaning: Meaning, amount: &Amount) -> bool {
    let is_share = amount.dimension == Dimension::NONE && amount.value < 1.0;
    amount.dimension == dimension(meaning) && !is_share && RANGE.contains(&amount.value)
}

/// Rounds counts up: an estimate of 17.4 servers calls for 18.
pub fn usable(meaning: Meaning, value: f64) -> f64 {
    if dimension(meaning) != Dimension::NONE {
        return value;
    }
    quantity::whole(value).map_or(value.ceil(), |whole| whole.max(1) as f64)
}

pub fn size(value: f64) -> String {
    bytes(value.round() as u64)
}

pub fn rate(value: f64) -> String {
    if value < 1.0 { sim::decimal::trimmed(value, 4) + "/s" } else { words::quantity(value) + "/s" }
}

pub fn time(seconds: f64) -> String {
    measured_time(seconds * 1e6)
}

/// The number in words, for the middle of a sentence.
pub fn describe(meaning: Meaning, value: f64) -> String {
    let whole = value as u64;
    match meaning {
        Meaning::Data => format!("{} of data", size(value)),
        Meaning::ReplicatedData => format!("{} with all replicas", size(value)),
        Meaning::Nodes => count(whole, "node"),
        Meaning::Replicas => count(whole, "replica"),
        Meaning::WorkingSet => format!("a working set of {}", size(value)),
        Meaning::EntrySize => format!("entries of {}", size(value)),
        Meaning::Reads => format!("reads at {}", rate(value)),
        Meaning::Records => format!("records at {}", rate(value)),
        Meaning::Partitions => count(whole, "partition"),
        Meaning::Consumers => count(whole, "consumer"),
        Meaning::ConsumerSpeed => format!("{} for one consumer", rate(value)),
        Meaning::Requests => format!("requests at {}", rate(value)),
        Meaning::Servers => count(whole, "server"),
        Meaning::ServerSpeed => format!("{} for one server", rate(value)),
        Meaning::RequestTime => format!("{} for a request", time(value)),
        Meaning::Workers => format!("{} in a server", count(whole, "worker")),
    }
}

/// How many times larger the real system is, as in “2.5” or “40”.
pub fn factor(value: f64) -> String {
    if value < 10.0 { sim::decimal::trimmed(value, 2) } else { words::quantity(value) }
}
