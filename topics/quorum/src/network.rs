//! The network: it gives each message a random delay, loses some, and delivers the rest.
//!
//! Sending a message stores it and schedules its arrival. The messages of an operation are stored
//! in that operation. *Background* messages, for hints and anti-entropy, belong to none, and are
//! stored in `Protocol::background`.

use crate::model::merkle;
use crate::protocol::{Due, HOP, Protocol};
use crate::types::*;
use sim::Micros;
use sim::random::{Stream, stream};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How many background messages are kept after they have arrived.
const KEPT_MESSAGES: usize = 200;

/// The assumed size of a value.
const VALUE_BYTES: u32 = 1_024;
/// The size of an MD5 hash, which Cassandra uses for digests.
const DIGEST_BYTES: u32 = 16;
/// The assumed size of everything else in a message.
const HEADER_BYTES: u32 = 64;
/// The size of a whole Merkle tree. With 16 leaves, it has 31 hashes.
const TREE_BYTES: u32 = 31 * merkle::HASH_BYTES as u32;

/// A separate random number stream for each purpose, so that extra draws from one stream do not
/// affect any other.
#[derive(Clone, Debug)]
pub struct RandomStreams {
    write_delay: Stream,
    ack_delay: Stream,
    read_delay: Stream,
    response_delay: Stream,
    /// For the messages of repairs, hints and anti-entropy.
    other_delay: Stream,
    loss: Stream,
    pub heartbeat_delay: Stream,
    /// Chooses the two nodes of each round of anti-entropy.
    pub pairs: Stream,
    /// For each client, the random numbers that choose the time, kind and key of its operations.
    pub clients: Vec<Stream>,
}

impl RandomStreams {
    pub fn new(seed: u64, clients: usize) -> RandomStreams {
        let of_client = |number| stream(seed, &format!("client {number}"));
        RandomStreams {
            write_delay: stream(seed, "write"),
            ack_delay: stream(seed, "ack"),
            read_delay: stream(seed, "read"),
            response_delay: stream(seed, "response"),
            other_delay: stream(seed, "repair"),
            loss: stream(seed, "loss"),
            heartbeat_delay: stream(seed, "heartbeat"),
            pairs: stream(seed, "anti-entropy"),
            clients: (1..=clients).map(of_client).collect(),
        }
    }
}

/// Hashes each stream's next output as a proxy for its internal state.
impl Hash for RandomStreams {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let shared_streams = [
            &self.write_delay,
            &self.ack_delay,
            &self.read_delay,
            &self.response_delay,
            &self.other_delay,
            &self.loss,
            &self.heartbeat_delay,
            &self.pairs,
        ];
        for stream in shared_streams.into_iter().chain(&self.clients) {
            stream.clone().next_u64().hash(state);
        }
    }
}

// Sending.
impl Protocol {
    /// Sends a message of an operation. `route` is the sender and the receiver.
    pub(crate) fn send(
        &mut self,
        at: Micros,
        id: OpId,
        kind: MessageKind,
        route: (Endpoint, Endpoint),
        versions: Versions,
    ) {
        let Some(key) = self.live_op(id).map(|op| op.key) else { return };
        let message = self.new_message(at, Some(id), kind, route, key, versions);
        let Message { arrives, lost, .. } = message;

        let Some(op) = self.live_op_mut(id) else { return };
        let index = op.messages.len() as u16;
        op.messages.push(Message { is_reread: op.is_rereading, ..message });
        if lost.is_none() {
            op.pending_events += 1;
            self.queue.schedule(arrives, Due::Arrive(id, index));
        }
    }

    pub(crate) fn send_between_nodes(
        &mut self,
        at: Micros,
        id: OpId,
        kind: MessageKind,
        (from, to): (NodeId, NodeId),
        versions: Versions,
    ) {
        self.send(at, id, kind, (Endpoint::Node(from), Endpoint::Node(to)), versions);
    }

    /// Sends a message that belongs to no operation, such as a hint.
    pub(crate) fn send_in_background(
        &mut self,
        at: Micros,
        kind: MessageKind,
        route: (NodeId, NodeId),
        key: KeyId,
        versions: Versions,
    ) {
        self.send_with_hashes(at, kind, route, key, versions, Rc::new([]));
    }

