//! Search: words, terms, posting lists, queries, scores and vectors. It knows no clock and no
//! picture.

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
