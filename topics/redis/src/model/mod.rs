//! A model of Redis 7.4, a database that keeps its data in memory and runs commands on one thread.
//!
//! One thread needs no locks, and every command is atomic. In return, a slow command stalls all
//! clients, and a crash loses whatever has not reached the disk.
//!
//! `server` runs typed commands, with Redis's replies and errors. Its keys are in a hash `table`
//! that grows one bucket at a time. A `value` is packed while it is small; a large `sorted_set` is
//! a `skip_list`. No command sees an expired key, and no key holds an empty collection. `thread`,
//! `persistence`, `eviction` and `lock` are separate small models of one mechanism each.
//!
//! The model has no clock: the caller sets the time. Unlike Redis, it lacks transactions, scripts
//! and streams, its table never shrinks, and its eviction counts keys instead of bytes.

mod commands;
pub mod eviction;
pub mod lock;
pub mod numbers;
pub mod persistence;
pub mod protocol;
pub mod server;
pub mod skip_list;
pub mod sorted_set;
pub mod table;
pub mod thread;
pub mod value;

pub use commands::is_real_command;

/// Keys, members and values may hold any bytes.
pub type Bytes = Vec<u8>;
