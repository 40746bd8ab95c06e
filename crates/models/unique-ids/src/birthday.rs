//! The birthday bound: how soon random ids repeat.
//!
//! The formulas treat all pairs of ids as independent. That underestimates the chance of a
//! duplicate, by less than 0.02 if there are at least 256 possible values.

/// The number of possible values, 2 to the power of `bits`. It is capped, so that it stays finite.
pub fn values(bits: u32) -> f64 {
    libm::scalbn(1.0, bits.min(1_000) as i32)
}

/// The chance that at least two of `ids` random ids are equal, if each is one of `values` possible
/// values: `1 − exp(−pairs / values)`.
pub fn chance(ids: f64, values: f64) -> f64 {
    let pairs = ids * (ids - 1.0).max(0.0) / 2.0;
    -libm::expm1(-pairs / values)
}

/// The fewest ids among which a duplicate has this chance. It solves the formula of [`chance`], a
/// quadratic equation in the number of ids.
pub fn ids_for(chance: f64, values: f64) -> f64 {
    libm::ceil(0.5 + libm::sqrt(0.25 - 2.0 * values * libm::log1p(-chance)))
}
