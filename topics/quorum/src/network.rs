//! The network: message delays and losses, partitions, and failure detection.

use crate::protocol::{DIGEST, Due, HEADER, HOP, Protocol, TREE, VALUE};
use crate::types::*;
use sim::Micros;
use sim::random::{Stream, stream};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How many messages of hinted handoff and anti-entropy are kept after they have arrived.
const KEPT_MESSAGES: usize = 200;

/// A separate random number stream for each purpose, so that extra draws from one stream do not
/// affect any other.
#[derive(Clone, Debug)]
pub struct RandomStreams {
    /// The random delays of the messages W (write), A (acknowledgement), R (read) and S (response).
    legs: [Stream; 4],
    /// The random delays of the messages for repairs, hints and anti-entropy.
    other: Stream,
    loss: Stream,
    pub heartbeat: Stream,
    pub pairs: Stream,
    /// For each client, the random numbers that choose the time, kind and key of its operations.
    pub clients: Vec<Stream>,
}

impl RandomStreams {
    pub fn new(seed: u64, clients: usize) -> RandomStreams {
        RandomStreams {
            legs: ["write", "ack", "read", "response"].map(|leg| stream(seed, leg)),
            other: stream(seed, "repair"),
            loss: stream(seed, "loss"),
            heartbeat: stream(seed, "heartbeat"),
            pairs: stream(seed, "anti-entropy"),
            clients: (1..=clients).map(|i| stream(seed, &format!("client {i}"))).collect(),
        }
    }
}

/// Hashes each stream's next output as a proxy for its internal state.
impl Hash for RandomStreams {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let single = [&self.other, &self.loss, &self.heartbeat, &self.pairs];
        for stream in self.legs.iter().chain(single).chain(&self.clients) {
            stream.clone().next_u64().hash(state);
        }
    }
}

fn as_node(place: Place) -> Option<NodeId> {
    match place {
        Place::Node(node) => Some(node),
        Place::Client(_) => None,
    }
}

