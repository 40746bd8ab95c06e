//! A step with a timeout and perhaps retries, such as `db 1..900 ms, timeout 100 ms, 2 retries`. An
//! attempt either succeeds within the timeout, or is followed by a backoff and the next attempt.
//! All times are in ns.

use super::path::Distribution;
use super::show::time;

#[derive(Clone, Debug, PartialEq)]
pub struct Attempts {
    /// The time of one attempt without a timeout.
    pub each: Distribution,
    pub timeout: f64,
    /// The wait before each retry.
    pub backoffs: Vec<f64>,
    /// The share of attempts that succeed.
    pub success: f64,
}

impl Attempts {
    pub fn new(each: Distribution, timeout: f64, backoffs: Vec<f64>) -> Attempts {
        // Binary search for the quantile of one attempt at which it reaches the timeout.
        let mut success = 0.0;
        let mut step = 0.5;
        for _ in 0..50 {
            if each.at(success + step) <= timeout {
                success += step;
            }
            step /= 2.0;
        }
        Attempts { each, timeout, backoffs, success }
    }

    /// The worst case, in which every attempt times out.
    pub fn all_failing(timeout: f64, backoffs: Vec<f64>) -> Attempts {
        Attempts { each: Distribution::Fixed(timeout), timeout, backoffs, success: 0.0 }
    }

    /// The `p` quantile of the whole step. Attempts are independent, and a step with more of them
    /// always takes longer.
    pub fn at(&self, mut p: f64) -> f64 {
        let mut waited = 0.0;
        for backoff in &self.backoffs {
            if p < self.success {
                break;
            }

            // This attempt times out. Rescale `p` to a quantile among the runs that get this far.
            p = (p - self.success) / (1.0 - self.success);
            waited += self.timeout + backoff;
        }
        waited + self.each.at(p).min(self.timeout)
    }

    /// The start and the length of each attempt in a run that took this long.
    pub fn within(&self, took: f64) -> Vec<(f64, f64)> {
        let mut start = 0.0;
        let mut attempts = Vec::new();
        for backoff in self.backoffs.iter().chain(&[0.0]) {
            if start < took {
                attempts.push((start, self.timeout.min(took - start)));
            }
            start += self.timeout + backoff;
        }
        attempts
    }

    /// The same attempts, with every time multiplied by `factor`.
    pub fn scaled(&self, factor: f64) -> Attempts {
        let backoffs = self.backoffs.iter().map(|ns| ns * factor).collect();
        Attempts {
            each: self.each.scaled(factor),
            timeout: self.timeout * factor,
            backoffs,
            success: self.success,
        }
    }

    /// A description for the user, such as “3 attempts of 1 s + 2 s of backoff”.
    pub fn words(&self) -> String {
        let timeout = time(self.timeout);
        let count = self.backoffs.len() + 1;
        let waits: f64 = self.backoffs.iter().sum();
        match (count, self.success > 0.0) {
            (1, true) => format!("capped by a timeout of {timeout}"),
            (1, false) => format!("times out after {timeout}"),
            (_, true) => format!(
                "{} if all {count} attempts time out",
                time(waits + count as f64 * self.timeout)
            ),
            (_, false) if waits == 0.0 => format!("{count} attempts of {timeout}"),
            (_, false) => format!("{count} attempts of {timeout} + {} of backoff", time(waits)),
        }
    }
}
