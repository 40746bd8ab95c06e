//! HTTP caches: a copy of a response near the user saves the long trip to the origin server.
//!
//! The origin's headers say who may store a copy, and for how long it is *fresh*, that is, usable
//! without asking. After that it is *stale*, and the cache *revalidates* it by sending its ETag
//! upstream. A copy is only used for a request with the same URL and the same values of the headers
//! that `Vary` names. The caller passes the time, and carries the messages.
//!
//! Unlike in RFC 9111, only ETags revalidate, there are no ranges, and a response does not age on
//! the wire.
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
