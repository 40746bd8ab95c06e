//! Histories of reads and writes: reading them from Jepsen's files, and checking which guarantees
//! they keep.
//!
//! A *history* lists what clients asked of a store, when each request began and ended, and what was
//! answered. The store's inside is unknown, so a guarantee holds if *some* order of the operations
//! explains all answers. Linearizability asks for one order that respects real time: each operation
//! appears to take effect at one instant between its start and its end.
//!
//! - [`history`] has the data, and [`jepsen`] reads it from the files of test tools.
//! - [`linear`] searches for such an order. That is NP-complete in general, so the search has a
//!   limit of steps, and says so if it is undecided.
//! - [`zones`], [`order`] and [`session`] have further checks, and [`causality`] has logical
//!   clocks.
//!
//! An operation without an answer may take effect at any later time, or never. Operations with
//! equal timestamps count as concurrent. Only registers are checked (read, write and
//! compare-and-set), and not queues, sets or transactions.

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
