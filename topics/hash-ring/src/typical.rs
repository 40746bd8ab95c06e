//! How uneven rings with the run's settings usually are. The run's own ring is only one sample.
//!
//! This builds many rings with other server names or random tokens, and takes percentiles of their
//! *peaks*. A peak is the fullest server's amount as a multiple of the mean.

use crate::amounts::ratio_text;
use crate::model::{Placement, cassandra_tokens_for};
use crate::settings::KeyPlacement;
use crate::start::placement_method;
use crate::world::World;
use sim::{order, quantile, random};

/// Rings are sampled until they have this many points together, within the following limits.
const SAMPLED_POINTS: usize = 60_000;
const FEWEST_RINGS: usize = 20;
const MOST_RINGS: usize = 200;
/// Larger rings take too long to sample.
const MOST_POINTS: usize = 16_384;
/// With fewer keys, a server's count is not normally distributed around its share.
const FEWEST_KEYS_EACH: usize = 15;

/// The fullest server's amount as a multiple of the mean: its 10th, 50th and 90th percentile over
/// many rings.
#[derive(Clone, Copy)]
pub struct TypicalPeak {
    pub low: f64,
    pub median: f64,
    pub high: f64,
}

impl TypicalPeak {
    pub fn range_text(self) -> String {
        format!("{}–{}×", ratio_text(self.low), ratio_text(self.high))
    }
}

/// A server's name in another sample, such as `cache-1-482`. Each server gets another suffix,
/// because with the same suffix, CRC-32 would shift all points alike.
pub fn sample_name(name: &str, seed: u64) -> String {
    format!("{name}-{}", 100 + random::stream(seed, name).below(900))
}

impl World {
    /// `None` unless chance alone decides the shares, and the ring is small enough to sample.
    pub fn typical_peak(&self) -> Option<TypicalPeak> {
        if !self.can_sample_rings() {
            return None;
        }

        // Sampling is slow, so the result is cached for as long as the servers are the same.
        let members: Vec<_> =
            self.up().map(|(id, server)| (id, server.weight, server.rack)).collect();
        let digest = sim::digest(&(members, self.unreplicated()));
        if let Some((cached_digest, typical)) = self.setup.typical_peak.get()
            && cached_digest == digest
        {
            return Some(typical);
        }

        let points = self.placement.points().len();
        let rings = (SAMPLED_POINTS / points).clamp(FEWEST_RINGS, MOST_RINGS) as u64;
        let peaks: Vec<f64> = (0..rings).map(|seed| self.sampled_peak(seed)).collect();
        let peaks = order::sorted_floats(&peaks);

        let percentile = |share| quantile::upper(&peaks, share);
        let typical =
            TypicalPeak { low: percentile(0.1)?, median: percentile(0.5)?, high: percentile(0.9)? };
        self.setup.typical_peak.set(Some((digest, typical)));
        Some(typical)
    }

    fn can_sample_rings(&self) -> bool {
        let has_random_points = self.settings().placement != KeyPlacement::Cassandra
            || self.up().all(|(_, server)| server.token_origin.is_random());
        // Otherwise every server has every key.
        let shares_can_differ = self.live.len() > self.replication_factor();
        let has_enough_keys = self.unreplicated() >= (FEWEST_KEYS_EACH * self.live.len()) as u64;
        let is_about_shares = !self.counts_requests() && self.lost_amount() == 0;
        let is_small_ring = (1..=MOST_POINTS).contains(&self.placement.points().len());
        has_random_points
            && shares_can_differ
            && has_enough_keys
            && is_about_shares
            && is_small_ring
    }

    /// The peak of a ring like the run's, but with the names and tokens that `seed` gives.
    fn sampled_peak(&self, seed: u64) -> f64 {
        let settings = self.settings();
        let (method, mut servers) =
            placement_method(settings, &self.servers, &self.live, &self.slots);
        for (index, server) in servers.iter_mut().enumerate() {
            server.name = sample_name(&settings.plain_server_name(index), seed);
            server.tokens = cassandra_tokens_for(&server.name, server.tokens.len() as u32, seed);
        }
        let shares = self.replicated_shares(&Placement::build(&method, &servers));

        // Keys are not placed one by one. A server's number of keys is binomial, so its share of
        // the keys is its share of the ring plus nearly normal noise.
        let mut noise = random::stream(seed, "sampled keys");
        let mut amounts = Vec::new();
        for (share, server) in shares.iter().zip(&servers) {
            let variance = share * (1.0 - share).max(0.0) / self.unreplicated() as f64;
            let (standard_normal, _) = noise.normal_pair(libm::log);
            let share_of_keys = (share + variance.sqrt() * standard_normal).max(0.0);
            amounts.push(share_of_keys / f64::from(server.weight.max(1)));
        }

        let largest = amounts.iter().copied().fold(0.0, f64::max);
        largest * amounts.len() as f64 / amounts.iter().sum::<f64>()
    }

    /// The share of the ring of which each server has a replica.
    fn replicated_shares(&self, ring: &Placement) -> Vec<f64> {
        let copies = self.replication_factor();
        if copies == 1 {
            return ring.shares(self.live.len());
        }
        // Each arc counts for all servers that get a replica of its keys.
        let mut shares = vec![0.0; self.live.len()];
        let mut previous = ring.points().last().map_or(0, |point| point.position);
        for point in ring.points() {
            let arc = point.position.wrapping_sub(previous) as f64 / u64::MAX as f64;
            previous = point.position;
            self.racks.walk(ring.points(), point.position, copies, |_, server, gets_replica| {
                if gets_replica && let Some(share) = shares.get_mut(server as usize) {
                    *share += arc;
                }
            });
        }
        shares
    }
}
