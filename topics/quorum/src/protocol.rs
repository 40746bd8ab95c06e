//! A replicated key–value store, its clients and its network at one instant. Their rules are in
//! `client`, `coordinator`, `replica`, `network` and `calendar`.

use crate::agenda::Agenda;
use crate::calendar::Calendar;
use crate::holding::Hold;
use crate::import::Data;
use crate::model::level::Level;
use crate::model::merkle;
use crate::model::pbs::Legs;
use crate::naming::Naming;
use crate::network::RandomStreams;
use crate::observer::Observer;
use crate::settings::{ConflictResolution, SKEWED_NODE, Settings};
use crate::types::*;
use explainer::{Names, impossible};
use sim::cow_vec::CowVec;
use sim::{MS, Micros, Queue};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Assumed sizes in bytes: of a value, of a digest (MD5, as Cassandra's), and of everything else in
/// a message.
pub const VALUE: u32 = 1_024;
pub const DIGEST: u32 = 16;
pub const HEADER: u32 = 64;
/// The size of a whole Merkle tree in bytes. With 16 leaves, it has 31 hashes.
pub const TREE: u32 = 31 * merkle::HASH_BYTES as u32;
/// How long a message takes from a client to its coordinator, or back.
pub const HOP: Micros = MS;
/// How much longer than its coordinator a client waits before it gives up.
pub const CLIENT_GRACE: Micros = 5 * MS;
/// The time between two attempts to deliver hints.
pub const HINT_INTERVAL: Micros = 50 * MS;
/// How many summaries of the random operations are logged per run.
const SUMMARIES: Micros = 8;

/// Everything in the simulated world that never changes during a run.
pub struct Setup {
    pub settings: Settings,
    pub seed: u64,
    pub legs: Legs,
    /// An additional delay of each message between nodes. It applies if every node has a data
    /// centre of its own (WAN).
    pub extra_delay: Micros,
    pub write_level: Level,
    pub read_level: Level,
    /// For each key, its N replicas in order of preference.
    pub replicas: Vec<Vec<NodeId>>,
    pub rings: Vec<Vec<NodeId>>,
    /// For each key, how many of its replicas are in each data centre.
    pub replicas_per_dc: Vec<PerDataCentre>,
}

/// A scheduled event.
#[derive(Clone, Debug, Hash)]
pub(super) enum Due {
    /// A message that belongs to an operation arrives.
    Arrive(OpId, u16),
    /// A message that belongs to no operation arrives. If it is a Merkle tree, the hashes of the
    /// sender's keys come with it.
    ArriveInBackground(u32, Rc<[u64]>),
    /// A coordinator times out waiting for replicas.
    Expire(OpId),
    GiveUp(OpId, u8),
    Speculate(OpId),
    /// A blocking read repair has waited as long as a speculative retry does. These replicas could
    /// help out.
    RepairOthers(OpId, NodeSet),
    /// A client starts a random operation.
    Invoke(ClientId),
    /// It is time to log a summary of the random operations.
    Summary,
    /// A silence may have lasted long enough for the failure detector.
    Suspect,
    HeardAgain(NodeId, NodeId),
    Replay(NodeId),
    AntiEntropy,
    /// The next step of the `Agenda` may be due.
    NextStep,
}

/// The record of a write, kept even after its `Op` has been dropped.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Written {
    pub op: OpId,
    pub client: ClientId,
    pub key: KeyId,
    pub invoked: Micros,
    /// The day of the calendar on which the write began.
    pub day: u32,
    pub is_delete: bool,
    /// When the client received the acknowledgement of this write; `None` if it has not.
    pub acked: Option<Micros>,
    /// The replicas whose acknowledgements counted towards W.
    pub held: NodeSet,
    /// Whether the write was refused, so that it certainly did not happen.
    pub refused: bool,
}

#[derive(Clone)]
pub struct Protocol {
    pub setup: Rc<Setup>,
    pub(crate) naming: Rc<Naming>,
    pub nodes: Vec<Node>,
    pub clients: Vec<Client>,
    /// The operations in the order of their ids: all unfinished ones, all that the reader started,
    /// and the latest `KEPT_OPS` others.
    pub ops: VecDeque<Rc<Op>>,
    /// Messages that belong to no operation (hints, anti-entropy): those in flight, and the latest
    /// ones that have arrived.
    pub background: VecDeque<Rc<Message>>,
    pub partition: Partition,
    pub calendar: Calendar,
    /// The record of every write, indexed by `value - 1`.
    pub written: CowVec<Written>,
    pub holds: Vec<Hold>,
    pub(super) observer: Observer,
    pub(super) agenda: Agenda,
    pub(super) first_background_id: u32,
    pub(super) next_op: OpId,
    pub(super) queue: Queue<Due>,
    pub(super) random: RandomStreams,
}

impl Hash for Protocol {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.nodes, &self.clients, &self.ops, &self.background, &self.partition).hash(state);
        (&self.written, &self.observer, self.first_background_id, self.next_op, &self.queue)
            .hash(state);
        (&self.random, &self.calendar, &self.agenda).hash(state);
    }
}

