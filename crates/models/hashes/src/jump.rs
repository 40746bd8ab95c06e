//! Jump consistent hash, as published and as in Guava.
//!
//! When the number of buckets grows from n to n + 1, a key should jump to the new bucket with the
//! probability 1 / (n + 1), and otherwise stay. The algorithm replays this history from one bucket
//! on, with a random generator whose seed is the key. It does not try each n: from the bucket b and
//! a random r between 0 and 1, the next jump goes to (b + 1) / r, rounded down. So a lookup takes
//! about ln n steps, and needs no table.

/// The multiplier of the random generator.
const MULTIPLIER: u64 = 2_862_933_555_777_941_757;
const TWO_TO_THE_31: f64 = 2_147_483_648.0;

/// One step of the 64-bit linear congruential generator that both the paper and Guava use. The
/// random number is in the 31 high bits of the state.
fn step(state: u64) -> u64 {
    state.wrapping_mul(MULTIPLIER).wrapping_add(1)
}

/// Jump consistent hash (Lamping and Veach 2014, arXiv:1406.2294): the bucket of `key`, in
/// 0..`buckets`.
///
/// A new bucket takes keys from the others, and no other keys move. Only the last bucket can be
/// removed. The result is 0 if there are no buckets.
pub fn jump(key: u64, buckets: u32) -> u32 {
    jump_by(key, buckets, |_| {})
}

/// The buckets that [`jump`] visits; the last one is its result.
pub fn jump_path(key: u64, buckets: u32) -> Vec<u32> {
    let mut path = Vec::new();
    jump_by(key, buckets, |bucket| path.push(bucket));
    path
}

/// Computes [`jump`], and calls `visit` with each bucket on the way.
fn jump_by(key: u64, buckets: u32, mut visit: impl FnMut(u32)) -> u32 {
    let mut state = key;
    let mut bucket = 0;
    let mut next: u64 = 0;
    while next < u64::from(buckets) {
        bucket = next as u32;
        visit(bucket);
        state = step(state);
        // Quotient and product are rounded separately, as in the code of the paper. The result is
        // at most 2^63.
        let inverse_draw = TWO_TO_THE_31 / ((state >> 33) as f64 + 1.0);
        next = ((bucket as f64 + 1.0) * inverse_draw) as u64;
    }
    bucket
}

/// `Hashing.consistentHash` of Google Guava: like [`jump`], with other rounding and the overflow of
/// Java's `int`.
///
/// With the bucket b and the 31 random bits r, Guava computes (b + 1) / ((r + 1) / 2^31), while the
/// paper multiplies by a quotient. The results differ for very few keys, where the exact value is
/// near a whole number. When r = 2^31 - 1, the `int` sum overflows, the quotient is negative, and
/// Guava stops there. Buckets are a Java `int`, so those above 2^31 - 1 get no keys. The result is
/// 0 if there are no buckets.
pub fn guava(key: u64, buckets: u32) -> u32 {
    guava_by(key, buckets, |_| {})
}

/// The buckets that [`guava`] visits; the last one is its result.
pub fn guava_path(key: u64, buckets: u32) -> Vec<u32> {
    let mut path = Vec::new();
    guava_by(key, buckets, |bucket| path.push(bucket));
    path
}

/// Computes [`guava`], and calls `visit` with each bucket on the way.
fn guava_by(key: u64, buckets: u32, mut visit: impl FnMut(u32)) -> u32 {
    let mut state = key;
    let mut candidate: i32 = 0;
    loop {
        visit(candidate as u32);
        state = step(state);
        let random_bits = (state >> 33) as i32;
        let draw = f64::from(random_bits.wrapping_add(1)) / TWO_TO_THE_31;
        // If the quotient is too large for an `i32`, the cast gives the largest `i32`, in Rust as
        // in Java.
        let next = (f64::from(candidate.wrapping_add(1)) / draw) as i32;
        // A jump must go to a higher bucket. If it does not, because `candidate + 1` overflowed,
        // the loop ends.
        if next <= candidate || next as u32 >= buckets {
            return candidate as u32;
        }
        candidate = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extreme_keys_and_bucket_counts_give_a_valid_bucket() {
        for key in [0, 1, u64::MAX, 1 << 63] {
            for place in [jump, guava] {
                assert_eq!(place(key, 0), 0);
                assert_eq!(place(key, 1), 0);
                assert!(place(key, u32::MAX) < u32::MAX);
            }
        }
    }

    /// If the 31 high bits of the random generator's state are all ones, adding 1 to them overflows
    /// Java's `int`. Guava's jump hash then stays in its bucket, while the paper's code goes on.
    #[test]
    fn guava_overflows_as_java_does() {
        // Finds the key from which the random generator steps to 2^64 - 1. This takes the inverse
        // of the generator's multiplier modulo 2^64. Each round of Newton's method doubles the
        // number of its correct bits.
        let mut inverse: u64 = 1;
        for _ in 0..6 {
            inverse = inverse.wrapping_mul(2u64.wrapping_sub(MULTIPLIER.wrapping_mul(inverse)));
        }
        let key = (u64::MAX - 1).wrapping_mul(inverse);
        assert_eq!(step(key), u64::MAX);

        assert_eq!(guava(key, 1000), 0);
        assert!(jump(key, 1000) > 0);
    }
}
