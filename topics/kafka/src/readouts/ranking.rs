//! The readouts by which two runs are compared, the most important first. Each entry has a
//! readout's key, and a short name for it.

use explainer::{Ranked, Readout};

pub const ONE_RUN: &[Ranked] = &[
    Ranked::neutral("second-skipped", "second group skipped"),
    Ranked::lower_is_better("rebalances", "rebalances"),
    Ranked::lower_is_better("deploy-time", "last deploy"),
    Ranked::lower_is_better("longest", "longest pause"),
    Ranked::lower_is_better("lag-peak", "peak total lag"),
    Ranked::lower_is_better("catch-up", "time to catch up"),
    Ranked::lower_is_better("lost", "lost records"),
    Ranked::lower_is_better("skipped", "skipped records"),
    Ranked::lower_is_better("again", "repeated records"),
    Ranked::lower_is_better("copies", "duplicates in logs"),
    Ranked::lower_is_better("given-up", "failed writes"),
    Ranked::lower_is_better("ack-wait", "mean write latency"),
    Ranked::lower_is_better("unread", "all pauses, added up"),
    Ranked::lower_is_better("leaderless", "no leader, added up"),
    Ranked::neutral("idle", "consumers left idle"),
    Ranked::lower_is_better("delay", "median record delay"),
];

pub const SIDE_BY_SIDE: &[Ranked] = &[
    Ranked::lower_is_better("peak-eager", "eager: peak lag"),
    Ranked::lower_is_better("peak-cooperative", "cooperative: peak lag"),
    Ranked::lower_is_better("peak-848", "KIP-848: peak lag"),
    Ranked::lower_is_better("peak-static", "static: peak lag"),
    Ranked::lower_is_better("longest-eager", "eager: max pause"),
    Ranked::lower_is_better("longest-cooperative", "cooperative: max pause"),
    Ranked::lower_is_better("longest-848", "KIP-848: max pause"),
    Ranked::lower_is_better("longest-rolling", "rolling: max pause"),
    Ranked::lower_is_better("longest-surge", "surge: max pause"),
    Ranked::lower_is_better("longest-static", "static: max pause"),
    Ranked::neutral("unread-eager", "eager: all pauses"),
    Ranked::neutral("unread-cooperative", "cooperative: in all"),
    Ranked::neutral("unread-848", "KIP-848: all pauses"),
    Ranked::neutral("unread-rolling", "rolling: all pauses"),
    Ranked::neutral("unread-surge", "surge: all pauses"),
    Ranked::neutral("unread-static", "static: all pauses"),
];

/// Damaged data matters more than pauses, but only in a run that has any.
pub fn damage_first(ranking: &[Ranked], readouts: &[Readout]) -> Vec<Ranked> {
    const DAMAGE: [&str; 3] = ["lost", "skipped", "copies"];
    let has_happened =
        |key| readouts.iter().any(|readout| readout.key == key && readout.value > Some(0.0));
    let (damage, rest): (Vec<Ranked>, Vec<Ranked>) =
        ranking.iter().partition(|result| DAMAGE.contains(&result.key) && has_happened(result.key));
    [damage, rest].concat()
}
