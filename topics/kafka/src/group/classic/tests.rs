//! Tests classic protocol rules not covered by the traces recorded from Apache Kafka
//! (`tests/kafka_trace.rs`).

use super::*;
use crate::model::Tp;
use sim::{MS, SECOND};

struct Fixture {
    group: Classic,
    now: Micros,
    next: Token,
    /// The coordinator's answers, each with the token of its request.
    answered: Vec<(Token, Response)>,
}

fn request(client: &str, instance: Option<&str>, protocols: &str) -> JoinGroup {
    let subscription =
        Rc::new(Subscription { topics: Rc::from([0]), owned: Rc::from([]), generation: None });
    let protocol = |name: &str| Protocol { name: name.into(), subscription: subscription.clone() };
    JoinGroup {
        member: Rc::from(""),
        client: client.into(),
        instance: instance.map(Id::from),
        protocols: protocols.split(' ').map(protocol).collect(),
        session_timeout: 45 * SECOND,
        rebalance_timeout: 60 * SECOND,
    }
}

fn part(index: u32) -> Partitions {
    Rc::from([Tp { topic: 0, index }])
}

impl Fixture {
    fn new(config: Config) -> Fixture {
        Fixture { group: Classic::new(Rc::new(config)), now: 0, next: 0, answered: Vec::new() }
    }

    fn ask(&mut self, request: Request) -> Token {
        self.next += 1;
        let answers = self.group.handle(self.now, self.next, request);
        self.answered.extend(answers);
        self.next
    }

    fn answer(&mut self, token: Token) -> Option<Response> {
        let at = self.answered.iter().position(|(to, _)| *to == token)?;
        Some(self.answered.remove(at).1)
    }

    fn error(&mut self, request: Request) -> Error {
        let token = self.ask(request);
        match self.answer(token) {
            Some(Response::Heartbeat(error) | Response::OffsetCommit(error)) => error,
            Some(Response::JoinGroup(answer)) => answer.error,
            Some(Response::SyncGroup(answer)) => answer.error,
            other => panic!("{other:?}"),
        }
    }

    fn joined(&mut self, token: Token) -> JoinAnswer {
        match self.answer(token) {
            Some(Response::JoinGroup(answer)) => answer,
            other => panic!("{other:?}"),
        }
    }

    fn synced(&mut self, token: Token) -> SyncAnswer {
        match self.answer(token) {
            Some(Response::SyncGroup(answer)) => answer,
            other => panic!("{other:?}"),
        }
    }

    fn wait(&mut self, micros: Micros) -> Vec<Fired> {
        let until = self.now + micros;
        let mut fired = Vec::new();
        while let Some(one) = self.group.fire(until) {
            self.answered.extend(one.answers.iter().cloned());
            fired.push(one);
        }
        self.now = until;
        fired
    }

    /// Joins like a real client: one JoinGroup to get a member id, then a second whose response may
    /// be deferred.
    fn join(&mut self, mut join: JoinGroup) -> (Id, Token) {
        if join.instance.is_none() && join.member.is_empty() {
            let first = self.ask(Request::JoinGroup(join.clone()));
            let answer = self.joined(first);
            assert_eq!(answer.error, Error::MemberIdRequired);
            join.member = answer.member;
        }
        let id = join.member.clone();
        let token = self.ask(Request::JoinGroup(join));
        let id = if id.is_empty() {
            self.group.members().last().expect("a member").member.clone()
        } else {
            id
        };
        (id, token)
    }

    fn sync(&mut self, id: &Id, assignments: &[(Id, u32)]) -> Token {
        let assignments =
            assignments.iter().map(|(id, index)| (id.clone(), part(*index))).collect();
        let instance = self
            .group
            .members()
            .find(|view| view.member == id)
            .and_then(|view| view.instance.cloned());
        let generation = self.group.generation();
        let protocol = self.group.protocol().cloned();
        self.ask(Request::SyncGroup(SyncGroup {
            member: id.clone(),
            instance,
            generation,
            protocol,
            assignments,
        }))
    }

    fn beat(&mut self, id: &Id) -> Error {
        let generation = self.group.generation();
        self.error(Request::Heartbeat(Heartbeat { member: id.clone(), instance: None, generation }))
    }

