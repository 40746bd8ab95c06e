//! A node's local clock, with simulated skew and drift.

use sim::Micros;

#[derive(Clone, Copy, Debug, Hash)]
pub struct Clock {
    /// The wall clock's offset ahead of true time. It does not affect timers.
    pub ahead: Micros,
    /// The clock rate as a percentage of the true rate; 100 means no drift.
    pub speed_percent: u32,
    /// The true time of the last rate change.
    changed_at: Micros,
    /// This clock's monotonic time at the last rate change.
    monotonic_at_change: Micros,
}

impl Clock {
    /// A clock without skew or drift.
    pub const RIGHT: Clock =
        Clock { ahead: 0, speed_percent: 100, changed_at: 0, monotonic_at_change: 0 };

    /// The time on the monotonic clock, which measures durations.
    pub fn monotonic(&self, now: Micros) -> Micros {
        self.monotonic_at_change + (now - self.changed_at) * Micros::from(self.speed_percent) / 100
    }

    pub fn time_of_day(&self, now: Micros) -> Micros {
        self.monotonic(now) + self.ahead
    }

    /// Converts a duration measured by this clock to true simulation time.
    pub fn true_duration(&self, measured: Micros) -> Micros {
        measured * 100 / Micros::from(self.speed_percent)
    }

    pub fn set_speed(&mut self, now: Micros, percent: u32) {
        self.monotonic_at_change = self.monotonic(now);
        self.changed_at = now;
        self.speed_percent = percent.max(1);
    }
}
