//! Queries that are spread over several tries, and the shards that a prefix has to ask.

use super::{Design, Query, ROOT, Suggestion, Trie, Typos};
use std::collections::VecDeque;
use std::ops::Range;

explainer::choice! {
    pub enum Split {
        Letters = ("letters", "Equally many first letters"),
        Traffic = ("traffic", "Ranges of equal traffic"),
        Hash = ("hash", "Hash of the whole query"),
        Prefix = ("prefix", "Hash of each prefix"),
    }
}

const ALPHABET: u32 = 26;

#[derive(Debug)]
pub enum Contents {
    /// Each shard has a trie of its own queries.
    Tries(Vec<Trie>),
    /// Each shard has the ready lists of some nodes of one uncompressed trie, the shortest prefixes
    /// first.
    Lists { whole: Trie, nodes_by_shard: Vec<Vec<u32>> },
}

#[derive(Debug)]
pub struct Shards {
    pub contents: Contents,
    pub count: usize,
    /// Where the range of each shard but the first begins. `None` for shards by hash.
    pub bounds: Option<Vec<String>>,
}

/// A query that is typed to its end sends a request for each letter.
fn keystrokes(query: &Query) -> u64 {
    query.count.saturating_mul(query.text.chars().count() as u64)
}

/// Cuts the sorted queries into ranges with about equally many keystrokes. Returns where each
/// range but the first begins.
fn bounds_by_traffic(queries: &[Query], shards: u32) -> Vec<String> {
    let total: u64 = queries.iter().map(keystrokes).sum();
    let mut bounds = Vec::new();
    let mut passed = 0;
    for (query, next) in queries.iter().zip(queries.iter().skip(1)) {
        passed += keystrokes(query);
        let filled = bounds.len() as u64 + 1;
        if filled < shards.into() && passed >= total / u64::from(shards) * filled {
            // The bound is the shortest prefix that separates the two queries.
            let common =
                query.text.chars().zip(next.text.chars()).take_while(|(a, b)| a == b).count();
            bounds.push(next.text.chars().take(common + 1).collect());
        }
    }
    bounds
}

fn shard_by_hash(text: &str, shards: usize) -> usize {
    sim::random::stream(0, text).below(shards as u32) as usize
}

impl Shards {
    fn by_prefix(whole: &Trie, count: usize) -> Shards {
        let whole = Trie::new(
            whole.queries(),
            Design { has_lists: true, is_compressed: false, ..whole.design },
        );
        let mut nodes_by_shard = vec![Vec::new(); count];
        let mut waiting: VecDeque<_> = whole.children(ROOT).collect();
        while let Some(node) = waiting.pop_front() {
            nodes_by_shard[shard_by_hash(whole.prefix(node), count)].push(node);
            waiting.extend(whole.children(node));
        }
        Shards { contents: Contents::Lists { whole, nodes_by_shard }, count, bounds: None }
    }

    pub fn is_by_prefix(&self) -> bool {
        matches!(self.contents, Contents::Lists { .. })
    }

    pub fn new(whole: &Trie, shards: u32, split: Split) -> Shards {
        let shards: u32 = shards.clamp(1, ALPHABET);
        let design: Design = whole.design;
        let first_letter =
            |shard: u32| char::from(b'a' + (shard * ALPHABET).div_ceil(shards) as u8).to_string();
        let bounds = match split {
            Split::Letters => Some((1..shards).map(first_letter).collect()),
            Split::Traffic => Some(bounds_by_traffic(whole.queries(), shards)),
            Split::Hash => None,
            Split::Prefix => return Shards::by_prefix(whole, shards as usize),
        };

        let mut parts = vec![Vec::new(); shards as usize];
        for query in whole.queries() {
            let owner = match &bounds {
                Some(bounds) => bounds.partition_point(|bound| *bound <= query.text),
                None => shard_by_hash(&query.text, parts.len()),
            };
            parts[owner].push(query.clone());
        }
        let tries = parts.iter().map(|part| Trie::new(part, design)).collect();
        Shards { contents: Contents::Tries(tries), count: parts.len(), bounds }
    }

    /// The shards that may hold a suggestion for this prefix.
    pub fn asked(&self, prefix: &str) -> Range<usize> {
        if prefix.is_empty() {
            return 0..0;
        }
        if let Some(bounds) = &self.bounds {
            // A bound that begins with the prefix cuts through the prefix's queries.
            let first = bounds.partition_point(|bound| bound.as_str() <= prefix);
            let cuts =
                bounds.iter().skip(first).take_while(|bound| bound.starts_with(prefix)).count();
            return first..first + 1 + cuts;
        }
        if self.is_by_prefix() {
            let shard = shard_by_hash(prefix, self.count);
            return shard..shard + 1;
        }
        // The hash of a whole query says nothing about its prefixes.
        0..self.count
    }

    /// Merges the answers of the shards that are asked.
    pub fn suggestions(&self, prefix: &str) -> Vec<Suggestion> {
        let tries = match &self.contents {
            Contents::Tries(tries) => &tries[self.asked(prefix)],
            Contents::Lists { whole, nodes_by_shard } => {
                let mut nodes = nodes_by_shard[self.asked(prefix)].iter().flatten();
                let list = nodes
                    .find(|node| whole.prefix(**node) == prefix)
                    .map_or(&[][..], |node| whole.list(*node));
                let suggest = |query: &u32| Suggestion {
                    text: whole.text(*query).into(),
                    count: whole.count(*query),
                    typos: 0,
                };
                return list.iter().map(suggest).collect();
            }
        };

        let mut best = Vec::new();
        for trie in tries {
            best.extend(trie.lookup(prefix, Typos::default()).suggestions);
            Suggestion::keep_best(&mut best, trie.design.top);
        }
        best
    }

    /// How many keystrokes reach each shard, if every search for these queries is typed to its end.
    pub fn requests(&self, queries: &[Query]) -> Vec<f64> {
        let mut requests = vec![0.0; self.count];
        for query in queries {
            for (at, letter) in query.text.char_indices() {
                for shard in self.asked(&query.text[..at + letter.len_utf8()]) {
                    requests[shard] += query.count as f64;
                }
            }
        }
        requests
    }

    /// The `requests` of each shard, as a share of all keystrokes.
    pub fn loads(&self, queries: &[Query]) -> Vec<f64> {
        let total: f64 = queries.iter().map(|query| keystrokes(query) as f64).sum();
        self.requests(queries).iter().map(|requests| requests / total.max(1.0)).collect()
    }
}
