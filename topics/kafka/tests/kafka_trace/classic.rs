//! Replays a recording of the classic protocol (JoinGroup, SyncGroup, Heartbeat) against our
//! coordinator. The parent module describes the events. All times here are in ms.

use super::{Names, millis, split_words};
use kafka::group::*;
use kafka::model::Tp;
use serde_json::{Value, json};
use sim::{MS, SECOND};
use std::collections::BTreeMap;
use std::rc::Rc;
use testkit::Json;

const HEARTBEAT_INTERVAL_MS: u64 = 3_000;

/// What a recorded client knows, as far as the replay needs it for the client's requests.
#[derive(Default)]
struct Client {
    member: Option<Id>,
    instance: Option<Id>,
    owned: Vec<Tp>,
    generation: i32,
    cooperative: bool,
    next_heartbeat: Option<u64>,
    /// Our responses that have not been compared with recorded ones yet.
    inbox: Vec<Response>,
}

struct Replay {
    group: Classic,
    names: Names,
    clients: BTreeMap<String, Client>,
    /// The name of the client that sent each request. A request's token is its index in this list.
    senders: Vec<String>,
    /// Names the current event in the messages of failures.
    label: String,
}

impl Replay {
    fn client(&mut self, who: &str) -> &mut Client {
        self.clients.get_mut(who).expect("a client")
    }

    /// Sends a request and returns its immediate response. Responses to other pending requests go
    /// to their senders.
    fn ask(&mut self, t: u64, who: &str, request: Request) -> Option<Response> {
        self.senders.push(who.to_string());
        let token = self.senders.len() as Token - 1;
        let answers = self.group.handle(t * MS, token, request);
        let mut own = None;
        for (to, response) in answers {
            if to == token {
                self.learn(who, &response);
                own = Some(response);
            } else {
                self.deliver(to, response);
            }
        }
        own
    }

    fn deliver(&mut self, to: Token, response: Response) {
        let who = self.senders[to as usize].clone();
        self.learn(&who, &response);
        self.client(&who).inbox.push(response);
    }

    /// Lets a client remember the member id in a response.
    fn learn(&mut self, who: &str, response: &Response) {
        if let Response::JoinGroup(answer) = response
            && !answer.member.is_empty()
        {
            self.clients.entry(who.to_string()).or_default().member = Some(answer.member.clone());
        }
    }

    /// The recording's name for a member id.
    fn name(&self, id: &str) -> String {
        let mut clients = self.clients.iter();
        if let Some((name, _)) = clients.find(|(_, client)| client.member.as_deref() == Some(id)) {
            return name.clone();
        }
        let member = self.group.members().find(|view| &**view.member == id);
        member.map_or(id.to_string(), |view| view.client.to_string())
    }

    /// The group's state, as the recording writes it.
    fn state(&self) -> Value {
        let state = match self.group.state() {
            ClassicState::Empty => "EMPTY",
            ClassicState::PreparingRebalance => "PREPARING_REBALANCE",
            ClassicState::CompletingRebalance => "COMPLETING_REBALANCE",
            ClassicState::Stable => "STABLE",
            ClassicState::Dead => "DEAD",
        };
        let describe = |view: ClassicView| {
            let joining = if view.joining { " (joining)" } else { "" };
            let syncing = if view.syncing { " (syncing)" } else { "" };
            format!("{}{joining}{syncing}", self.name(view.member))
        };
        let mut members: Vec<String> = self.group.members().map(describe).collect();
        members.sort();

        let mut state = json!({
            "state": state,
            "generation": self.group.generation(),
            "leader": self.group.leader().map(|id| self.name(id)),
            "members": members,
        });
        if let Some(protocol) = self.group.protocol() {
            state["protocol"] = json!(&**protocol);
        }
        if !self.group.pending_members().is_empty() {
            state["pendingMembers"] = json!(self.group.pending_members().len());
        }
        state
    }

    /// The recording leaves out successful heartbeats. So the replay sends them itself: each client
    /// sends one every three seconds after it has got its assignment.
    fn silent_heartbeats(&mut self, before: u64) {
        loop {
            let due = self
                .clients
                .iter()
                .filter_map(|(who, client)| Some((client.next_heartbeat?, who.clone())));
            let Some((t, who)) = due.filter(|(t, _)| *t < before).min() else { return };
            self.timers(t);
            let request = self.heartbeat(&who, self.clients[&who].generation, None);
            let answer = self.ask(t, &who, request);
            assert_eq!(
                answer,
                Some(Response::Heartbeat(Error::None)),
                "{} at {t}: {who}'s heartbeat",
                self.label
            );
            self.client(&who).next_heartbeat = Some(t + HEARTBEAT_INTERVAL_MS);
        }
    }

    /// Fires the timers due before the time `before`. The recording has no events for them, so they
    /// must not change anything.
    fn timers(&mut self, before: u64) {
        while self.group.due().is_some_and(|due| due < before * MS) {
            let state = self.state();
            let fired = self.group.fire(before * MS).expect("a timer that is due");
            assert!(
                fired.removed.is_empty() && fired.answers.is_empty(),
                "{}: not recorded: {fired:?}",
                self.label
            );
            assert_eq!(self.state(), state, "{}: not recorded: {fired:?}", self.label);
        }
    }

