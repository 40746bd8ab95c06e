//! What the topics on B-trees and LSM trees share, so that both storage engines can be compared on
//! the same operations.
//!
//! What a write or a read costs depends on the order of the keys and on the mix of operations. So
//! both engines take their operations from one source:
//!
//! - [`workload`] generates writes, reads and deletes from a seed. The same seed gives the same
//!   ones.
//! - [`import`] reads them from text that the user pastes. Only the order of keys matters to a
//!   tree, so keys of any kind become integers in the same order.
//! - [`lsm`] is the LSM tree itself.

pub mod import;
pub mod lsm;
pub mod workload;
