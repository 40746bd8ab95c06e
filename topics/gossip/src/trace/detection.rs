//! What the failure detector has made of one pause or crash.

use super::{Belief, Topic};
use crate::World;
use crate::record::UpdateKind;
use cluster::NodeId;
use sim::Micros;

/// All times count from the fault.
#[derive(Clone, Copy)]
pub struct Detection {
    pub node: NodeId,
    /// `None` for a crash.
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
        let story = &world.record.story;
        let trace = &world.record.trace;
        let node = story.subject;
        let pause = match trace.topic {
            _ if story.news != UpdateKind::Dead => return None,
            _ if !world.is_up(node) => None,
            Topic::Pause(until) => Some(until.saturating_sub(story.began)),
            _ => return None,
        };
        let refutation = trace
            .updates
            .from(0)
            .find(|it| it.node == node && matches!(it.belief, Belief::Alive(_)));
        Some(Detection {
            node,
            pause,
            suspected: story.suspected,
            refuted: refutation.map(|update| update.at.saturating_sub(story.began)),
            declared: story.declared,
            observed: world.now.saturating_sub(story.began),
        })
    }
}
