//! Pictures as plain data, and their export to files.
//!
//! The same picture has to appear on a canvas, in an SVG file, in an animation and in a test that
//! runs without a browser. So drawing code does not paint. It builds a [`scene::Scene`], a list of
//! shapes in CSS pixels, and each output interprets that list in its own way.
//!
//! - A scene depends only on the arguments that it was drawn from, such as the time and the size.
//!   Nothing here uses the DOM, not even to measure text, whose width is estimated.
//! - Colours are symbolic ([`scene::Token`]), so one scene serves the light and the dark [`theme`].
//! - Angles are in turns (1 = 360°), clockwise from the top, and y grows downwards.
//!
//! [`chart`], [`motion`], [`pen`], [`polyline`] and [`scale`] help to build scenes. [`change`]
//! compares two frames, and [`legible`] finds texts that cannot be read. [`svg`], [`gif`], [`webm`]
//! and [`qr`] write files.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

mod bounds;
pub mod change;
pub mod chart;
#[cfg(test)]
mod example;
pub mod gif;
pub mod legible;
pub mod motion;
pub mod note;
pub mod palette;
pub mod pen;
pub mod polyline;
pub mod qr;
pub mod scale;
pub mod scene;
pub mod sheet;
pub mod svg;
pub mod theme;
pub mod webm;
