//! Compares the Raft model with a real implementation. `recorder/src/cluster.rs` says what each
//! event means. After each event, all messages are delivered, first in first out, and the state of
//! every server is compared.

use super::runs::{agrees, vectors};
use raft::model::{Command, Entry, Message, Options, Outbox, Role, Server, ServerId};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fs;
use std::path::Path;
use testkit::Json;

struct Cluster {
    servers: BTreeMap<ServerId, Server>,
    down: BTreeSet<ServerId>,
    /// The links that lose every message, as pairs of sender and receiver.
    blocked: BTreeSet<(ServerId, ServerId)>,
    /// Messages in transit have their log entries truncated at the first entry of this term.
    held_term: u32,
}

/// Whether any of the messages is an `Append`, which only leaders send.
fn leads<'a>(mut messages: impl Iterator<Item = &'a Message>) -> bool {
    messages.any(|message| matches!(message, Message::Append { .. }))
}

impl Cluster {
    fn new(vector: &Value) -> Cluster {
        let count = vector.field::<ServerId>("nodes");
        let members = (1..=count).fold(0, |set, id| set | 1 << id);
        let option = |name: &str| vector["options"].bool(name);
        let options = Options {
            pre_vote: option("pre_vote"),
            check_quorum: option("check_quorum"),
            ..Options::default()
        };
        let server = |id: ServerId| {
            let mut server = Server::new(id, members, options);
            if let Some(stored) = vector["init"].get(id.to_string()) {
                server.term = stored.u32("term");
                server.vote = stored.field::<ServerId>("vote");
                let entries = stored.list("log").iter();
                let value = |entry: &Value| {
                    entry[1].as_u64().map_or(Command::Empty, |value| Command::Value(value as u32))
                };
                server.log = entries
                    .map(|entry| Entry { term: entry.u32(0), command: value(entry) })
                    .collect();
            }
            (id, server)
        };
        let servers = (1..=count).map(server).collect();
        Cluster { servers, down: BTreeSet::new(), blocked: BTreeSet::new(), held_term: 0 }
    }

    fn deliver(&mut self, from: ServerId, out: Outbox, senders: &mut BTreeSet<ServerId>) {
        let mut queue: VecDeque<(ServerId, ServerId, Message)> =
            out.into_iter().map(|(to, message)| (from, to, message)).collect();
        senders.extend(leads(queue.iter().map(|(_, _, message)| message)).then_some(from));
        while let Some((from, to, mut message)) = queue.pop_front() {
            if self.blocked.contains(&(from, to)) || self.down.contains(&to) {
                continue;
            }
            if let Message::Append { entries, .. } = &mut message
                && let Some(held) = entries.iter().position(|entry| entry.term == self.held_term)
            {
                entries.truncate(held);
            }
            let mut out = Outbox::new();
            self.servers.get_mut(&to).expect("a server").receive(from, message, &mut out);
            senders.extend(leads(out.iter().map(|(_, message)| message)).then_some(to));
            queue.extend(out.into_iter().map(|(next, message)| (to, next, message)));
        }
    }

    /// Delivers heartbeats from the leaders in `senders` until no server's state changes.
    fn settle(&mut self, senders: &mut BTreeSet<ServerId>) {
        for _ in 0..50 {
            let before = self.servers.clone();
            for id in senders.clone() {
                let mut out = Outbox::new();
                self.servers.get_mut(&id).expect("a server").send_heartbeats(&mut out);
                self.deliver(id, out, senders);
            }
            let shown = |servers: &BTreeMap<ServerId, Server>| {
                servers.values().map(state).collect::<Vec<_>>()
            };
            if shown(&before) == shown(&self.servers) {
                return;
            }
        }
        panic!("the servers never come to rest");
    }

