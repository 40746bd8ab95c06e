//! Which machine of a cache holds a key.

use super::data::place;
use super::plan::PartPlan;
use crate::model::design::Part;
use hashes::functions::HashFn;
use placement::{Method, Placement, Point, Server};

const POINTS_OF_A_MACHINE: u32 = 160;
const HASH: HashFn = HashFn::Murmur3;

pub fn ring(cache: &Part) -> Vec<Point> {
    let servers: Vec<_> = (0..cache.machines())
        .map(|machine| Server { name: machine.to_string(), weight: 100, tokens: Vec::new() })
        .collect();
    Placement::build(&Method::Ring { hash: HASH, vnodes: POINTS_OF_A_MACHINE }, &servers)
        .points()
        .to_vec()
}

/// On a ring, a record passes from a machine that is down to the next that is up.
pub fn holder(cache: &PartPlan, record: u32, is_up: impl Fn(usize) -> bool) -> usize {
    let machines = cache.regions.len();
    if cache.ring.is_empty() || machines == 1 || !(0..machines).any(&is_up) {
        return place(record, machines);
    }
    let position = HASH.position(&record.to_le_bytes());
    let (before, after) =
        cache.ring.split_at(cache.ring.partition_point(|point| point.position < position));
    after
        .iter()
        .chain(before)
        .map(|point| point.server as usize)
        .find(|machine| is_up(*machine))
        .unwrap_or(0)
}
