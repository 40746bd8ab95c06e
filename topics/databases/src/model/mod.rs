//! One small site in seven layouts. Each layout runs queries and writes on its own cells, and notes
//! which it touches.

mod columns;
mod graph;
mod nested;
mod rows;
mod run;
mod site;
mod store;

pub use run::{Cost, Touch, Trace};
pub use site::{CITIES, Field, Operation, Post, Site, User, Value, WORDS};
pub use store::{Copies, Indexes, Layout, Place, Shelf, Store};
