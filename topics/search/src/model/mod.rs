//! Full-text search: finding the best documents for a query without reading the documents.
//!
//! A [`Tokenizer`] turns text into *terms*. A [`Segment`] is an inverted index, which has for each
//! term a *posting list*: the documents that contain it, with the positions. A [`Query`] reads only
//! the lists of its own terms. Every list is sorted by document, so cursors can intersect and unite
//! the lists in one forward pass. [`search`] ranks the matches by BM25, in which rare terms count
//! most. Skip pointers and pruning save reads, and never change the best results.
//!
//! [`VectorIndex`] searches by meaning instead: it finds the points that are nearest to a query.
//!
//! Terms, queries and scores follow SQLite's FTS5, with one field per document and without NEAR.
//! Skip pointers, pruning, segments and shards are textbook versions, and lists are not compressed.

mod characters;
mod cursor;
mod porter;
mod query;
mod search;
mod segment;
mod tokens;
mod vectors;

pub use cursor::Read;
pub use query::{Expression, Query, Word};
pub use search::{Counts, Hit, Options, Outcome, SATURATION, Weighting, best, search};
pub use segment::{Posting, Segment};
pub use tokens::{Token, Tokenizer};
pub use vectors::{Neighbours, Probes, Vector, VectorIndex};
