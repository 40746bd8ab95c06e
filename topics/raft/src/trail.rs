//! What the picture remembers of the recent past: the latest decisive moment, and the roles and
//! timers of the servers.

use crate::World;
use crate::model::{Entry, Role};
use crate::server::Timer;
use cluster::NodeId;
use sim::{MS, Micros};

/// How long the picture dwells on a moment: four seconds of watching.
pub const DWELL: Micros = 160 * MS;

#[derive(Clone, Default, Hash)]
pub struct Trail {
    latest: Option<(Micros, Moment)>,
    /// For each server, its phases within the last `remembered_time`, the oldest first.
    pub phases: Vec<Vec<Phase>>,
    /// For each server, the entry of its log that a leader has replaced last.
    pub replaced: Vec<Replaced>,
    /// The latest refusal of a vote because of an old log, since a leader was last elected.
    pub refusal: Option<Refusal>,
    /// When the last completed period without a leader ended.
    pub gap_ended: Micros,
}

/// Something that has just happened, and that the servers' states alone do not tell.
#[derive(Clone, Copy, Hash)]
pub enum Moment {
    Elected {
        leader: NodeId,
        refusal: Option<Refusal>,
    },
    SteppedDown {
        server: NodeId,
        has_newer_term: bool,
    },
    /// A server gives up its pre-vote, because it hears from a leader.
    Rejoined(NodeId),
    Committed {
        leader: NodeId,
        index: u32,
    },
    /// A follower has received several committed entries at once, beginning at `first`.
    CaughtUp {
        server: NodeId,
        first: u32,
    },
    InstalledSnapshot(NodeId),
    Replaced(Replaced),
    /// The read with this number is answered.
    Answered(u32),
    /// A client sends a request while no server leads.
    FoundNoLeader,
}

#[derive(Clone, Copy, Hash)]
pub struct Refusal {
    pub voter: NodeId,
    pub candidate: NodeId,
}

#[derive(Clone, Copy, Hash)]
pub struct Replaced {
    pub at: Micros,
    pub server: NodeId,
    pub index: u32,
    pub entry: Entry,
    pub was_committed: bool,
}

/// A server's state from one moment until its next phase.
#[derive(Clone, Copy, Hash)]
pub struct Phase {
    pub since: Micros,
    /// `None` while the server is down.
    pub role: Option<Role>,
    pub term: u32,
    pub votes: u32,
    pub members: u32,
    pub is_cut_off: bool,
    /// When its election timer will run out.
    pub deadline: Option<Micros>,
}

impl Trail {
    /// The latest moment and its age, unless that is more than `DWELL`.
    pub fn recent(&self, now: Micros) -> Option<(Moment, Micros)> {
        self.latest
            .map(|(at, moment)| (moment, now.saturating_sub(at)))
            .filter(|(_, age)| *age <= DWELL)
    }
}

/// How far back the time line reaches: long enough for several elections.
pub fn remembered_time(world: &World) -> Micros {
    8 * world.settings.election_timeout.micros()
}

pub fn mark(world: &mut World, moment: Moment) {
    let trail = &mut world.record.trail;
    // The loss of a committed entry matters more than whatever follows from it.
    let tells_of_loss =
        matches!(trail.recent(world.now), Some((Moment::Replaced(old), _)) if old.was_committed);
    if !tells_of_loss {
        trail.latest = Some((world.now, moment));
    }
}

/// Ends the latest moment, because a fault or a request has changed the subject.
pub fn move_on(world: &mut World) {
    world.record.trail.latest = None;
}

pub fn entry_replaced(world: &mut World, server: NodeId, index: u32, entry: Entry) {
    let was_committed = world.record.committed.get(index as usize - 1) == Some(&entry);
    let replaced = Replaced { at: world.now, server, index, entry, was_committed };
    world.record.trail.replaced.retain(|earlier| earlier.server != server);
    world.record.trail.replaced.push(replaced);
    mark(world, Moment::Replaced(replaced));
}

pub fn election_deadline(world: &World, id: NodeId) -> Option<Micros> {
    world.timers(id).find(|(timer, ..)| *timer == Timer::Election).map(|(.., until)| until)
}

/// Whether a server is on the smaller side of a partition. Of two equal sides, that is the one
/// which the cut names.
pub fn is_cut_off(world: &World, id: NodeId) -> bool {
    let Some(side) = &world.network.side else { return false };
    side.has(id) == (2 * side.as_set().count_ones() as usize <= world.count())
}

/// Begins a new phase of a server if its state has changed.
pub fn follow_server(world: &mut World, id: NodeId) {
    let Some(server) = world.node(id) else { return };
    let is_candidate = matches!(server.role, Role::Candidate | Role::PreCandidate);
    let members = if is_candidate { server.members() } else { 0 };
    let phase = Phase {
        since: world.now,
        role: world.is_up(id).then_some(server.role),
        term: server.term,
        votes: (server.votes & members).count_ones(),
        members: members.count_ones(),
        is_cut_off: is_cut_off(world, id),
        deadline: election_deadline(world, id),
    };
    let horizon = world.now.saturating_sub(remembered_time(world));
    let count = world.count();
    world.record.trail.phases.resize(count, Vec::new());
    let phases = &mut world.record.trail.phases[usize::from(id)];
    let state =
        |phase: &Phase| (phase.role, phase.term, phase.votes, phase.is_cut_off, phase.deadline);
    if phases.last().is_none_or(|last| state(last) != state(&phase)) {
        phases.push(phase);
        while phases.get(1).is_some_and(|next| next.since <= horizon) {
            phases.remove(0);
        }
    }
}
