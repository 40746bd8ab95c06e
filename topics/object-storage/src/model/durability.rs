//! The race between failures and rebuilds: once for a few bad days, and as a probability.

use super::code::Code;

const HOURS_A_YEAR: f64 = 365.0 * 24.0;
/// When the first, second and third shard are lost in the race.
pub const FAILURE_HOURS: [u32; 3] = [10, 25, 40];
pub const RACE_HOURS: u32 = 72;

#[derive(Clone, Copy)]
pub struct Race {
    pub code: Code,
    pub rebuild_hours: u32,
}

impl Race {
    fn failures(self) -> impl Iterator<Item = u32> {
        FAILURE_HOURS.into_iter().take(self.code.total() as usize)
    }

    /// The hour at which too few shards are left.
    pub fn lost_at(self) -> Option<u32> {
        let missing = |hour: u32| {
            self.failures().filter(|at| (*at..at + self.rebuild_hours).contains(&hour)).count()
        };
        self.failures().find(|hour| missing(*hour) as u32 > self.code.parity)
    }

    /// The hours in which a shard is missing. No rebuild ends after the object is lost.
    pub fn gap(self, shard: u32) -> Option<std::ops::Range<u32>> {
        let from = self.failures().nth(shard as usize)?;
        let until = from + self.rebuild_hours;
        let is_too_late = self.lost_at().is_some_and(|lost| lost < until);
        Some(if is_too_late { from..u32::MAX } else { from..until })
    }

    pub fn shards_at(self, hour: u32) -> u32 {
        (0..self.code.total())
            .filter(|shard| self.gap(*shard).is_none_or(|gap| !gap.contains(&hour)))
            .count() as u32
    }

    pub fn fewest_until(self, hour: u32) -> u32 {
        self.failures()
            .filter(|at| *at <= hour)
            .map(|at| self.shards_at(at))
            .min()
            .unwrap_or(self.code.total())
    }

    /// The chance that, in a year, `dead` shards are missing at once: one fails, and enough others
    /// follow before it is rebuilt. Each fails by itself, `yearly_rate` times a year.
    pub fn yearly_chance(self, dead: u32, yearly_rate: f64) -> f64 {
        let follows = at_least_once(yearly_rate * f64::from(self.rebuild_hours) / HOURS_A_YEAR);
        let others = self.code.total() - 1;
        // The binomial distribution: the chance that exactly `count` of the others follow.
        let exactly = |count: u32| {
            let ways: f64 =
                (0..count).map(|taken| f64::from(others - taken) / f64::from(taken + 1)).product();
            ways * libm::pow(follows, count.into())
                * libm::pow(1.0 - follows, (others - count).into())
        };
        let enough_follow: f64 = (dead.saturating_sub(1)..=others).map(exactly).sum();
        at_least_once(f64::from(self.code.total()) * yearly_rate * enough_follow)
    }
}

/// The chance that a random event happens at all, if it is expected this many times.
fn at_least_once(expected: f64) -> f64 {
    -libm::expm1(-expected)
}

/// With how many nines the chance of survival begins.
pub fn nines(chance_of_loss: f64) -> u32 {
    -libm::log10(chance_of_loss) as u32
}