    /// A client's heartbeat, with its own member id unless another is given.
    fn heartbeat(&self, who: &str, generation: i32, as_member: Option<&str>) -> Request {
        let client = &self.clients[who];
        let member = as_member
            .map(Id::from)
            .or_else(|| client.member.clone())
            .unwrap_or_else(|| Rc::from(""));
        Request::Heartbeat(Heartbeat { member, instance: client.instance.clone(), generation })
    }

    fn play(&mut self, event: &Value) {
        let t = event.u64("t");
        let who = event.text("who");
        let what = event.text("what");
        self.silent_heartbeats(t);
        self.timers(t);
        self.label = format!("{t} {who} {what}");

        if let Some(key) = what.strip_prefix("timer ") {
            self.play_timer(t, key);
        } else if what.starts_with('(') {
            // After a remark about a client, it sends no more heartbeats.
            self.clients.entry(who.to_string()).or_default().next_heartbeat = None;
        } else if let Some(request) = what.strip_suffix(" response") {
            self.play_response(t, who, request, event);
        } else {
            self.play_request(t, who, what, event);
        }

        if !event["group"].is_null() {
            assert_eq!(self.state(), event["group"], "{}", self.label);
        }
    }

    /// `key` is Kafka's name for the timer, in a group that is called “g”.
    fn play_timer(&mut self, t: u64, key: &str) {
        let fired =
            self.group.fire(t * MS).unwrap_or_else(|| panic!("{}: no timer is due", self.label));
        let name = match &fired.timer {
            Timer::Join => "join-g".to_string(),
            Timer::Sync => "sync-g".to_string(),
            Timer::Heartbeat(id) => format!("heartbeat-g-{}", self.name(id)),
            other => format!("{other:?}"),
        };
        assert_eq!((fired.at, name.as_str()), (t * MS, key), "{}", self.label);
        for (to, response) in fired.answers {
            self.deliver(to, response);
        }
    }

    fn play_request(&mut self, t: u64, who: &str, what: &str, event: &Value) {
        let generation = event["generation"].as_i64().unwrap_or(-1) as i32;
        let request = self.request(who, what, generation, event);
        let client = &self.clients[who];
        // Heartbeats with an invented id or an old generation say nothing about the client's own.
        let decides_heartbeats = match &request {
            Request::Heartbeat(heartbeat) => {
                Some(&heartbeat.member) == client.member.as_ref() && generation == client.generation
            }
            _ => what == "LeaveGroup",
        };
        let answer = self.ask(t, who, request);

        // The responses to these two are events of their own.
        if let "JoinGroup" | "SyncGroup" = what {
            let is_pending = event["response"] == "pending";
            assert_eq!(answer.is_none(), is_pending, "{}: {answer:?}", self.label);
            let client = self.client(who);
            client.inbox.extend(answer);
            client.next_heartbeat = None;
            return;
        }

        let error = match answer {
            Some(Response::Heartbeat(error) | Response::OffsetCommit(error)) => error,
            Some(Response::LeaveGroup(_, by_member)) => {
                let (_, error) = by_member[0];
                error
            }
            other => panic!("{}: {other:?}", self.label),
        };
        assert_eq!(error.name(), event.text("error"), "{}", self.label);
        if decides_heartbeats {
            let goes_on = what == "Heartbeat" && error == Error::None;
            self.client(who).next_heartbeat = goes_on.then_some(t + HEARTBEAT_INTERVAL_MS);
        }
    }

    /// Rebuilds the request that an event records.
    fn request(&mut self, who: &str, what: &str, generation: i32, event: &Value) -> Request {
        let client = self.clients.entry(who.to_string()).or_default();
        if let Some(instance) = event["instance"].as_str() {
            client.instance = Some(instance.into());
        }
        let member = client.member.clone();
        let instance = client.instance.clone();

        match what {
            "JoinGroup" => self.join_request(who, event),
            "SyncGroup" => {
                client.generation = generation;
                let given = event["assignments"].as_object().into_iter().flatten();
                let assignments = given.map(|(name, partitions)| {
                    let id = self.clients[name].member.clone().expect("an id");
                    (id, self.names.partitions(partitions.to::<&str>()))
                });
                Request::SyncGroup(SyncGroup {
                    member: member.expect("an id"),
                    instance,
                    generation,
                    protocol: None,
                    assignments: assignments.collect(),
                })
            }
            "Heartbeat" => {
                // Some recorded heartbeats were sent with an invented member id. The recording does
                // not mark them. But if the client is a member, only an invented id can lead to
                // this error.
                let is_member =
                    self.group.members().any(|view| Some(view.member) == member.as_ref());
                let is_invented = is_member && event["error"] == "UNKNOWN_MEMBER_ID";
                self.heartbeat(who, generation, is_invented.then_some("nobody"))
            }
            "LeaveGroup" => {
                Request::LeaveGroup(vec![Leaving { member: member.expect("an id"), instance }])
            }
            "OffsetCommit" => {
                let member = member.unwrap_or(Rc::from(""));
                let partitions =
                    self.names.partitions(event["partitions"].as_str().unwrap_or_default());
                Request::OffsetCommit(OffsetCommit { member, instance, generation, partitions })
            }
            other => panic!("{}: {other}", self.label),
        }
    }

