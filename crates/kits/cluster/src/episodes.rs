//! The kit's faults for the failure search, which tries random combinations of faults until a check
//! is violated. A `Move` is one action, an `Episode` is a fault with its repair, and a `FaultKind`
//! lists the episodes that the search may choose from.

use crate::side::side_of;
use crate::{Act, Fault, NodeId, name, node};
use explainer::faults::{Episode, FaultKind, Move, logged_sentence};
use explainer::{Event, LinkAction};
use sim::{MS, Micros};
use std::marker::PhantomData;
use std::ops::Range;

const SLOWDOWN: u32 = 20;
const SLOW_CLOCK_PERCENT: u32 = 20;

/// Makes the kinds of fault that all clusters have. `A` is the topic's action.
pub struct CommonFaults<A> {
    nodes: NodeId,
    leader: NodeId,
    duration: Range<Micros>,
    action: PhantomData<A>,
}

impl<A: Act + LinkAction> CommonFaults<A> {
    /// About every second fault hits `leader`. A fault is repaired after `duration`.
    pub fn new(nodes: NodeId, leader: NodeId, duration: Range<Micros>) -> Self {
        CommonFaults { nodes, leader, duration, action: PhantomData }
    }

    pub fn crashes(&self) -> FaultKind {
        self.kind("crashes", |group| self.outage(group))
    }

    pub fn partitions(&self) -> FaultKind {
        let sides = self.groups().into_iter().filter(|side| side.len() < self.nodes.into());
        let episodes = sides.map(|side| vec![self.cut(&side), self.heal()]).collect();
        FaultKind { name: "partitions", is_default: true, episodes }
    }

    pub fn pauses(&self) -> FaultKind {
        let ms = (self.duration.end / MS / 2).next_multiple_of(100) as u32;
        self.kind("pauses", |group| {
            self.each(&group[..1], "pauses", |number| Fault::Pause(number, ms))
        })
    }

    pub fn delays(&self) -> FaultKind {
        self.kind("slow messages", |group| {
            self.each(&group[..1], "slows down", |number| Fault::Slow(number, SLOWDOWN))
        })
    }

    /// Not tried by default, because most protocols assume that disks last.
    pub fn lost_disks(&self) -> FaultKind {
        FaultKind {
            is_default: false,
            ..self.kind("lost disks", |group| self.each(group, "loses disk", Fault::Wipe))
        }
    }

    /// A node has to rely on its clock only while it hears nobody, so it is also cut off.
    pub fn slow_clocks(&self) -> FaultKind {
        self.kind("cut-off slow clocks", |group| {
            let alone = &group[..1];
            let mut episode =
                self.each(alone, "ticks slowly", |number| Fault::Drift(number, SLOW_CLOCK_PERCENT));
            episode.extend([self.cut(alone), self.heal()]);
            episode
        })
    }

    /// Nodes crash together, and restart in the opposite order.
    pub fn outage(&self, group: &[NodeId]) -> Episode {
        let mut episode = self.each(group, "crashes", Fault::Crash);
        episode.extend(group.iter().rev().map(|id| self.restart(*id)));
        episode
    }

    pub fn restart(&self, id: NodeId) -> Move {
        let label = format!("{} restarts", name(id, self.nodes.into()));
        Move::ordinary(A::from(Fault::Restart(node(id).id)), label)
            .about(node(id))
            .after(self.duration.clone())
    }

    pub fn cut(&self, side: &[NodeId]) -> Move {
        let nodes = self.nodes.into();
        // The action lists the side without the last node, so it stays possible if a remedy removes
        // that node.
        let has_last = side.contains(&(self.nodes - 1));
        let listed: Vec<_> = (0..self.nodes).filter(|id| side.contains(id) != has_last).collect();
        let cut = Move::fault(A::from(Fault::Cut(side_of(&listed, nodes))), "Partition");
        let smaller = if listed.len() < side.len() { &listed } else { side };
        Move { subject: smaller.first().copied().map(node), ..cut }
    }

    pub fn heal(&self) -> Move {
        Move::ordinary(A::from(Fault::Heal), "Network heals").after(self.duration.clone())
    }

    /// The nodes that fail together: one alone, or neighbours up to a majority.
    fn groups(&self) -> Vec<Vec<NodeId>> {
        // Repeating the leader and the size 1 makes them more likely.
        let firsts = (0..self.nodes).flat_map(|id| [id, self.leader]);
        let sizes = [1, 1, (self.nodes / 2).max(1), self.nodes / 2 + 1];
        firsts
            .flat_map(|first| {
                sizes.map(|size| (first..first + size).map(|id| id % self.nodes).collect())
            })
            .collect()
    }

    fn kind(&self, name: &'static str, episode: impl Fn(&[NodeId]) -> Episode) -> FaultKind {
        FaultKind {
            name,
            is_default: true,
            episodes: self.groups().iter().map(|group| episode(group)).collect(),
        }
    }

    /// The same fault for each node of a group, with labels such as “A {does}”.
    fn each(&self, group: &[NodeId], does: &str, fault: impl Fn(u32) -> Fault) -> Episode {
        let hit = |&id| {
            let label = format!("{} {does}", name(id, self.nodes.into()));
            Move::fault(A::from(fault(node(id).id)), label).about(node(id))
        };
        group.iter().map(hit).collect()
    }
}

/// A `Plan::sentence` that also names the sides of a partition.
pub fn step_sentence(step: &Move, events: &[Event]) -> String {
    match events.first() {
        Some(event) if step.action.starts_with("cut(") => format!("{} {}", event.head, event.text),
        _ => logged_sentence(step, events),
    }
}
