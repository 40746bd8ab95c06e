//! Rendezvous hashing (highest random weight): each server has a score for the key, and the server
//! with the highest score owns the key.
//!
//! A score depends only on the server and the key. So when a server joins or leaves, the only keys
//! that move are those for which it has the highest score.
//!
//! Thaler and Ravishankar 1998, "Using Name-Based Mappings to Increase Hit Rates".

use super::method::Server;
use hashes::functions::murmur3_x86_32;
use std::cmp::Ordering;

/// The score of `node` for `key` as PyPI clandestined 1.1.0 computes it: MurmurHash3_x86_32 of
/// `node-key`.
pub fn rendezvous_score(node: &str, key: &[u8], seed: u32) -> u32 {
    let mut text = Vec::with_capacity(node.len() + 1 + key.len());
    text.extend_from_slice(node.as_bytes());
    text.push(b'-');
    text.extend_from_slice(key);
    murmur3_x86_32(&text, seed)
}

/// The score of a server of weight `weight`: −w / ln(h), where h is (the plain score + 0.5) / 2^32,
/// which is between 0 and 1. Shares come out in proportion to the weights.
///
/// Schindelhauer and Schomaker 2005, "Weighted Distributed Hash Tables" (logarithmic method); in
/// this form by Resch (2015). The logarithm comes from `libm`, because native and wasm logarithms
/// differ in the last bits.
pub fn weighted_rendezvous_score(node: &str, key: &[u8], seed: u32, weight: u32) -> f64 {
    weigh(rendezvous_score(node, key, seed), weight)
}

fn weigh(score: u32, weight: u32) -> f64 {
    const TWO_TO_THE_32: f64 = 4_294_967_296.0;
    let fraction = (f64::from(score) + 0.5) / TWO_TO_THE_32;
    f64::from(weight) / -libm::log(fraction)
}

/// The servers that compete for each key, with their names prepared for hashing.
#[derive(Clone, Debug)]
pub(super) struct RendezvousHasher {
    seed: u32,
    is_weighted: bool,
    /// In ascending order of their servers.
    nodes: Vec<Node>,
}

/// Ranks servers by their rendezvous scores, for one key after another. It reuses its buffers,
/// because an allocation takes longer than a score.
pub struct Ranker<'a> {
    hasher: &'a RendezvousHasher,
    /// The `name-key` that is being hashed.
    text: Vec<u8>,
    /// The best nodes so far, the highest score first.
    ranking: Vec<Scored<'a>>,
}

#[derive(Clone, Debug)]
struct Node {
    /// The server's name with a hyphen after it, because a score is the hash of `name-key`.
    prefix: Vec<u8>,
    server: u32,
    weight: u32,
}

impl Node {
    fn name(&self) -> &[u8] {
        &self.prefix[..self.prefix.len() - 1]
    }
}

/// A node with its score for one key.
#[derive(Clone, Copy)]
struct Scored<'a> {
    /// A weighted score is a float and is kept as its bits, which sort in the same order for
    /// positive numbers.
    score: u64,
    node: &'a Node,
}

impl Scored<'_> {
    /// The higher score wins. A tie goes to the greater name, then to the earlier server.
    fn beats(self, other: Scored) -> bool {
        let order = self
            .score
            .cmp(&other.score)
            .then_with(|| self.node.name().cmp(other.node.name()))
            .then_with(|| other.node.server.cmp(&self.node.server));
        order == Ordering::Greater
    }
}

impl RendezvousHasher {
    /// `servers` are the servers that can get keys, each with its index in the placement.
    pub(super) fn new(
        seed: u32,
        is_weighted: bool,
        servers: &[(u32, &Server)],
    ) -> RendezvousHasher {
        let nodes = servers.iter().map(|&(index, server)| {
            let mut prefix = server.name.clone().into_bytes();
            prefix.push(b'-');
            Node { prefix, server: index, weight: server.weight }
        });
        RendezvousHasher { seed, is_weighted, nodes: nodes.collect() }
    }

    /// How many servers get a score in each lookup.
    pub(super) fn server_count(&self) -> usize {
        self.nodes.len()
    }

    /// A hash of the key alone, used only to position the key in the drawing.
    pub(super) fn key_hash(&self, key: &[u8]) -> u32 {
        murmur3_x86_32(key, self.seed)
    }

