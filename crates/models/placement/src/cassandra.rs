//! Apache Cassandra's Murmur3Partitioner.
//!
//! A *token* is a position on the ring, as a signed 64-bit number. A key's token is its hash. A
//! node's tokens are not hashes, but are drawn or chosen when it joins.

use super::ring::MAX_POINTS;
use hashes::functions::{murmur3_x64_128_cassandra, siphash24};
use rand_core::Rng;
use rand_pcg::Pcg64;
use std::collections::BTreeSet;

const SIGN_BIT: u64 = 1 << 63;

/// The token of a partition key: the first half of Cassandra's MurmurHash3_x64_128, with `i64::MIN`
/// replaced by `i64::MAX` (Cassandra reserves the minimum for "before all keys"). Range
/// `i64::MIN + 1..=i64::MAX`.
///
/// The empty key's token is 0, as drivers compute it; the server itself never stores an empty
/// partition key.
pub fn cassandra_token(key: &[u8]) -> i64 {
    normalize(murmur3_x64_128_cassandra(key).0 as i64)
}

fn normalize(token: i64) -> i64 {
    if token == i64::MIN { i64::MAX } else { token }
}

/// Draws `n` distinct random tokens for a node. They depend only on name and seed, and the first k
/// of them are the tokens for `n` = k.
///
/// A real node draws its tokens in this way with `num_tokens: n`, unless
/// `allocate_tokens_for_local_replication_factor` is set. With that, Cassandra 4 and later choose
/// tokens that give even shares. Cassandra allows at most 1,536 tokens; the limit here is 2^22.
pub fn cassandra_tokens_for(name: &str, n: u32, seed: u64) -> Vec<i64> {
    let stream = siphash24(0, 0, name.as_bytes());
    let mut random = Pcg64::new(u128::from(seed), u128::from(stream));

    let wanted = n.min(MAX_POINTS) as usize;
    let mut drawn = BTreeSet::new();
    let mut tokens = Vec::new();
    while tokens.len() < wanted {
        let token = normalize(random.next_u64() as i64);
        if drawn.insert(position_of(token)) {
            tokens.push(token);
        }
    }
    tokens
}

/// Maps a signed token to an unsigned ring position, preserving order.
pub(super) fn position_of(token: i64) -> u64 {
    (token as u64) ^ SIGN_BIT
}

/// The Cassandra token at a position from 0 to 2^64.
pub(super) fn token_at(position: u64) -> i64 {
    (position ^ SIGN_BIT) as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_tokens_are_reproducible() {
        let sixteen = cassandra_tokens_for("node1", 16, 7);
        assert_eq!(sixteen[..4], cassandra_tokens_for("node1", 4, 7)[..]);
        assert_ne!(sixteen, cassandra_tokens_for("node2", 16, 7));
        assert_ne!(sixteen, cassandra_tokens_for("node1", 16, 8));
        assert!(cassandra_tokens_for("", 0, 0).is_empty());
    }

    #[test]
    fn positions_keep_the_order_of_tokens() {
        assert_eq!(position_of(i64::MIN), 0);
        assert_eq!(position_of(i64::MAX), u64::MAX);
        assert_eq!(token_at(position_of(-42)), -42);
        assert_eq!(normalize(i64::MIN), i64::MAX);
    }
}
