//! Placement of keys on servers, with the algorithms of real systems.
//!
//! A client must find the server of a key without asking a directory. The simple rule, the key's
//! hash modulo the number of servers, moves nearly all keys whenever that number changes.
//! Consistent hashing aims to move only the keys that a joining server takes, or that a leaving one
//! had. There are four families:
//!
//! - **Rings** hash servers and keys to positions on one circle. A key belongs to the next server
//!   point clockwise, so a new point takes keys only from the arc before it.
//! - **Tables** hash a key to an entry, which names its server: Redis Cluster's slots, and Maglev.
//! - **Jump hashing** computes an index into the list of servers.
//! - **Rendezvous hashing** gives each server a score for the key, and the highest score wins.
//!
//! [`Placement`] is one interface for all [`Method`]s. Each method names the implementation that it
//! follows, and says where it differs. [`bounded()`] adds a limit to the load of each server.
//!
//! Everything is a pure function of bytes, with the same result on every machine. No input causes a
//! panic, not even an empty list of servers, empty names and keys, or weights of 0. To limit memory
//! use, a ring has at most [`MAX_POINTS`] points, and a Maglev table at most [`MAX_TABLE`] entries.

mod bounded;
mod cassandra;
mod ketama;
mod maglev;
mod method;
mod placement;
mod rendezvous;
mod ring;
mod server_set;
mod slots;
mod spread;

pub use bounded::{Bounded, bounded};
pub use cassandra::{cassandra_token, cassandra_tokens_for};
pub use hashes::functions::{HashFn, crc32, murmur3_x64_128, murmur3_x86_32};
pub use hashes::jump::{guava, guava_path, jump, jump_path};
pub use ketama::{KETAMA_POINTS, KETAMA_WEIGHTED_POINTS, ketama_points};
pub use maglev::{
    MAX_TABLE, maglev_sip_permutation, maglev_table, maglev_xx_permutation, next_prime,
};
pub use method::{Method, Server};
pub use placement::Placement;
pub use rendezvous::{Ranker, rendezvous_score, weighted_rendezvous_score};
pub use ring::{MAX_POINTS, Point, point_count, point_limit};
pub use slots::{
    SLOTS, key_slot, slots_create, slots_failover, slots_join, slots_join_at, slots_leave,
};
pub use spread::spread;
