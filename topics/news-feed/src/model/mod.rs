//! A news feed service: how does each user get the newest posts of all accounts that they follow?
//!
//! The *plain query* merges the posts of all those accounts on every read. *Fan-out on write*
//! instead copies each post into a [`Timeline`] for each follower, so that a read needs one list,
//! but a post of a popular account needs many writes. The hybrid copies only the posts of accounts
//! up to a threshold of followers, and merges the others on read.
//!
//! Whatever the design, a page equals the plain query's page once all copies are delivered,
//! provided that stale copies are filtered out on read. [`Service`] has no clock and no queue:
//! `publish` returns the users who need a copy, and the caller delivers those in any order with
//! `copy`.
//!
//! [`Search`] and [`Placement`] count what queries on the graph of followers cost.
//!
//! Unlike in a real service, feeds are not ranked, an account never crosses the threshold, and
//! following or unfollowing changes a timeline at once.

mod graph;
mod placement;
mod search;
mod service;
mod timeline;

pub use graph::{Graph, Hop, Reached};
pub use placement::{Batching, Placement, Request};
pub use search::{Ends, Found, Level, Search, Side, lists_read};
pub use service::{Cleanup, FanOut, Page, Rules, Service, Source, Start};
pub use timeline::Timeline;

/// Users are numbered from 0.
pub type User = u32;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Post {
    /// Unique and above 0. A later post has a larger id.
    pub id: u64,
    pub author: User,
}