    pub(super) fn ranker(&self) -> Ranker<'_> {
        Ranker { hasher: self, text: Vec::new(), ranking: Vec::new() }
    }

    fn node_of(&self, server: u32) -> Option<&Node> {
        // Nodes are in the places of their servers, unless a server with the weight 0 is left out.
        match self.nodes.get(server as usize) {
            Some(node) if node.server == server => Some(node),
            _ => self.nodes.iter().find(|node| node.server == server),
        }
    }

    /// The expected share of keys for each of the first `servers` servers.
    pub(super) fn shares(&self, servers: usize) -> Vec<f64> {
        let weight_of = |node: &Node| if self.is_weighted { u64::from(node.weight) } else { 1 };
        let total_weight: u64 = self.nodes.iter().map(weight_of).sum();

        let mut shares = vec![0.0; servers];
        for node in &self.nodes {
            if let Some(share) = shares.get_mut(node.server as usize) {
                *share = weight_of(node) as f64 / total_weight as f64;
            }
        }
        shares
    }
}

impl<'a> Ranker<'a> {
    /// Appends the `n` servers with the highest scores for the key to `out`, the highest first.
    pub fn best(&mut self, key: &[u8], n: usize, out: &mut Vec<u32>) {
        for node in &self.hasher.nodes {
            self.rank(node, key, n);
        }
        self.move_ranking_to(out);
    }

    /// Like [`best`](Ranker::best), after `newcomers` have joined. `earlier_best` are the key's
    /// best servers from before, the highest first, and all of them must still be there. No score
    /// has changed, so only these and the newcomers can be the best now.
    pub fn best_after_join(
        &mut self,
        key: &[u8],
        earlier_best: &[u32],
        newcomers: &[u32],
        out: &mut Vec<u32>,
    ) {
        let Some(&weakest) = earlier_best.last() else { return };
        if !self.is_beaten(key, weakest, newcomers) {
            return out.extend_from_slice(earlier_best);
        }
        for &server in earlier_best.iter().chain(newcomers) {
            if let Some(node) = self.hasher.node_of(server) {
                self.rank(node, key, earlier_best.len());
            }
        }
        self.move_ranking_to(out);
    }

    /// Whether one of the rivals has a higher score for the key than `server`.
    fn is_beaten(&mut self, key: &[u8], server: u32, rivals: &[u32]) -> bool {
        for &rival in rivals {
            if let Some(rival) = self.hasher.node_of(rival)
                && let Some(node) = self.hasher.node_of(server)
                && self.score(rival, key).beats(self.score(node, key))
            {
                return true;
            }
        }
        false
    }

    fn score(&mut self, node: &'a Node, key: &[u8]) -> Scored<'a> {
        self.text.clear();
        self.text.extend_from_slice(&node.prefix);
        self.text.extend_from_slice(key);

        let hash = murmur3_x86_32(&self.text, self.hasher.seed);
        let is_weighted = self.hasher.is_weighted;
        let score = if is_weighted { weigh(hash, node.weight).to_bits() } else { u64::from(hash) };
        Scored { score, node }
    }

    /// Enters a node into the ranking, if it is among the best `n` so far.
    fn rank(&mut self, node: &'a Node, key: &[u8], n: usize) {
        let candidate = self.score(node, key);
        // Most candidates lose to the last in the ranking, so the search starts there.
        let mut place = self.ranking.len();
        while place > 0 && candidate.beats(self.ranking[place - 1]) {
            place -= 1;
        }
        if place < n {
            self.ranking.insert(place, candidate);
            self.ranking.truncate(n);
        }
    }

    fn move_ranking_to(&mut self, out: &mut Vec<u32>) {
        out.extend(self.ranking.drain(..).map(|ranked| ranked.node.server));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scored(score: u64, node: &Node) -> Scored<'_> {
        Scored { score, node }
    }

    #[test]
    fn ties_go_to_the_greater_name_then_the_earlier_server() {
        let node = |name: &str, server| Node {
            prefix: format!("{name}-").into_bytes(),
            server,
            weight: 100,
        };
        let a = node("a", 0);
        let b = node("b", 1);
        assert!(scored(7, &b).beats(scored(7, &a)));
        assert!(scored(8, &a).beats(scored(7, &b)));
        assert!(scored(7, &node("a", 0)).beats(scored(7, &node("a", 1))));
        // The greater name wins a tie. "a-b" is greater than "a", though their prefixes "a-b-" and
        // "a-" begin alike.
        assert!(scored(7, &node("a-b", 1)).beats(scored(7, &a)));
    }

    #[test]
    fn weighted_scores_are_positive_and_finite() {
        for score in [0, 1, u32::MAX - 1, u32::MAX] {
            let weighed = weigh(score, 100);
            assert!(weighed.is_finite() && weighed > 0.0);
        }
        assert_eq!(weigh(5, 0), 0.0);
    }
}