impl Protocol {
    pub(super) fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(usize::from(id))
    }

    pub fn is_up(&self, id: NodeId) -> bool {
        self.node(id).is_some_and(|node| node.up)
    }

    pub(super) fn nodes_down(&self) -> NodeSet {
        self.nodes.iter().rev().fold(0, |set, node| set << 1 | NodeSet::from(!node.up))
    }

    fn slowness(&self, place: Place) -> u64 {
        as_node(place).and_then(|id| self.node(id)).map_or(1, |node| u64::from(node.slow.max(1)))
    }

    fn far_apart(&self, a: NodeId, b: NodeId) -> bool {
        self.node(a).map(|node| node.dc) != self.node(b).map(|node| node.dc)
    }

    /// Draws the delay of one message at random. Even a message from a coordinator to itself as a
    /// replica takes time, because the delay includes the replica's work.
    fn sample_delay(&mut self, kind: MessageKind, key: KeyId, from: NodeId, to: NodeId) -> Micros {
        use MessageKind::*;
        let legs = &self.setup.legs;
        let random = &mut self.random;
        let base = match kind {
            Write | HintedWrite(_) => legs.w.sample(&mut random.legs[0]),
            Ack => legs.a.sample(&mut random.legs[1]),
            Read | DigestRead => legs.r.sample(&mut random.legs[2]),
            Response | Digest => legs.s.sample(&mut random.legs[3]),
            Repair | Replay | Stream | Request | Answer | Refused => {
                legs.w.sample(&mut random.other)
            }
            RepairAck | ReplayAck => legs.a.sample(&mut random.other),
            Merkle => legs.r.sample(&mut random.other),
        };
        let base = self.worst_delay(kind, key, from, to).unwrap_or(base);
        let slow = self.slowness(Place::Node(from)).max(self.slowness(Place::Node(to)));
        let far = if self.far_apart(from, to) {
            self.setup.settings.data_centre_delay.micros()
        } else {
            0
        };
        let far = far + if from == to { 0 } else { self.setup.extra_delay };
        base.saturating_mul(slow).saturating_add(far).max(1)
    }

    fn cut_between(&self, from: Place, to: Place) -> bool {
        let beside = |place| match place {
            Place::Node(node) => Some(node),
            // A client is on the same side of a partition as its home node.
            Place::Client(client) => {
                self.clients.get(usize::from(client)).map(|client| client.home)
            }
        };
        match (beside(from), beside(to)) {
            (Some(a), Some(b)) => self.partition.parts(a, b),
            _ => false,
        }
    }

    fn advance_clock(&mut self, place: Place, heard: u32) -> u32 {
        let clock = match place {
            Place::Node(node) => {
                self.nodes.get_mut(usize::from(node)).map(|node| &mut node.lamport)
            }
            Place::Client(client) => {
                self.clients.get_mut(usize::from(client)).map(|client| &mut client.lamport)
            }
        };
        clock.map_or(0, |clock| {
            *clock = (*clock).max(heard).saturating_add(1);
            *clock
        })
    }

    fn message(
        &mut self,
        at: Micros,
        op: Option<OpId>,
        kind: MessageKind,
        (from, to): (Place, Place),
        key: KeyId,
        versions: Versions,
    ) -> Message {
        let delay = match (as_node(from), as_node(to)) {
            (Some(a), Some(b)) => self.sample_delay(kind, key, a, b),
            _ => HOP,
        };
        let wire = matches!((from, to), (Place::Node(a), Place::Node(b)) if a != b);
        // Sample message loss even if a partition drops the message anyway, so that partitions do
        // not shift the random numbers of later messages.
        let loss = self.setup.settings.loss.0 as u32;
        let dropped = wire && loss > 0 && self.random.loss.below(100) < loss;
        let lost = (dropped || self.cut_between(from, to)).then_some(at + delay / 2);
        let payload = match kind {
            MessageKind::Digest => DIGEST,
            MessageKind::Merkle => TREE,
            _ => versions.len() as u32 * VALUE,
        };
        let bytes = HEADER + payload;
        if wire {
            self.observer.count_message(bytes);
        }
        let clock = self.advance_clock(from, 0);
        Message {
            op,
            kind,
            from,
            to,
            sent: at,
            arrives: at + delay,
            lost,
            key,
            versions,
            bytes,
            clock,
            is_reread: false,
        }
    }

    /// Sends a message of an operation.
    pub(super) fn send(
        &mut self,
        at: Micros,
        id: OpId,
        kind: MessageKind,
        way: (Place, Place),
        versions: Versions,
    ) {
        let Some(key) = self.live_op(id).map(|op| op.key) else { return };
        let message = self.message(at, Some(id), kind, way, key, versions);
        let lands = message.lost.is_none().then_some(message.arrives);
        let Some(op) = self.live_op_mut(id) else { return };
        let place = op.messages.len() as u16;
        op.messages.push(Message { is_reread: op.is_rereading, ..message });
        if let Some(arrives) = lands {
            op.pending += 1;
            self.queue.schedule(arrives, Due::Arrive(id, place));
        }
    }

    /// Sends a message that belongs to no operation, such as a hint. The hashes in `leaves` are
    /// needed only when the message arrives, so they are kept in the scheduled event and not in the
    /// message.
    pub(super) fn send_in_background(
        &mut self,
        at: Micros,
        kind: MessageKind,
        (from, to): (NodeId, NodeId),
        key: KeyId,
        versions: Versions,
        leaves: Rc<[u64]>,
    ) {
        let message =
            self.message(at, None, kind, (Place::Node(from), Place::Node(to)), key, versions);
        let lands = message.lost.is_none().then_some(message.arrives);
        let id = self.first_background_id + self.background.len() as u32;
        self.background.push_back(Rc::new(message));
        if let Some(arrives) = lands {
            self.queue.schedule(arrives, Due::ArriveInBackground(id, leaves));
        }
        while self.background.len() > KEPT_MESSAGES
            && self
                .background
                .front()
                .is_some_and(|oldest| oldest.lost.unwrap_or(oldest.arrives) < at)
        {
            self.background.pop_front();
            self.first_background_id += 1;
        }
    }

    /// Delivers a message of an operation. Returns `None` if it was lost or discarded, or its
    /// receiver is down.
    pub(super) fn deliver(&mut self, at: Micros, id: OpId, place: u16) -> Option<Message> {
        let op = self.live_op_mut(id)?;
        debug_assert!(
            op.pending > 0 && usize::from(place) < op.messages.len(),
            "each message is kept and counted"
        );
        op.pending = op.pending.saturating_sub(1);
        let message = op.messages.get(usize::from(place))?.clone();
        if message.lost.is_some() {
            return None;
        }
        let is_down = as_node(message.to).is_some_and(|node| !self.is_up(node));
        let is_discarded =
            !is_down && self.setup.settings.has_named_level() && self.is_late_write(&message);
        if is_discarded {
            self.log_discarded(at, id, &message);
        }
        if is_down || is_discarded {
            if let Some(message) =
                self.live_op_mut(id).and_then(|op| op.messages.get_mut(usize::from(place)))
            {
                message.lost = Some(at);
            }
            if message.kind == MessageKind::Request {
                self.send(at, id, MessageKind::Refused, (message.to, message.from), Rc::default());
            }
            return None;
        }
        self.advance_clock(message.to, message.clock);
        Some(message)
    }

    /// Whether a write is older than the timeout when it arrives. A coordinator's own replica is
    /// exempt.
    pub(super) fn is_late_write(&self, message: &Message) -> bool {
        let is_write = message.is_write() || message.kind == MessageKind::Repair;
        is_write && message.from != message.to && message.arrives >= message.sent + self.timeout()
    }

    pub(super) fn deliver_in_background(&mut self, at: Micros, id: u32) -> Option<Message> {
        // A message that a partition has caught may be forgotten before its time of arrival.
        let index = id.checked_sub(self.first_background_id)? as usize;
        let message = Message::clone(self.background.get(index)?);
        if message.lost.is_some() {
            return None;
        }
        if as_node(message.to).is_some_and(|node| !self.is_up(node)) {
            Rc::make_mut(self.background.get_mut(index)?).lost = Some(at);
            return None;
        }
        self.advance_clock(message.to, message.clock);
        Some(message)
    }

    /// Marks every in-flight message that crosses a new partition as lost.
    pub(super) fn lose_cut_messages(&mut self, at: Micros) {
        let caught = |protocol: &Protocol, message: &Message| {
            message.flying(at) && protocol.cut_between(message.from, message.to)
        };
        for i in 0..self.ops.len() {
            for place in 0..self.ops[i].messages.len() {
                if caught(self, &self.ops[i].messages[place]) {
                    Rc::make_mut(&mut self.ops[i]).messages[place].lost = Some(at);
                }
            }
        }
        for i in 0..self.background.len() {
            if self.background.get(i).is_some_and(|message| caught(self, message))
                && let Some(message) = self.background.get_mut(i)
            {
                Rc::make_mut(message).lost = Some(at);
            }
        }
    }

    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.is_up(from) && self.is_up(to) && !self.partition.parts(from, to)
    }

    pub fn unreachable_from(&self, from: NodeId) -> NodeSet {
        (0..self.nodes.len() as NodeId)
            .filter(|to| !self.reaches(from, *to))
            .fold(0, |set, to| set | 1 << to)
    }

    /// The nodes whose heartbeats reach this one. Cassandra's gossip takes them around a cut link.
    fn heard_by(&self, node: NodeId) -> NodeSet {
        let all: NodeSet = (1 << self.nodes.len()) - 1;
        let mut heard = 1 << node;
        loop {
            let further =
                members(heard).fold(heard, |set, peer| set | all & !self.unreachable_from(peer));
            if further == heard || !self.setup.settings.has_named_level() {
                return further;
            }
            heard = further;
        }
    }

    /// Whether only gossip has brought news of a dead peer so far. It counts as alive again when it
    /// answers itself.
    fn awaits_echo(&self, a: NodeId, b: NodeId) -> bool {
        let is_under_way = |(_, due): (Micros, &Due)| matches!(*due, Due::HeardAgain(to, from) if (to, from) == (a, b));
        self.node(a).is_some_and(|node| has(node.dead, b)) && !self.queue.iter().any(is_under_way)
    }

    /// Updates failure detection after connectivity changes. For each pair of nodes, records when
    /// contact was lost and schedules the detection timeout. Individual heartbeats are not
    /// simulated.
    pub(super) fn update_silence(&mut self, at: Micros) {
        let n = self.nodes.len() as NodeId;
        for id in 0..n {
            let unreachable = self.unreachable_from(id);
            if let Some(node) = self.node_mut(id) {
                node.past_hint_window &= unreachable;
            }
        }
        let suspect = self.setup.settings.dead_after.micros();
        if suspect == 0 {
            return;
        }
        let mut has_new_silence = false;
        for a in 0..n {
            let heard = self.heard_by(a);
            for b in 0..n {
                if b == a || !self.is_up(a) {
                    continue;
                }
                let silent = self
                    .node(a)
                    .and_then(|node| node.silent.get(usize::from(b)).copied().flatten());
                match (has(heard, b), silent) {
                    (false, None) => {
                        self.set_silent(a, b, Some(at));
                        has_new_silence = true;
                    }
                    (true, _) if silent.is_some() || self.awaits_echo(a, b) => {
                        self.set_silent(a, b, None);
                        let far = if self.far_apart(a, b) {
                            self.setup.settings.data_centre_delay.micros()
                        } else {
                            0
                        };
                        let delay = self.setup.legs.w.sample(&mut self.random.heartbeat).max(1);
                        self.queue.schedule(at + delay + far, Due::HeardAgain(a, b));
                    }
                    _ => {}
                }
            }
        }
        if has_new_silence {
            self.queue.schedule(at + suspect, Due::Suspect);
        }
    }

    fn set_silent(&mut self, a: NodeId, b: NodeId, since: Option<Micros>) {
        let silent =
            self.nodes.get_mut(usize::from(a)).and_then(|node| node.silent.get_mut(usize::from(b)));
        if let Some(silent) = silent {
            *silent = since;
        }
    }

    /// Each node marks the peers as dead that have been silent since this time, or longer.
    pub(super) fn suspect(&mut self, at: Micros, silent_since: Micros) {
        // Log a single event when several nodes mark the same peers as dead at the same time.
        let mut announced: Vec<(NodeSet, NodeSet)> = Vec::new();
        for a in 0..self.nodes.len() as NodeId {
            let Some(node) = self.node_mut(a).filter(|node| node.up) else { continue };
            let silent = node
                .silent
                .iter()
                .enumerate()
                .filter(|(_, since)| since.is_some_and(|it| it <= silent_since));
            let dead = silent.fold(0, |set, (peer, _)| set | 1 << peer);
            let fresh = dead & !node.dead;
            node.dead |= fresh;
            match announced.iter_mut().find(|event| event.1 == fresh) {
                Some(event) => event.0 |= 1 << a,
                None => announced.push((1 << a, fresh)),
            }
        }
        for (who, dead) in announced.into_iter().filter(|event| event.1 != 0) {
            self.log_suspicion(at, who, dead);
        }
    }

    /// Node `a` receives the first heartbeat from node `b` after a silence.
    pub(super) fn heard_again(&mut self, at: Micros, a: NodeId, b: NodeId) {
        // The heartbeat is lost if contact has broken again.
        if !self.reaches(b, a) {
            return;
        }
        // After a short silence, the peer was never considered dead.
        let Some(node) = self.node_mut(a).filter(|node| has(node.dead, b)) else { return };
        node.dead &= !(1 << b);
        if self.nodes.iter().all(|node| !has(node.dead, b)) {
            self.log_heard(at, b);
        }
        self.replay(at, a, true);
    }

    pub(super) fn restarted(&mut self, at: Micros, id: NodeId) {
        let Some(node) = self.node_mut(id) else { return };
        node.dead = 0;
        node.silent.iter_mut().for_each(|silent| *silent = None);
        // Only the hints on its disk tell the node for how long a peer has been away.
        node.past_hint_window &= node.hints.iter().fold(0, |set, hint| set | 1 << hint.owner);
        let hints = !node.hints.is_empty();
        self.update_silence(at);
        if hints {
            self.replay(at, id, true);
        }
        for client in self.clients.iter_mut().filter(|client| client.home == id) {
            client.coordinator = id;
        }
        for key in self.keys() {
            self.purge_tombstones(at, key);
            self.watch_resurrection(at, key);
        }
    }

    pub fn local_time(&self, id: NodeId, at: Micros) -> u64 {
        at + self.node(id).map_or(0, |node| node.skew)
    }
}
