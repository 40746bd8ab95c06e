//! Cluster membership without a central server: each member keeps its own list of who is alive.
//!
//! A member cannot tell a dead peer from a slow one, so both protocols here declare a peer dead
//! after a timeout, and may be wrong. Both spread what they learn by *gossip*: members tell a few
//! random peers, who do the same, so news reaches n members in about log n rounds.
//!
//! - [`heartbeats`]: each member raises a counter, and gossips all counters that it knows.
//! - [`swim`]: each member pings one peer per period, and piggybacks changes on those messages.
//!
//! In both, what a member knows about a peer is a number, and the higher number wins. So gossip may
//! arrive late, twice or out of order without undoing newer news, as long as the entry is kept.
//!
//! Neither reads a clock: the caller signals the end of each protocol period. Unlike in production
//! systems, timeouts and retransmissions do not grow with the cluster, counters are only pushed,
//! and SWIM members do not regularly compare their whole lists. So an update can miss a member for
//! good.

pub mod heartbeats;
pub mod swim;

use sim::random::Stream;

pub type MemberId = u16;

/// What one member believes about another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Unknown,
    Alive,
    Suspect,
    Dead,
}

impl State {
    /// Whether the member still counts as part of the cluster.
    pub fn is_listed(self) -> bool {
        matches!(self, State::Alive | State::Suspect)
    }
}

/// A change in one member's view of the member `subject`, such as from alive to suspect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    pub subject: MemberId,
    pub was: State,
    pub now: State,
    /// Whether the member detected the change itself rather than learning of it through gossip.
    pub is_own: bool,
}

/// Picks up to `wanted` distinct ids from `0..count` that satisfy `fits`, uniformly at random.
pub fn choose(
    count: usize,
    wanted: usize,
    random: &mut Stream,
    fits: &dyn Fn(MemberId) -> bool,
) -> Vec<MemberId> {
    const RANDOM_GUESSES: usize = 8;

    let mut chosen = Vec::new();
    while chosen.len() < wanted {
        let is_free = |id: &MemberId| fits(*id) && !chosen.contains(id);
        // Most members are usually eligible, so try a few random ids before scanning all members.
        let guess =
            (0..RANDOM_GUESSES).map(|_| random.below(count as u32) as MemberId).find(is_free);
        let found = guess.or_else(|| {
            let mut free = (0..count as MemberId).filter(is_free);
            let index = random.below(free.clone().count() as u32);
            free.nth(index as usize)
        });
        let Some(id) = found else { break };
        chosen.push(id);
    }
    chosen
}