    fn join_request(&mut self, who: &str, event: &Value) -> Request {
        let topics = (0..self.names.topics.len() as u16).collect();
        let client = self.client(who);
        let is_new = event["memberId"] == "";
        let member = if is_new { Rc::from("") } else { client.member.clone().expect("an id") };
        let assignors: Vec<&str> = match event["protocols"].as_str() {
            Some(text) => split_words(text).collect(),
            None => event.list_of::<&str>("protocols"),
        };

        // Only a cooperative member keeps its partitions while it joins.
        client.cooperative = assignors.contains(&"cooperative-sticky");
        let owned: Partitions =
            if client.cooperative { client.owned.clone().into() } else { Rc::from([]) };
        let generation = if owned.is_empty() { None } else { Some(client.generation) };
        let subscription = Rc::new(Subscription { topics, owned, generation });
        let protocol =
            |name: &&str| Protocol { name: (*name).into(), subscription: subscription.clone() };

        Request::JoinGroup(JoinGroup {
            member,
            client: who.into(),
            instance: client.instance.clone(),
            protocols: assignors.iter().map(protocol).collect(),
            session_timeout: millis(event, "sessionTimeoutMs", 45 * SECOND),
            rebalance_timeout: millis(event, "rebalanceTimeoutMs", 300 * SECOND),
        })
    }

    /// Compares a recorded response with the oldest of ours that the client has got.
    fn play_response(&mut self, t: u64, who: &str, request: &str, event: &Value) {
        assert!(!self.clients[who].inbox.is_empty(), "{}: no answer yet", self.label);
        let mut ours = match (request, self.client(who).inbox.remove(0)) {
            ("JoinGroup", Response::JoinGroup(answer)) if answer.error != Error::None => {
                assert_eq!(
                    (answer.generation, answer.leader.len(), answer.members.len()),
                    (-1, 0, 0)
                );
                let member = if answer.member.is_empty() {
                    String::new()
                } else {
                    self.name(&answer.member)
                };
                json!({"error": answer.error.name(), "memberId": member})
            }
            ("JoinGroup", Response::JoinGroup(answer)) => {
                let mut members: Vec<String> =
                    answer.members.iter().map(|joined| self.name(&joined.member)).collect();
                members.sort();
                json!({
                    "error": "NONE",
                    "memberId": self.name(&answer.member),
                    "generation": answer.generation,
                    "protocol": answer.protocol.as_deref(),
                    "leader": self.name(&answer.leader),
                    "skipAssignment": answer.skip_assignment,
                    "members": members,
                })
            }
            ("SyncGroup", Response::SyncGroup(answer)) if answer.error != Error::None => {
                self.client(who).owned.clear();
                json!({"error": answer.error.name()})
            }
            ("SyncGroup", Response::SyncGroup(answer)) => {
                self.apply_assignment(t, who, &answer.assignment)
            }
            (_, other) => panic!("{}: {other:?}", self.label),
        };

        // These fields are no part of the response.
        for key in ["t", "who", "what", "group"] {
            ours[key] = event[key].clone();
        }
        assert_eq!(ours, *event, "{}", self.label);
    }

    /// Gives a client its partitions. Returns the response as the recording writes it.
    fn apply_assignment(&mut self, t: u64, who: &str, assignment: &[Tp]) -> Value {
        let client = self.client(who);
        let before = std::mem::replace(&mut client.owned, assignment.to_vec());
        client.next_heartbeat = Some(t + HEARTBEAT_INTERVAL_MS);
        let is_cooperative = client.cooperative;

        let mut response =
            json!({"error": Error::None.name(), "assignment": self.names.words(assignment)});
        if is_cooperative {
            let without = |all: &[Tp], others: &[Tp]| -> Vec<Tp> {
                all.iter().copied().filter(|tp| !others.contains(tp)).collect()
            };
            response["added"] = json!(self.names.words(&without(assignment, &before)));
            response["revoked"] = json!(self.names.words(&without(&before, assignment)));
        }
        response
    }
}

/// Panics at the first difference from the recording. `seed` decides the member ids.
pub fn replay_classic(scenario: &Value, seed: u64) {
    let events = scenario.list("events");
    let group = Classic::new(Rc::new(Config { seed, ..Config::default() }));
    let names = Names::of(events);
    let clients = BTreeMap::new();
    let mut replay = Replay { group, names, clients, senders: Vec::new(), label: String::new() };
    for event in events {
        replay.play(event);
    }
    let left = replay.clients.values().map(|client| client.inbox.len()).sum::<usize>();
    assert_eq!(left, 0, "{}: answers that the record does not have", scenario["name"]);
}
