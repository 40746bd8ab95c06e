//! Drives the coordinator of a classic group in tests, as its clients and its clock would.

use kafka::group::Classic;
use kafka::group::*;
use kafka::model::Tp;
use sim::{Micros, SECOND};
use std::rc::Rc;

pub struct Fixture {
    pub group: Classic,
    pub now: Micros,
    last_token: Token,
    /// The coordinator's responses that the test has not taken yet.
    responses: Vec<Answer>,
}

/// The first JoinGroup of a dynamic member. `protocols` has the names of its assignors, separated
/// by spaces. Its session timeout is 45 s, and its rebalance timeout 60 s.
pub fn dynamic_member(client: &str, protocols: &str) -> JoinGroup {
    let subscription =
        Rc::new(Subscription { topics: Rc::from([0]), owned: Rc::from([]), generation: None });
    let protocol = |name: &str| Protocol { name: name.into(), subscription: subscription.clone() };
    JoinGroup {
        member: no_id(),
        client: client.into(),
        instance: None,
        protocols: protocols.split(' ').map(protocol).collect(),
        session_timeout: 45 * SECOND,
        rebalance_timeout: 60 * SECOND,
    }
}

/// The same for a new process of a static member.
pub fn static_member(instance: &str, protocols: &str) -> JoinGroup {
    JoinGroup { instance: Some(instance.into()), ..dynamic_member("client", protocols) }
}

/// The JoinGroup of a dynamic member that has a member id already.
pub fn rejoin(id: &Id, protocols: &str) -> JoinGroup {
    JoinGroup { member: id.clone(), ..dynamic_member("client", protocols) }
}

/// An assignment of one partition.
pub fn only_partition(index: u32) -> Partitions {
    Rc::from([Tp { topic: 0, index }])
}

impl Fixture {
    /// An empty group.
    pub fn new(config: Config) -> Fixture {
        Fixture {
            group: Classic::new(Rc::new(config)),
            now: 0,
            last_token: 0,
            responses: Vec::new(),
        }
    }

    /// A stable group in generation 1, and the ids of its members. The first member leads, and each
    /// has the partition with its own index.
    pub fn stable(members: &[JoinGroup]) -> (Fixture, Vec<Id>) {
        Fixture::stable_with(Config::default(), members)
    }

    pub fn stable_with(config: Config, members: &[JoinGroup]) -> (Fixture, Vec<Id>) {
        let mut fixture = Fixture::new(config);
        let mut ids = Vec::new();
        for request in members {
            let (id, _) = fixture.join(request.clone());
            ids.push(id);
        }
        fixture.finish_join_phase();
        fixture.finish_sync_phase(&ids);
        (fixture, ids)
    }

    /// Sends a request, and returns the token under which its response will arrive.
    pub fn send(&mut self, request: Request) -> Token {
        self.last_token += 1;
        let responses = self.group.handle(self.now, self.last_token, request);
        self.responses.extend(responses);
        self.last_token
    }

    /// Takes the response to a request; `None` if the coordinator has not responded.
    pub fn response(&mut self, token: Token) -> Option<Response> {
        let position = self.responses.iter().position(|(receiver, _)| *receiver == token)?;
        let (_, response) = self.responses.remove(position);
        Some(response)
    }

    /// Sends a request that is answered at once, and returns the error code of the response.
    pub fn error_for(&mut self, request: Request) -> Error {
        let token = self.send(request);
        match self.response(token) {
            Some(Response::Heartbeat(error) | Response::OffsetCommit(error)) => error,
            Some(Response::JoinGroup(answer)) => answer.error,
            Some(Response::SyncGroup(answer)) => answer.error,
            other => panic!("{other:?}"),
        }
    }

    pub fn join_answer(&mut self, token: Token) -> JoinAnswer {
        match self.response(token) {
            Some(Response::JoinGroup(answer)) => answer,
            other => panic!("{other:?}"),
        }
    }

    pub fn sync_answer(&mut self, token: Token) -> SyncAnswer {
        match self.response(token) {
            Some(Response::SyncGroup(answer)) => answer,
            other => panic!("{other:?}"),
        }
    }

    /// Lets time pass, and returns the timers that have fired.
    pub fn wait(&mut self, duration: Micros) -> Vec<Fired> {
        self.now += duration;
        let mut all_fired = Vec::new();
        while let Some(fired) = self.group.fire(self.now) {
            self.responses.extend(fired.answers.iter().cloned());
            all_fired.push(fired);
        }
        all_fired
    }

    /// Joins like a real client: a dynamic member first sends a JoinGroup to get a member id.
    /// Returns that id, and the token of the JoinGroup whose response may be held back.
    pub fn join(&mut self, mut request: JoinGroup) -> (Id, Token) {
        if request.instance.is_none() && request.member.is_empty() {
            let token = self.send(Request::JoinGroup(request.clone()));
            let answer = self.join_answer(token);
            assert_eq!(answer.error, Error::MemberIdRequired);
            request.member = answer.member;
        }
        let mut id = request.member.clone();
        let token = self.send(Request::JoinGroup(request));
        if id.is_empty() {
            // A static member has just got its id, and is the latest member.
            id = self.member_ids().pop().expect("a member");
        }
        (id, token)
    }

    /// Sends a member's SyncGroup. Only a leader has `assignments`.
    pub fn sync(&mut self, id: &Id, assignments: Vec<(Id, Partitions)>) -> Token {
        let member = self.group.members().find(|view| view.member == id);
        let request = SyncGroup {
            member: id.clone(),
            instance: member.and_then(|view| view.instance.cloned()),
            generation: self.group.generation(),
            protocol: self.group.protocol().cloned(),
            assignments,
        };
        self.send(Request::SyncGroup(request))
    }

    /// Sends a heartbeat in the current generation.
    pub fn heartbeat(&mut self, id: &Id) -> Error {
        let generation = self.group.generation();
        let request = Heartbeat { member: id.clone(), instance: None, generation };
        self.error_for(Request::Heartbeat(request))
    }

    pub fn member_ids(&self) -> Vec<Id> {
        self.group.members().map(|view| view.member.clone()).collect()
    }

    pub fn leader(&self) -> Id {
        self.group.leader().expect("a leader").clone()
    }

    pub fn finish_join_phase(&mut self) {
        while self.group.state() == ClassicState::PreparingRebalance {
            self.wait(SECOND);
        }
    }

    /// Lets all members send a SyncGroup, so that the group becomes stable.
    fn finish_sync_phase(&mut self, ids: &[Id]) {
        assert_eq!(self.group.state(), ClassicState::CompletingRebalance);
        let leader = self.leader();
        let assignments: Vec<_> = ids.iter().cloned().zip((0..).map(only_partition)).collect();
        self.sync(&leader, assignments.clone());
        for (id, partitions) in assignments {
            if id != leader {
                let token = self.sync(&id, Vec::new());
                assert_eq!(self.sync_answer(token).assignment, partitions);
            }
        }
        assert_eq!(self.group.state(), ClassicState::Stable);
        self.responses.clear();
    }
}
