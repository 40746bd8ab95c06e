//! The algorithm: name servers, and a resolver that walks them and caches what they say. It has no
//! clock of its own and no picture. Times and TTLs are whole seconds.

mod cache;
mod resolver;
mod zones;

pub use cache::{Cache, Entry};
pub use resolver::{Answer, FAILURE_TTL, Lookup, Policy, Question, Resolver, Source, Stale};
pub use zones::{Data, Name, Record, Reply, Zone, Zones, is_within};
