//! How long the stored copy of a changing page is up to date. Moments are in any one unit.

use std::ops::Range;

/// A page's changes and the crawler's visits, each in order.
#[derive(Clone, Hash)]
pub struct History {
    pub changes: Vec<u64>,
    pub visits: Vec<u64>,
}

impl History {
    /// The copy is fresh from each visit to the next change or visit.
    pub fn fresh_spans(&self, until: u64) -> impl Iterator<Item = Range<u64>> {
        // The first of the moments that is later than `after`, but `until` at the latest.
        let next = move |moments: &[u64], after: u64| {
            let index = moments.partition_point(|at| *at <= after);
            moments.get(index).map_or(until, |at| until.min(*at))
        };
        let past_visits = self.visits.iter().filter(move |visit| **visit < until);
        past_visits
            .map(move |&visit| visit..next(&self.changes, visit).min(next(&self.visits, visit)))
    }

    pub fn fresh_share(&self, until: u64) -> f64 {
        let fresh_time: u64 = self.fresh_spans(until).map(|span| span.end - span.start).sum();
        fresh_time as f64 / until.max(1) as f64
    }
}

/// Shares visits out in proportion to weights. The first page gets what rounding leaves over.
pub fn share_out<const N: usize>(visits: u64, weights: [u64; N]) -> [u64; N] {
    let total = weights.iter().sum::<u64>().max(1);
    let mut shares = weights.map(|weight| visits * weight / total);
    let left_over = visits - shares.iter().sum::<u64>();
    if let Some(first) = shares.first_mut() {
        *first += left_over;
    }
    shares
}