    /// Makes a stable group of the given clients, led by the first one. Clients with an `i` in
    /// their names are static members.
    fn stable(config: Config, clients: &[(&str, &str)]) -> (Fixture, Vec<Id>) {
        let mut fixture = Fixture::new(config);
        let mut join = |(name, protocols): &(&str, &str)| {
            let instance = name.contains('i').then_some(*name);
            fixture.join(request(name, instance, protocols)).0
        };
        let ids: Vec<Id> = clients.iter().map(&mut join).collect();
        fixture.begin();
        fixture.settle(&ids);
        (fixture, ids)
    }

    /// Waits until the join phase is over.
    fn begin(&mut self) {
        while self.group.state() == ClassicState::PreparingRebalance {
            self.wait(SECOND);
        }
    }

    /// Lets all members send a SyncGroup, so that the group becomes stable.
    fn settle(&mut self, ids: &[Id]) {
        assert_eq!(self.group.state(), ClassicState::CompletingRebalance);
        let leader = self.group.leader().expect("a leader").clone();
        let all: Vec<(Id, u32)> = ids.iter().cloned().zip(0..).collect();
        self.sync(&leader, &all);
        for (id, index) in &all {
            if *id != leader {
                let token = self.sync(id, &[]);
                assert_eq!(self.synced(token).assignment, part(*index));
            }
        }
        assert_eq!(self.group.state(), ClassicState::Stable);
        self.answered.clear();
    }
}

fn names(answer: &JoinAnswer) -> Vec<&str> {
    answer.members.iter().map(|joined| &*joined.member).collect()
}

#[test]
fn an_id_not_used_in_time_is_forgotten() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range")]);
    let asked = fixture.ask(Request::JoinGroup(request("b", None, "range")));
    let mut late = request("b", None, "range");
    late.member = fixture.joined(asked).member;
    assert_eq!(fixture.group.pending_members(), [late.member.clone()]);
    fixture.wait(40 * SECOND);
    fixture.beat(&ids[0]);
    let fired = fixture.wait(5 * SECOND);
    assert_eq!(fired[0].timer, Timer::Heartbeat(late.member.clone()));
    assert!(fired[0].removed.is_empty() && fixture.group.pending_members().is_empty());
    assert_eq!(fixture.error(Request::JoinGroup(late)), Error::UnknownMemberId);
}

#[test]
fn the_join_phase_waits_for_whom_an_id_was_given() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range")]);
    let asked = fixture.ask(Request::JoinGroup(request("b", None, "range")));
    let late = fixture.joined(asked).member;
    let mut again = request("a", None, "range");
    again.member = ids[0].clone();
    let (_, token) = fixture.join(again);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
    // A client got a member id, but leaves the group without joining. From then on, the other
    // members do not wait for it.
    let leaving = vec![Leaving { member: late, instance: None }];
    let left = fixture.ask(Request::LeaveGroup(leaving.clone()));
    assert_eq!(
        fixture.answer(left),
        Some(Response::LeaveGroup(Error::None, vec![(leaving[0].clone(), Error::None)]))
    );
    assert_eq!(fixture.joined(token).generation, 2);
}

#[test]
fn the_join_phase_ends_when_an_unused_id_expires() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range")]);
    fixture.ask(Request::JoinGroup(request("b", None, "range")));
    let (_, token) =
        fixture.join(JoinGroup { member: ids[0].clone(), ..request("a", None, "range") });
    // The id lasts for a session of 45 s, and the join phase for up to 60 s.
    fixture.wait(44 * SECOND);
    assert_eq!(fixture.answer(token), None);
    fixture.wait(SECOND);
    assert_eq!(fixture.joined(token).generation, 2);
}

