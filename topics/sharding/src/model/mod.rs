//! The algorithms of sharding: which shard has a key, which shards a query needs, and how a shard
//! moves to another machine while writes go on.
//!
//! A table that outgrows one machine is split by a *shard key*. A `Scheme` maps each key to at most
//! one shard, by ranges, lists or a hash. A query that names the key can then skip (*prune*) the
//! other shards; pruning never skips a shard that could hold a match.
//!
//! `Store` moves a shard live: it copies a snapshot, replays the writes that were logged meanwhile,
//! and stops writes only to switch the owner. So every acknowledged row is stored exactly once. The
//! faulty procedures leave out one of these steps, and `Store::audit` finds the damage.
//!
//! Routing and pruning follow PostgreSQL's partitioning by one column. Unlike in a real system,
//! rows are only added, and there are no replicas, transactions or failures.

mod scheme;
mod store;

pub use hashes::partition::{Key, partition_hash};
pub use scheme::{Condition, Scheme};
pub use store::{
    Audit, MachineId, Move, OldOwner, Phase, Procedure, RowId, Shard, ShardId, Store, Written,
};
