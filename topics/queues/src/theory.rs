//! What theory expects of a run, and the measurements that belong beside it. All of it is about the
//! first subscriber.

use crate::broker::Broker;
use crate::settings::Ack;
use flow::queueing::mean_wait;
use flow::{Distribution, HasTraffic, Health, Pattern, System, queueing_theory};
use sim::SECOND;

impl Broker {
    /// How many messages a second the healthy workers can process.
    pub fn capacity(&self, system: &System) -> f64 {
        let settings = &self.settings;
        let work = settings.service_time.0 as f64
            + settings.batch_overhead.0 as f64 / settings.batch_size as f64;
        let waits_for_acks = !settings.is_sqs()
            && settings.ack == Ack::AfterWork
            && settings.batch_size == 1
            && settings.prefetch > 0;
        let rate = |slow: u32| {
            let work = work * f64::from(slow);

            // With a prefetch limit, a worker can finish only that many messages in the time from
            // one delivery to its ack.
            let until_ack = (work + settings.ack_delay.0 as f64) / settings.prefetch.max(1) as f64;
            1_000.0 / if waits_for_acks { work.max(until_ack) } else { work }
        };
        let stations = self.workers_of(0).map(|worker| &system.stations[worker]);
        // A FIFO queue hands out one message of each user at a time.
        let usable = if settings.is_fifo() { settings.users } else { usize::MAX };
        stations
            .filter(|station| station.health == Health::Up)
            .take(usable)
            .fold(0.0, |sum, station| sum + rate(station.slow))
    }

    /// How many messages arrive in a second, if the rate does not change over time.
    pub fn constant_rate(&self) -> Option<f64> {
        match self.settings.pattern {
            Pattern::Poisson | Pattern::Steady => Some(self.settings.rate as f64),
            Pattern::Manual => Some(0.0),
            Pattern::Bursts | Pattern::Spike | Pattern::Daily => None,
        }
    }

    /// The share of their time that the workers are busy in the long run. Above 1, they cannot keep
    /// up.
    pub fn load(&self, system: &System) -> Option<f64> {
        Some(self.constant_rate()? / self.capacity(system)).filter(|load| load.is_finite())
    }

    /// The mean wait in the long run, in service times, if there is a formula for it.
    pub fn wait_by_theory(&self) -> Option<f64> {
        let latency_ms =
            queueing_theory(self.settings.traffic(), 1.0, self.workers_per_queue(), "")?.value?;
        Some(latency_ms / self.settings.service_time.0 as f64 - 1.0)
    }

    /// Whether arrivals and service times are as random as `knee` assumes.
    pub fn is_memoryless(&self) -> bool {
        self.settings.pattern == Pattern::Poisson
            && self.settings.distribution == Distribution::Exponential
    }

    /// The mean wait so far, in service times.
    pub fn measured_wait(&self) -> Option<f64> {
        let mean = self.records.total_wait.checked_div(self.records.waits)?;
        Some(mean as f64 / self.settings.service_time.micros() as f64)
    }

    /// The seconds in which the latest backlog should drain: its peak, divided by the spare
    /// capacity.
    pub fn drain_by_theory(&self, system: &System) -> Option<f64> {
        let spare = self.capacity(system) - self.constant_rate()?;
        (spare > 0.0).then_some(self.records.drain?.peak as f64 / spare)
    }

    /// The seconds in which the latest backlog did drain.
    pub fn measured_drain(&self) -> Option<f64> {
        let drain = self.records.drain?;
        Some((drain.ended? - drain.began) as f64 / SECOND as f64)
    }
}

/// The mean wait in service times at this many workers, each busy for the share `load` of its time
/// (M/M/c).
pub fn knee(workers: usize, load: f64) -> Option<f64> {
    mean_wait(load * workers as f64, workers, 1.0)
}
