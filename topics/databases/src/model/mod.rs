//! One small social site (users, posts and follows), stored in seven *layouts*: tables, documents,
//! key-value pairs, wide-column partitions, columns, a graph and a search index.
//!
//! Each layout keeps together what one access pattern needs, so no layout is cheap for everything.
//! To compare them, all are reduced to the same parts: *collections* of records, which consist of
//! *cells* with one value each. An operation reaches cells only through `Run`, which counts each
//! cell that is touched and each *jump* (seek) to another record.
//!
//! Invariants: every layout gives the answer of `Site::run`, unless copies are left stale on
//! purpose; and every cell that changes is counted as written.
//!
//! The layouts are kinds, not products. Cells are counted and not timed, each as one whatever its
//! size, and there are no pages, caches, logs or concurrent operations.

mod columns;
mod graph;
mod nested;
mod rows;
mod run;
mod site;
mod store;

pub use run::{Cost, Touch, Trace};
pub use site::{CITIES, Field, Operation, Post, Site, User, Value, WORDS};
pub use store::{Collection, Copies, Indexes, Layout, Place, Store};
