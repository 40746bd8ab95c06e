//! B-trees, their page cache, and a table with indexes and queries.
//!
//! A disk reads whole pages, so a search tree on disk should have few levels. A B-tree puts
//! hundreds of sorted keys on a page, and keeps all leaves at the same depth: a page that overflows
//! splits and passes a separator key up, and the tree grows only at its root. After `rebalance`,
//! every page but the root holds between `Bounds::least` and `Bounds::most` keys, except that
//! SQLite starts a nearly empty last leaf for ascending keys.
//!
//! Pages split by the textbook's rule or by SQLite's. Unlike in SQLite, all rows have the same
//! size, and none overflows its page.

mod balance;
pub mod cache;
pub mod format;
pub mod orders;
pub mod query;
mod scan;
pub mod tree;

pub use balance::{Change, ChangeKind};
pub use format::{Format, Splits};
pub use scan::Visit;
pub use tree::{Cursor, Key, Page, PageId, Tree};
