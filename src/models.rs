//! The algorithms that the explainers show, for users of this library. Each lives in its topic's
//! crate, or in `crates/` if several topics need it.

pub use ::retries::model::{backoff, breaker};
pub use {
    ::cache::model as caching, ::estimate, ::flow::queueing, ::gossip::model as gossip,
    ::hash_ring::model as hashing, ::kafka::model as kafka, ::latency::model as latency,
    ::load_balancing::model as balancing, ::raft::model as raft,
    ::rate_limiting::model as limiting, ::replication::model as replication,
};

pub mod quorum {
    pub use ::quorum::model::*;
    pub use histories::*;
}
