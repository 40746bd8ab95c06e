//! Points on a ring, and the search for the first point at or after a position.
//!
//! Karger et al. 1997, "Consistent Hashing and Random Trees". A server owns the arc that ends at
//! its point: from just after the previous point up to and including its own.

use hashes::functions::{HashFn, crc32, push_decimal};
use sim::order;

/// The maximum number of points on a ring, to limit memory use in the browser. Each server gets at
/// most an equal share of this limit.
pub const MAX_POINTS: u32 = 1 << 22;

/// Takes the place of a server index in a list of owners, for a key that has no owner.
pub(super) const NO_OWNER: u32 = u32::MAX;

/// A server's point on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Point {
    /// The point's position: from 0 to 2^64, once around the ring.
    pub position: u64,
    /// The server that has the point, as an index into the servers of the placement.
    pub server: u32,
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
pub(super) fn point_count(vnodes: u32, weight: u32) -> u64 {
    if weight == 0 {
        return 0;
    }
    let rounded = (u64::from(vnodes) * u64::from(weight) + 50) / 100;
    rounded.max(1)
}

/// The most points that each of `servers` servers may have, so that the whole ring stays within
/// [`MAX_POINTS`].
pub(super) fn point_limit(servers: usize) -> u64 {
    (u64::from(MAX_POINTS) / (servers as u64).max(1)).max(1)
}

/// Adds the plain ring's points of one server: the hash of `name#0`, `name#1` …
pub(super) fn add_plain(
    points: &mut Vec<Point>,
    hash: HashFn,
    name: &str,
    server: u32,
    count: u64,
) {
    let mut buffer = name.as_bytes().to_vec();
    buffer.push(b'#');
    let prefix_length = buffer.len();
    for replica in 0..count as u32 {
        buffer.truncate(prefix_length);
        push_decimal(&mut buffer, replica);
        points.push(Point { position: hash.position(&buffer), server });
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
            index = lower_bound(points, position, |_| ());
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
pub(super) fn merge(old: impl Iterator<Item = Point>, new: &[Point], max_old: usize) -> Vec<Point> {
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
    fn colliding_points_go_to_the_last_server() {
        let point = |position, server| Point { position, server };
        let mut points = [point(1, 0), point(1, 2), point(2, 1)];
        give_collisions_to_last_server(&mut points);
        assert_eq!(points, [point(1, 2), point(1, 2), point(2, 1)]);
    }
}
