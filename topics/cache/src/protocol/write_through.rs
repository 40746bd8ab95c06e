//! Write-through: a cache node sends each write on to the database, and stores and acknowledges it
//! only after the commit. Writes of the same key go one after the other, so that the cache stores
//! them in the order of their commits.

use super::Protocol;
use super::entries::NewValue;
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::collections::VecDeque;

impl Protocol {
    /// Puts a client's write into its key's queue, and sends it on if it is the only one.
    pub(super) fn queue_write_through(&mut self, at: Micros, id: NodeId, put: &Message) {
        let Some(request) = put.request else {
            return impossible!("a write belongs to a request");
        };
        let key = put.key;
        let Some(node) = self.node_mut(id) else { return };
        match node.pending_writes.iter_mut().find(|writes| writes.key == key) {
            Some(writes) => writes.waiting.push_back(request),
            None => {
                node.pending_writes.push(PendingWrites { key, waiting: VecDeque::from([request]) });
                self.send_next_write(at, id, key);
            }
        }
    }

    /// Sends the next write of a key to the database. Writes that have waited for too long are
    /// refused.
    fn send_next_write(&mut self, at: Micros, id: NodeId, key: KeyId) {
        while let Some(request) = self.first_pending_write(id, key) {
            if !self.has_timed_out(at, request) {
                let write = Message::new(MessageKind::Write, Place::Node(id), Place::Db, key);
                self.send(at, Message { request: Some(request), ..write });
                return;
            }
            self.pop_pending_write(id, key, request);
            self.answer_client(at, id, request, MessageKind::Overloaded, 0);
        }

        if let Some(node) = self.node_mut(id) {
            node.pending_writes.retain(|writes| writes.key != key);
        }
    }

    /// The database has committed a write, so the cache stores the value and acknowledges it.
    pub(super) fn finish_write_through(&mut self, at: Micros, id: NodeId, commit: &Message) {
        let Message { key, version, .. } = *commit;
        let Some(request) = self.take_answered_write(id, commit) else { return };

        self.revoke_leases(id, key);
        let load_time = self.settings().load_time();
        let value = NewValue { key, version, origin: Origin::Write, load_time };
        self.store_and_report(at, id, value, Some(request));

        self.answer_client(at, id, request, MessageKind::Accepted, version);
        self.send_next_write(at, id, key);
    }

    /// The database has refused a write, and the cache passes on the error.
    pub(super) fn fail_write_through(&mut self, at: Micros, id: NodeId, error: &Message) {
        let Some(request) = self.take_answered_write(id, error) else { return };
        self.answer_client(at, id, request, error.kind, 0);
        self.send_next_write(at, id, error.key);
    }

    /// Removes the write that the database has answered from its queue. Returns `None` if the node
    /// has crashed since it sent the write, and so no longer knows it.
    fn take_answered_write(&mut self, id: NodeId, answer: &Message) -> Option<RequestId> {
        self.pop_pending_write(id, answer.key, answer.request?)
    }

    fn first_pending_write(&self, id: NodeId, key: KeyId) -> Option<RequestId> {
        let writes = self.node(id)?.pending_writes.iter().find(|writes| writes.key == key)?;
        writes.waiting.front().copied()
    }

    /// Removes a write if it is the first in its key's queue.
    fn pop_pending_write(
        &mut self,
        id: NodeId,
        key: KeyId,
        request: RequestId,
    ) -> Option<RequestId> {
        let writes =
            self.node_mut(id)?.pending_writes.iter_mut().find(|writes| writes.key == key)?;
        writes.waiting.pop_front_if(|first| *first == request)
    }

    fn has_timed_out(&self, at: Micros, request: RequestId) -> bool {
        let timeout = self.settings().queue_timeout.micros();
        self.request(request).is_some_and(|request| at.saturating_sub(request.began) > timeout)
    }
}
