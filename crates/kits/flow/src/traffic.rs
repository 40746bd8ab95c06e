//! The traffic settings, which all request-flow explainers share.

use explainer::{Millis, Percent, Seconds, SharedInput};
use sim::{MS, Micros, SECOND};

explainer::choice! {
    /// How requests are spread over time.
    pub enum Pattern {
        Poisson = ("poisson", "At random (Poisson)"),
        Steady = ("steady", "Evenly spaced"),
        Bursts = ("bursts", "A burst every 4 s"),
        Spike = ("spike", "A spike: fourfold from 4 to 6 s"),
        Daily = ("daily", "A daily curve, in 24 s"),
        Manual = ("none", "Only what you send"),
    }
}

explainer::choice! {
    /// The distribution of service times.
    pub enum Distribution {
        Exponential = ("exponential", "Exponential"),
        Constant = ("constant", "All the same"),
        LongTail = ("long-tail", "Long-tailed (log-normal)"),
        Bimodal = ("bimodal", "One in ten is 20 times as much"),
    }
}

/// The URL parameter that stores imported arrival times.
pub const OWN_TIMES: &str = "own-times";
/// The URL parameters that describe the request traffic, for `Explainer::SHARED_INPUT`.
pub const SHARED_TRAFFIC: SharedInput = SharedInput {
    name: "traffic",
    keys: &["rate", "arrivals", "work", "service", "users", "heavy", "span", OWN_TIMES],
};

/// Defines a topic's settings struct from the given fields plus the shared traffic settings.
/// `traffic(…)` sets the traffic defaults.
#[macro_export]
macro_rules! settings {
    (
        $vis:vis struct $name:ident { $($own:tt)* }
        traffic(rate: $rate:literal, service_time: $service_time:literal, users: $users:literal)
    ) => {
        ::explainer::settings! {
            $vis struct $name {
                $($own)*
                /// How many new requests arrive each second, on average. Also called queries per
                /// second (QPS).
                #[setting("rate", "Requests per second",
                    ::explainer::Kind::log(1, 10_000).measuring(::explainer::Measure::PerSecond))]
                rate: u64 = $rate,
                /// How the requests are spread over time.
                #[setting("arrivals", "Pattern of arrivals")]
                pattern: $crate::Pattern = $crate::Pattern::Poisson,
                /// How long a server works on one request on average, in ms.
                #[setting("work", "Service time", ::explainer::Kind::log(1, 5_000))]
                service_time: ::explainer::Millis = $service_time,
                /// How the time needed to serve a request varies from one request to the next.
                #[setting("service", "Distribution of service times")]
                distribution: $crate::Distribution = $crate::Distribution::Exponential,
                /// How many users the requests come from.
                #[setting("users", "Users", ::explainer::Kind::log(1, 1_000))]
                users: usize = $users,
                /// Makes user 1 a heavy user who sends this percentage of all requests. The
                /// remaining requests are spread over all users, including user 1.
                #[setting("heavy", "Traffic from one heavy user", ::explainer::Kind::linear(0, 95))]
                heavy_user_share: ::explainer::Percent = 0,
                /// How many seconds the run goes on after your last action. Runs with very many
                /// requests are shorter.
                #[setting("span", "Length of the run", ::explainer::Kind::log(5, 600))]
                run_length: ::explainer::Seconds = 20,
            }
        }
        impl $crate::HasTraffic for $name {
            fn traffic(&self) -> $crate::Traffic {
                $crate::Traffic {
                    rate: self.rate,
                    pattern: self.pattern,
                    service_time: self.service_time,
                    distribution: self.distribution,
                    users: self.users,
                    heavy_user_share: self.heavy_user_share,
                    run_length: self.run_length,
                }
            }
        }
    };
}

/// The traffic settings that `flow::settings!` adds to every topic's settings.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Traffic {
    /// The mean number of new requests per second.
    pub rate: u64,
    pub pattern: Pattern,
    /// The mean service time.
    pub service_time: Millis,
    pub distribution: Distribution,
    pub users: usize,
    pub heavy_user_share: Percent,
    /// How long the run goes on after the last action.
    pub run_length: Seconds,
}

pub trait HasTraffic {
    fn traffic(&self) -> Traffic;
}

/// The approximate limit on simulated requests, applied separately before and after a run's last
/// action.
pub const MOST_REQUESTS: usize = 80_000;
pub const MAX_DURATION: Micros = 600 * SECOND;

impl Traffic {
    /// The latest simulation time at which a user action is allowed.
    pub fn latest(&self) -> Micros {
        MAX_DURATION.min(MOST_REQUESTS as Micros / self.rate * SECOND)
    }
}

impl Pattern {
    /// The arrival rate at time `at`, as a multiple of `Traffic::rate`.
    pub(crate) fn intensity(self, at: Micros) -> f64 {
        match self {
            Pattern::Bursts if (500 * MS..SECOND).contains(&(at % (4 * SECOND))) => {
                self.peak_intensity()
            }
            Pattern::Bursts => 0.0,
            Pattern::Spike if (4 * SECOND..6 * SECOND).contains(&at) => self.peak_intensity(),
            Pattern::Daily => {
                1.0 - 0.8 * libm::cos(std::f64::consts::TAU * at as f64 / (24 * SECOND) as f64)
            }
            Pattern::Spike | Pattern::Poisson | Pattern::Steady | Pattern::Manual => 1.0,
        }
    }

    /// The highest value of `intensity`.
    pub(crate) fn peak_intensity(self) -> f64 {
        match self {
            Pattern::Bursts => 8.0,
            Pattern::Spike => 4.0,
            Pattern::Daily => 1.8,
            Pattern::Poisson | Pattern::Steady | Pattern::Manual => 1.0,
        }
    }
}

/// The standard deviation of the logarithm of long-tailed service times.
pub const TAIL_SIGMA: f64 = 1.4;

impl Distribution {
    /// The variance of the service time, divided by the square of its mean.
    pub(crate) fn variability(self) -> f64 {
        match self {
            Distribution::Exponential => 1.0,
            Distribution::Constant => 0.0,
            Distribution::LongTail => libm::exp(TAIL_SIGMA * TAIL_SIGMA) - 1.0,
            // One request of size 20 and nine of size 1 have a mean of 2.9 and a mean square of
            // 40.9.
            Distribution::Bimodal => 40.9 / (2.9 * 2.9) - 1.0,
        }
    }

    /// The distribution's letter in Kendall's notation, such as the D in M/D/1.
    pub(crate) fn kendall_letter(self) -> char {
        match self {
            Distribution::Exponential => 'M',
            Distribution::Constant => 'D',
            Distribution::LongTail | Distribution::Bimodal => 'G',
        }
    }
}
