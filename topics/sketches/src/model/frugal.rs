//! Frugal streaming (Ma, Muthukrishnan and Sandler 2013): a percentile in one or two numbers.
//!
//! Each value pulls the estimate a little towards itself. The estimate settles where the pulls up
//! and down balance, which is the median. For another percentile, a coin ignores some of the pulls.

use sim::random::Stream;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Stride {
    /// Frugal-1U: each move is by 1.
    One,
    /// A variant of Frugal-2U, with f = 1: moves in the same direction grow, and a change of
    /// direction takes the step back to at most 1.
    Growing,
}

#[derive(Clone, Debug, Hash)]
pub struct Frugal {
    percentile: u32,
    stride: Stride,
    estimate: i64,
    /// It falls below 1 while the estimate goes to and fro. Moves are then by 1.
    step: i64,
    /// The direction of the last move: 1 or -1.
    direction: i64,
    coin: Stream,
}

impl Frugal {
    pub fn new(percentile: u32, stride: Stride, coin: Stream) -> Self {
        Frugal {
            percentile: percentile.clamp(1, 99),
            stride,
            estimate: 0,
            step: 1,
            direction: 1,
            coin,
        }
    }

    pub fn estimate(&self) -> i64 {
        self.estimate
    }

    /// The second number, if there is one.
    pub fn step(&self) -> Option<i64> {
        (self.stride == Stride::Growing).then_some(self.step)
    }

    pub fn numbers_kept(&self) -> u64 {
        if self.stride == Stride::Growing { 2 } else { 1 }
    }

    pub fn add(&mut self, value: i64) {
        let distance = value.saturating_sub(self.estimate);
        let direction = distance.signum();
        if direction == 0 || !self.follows(direction) {
            return;
        }

        if self.stride == Stride::One {
            self.estimate += direction;
            return;
        }
        // The step grows by 1 if the direction stays, and shrinks by 1 if it changes.
        self.step += direction * self.direction;

        // A move never passes the value.
        let overshoot = (self.step - distance.saturating_abs()).max(0);
        self.step -= overshoot;
        self.estimate += direction * self.step.max(1);
        if direction != self.direction {
            self.step = self.step.min(1);
        }
        self.direction = direction;
    }

    /// Tosses the coin that makes moves up and down balance at the percentile. The median needs
    /// none.
    fn follows(&mut self, direction: i64) -> bool {
        let chance = if direction > 0 { self.percentile } else { 100 - self.percentile };
        self.percentile == 50 || self.coin.below(100) < chance
    }
}
