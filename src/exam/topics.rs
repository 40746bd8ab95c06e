//! In an exam's link, a topic's name stands for the exercises that the topic had in release 1.0.0.
//! Otherwise a new exercise would change the questions and the code of homework that a class is
//! working on.

use link::Link;
use practice::Exercise;
use practice::url::{OURS, TOPICS};

/// A link has to name these one by one.
const LATER_EXERCISES: &[&str] = &[
    "cache/choose-eviction",
    "cache/choose-strategy",
    "capacity/choose-server-size",
    "capacity/choose-server-type",
    "hash-ring/choose-placement",
    "hash-ring/replication-factor",
    "kafka/partition-key",
    "kafka/rebalance-protocol",
    "latency/choose-a-fix",
    "latency/meet-the-slo",
    "quorum/choose-levels",
    "quorum/choose-repair",
];

/// The link with the names of exercises in place of each topic's name.
pub fn expanded(link: &Link, ours: &[Exercise]) -> Link {
    let expand = |name: &str| {
        let of_topic =
            ours.iter().filter(|exercise| exercise.topic == name.trim()).filter_map(Exercise::id);
        let released: Vec<_> = of_topic.filter(|id| !LATER_EXERCISES.contains(id)).collect();
        if released.is_empty() { name.into() } else { released.join(",") }
    };
    let mut link = link.clone();
    for (_, names) in link.parts.iter_mut().filter(|(key, _)| key == TOPICS || key == OURS) {
        *names = names.split(',').map(expand).collect::<Vec<_>>().join(",");
    }
    link
}
