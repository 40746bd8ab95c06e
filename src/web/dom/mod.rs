//! The browser, and the elements and signals that every screen is built from.

pub mod browser;
pub mod frame;
pub mod host;
pub mod hosting;
pub mod notice;
pub mod observers;
pub mod signal;
pub mod site;
pub mod storage;
pub mod ui;
pub mod written;
