//! The algorithms: which shard has a key, which shards a query needs, and how a shard moves. They
//! know no clock and no picture.

mod scheme;
mod store;

pub use hashes::partition::{Key, partition_hash};
pub use scheme::{Condition, Scheme};
pub use store::{
    Audit, MachineId, Move, OldOwner, Phase, Procedure, RowId, Shard, ShardId, Store, Written,
};