#[test]
fn who_does_not_join_again_in_time_is_removed() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range"), ("b", "range")]);
    let mut slow = request("c", None, "range");
    slow.rebalance_timeout = 30 * SECOND;
    let (c, token) = fixture.join(slow);
    let start = fixture.now;
    // Members `a` and `b` send heartbeats and learn of the rebalance, but do not join again. So
    // neither of them can lead the next generation.
    for _ in 0..19 {
        fixture.wait(3 * SECOND);
        assert_eq!(fixture.beat(&ids[0]), Error::RebalanceInProgress);
        assert_eq!(fixture.beat(&ids[1]), Error::RebalanceInProgress);
    }
    // The join phase times out after the members' longest `max.poll.interval.ms`: 60 s.
    assert_eq!(fixture.group.join_ends(), Some(start + 60 * SECOND));
    let fired = fixture.wait(3 * SECOND);
    assert_eq!((&fired[0].timer, fired[0].at), (&Timer::Join, start + 60 * SECOND));
    assert_eq!(fired[0].removed, ids);
    let answer = fixture.joined(token);
    assert_eq!((answer.generation, names(&answer), &answer.leader), (2, vec![&*c], &c));
    assert_eq!(fixture.beat(&ids[0]), Error::UnknownMemberId);
}

#[test]
fn who_does_not_sync_in_time_is_removed() {
    let mut fixture = Fixture::new(Config::default());
    let (a, first) = fixture.join(request("a", None, "range"));
    let (b, second) = fixture.join(request("b", None, "range"));
    fixture.begin();
    assert_eq!((fixture.joined(first).generation, fixture.joined(second).generation), (1, 1));
    let leader = fixture.group.leader().expect("a leader").clone();
    assert_eq!(leader, a);
    let token = fixture.sync(&b, &[]);
    assert_eq!(fixture.answer(token), None);
    for _ in 0..19 {
        fixture.wait(3 * SECOND);
        assert_eq!(fixture.beat(&a), Error::None);
    }
    let fired = fixture.wait(3 * SECOND);
    assert_eq!((&fired[0].timer, &fired[0].removed), (&Timer::Sync, &vec![a]));
    // The leader was removed, because it did not send a SyncGroup. The other member is told to join
    // again, and leads from now on.
    assert_eq!(fixture.synced(token).error, Error::RebalanceInProgress);
    assert_eq!(
        (fixture.group.state(), fixture.group.leader()),
        (ClassicState::PreparingRebalance, Some(&b))
    );
}

#[test]
fn the_protocol_with_most_votes_of_those_all_support() {
    let mut fixture = Fixture::new(Config::default());
    let lists = ["range roundrobin sticky", "sticky roundrobin range", "sticky range"];
    let tokens: Vec<Token> =
        lists.iter().map(|list| fixture.join(request("c", None, list)).1).collect();
    assert_eq!(
        fixture.error(Request::JoinGroup(request("d", None, "roundrobin"))),
        Error::InconsistentGroupProtocol
    );
    fixture.begin();
    assert_eq!(fixture.joined(tokens[0]).protocol.as_deref(), Some("sticky"));

    // Both assignors get one vote, so the first one in a Java hash map wins: "sticky" is in bucket
    // 8 of 16, "range" in bucket 9 (JDK 17).
    let (fixture, _) =
        Fixture::stable(Config::default(), &[("a", "sticky range"), ("b", "range sticky")]);
    assert_eq!(fixture.group.protocol().map(|name| &**name), Some("sticky"));
}

#[test]
fn followers_with_nothing_new_disturb_nobody_and_leaders_always_do() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range"), ("b", "range")]);
    let mut again = request("b", None, "range");
    again.member = ids[1].clone();
    let (_, token) = fixture.join(again.clone());
    let answer = fixture.joined(token);
    assert_eq!(
        (answer.generation, answer.members.len(), fixture.group.state()),
        (1, 0, ClassicState::Stable)
    );
    // If a member joins again with another list of assignors, a rebalance begins.
    again.protocols = request("b", None, "range sticky").protocols;
    let (_, token) = fixture.join(again.clone());
    assert_eq!(
        (fixture.answer(token), fixture.group.state()),
        (None, ClassicState::PreparingRebalance)
    );

    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range"), ("b", "range")]);
    let leader = fixture.group.leader().expect("a leader").clone();
    let follower = ids.iter().find(|id| **id != leader).expect("another");
    again = request("a", None, "range");
    again.member = leader.clone();
    let (_, token) = fixture.join(again.clone());
    assert_eq!(
        (fixture.answer(token), fixture.group.state()),
        (None, ClassicState::PreparingRebalance)
    );
    again.member = follower.clone();
    let (_, other) = fixture.join(again.clone());
    assert_eq!((fixture.joined(token).members.len(), fixture.joined(other).members.len()), (2, 0));
    // If a leader got no answer to its JoinGroup, it asks again and gets the answer for the same
    // generation.
    again.member = leader.clone();
    let (_, token) = fixture.join(again);
    assert_eq!((fixture.joined(token).members.len(), fixture.group.generation()), (2, 2));
}

