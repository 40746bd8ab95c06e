//! Moving Parts: distributed systems explained by running the real algorithms in the reader's
//! browser.
//!
//! This crate is the app around the topics, which are crates of their own in `topics/`. `web` is
//! the Leptos page, and the only module that knows the DOM. `state` has the page's logic.
//! `article`, `front` and `markup` write the HTML that `prerender` puts into the site. `models`,
//! `sim`, `link` and `draw` are the stable API for other programs.

// `every_topic!(each)` passes the crate of each topic to the macro `each`, with a name for the
// module with its extras.
include!(concat!(env!("OUT_DIR"), "/topics.rs"));

#[cfg(prerenders)]
pub mod article;
pub mod benchmarks;
pub mod exam;
pub mod explainers;
pub mod export;
pub mod front;
pub mod learning;
pub mod markup;
pub mod models;
#[cfg(prerenders)]
pub mod prerender;
pub mod previews;
pub mod recognition;
pub mod slides;
pub mod state;
pub mod thumbnails;
pub mod work;

#[cfg(all(feature = "web", target_arch = "wasm32"))]
pub mod web;

pub use {draw, link, sim};

// The tests in `tests/` are compiled with the unit tests, to avoid building the library twice. This
// alias lets them import it as `moving_parts`.
#[cfg(test)]
extern crate self as moving_parts;
#[cfg(test)]
#[path = "../tests/pure.rs"]
mod pure;
