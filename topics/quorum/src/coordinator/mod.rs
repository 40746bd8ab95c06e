//! What a coordinator does for both reads and writes. The coordinator is the node that receives a
//! client's request. It asks the key's replicas, counts their answers, and answers the client once
//! the consistency level is met or its timeout has passed.
//!
//! In a *sloppy quorum*, a live node that is no replica of the key *stands in* for a dead replica,
//! and its answer counts. `write`, `read` and `read_repair` have the steps that differ.

mod read;
mod read_repair;
mod write;

use crate::protocol::{Due, Protocol};
use crate::types::*;
use read_repair::RepairTrigger;
use sim::Micros;
use std::rc::Rc;

/// A node that an operation can be sent to.
struct Target {
    node: NodeId,
    /// The dead replica that the node replaces; `None` if it is a replica itself.
    stands_in_for: Option<NodeId>,
}

/// What a replica's answer means for its operation.
#[derive(PartialEq)]
enum ReplyEffect {
    /// The answer is late, or comes from a data centre whose answers are not needed.
    NotCounted,
    Counted,
    /// The answer has counted, and the consistency level is met.
    LevelMet,
}

fn nodes_of(targets: &[Target]) -> impl Iterator<Item = NodeId> {
    targets.iter().map(|target| target.node)
}

impl Protocol {
    /// The coordinator receives a client's request.
    pub(crate) fn coordinate(&mut self, at: Micros, id: OpId, coordinator: NodeId) {
        let Some(op) = self.live_op_mut(id) else { return };
        // The client may have given up meanwhile.
        if !op.seeks_coordinator() {
            return;
        }
        op.received = Some(at);
        let Op { kind, key, .. } = *op;

        let (targets, missing) = self.choose_targets(key, self.considered_dead_by(coordinator));
        let needed = self.needed(kind, key, self.dc(coordinator));
        let past_hint_window = self.node(coordinator).map_or(0, |node| node.past_hint_window);
        if let Some(op) = self.live_op_mut(id) {
            op.needed = needed;
            op.missing = missing;
            op.past_hint_window = past_hint_window;
        }

        // Until a failure is detected, the replica counts as alive here, and the operation may time
        // out instead.
        let alive = collect_set(nodes_of(&targets));
        if !self.is_quorum(kind, key, coordinator, alive) && !self.always_succeeds(kind) {
            return self.decide(at, id, Outcome::Unavailable, Rc::default());
        }

        if let Some(op) = self.live_op_mut(id) {
            op.phase = Phase::Gathering;
        }
        self.schedule_for_op(at + self.timeout(), id, Due::CoordinatorTimeout(id));
        match kind {
            OpKind::Write => self.send_write(at, id, coordinator, &targets),
            OpKind::Read => self.send_read(at, id, coordinator, &targets),
        }

        self.log_coordinated(at, id);
        if kind == OpKind::Write && self.setup.settings.hinted_handoff {
            let replaced = collect_set(targets.iter().filter_map(|target| target.stands_in_for));
            let without_hint = set_of(self.replicas(key)) & past_hint_window & !replaced;
            self.log_withheld_hints(at, coordinator, without_hint);
        }
    }

    fn considered_dead_by(&self, node: NodeId) -> NodeSet {
        self.node(node).map_or(0, |node| node.considered_dead)
    }

    /// Returns the nodes to send an operation to, and the dead replicas that have no stand-in. In a
    /// sloppy quorum, the next live nodes on the ring stand in for the dead replicas.
    fn choose_targets(&self, key: KeyId, dead: NodeSet) -> (Vec<Target>, NodeSet) {
        let replicas = self.replicas(key);
        let is_alive = |node: &NodeId| !has(dead, *node);
        let live_replicas = replicas.iter().copied().filter(is_alive);
        let mut targets: Vec<_> =
            live_replicas.map(|node| Target { node, stands_in_for: None }).collect();

        let ring = self.setup.rings.get(usize::from(key)).map_or(&[][..], |ring| ring);
        let mut stand_ins =
            ring.iter().copied().filter(|node| !replicas.contains(node) && is_alive(node));
        let mut missing = 0;
        for dead_replica in replicas.iter().copied().filter(|node| !is_alive(node)) {
            if self.setup.settings.sloppy_quorum
                && let Some(node) = stand_ins.next()
            {
                targets.push(Target { node, stands_in_for: Some(dead_replica) });
            } else {
                insert(&mut missing, dead_replica);
            }
        }
        (targets, missing)
    }

