//! Writes members, versions and a member's variables as the lesson “The algorithm” shows them.

use super::version::{FOUNDER, incarnation, state_of};
use super::{Member, Version};
use crate::model::{MemberId, State};
use sim::trace_state;

/// “A” for member 0. Members beyond the alphabet are numbered from 1, as in “N27”.
pub(super) fn name(id: MemberId) -> String {
    match ('A'..='Z').nth(usize::from(id)) {
        Some(letter) => letter.into(),
        None => format!("N{}", u32::from(id) + 1),
    }
}

pub(super) fn names(ids: &[MemberId]) -> String {
    list(ids.iter().map(|id| name(*id)))
}

/// The state and the incarnation number, as in “suspect 0”.
pub(super) fn status(version: Version) -> String {
    match state_of(version) {
        State::Unknown => "unknown".into(),
        State::Alive => format!("alive {}", incarnation(version)),
        State::Suspect => format!("suspect {}", incarnation(version)),
        State::Dead => "dead".into(),
    }
}

/// A member and its status, as in “C suspect 0”.
pub(super) fn belief(id: MemberId, version: Version) -> String {
    format!("{} {}", name(id), status(version))
}

fn list(items: impl Iterator<Item = String>) -> String {
    let items: Vec<String> = items.collect();
    if items.is_empty() { "none".into() } else { items.join(", ") }
}

impl Member {
    /// Reports this member's variables to the open turn.
    pub(crate) fn trace_variables(&self) {
        trace_state!("versions", "{}", self.changed_versions());
        trace_state!("probed", "{}", names(&self.probed));
        trace_state!("probes", "{}", self.probes);
        trace_state!("unanswered", "{}", list(self.unanswered.iter().map(|own| name(own.target))));
        trace_state!("news", "{}", self.queued_news());
    }

    /// Only the versions that differ from the first, so that the line stays short.
    fn changed_versions(&self) -> String {
        if self.versions.iter().all(|version| *version == FOUNDER) {
            return "all alive 0".into();
        }
        let all = (0..).zip(self.versions.iter().copied());
        list(
            all.filter(|(_, version)| *version != FOUNDER).map(|(id, version)| belief(id, version)),
        )
    }

    fn queued_news(&self) -> String {
        list(self.news.iter().map(|(id, left)| format!("({}, {left})", name(*id))))
    }
}