#[test]
fn a_static_leader_that_is_back_need_not_assign() {
    let (mut fixture, ids) =
        Fixture::stable(Config::default(), &[("i1", "range"), ("i2", "range")]);
    assert!(ids[0].starts_with("i1-"), "{}", ids[0]);
    let leader = fixture.group.leader().expect("a leader").clone();
    let instance = if leader == ids[0] { "i1" } else { "i2" };
    let (id, token) = fixture.join(request("new", Some(instance), "range"));
    let answer = fixture.joined(token);
    assert_eq!((answer.error, answer.generation, answer.skip_assignment), (Error::None, 1, true));
    assert_eq!((&answer.member, &answer.leader, answer.members.len()), (&id, &id, 2));
    let token = fixture.sync(&id, &[]);
    assert_eq!(fixture.synced(token).assignment, part(u32::from(leader == ids[1])));
    let old = Heartbeat { member: leader, instance: Some(instance.into()), generation: 1 };
    assert_eq!(fixture.error(Request::Heartbeat(old.clone())), Error::FencedInstanceId);
    // A heartbeat with the static member's old member id and no instance id gets `UnknownMemberId`.
    let old = Heartbeat { instance: None, ..old };
    assert_eq!(fixture.error(Request::Heartbeat(old)), Error::UnknownMemberId);
    // The session of the static member's old id ends, but nobody is removed from the group.
    fixture.wait(44 * SECOND);
    let ids: Vec<Id> = fixture.group.members().map(|view| view.member.clone()).collect();
    ids.iter().for_each(|id| assert_eq!(fixture.beat(id), Error::None));
    let fired = fixture.wait(20 * SECOND);
    assert!(fired.iter().all(|fired| fired.removed.is_empty()) && !fired.is_empty());
}

#[test]
fn a_static_member_that_is_back_with_other_protocols_may_change_the_choice() {
    let (mut fixture, _) =
        Fixture::stable(Config::default(), &[("i1", "range sticky"), ("i2", "range sticky")]);
    let (_, token) = fixture.join(request("new", Some("i2"), "sticky"));
    assert_eq!(
        (fixture.answer(token), fixture.group.state()),
        (None, ClassicState::PreparingRebalance)
    );
}

#[test]
fn a_static_member_that_is_back_while_others_sync_begins_anew() {
    let mut fixture = Fixture::new(Config::default());
    let (_, first) = fixture.join(request("i1", Some("i1"), "range"));
    let (_, second) = fixture.join(request("i2", Some("i2"), "range"));
    // Two processes with one instance id: the first one, whose JoinGroup still waits, is fenced.
    let (b, third) = fixture.join(request("i2", Some("i2"), "range"));
    assert_eq!(fixture.joined(second).error, Error::FencedInstanceId);
    fixture.begin();
    assert_eq!(
        (fixture.joined(first).error, fixture.joined(third).error),
        (Error::None, Error::None)
    );
    let leader = fixture.group.leader().expect("a leader").clone();
    let waits = fixture
        .group
        .members()
        .map(|view| view.member.clone())
        .find(|id| *id != leader)
        .expect("a follower");
    let token = fixture.sync(&waits, &[]);
    let back = if leader == b { "i2" } else { "i1" };
    fixture.join(request("new", Some(back), "range"));
    assert_eq!(fixture.synced(token).error, Error::RebalanceInProgress);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
}

