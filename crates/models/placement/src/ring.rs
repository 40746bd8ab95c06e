//! The hash ring: how it is built from the servers' points, and how a key finds its servers.
//!
//! Karger et al. 1997, "Consistent Hashing and Random Trees". A server owns the arc that ends at
//! its point: from just after the previous point up to and including its own. A new point
//! therefore takes keys only from the next point clockwise, and no other key moves.

use crate::method::Eligible;
use crate::server_set::ServerSet;
use hashes::functions::{HashFn, crc32, push_decimal};
use sim::{order, trace};

/// The maximum number of points on a ring, to limit memory use in the browser. Each server gets at
/// most an equal share of this limit.
pub const MAX_POINTS: u32 = 1 << 22;

/// Takes the place of a server index in a list of owners, for a key that has no owner.
pub(super) const NO_OWNER: u32 = u32::MAX;

// ANCHOR: state
/// A server's point on the ring: one virtual node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Point {
    /// From 0 to 2^64, once around the ring.
    pub position: u64,
    /// An index into the list of servers.
    pub server: u32,
}

#[derive(Clone, Debug)]
pub(super) struct Ring {
    /// Sorted by position, and then by server.
    points: Vec<Point>,
    /// How many servers have a point.
    server_count: usize,
}
// ANCHOR_END: state

impl Ring {
    // ANCHOR: build
    /// The sorted points of the servers that join.
    pub fn hash_points(joining: &[Eligible], vnodes: u32, hash: HashFn) -> Vec<Point> {
        let mut new = Vec::new();
        trace!("new");
        for &(server, config) in joining {
            trace!("joins", "{}", config.name);
            let count = limited_point_count(vnodes, config.weight, joining.len());
            let mut labels = VnodeLabels::new(&config.name);
            for i in 0..count {
                let label = labels.numbered(i); // "Cedar#0"
                trace!("label", "{}", String::from_utf8_lossy(label));
                let position = hash.position(label);
                trace!("position", "{}°", degrees(position));
                new.push(Point { position, server });
                trace!("append");
            }
        }
        sort(&mut new);
        trace!("sort", "{} new", new.len());
        new
    }

    /// The ring after servers have joined or left. `new_index` has each old server's place in the
    /// new list of servers, or `None` if it has left.
    pub fn updated(&self, new: &[Point], new_index: &[Option<u32>]) -> Ring {
        let kept = self.points.iter().filter_map(|point| {
            let server = (*new_index.get(point.server as usize)?)?;
            Some(Point { position: point.position, server })
        });
        trace!("keep", "{} of {}", kept.clone().count(), self.points.len());
        let points = merge(kept, new, self.points.len());
        trace!("merge", "{} points", points.len());
        Ring::of_sorted(points)
    }
    // ANCHOR_END: build

    // ANCHOR: lookup
    /// A key's position on the ring.
    pub fn position(key: &[u8], hash: HashFn) -> u64 {
        let position = hash.position(key);
        trace!("hash", "{}°", degrees(position));
        position
    }

    /// The index of the first point at or after `position`. Its server owns the key.
    pub fn successor(&self, position: u64) -> Option<usize> {
        let is_empty = self.points.is_empty();
        trace!("is-empty", is_empty);
        if is_empty {
            return None;
        }
        let index = binary_search(&self.points, position);
        trace!("search", "{index}");
        let is_past_the_end = index == self.points.len();
        trace!("wraps", is_past_the_end);
        Some(if is_past_the_end { 0 } else { index })
    }

    /// Walks clockwise from `position`, and appends the first `n` distinct servers to `replicas`.
    pub fn replicas(&self, position: u64, n: usize, replicas: &mut Vec<u32>) {
        let Some(mut index) = self.successor(position) else {
            return;
        };
        let wanted = n.min(self.server_count);
        trace!("wanted", "{wanted}");
        let mut chosen = ServerSet::default();
        trace!("none-yet");
        while chosen.len() < wanted {
            let server = self.points[index].server;
            trace!("point", "{}°", degrees(self.points[index].position));
            let is_new = chosen.insert(server);
            trace!("is-new", is_new);
            if is_new {
                replicas.push(server);
                trace!("take");
            }
            index = (index + 1) % self.points.len();
            trace!("next", "{index}");
        }
    }
    // ANCHOR_END: lookup

