//! Chooses the picture's *note*: the one sentence that says what is happening now, with a line to
//! the thing that it is about. It explains a notable event for a while (`highlights`), and
//! otherwise the most important lasting state (`states`).

mod highlights;
mod states;

use super::lock::LockPart;
use crate::World;
use crate::model::{ServerSet, Servers};
use cluster::NodeId;

pub struct Note {
    pub text: String,
    pub target: Target,
}

/// What a note is about.
#[derive(Clone, Copy)]
pub enum Target {
    Server(NodeId),
    /// An entry of this server, and its copies in the other logs.
    Entry {
        server: NodeId,
        index: u32,
    },
    /// The end of one log, from this index on.
    Tail {
        server: NodeId,
        index: u32,
    },
    Lock(LockPart),
}

impl Target {
    /// The server at which the note points if the picture lacks the target itself.
    pub fn server(self) -> NodeId {
        match self {
            Target::Server(server) | Target::Entry { server, .. } | Target::Tail { server, .. } => {
                server
            }
            Target::Lock(_) => 0,
        }
    }

    /// The log index, if the target is in a log.
    pub fn index(self) -> Option<u32> {
        match self {
            Target::Entry { index, .. } | Target::Tail { index, .. } => Some(index),
            Target::Server(_) | Target::Lock(_) => None,
        }
    }
}

impl Note {
    pub fn about_server(id: NodeId, text: String) -> Note {
        Note { text, target: Target::Server(id) }
    }

    fn about_entry(server: NodeId, index: u32, text: String) -> Note {
        Note { text, target: Target::Entry { server, index } }
    }

    fn about_tail(server: NodeId, index: u32, text: String) -> Note {
        Note { text, target: Target::Tail { server, index } }
    }

    fn about_lock(part: LockPart, text: String) -> Note {
        Note { text, target: Target::Lock(part) }
    }
}

pub fn choose(world: &World, members: Servers) -> Note {
    let cluster = Cluster { world, members };
    if let Some((highlight, age)) = world.record.recent.highlight(world.now)
        && let Some(note) = cluster.explain_highlight(highlight, age)
    {
        return note;
    }

    let most_important_first = [
        Cluster::storage_write,
        Cluster::lock_holder,
        Cluster::unavailable_value,
        Cluster::waiting_read,
        Cluster::election,
        Cluster::uncommitted_value,
        Cluster::two_leaders,
        Cluster::no_leader,
        Cluster::steady_leader,
    ];
    let note = most_important_first.iter().find_map(|describe| describe(&cluster));
    note.unwrap_or_else(|| Note::about_server(0, "No member of the cluster is running.".into()))
}

/// The cluster that a note describes.
struct Cluster<'a> {
    world: &'a World,
    members: Servers,
}

impl Cluster<'_> {
    /// “3 of 5”
    fn out_of_all(&self, count: u32) -> String {
        format!("{count} of {}", self.members.size())
    }

    fn majority(&self) -> u32 {
        self.members.size() / 2 + 1
    }

    /// How many of these servers are members.
    fn count_members(&self, servers: Servers) -> u32 {
        servers.intersection(self.members).size()
    }
}