#[test]
fn static_members_are_waited_for_until_their_sessions_end() {
    let (mut fixture, ids) =
        Fixture::stable(Config::default(), &[("i1", "range"), ("i2", "range"), ("c", "range")]);
    let mut again = request("c", None, "range sticky");
    again.member = ids[2].clone();
    let (_, token) = fixture.join(again);
    // The static members send heartbeats but do not join: after 60 s the rebalance goes on, and
    // they stay members.
    for _ in 0..19 {
        fixture.wait(3 * SECOND);
        fixture.beat(&ids[0]);
        fixture.beat(&ids[1]);
    }
    let fired = fixture.wait(3 * SECOND);
    assert!(fired.iter().all(|fired| fired.removed.is_empty()), "{fired:?}");
    let answer = fixture.joined(token);
    assert_eq!((answer.members.len(), &answer.leader), (3, &ids[2]));

    // If only static members are left and none of them joins again, the group gets no leader and no
    // new generation.
    let (mut fixture, ids) =
        Fixture::stable(Config::default(), &[("i1", "range"), ("i2", "range"), ("c", "range")]);
    let leave = Leaving { member: ids[2].clone(), instance: None };
    fixture.ask(Request::LeaveGroup(vec![leave]));
    for _ in 0..22 {
        fixture.wait(3 * SECOND);
        fixture.beat(&ids[0]);
        fixture.beat(&ids[1]);
    }
    assert_eq!(
        (fixture.group.state(), fixture.group.generation()),
        (ClassicState::PreparingRebalance, 1)
    );
    let fired = fixture.wait(60 * SECOND);
    assert_eq!(fired.iter().flat_map(|fired| fired.removed.clone()).collect::<Vec<_>>(), ids[..2]);
    assert_eq!((fixture.group.state(), fixture.group.generation()), (ClassicState::Empty, 2));
}

#[test]
fn commits() {
    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range"), ("i1", "range")]);
    let commit = |member: &str, instance: Option<&str>, generation| {
        let instance = instance.map(Id::from);
        Request::OffsetCommit(OffsetCommit {
            member: member.into(),
            instance,
            generation,
            partitions: part(0),
        })
    };
    for (member, instance, generation, error) in [
        (&*ids[0], None, 1, Error::None),
        (&*ids[0], None, 0, Error::IllegalGeneration),
        (&*ids[0], None, 2, Error::IllegalGeneration),
        ("nobody", None, 1, Error::UnknownMemberId),
        ("", None, -1, Error::UnknownMemberId),
        ("old", Some("i1"), 1, Error::FencedInstanceId),
        (&*ids[1], Some("i2"), 1, Error::UnknownMemberId),
    ] {
        assert_eq!(
            fixture.error(commit(member, instance, generation)),
            error,
            "{member} {instance:?} {generation}"
        );
    }
    // A commit keeps the member's session alive.
    fixture.wait(40 * SECOND);
    assert_eq!(fixture.error(commit(&ids[0], None, 1)), Error::None);
    let fired = fixture.wait(40 * SECOND);
    assert_eq!(fired.iter().flat_map(|fired| fired.removed.clone()).collect::<Vec<_>>(), ids[1..]);
    // Commits are accepted while members join, and refused once the next generation has begun.
    assert_eq!(fixture.error(commit(&ids[0], None, 1)), Error::None);
    let mut again = request("a", None, "range");
    again.member = ids[0].clone();
    fixture.join(again);
    assert_eq!(fixture.error(commit(&ids[0], None, 2)), Error::RebalanceInProgress);

    let mut fixture = Fixture::new(Config::default());
    assert_eq!(fixture.error(commit("a", None, 3)), Error::GroupIdNotFound);
    assert_eq!(fixture.error(commit("", None, -1)), Error::None);
    assert_eq!(fixture.error(commit("a", None, 3)), Error::UnknownMemberId);
}

#[test]
fn no_more_members_than_allowed() {
    let (mut fixture, _) = Fixture::stable(
        Config { max_size: 2, ..Config::default() },
        &[("a", "range"), ("b", "range")],
    );
    assert_eq!(
        fixture.error(Request::JoinGroup(request("c", None, "range"))),
        Error::GroupMaxSizeReached
    );
}

