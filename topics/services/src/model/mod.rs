//! Four small, independent models of what it takes to split a monolith into services.
//!
//! - `calls`: each call over the network adds a round trip, and a chance to fail. Unlike real
//!   services, calls fail independently of each other.
//! - `registry`: a caller must know which instances are alive. An instance is listed exactly as
//!   long as it renews its lease. Unlike etcd, the registry never fails and never ends a lease
//!   late.
//! - `routing`: a gateway sends each path to one service, as nginx does. It does not normalise
//!   paths, and gives up at rewrites, nested locations and variables.
//! - `split`: a share of the requests moves to a new program.
//!
//! The caller passes the time.

pub mod calls;
pub mod registry;
pub mod routing;
pub mod split;