    /// Applies a recorded event. Returns whether the target server accepted it.
    fn act(&mut self, event: &Value) -> bool {
        let who: Vec<ServerId> = match &event[1] {
            Value::Array(all) => all.iter().map(|id| id.to()).collect(),
            Value::Number(_) => vec![event.field::<ServerId>(1)],
            _ => Vec::new(),
        };
        let id = who.first().copied().unwrap_or(0);
        let up = !self.down.contains(&id);
        let leads = up && self.servers.get(&id).is_some_and(|server| server.role == Role::Leader);
        let others = |side: &[ServerId]| -> Vec<ServerId> {
            self.servers.keys().copied().filter(|other| !side.contains(other)).collect()
        };
        let mut senders = BTreeSet::new();
        let mut outs = Vec::new();
        match event.text(0) {
            "campaign" | "campaign_together" => {
                if who.len() == 1 && (leads || !up) {
                    return false;
                }
                for id in who {
                    if self.down.contains(&id) {
                        continue;
                    }
                    let mut out = Outbox::new();
                    self.servers.get_mut(&id).expect("a server").time_out(&mut out);
                    outs.push((id, out));
                }
            }
            "propose" | "heartbeat" if !leads => return false,
            "propose" => {
                let mut out = Outbox::new();
                self.servers
                    .get_mut(&id)
                    .expect("a server")
                    .propose(Command::Value(event.u32(2)), &mut out);
                outs.push((id, out));
            }
            "heartbeat" => {
                let mut out = Outbox::new();
                self.servers.get_mut(&id).expect("a server").send_heartbeats(&mut out);
                outs.push((id, out));
            }
            "cut" => {
                for (a, b) in
                    who.iter().flat_map(|a| others(&who).into_iter().map(move |b| (*a, b)))
                {
                    self.blocked.extend([(a, b), (b, a)]);
                }
            }
            "mute" => {
                let all: Vec<ServerId> = self.servers.keys().copied().collect();
                self.blocked.extend(who.iter().flat_map(|a| all.iter().map(move |b| (*a, *b))));
            }
            "deaf" => {
                let all: Vec<ServerId> = self.servers.keys().copied().collect();
                self.blocked.extend(who.iter().flat_map(|a| all.iter().map(move |b| (*b, *a))));
            }
            "heal" => self.blocked.clear(),
            "crash" => return self.down.insert(id),
            "restart" => {
                if !self.down.remove(&id) {
                    return false;
                }
                let server = self.servers.get_mut(&id).expect("a server");
                *server = server.restarted();
            }
            "hold" => self.held_term = event.u32(1),
            "pass" => {
                let up: Vec<ServerId> =
                    self.servers.keys().copied().filter(|id| !self.down.contains(id)).collect();
                for id in &up {
                    let server = self.servers.get_mut(id).expect("a server");
                    server.heard = false;
                }
                for id in up {
                    let mut out = Outbox::new();
                    self.servers.get_mut(&id).expect("a server").send_heartbeats(&mut out);
                    outs.push((id, out));
                }
            }
            other => panic!("unknown event {other}"),
        }
        // Messages of several senders are delivered in the order in which they were sent.
        let mut queue: Vec<(ServerId, Outbox)> = outs;
        if queue.len() > 1 {
            self.deliver_together(queue, &mut senders);
        } else if let Some((id, out)) = queue.pop() {
            self.deliver(id, out, &mut senders);
        }
        self.settle(&mut senders);
        if event[0] == "pass" {
            // Leaders send heartbeats before and after they check for a majority.
            for id in self
                .servers
                .keys()
                .copied()
                .filter(|id| !self.down.contains(id))
                .collect::<Vec<_>>()
            {
                let server = self.servers.get_mut(&id).expect("a server");
                let mut out = Outbox::new();
                server.check_quorum();
                server.send_heartbeats(&mut out);
                self.deliver(id, out, &mut senders);
            }
            self.settle(&mut senders);
        }
        true
    }

    fn deliver_together(
        &mut self,
        outs: Vec<(ServerId, Outbox)>,
        senders: &mut BTreeSet<ServerId>,
    ) {
        let mut waiting: VecDeque<(ServerId, Outbox)> = VecDeque::new();
        for (id, out) in outs {
            senders.extend(leads(out.iter().map(|(_, message)| message)).then_some(id));
            waiting.extend(out.into_iter().map(|message| (id, vec![message])));
        }
        while let Some((from, out)) = waiting.pop_front() {
            for (to, message) in out {
                if self.blocked.contains(&(from, to)) || self.down.contains(&to) {
                    continue;
                }
                let mut answers = Outbox::new();
                self.servers.get_mut(&to).expect("a server").receive(from, message, &mut answers);
                senders.extend(leads(answers.iter().map(|(_, message)| message)).then_some(to));
                waiting.extend(answers.into_iter().map(|answer| (to, vec![answer])));
            }
        }
    }

