//! How an object store keeps a file for ever on disks that die.
//!
//! It cuts the file into data shards, computes parity shards from them (`code`), and puts each in
//! its own rack (`object`). Any choice of as many shards as there are data shards gives the file
//! back, so it survives as many losses at once as it has parity shards. Lost shards are rebuilt,
//! and the chance of losing the file is the chance of failures outrunning the rebuilds
//! (`durability`).
//!
//! The other modules are the store as a client meets it: uploads in parts, signed URLs, renaming
//! without folders, and prices.
//!
//! Unlike in a real store, a rack holds one shard, the metadata never fails, and disks die
//! independently. The models know no clock and no picture.

pub mod code;
pub mod durability;
pub mod folder;
pub mod object;
pub mod photo;
pub mod prices;
pub mod signing;
pub mod upload;
