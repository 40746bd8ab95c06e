//! Clients: random and requested operations, choosing a coordinator, retries and timeouts.

use crate::model::version;
use crate::protocol::{CLIENT_GRACE, Due, HOP, Protocol, Written};
use crate::types::*;
use explainer::impossible;
use sim::{Micros, SECOND};
use std::rc::Rc;

/// What a client asks for. A delete runs as a write.
#[derive(Clone, Copy, PartialEq)]
pub enum Request {
    Read,
    Write,
    Delete,
}

impl Protocol {
    /// Schedules a client's next random operation. The operations form a Poisson process, so one
    /// can begin before earlier ones have ended.
    pub(super) fn schedule_random_operation(&mut self, at: Micros, client: ClientId) {
        let load = self.setup.settings.load;
        let load_ends = self.setup.settings.capped_load_duration().micros();
        let Some(random) = self.random.clients.get_mut(usize::from(client)) else {
            return impossible!("each client has a random stream");
        };
        if load == 0 {
            return;
        }
        let gap = -libm::log(random.unit()) * SECOND as f64 / load as f64;
        let when = at.saturating_add((gap as Micros).max(1));
        if when < load_ends {
            self.queue.schedule(when, Due::Invoke(client));
        }
    }

    pub(super) fn invoke_random(&mut self, at: Micros, client: ClientId) {
        let reads = self.setup.settings.read_share.0 as u32;
        let keys = self.setup.replicas.len() as u32;
        let Some(random) = self.random.clients.get_mut(usize::from(client)) else {
            return impossible!("each client has a random stream");
        };
        let request = if random.below(100) < reads { Request::Read } else { Request::Write };
        let key = random.below(keys) as KeyId;
        self.invoke(at, client, request, key, false);
        self.schedule_random_operation(at, client);
    }

    pub(super) fn invoke(
        &mut self,
        at: Micros,
        client: ClientId,
        request: Request,
        key: KeyId,
        own: bool,
    ) -> OpId {
        let kind = if request == Request::Read { OpKind::Read } else { OpKind::Write };
        let id = self.next_op;
        self.next_op += 1;
        let coordinator =
            self.clients.get(usize::from(client)).map_or(0, |client| client.coordinator);
        let value = match kind {
            OpKind::Read => 0,
            OpKind::Write => {
                let day = self.calendar.today;
                let is_delete = request == Request::Delete;
                let written = Written {
                    op: id,
                    client,
                    key,
                    invoked: at,
                    day,
                    is_delete,
                    acked: None,
                    held: 0,
                    refused: false,
                };
                self.written.push(written) as Value + 1
            }
        };
        let op = Op {
            id,
            client,
            kind,
            key,
            own,
            coordinator,
            tried: Vec::new(),
            phase: Phase::Asking,
            invoked: at,
            received: None,
            decided: None,
            completed: None,
            outcome: None,
            versions: Rc::default(),
            value,
            needed: 0,
            asked: 0,
            waiting: 0,
            counted: 0,
            replies: Vec::new(),
            repairing: 0,
            repairs_needed: 0,
            is_rereading: false,
            is_forgotten: false,
            messages: Vec::with_capacity(2 + 2 * self.replicas(key).len()),
            pending: 0,
            digests: 0,
            missing: 0,
            past_hint_window: 0,
            background_repair_done: false,
            freshness: self.watch_invoked(at, key, kind, id),
        };
        self.ops.push_back(Rc::new(op));
        if let Some(client) = self.clients.get_mut(usize::from(client)) {
            client.busy.push(id);
        }
        self.log_invoked(at, id);
        self.request(at, id);
        id
    }

    fn request(&mut self, at: Micros, id: OpId) {
        let Some((client, node, attempt)) =
            self.live_op(id).map(|op| (op.client, op.coordinator, op.tried.len()))
        else {
            return;
        };
        self.send(
            at,
            id,
            MessageKind::Request,
            (Place::Client(client), Place::Node(node)),
            Rc::default(),
        );
        self.schedule_for_op(
            at + self.client_timeout(),
            id,
            Due::GiveUp(id, attempt.min(255) as u8),
        );
    }

    /// Whether the client has connected to another home node since this operation began.
    pub(crate) fn has_moved_since(&self, client: ClientId, op: OpId) -> bool {
        self.clients
            .get(usize::from(client))
            .is_some_and(|client| client.first_op_since_move > Some(op))
    }

    pub(super) fn timeout(&self) -> Micros {
        self.setup.settings.timeout.micros()
    }

