//! Tokens for the first nodes of a ring: each cuts the longest range, a little beyond its middle.

use super::{Newcomer, Token, interpolate, share};

/// A cut lies after at least 1 − 1/√5 of its range.
const EARLIEST_CUT: f64 = 0.552_786_404_500_042_1;
/// A random fraction of the range, up to this one, is added.
const CUT_LEEWAY: f64 = 0.075;

pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer) -> Vec<i64> {
    let mut random = JavaRandom::new(ring.len() as u64);
    let mut ring: Vec<_> = ring.iter().map(|token| token.value).collect();
    let mut chosen = Vec::new();
    while chosen.len() < newcomer.token_count {
        let token = match longest_range(&ring) {
            Some((from, to)) => {
                interpolate(from, to, EARLIEST_CUT + CUT_LEEWAY * random.next_double())
            }
            None => newcomer.random_token,
        };
        let index = ring.partition_point(|existing| *existing < token);
        ring.insert(index, token);
        chosen.push(token);
    }
    chosen
}

/// The tokens at the start and the end of the longest range. Of equal ones, it is the first.
fn longest_range(ring: &[i64]) -> Option<(i64, i64)> {
    let mut start = *ring.last()?;
    let mut longest = None;
    for &end in ring {
        if longest.is_none_or(|(from, to)| share(start, end) > share(from, to)) {
            longest = Some((start, end));
        }
        start = end;
    }
    longest
}

/// The generator that `java.util.Random` specifies. Cassandra seeds it with the number of tokens on
/// the ring.
struct JavaRandom {
    state: u64,
}

impl JavaRandom {
    const MULTIPLIER: u64 = 0x5_DEEC_E66D;
    const INCREMENT: u64 = 11;
    const STATE_BITS: u32 = 48;

    fn new(seed: u64) -> JavaRandom {
        JavaRandom { state: seed ^ Self::MULTIPLIER }
    }

    fn next_bits(&mut self, bits: u32) -> u64 {
        let next = self.state.wrapping_mul(Self::MULTIPLIER).wrapping_add(Self::INCREMENT);
        self.state = next % (1 << Self::STATE_BITS);
        self.state >> (Self::STATE_BITS - bits)
    }

    /// A number from 0 to 1, made of 53 random bits.
    fn next_double(&mut self) -> f64 {
        let high = self.next_bits(26);
        let low = self.next_bits(27);
        ((high << 27) + low) as f64 / (1u64 << 53) as f64
    }
}