pub(super) fn place_replicas(settings: &Settings) -> (Vec<Vec<NodeId>>, Vec<Vec<NodeId>>) {
    let nodes = settings.node_count();
    let n = settings.replication_factor();
    let dcs = settings.data_centres;
    let keys = settings.keys;
    let ring =
        |key: usize| -> Vec<NodeId> { (0..nodes).map(|i| ((key + i) % nodes) as NodeId).collect() };
    let rings: Vec<Vec<NodeId>> = (0..keys).map(ring).collect();
    let replicas = rings.iter().map(|ring| {
        // Walk the ring to choose the key's replicas, spreading them evenly over the data centres.
        let share = n.div_ceil(dcs);
        let mut per = PerDataCentre::default();
        let mut chosen: Vec<NodeId> = Vec::new();
        for pass in 0..2 {
            for node in ring {
                let dc = usize::from(*node) % dcs;
                if chosen.len() < n
                    && !chosen.contains(node)
                    && (pass == 1 || usize::from(per[dc]) < share)
                {
                    per[dc] += 1;
                    chosen.push(*node);
                }
            }
        }
        chosen
    });
    (replicas.collect(), rings)
}

impl Protocol {
    pub(super) fn new(settings: &Settings, seed: u64, data: &Data, names: &Names) -> Protocol {
        let (replicas, rings) = place_replicas(settings);
        let dcs = settings.data_centres;
        let nodes = settings.node_count();
        let keys = settings.keys;
        let spread = replicas.iter().map(|replicas| {
            let mut spread = PerDataCentre::default();
            replicas.iter().for_each(|node| spread[usize::from(*node) % dcs] += 1);
            spread
        });
        let setup = Setup {
            settings: settings.clone(),
            seed,
            legs: settings.legs(data),
            extra_delay: settings.extra_delay(),
            write_level: settings.level_of_writes(),
            read_level: settings.level_of_reads(),
            replicas_per_dc: spread.collect(),
            replicas,
            rings,
        };
        let vectors =
            if settings.conflict_resolution == ConflictResolution::VectorClocks { keys } else { 0 };
        let node = |id: usize| Node {
            up: true,
            slow: 1,
            skew: if id == SKEWED_NODE { settings.clock_skew.micros() } else { 0 },
            dc: (id % dcs) as u8,
            store: vec![Versions::default(); keys],
            hints: Vec::new(),
            dead: 0,
            lamport: 0,
            wiped: None,
            silent: vec![None; nodes],
            past_hint_window: 0,
            issued: vec![Default::default(); vectors],
            replaying: false,
        };
        let clients = settings.clients;
        let client = |id: usize| Client {
            home: (id % nodes) as NodeId,
            coordinator: (id % nodes) as NodeId,
            first_op_since_move: None,
            busy: Vec::new(),
            context: vec![Versions::default(); keys],
            lamport: 0,
        };
        let mut protocol = Protocol {
            setup: Rc::new(setup),
            naming: Rc::new(Naming::new(settings, names)),
            nodes: (0..nodes).map(node).collect(),
            clients: (0..clients).map(client).collect(),
            ops: VecDeque::new(),
            background: VecDeque::new(),
            partition: Partition::default(),
            calendar: Calendar::default(),
            written: CowVec::default(),
            holds: Vec::new(),
            observer: Observer::new(settings),
            agenda: Agenda::default(),
            first_background_id: 0,
            next_op: 0,
            queue: Queue::default(),
            random: RandomStreams::new(seed, clients),
        };
        for client in 0..clients {
            protocol.schedule_random_operation(0, client as ClientId);
        }
        if settings.load > 0 {
            let lasts = settings.capped_load_duration().micros();
            (1..=SUMMARIES)
                .for_each(|i| protocol.queue.schedule(lasts * i / SUMMARIES, Due::Summary));
        }
        if !settings.anti_entropy_interval.is_zero() {
            protocol.queue.schedule(settings.anti_entropy_interval.micros(), Due::AntiEntropy);
        }
        protocol
    }

    pub fn keys(&self) -> std::ops::Range<KeyId> {
        0..self.setup.replicas.len() as KeyId
    }

    /// The replicas of a key, in the order of preference.
    pub fn replicas(&self, key: KeyId) -> &[NodeId] {
        self.setup.replicas.get(usize::from(key)).map_or(&[], |replicas| replicas)
    }

    pub(super) fn op_index(&self, id: OpId) -> Option<usize> {
        // Only old operations are dropped, so one that is under way is usually found by counting
        // from the end.
        let guess = self.ops.len().saturating_sub(self.next_op.checked_sub(id)? as usize);
        match self.ops.get(guess) {
            Some(op) if op.id == id => Some(guess),
            _ => {
                let place = self.ops.partition_point(|op| op.id < id);
                self.ops.get(place).is_some_and(|op| op.id == id).then_some(place)
            }
        }
    }

    pub fn op(&self, id: OpId) -> Option<&Rc<Op>> {
        self.ops.get(self.op_index(id)?)
    }