    fn client_timeout(&self) -> Micros {
        self.timeout() + 2 * HOP + CLIENT_GRACE
    }

    /// When the coordinator gives up on an operation, or the client if no coordinator works on it.
    pub(super) fn deadline(&self, op: &Op) -> Micros {
        let request = op.messages.iter().rfind(|it| it.kind == MessageKind::Request);
        match op.received {
            Some(received) if !matches!(op.phase, Phase::Orphaned | Phase::Answering) => {
                received + self.timeout()
            }
            _ => request.map_or(op.invoked, |it| it.sent) + self.client_timeout(),
        }
    }

    /// The node that a client ends up with when it skips those that are down.
    pub(super) fn running_coordinator(&self, client: ClientId) -> Option<NodeId> {
        self.next_coordinator(client, &members(self.nodes_down()).collect::<Vec<_>>())
    }

    /// Picks the next reachable node as the client's coordinator, preferring the client's own data
    /// centre.
    fn next_coordinator(&self, client: ClientId, tried: &[NodeId]) -> Option<NodeId> {
        let home = self.clients.get(usize::from(client))?.home;
        let n = self.setup.settings.coordinator_count() as NodeId;
        let same_dc = |node: &NodeId| {
            self.node(*node).map(|node| node.dc) == self.node(home).map(|node| node.dc)
        };
        let fits = |node: &NodeId| !tried.contains(node) && !self.partition.parts(home, *node);
        let round = || (0..n).map(|step| (home + step) % n).filter(fits);
        round().find(same_dc).or_else(|| round().next())
    }

    /// The coordinator refused the connection, so the client tries the next node.
    pub(super) fn try_next(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op_mut(id) else { return };
        // The client may have given up meanwhile.
        if op.phase != Phase::Asking || op.completed.is_some() {
            return;
        }
        op.tried.push(op.coordinator);
        let client = op.client;
        let tried = op.tried.clone();
        let refused = op.coordinator;
        let next = self.next_coordinator(client, &tried);
        self.log_refused(at, id, refused, next);
        match next {
            Some(next) => {
                if let Some(op) = self.live_op_mut(id) {
                    op.coordinator = next;
                }
                if let Some(client) = self.clients.get_mut(usize::from(client)) {
                    client.coordinator = next;
                }
                self.request(at, id);
            }
            None => self.complete(at, id, Outcome::Failed),
        }
    }

    /// The client's timeout has passed, so the coordinator must have crashed or cannot be reached.
    pub(super) fn give_up(&mut self, at: Micros, id: OpId, attempt: u8) {
        let Some(op) = self.live_op(id) else { return };
        // The timer is out of date if the client has its answer, or has turned to another node.
        if op.completed.is_some() || op.tried.len().min(255) as u8 != attempt {
            return;
        }
        let client = op.client;
        let coordinator = op.coordinator;
        if let Some(next) = self.next_coordinator(client, &[coordinator])
            && let Some(client) = self.clients.get_mut(usize::from(client))
            && client.coordinator == coordinator
        {
            client.coordinator = next;
        }
        self.complete(at, id, Outcome::Timeout);
    }

    /// The client receives its coordinator's answer.
    pub(super) fn answered(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        if op.completed.is_none()
            && let Some(outcome) = op.outcome
        {
            self.complete(at, id, outcome);
        }
    }

    fn complete(&mut self, at: Micros, id: OpId, outcome: Outcome) {
        let Some(op) = self.live_op_mut(id) else { return };
        debug_assert!(op.completed.is_none(), "an operation ends once");
        op.completed = Some(at);
        op.outcome = Some(outcome);
        op.phase = Phase::Done;
        let client = op.client;
        let key = op.key;
        let kind = op.kind;
        let value = op.value;
        let versions = op.versions.clone();
        let ok = outcome == Outcome::Ok;
        if let Some(client) = self.clients.get_mut(usize::from(client)) {
            client.busy.retain(|busy| *busy != id);
            // Remember the versions read, because the client's next write carries their vector
            // clocks. The results of overlapping reads are merged.
            if ok
                && kind == OpKind::Read
                && let Some(seen) = client.context.get_mut(usize::from(key))
            {
                version::merge_all(Rc::make_mut(seen), &versions);
            }
        }
        if kind == OpKind::Write
            && let Some(written) =
                (value as usize).checked_sub(1).and_then(|i| self.written.get_mut(i))
        {
            written.acked = ok.then_some(at);
            written.refused = matches!(outcome, Outcome::Unavailable | Outcome::Failed);
        }
        self.observe_completed(at, id);
    }
}
