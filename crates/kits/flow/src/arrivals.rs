//! Generates requests with their arrival times, users and service times.

use crate::Request;
use crate::traffic::{Distribution, Pattern, TAIL_SIGMA, Traffic};
use sim::random::{Stream, stream};
use sim::time::ms;
use sim::{Micros, SECOND};
use std::rc::Rc;

/// Imported requests as `(arrival time in ms, user)`, sorted by time.
pub type ImportedArrivals = Rc<Vec<(u32, u16)>>;

#[derive(Clone, Hash)]
pub struct Arrivals {
    pub traffic: Traffic,
    /// The reader's own requests. If there are any, they replace the generated ones.
    pub own: ImportedArrivals,
    /// The arrival time of the next request.
    pub next: Micros,
    /// The number of scheduled arrivals so far, excluding requests sent manually.
    taken: usize,
    /// The total number of requests so far, including requests sent manually.
    count: u32,
    gaps: Stream,
    users: Stream,
    work: Stream,
}

impl Arrivals {
    pub fn new(traffic: Traffic, own: ImportedArrivals, seed: u64) -> Arrivals {
        let mut arrivals = Arrivals {
            traffic,
            own,
            next: 0,
            taken: 0,
            count: 0,
            gaps: stream(seed, "gaps"),
            users: stream(seed, "users"),
            work: stream(seed, "work"),
        };
        arrivals.plan_next();
        arrivals
    }

    fn plan_next(&mut self) {
        if !self.own.is_empty() {
            self.next =
                self.own.get(self.taken).map_or(Micros::MAX, |&(at_ms, _)| ms(at_ms.into()));
            return;
        }
        match self.traffic.pattern {
            // Each request comes in the middle of its interval.
            Pattern::Steady => {
                self.next = (2 * self.taken as Micros + 1) * SECOND / (2 * self.traffic.rate)
            }
            Pattern::Manual => self.next = Micros::MAX,
            Pattern::Poisson | Pattern::Bursts | Pattern::Spike | Pattern::Daily => {
                self.plan_random_arrival()
            }
        }
    }

    /// Lewis–Shedler thinning: generates arrivals at the peak rate, and keeps each with probability
    /// current rate / peak rate.
    fn plan_random_arrival(&mut self) {
        let peak = self.traffic.pattern.peak_intensity();
        let peak_rate = self.traffic.rate as f64 * peak;
        loop {
            // An exponentially distributed gap, rounded to microseconds.
            self.next += (0.5 - libm::log(self.gaps.unit()) * SECOND as f64 / peak_rate) as Micros;
            if self.gaps.unit() * peak <= self.traffic.pattern.intensity(self.next) {
                return;
            }
        }
    }

    /// Returns the request that arrives at `self.next`, and schedules the following arrival.
    pub fn take(&mut self) -> Request {
        let user = self.own.get(self.taken).map(|&(_, user)| user);
        let request = self.request(self.next, user);
        self.taken += 1;
        self.plan_next();
        request
    }

    /// Creates a request. If `user` is `None`, picks a random user.
    pub fn request(&mut self, at: Micros, user: Option<u16>) -> Request {
        let is_heavy = u64::from(self.users.below(100)) < self.traffic.heavy_user_share.0;
        let candidates = if is_heavy { 1 } else { self.traffic.users as u32 };
        let random_user = self.users.below(candidates) as u16;
        let work = self.draw_service_time().max(1);
        self.count += 1;
        Request {
            id: self.count,
            user: user.unwrap_or(random_user),
            born: at,
            work,
            ..Request::default()
        }
    }

    fn draw_service_time(&mut self) -> Micros {
        let mean = self.traffic.service_time.micros();
        match self.traffic.distribution {
            Distribution::Exponential => self.work.exponential(mean),
            Distribution::Constant => mean,
            Distribution::LongTail => {
                // Log-normal. Subtracting half of the variance keeps the mean.
                let (normal, _) = self.work.normal_pair(libm::log);
                (mean as f64 * libm::exp(TAIL_SIGMA * (normal - TAIL_SIGMA / 2.0))) as Micros
            }
            Distribution::Bimodal => {
                // One request of size 20 and nine of size 1 have a mean size of 2.9.
                let size = if self.work.below(10) == 0 { 20 } else { 1 };
                mean * size * 10 / 29
            }
        }
    }
}
