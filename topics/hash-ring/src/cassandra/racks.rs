//! Cassandra's NetworkTopologyStrategy within one data centre: the replicas of a key go to
//! different racks.

use crate::model::Point;

/// The racks of the servers that are up.
#[derive(Default)]
pub struct Racks {
    /// The rack of each server, by its index in the placement.
    rack_by_server: Vec<u16>,
    /// The number of racks that have a server.
    pub count: usize,
}

impl Racks {
    pub fn new(rack_by_server: Vec<u16>) -> Racks {
        let highest_rack = rack_by_server.iter().copied().max().unwrap_or(0);
        let mut is_used = vec![false; usize::from(highest_rack) + 1];
        for rack in &rack_by_server {
            is_used[usize::from(*rack)] = true;
        }
        let count = is_used.iter().filter(|is_used| **is_used).count();
        Racks { rack_by_server, count }
    }

    /// Walks clockwise from a position until `replicas` servers are chosen. A rack gets a second
    /// replica only if there are fewer racks than replicas. Calls `visit` with the index of each
    /// point, its server, and whether that server gets a replica there.
    pub fn walk(
        &self,
        points: &[Point],
        position: u64,
        replicas: usize,
        mut visit: impl FnMut(u32, u32, bool),
    ) {
        let rack_of = |server: u32| self.rack_by_server.get(server as usize);
        let wanted = replicas.min(self.rack_by_server.len());
        // How many more replicas may go into a rack that has one already.
        let mut repeats_left = replicas.saturating_sub(self.count);
        let mut chosen: Vec<u32> = Vec::new();

        let start = points.partition_point(|point| point.position < position);
        for index in (start..points.len()).chain(0..start) {
            if chosen.len() == wanted {
                break;
            }
            let server = points[index].server;
            let repeats_rack = chosen.iter().any(|earlier| rack_of(*earlier) == rack_of(server));
            let is_rack_allowed = !repeats_rack || repeats_left > 0;
            let gets_replica = is_rack_allowed && !chosen.contains(&server);
            if gets_replica {
                chosen.push(server);
                if repeats_rack {
                    repeats_left -= 1;
                }
            }
            visit(index as u32, server, gets_replica);
        }
    }
}
