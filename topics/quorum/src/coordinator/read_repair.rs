//! Read repair: a read's coordinator sends the newest versions to the replicas that answered with
//! older ones.
//!
//! *Blocking* repair does so before it answers the client, and waits for the confirmations.
//! *Background* repair does so afterwards, and also uses the answers that came too late to count.

use super::read::have_same_digest;
use crate::model::version;
use crate::protocol::{Due, Protocol};
use crate::settings::{ReadRepair, ReplicasAsked};
use crate::types::*;
use sim::Micros;
use std::rc::Rc;

/// Why the coordinator checks whether a background repair can begin.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RepairTrigger {
    /// An answer has arrived, or the result was decided. Outstanding answers are still awaited.
    Progress,
    /// The timeout has passed, so the repair makes do with the answers that it has.
    Timeout,
}

// Blocking repair.
impl Protocol {
    /// Makes sure that a quorum stores `newest` before the read returns it.
    pub(super) fn repair_before_answering(&mut self, at: Micros, id: OpId, newest: Versions) {
        let Some(op) = self.live_op(id) else { return };
        let replicas = set_of(self.replicas(op.key));
        let dead = replicas & self.considered_dead_by(op.coordinator);
        let Some(quorum) = self.quorum_to_repair(op, dead) else {
            if let Some(op) = self.live_op_mut(id) {
                op.missing = dead;
            }
            return self.decide(at, id, Outcome::Unavailable, Rc::default());
        };

        // Only the key's own replicas are repaired. A stand-in in a sloppy quorum holds just a
        // hint.
        let older_replies =
            op.counted_replies().filter(|reply| !have_same_digest(&reply.versions, &newest));
        let stale = replicas & collect_set(older_replies.map(|reply| reply.from));
        if stale == 0 {
            return self.decide(at, id, Outcome::Ok, newest);
        }

        // A member of the quorum that has not answered may be stale, too.
        let to_repair = quorum & (stale | !op.counted);
        if let Some(op) = self.live_op_mut(id) {
            op.phase = Phase::Repairing;
            op.repairs_needed = to_repair.count_ones() as u8;
            op.versions = newest;
        }
        self.send_blocking_repairs(at, id, to_repair);
        self.log_repairing(at, id);

        if let Some(delay) = self.speculation_delay()
            && self.setup.settings.replicas_asked == ReplicasAsked::Needed
        {
            let others = replicas & !quorum & !dead;
            self.schedule_for_op(at + delay, id, Due::RepairOthers(id, others));
        }
    }

    /// The replicas that must have what a read returns. After a digest mismatch, Cassandra replaces
    /// those that it has found dead since they answered; `None` if too few are left.
    fn quorum_to_repair(&self, read: &Op, dead: NodeSet) -> Option<NodeSet> {
        if !read.is_rereading || self.has_stand_ins() {
            return Some(read.counted);
        }
        let Op { kind, key, coordinator, .. } = *read;
        let candidates = members(read.counted).chain(self.replicas(key).iter().copied());
        let alive: Vec<_> = candidates.filter(|node| !has(dead, *node)).collect();

        let quorum = self.first_quorum_among(kind, key, coordinator, &alive);
        self.is_quorum(kind, key, coordinator, quorum).then_some(quorum)
    }

    fn send_blocking_repairs(&mut self, at: Micros, id: OpId, nodes: NodeSet) {
        let Some(op) = self.live_op_mut(id) else { return };
        op.repairing |= nodes;
        let coordinator = op.coordinator;
        let newest = op.versions.clone();
        for node in members(nodes) {
            self.send_repair(at, id, (coordinator, node), &newest);
        }
    }

    fn send_repair(&mut self, at: Micros, id: OpId, route: (NodeId, NodeId), newest: &Versions) {
        self.observer.count_repair();
        self.send_between_nodes(at, id, MessageKind::Repair, route, newest.clone());
    }

    /// A repair that is not confirmed in time also goes to the replicas outside the read's quorum,
    /// as in Cassandra.
    pub(crate) fn repair_others(&mut self, at: Micros, id: OpId, mut others: NodeSet) {
        let Some(op) = self.live_op(id) else { return };
        // The repair may have been confirmed, or the read have timed out.
        if op.phase != Phase::Repairing {
            return;
        }

        if self.is_local(OpKind::Read) {
            others &= self.nodes_of_dc(self.dc(op.coordinator));
        }
        if others != 0 {
            self.send_blocking_repairs(at, id, others);
            self.log_speculation(at, id, "repairs", others);
        }
    }

