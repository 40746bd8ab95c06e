//! HTTP caches. They know no clock and no network: the caller passes the time, and carries the
//! messages.
//!
//! [`judge`] says whether a kind of cache stores a response, and for how long. A [`Cache`] applies
//! that to a sequence of requests. Caches can be chained: what one forwards is a request to the
//! next.

mod cache;
mod date;
mod directives;
mod message;
mod nginx;
mod rules;
mod signed_link;

pub use cache::{BAD_GATEWAY, Cache, Completion, Decision, Entry};
pub use date::http_date;
pub use directives::Directives;
pub use message::{Headers, NOT_MODIFIED, OK, Request, Response};
pub use rules::{Reason, Rules, Sharing, Terms, judge};
pub use signed_link::{Refusal, SignedLink};

/// A moment in microseconds since 1970, or a length of time in microseconds.
pub type Time = i64;
pub const SECOND: Time = 1_000_000;