#[test]
fn what_is_refused_at_once() {
    let mut fixture = Fixture::new(Config::default());
    for (timeout, error) in
        [(5_999 * MS, Error::InvalidSessionTimeout), (6 * SECOND, Error::MemberIdRequired)]
    {
        let mut join = request("a", None, "range");
        join.session_timeout = timeout;
        assert_eq!(fixture.error(Request::JoinGroup(join)), error);
    }
    let mut join = request("a", None, "range");
    join.member = "made-up".into();
    assert_eq!(fixture.error(Request::JoinGroup(join)), Error::UnknownMemberId);

    let (mut fixture, ids) = Fixture::stable(Config::default(), &[("a", "range")]);
    let sync = |generation, protocol: &str| {
        let member = ids[0].clone();
        let protocol = Some(protocol.into());
        Request::SyncGroup(SyncGroup {
            member,
            instance: None,
            generation,
            protocol,
            assignments: Vec::new(),
        })
    };
    assert_eq!(fixture.error(sync(0, "range")), Error::IllegalGeneration);
    assert_eq!(fixture.error(sync(1, "sticky")), Error::InconsistentGroupProtocol);
    assert_eq!(fixture.error(sync(1, "range")), Error::None);
}

#[test]
fn several_leave_at_once() {
    let (mut fixture, ids) =
        Fixture::stable(Config::default(), &[("a", "range"), ("i1", "range"), ("c", "range")]);
    let who = |member: &str, instance: Option<&str>| Leaving {
        member: member.into(),
        instance: instance.map(Id::from),
    };
    let leaving = vec![
        who(&ids[0], None),
        who("", Some("i1")),
        who("nobody", None),
        who("", None),
        who("", Some("i9")),
    ];
    let token = fixture.ask(Request::LeaveGroup(leaving));
    let Some(Response::LeaveGroup(Error::None, each)) = fixture.answer(token) else {
        panic!("an answer")
    };
    let errors: Vec<Error> = each.iter().map(|(_, error)| *error).collect();
    let unknown = Error::UnknownMemberId;
    assert_eq!(errors, [Error::None, Error::None, unknown, unknown, unknown]);
    assert_eq!(
        fixture.group.members().map(|view| view.member.clone()).collect::<Vec<_>>(),
        ids[2..]
    );
    assert_eq!(fixture.group.leader(), Some(&ids[2]));
}

#[test]
fn the_initial_delay_ends_with_the_rebalance_timeout() {
    let mut fixture = Fixture::new(Config::default());
    let mut first = request("a", None, "range");
    first.rebalance_timeout = 7 * SECOND;
    fixture.join(first.clone());
    // A member joins each second, so the initial rebalance delay is extended to its limit: 3 s + 3
    // s + 1 s.
    let mut fired = Vec::new();
    for _ in 0..9 {
        fired.extend(fixture.wait(SECOND));
        fixture.join(first.clone());
    }
    let at: Vec<Micros> = fired.iter().map(|fired| fired.at / SECOND).collect();
    assert_eq!(at[..3], [3, 6, 7]);
    assert_eq!(fixture.group.generation(), 1);
}

#[test]
fn another_broker_takes_over() {
    let (mut fixture, ids) =
        Fixture::stable(Config::default(), &[("a", "range sticky"), ("i1", "range sticky")]);
    let leader = fixture.group.leader().cloned();
    // Mid-rebalance, the next generation is not persisted yet, so a failover restores the previous
    // one.
    let (_, waiting) = fixture.join(request("c", None, "range"));
    fixture.wait(30 * SECOND);
    fixture.group.failover(fixture.now);
    assert_eq!((fixture.group.state(), fixture.group.generation()), (ClassicState::Stable, 1));
    assert_eq!((fixture.answer(waiting), fixture.group.leader()), (None, leader.as_ref()));
    let known: Vec<(Id, u32)> = fixture
        .group
        .members()
        .map(|view| (view.member.clone(), view.assignment[0].index))
        .collect();
    for (id, index) in ids.iter().zip(0..) {
        assert!(known.contains(&(id.clone(), index)));
        assert_eq!(fixture.beat(id), Error::None);
    }
    // No more heartbeats follow, so the members' sessions of 45 s end.
    let fired = fixture.wait(50 * SECOND);
    assert_eq!(fired.iter().map(|fired| fired.removed.len()).sum::<usize>(), 2);
    assert_eq!(fixture.group.state(), ClassicState::Empty);
    fixture.group.failover(fixture.now);
    assert_eq!((fixture.group.state(), fixture.group.generation()), (ClassicState::Empty, 2));
}
