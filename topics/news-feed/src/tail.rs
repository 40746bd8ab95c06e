//! What each threshold would cost on the graph of a run. Posts of accounts up to the threshold of
//! followers are copied, which takes time. Posts of larger accounts are merged, which adds lists to
//! reads.

use crate::model::Graph;
use crate::world::{JOB_TIME, TRAVEL};
use sim::Micros;

/// The numbers of followers of all accounts, in ascending order.
#[derive(Hash)]
pub struct Tail {
    pub followers: Vec<u64>,
}

pub struct Cost {
    /// How many accounts are above the threshold.
    pub merged_accounts: usize,
    /// The mean number of lists that are read for the first page of a feed.
    pub lists: f64,
    /// How long a post of the largest account that is copied takes to reach all timelines.
    pub longest_fan_out: Micros,
}

impl Tail {
    pub fn of(graph: &Graph) -> Tail {
        let followers: Vec<_> =
            (0..graph.users()).map(|account| graph.followers(account).len() as u64).collect();
        Tail { followers: sim::quantile::sorted(&followers) }
    }

    pub fn median(&self) -> u64 {
        sim::quantile::upper(&self.followers, 0.5).unwrap_or(0)
    }

    pub fn cost(&self, threshold: u32, workers: usize) -> Cost {
        let (copied, merged) = self
            .followers
            .split_at(self.followers.partition_point(|followers| *followers <= threshold.into()));
        // Each follower of such an account reads its posts, and so does the account itself.
        let reads: u64 = merged.iter().map(|followers| followers + 1).sum();
        Cost {
            merged_accounts: merged.len(),
            lists: 1.0 + reads as f64 / self.followers.len() as f64,
            longest_fan_out: copied
                .last()
                .map_or(0, |largest| TRAVEL + largest.div_ceil(workers as u64) * JOB_TIME),
        }
    }
}
