//! The drawing API for topics: layout, label placement, and ready-made shapes such as servers and
//! charts.
//!
//! A picture has to work from a phone to a projector, with names that the reader may have typed.
//! Fixed coordinates cannot do that. So a topic creates a [`Sketch`], splits its [`Area`] into rows
//! and columns ([`Track`]), and draws into them. Lengths are multiples of the font size ([`Em`]).
//!
//! Shapes are drawn at once, but labels are only collected, each with the wordings ([`Text`]) and
//! the positions ([`Place`]) that it accepts. [`Sketch::finish`] places them when all shapes are
//! known, and returns a `draw::scene::Scene`. These rules then hold:
//!
//! - No label covers another label or leaves the picture, and no text is smaller than 13 px.
//! - A label that finds no room is not dropped silently. The scene records it, for tests to find.
//! - A state, such as “crashed”, looks the same in every topic ([`Look`]).
//!
//! Angles are in turns (1 = 360°), clockwise from the top. A *share* is a fraction from 0 to 1.
//! `docs/pictures.md` is the guide.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

mod actors;
mod area;
mod chart;
mod crowd;
mod curve;
mod door;
#[cfg(test)]
mod example;
#[cfg(test)]
mod gallery;
mod globe;
mod labels;
mod layout;
mod ledger;
mod legend;
mod map;
mod marks;
mod messages;
mod note;
mod path;
mod pen;
mod place;
mod point;
mod products;
mod signs;
pub mod sizes;
mod text;
mod time;

pub use actors::{Entry, Look};
pub use area::Area;
pub use chart::{Band, FAULT_SHADE, Series, TimeChart};
pub use crowd::{Backdrop, Swarm};
pub use curve::Curve;
pub use globe::Globe;
pub use layout::{Grid, Track};
pub use ledger::Charge;
pub use legend::Key;
pub use note::remove_words;
pub use path::Path;
pub use pen::{Sketch, Style, WIRE, faded, hue, tint};
pub use place::Place;
pub use point::Point;
pub use products::Product;
pub use signs::{Shackle, Tally};
pub use sizes::{Em, Size, Space};
pub use text::Text;
pub use time::{Lanes, TimeScale};
