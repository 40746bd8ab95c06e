//! Paints scenes on canvases, on the page or in a worker.

mod brush;
pub mod canvas;
mod cloud;
pub mod cover;
pub mod offscreen;
pub mod painter;
pub mod panes;
mod surface;
