//! Cassandra's NetworkTopologyStrategy within one data centre: the replicas of a key go to
//! different racks.

use crate::model::Point;

/// The racks of the servers that are up.
#[derive(Default)]
pub struct Racks {
    /// The rack of each server, by its index in the placement.
    of_server: Vec<u16>,
    /// The number of racks that have a server.
    pub count: usize,
}

impl Racks {
    pub fn new(of_server: Vec<u16>) -> Racks {
        let mut is_used =
            vec![false; of_server.iter().max().map_or(0, |last| usize::from(*last) + 1)];
        for rack in &of_server {
            is_used[usize::from(*rack)] = true;
        }
        Racks { of_server, count: is_used.iter().filter(|is_used| **is_used).count() }
    }

    /// Walks clockwise from a position until `replicas` servers are taken. A rack gets a second
    /// replica only if there are fewer racks than replicas. Calls `visit` with the index of each
    /// point, its server, and whether that is taken.
    pub fn walk(
        &self,
        points: &[Point],
        position: u64,
        replicas: usize,
        mut visit: impl FnMut(u32, u32, bool),
    ) {
        let rack_of = |server: u32| self.of_server.get(server as usize);
        let start = points.partition_point(|point| point.position < position);
        let mut repeats_left = replicas.saturating_sub(self.count);
        let mut taken: Vec<u32> = Vec::new();
        for index in (start..points.len()).chain(0..start) {
            if taken.len() == replicas.min(self.of_server.len()) {
                break;
            }
            let server = points[index].server;
            let is_repeat = taken.iter().any(|other| rack_of(*other) == rack_of(server));
            let is_taken = !taken.contains(&server) && (!is_repeat || repeats_left > 0);
            if is_taken {
                taken.push(server);
                repeats_left -= usize::from(is_repeat);
            }
            visit(index as u32, server, is_taken);
        }
    }
}
