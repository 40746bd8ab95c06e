//! How a coordinator writes: it stamps the new version, sends it to all replicas that it considers
//! alive, and waits for enough acknowledgements.
//!
//! With *hinted handoff*, it keeps a *hint* for each replica that misses the write, and delivers it
//! later (see `replica::hints`).

use super::{ReplyEffect, Target, nodes_of};
use crate::model::entry::{self, Dot, Entry};
use crate::model::level::Level;
use crate::model::version::{self, Lamport, Stamp};
use crate::protocol::Protocol;
use crate::replica::HolderRole;
use crate::settings::ConflictResolution;
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
    pub(super) fn send_write(
        &mut self,
        at: Micros,
        id: OpId,
        coordinator: NodeId,
        targets: &[Target],
    ) {
        let Some(entry) = self.live_op(id).and_then(|op| self.new_entry(at, op, coordinator))
        else {
            return impossible!("a write’s client, coordinator and key exist");
        };
        let new_version: Versions = Rc::new(vec![entry]);

        let Some(op) = self.live_op_mut(id) else { return };
        op.versions = new_version.clone();
        op.asked = collect_set(nodes_of(targets));
        op.waiting = op.asked;
        let key = op.key;
        let need_hints = op.missing & !op.past_hint_window;

        // With vector clocks, a write travels with its siblings. `Entry::dot` says why.
        let with_siblings = self.record_issued_entry(coordinator, key, entry);
        let payload = with_siblings.unwrap_or_else(|| new_version.clone());
        for target in targets {
            let kind = match target.stands_in_for {
                Some(dead_replica) => MessageKind::HintedWrite(dead_replica),
                None => MessageKind::Write,
            };
            self.send_between_nodes(at, id, kind, (coordinator, target.node), payload.clone());
        }

        if !self.setup.settings.hinted_handoff {
            return;
        }
        for owner in members(need_hints) {
            self.keep_hint(at, coordinator, owner, key, &payload, HolderRole::Coordinator);
        }
        // At the level ANY, a hint is as good as an acknowledgement.
        if need_hints != 0 && self.setup.write_level == Level::Any {
            self.decide(at, id, Outcome::Ok, new_version);
        }
    }

    /// Creates the entry of a write, with its timestamp or logical clock.
    fn new_entry(&self, at: Micros, op: &Op, coordinator: NodeId) -> Option<Entry> {
        let key = usize::from(op.key);
        let node = self.node(coordinator)?;
        let node_in_clock = coordinator as u8;

        let (stamp, dot) = match self.setup.settings.conflict_resolution {
            ConflictResolution::LastWriteWins => {
                (Stamp::Time(self.local_time(coordinator, at)), None)
            }
            ConflictResolution::LamportClocks => {
                (Stamp::Lamport(Lamport { counter: node.lamport, node: node_in_clock }), None)
            }
            ConflictResolution::VectorClocks => {
                let seen_by_client = entry::context(self.client(op.client)?.context.get(key)?);
                let seen_by_node = entry::context(node.store.get(key)?);

                // A node that has lost its counter with its disk goes on from the highest one that
                // it has heard of.
                let highest_heard_of = seen_by_client.join(&seen_by_node).get(node_in_clock);
                let counter = highest_heard_of.max(node.issued.get(key)?.counter) + 1;
                let dot = Dot { node: node_in_clock, counter, client: op.client };
                (Stamp::Vector(seen_by_client), Some(dot))
            }
        };
        Some(Entry { value: op.value, stamp, dot, is_tombstone: self.is_delete(op.value) })
    }

    /// Records a new entry at its coordinator, and returns it together with that coordinator's
    /// concurrent writes of the key. `None` if the run has no vector clocks.
    fn record_issued_entry(
        &mut self,
        coordinator: NodeId,
        key: KeyId,
        entry: Entry,
    ) -> Option<Versions> {
        let issued = self.node_mut(coordinator)?.issued.get_mut(usize::from(key))?;
        issued.counter = entry.dot?.counter;
        version::merge(Rc::make_mut(&mut issued.siblings), entry);
        Some(issued.siblings.clone())
    }

    /// The coordinator receives a replica's acknowledgement of a write.
    pub(crate) fn receive_ack(&mut self, at: Micros, id: OpId, from: NodeId, ack: &Message) {
        let effect = self.record_reply(at, id, from, ack);
        if effect == ReplyEffect::NotCounted {
            return;
        }
        self.log_reply(at, id, from);

        if effect == ReplyEffect::LevelMet
            && let Some(op) = self.live_op(id)
        {
            self.decide(at, id, Outcome::Ok, op.versions.clone());
        }
    }

    /// At a write's timeout, the replicas that have not acknowledged it get a hint. As in
    /// Cassandra, they do so even if the write has succeeded.
    pub(super) fn keep_hints_for_silent_replicas(&mut self, at: Micros, id: OpId) {
        if !self.setup.settings.hinted_handoff {
            return;
        }
        let Some(op) = self.live_op(id) else { return };
        let Some(write) = op.messages.iter().find(|message| message.is_write()) else { return };
        let payload = write.versions.clone();
        let Op { coordinator, key, .. } = *op;

        let excluded = op.past_hint_window | only(coordinator);
        let owners: Vec<NodeId> = members(op.waiting)
            .filter_map(|node| self.intended_replica(op, node))
            .filter(|owner| !has(excluded, *owner))
            .collect();
        for owner in owners {
            self.keep_hint(at, coordinator, owner, key, &payload, HolderRole::Coordinator);
        }
    }

    /// The replica that the write to `node` was meant for: the node itself, or the dead replica
    /// that it stood in for.
    fn intended_replica(&self, write: &Op, node: NodeId) -> Option<NodeId> {
        if self.replicas(write.key).contains(&node) {
            return Some(node);
        }
        let mut to_node = write.messages.iter().filter(|sent| sent.to == Endpoint::Node(node));
        to_node.find_map(|message| match message.kind {
            MessageKind::HintedWrite(dead_replica) => Some(dead_replica),
            _ => None,
        })
    }
}
