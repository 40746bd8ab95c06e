//! The drawing API for topics: layout, label placement, and ready-made shapes such as servers and
//! charts. A topic creates a [`Sketch`], splits its area into rows and columns, and draws into
//! them. `docs/pictures.md` is the guide.

mod actors;
mod area;
mod chart;
mod crowd;
mod curve;
mod door;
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
