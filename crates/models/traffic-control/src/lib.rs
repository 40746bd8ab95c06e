//! What stands between clients and servers: load balancers, rate limiters, backoff and circuit
//! breakers. They read no clock: the caller passes the time in.

pub mod balancing;
pub mod limiting;
pub mod retrying;
