//! The lowest layer of the web app: wrappers for browser APIs, and the elements and signals that
//! every screen is built from.

pub mod bind;
pub mod browser;
pub mod caret;
pub mod double_click;
pub mod download;
pub mod focus;
pub mod frame;
pub mod host;
pub mod hosting;
pub mod lock;
pub mod markup;
pub mod notice;
pub mod observers;
pub mod owned;
pub mod reading_place;
pub mod remount;
pub mod rows;
pub mod signal;
pub mod site;
pub mod storage;
pub mod time_slice;
pub mod unsent;
pub mod visit;
pub mod written;
