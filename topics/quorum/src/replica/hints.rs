//! Hinted handoff. A *hint* is a write that one node, the *holder*, keeps for a replica that could
//! not be reached, the *owner*. The holder sends it again and again, until the owner confirms it.

use crate::model::version;
use crate::protocol::{Due, Protocol};
use crate::types::*;
use sim::{MS, Micros};
use std::rc::Rc;

/// The time between two attempts to deliver hints.
const HINT_INTERVAL: Micros = 50 * MS;

/// Why a node holds a hint.
#[derive(Clone, Copy, PartialEq)]
pub enum HintCause {
    /// It coordinated the write, and considered the owner dead.
    OwnerConsideredDead,
    /// It coordinated the write, and the owner's acknowledgement had not come by the timeout.
    NoAcknowledgement,
    /// It accepted the write in place of the owner, in a sloppy quorum.
    StandIn,
}

impl Protocol {
    /// A holder has one hint for each owner and key, and merges newer versions into it.
    pub(crate) fn keep_hint(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        versions: &Versions,
        cause: HintCause,
    ) {
        self.observer.count_hint();
        let is_stand_in = cause == HintCause::StandIn;
        let Some(node) = self.node_mut(holder) else { return };

        let existing = node.hints.iter_mut().find(|hint| hint.owner == owner && hint.key == key);
        if let Some(hint) = existing {
            let has_changed = version::merge_all(Rc::make_mut(&mut hint.versions), versions);
            if has_changed {
                hint.sent = None;
            }
            hint.is_stand_in |= is_stand_in;
        } else {
            let versions = versions.clone();
            node.hints.push(Hint { owner, key, versions, since: at, sent: None, is_stand_in });
            self.log_hint(at, holder, owner, key, cause);
        }

        self.start_hint_timer(at, holder);
        self.check_durability(at, key);
    }

    /// Schedules the next attempt to deliver a node's hints, unless it has none or one is
    /// scheduled.
    fn start_hint_timer(&mut self, at: Micros, holder: NodeId) {
        let Some(node) = self.node_mut(holder) else { return };
        if !node.hints.is_empty() && !node.has_hint_timer {
            node.has_hint_timer = true;
            self.queue.schedule(at + HINT_INTERVAL, Due::DeliverHints(holder));
        }
    }

    pub(crate) fn fire_hint_timer(&mut self, at: Micros, holder: NodeId) {
        if let Some(node) = self.node_mut(holder) {
            node.has_hint_timer = false;
        }
        self.deliver_hints(at, holder);
    }

    /// Whether at least one of a node's hints would reach its owner now.
    pub(crate) fn can_deliver_hints(&self, holder: NodeId) -> bool {
        let Some(node) = self.node(holder) else { return false };
        node.hints.iter().any(|hint| self.reaches(holder, hint.owner))
    }

    /// Sends a running node's hints to the owners that it considers alive. A hint that was sent
    /// recently is skipped, because its confirmation may still come.
    pub(crate) fn deliver_hints(&mut self, at: Micros, holder: NodeId) {
        let resend_after = self.timeout().max(HINT_INTERVAL);
        let Some(node) = self.node_mut(holder) else { return };

        let mut to_send = Vec::new();
        if node.up {
            for hint in &mut node.hints {
                let is_due = hint.sent.is_none_or(|sent| sent + resend_after <= at);
                if is_due && !has(node.considered_dead, hint.owner) {
                    hint.sent = Some(at);
                    to_send.push(hint.clone());
                }
            }
        }

        for Hint { owner, key, versions, .. } in to_send {
            self.send_in_background(at, MessageKind::Replay, (holder, owner), key, versions);
        }
        self.start_hint_timer(at, holder);
    }

    /// The owner stores a hint, and confirms which versions it has received.
    pub(super) fn receive_hint(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        hint: &Message,
    ) {
        let was_new = self.merge_into_store(at, owner, hint.key, &hint.versions);
        self.log_hint_delivered(at, holder, owner, hint.key, was_new);

        let received = hint.versions.clone();
        self.send_in_background(at, MessageKind::ReplayAck, (owner, holder), hint.key, received);
    }

    /// The holder drops a confirmed hint. If newer versions were added to the hint after it was
    /// sent, it is kept and sent again.
    pub(super) fn receive_hint_ack(
        &mut self,
        at: Micros,
        owner: NodeId,
        holder: NodeId,
        ack: &Message,
    ) {
        self.observer.count_replay();
        let is_confirmed = |hint: &Hint| {
            hint.owner == owner && hint.key == ack.key && hint.versions == ack.versions
        };
        if let Some(node) = self.node_mut(holder) {
            node.hints.retain(|hint| !is_confirmed(hint));
        }
        self.check_durability(at, ack.key);
    }
}