    /// Records a replica's answer to a read or a write, and counts it if it helps to meet the
    /// consistency level.
    fn record_reply(&mut self, at: Micros, id: OpId, from: NodeId, reply: &Message) -> ReplyEffect {
        let Some(op) = self.live_op(id) else { return ReplyEffect::NotCounted };
        let Op { kind, key, coordinator, .. } = *op;
        let is_digest = reply.kind == MessageKind::Digest;

        // A read of digests needs its one full answer, from whichever data centre.
        let is_awaited_full_answer = !is_digest && op.digests != 0;
        let is_surplus = self.has_quorum_in_dc_of(op, from) && !is_awaited_full_answer;
        let is_from_counted_dc = self.level(kind).counts(self.dc(from), self.dc(coordinator));
        let counted = op.phase.accepts_replies() && is_from_counted_dc && !is_surplus;

        let Some(op) = self.live_op_mut(id) else { return ReplyEffect::NotCounted };
        if !has(op.waiting, from) {
            return ReplyEffect::NotCounted;
        }
        remove(&mut op.waiting, from);
        op.replies.push(Reply { from, at, versions: reply.versions.clone(), is_digest, counted });
        if !counted {
            return ReplyEffect::NotCounted;
        }

        insert(&mut op.counted, from);
        let answered = op.counted;
        if self.is_quorum(kind, key, coordinator, answered) {
            ReplyEffect::LevelMet
        } else {
            ReplyEffect::Counted
        }
    }

    /// Records the outcome of an operation and sends the coordinator's answer to the client.
    /// `versions` is what a read returns; a write ignores it.
    fn decide(&mut self, at: Micros, id: OpId, outcome: Outcome, versions: Versions) {
        let Some(op) = self.live_op_mut(id) else { return };
        debug_assert!(op.decided.is_none(), "a coordinator decides once");
        op.decided = Some(at);
        op.outcome = Some(outcome);
        op.phase = Phase::Answering;

        let payload = match op.kind {
            OpKind::Read => {
                op.versions = versions.clone();
                versions
            }
            OpKind::Write => Rc::default(),
        };
        let route = (Endpoint::Node(op.coordinator), Endpoint::Client(op.client));
        self.send(at, id, MessageKind::Answer, route, payload);

        self.log_decided(at, id);
        self.repair_in_background(at, id, RepairTrigger::Progress);
    }

    /// The coordinator's timeout has passed. An undecided operation ends now, and even a decided
    /// one has work left for the replicas that have not answered.
    pub(crate) fn stop_waiting_for_replicas(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let kind = op.kind;
        let is_timer_lost_in_crash = op.phase == Phase::Orphaned
            || !self.is_up(op.coordinator)
            || (kind == OpKind::Write && op.is_forgotten);
        if is_timer_lost_in_crash {
            return;
        }

        if op.phase.waits_for_replicas() {
            let outcome = if self.always_succeeds(kind) { Outcome::Ok } else { Outcome::Timeout };
            self.decide(at, id, outcome, Rc::default());
        }

        match kind {
            OpKind::Write => self.keep_hints_for_silent_replicas(at, id),
            OpKind::Read => self.repair_after_timeout(at, id),
        }
    }

    /// A crashed coordinator forgets its unfinished operations.
    pub(crate) fn orphan_operations(&mut self, coordinator: NodeId) {
        for op in &mut self.ops {
            let is_in_progress = op.received.is_some() && op.pending_events > 0;
            if op.coordinator != coordinator || !is_in_progress {
                continue;
            }
            let op = Rc::make_mut(op);
            op.is_forgotten = true;
            if op.phase.waits_for_replicas() {
                op.phase = Phase::Orphaned;
            }
        }
    }
}
