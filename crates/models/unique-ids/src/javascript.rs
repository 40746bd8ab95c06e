//! What is left of an integer in a JavaScript number, which is a double with 53 significant bits.

use std::cmp::Ordering;

pub const EXACT_BITS: u32 = f64::MANTISSA_DIGITS;

/// How many of an id's lowest bits are rounded away.
pub fn lost_bits(id: u64) -> u32 {
    (u64::BITS - id.leading_zeros()).saturating_sub(EXACT_BITS)
}

/// The exact value of the double that is nearest to `id`. The largest ids become 2⁶⁴.
pub fn rounded(id: u64) -> u128 {
    id as f64 as u128
}

/// The number as JavaScript prints it: the fewest digits that parse back to the same double, padded
/// with zeros.
pub fn printed(id: u64) -> u128 {
    let exact = rounded(id);
    // Doubles below 2⁶⁴ are at most 2,048 apart, so at most one multiple of 10,000 parses back to
    // the same double, and larger units need not be tried.
    [10_000, 1_000, 100, 10]
        .into_iter()
        .flat_map(|unit| neighbouring_multiples(exact, unit))
        .find(|candidate| *candidate as f64 == id as f64)
        .unwrap_or(exact)
}

/// The two multiples of `unit` around `value`, the nearer one first. In a tie, the even multiple
/// comes first.
fn neighbouring_multiples(value: u128, unit: u128) -> [u128; 2] {
    let below = value - value % unit;
    let above = below + unit;
    let prefers_below = match (value - below).cmp(&(above - value)) {
        Ordering::Less => true,
        Ordering::Equal => (below / unit).is_multiple_of(2),
        Ordering::Greater => false,
    };
    if prefers_below { [below, above] } else { [above, below] }
}