    /// Sends a background message with the hashes of anti-entropy. They are needed only when the
    /// message arrives, so they are kept in the scheduled event and not in the message.
    pub(crate) fn send_with_hashes(
        &mut self,
        at: Micros,
        kind: MessageKind,
        (from, to): (NodeId, NodeId),
        key: KeyId,
        versions: Versions,
        hashes: Rc<[u64]>,
    ) {
        let route = (Endpoint::Node(from), Endpoint::Node(to));
        let message = self.new_message(at, None, kind, route, key, versions);
        if message.lost.is_none() {
            let id = self.next_background_id();
            self.queue.schedule(message.arrives, Due::ArriveInBackground(id, hashes));
        }
        self.background.push_back(Rc::new(message));

        while self.background.len() > KEPT_MESSAGES
            && self.background.front().is_some_and(|oldest| oldest.ends_at() < at)
        {
            self.background.pop_front();
            self.first_background_id += 1;
        }
    }

    pub(crate) fn next_background_id(&self) -> u32 {
        self.first_background_id + self.background.len() as u32
    }

    /// Creates a message, and decides when it arrives or whether it is lost.
    fn new_message(
        &mut self,
        at: Micros,
        op: Option<OpId>,
        kind: MessageKind,
        (from, to): (Endpoint, Endpoint),
        key: KeyId,
        versions: Versions,
    ) -> Message {
        let nodes = from.as_node().zip(to.as_node());
        let delay = match nodes {
            Some((sender, receiver)) => self.sample_delay(kind, key, sender, receiver),
            None => HOP,
        };
        let is_between_two_nodes = nodes.is_some() && from != to;

        // Sample message loss even if a partition drops the message anyway, so that partitions do
        // not shift the random numbers of later messages.
        let loss_percent = self.setup.settings.loss.0 as u32;
        let is_dropped =
            is_between_two_nodes && loss_percent > 0 && self.random.loss.below(100) < loss_percent;
        let is_lost = is_dropped || self.is_cut_between(from, to);
        let halfway = at + delay / 2;

        let payload_bytes = match kind {
            MessageKind::Digest => DIGEST_BYTES,
            MessageKind::Merkle => TREE_BYTES,
            _ => versions.len() as u32 * VALUE_BYTES,
        };
        let bytes = HEADER_BYTES + payload_bytes;
        if is_between_two_nodes {
            self.observer.count_message(bytes);
        }

        Message {
            op,
            kind,
            from,
            to,
            sent: at,
            arrives: at + delay,
            lost: is_lost.then_some(halfway),
            key,
            versions,
            bytes,
            clock: self.tick_lamport_clock(from, 0),
            is_reread: false,
        }
    }

    /// Draws the delay of one message at random. Even a message from a coordinator to itself as a
    /// replica takes time, because the delay includes the replica's work.
    fn sample_delay(&mut self, kind: MessageKind, key: KeyId, from: NodeId, to: NodeId) -> Micros {
        use MessageKind::*;

        let legs = &self.setup.legs;
        let random = &mut self.random;
        let sampled = match kind {
            Write | HintedWrite(_) => legs.w.sample(&mut random.write_delay),
            Ack => legs.a.sample(&mut random.ack_delay),
            Read | DigestRead => legs.r.sample(&mut random.read_delay),
            Response | Digest => legs.s.sample(&mut random.response_delay),
            Repair | Replay | Stream | Request | Answer | Refused => {
                legs.w.sample(&mut random.other_delay)
            }
            RepairAck | ReplayAck => legs.a.sample(&mut random.other_delay),
            Merkle => legs.r.sample(&mut random.other_delay),
        };
        let base = self.worst_case_delay(kind, key, from, to).unwrap_or(sampled);

        let slowdown = self.slowdown_of(from).max(self.slowdown_of(to));
        let wide_area_delay = if from == to { 0 } else { self.setup.extra_delay };
        let distance_delay = self.delay_between_dcs(from, to) + wide_area_delay;
        base.saturating_mul(slowdown).saturating_add(distance_delay).max(1)
    }

    fn slowdown_of(&self, node: NodeId) -> u64 {
        self.node(node).map_or(1, |node| u64::from(node.slowdown.max(1)))
    }

    /// The additional delay of a message if these nodes are in different data centres, or else 0.
    pub(crate) fn delay_between_dcs(&self, a: NodeId, b: NodeId) -> Micros {
        if self.dc(a) == self.dc(b) { 0 } else { self.setup.settings.data_centre_delay.micros() }
    }

    /// Advances a Lamport clock past its own time and `received`, and returns its new time.
    fn tick_lamport_clock(&mut self, endpoint: Endpoint, received: u32) -> u32 {
        let clock = match endpoint {
            Endpoint::Node(id) => self.node_mut(id).map(|node| &mut node.lamport),
            Endpoint::Client(id) => self.client_mut(id).map(|client| &mut client.lamport),
        };
        let Some(clock) = clock else { return 0 };
        *clock = (*clock).max(received).saturating_add(1);
        *clock
    }
}

