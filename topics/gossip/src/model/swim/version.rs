//! What a member believes about another, as one number that only grows.

use crate::model::State;

/// A member's status, packed so that a greater value supersedes a smaller one. From the highest
/// bits down: identity (incremented on rejoining), dead marker, incarnation number, suspect flag. 0
/// means that the member is unknown.
pub type Version = u32;

pub(super) const UNKNOWN: Version = 0;
/// The first version of a founding member: alive, in incarnation 0.
pub(super) const FOUNDER: Version = IDENTITY;

/// One step of the identity.
const IDENTITY: Version = 1 << 16;
/// All bits below the identity are set, so that death supersedes every incarnation.
const DEAD: Version = IDENTITY - 1;
/// One step of the incarnation number.
const INCARNATION: Version = 2;
const SUSPECT: Version = 1;

pub(super) fn identity(version: Version) -> u32 {
    version / IDENTITY
}

pub fn incarnation(version: Version) -> u32 {
    version % IDENTITY / INCARNATION
}

/// Whether a member has restarted or rejoined since the cluster was founded.
pub fn has_new_identity(version: Version) -> bool {
    identity(version) > 1
}

pub(super) fn state_of(version: Version) -> State {
    if version == UNKNOWN {
        State::Unknown
    } else if version & DEAD == DEAD {
        State::Dead
    } else if version & SUSPECT == SUSPECT {
        State::Suspect
    } else {
        State::Alive
    }
}

/// Suspect, in the same incarnation.
pub(super) fn suspect(version: Version) -> Version {
    version | SUSPECT
}

/// Dead, under the same identity.
pub(super) fn dead(version: Version) -> Version {
    version | DEAD
}

/// Alive, in the incarnation after the suspected one.
pub(super) fn next_incarnation(suspected: Version) -> Version {
    suspected - SUSPECT + INCARNATION
}

/// Alive, under the next identity, or under the identity `least` if `least` is higher.
pub(super) fn next_identity(version: Version, least: u16) -> Version {
    // The version after "dead" is the first one of the next identity.
    (dead(version) + 1).max(u32::from(least) * IDENTITY)
}
