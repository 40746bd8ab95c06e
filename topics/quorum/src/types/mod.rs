//! The plain data of the simulated key–value store: ids, nodes, clients, operations and messages.
//! `Protocol` holds this data and changes it, and the picture is drawn from it.

mod message;
mod node;
mod node_set;
mod operation;

use crate::model::entry::Entry;
use std::rc::Rc;

pub use cluster::{NodeId, letter};
pub use message::*;
pub use node::*;
pub use node_set::*;
pub use operation::*;

/// The size of the largest cluster. Each node is named by one letter.
pub const MOST_NODES: usize = 24;
pub const MOST_DATA_CENTRES: usize = 3;

/// A client's 0-based index. URLs number clients, keys and nodes from 1.
pub type ClientId = u8;
pub type KeyId = u8;
/// Operations are counted from 0 in the order they were invoked.
pub type OpId = u32;
/// A value, identified by the sequence number of its write (1 for v1, and so on). 0 is the initial
/// state.
pub type Value = u32;

/// The versions stored under a key: none before the first write, and several (siblings) only with
/// vector clocks.
pub type Versions = Rc<Vec<Entry>>;

/// A count of replicas or answers for each data centre.
pub type PerDataCentre = [u8; MOST_DATA_CENTRES];