    /// A ring of points that are sorted already.
    pub fn of_sorted(points: Vec<Point>) -> Ring {
        let mut has_point = Vec::new();
        for point in &points {
            let server = point.server as usize;
            if server >= has_point.len() {
                has_point.resize(server + 1, false);
            }
            has_point[server] = true;
        }
        let server_count = has_point.iter().filter(|&&has_point| has_point).count();
        Ring { points, server_count }
    }

    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Moves a server's `nth` point, counted from position 0, if it has one.
    pub fn move_point(&mut self, server: u32, nth: usize, position: u64) {
        let mut its_points =
            self.points.iter().enumerate().filter(|(_, point)| point.server == server);
        let Some((old_index, _)) = its_points.nth(nth) else { return };
        self.points.remove(old_index);

        let moved = Point { position, server };
        let new_index = self.points.partition_point(|point| *point < moved);
        self.points.insert(new_index, moved);
    }
}

/// A position in whole degrees, clockwise from 0.
fn degrees(position: u64) -> u64 {
    position / (u64::MAX / 360)
}

/// How many points lie before `position`.
#[inline]
fn binary_search(points: &[Point], position: u64) -> usize {
    lower_bound(points, position, |_| ())
}

/// How many points lie before `position`, by binary search. Calls `visit` with every index that it
/// compares.
pub(super) fn lower_bound(points: &[Point], position: u64, mut visit: impl FnMut(usize)) -> usize {
    let mut left = 0;
    let mut right = points.len();
    while left < right {
        let middle = left + (right - left) / 2;
        visit(middle);
        if points[middle].position < position {
            left = middle + 1;
        } else {
            right = middle;
        }
    }
    left
}

/// How many points a plain ring gives a server: `vnodes` × `weight` %, rounded half up; at least 1
/// unless the weight is 0.
pub fn point_count(vnodes: u32, weight: u32) -> u64 {
    if weight == 0 {
        return 0;
    }
    let rounded = (u64::from(vnodes) * u64::from(weight) + 50) / 100;
    rounded.max(1)
}

/// The most points that each of `servers` servers may have, so that the whole ring stays within
/// [`MAX_POINTS`].
pub fn point_limit(servers: usize) -> u64 {
    (u64::from(MAX_POINTS) / (servers as u64).max(1)).max(1)
}

/// The [`point_count`] of one of `servers` servers, within their [`point_limit`].
fn limited_point_count(vnodes: u32, weight: u32, servers: usize) -> u32 {
    point_count(vnodes, weight).min(point_limit(servers)) as u32
}

/// The texts that are hashed for a server's points: `name#0`, `name#1` … They share one buffer,
/// because an allocation for each of millions of points would be too slow.
struct VnodeLabels {
    buffer: Vec<u8>,
    prefix_length: usize,
}

impl VnodeLabels {
    fn new(name: &str) -> VnodeLabels {
        let mut buffer = name.as_bytes().to_vec();
        buffer.push(b'#');
        VnodeLabels { prefix_length: buffer.len(), buffer }
    }

    fn numbered(&mut self, vnode: u32) -> &[u8] {
        self.buffer.truncate(self.prefix_length);
        push_decimal(&mut self.buffer, vnode);
        &self.buffer
    }
}

/// Adds groupcache's points of one server: CRC-32 of `0name`, `1name` …
pub(super) fn add_groupcache(points: &mut Vec<Point>, name: &str, server: u32, count: u64) {
    let mut buffer = Vec::new();
    for replica in 0..count as u32 {
        buffer.clear();
        push_decimal(&mut buffer, replica);
        buffer.extend_from_slice(name.as_bytes());
        points.push(Point { position: u64::from(crc32(&buffer)) << 32, server });
    }
}

/// Sorts points by position. Points at the same position stay in the order of their servers.
pub(super) fn sort(points: &mut [Point]) {
    let mut pairs: Vec<(u64, u32)> =
        points.iter().map(|point| (point.position, point.server)).collect();
    order::sort(&mut pairs);
    for (point, &(position, server)) in points.iter_mut().zip(&pairs) {
        *point = Point { position, server };
    }
}

