//! DNS turns a name into an address, although no server knows all names.
//!
//! The names form a tree of *zones*. A zone's name servers know its own records, and refer to the
//! servers of the zones below. A *resolver* follows these referrals from the root, and caches each
//! record for its *TTL* (time to live). Nothing is pushed to a cache, so a changed record takes up
//! to its TTL to reach all clients. A resolver never uses an expired record, unless its policy
//! allows stale answers.
//!
//! Unlike in real DNS, a zone's servers act as one, every server gets the whole name, and there is
//! no DNSSEC. The caller passes the time. Times and TTLs are whole seconds.

mod cache;
mod resolver;
mod zones;

pub use cache::{Cache, Entry};
pub use resolver::{Answer, FAILURE_TTL, Lookup, Policy, Question, Resolver, Source, Stale};
pub use zones::{Data, Name, Record, Reply, Zone, Zones, is_within};
