//! The algorithms. They know no picture, and no time but the numbers that they are given.

mod client;
mod lookup;
mod shards;
mod trie;

pub use client::{Arrival, Client, Request};
pub use lookup::{Lookup, SHORTEST_WITH_TYPO, Suggestion, Typos};
pub use shards::{Contents, Shards, Split};
pub use trie::{Design, Node, ROOT, Trie};

/// A text that people search for, and its weight in the ranking.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    pub text: String,
    pub count: u64,
}

/// A text as the trie stores it: in lower case, with single spaces. A space at the end stays,
/// because it ends a word.
pub fn normalised(text: &str) -> String {
    let mut result = String::new();
    for letter in text.chars() {
        if !letter.is_whitespace() {
            result.extend(letter.to_lowercase());
        } else if !result.is_empty() && !result.ends_with(' ') {
            result.push(' ');
        }
    }
    result
}

/// One day of an exponential moving average: the score keeps a percentage of itself, and gains the
/// day's searches.
pub fn next_score(score: u64, kept_percent: u64, searches: u64) -> u64 {
    (score.saturating_mul(kept_percent) / 100).saturating_add(searches)
}
