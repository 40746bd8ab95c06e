//! Regions: groups of servers that fail together. A message between two regions takes longer.

use crate::Rules;
use crate::model::{Server, ServerSet, Servers};
use crate::server::node_of;
use crate::settings::Settings;
use cluster::{NodeId, Nodes};

/// The 1-based region of a server. Servers are assigned to regions in blocks of consecutive ids.
pub fn region_of(settings: &Settings, id: NodeId) -> u32 {
    let Settings { regions, servers, .. } = *settings;
    let block = usize::from(id) * regions / servers;
    // Servers that are added during the run start again with the first region.
    (block % regions) as u32 + 1
}

/// Whether a leader's commits wait for an answer from another region, because its own has no
/// majority.
pub fn waits_for_other_region(settings: &Settings, leader: &Server) -> bool {
    let mut nearby = Servers::only(leader.id);
    for follower in leader.others() {
        if Rules::extra_delay(settings, node_of(leader.id), node_of(follower)) == 0 {
            nearby.insert(follower);
        }
    }
    !leader.is_majority(nearby)
}
