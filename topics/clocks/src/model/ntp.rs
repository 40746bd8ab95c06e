//! One exchange of the Network Time Protocol (RFC 5905, section 8).

use super::Ms;

/// The four timestamps of an exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sample {
    /// The request leaves, by the client's clock.
    pub t1: Ms,
    /// The request arrives, by the server's clock.
    pub t2: Ms,
    /// The reply leaves, by the server's clock.
    pub t3: Ms,
    /// The reply arrives, by the client's clock.
    pub t4: Ms,
}

impl Sample {
    /// How far the server is ahead of the client, if request and reply took equally long.
    pub fn offset_micros(&self) -> i64 {
        ((self.t2 - self.t1) + (self.t3 - self.t4)) * 1_000 / 2
    }

    /// The time that request and reply spent in the network together.
    pub fn delay(&self) -> Ms {
        (self.t4 - self.t1) - (self.t3 - self.t2)
    }

    /// The most by which the offset can be wrong: half the delay.
    pub fn error_bound_micros(&self) -> i64 {
        self.delay().max(0) * 1_000 / 2
    }
}
