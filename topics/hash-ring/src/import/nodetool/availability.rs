//! Works out which requests still find enough replicas while Cassandra nodes are down.
//!
//! The (replication) *factor* is the number of copies of each key, and a quorum is more than half
//! of them. NetworkTopologyStrategy puts the copies in different racks; SimpleStrategy does not.
//! nodetool's listing does not name the strategy, so any statement that depends on racks is
//! conditional, unless the keyspace is pasted too. “Owns” is the column with each node's share.

use super::cluster::{Centre, Cluster};
use super::keyspace;
use super::node::{JOINING, NORMAL, Node, Status};
use crate::cassandra::USUAL_REPLICAS;

/// The largest rounding error of Owns, which is printed with one decimal or more.
const ROUNDING_PERCENT: f64 = 0.051;
const OTHER_REQUESTS: &str = "Requests at ALL can fail, and so can those to a keyspace with fewer \
                              replicas, such as system_auth.";

/// The state of a data centre's keys, from the best to the worst.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Availability {
    Quorum,
    QuorumIfRackAware,
    /// Every node owns everything, so the replication factor may exceed the number of nodes.
    QuorumUpTo {
        factor: usize,
    },
    OneRackOfUnknownFactor,
    UnknownFactor,
    /// A write also waits for the nodes that are about to get its range.
    WritesAtRisk,
    NoQuorum {
        factor: usize,
    },
    NoReplica {
        factor: usize,
    },
    OnlyReplica {
        percent: usize,
    },
}

/// Describes the data centre that is worst off.
pub fn effect_of_down_nodes(cluster: &Cluster) -> Option<String> {
    let affected =
        cluster.current().centres.iter().filter(|centre| centre.nodes.iter().any(Node::is_down));
    Some(match affected.map(availability).max()? {
        Availability::Quorum => {
            format!("At this replication factor, keys still have a quorum. {OTHER_REQUESTS}")
        }
        Availability::QuorumIfRackAware => format!(
            "With NetworkTopologyStrategy, keys still have a quorum in the other racks; \
             SimpleStrategy ignores racks. {OTHER_REQUESTS}"
        ),
        Availability::QuorumUpTo { factor } => format!(
            "Keys still have a quorum, unless the replication factor is above {factor}, which \
             Owns cannot show. {OTHER_REQUESTS}"
        ),
        Availability::OneRackOfUnknownFactor => {
            "Only one rack is affected, so a keyspace with NetworkTopologyStrategy and 3 replicas \
             keeps its quorum. With fewer replicas or SimpleStrategy, LOCAL_QUORUM can fail."
                .into()
        }
        Availability::UnknownFactor => "LOCAL_QUORUM fails for a key with half or more of its \
                                        replicas down; with one replica, every request for it \
                                        fails."
            .into(),
        Availability::WritesAtRisk => "Writes at LOCAL_QUORUM can fail even where reads succeed: \
                                       in a range that is changing its owner, they need one more \
                                       replica."
            .into(),
        Availability::NoQuorum { factor: 2 } => "With 2 replicas, LOCAL_QUORUM needs both; with \
                                                 3, it survives the loss of one. Added replicas \
                                                 are empty until a full repair."
            .into(),
        Availability::NoQuorum { factor } => format!(
            "With {factor} replicas, LOCAL_QUORUM needs {}, and fails for keys that have fewer up.",
            factor / 2 + 1
        ),
        Availability::NoReplica { factor } => format!(
            "With {factor} replicas, some keys may have none up, and then fail even at ONE. A \
             stopped node keeps its ranges."
        ),
        Availability::OnlyReplica { percent } => format!(
            "The keyspace has one replica here, so about {percent}% of its keys are unavailable \
             in this data centre, even at ONE. A stopped node keeps its ranges."
        ),
    })
}

/// Judges a data centre in which some node is down. Its *members* are the nodes that own keys,
/// which excludes those that are still joining.
fn availability(centre: &Centre) -> Availability {
    let is_missing = |node: &&Node| node.status.value != Status::Up;
    let missing = centre.members().filter(is_missing);
    let members_down = missing.clone().count();
    let all_down = centre.nodes.iter().filter(is_missing).count();
    let racks = centre.racks();
    let racks_down = racks
        .iter()
        .filter(|(rack, _)| missing.clone().any(|node| node.rack.value == *rack))
        .count();
    let has_racks = centre.members().all(|node| !matches!(node.rack.value, "" | "UNKNOWN_RACK"));
    // A node that is down may be about to get a range if it joins, or if a member leaves or moves.
    let is_settled = all_down == members_down
        && centre.nodes.iter().all(|node| matches!(node.state.value, NORMAL | JOINING));

    let Some(factor) = centre.known_factor() else {
        let is_one_rack = has_racks && racks_down == 1 && racks.len() >= USUAL_REPLICAS;
        return if members_down == 0 {
            Availability::WritesAtRisk
        } else if is_one_rack && is_settled && centre.owned_percent().is_none() {
            Availability::OneRackOfUnknownFactor
        } else {
            Availability::UnknownFactor
        };
    };

    if factor == 1 && centre.members().any(Node::is_down) {
        return Availability::OnlyReplica { percent: keyspace::down_percent(centre) };
    }
    // How many replicas of one key can be down, at worst.
    let mut replicas_down = members_down;
    let spans_racks = match centre.stated {
        Some(replicas) => replicas.spans_racks,
        None => shares_fit_racks(centre, factor),
    };
    if has_racks && spans_racks {
        // A rack gets a further replica only if there are fewer racks than replicas.
        replicas_down = replicas_down.min(racks_down + factor.saturating_sub(racks.len()));
    }
    // A quorum also counts the replicas that have no node.
    replicas_down += factor.saturating_sub(centre.members().count());

    // A quorum survives the loss of this many replicas.
    let spare = (factor - 1) / 2;
    if replicas_down >= factor {
        Availability::NoReplica { factor }
    } else if replicas_down > spare {
        Availability::NoQuorum { factor }
    } else if all_down > spare {
        if is_settled { Availability::QuorumIfRackAware } else { Availability::WritesAtRisk }
    } else if factor == centre.members().count() && centre.stated.is_none() {
        Availability::QuorumUpTo { factor: 2 * (factor - all_down) - 1 }
    } else {
        Availability::Quorum
    }
}

/// Whether Owns can come from NetworkTopologyStrategy, which gives every rack a replica before any
/// gets a second.
fn shares_fit_racks(centre: &Centre, factor: usize) -> bool {
    let racks = centre.racks();
    racks.iter().all(|(rack, nodes)| {
        let members = centre.members().filter(|node| node.rack.value == *rack);
        let owned: f64 = members.filter_map(|node| node.owns_percent.value).sum();
        let rounding = *nodes as f64 * ROUNDING_PERCENT;
        if racks.len() >= factor { owned <= 100.0 + rounding } else { owned >= 100.0 - rounding }
    })
}
