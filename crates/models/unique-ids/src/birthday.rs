//! The birthday bound: how soon random ids repeat. Both functions take each pair of ids as
//! independent, which makes the chance too small by less than 0.02 from 256 values on.

/// How many values this many bits have.
pub fn values(bits: u32) -> f64 {
    libm::scalbn(1.0, bits.min(1_000) as i32)
}

/// The chance that at least two of some random ids are equal.
pub fn chance(ids: f64, values: f64) -> f64 {
    let pairs = ids * (ids - 1.0).max(0.0) / 2.0;
    -libm::expm1(-pairs / values)
}

/// The fewest ids with which a duplicate has this chance.
pub fn ids_for(chance: f64, values: f64) -> f64 {
    libm::ceil(0.5 + libm::sqrt(0.25 - 2.0 * values * libm::log1p(-chance)))
}
