//! A feed service: who follows whom, each account's own posts, and the timelines that hold copies.
//! It knows no clock and no queue: `publish` returns the users who need a copy, and the caller
//! delivers those in any order.
//!
//! ```text
//! let mut service = Service::new(graph, &[], rules);
//! for follower in service.publish(post) {
//!     service.copy(follower, post);
//! }
//! service.page(reader, Start::Offset(0), 20);    // equals service.plain(reader, Start::Offset(0), 20)
//! ```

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
