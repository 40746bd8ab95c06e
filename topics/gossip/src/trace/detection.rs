//! A summary of how the failure detector reacted to one pause or crash: when the node was
//! suspected, and when that was refuted or ended in a verdict. `picture::detections` draws it.

use super::{Belief, Situation};
use crate::World;
use crate::record::UpdateKind;
use cluster::NodeId;
use sim::Micros;

/// All times count from the fault.
#[derive(Clone, Copy)]
pub struct Detection {
    pub node: NodeId,
    /// How long the node pauses. `None` for a crash.
    pub pause: Option<Micros>,
    pub suspected: Option<Micros>,
    pub refuted: Option<Micros>,
    pub declared: Option<Micros>,
    /// How long the node has been followed.
    pub observed: Micros,
}

impl Detection {
    /// `None` unless the picture follows a node that has paused or crashed.
    pub fn latest(world: &World) -> Option<Detection> {
        let tracked = &world.record.tracked;
        let trace = &world.record.trace;
        let node = tracked.subject;
        if tracked.news != UpdateKind::Dead {
            return None;
        }

        let pause = if world.is_up(node) {
            let Situation::Pause(until) = trace.situation else { return None };
            Some(until.saturating_sub(tracked.began))
        } else {
            None
        };
        let refutation = trace
            .updates
            .from(0)
            .find(|update| update.node == node && matches!(update.belief, Belief::Alive(_)));
        Some(Detection {
            node,
            pause,
            suspected: tracked.suspected,
            refuted: refutation.map(|update| update.at.saturating_sub(tracked.began)),
            declared: tracked.declared,
            observed: world.now.saturating_sub(tracked.began),
        })
    }
}
