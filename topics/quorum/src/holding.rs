//! Messages that are slow on purpose: those that the reader holds up, and those of the worst case.

use crate::protocol::{Due, Protocol};
use crate::settings::MessageDelays;
use crate::subjects;
use crate::types::*;
use explainer::{Tone, impossible};
use sim::{MS, Micros};

/// How long a write is held up.
pub const HOLD: Micros = 200 * MS;
/// In the worst case: the delay of the quickest message, and how much later each further replica
/// follows.
const QUICK: Micros = 6 * MS;
const STAGGER: Micros = 3 * MS;
/// In the worst case: the delay of a write that its level can do without. It ends within the
/// default timeout.
const SLOW: Micros = 75 * MS;

/// In the worst case: the delay of a write to the last of these replicas, if its level can do
/// without it.
pub fn slowest_write(replicas: usize) -> Micros {
    SLOW + replicas.saturating_sub(1) as Micros * STAGGER
}

/// A write that was held up on its way to a node.
#[derive(Clone)]
pub struct Hold {
    op: OpId,
    to: NodeId,
    since: Micros,
}

impl Protocol {
    /// The writes on their way to a node that have not been held up: each one's operation, and its
    /// index in that.
    pub(crate) fn holdable(&self, node: NodeId) -> Vec<(OpId, u16)> {
        let write = |(_, due): (Micros, &Due)| {
            let Due::Arrive(id, index) = *due else { return None };
            let message = self.op(id)?.messages.get(usize::from(index))?;
            (message.to == Place::Node(node) && self.can_hold(message)).then_some((id, index))
        };
        self.queue.iter().filter_map(write).collect()
    }

    pub(crate) fn can_hold(&self, message: &Message) -> bool {
        message.is_write() && message.lost.is_none() && self.held_since(message).is_none()
    }

    pub(crate) fn hold(&mut self, at: Micros, node: NodeId) -> Result<(), String> {
        let writes = self.holdable(node);
        let name = self.naming.node(node);
        if writes.is_empty() {
            return Err(format!(
                "no write that could be held up is on its way to {name}; write a new {} first",
                self.naming.value_noun()
            ));
        }
        self.queue.retain(
            |_, due| !matches!(due, Due::Arrive(id, index) if writes.contains(&(*id, *index))),
        );
        for (op, index) in writes {
            let Some(message) =
                self.live_op_mut(op).and_then(|op| op.messages.get_mut(usize::from(index)))
            else {
                impossible!("a message on its way is kept");
                continue;
            };
            message.arrives += HOLD;
            let arrives = message.arrives;
            self.queue.schedule(arrives, Due::Arrive(op, index));
            self.holds.push(Hold { op, to: node, since: at });
        }
        let text = format!(
            "It will arrive {} ms late. Until then, {name} answers reads without it.",
            HOLD / MS
        );
        self.log_event(
            at,
            format!("The write to {name} is held up."),
            text,
            Tone::Warn,
            Some(subjects::node(node)),
        );
        Ok(())
    }

    fn held_since(&self, message: &Message) -> Option<Micros> {
        let is_its =
            |hold: &&Hold| message.op == Some(hold.op) && message.to == Place::Node(hold.to);
        self.holds.iter().find(is_its).filter(|_| message.is_write()).map(|hold| hold.since)
    }

    pub(crate) fn is_held(&self, message: &Message, at: Micros) -> bool {
        self.held_since(message).is_some_and(|since| at < since + HOLD)
    }

    /// The share of its way that a message has come. It stands still while it is held up, and where
    /// it is lost.
    pub(crate) fn progress(&self, message: &Message, at: Micros) -> f32 {
        let moving_time = |until: Micros| {
            let held =
                self.held_since(message).map_or(0, |since| until.saturating_sub(since).min(HOLD));
            until.saturating_sub(message.sent + held)
        };
        moving_time(at.min(message.lost.unwrap_or(message.arrives))) as f32
            / moving_time(message.arrives).max(1) as f32
    }

    /// The delays that keep a write's replicas and a read's as far apart as they can be: writes
    /// reach the replicas from the first on, and reads are answered from the last on. `None` if the
    /// run has other delays.
    pub(crate) fn worst_delay(
        &self,
        kind: MessageKind,
        key: KeyId,
        from: NodeId,
        to: NodeId,
    ) -> Option<Micros> {
        if self.setup.settings.delays != MessageDelays::WorstCase {
            return None;
        }
        let replicas = self.replicas(key).iter();
        Some(match kind {
            MessageKind::Write => {
                let rank = replicas.take_while(|node| **node != to).count() as Micros;
                let quick = self.just_enough(OpKind::Write, key, from, self.replicas(key));
                rank * STAGGER + if has(quick, to) { QUICK } else { SLOW }
            }
            MessageKind::Response | MessageKind::Digest => {
                QUICK + replicas.rev().take_while(|node| **node != from).count() as Micros * STAGGER
            }
            _ => QUICK,
        })
    }
}
