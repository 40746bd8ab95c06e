//! What theory predicts from the consistency levels, to be shown beside the measured numbers.
//! `promise` computes whether a write's quorum and a read's must overlap.

use crate::invariant::Invariant;
use crate::promise::{Coordinators, Overlap, Pool, Promise};
use crate::settings::{ReplicasAsked, Setting};
use crate::types::OpKind;
use crate::world::World;
use explainer::{Readout, SettingRules};

/// Whether stale reads are possible and why, such as “R + W = 4 > N = 3: in theory there are none”.
pub fn expectation_of_stale_reads(world: &World) -> String {
    let reason = reason_prefix(world);
    let risk = risk_despite_overlap(world);

    match (world.promise(), risk) {
        (Promise::Refused(_), _) => {
            "a consistency level asks for more replicas than there are".into()
        }
        (Promise::Nowhere, _) => format!("{reason}in theory there can be some"),
        (Promise::SameDataCentre, Some(risk)) => {
            format!("the quorums are sure to overlap only within a centre, and {risk}")
        }
        (Promise::SameDataCentre, None) => {
            "the quorums are sure to overlap only within a centre".into()
        }
        (Promise::Everywhere, Some(risk)) => format!("{reason}the quorums overlap, but {risk}"),
        (Promise::Everywhere, None) if world.stats().stale > 0 => format!(
            "{reason}the quorums overlap, so the cause is the order of timestamps, or a purged \
             tombstone"
        ),
        (Promise::Everywhere, None) => {
            let has_deletes = world.setup.settings.deletes;
            let condition = if has_deletes { ", as long as every repair succeeds" } else { "" };
            format!("{reason}in theory there are none{condition}")
        }
    }
}

/// Why the quorums overlap or not, with a colon. Empty if there is no short reason.
fn reason_prefix(world: &World) -> String {
    let overlap = world.overlap(0, 0, 0);
    let Overlap { w, r, n, pool, .. } = overlap;
    match pool {
        Pool::Replicas if world.setup.settings.data_centres == 1 => {
            let sign = if overlap.is_sure() { ">" } else { "≤" };
            format!("R + W = {} {sign} N = {n}: ", w + r)
        }
        Pool::WithStandIns => "stand-ins count: ".into(),
        _ => String::new(),
    }
}

/// Why reads can be stale however much the quorums overlap; `None` if they cannot.
fn risk_despite_overlap(world: &World) -> Option<String> {
    let settings = &world.setup.settings;
    let value = world.naming.value_noun();
    if world.checker().is_broken(Invariant::StaysDeleted) {
        return Some(format!("a deleted {value} has returned, which no quorum prevents"));
    }
    if let Some((_, day)) = world.keys().find_map(|key| world.coming_resurrection(key)) {
        return Some(format!(
            "from day {day}, reads can return a deleted {value}, because no repair comes in time"
        ));
    }

    let has_wrong_clock = world.nodes.iter().any(|node| node.skew > 0);
    let cause = if settings.deletes && !settings.repairs_within_grace_period() {
        "a tombstone can be purged before a repair"
    } else if !world.failed_repairs().is_empty() {
        "a repair has failed"
    } else if world.nodes.iter().any(|node| node.wiped_at.is_some()) {
        "a disk was lost"
    } else if has_wrong_clock && settings.matters(Setting::ClockSkew) {
        "a clock is wrong"
    } else {
        return None;
    };
    Some(format!("in theory there can be some, because {cause}"))
}

/// What the levels promise within a data centre, between two, and when one is lost.
pub fn data_centre_readouts(world: &World) -> [Readout; 3] {
    [
        shared_replicas(world, "in-both-here", Coordinators::InSameDataCentre),
        shared_replicas(world, "in-both-elsewhere", Coordinators::InDifferentDataCentres),
        survivors_of_lost_centre(world),
    ]
}

fn shared_replicas(world: &World, key: &'static str, coordinators: Coordinators) -> Readout {
    let place = match coordinators {
        Coordinators::InSameDataCentre => "the same data centre",
        Coordinators::InDifferentDataCentres => "different data centres",
    };
    let label = format!("replicas must be in both quorums if writer and reader are in {place}");

    let shared = world.least_overlap(coordinators).map(Overlap::shared);
    let shown = shared.map(|count| (count.into(), count.to_string()));
    Readout::word(key, shown, "").labelled(&label)
}

/// Which kinds of operation survive the loss of a data centre. The value is how many kinds do.
fn survivors_of_lost_centre(world: &World) -> Readout {
    let writes_survive = world.survives_lost_dc(OpKind::Write);
    let reads_survive = world.survives_lost_dc(OpKind::Read);
    let (kinds, text) = match (writes_survive, reads_survive) {
        (true, true) => (2.0, "writes and reads"),
        (true, false) => (1.0, "only writes"),
        (false, true) => (1.0, "only reads"),
        (false, false) => (0.0, "neither writes nor reads"),
    };

    let mut label = String::from(
        "are sure to have enough replicas in the other data centres if one centre is lost",
    );
    if world.setup.settings.replicas_asked == ReplicasAsked::Needed {
        label += "; until its nodes are considered dead, a read that asks them can time out";
    }
    Readout::word("centre-lost", Some((kinds, text.into())), &label)
}
