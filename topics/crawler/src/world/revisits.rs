//! The state of the picture of recrawling: one month of three pages that change at random, and that
//! the crawler visits at even intervals.

use crate::model::freshness::{History, share_out};
use crate::settings::{Revisit, Settings};
use sim::random::stream;
use sim::{Micros, SECOND};

/// How long a month plays.
pub const MONTH: Micros = 5 * SECOND;
/// The mean number of changes in a month, for a page of each host.
pub const CHANGES: [u64; 3] = [48, 8, 4];

#[derive(Clone, Hash)]
pub struct Revisits {
    pub histories: Vec<History>,
}

impl Revisits {
    pub fn new(settings: &Settings, seed: u64) -> Revisits {
        let mut random = stream(seed, "changes");
        let weights =
            CHANGES.map(|changes| if settings.revisit == Revisit::Equal { 1 } else { changes });
        let visits_of_pages = share_out(settings.visits.into(), weights);

        let mut histories = Vec::new();
        for (mean_changes, visits) in CHANGES.into_iter().zip(visits_of_pages) {
            // A Poisson process. `successors` draws one gap ahead, which the next page's random
            // numbers depend on.
            let mean_gap = MONTH / mean_changes;
            let moments =
                std::iter::successors(Some(0), |at| Some(at + random.exponential(mean_gap)));
            histories.push(History {
                changes: moments.skip(1).take_while(|at| *at < MONTH).collect(),
                visits: (0..visits).map(|visit| visit * MONTH / visits).collect(),
            });
        }
        Revisits { histories }
    }

    /// The share of the month for which a copy is fresh, as the mean of the pages.
    pub fn freshness(&self) -> f64 {
        let total: f64 = self.histories.iter().map(|page| page.fresh_share(MONTH)).sum();
        total / self.histories.len() as f64
    }
}
