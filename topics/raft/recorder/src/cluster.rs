//! Nodes of the crate `raft`, driven in memory without a clock. Where the crate saves messages or
//! adds a shortcut to the paper's figure 2, the driver undoes that; each such place says “As in the
//! paper”.

use raft::eraftpb::{Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, ProgressState, Raft, StateRole};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub type Id = u64;

#[derive(Clone, Copy)]
pub struct Options {
    pub nodes: Id,
    pub pre_vote: bool,
    pub check_quorum: bool,
}

pub enum Event {
    /// The node's election timer fires.
    Campaign(Id),
    Propose(Id, u8),
    Heartbeat(Id),
    /// Messages between these nodes and the others are lost.
    Cut(Vec<Id>),
    /// Messages from the node are lost.
    Mute(Id),
    /// Messages to the node are lost.
    Deaf(Id),
    Heal,
    Crash(Id),
    Restart(Id),
    /// One election timeout passes: leaders send heartbeats, and no timer fires.
    Pass,
}

pub struct Cluster {
    options: Options,
    nodes: BTreeMap<Id, Raft<MemStorage>>,
    down: BTreeSet<Id>,
    /// The links that lose every message, as pairs of sender and receiver.
    blocked: BTreeSet<(Id, Id)>,
    in_transit: VecDeque<Message>,
    /// The leaders that have sent something since the event began.
    senders: BTreeSet<Id>,
    /// Picks the link that delivers next. `None`: all messages arrive in the order in which they
    /// were sent.
    order: Option<fastrand::Rng>,
}

fn start(id: Id, options: Options, disk: MemStorage) -> Raft<MemStorage> {
    let Options { pre_vote, check_quorum, .. } = options;
    let config =
        Config { pre_vote, check_quorum, max_size_per_msg: raft::NO_LIMIT, ..Config::new(id) };
    Raft::new(&config, disk, &slog::Logger::root(slog::Discard, slog::o!()))
        .expect("a valid configuration")
}

/// A message that a node's own timer or client gives it.
fn local(kind: MessageType) -> Message {
    Message { msg_type: kind, ..Message::default() }
}

impl Cluster {
    pub fn new(options: Options, order: Option<fastrand::Rng>) -> Cluster {
        let disk = || MemStorage::new_with_conf_state((1..=options.nodes, []));
        Cluster {
            options,
            nodes: (1..=options.nodes).map(|id| (id, start(id, options, disk()))).collect(),
            down: BTreeSet::new(),
            blocked: BTreeSet::new(),
            in_transit: VecDeque::new(),
            senders: BTreeSet::new(),
            order,
        }
    }

    pub fn is_down(&self, id: Id) -> bool {
        self.down.contains(&id)
    }

    pub fn leads(&self, id: Id) -> bool {
        !self.is_down(id) && self.nodes[&id].state == StateRole::Leader
    }

    fn node(&mut self, id: Id) -> &mut Raft<MemStorage> {
        self.nodes.get_mut(&id).expect("a node")
    }

    /// Applies an event, and delivers messages until nothing changes. Returns whether the node
    /// could take the event.
    pub fn act(&mut self, event: &Event) -> bool {
        let all = 1..=self.options.nodes;
        self.senders.clear();
        match *event {
            Event::Campaign(id) if self.leads(id) || self.is_down(id) => return false,
            Event::Propose(id, _) | Event::Heartbeat(id) if !self.leads(id) => return false,
            Event::Campaign(id) => self.step(id, local(MessageType::MsgHup)),
            Event::Propose(id, value) => {
                let entries = vec![Entry { data: vec![value].into(), ..Entry::default() }].into();
                self.forget_unconfirmed(id);
                self.step(id, Message { entries, ..local(MessageType::MsgPropose) });
            }
            Event::Heartbeat(id) => self.heartbeat(id),
            Event::Cut(ref side) => {
                let others = all.filter(|id| !side.contains(id));
                self.blocked
                    .extend(others.flat_map(|a| side.iter().flat_map(move |&b| [(a, b), (b, a)])));
            }
            Event::Mute(id) => self.blocked.extend(all.map(|to| (id, to))),
            Event::Deaf(id) => self.blocked.extend(all.map(|from| (from, id))),
            Event::Heal => self.blocked.clear(),
            Event::Crash(id) => return self.down.insert(id),
            Event::Restart(id) => return self.restart(id),
            Event::Pass => self.pass(),
        }
        self.settle();
        true
    }

    fn restart(&mut self, id: Id) -> bool {
        let was_down = self.down.remove(&id);
        if was_down {
            let mut stored = self.nodes[&id].hard_state();
            // As in the paper, the commit index is not stored.
            stored.commit = 0;
            let disk = self.nodes[&id].store().clone();
            disk.wl().set_hardstate(stored);
            self.nodes.insert(id, start(id, self.options, disk));
        }
        was_down
    }

    fn pass(&mut self) {
        for id in 1..=self.options.nodes {
            if self.leads(id) {
                self.heartbeat(id);
            } else {
                self.node(id).election_elapsed = self.nodes[&id].election_timeout();
            }
        }
        self.settle();
        for id in 1..=self.options.nodes {
            if self.options.check_quorum && self.leads(id) {
                self.step(id, local(MessageType::MsgCheckQuorum));
            }
            self.heartbeat(id);
            self.deliver();
        }
    }