    /// A replica confirms a repair. A blocked read needs one confirmation for each stale member of
    /// its quorum.
    pub(crate) fn receive_repair_ack(&mut self, at: Micros, id: OpId, from: NodeId) {
        let Some(op) = self.live_op_mut(id) else { return };
        remove(&mut op.repairing, from);
        op.repairs_needed = op.repairs_needed.saturating_sub(1);

        if op.phase == Phase::Repairing && op.repairs_needed == 0 {
            op.repairing = 0;
            let newest = op.versions.clone();
            self.decide(at, id, Outcome::Ok, newest);
        }
    }
}

// Background repair.
impl Protocol {
    /// Repairs the stale replicas of a successful read, once all that were asked have answered or
    /// the coordinator has stopped waiting for them. Before that, it does nothing.
    pub(super) fn repair_in_background(&mut self, at: Micros, id: OpId, trigger: RepairTrigger) {
        let is_enabled = self.setup.settings.read_repair == ReadRepair::Background;
        let Some(op) = self.live_op_mut(id) else { return };
        let is_successful_read =
            op.kind == OpKind::Read && op.decided.is_some() && op.outcome == Some(Outcome::Ok);
        let is_still_waiting = op.waiting != 0 && trigger != RepairTrigger::Timeout;
        if op.background_repair_done || !is_successful_read || is_still_waiting {
            return;
        }
        if !is_enabled {
            op.background_repair_done = true;
            return;
        }

        let Some(op) = self.live_op(id) else { return };
        let coordinator = op.coordinator;
        let newest = newest_of_full_replies(op);
        let differing = || op.replies.iter().filter(|reply| reply.versions != newest);

        // A digest shows that a replica differs but not whether it is behind, so its versions are
        // fetched first.
        let to_fetch: Vec<NodeId> =
            differing().filter(|reply| reply.is_digest).map(|reply| reply.from).collect();
        if !to_fetch.is_empty() && trigger != RepairTrigger::Timeout {
            return self.fetch_full_versions(at, id, &to_fetch);
        }

        let replicas = self.replicas(op.key);
        let stale: Vec<NodeId> = differing()
            .filter(|reply| !reply.is_digest && replicas.contains(&reply.from))
            .map(|reply| reply.from)
            .collect();
        if let Some(op) = self.live_op_mut(id) {
            op.background_repair_done = true;
        }
        for node in &stale {
            self.send_repair(at, id, (coordinator, *node), &newest);
        }
        if !stale.is_empty() {
            self.log_background_repair(at, id, set_of(&stale));
        }
    }

    /// Asks replicas that have sent a digest for their versions, with a new timeout.
    fn fetch_full_versions(&mut self, at: Micros, id: OpId, nodes: &[NodeId]) {
        let Some(op) = self.live_op_mut(id) else { return };
        op.waiting |= set_of(nodes);
        let coordinator = op.coordinator;

        for node in nodes {
            self.send_between_nodes(at, id, MessageKind::Read, (coordinator, *node), Rc::default());
        }
        self.schedule_for_op(at + self.timeout(), id, Due::CoordinatorTimeout(id));
    }

    /// Starts the background repair at a read's timeout, unless an unanswered request was sent
    /// later and has not had its own timeout yet.
    pub(super) fn repair_after_timeout(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let has_time_left = |message: &Message| {
            message.kind == MessageKind::Read
                && message.to.as_node().is_some_and(|node| has(op.waiting, node))
                && at < message.sent + self.timeout()
        };
        if !op.messages.iter().any(has_time_left) {
            self.repair_in_background(at, id, RepairTrigger::Timeout);
        }
    }
}

/// What a read returned, merged with every full answer, including the late ones.
fn newest_of_full_replies(read: &Op) -> Versions {
    let mut newest = read.versions.clone();
    for reply in read.replies.iter().filter(|reply| !reply.is_digest) {
        if reply.versions != newest {
            version::merge_all(Rc::make_mut(&mut newest), &reply.versions);
        }
    }
    newest
}
