//! The mechanisms that protect servers from their clients:
//!
//! - [`balancing`] spreads requests over servers, in the same order as nginx and HAProxy do.
//! - [`limiting`] refuses or delays the requests of a client that sends too many.
//! - [`retrying`] spaces a client's retries, and stops its calls while a service is failing.
//!
//! Each is only the decision, without a network or threads. They read no clock: the caller passes
//! the time in, and the random numbers too. So equal inputs give equal decisions.

pub mod balancing;
pub mod limiting;
pub mod retrying;
