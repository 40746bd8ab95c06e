//! How a coordinator reads: it asks replicas, waits for enough answers, and returns the newest
//! version among them.
//!
//! With *digest reads*, only the nearest replica sends its versions, and the others send a hash of
//! theirs. If the hashes differ, a second round fetches the versions from all of them. With
//! *speculative retry*, a read that takes too long asks one more replica.

use super::{RepairTrigger, ReplyEffect, Target, nodes_of};
use crate::model::entry::Entry;
use crate::model::level::Level;
use crate::model::version;
use crate::protocol::{Due, Protocol};
use crate::settings::{ReadRepair, ReplicasAsked};
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
    pub(super) fn send_read(
        &mut self,
        at: Micros,
        id: OpId,
        coordinator: NodeId,
        targets: &[Target],
    ) {
        let Some(key) = self.live_op(id).map(|op| op.key) else { return };

        let mut to_ask = self.nearest_first(coordinator, collect_set(nodes_of(targets)));
        if self.setup.settings.replicas_asked == ReplicasAsked::Needed {
            let quorum = self.first_quorum_among(OpKind::Read, key, coordinator, &to_ask);
            to_ask.retain(|node| has(quorum, *node));
        }

        let all_but_nearest = to_ask.iter().copied().skip(1);
        let uses_digests = self.setup.settings.digest_reads;
        let digests = if uses_digests { collect_set(all_but_nearest) } else { 0 };
        if let Some(op) = self.live_op_mut(id) {
            op.asked = set_of(&to_ask);
            op.waiting = op.asked;
            op.digests = digests;
        }

        for node in to_ask {
            let kind = if has(digests, node) { MessageKind::DigestRead } else { MessageKind::Read };
            self.send_between_nodes(at, id, kind, (coordinator, node), Rc::default());
        }
        if let Some(delay) = self.speculation_delay() {
            self.schedule_for_op(at + delay, id, Due::Speculate(id));
        }
    }

    /// Sorts nodes by preference: first the coordinator itself, then the nodes of its data centre,
    /// then all others. Within these groups, they keep the order of the ring.
    fn nearest_first(&self, coordinator: NodeId, nodes: NodeSet) -> Vec<NodeId> {
        let node_count = self.nodes.len() as NodeId;
        let in_ring_order = || {
            let ring = (0..node_count).map(|step| (coordinator + step) % node_count);
            ring.filter(|node| has(nodes, *node))
        };
        let is_local = |node: &NodeId| self.dc(*node) == self.dc(coordinator);

        let local = in_ring_order().filter(is_local);
        let remote = in_ring_order().filter(|node| !is_local(node));
        local.chain(remote).collect()
    }

    /// How long a read waits before a speculative retry; `None` if those are turned off, or would
    /// come after the timeout.
    pub(super) fn speculation_delay(&self) -> Option<Micros> {
        let delay = self.setup.settings.speculative_retry_after.micros();
        (delay > 0 && delay < self.timeout()).then_some(delay)
    }

    /// Cassandra never speculates at EACH_QUORUM, and after a digest mismatch only if the read
    /// needs a majority.
    fn may_speculate(&self, op: &Op) -> bool {
        match (self.setup.read_level, op.phase) {
            (Level::EachQuorum, _) => false,
            (_, Phase::Gathering) | (Level::LocalQuorum, Phase::Comparing) => true,
            (level, Phase::Comparing) => {
                let majority = Level::Quorum.needed(&self.replication_factors(level, op.key), 0);
                op.needed >= majority
            }
            _ => false,
        }
    }

    /// Speculative retry: the read has waited long enough and asks one more replica.
    pub(crate) fn speculate(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        // Most reads have enough answers by now.
        if !self.may_speculate(op) {
            return;
        }
        // Every replica that could help may have been asked already.
        let Some(next) = self.next_node_to_ask(op) else { return };

        let coordinator = op.coordinator;
        let has_full_answer = op.replies.iter().any(|reply| !reply.is_digest);
        let wants_digest = self.setup.settings.digest_reads && has_full_answer && !op.is_rereading;
        if let Some(op) = self.live_op_mut(id) {
            insert(&mut op.asked, next);
            insert(&mut op.waiting, next);
            if wants_digest {
                insert(&mut op.digests, next);
            }
        }

        let kind = if wants_digest { MessageKind::DigestRead } else { MessageKind::Read };
        self.send_between_nodes(at, id, kind, (coordinator, next), Rc::default());
        self.log_speculation(at, id, "asks", only(next));
    }

    /// The nearest node that a read has not asked yet, and whose answer would count.
    fn next_node_to_ask(&self, read: &Op) -> Option<NodeId> {
        let coordinator = read.coordinator;
        // A strict quorum keeps to the replicas that seemed alive when the read began.
        let dead =
            if self.has_stand_ins() { self.considered_dead_by(coordinator) } else { read.missing };
        let (targets, _) = self.choose_targets(read.key, dead);

        let would_count =
            |node: &NodeId| self.setup.read_level.counts(self.dc(*node), self.dc(coordinator));
        let candidates = collect_set(nodes_of(&targets).filter(would_count)) & !read.asked;
        self.nearest_first(coordinator, candidates).first().copied()
    }

    /// The coordinator receives a replica's versions, or a digest of them.
    pub(crate) fn receive_read_reply(
        &mut self,
        at: Micros,
        id: OpId,
        from: NodeId,
        message: &Message,
    ) {
        // A late answer from before a digest mismatch does not count.
        let is_of_this_round =
            self.live_op(id).is_some_and(|op| op.is_rereading == message.is_reread);
        if !is_of_this_round {
            return;
        }

        // After the read has been answered, background repair may fetch the versions behind a
        // digest.
        let Some(op) = self.live_op_mut(id) else { return };
        let replaces_digest = op.decided.is_some()
            && message.kind != MessageKind::Digest
            && op.replies.iter().any(|reply| reply.from == from && reply.is_digest);
        if replaces_digest {
            if let Some(reply) = op.replies.iter_mut().find(|reply| reply.from == from) {
                reply.versions = message.versions.clone();
                reply.is_digest = false;
            }
            remove(&mut op.waiting, from);
            return self.repair_in_background(at, id, RepairTrigger::Progress);
        }

        let effect = self.record_reply(at, id, from, message);
        self.log_reply(at, id, from);

        let Some(op) = self.live_op(id) else { return };
        let has_full_answer = op.counted_replies().any(|reply| !reply.is_digest);
        if effect == ReplyEffect::LevelMet && has_full_answer {
            self.compare_digests(at, id);
        } else {
            self.repair_in_background(at, id, RepairTrigger::Progress);
        }
    }

    /// Enough replicas have answered. The read can go on unless their digests differ.
    fn compare_digests(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let Some(first) = op.counted_replies().next() else {
            return impossible!("enough answers are at least one");
        };

        let has_digests = self.setup.settings.digest_reads && !op.is_rereading;
        let differs = |reply: &Reply| !have_same_digest(&reply.versions, &first.versions);
        if has_digests && op.counted_replies().skip(1).any(differs) {
            self.read_again_in_full(at, id);
        } else {
            self.reconcile(at, id);
        }
    }

    /// After a digest mismatch, the coordinator starts over, and asks the same replicas for the
    /// versions themselves.
    fn read_again_in_full(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op_mut(id) else { return };
        op.phase = Phase::Comparing;
        op.is_rereading = true;
        op.waiting = op.asked;
        op.counted = 0;
        op.digests = 0;
        op.replies.clear();
        let coordinator = op.coordinator;
        let elapsed = at - op.received.unwrap_or(at);

        for node in members(op.asked) {
            self.send_between_nodes(at, id, MessageKind::Read, (coordinator, node), Rc::default());
        }
        self.log_mismatch(at, id);

        // If the time for a speculative retry has passed already, the second round gets one now.
        if self.speculation_delay().is_some_and(|delay| elapsed >= delay) {
            self.speculate(at, id);
        }
    }

    /// Merges the answers into what the read returns: the newest version, or all siblings.
    fn reconcile(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let Some(first) = op.counted_replies().next() else {
            return impossible!("enough answers are at least one");
        };

        // Equal answers are skipped, because merging them would copy the shared list.
        let mut merged = first.versions.clone();
        for reply in op.counted_replies().filter(|reply| reply.versions != first.versions) {
            version::merge_all(Rc::make_mut(&mut merged), &reply.versions);
        }

        if self.setup.settings.read_repair == ReadRepair::Blocking {
            self.repair_before_answering(at, id, merged);
        } else {
            self.decide(at, id, Outcome::Ok, merged);
        }
    }
}

pub(super) fn have_same_digest(a: &[Entry], b: &[Entry]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.has_same_digest(b))
}
