//! The cluster kit: a framework for simulating nodes that exchange messages, with timers, delays
//! and faults. To build an explainer on it, implement `Nodes` and `Protocol`.
//!
//! It is a discrete-event simulation. `World` keeps one queue of message arrivals, timers and
//! alarms, and runs them in time order. A node's handler sees only its own `Context`: its state,
//! its clock and its random numbers. So a protocol cannot use knowledge that a real node would
//! lack. Checks and the event log see the whole `World`, and learn of events through reports.
//!
//! A run depends only on its settings, seed and actions. Handlers take no time. Messages may be
//! delayed, reordered or lost, but are never duplicated or corrupted, and no delay exceeds 2 s.

mod clock;
mod condition;
mod diagram;
mod episodes;
mod faults;
mod features;
mod looks;
mod network;
mod protocol;
pub mod side;
mod subjects;
mod world;

pub use condition::Condition;
pub use episodes::{CommonFaults, step_sentence};
pub use faults::{Act, Fault, id_of};
pub use features::{Cutting, Places, Sequence};
pub use looks::{Label, Status};
pub use network::{DelayDistribution, Flight, HasNetwork, NetworkSettings};
pub use protocol::{Context, Nodes, Protocol};
pub use world::World;

use draw::scene::Subject;
use explainer::words::{count, no_such};
use explainer::{Part, TextAction};

explainer::subject_kinds! {
    /// The kinds of objects that every topic on this kit has.
    pub enum SubjectKind {
        Node = "node",
        Client = "client",
        Message = "message",
    }
}

/// Nodes are numbered from 0 in the code, and from 1 in links.
pub type NodeId = u16;
/// The largest cluster whose nodes have letters. Larger clusters use numbers.
pub const MOST_LETTERED: usize = 9;
/// The addresses of the two clients. They send and receive like nodes, but do not fail.
pub const CLIENTS: [NodeId; 2] = [NodeId::MAX - 1, NodeId::MAX];
/// The optional part that shows the sequence diagram.
pub const SEQUENCE: Part = Part::button("sequence", "Sequence diagram");
/// The text action that partitions the network.
pub const CUT_OFF: TextAction = TextAction {
    label: "Cut off",
    hint: "write the nodes of one side, such as AB or 1-3",
    act: "cut",
    is_main: false,
};
/// A set of at most 16 nodes as a bit mask: bit i is set if it has node i.
pub type NodeSet = u16;

pub fn letter(node: NodeId) -> char {
    char::from(b'A' + node.min(25) as u8)
}

pub fn has(set: NodeSet, node: NodeId) -> bool {
    (set >> node) & 1 == 1
}

/// The nodes in a set, the lowest number first.
pub fn members(set: NodeSet) -> impl Iterator<Item = NodeId> {
    (0..16).filter(move |node| has(set, *node))
}

/// The `Subject` that identifies a node or client for hovering and selection.
pub fn node(id: NodeId) -> Subject {
    match id.checked_sub(CLIENTS[0]) {
        Some(client) => SubjectKind::Client.subject(u32::from(client) + 1),
        None => SubjectKind::Node.subject(u32::from(id) + 1),
    }
}

/// Converts a 1-based client number, as used in URLs, to an index into `CLIENTS`.
pub fn client_of(number: u32) -> Result<usize, String> {
    if matches!(number, 1 | 2) {
        Ok(number as usize - 1)
    } else {
        Err(no_such("client", number, CLIENTS.len()))
    }
}

/// The display name of a node or client: “C”, “N12”, “Client 1”. The format depends on the cluster
/// size, `nodes`.
pub fn name(id: NodeId, nodes: usize) -> String {
    let number = node(id).id;
    if CLIENTS.contains(&id) {
        format!("Client {number}")
    } else if nodes > MOST_LETTERED {
        format!("N{number}")
    } else {
        letter(id).to_string()
    }
}

/// Formats a list of nodes for display: “A”, “A, B and C”, “40 nodes”. `nodes` is the cluster size.
pub fn names(ids: &[NodeId], nodes: usize) -> String {
    match ids {
        [] => "no node".into(),
        [one] => name(*one, nodes),
        [_, _, _, ..] if nodes > MOST_LETTERED => count(ids.len(), "node"),
        [first @ .., last] => {
            let first: Vec<String> = first.iter().map(|id| name(*id, nodes)).collect();
            format!("{} and {}", first.join(", "), name(*last, nodes))
        }
    }
}
