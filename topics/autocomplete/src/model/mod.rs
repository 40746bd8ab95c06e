//! Autocomplete: find the k most popular queries that begin with a text, within one keystroke.
//!
//! A scan reads every query. A [`Trie`] stores queries by their letters, so a lookup follows the
//! text from the root and only reads the subtree that it reaches. If each node also keeps a list of
//! its top k, not even that is read. The lists are built bottom-up, which works because a node's
//! best queries are all among its own query and its children's best.
//!
//! [`Shards`] spreads the queries over several servers, [`Client`] is the browser that debounces
//! its requests, and [`next_score`] lets old searches fade.
//!
//! The invariant: with or without lists, compression or shards, the suggestions equal what a plain
//! scan finds. They rank by fewest typos, then by count, then by code points.
//!
//! Unlike in a product, only the start of a query matches, accents are not folded, and nothing is
//! personalised or filtered.

mod client;
mod lookup;
mod shards;
mod trie;

pub use client::{Arrival, Client, Request};
pub use lookup::{Lookup, MIN_LENGTH_WITH_TYPO, Suggestion, Typos};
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
pub fn normalise(text: &str) -> String {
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
