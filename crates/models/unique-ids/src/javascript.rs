//! What is left of an integer in a JavaScript number, which is a double with 53 significant bits.

pub const EXACT_BITS: u32 = f64::MANTISSA_DIGITS;

/// How many of an id's lowest bits are rounded away.
pub fn lost_bits(id: u64) -> u32 {
    (u64::BITS - id.leading_zeros()).saturating_sub(EXACT_BITS)
}

/// The value of the nearest number. The largest ids become 2⁶⁴.
pub fn rounded(id: u64) -> u128 {
    id as f64 as u128
}

/// The number as JavaScript prints it: the fewest digits that lead back to it, and zeros after
/// them.
pub fn printed(id: u64) -> u128 {
    let exact = rounded(id);
    let shortened = |unit: u128| {
        let below = exact - exact % unit;
        let is_below_nearer = (2 * (exact - below), below / unit % 2) < (unit, 1);
        let candidates =
            if is_below_nearer { [below, below + unit] } else { [below + unit, below] };
        candidates.into_iter().find(|candidate| *candidate as f64 == id as f64)
    };
    // Doubles below 2⁶⁴ are at most 2,048 apart, so only one multiple of 10,000 can lead back.
    [10_000, 1_000, 100, 10].into_iter().find_map(shortened).unwrap_or(exact)
}
