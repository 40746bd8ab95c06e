//! How long a client waits before it tries again (Brooker, “Exponential Backoff And Jitter”, AWS
//! Architecture Blog).

use sim::random::Stream;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Backoff {
    None,
    Fixed,
    Exponential,
    FullJitter,
    EqualJitter,
    Decorrelated,
}

impl Backoff {
    /// The delay before retry number `retry` (zero-based). `previous` is the previous delay, or 0
    /// for the first retry.
    pub fn wait(
        self,
        (base, cap): (u64, u64),
        retry: u8,
        previous: u64,
        random: &mut Stream,
    ) -> u64 {
        let doubled = base.saturating_mul(1 << retry.min(40)).min(cap);
        let mut between = |low: u64, high: u64| low + (random.unit() * (high - low) as f64) as u64;
        match self {
            Backoff::None => 0,
            Backoff::Fixed => base,
            Backoff::Exponential => doubled,
            Backoff::FullJitter => between(0, doubled),
            Backoff::EqualJitter => between(doubled / 2, doubled),
            Backoff::Decorrelated => between(base, 3 * previous.max(base)).min(cap),
        }
    }
}
