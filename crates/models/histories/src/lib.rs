//! Histories of reads and writes: reading them from Jepsen's files, and checking which guarantees
//! they keep.

pub mod causality;
pub mod history;
pub mod jepsen;
pub mod linear;
pub mod order;
mod pages;
pub mod sample;
pub mod session;
mod table;
pub mod zones;
