//! Chooses the one sentence that says what happens now, and the thing that it is about.

mod moments;
mod states;

use super::lock::LockPart;
use crate::World;
use crate::model::Servers;
use cluster::NodeId;

pub struct Note {
    pub words: String,
    pub target: Target,
}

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
}

fn about(id: NodeId, words: String) -> Option<Note> {
    Some(Note { words, target: Target::Server(id) })
}

fn about_entry(server: NodeId, index: u32, words: String) -> Option<Note> {
    Some(Note { words, target: Target::Entry { server, index } })
}

fn about_tail(server: NodeId, index: u32, words: String) -> Option<Note> {
    Some(Note { words, target: Target::Tail { server, index } })
}

fn about_lock(part: LockPart, words: String) -> Option<Note> {
    Some(Note { words, target: Target::Lock(part) })
}

/// The note on the latest moment, or else on the most important lasting state.
pub fn choose(world: &World, members: Servers) -> Note {
    let cluster = Cluster { world, members };
    let recent =
        world.record.trail.recent(world.now).and_then(|(moment, age)| cluster.moment(moment, age));
    let lasting = [
        Cluster::storage_write,
        Cluster::lock,
        Cluster::stranded_value,
        Cluster::waiting_read,
        Cluster::election,
        Cluster::uncommitted_value,
        Cluster::two_leaders,
        Cluster::no_leader,
        Cluster::heartbeats,
    ];
    let note = recent.or_else(|| lasting.iter().find_map(|describe| describe(&cluster)));
    note.unwrap_or(Note {
        words: "No member of the cluster is running.".into(),
        target: Target::Server(0),
    })
}

/// The cluster that a note describes.
struct Cluster<'a> {
    world: &'a World,
    members: Servers,
}

impl Cluster<'_> {
    /// “3 of 5”
    fn share(&self, count: u32) -> String {
        format!("{count} of {}", self.members.count_ones())
    }

    fn majority(&self) -> u32 {
        self.members.count_ones() / 2 + 1
    }
}
