//! Two cluster membership protocols: gossiped heartbeats and SWIM. Neither reads a clock; the
//! caller signals the end of each protocol period.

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
    let mut chosen = Vec::new();
    while chosen.len() < wanted {
        let is_free = |id: &MemberId| fits(*id) && !chosen.contains(id);
        // Most members are usually eligible, so try a few random ids before scanning all members.
        let guess = (0..8).map(|_| random.below(count as u32) as MemberId).find(is_free);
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