    /// As in the paper, a leader's next message to a follower has all the entries that it has not
    /// confirmed.
    fn forget_unconfirmed(&mut self, leader: Id) {
        for (_, progress) in self.node(leader).mut_prs().iter_mut().filter(|(id, _)| **id != leader)
        {
            if progress.state == ProgressState::Replicate {
                progress.become_probe();
            }
            progress.resume();
        }
    }

    /// As in the paper, a heartbeat is an AppendEntries.
    fn heartbeat(&mut self, id: Id) {
        if self.leads(id) {
            self.forget_unconfirmed(id);
            self.node(id).bcast_append();
            self.store_and_send(id);
        }
    }

    fn step(&mut self, id: Id, message: Message) {
        self.node(id).step(message).expect("a message that the node can take");
        self.store_and_send(id);
    }

    fn store_and_send(&mut self, id: Id) {
        let node = self.node(id);
        let entries = node.raft_log.unstable_entries().to_vec();
        if let Some(last) = entries.last() {
            node.raft_log.stable_entries(last.index, last.term);
            node.store().wl().append(&entries).expect("entries without a gap");
            node.on_persist_entries(last.index, last.term);
        }
        let mut sent = std::mem::take(&mut node.msgs);
        sent.sort_by_key(|message| message.to);
        if sent.iter().any(|message| message.msg_type == MessageType::MsgAppend) {
            self.senders.insert(id);
        }
        self.in_transit.extend(sent);
    }

    fn next_message(&mut self) -> Option<Message> {
        let Some(order) = &mut self.order else { return self.in_transit.pop_front() };
        let picked = order.choice(&self.in_transit)?;
        let first_on_link =
            self.in_transit.iter().position(|it| (it.from, it.to) == (picked.from, picked.to))?;
        self.in_transit.remove(first_on_link)
    }

    fn deliver(&mut self) {
        while let Some(message) = self.next_message() {
            if !self.blocked.contains(&(message.from, message.to)) && !self.is_down(message.to) {
                self.receive(message);
            }
        }
    }

    fn receive(&mut self, mut message: Message) {
        use MessageType::*;
        let receiver = &self.nodes[&message.to];
        let term = receiver.term;
        let commit = receiver.raft_log.committed;
        match message.msg_type {
            // As in the paper, a request of an older term is refused, which tells its sender the
            // newer term.
            MsgAppend | MsgRequestVote if message.term < term => {
                let kind = if message.msg_type == MsgAppend {
                    MsgAppendResponse
                } else {
                    MsgRequestVoteResponse
                };
                let refusal = Message {
                    from: message.to,
                    to: message.from,
                    term,
                    reject: true,
                    ..local(kind)
                };
                return self.in_transit.push_back(refusal);
            }
            // As in the paper, a candidate that is refused waits for its timer.
            MsgRequestVoteResponse | MsgRequestPreVoteResponse
                if message.reject && message.term <= term =>
            {
                return;
            }
            // As in the paper, a follower also takes new entries that come behind some that it has
            // committed.
            MsgAppend => {
                while message.index < commit && !message.entries.is_empty() {
                    let known = message.entries.remove(0);
                    message.index = known.index;
                    message.log_term = known.term;
                }
            }
            // As in the paper, votes do not carry the commit index.
            _ => message.commit_term = 0,
        }
        self.step(message.to, message);
    }

    /// Delivers all messages. Leaders that have sent any go on with heartbeats until nothing
    /// changes.
    fn settle(&mut self) {
        self.deliver();
        loop {
            let before = self.states();
            for id in self.senders.clone() {
                self.heartbeat(id);
                self.deliver();
            }
            if self.states() == before {
                return;
            }
        }
    }

    pub fn states(&self) -> Vec<State> {
        self.nodes.iter().map(|(id, node)| State::of(node, self.is_down(*id))).collect()
    }
}

/// What is recorded of a node.
#[derive(PartialEq)]
pub struct State {
    /// `None` while the node is down.
    role: Option<StateRole>,
    term: u64,
    vote: Id,
    /// Each entry's term and value.
    log: Vec<(u64, Option<u8>)>,
    leader: Id,
    commit: u64,
    /// Whether the node ignores candidates. `None` without check quorum.
    lease: Option<bool>,
}

impl State {
    fn of(node: &Raft<MemStorage>, is_down: bool) -> State {
        let has_live_leader =
            node.leader_id != raft::INVALID_ID && node.election_elapsed < node.election_timeout();
        State {
            role: (!is_down).then_some(node.state),
            term: node.term,
            vote: node.vote,
            log: node
                .raft_log
                .all_entries()
                .iter()
                .map(|entry| (entry.term, entry.data.first().copied()))
                .collect(),
            leader: node.leader_id,
            commit: node.raft_log.committed,
            lease: (node.check_quorum && !is_down).then_some(has_live_leader),
        }
    }

    pub fn to_json(&self) -> Value {
        let role = self.role.map_or("down".into(), |role| format!("{role:?}").to_lowercase());
        let mut shown =
            json!({ "role": role, "term": self.term, "vote": self.vote, "log": self.log });
        if self.role.is_some() {
            shown["leader"] = json!(self.leader);
            shown["commit"] = json!(self.commit);
        }
        if let Some(lease) = self.lease {
            shown["lease"] = json!(lease);
        }
        shown
    }
}
