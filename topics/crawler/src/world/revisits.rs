//! A month in the life of three pages that change at random.

use crate::model::freshness::{History, share_out};
use crate::settings::{Revisit, Settings};
use sim::random::stream;
use sim::{Micros, SECOND};

/// How long a month plays.
pub const MONTH: Micros = 5 * SECOND;
/// The mean number of changes in a month, for a page of each host.
pub const CHANGES: [u64; 3] = [48, 8, 4];

#[derive(Clone, Hash)]
pub struct Revisits(pub Vec<History>);

impl Revisits {
    pub fn new(settings: &Settings, seed: u64) -> Revisits {
        let mut random = stream(seed, "changes");
        let weights =
            CHANGES.map(|changes| if settings.revisit == Revisit::Equal { 1 } else { changes });
        let pages = CHANGES.into_iter().zip(share_out(settings.visits.into(), weights)).map(
            |(changes, visits)| {
                let moments = std::iter::successors(Some(0), |at| {
                    Some(at + random.exponential(MONTH / changes))
                });
                History {
                    changes: moments.skip(1).take_while(|at| *at < MONTH).collect(),
                    visits: (0..visits).map(|visit| visit * MONTH / visits).collect(),
                }
            },
        );
        Revisits(pages.collect())
    }

    /// The share of the month for which a copy is fresh, as the mean of the pages.
    pub fn freshness(&self) -> f64 {
        self.0.iter().map(|page| page.fresh_share(MONTH)).sum::<f64>() / self.0.len() as f64
    }
}
