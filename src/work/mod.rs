//! The store of all that a user makes: lectures, sheets, designs, interviews, figures, homework and
//! progress. The page “My work” lists it. Nothing here knows the DOM.
//!
//! Each piece of work is an [`Item`]: a text under a storage key of its own. All tabs share the
//! storage, so a tab saves a text together with the *base*, the version that it has edited. If the
//! stored text is no longer that base, the [`Store`] merges the two edits. What cannot be merged is
//! kept as a second item, the *other version*. What an edit removes at one stroke stays in an
//! *earlier version* (see `versions`).
//!
//! A change takes effect in its tab at once. It reaches the shared storage with [`Store::flush`],
//! which the page calls while it holds a lock.

pub mod backup;
mod commands;
pub mod figure;
pub mod homework;
mod item;
pub mod lecture;
pub mod merge;
pub mod migration;
mod open_items;
pub mod opening;
mod store;
#[cfg(test)]
pub(crate) mod tests;
mod versions;

pub use item::{Id, Item, Kind, distinct_title, linked_body};
pub use store::{Storage, Store};

/// The name of the page “My work” in links.
pub const SLUG: &str = crate::markup::address::MY_WORK;
