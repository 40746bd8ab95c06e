//! How to find the places within a circle, although an index sorts in only one dimension.
//!
//! The map is divided into cells (`cell`, `grid`) or the leaves of a tree, and places are stored
//! cell by cell (`index`). A search reads the few cells around its circle, and measures the
//! distance only to their places. If it reads every cell in the circle's box, it finds what a full
//! scan finds. A good numbering keeps neighbouring cells close, so that few ranges are read.
//!
//! The Earth is a sphere, as in Redis. Unlike in real systems, all cells have one size, trees are
//! built in one go, and the R-tree has four children in each node. The models know no time and no
//! picture.

pub mod cell;
pub mod earth;
pub mod grid;
pub mod index;
mod tree;
pub mod zone;

pub use cell::Cell;
pub use earth::{Circle, Position, Rect};
pub use grid::Grid;
pub use index::{Cover, Index, Method, Node, Read};