    fn shown(&self, id: ServerId) -> Value {
        let mut shown = state(&self.servers[&id]);
        if self.down.contains(&id) {
            let stored = shown.as_object_mut().expect("an object");
            stored.retain(|key, _| ["term", "vote", "log"].contains(&key.as_str()));
            stored.insert("role".into(), json!("down"));
        }
        shown
    }
}

fn state(server: &Server) -> Value {
    let role = match server.role {
        Role::Follower => "follower",
        Role::PreCandidate => "precandidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    };
    let log: Vec<Value> =
        server.log.iter().map(|entry| json!([entry.term, entry.value()])).collect();
    let mut shown = json!({ "role": role, "term": server.term, "vote": server.vote, "log": log,
        "leader": server.leader, "commit": server.commit });
    if server.options.check_quorum {
        shown["lease"] = json!(server.has_lease());
    }
    shown
}

/// Replays a schedule. Returns the first step after which the servers differ from the recorded
/// ones, in words.
fn first_difference(vector: &Value) -> Option<String> {
    let mut cluster = Cluster::new(vector);
    let states = |cluster: &Cluster| -> BTreeMap<String, Value> {
        cluster.servers.keys().map(|id| (id.to_string(), cluster.shown(*id))).collect()
    };
    let mut expected = states(&cluster);
    let comparable = vector["order_matters_from"].as_u64().unwrap_or(u64::MAX);
    for (step, nth) in vector.list("steps").iter().zip(0..comparable) {
        let taken = cluster.act(&step["do"]);
        expected.extend(step.object("after").clone());
        let now = states(&cluster);
        if now != expected || taken == (step["refused"] == json!(true)) {
            let differ = now.iter().find(|(id, shown)| expected[*id] != **shown);
            let states =
                differ.map(|(id, shown)| format!("server {id} is {shown}, not {}", expected[id]));
            return Some(format!(
                "{} step {nth} {}: {}",
                vector["id"],
                step["do"],
                states.unwrap_or_default()
            ));
        }
    }
    None
}

fn assert_same_states(schedules: &[Value]) {
    let wrong: Vec<String> = schedules.iter().filter_map(first_difference).collect();
    let first = wrong[..wrong.len().min(12)].join("\n");
    assert!(wrong.is_empty(), "{} of {} schedules differ:\n{first}", wrong.len(), schedules.len());
}

#[test]
fn servers_answer_as_a_real_raft() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/truth/raft");
    let mut schedules = Vec::new();
    for file in testkit::files::list(folder) {
        let text = fs::read_to_string(file).expect("a file");
        let recorded: Value = serde_json::from_str(&text).expect("JSON");
        let all = recorded.list("vectors").iter();
        schedules
            .extend(all.filter(|vector| vector["options"]["as_shipped"] != json!(true)).cloned());
    }
    assert!(schedules.len() > 100, "only {} schedules", schedules.len());
    assert_same_states(&schedules);
    agrees(
        "schedules of elections, writes and faults: the crate raft 0.7.0, set to follow the \
         paper, on each server’s role, term, vote, log and commit index after each event; a few \
         are compared only until the order of messages matters, and those that show the crate’s \
         departures from the paper are left out",
        schedules.len(),
    );
}

#[test]
fn servers_reach_the_recorded_states_in_random_schedules() {
    let schedules = vectors("random-schedules");
    assert_same_states(&schedules);
    agrees(
        "random schedules with one-way links: the crate raft 0.7.0, set to follow the paper, on \
         each server’s role, term, vote, log and commit index after each event; timing, reads, \
         snapshots and changes of members are left out",
        schedules.len(),
    );
}
