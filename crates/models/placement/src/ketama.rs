//! Ketama, a kind of consistent hashing, as libmemcached 1.1.4 builds it.
//!
//! libmemcached calls its ring the *continuum*. Positions on it have 32 bits, so one MD5 digest is
//! enough for four points.

use super::ring::Point;
use hashes::functions::{md5, push_decimal};

/// Points per server at equal weight in the weighted continuum
/// (`MEMCACHED_POINTS_PER_SERVER_KETAMA`).
pub const KETAMA_WEIGHTED_POINTS: u32 = 160;
/// Points per server in the unweighted continuum (`MEMCACHED_POINTS_PER_SERVER`).
pub const KETAMA_POINTS: u32 = 100;
/// The 32-bit words of an MD5 digest.
const WORDS_PER_DIGEST: u32 = 4;

/// How many points the weighted continuum gives a server, a multiple of 4.
///
/// libmemcached computes the number in single precision and rounds down. So a server can get 156
/// points in place of 160 at equal weights, and one with a small weight may get none. `live` is the
/// number of servers with a weight above 0, and `total` the sum of their weights.
pub fn ketama_points(weight: u32, total: u64, live: u32) -> u32 {
    if weight == 0 || total == 0 {
        return 0;
    }
    // The order of the operations and the tiny summand are libmemcached's.
    let share = weight as f32 / total as f32;
    let digests = share * KETAMA_WEIGHTED_POINTS as f32 / WORDS_PER_DIGEST as f32 * live as f32;
    let whole_digests = (digests + 0.000_000_000_1_f32).floor() as u32;
    whole_digests.saturating_mul(WORDS_PER_DIGEST)
}

/// Adds `count` points of a server to the weighted continuum, which uses all words of a digest.
pub(super) fn add_weighted(points: &mut Vec<Point>, name: &str, server: u32, count: u32) {
    add_points(points, name, server, count / WORDS_PER_DIGEST, WORDS_PER_DIGEST);
}

/// Adds the points of a server to the unweighted continuum, which uses only a digest's first word.
pub(super) fn add_unweighted(points: &mut Vec<Point>, name: &str, server: u32) {
    add_points(points, name, server, KETAMA_POINTS, 1);
}

/// Adds points from the MD5 digests of `name-0`, `name-1` and so on.
fn add_points(
    points: &mut Vec<Point>,
    name: &str,
    server: u32,
    digests: u32,
    points_per_digest: u32,
) {
    let mut text = name.as_bytes().to_vec();
    text.push(b'-');
    let prefix_length = text.len();

    for index in 0..digests {
        text.truncate(prefix_length);
        push_decimal(&mut text, index);
        for &word in md5(&text).iter().take(points_per_digest as usize) {
            points.push(Point { position: u64::from(word) << 32, server });
        }
    }
}

/// The position of a key on the continuum: the first four bytes of the key's MD5, little-endian.
pub(super) fn key_hash(key: &[u8]) -> u32 {
    md5(key)[0]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_precision_rounds_down() {
        assert_eq!(ketama_points(100, 500, 5), 160);
        assert_eq!(ketama_points(1, 1, 1), 160);
        // Servers with the weights 1, 2 and 3 get a sixth, a third and a half of the 480 points.
        assert_eq!([1, 2, 3].map(|weight| ketama_points(weight, 6, 3)), [80, 160, 240]);
        assert_eq!(ketama_points(1, 10_000, 2), 0);
        assert_eq!(ketama_points(0, 0, 0), 0);

        // With 25, 47, 50, 55, 61, 71 or 94 servers, each server gets only 156 points instead of
        // 160, although all weights are equal. The reason is that 1/n in single precision is less
        // than the exact 1/n. The real libmemcached's lookups agree.
        let points = |n: u32| ketama_points(100, u64::from(n) * 100, n);
        let short: Vec<u32> = (1..100).filter(|&n| points(n) != 160).collect();
        assert_eq!(short, [25, 47, 50, 55, 61, 71, 94]);
        assert!(short.iter().all(|&n| points(n) == 156));
    }
}
