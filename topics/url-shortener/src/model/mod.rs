//! A URL shortener and a browser that follows its links. Callers say what time it is, in seconds.
//!
//! A short link compresses nothing: its key names a row in a table that holds the long address.
//! The service therefore has two jobs:
//!
//! - **Hand out each key once.** A [`Scheme`] proposes keys, from a counter, a hash or a random
//!   pool. A [`Guard`] finds out whether a key is taken. Only the database's unique index is safe
//!   when two requests race; with a lookup, or no check, a link can be overwritten.
//! - **Answer clicks cheaply.** A cache spares the database, and a [`Browser`] that remembers a
//!   redirect does not ask at all. Either copy can outlive its link.
//!
//! Unlike a real service, this one holds at most [`Table::MOST_LINKS`] links, fills its cache at
//! once on a miss, does not cache a 404, and counts clicks in memory.

mod address;
pub mod base62;
mod browser;
mod keys;
mod shortener;
mod table;

pub use address::{DOMAIN, read_address};
pub use browser::{Browser, Caching, Redirect};
pub use keys::{Candidate, Key, KeyMaker, Scheme, digest};
pub use shortener::{Answerer, Attempt, Design, Guard, Shortener, Tally, Verdict};
pub use table::{Link, State, Table};
