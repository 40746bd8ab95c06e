//! Tokens for the first nodes of a ring: each cuts the longest range, a little beyond its middle.

use super::{Newcomer, Token, part_way, share};

/// A cut lies after at least 1 − 1/√5 of its range.
const EARLIEST_CUT: f64 = 0.552_786_404_500_042_1;
const CUT_LEEWAY: f64 = 0.075;

pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer) -> Vec<i64> {
    let mut random = JavaRandom::new(ring.len() as u64);
    let mut ring: Vec<_> = ring.iter().map(|token| token.value).collect();
    let mut chosen = Vec::new();
    while chosen.len() < newcomer.token_count {
        let token = match longest_range(&ring) {
            Some((from, to)) => {
                part_way(from, to, EARLIEST_CUT + CUT_LEEWAY * random.next_double())
            }
            None => newcomer.random_token,
        };
        ring.insert(ring.partition_point(|other| *other < token), token);
        chosen.push(token);
    }
    chosen
}

fn longest_range(ring: &[i64]) -> Option<(i64, i64)> {
    let starts = ring.last().into_iter().chain(ring).copied();
    let longer = |best: (i64, i64), next: (i64, i64)| {
        if share(next.0, next.1) > share(best.0, best.1) { next } else { best }
    };
    starts.zip(ring.iter().copied()).reduce(longer)
}

/// The generator that `java.util.Random` specifies. Cassandra seeds it with the number of tokens on
/// the ring.
struct JavaRandom(u64);

impl JavaRandom {
    const MULTIPLIER: u64 = 0x5_DEEC_E66D;
    const INCREMENT: u64 = 11;
    const STATE_BITS: u32 = 48;

    fn new(seed: u64) -> JavaRandom {
        JavaRandom(seed ^ Self::MULTIPLIER)
    }

    fn next_bits(&mut self, bits: u32) -> u64 {
        self.0 = self.0.wrapping_mul(Self::MULTIPLIER).wrapping_add(Self::INCREMENT)
            % (1 << Self::STATE_BITS);
        self.0 >> (Self::STATE_BITS - bits)
    }

    fn next_double(&mut self) -> f64 {
        let high = self.next_bits(26);
        let low = self.next_bits(27);
        ((high << 27) + low) as f64 / (1u64 << 53) as f64
    }
}