/// Gives all points at the same position to the last of their servers. groupcache keeps a map from
/// position to server, in which a later server overwrites an earlier one.
pub(super) fn give_collisions_to_last_server(points: &mut [Point]) {
    for colliding in points.chunk_by_mut(|a, b| a.position == b.position) {
        if let Some(&last) = colliding.last() {
            colliding.fill(last);
        }
    }
}

/// Finds the owner of each position in one merge-like pass over `positions` and `points`. Positions
/// should be ascending; each out-of-order position costs a binary search.
pub(super) fn sweep(points: &[Point], positions: &[u64], out: &mut Vec<u32>) {
    let Some(first) = points.first() else {
        out.extend(positions.iter().map(|_| NO_OWNER));
        return;
    };
    // If there are few positions, a search for each of them is faster than a pass over all points.
    let search_each = positions.len() < points.len() / 16;
    let mut index = 0;
    let mut previous = 0;
    for &position in positions {
        if search_each || position < previous {
            index = binary_search(points, position);
        } else {
            while points.get(index).is_some_and(|point| point.position < position) {
                index += 1;
            }
        }
        previous = position;
        // Past the last point, the ring wraps around to the first.
        out.push(points.get(index).unwrap_or(first).server);
    }
}

/// Merges two sorted lists of points. `old` has at most `max_old` points.
fn merge(old: impl Iterator<Item = Point>, new: &[Point], max_old: usize) -> Vec<Point> {
    let mut merged = Vec::with_capacity(max_old + new.len());
    let mut new = new.iter().copied().peekable();
    for old_point in old {
        while let Some(new_point) = new.next_if(|new_point| *new_point < old_point) {
            merged.push(new_point);
        }
        merged.push(old_point);
    }
    merged.extend(new);
    merged
}

/// The total length of each server's arcs. The whole ring is 2^64, which does not fit into `u64`.
pub(super) fn arc_lengths(points: &[Point], servers: usize) -> Vec<u128> {
    let mut covered = vec![0; servers];
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return covered };
    let mut add = |server: u32, length: u128| {
        if let Some(sum) = covered.get_mut(server as usize) {
            *sum += length;
        }
    };
    // The ring is closed, so the arc of the first point begins at the last point.
    add(first.server, (1 << 64) - u128::from(last.position) + u128::from(first.position));
    for pair in points.windows(2) {
        add(pair[1].server, u128::from(pair[1].position - pair[0].position));
    }
    covered
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_round_half_up() {
        assert_eq!(point_count(100, 100), 100);
        assert_eq!(point_count(1, 50), 1);
        assert_eq!(point_count(3, 50), 2);
        assert_eq!(point_count(10, 1), 1);
        assert_eq!(point_count(0, 100), 1);
        assert_eq!(point_count(100, 0), 0);
        assert_eq!(
            point_count(u32::MAX, u32::MAX),
            (u64::from(u32::MAX) * u64::from(u32::MAX) + 50) / 100
        );
    }

    #[test]
    fn a_single_point_owns_the_whole_ring() {
        let points = [Point { position: 5, server: 0 }];
        assert_eq!(arc_lengths(&points, 1), [1 << 64]);
        let mut out = Vec::new();
        sweep(&points, &[0, 5, 6, 3, u64::MAX], &mut out);
        assert_eq!(out, [0; 5]);
    }

    #[test]
    fn replicas_wrap_around_and_skip_servers_that_are_chosen() {
        let points = [(10, 0), (20, 2), (30, 0)];
        let ring =
            Ring::of_sorted(points.map(|(position, server)| Point { position, server }).into());
        let replicas = |position, n| {
            let mut replicas = Vec::new();
            ring.replicas(position, n, &mut replicas);
            replicas
        };
        assert_eq!(replicas(20, 1), [2]);
        assert_eq!(replicas(21, 2), [0, 2]);
        assert_eq!(replicas(31, 5), [0, 2]);
    }

    #[test]
    fn colliding_points_go_to_the_last_server() {
        let point = |position, server| Point { position, server };
        let mut points = [point(1, 0), point(1, 2), point(2, 1)];
        give_collisions_to_last_server(&mut points);
        assert_eq!(points, [point(1, 2), point(1, 2), point(2, 1)]);
    }
}
