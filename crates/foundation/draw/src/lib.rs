//! Draws pictures as plain data, a `Scene`. The result depends only on the arguments, such as time
//! and size, and nothing here uses the DOM.

pub mod change;
pub mod chart;
pub mod gif;
pub mod legible;
pub mod motion;
pub mod note;
pub mod palette;
pub mod pen;
mod plot;
pub mod polyline;
pub mod qr;
pub mod scene;
pub mod sheet;
pub mod svg;
pub mod theme;
pub mod webm;

use sim::order;

/// The indices that would sort `keys` (a stable argsort).
fn ranked(keys: impl Iterator<Item = f64>) -> Vec<usize> {
    let keys: Vec<u64> = keys.map(order::sort_key).collect();
    order::sorted_indices(&keys).into_iter().map(|i| i as usize).collect()
}
