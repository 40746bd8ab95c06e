//! Failure detection: a node considers a peer dead once it has been silent for the time in the
//! setting `dead_after`, and until it is heard from again.
//!
//! Regular heartbeats are not simulated. Instead, every crash, restart and change of the network
//! records who has lost contact with whom, and schedules the first heartbeat where contact is back.

use crate::protocol::{Due, Protocol};
use crate::types::*;
use sim::Micros;

/// Nodes that have declared the same peers dead at the same time. They share one event in the log.
struct Suspicion {
    detected_by: NodeSet,
    dead: NodeSet,
}

impl Protocol {
    /// Must be called whenever a node crashes or restarts, or the network is cut or healed.
    pub(crate) fn connectivity_changed(&mut self, at: Micros) {
        // A peer that can be reached again gets hints again.
        for id in self.node_ids() {
            let unreachable = self.unreachable_from(id);
            if let Some(node) = self.node_mut(id) {
                node.past_hint_window &= unreachable;
            }
        }

        let dead_after = self.setup.settings.dead_after.micros();
        let is_detection_off = dead_after == 0;
        if is_detection_off {
            return;
        }

        let mut has_new_silence = false;
        for node in self.node_ids() {
            if self.is_up(node) {
                has_new_silence |= self.update_contacts(at, node);
            }
        }
        if has_new_silence {
            self.queue.schedule(at + dead_after, Due::DetectFailures);
        }
    }

    /// Records which peers a node has stopped or begun to hear. Returns whether one has fallen
    /// silent.
    fn update_contacts(&mut self, at: Micros, node: NodeId) -> bool {
        let heard = self.heard_by(node);
        let mut has_new_silence = false;

        for peer in self.node_ids().filter(|peer| *peer != node) {
            let was_silent = self.silent_since(node, peer).is_some();
            if has(heard, peer) {
                if was_silent || self.needs_direct_heartbeat(node, peer) {
                    self.set_silent_since(node, peer, None);
                    self.schedule_heartbeat(at, node, peer);
                }
            } else if !was_silent {
                self.set_silent_since(node, peer, Some(at));
                has_new_silence = true;
            }
        }
        has_new_silence
    }

    /// The nodes whose heartbeats reach this one. With Cassandra's consistency levels, nodes
    /// gossip, which carries heartbeats around a cut link.
    fn heard_by(&self, node: NodeId) -> NodeSet {
        let has_gossip = self.setup.settings.has_named_level();
        let mut heard = only(node);
        loop {
            let mut one_hop_further = heard;
            for peer in members(heard) {
                one_hop_further |= self.all_nodes() & !self.unreachable_from(peer);
            }
            if !has_gossip || one_hop_further == heard {
                return one_hop_further;
            }
            heard = one_hop_further;
        }
    }

    /// Whether `node` considers `peer` dead, and no heartbeat is on its way to change that. Gossip
    /// alone does not revive a peer: it must answer itself.
    fn needs_direct_heartbeat(&self, node: NodeId, peer: NodeId) -> bool {
        let is_that_heartbeat = |due: &Due| match *due {
            Due::Heartbeat { node: receiver, peer: sender } => receiver == node && sender == peer,
            _ => false,
        };
        let is_considered_dead =
            self.node(node).is_some_and(|node| has(node.considered_dead, peer));
        is_considered_dead && !self.queue.iter().any(|(_, due)| is_that_heartbeat(due))
    }

    fn schedule_heartbeat(&mut self, at: Micros, node: NodeId, peer: NodeId) {
        // A heartbeat takes as long as a write.
        let delay = self.setup.legs.w.sample(&mut self.random.heartbeat_delay).max(1);
        let arrives = at + delay + self.delay_between_dcs(node, peer);
        self.queue.schedule(arrives, Due::Heartbeat { node, peer });
    }

    fn silent_since(&self, node: NodeId, peer: NodeId) -> Option<Micros> {
        *self.node(node)?.silent_since.get(usize::from(peer))?
    }

    fn set_silent_since(&mut self, node: NodeId, peer: NodeId, since: Option<Micros>) {
        if let Some(node) = self.node_mut(node)
            && let Some(silent_since) = node.silent_since.get_mut(usize::from(peer))
        {
            *silent_since = since;
        }
    }

    /// Each running node declares the peers dead that fell silent at the time `cutoff` or earlier.
    pub(crate) fn declare_silent_peers_dead(&mut self, at: Micros, cutoff: Micros) {
        let mut suspicions: Vec<Suspicion> = Vec::new();
        for id in self.node_ids() {
            let is_overdue =
                |peer: &NodeId| self.silent_since(id, *peer).is_some_and(|since| since <= cutoff);
            let overdue = collect_set(self.node_ids().filter(is_overdue));

            let Some(node) = self.node_mut(id) else { continue };
            let newly_dead = overdue & !node.considered_dead;
            if !node.up || newly_dead == 0 {
                continue;
            }
            node.considered_dead |= newly_dead;

            match suspicions.iter_mut().find(|suspicion| suspicion.dead == newly_dead) {
                Some(suspicion) => insert(&mut suspicion.detected_by, id),
                None => suspicions.push(Suspicion { detected_by: only(id), dead: newly_dead }),
            }
        }

        for Suspicion { detected_by, dead } in suspicions {
            self.log_suspicion(at, detected_by, dead);
        }
    }

    /// A node receives the first heartbeat from `peer` after a silence.
    pub(crate) fn receive_heartbeat(&mut self, at: Micros, id: NodeId, peer: NodeId) {
        // The heartbeat is lost if contact has broken again.
        if !self.reaches(peer, id) {
            return;
        }
        let Some(node) = self.node_mut(id) else { return };
        // After a short silence, the peer was never considered dead.
        if !has(node.considered_dead, peer) {
            return;
        }

        remove(&mut node.considered_dead, peer);
        if self.nodes.iter().all(|node| !has(node.considered_dead, peer)) {
            self.log_heard_again(at, peer);
        }
        self.deliver_hints(at, id);
    }
}
