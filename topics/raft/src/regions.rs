//! Regions: groups of servers that fail together, and are far from each other.

use crate::Rules;
use crate::model::{Server, Servers};
use crate::server::node_of;
use crate::settings::Settings;
use cluster::{NodeId, Nodes};

/// The 1-based region of a server. Servers are assigned to regions in blocks of consecutive ids.
pub fn region_of(settings: &Settings, id: NodeId) -> u32 {
    let Settings { regions, servers, .. } = *settings;
    (usize::from(id) * regions / servers % regions) as u32 + 1
}

/// Whether a leader's commits wait for an answer from another region, because its own has no
/// majority.
pub fn waits_for_other_region(settings: &Settings, leader: &Server) -> bool {
    let near = leader
        .others()
        .filter(|other| Rules::extra_delay(settings, node_of(leader.id), node_of(*other)) == 0);
    !leader.is_majority(near.fold(1 << leader.id, |set: Servers, other| set | 1 << other))
}
