//! Long sweeps run in full only if the variable `RUN_SLOW_TESTS` is set. Otherwise they take a
//! fixed sample.

use crate::files;

/// A sample has one case in this many. It is a prime, so that it meets every value of a small inner
/// loop.
const STRIDE: usize = 7;

/// Whether every case runs. Results are approved only in such a run.
pub fn is_full() -> bool {
    std::env::var("RUN_SLOW_TESTS").is_ok_and(|value| !matches!(&*value, "" | "0"))
        || files::is_updating()
}

fn stride() -> usize {
    if is_full() { 1 } else { STRIDE }
}

/// The cases to run, always with the first one.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(stride())
}

/// A sample of the sample, for a sweep whose plain sample would still take many seconds.
pub fn sparse_sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    sample(sample(cases))
}

/// How many seeds, steps or random inputs to run, if a full run has `full` of them.
pub fn count(full: u32) -> u32 {
    full.div_ceil(stride() as u32)
}
