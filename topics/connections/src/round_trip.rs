//! How long a sender waits for an ack: RFC 6298's estimate of the round trip, with the changes that
//! Linux makes.

use sim::{MS, Micros};

/// What Linux adds at least to the round trip for its retransmission timeout.
const LEAST_MARGIN: Micros = 200 * MS;
const PROBE_MARGIN: Micros = 2 * MS;

#[derive(Clone, Copy)]
pub struct Estimate {
    /// The moving average of the round-trip time (SRTT).
    smoothed: Micros,
    /// Four times the mean deviation.
    spread: Micros,
    /// What the timeout adds to `smoothed`. It rises with `spread` at once, but falls only at the
    /// end of a round trip.
    margin: Micros,
    /// The largest `spread` of the current round trip.
    widest_in_round: Micros,
    /// The round ends when this segment and all before it are acknowledged.
    round_until: u32,
}

impl Estimate {
    pub fn after_handshake(rtt: Micros) -> Estimate {
        let margin = LEAST_MARGIN.max(2 * rtt);
        Estimate { smoothed: rtt, spread: 2 * rtt, margin, widest_in_round: margin, round_until: 0 }
    }

    /// For the next response, whose segments count from 0 again.
    pub fn reused(self) -> Estimate {
        Estimate { round_until: 0, ..self }
    }

    /// Takes in the round-trip time of one ack. `outstanding` are the unacknowledged segments.
    pub fn measure(&mut self, rtt: Micros, outstanding: std::ops::Range<u32>) {
        let error = rtt.abs_diff(self.smoothed);
        let usual = self.spread / 4;
        // A much shorter round trip is no reason to wait longer, so Linux gives it less weight.
        let is_sudden_fall = rtt < self.smoothed && error > usual;
        self.spread = if is_sudden_fall {
            self.spread + (error - usual) / 8
        } else {
            self.spread + error - usual
        };
        self.smoothed = (7 * self.smoothed + rtt) / 8;

        self.widest_in_round = self.widest_in_round.max(self.spread);
        self.margin = self.margin.max(self.widest_in_round);
        if outstanding.start > self.round_until {
            self.margin -= (self.margin - self.widest_in_round) / 4;
            self.round_until = outstanding.end;
            self.widest_in_round = LEAST_MARGIN;
        }
    }

    pub fn timeout(&self) -> Micros {
        self.smoothed + self.margin
    }

    /// The wait before a tail loss probe (RFC 8985, section 7.2). It is longer for a lone segment,
    /// whose ack may be delayed.
    pub fn probe_timeout(&self, outstanding: u32) -> Micros {
        let margin = if outstanding == 1 { LEAST_MARGIN } else { PROBE_MARGIN };
        self.timeout().min(2 * self.smoothed + margin)
    }
}