// Delivering.
impl Protocol {
    /// Delivers the message with this index in an operation. Returns `None` if it was lost or
    /// discarded, or its receiver is down.
    pub(crate) fn deliver(&mut self, at: Micros, id: OpId, index: u16) -> Option<Message> {
        let index = usize::from(index);
        let op = self.live_op_mut(id)?;
        debug_assert!(
            op.pending_events > 0 && index < op.messages.len(),
            "each message is kept and counted"
        );
        op.pending_events = op.pending_events.saturating_sub(1);
        let message = op.messages.get(index)?.clone();
        if message.lost.is_some() {
            return None;
        }

        if self.is_receiver_down(&message) {
            self.mark_lost(at, id, index);
            // The host of a crashed node still refuses connections.
            if message.kind == MessageKind::Request {
                self.send(at, id, MessageKind::Refused, (message.to, message.from), Rc::default());
            }
            return None;
        }

        // Cassandra discards a write that arrives after its timeout.
        if self.setup.settings.has_named_level() && self.is_late_write(&message) {
            self.log_discarded(at, id, &message);
            self.mark_lost(at, id, index);
            return None;
        }

        self.tick_lamport_clock(message.to, message.clock);
        Some(message)
    }

    fn mark_lost(&mut self, at: Micros, id: OpId, index: usize) {
        if let Some(message) = self.live_op_mut(id).and_then(|op| op.messages.get_mut(index)) {
            message.lost = Some(at);
            let key = message.key;
            self.check_durability(at, key);
        }
    }

    fn is_receiver_down(&self, message: &Message) -> bool {
        message.to.as_node().is_some_and(|node| !self.is_up(node))
    }

    /// Whether a write is older than the timeout when it arrives. A coordinator's own replica is
    /// exempt.
    pub(crate) fn is_late_write(&self, message: &Message) -> bool {
        let is_write = message.is_write() || message.kind == MessageKind::Repair;
        is_write && message.from != message.to && message.arrives >= message.sent + self.timeout()
    }

    /// Like `deliver`, for the background message with this id.
    pub(crate) fn deliver_in_background(&mut self, at: Micros, id: u32) -> Option<Message> {
        // A message that was lost in a partition may have been dropped before its time of arrival.
        let index = id.checked_sub(self.first_background_id)? as usize;
        let message = Message::clone(self.background.get(index)?);
        if message.lost.is_some() {
            return None;
        }
        if self.is_receiver_down(&message) {
            Rc::make_mut(self.background.get_mut(index)?).lost = Some(at);
            self.check_durability(at, message.key);
            return None;
        }

        self.tick_lamport_clock(message.to, message.clock);
        Some(message)
    }
}

// Partitions.
impl Protocol {
    /// Whether both nodes are running, and no partition separates them.
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.is_up(from) && self.is_up(to) && !self.partition.separates(from, to)
    }

    pub fn unreachable_from(&self, from: NodeId) -> NodeSet {
        collect_set(self.node_ids().filter(|to| !self.reaches(from, *to)))
    }

    fn is_cut_between(&self, from: Endpoint, to: Endpoint) -> bool {
        // A client is on the same side of a partition as its home node.
        let location = |endpoint| match endpoint {
            Endpoint::Node(id) => Some(id),
            Endpoint::Client(id) => self.client(id).map(|client| client.home),
        };
        let locations = location(from).zip(location(to));
        locations.is_some_and(|(a, b)| self.partition.separates(a, b))
    }

    /// Marks every in-flight message that crosses a new partition as lost.
    pub(crate) fn lose_cut_messages(&mut self, at: Micros) {
        // The loops use indexes, because the test borrows all of `self`.
        for op in 0..self.ops.len() {
            for index in 0..self.ops[op].messages.len() {
                if self.is_crossing_cut(&self.ops[op].messages[index], at) {
                    Rc::make_mut(&mut self.ops[op]).messages[index].lost = Some(at);
                }
            }
        }
        for index in 0..self.background.len() {
            if self.background.get(index).is_some_and(|message| self.is_crossing_cut(message, at))
                && let Some(message) = self.background.get_mut(index)
            {
                Rc::make_mut(message).lost = Some(at);
            }
        }
    }

    fn is_crossing_cut(&self, message: &Message, at: Micros) -> bool {
        message.is_in_flight(at) && self.is_cut_between(message.from, message.to)
    }
}