    /// An operation that the protocol works on. It is kept for as long as it has a message or a
    /// timer.
    pub(super) fn live_op(&self, id: OpId) -> Option<&Op> {
        let op = self.op(id);
        debug_assert!(op.is_some(), "operation {id} was dropped too early");
        op.map(|op| &**op)
    }

    pub(super) fn live_op_mut(&mut self, id: OpId) -> Option<&mut Op> {
        let place = self.op_index(id);
        debug_assert!(place.is_some(), "operation {id} was dropped too early");
        self.ops.get_mut(place?).map(Rc::make_mut)
    }

    /// A node whose id the protocol has chosen itself.
    pub(super) fn node_mut(&mut self, id: NodeId) -> Option<&mut Node> {
        debug_assert!(usize::from(id) < self.nodes.len(), "there is no node {id}");
        self.nodes.get_mut(usize::from(id))
    }

    pub(super) fn background_message(&self, id: u32) -> Option<&Message> {
        self.background
            .get(id.checked_sub(self.first_background_id)? as usize)
            .map(|message| &**message)
    }

    /// The record of the write that produced `value`.
    pub fn record(&self, value: Value) -> Option<&Written> {
        self.written.get((value as usize).checked_sub(1)?)
    }

    /// All messages in flight at time `at`.
    pub fn flying(&self, at: Micros) -> impl Iterator<Item = &Message> {
        let ops = self.ops.iter().flat_map(|op| op.messages.iter());
        ops.chain(self.background.iter().map(|message| &**message))
            .filter(move |message| message.flying(at))
    }

    pub(super) fn process(&mut self, at: Micros, due: Due) {
        match due {
            Due::Arrive(id, place) => {
                if let Some(message) = self.deliver(at, id, place) {
                    self.handle(at, id, &message);
                }
                self.drop_if_over(id);
            }
            Due::ArriveInBackground(id, leaves) => {
                if let Some(message) = self.deliver_in_background(at, id) {
                    self.handle_background(at, &message, &leaves);
                }
            }
            Due::Expire(id) => self.timeout_ended(at, id),
            Due::GiveUp(id, attempt) => {
                self.timer_ended(id);
                self.give_up(at, id, attempt);
                self.drop_if_over(id);
            }
            Due::Speculate(id) => {
                self.timer_ended(id);
                self.speculate(at, id);
                self.drop_if_over(id);
            }
            Due::RepairOthers(id, others) => {
                self.timer_ended(id);
                self.repair_others(at, id, others);
                self.drop_if_over(id);
            }
            Due::Invoke(client) => self.invoke_random(at, client),
            Due::Summary => self.log_summary(at),
            Due::Suspect => {
                self.suspect(at, at.saturating_sub(self.setup.settings.dead_after.micros()))
            }
            Due::HeardAgain(a, b) => self.heard_again(at, a, b),
            Due::Replay(node) => self.replay(at, node, false),
            Due::AntiEntropy => self.anti_entropy_round(at),
            Due::NextStep => self.take_next_step(at),
        }
    }

    fn handle(&mut self, at: Micros, id: OpId, message: &Message) {
        use MessageKind as Kind;
        match (message.kind, message.from, message.to) {
            (Kind::Request, _, Place::Node(node)) => self.coordinate(at, id, node),
            (Kind::Answer, ..) => self.answered(at, id),
            (Kind::Refused, ..) => self.try_next(at, id),
            (
                Kind::Write | Kind::HintedWrite(_) | Kind::Repair,
                Place::Node(from),
                Place::Node(to),
            ) => {
                self.receive_write(at, id, message, from, to);
            }
            (Kind::Ack, Place::Node(from), _) => self.acknowledged(at, id, from),
            (Kind::RepairAck, Place::Node(from), _) => self.repaired(at, id, from),
            (Kind::Read | Kind::DigestRead, Place::Node(from), Place::Node(to)) => {
                self.answer_read(at, id, message, from, to);
            }
            (Kind::Response | Kind::Digest, Place::Node(from), _) => {
                // A late answer from before a digest mismatch does not count.
                if self.live_op(id).is_some_and(|op| op.is_rereading == message.is_reread) {
                    self.replied(at, id, from, message.kind == Kind::Digest, &message.versions);
                }
            }
            _ => impossible!("an operation has no other messages"),
        }
    }

    /// Schedules a timer of an operation.
    pub(super) fn schedule_for_op(&mut self, at: Micros, id: OpId, due: Due) {
        if let Some(op) = self.live_op_mut(id) {
            op.pending += 1;
            self.queue.schedule(at, due);
        }
    }

    pub(super) fn timeout_ended(&mut self, at: Micros, id: OpId) {
        self.timer_ended(id);
        self.expire(at, id);
        self.drop_if_over(id);
    }

    fn timer_ended(&mut self, id: OpId) {
        if let Some(op) = self.live_op_mut(id) {
            debug_assert!(op.pending > 0, "each timer is counted");
            op.pending = op.pending.saturating_sub(1);
        }
    }
}
