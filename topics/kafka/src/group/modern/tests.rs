//! Tests KIP-848 rules not covered by the traces recorded from Apache Kafka
//! (`tests/kafka_trace.rs`).

use super::*;
use sim::SECOND;

struct Fixture {
    group: Modern,
    now: Micros,
}

fn topics(partitions: &[u32]) -> Rc<[Topic]> {
    let names = ["t", "u", "v"].iter().zip(partitions);
    names
        .map(|(name, partitions)| Topic {
            name: name.to_string(),
            partitions: *partitions,
            id: None,
        })
        .collect()
}

fn parts(indices: &[u32]) -> Partitions {
    indices.iter().map(|&index| Tp { topic: 0, index }).collect()
}

/// A heartbeat that reports no changed fields.
fn beat(id: &str, epoch: i32) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        member: id.into(),
        client: id.into(),
        instance: None,
        epoch,
        rebalance_timeout: None,
        subscribed: None,
        owned: None,
        assignor: None,
    }
}

fn join(id: &str) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        rebalance_timeout: Some(60 * SECOND),
        subscribed: Some(Rc::from([0])),
        owned: Some(Rc::from([])),
        ..beat(id, JOIN)
    }
}

fn with(instance: &str, request: ConsumerGroupHeartbeat) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat { instance: Some(instance.into()), ..request }
}

fn owning(indices: &[u32], request: ConsumerGroupHeartbeat) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat { owned: Some(parts(indices)), ..request }
}

impl Fixture {
    fn new(config: Config, partitions: &[u32]) -> Fixture {
        Fixture { group: Modern::new(Rc::new(config), topics(partitions)), now: 0 }
    }

    fn ask(&mut self, request: ConsumerGroupHeartbeat) -> ConsumerAnswer {
        match &self.group.handle(self.now, 1, Request::ConsumerGroupHeartbeat(request))[..] {
            [(1, Response::ConsumerGroupHeartbeat(answer))] => answer.clone(),
            other => panic!("{other:?}"),
        }
    }

    fn error(&mut self, request: ConsumerGroupHeartbeat) -> Error {
        self.ask(request).error
    }

    fn commit(&mut self, member: &str, epoch: i32, indices: &[u32]) -> Error {
        let commit = OffsetCommit {
            member: member.into(),
            instance: None,
            generation: epoch,
            partitions: parts(indices),
        };
        match self.group.handle(self.now, 1, Request::OffsetCommit(commit))[..] {
            [(1, Response::OffsetCommit(error))] => error,
            ref other => panic!("{other:?}"),
        }
    }

    fn wait(&mut self, micros: Micros) -> Vec<Fired> {
        self.now += micros;
        std::iter::from_fn(|| self.group.fire(self.now)).collect()
    }

    fn view(&self, id: &str) -> ModernView<'_> {
        self.group.members().find(|view| **view.member == *id).expect("a member")
    }

    /// A group with two members, which have two partitions each, at epoch 3.
    fn two() -> Fixture {
        let mut fixture = Fixture::new(Config::default(), &[4]);
        fixture.ask(with("i1", join("a")));
        fixture.wait(SECOND);
        fixture.ask(with("i2", join("b")));
        assert_eq!(
            *fixture.ask(with("i1", beat("a", 2))).assignment.expect("less"),
            *parts(&[0, 1])
        );
        fixture.ask(with("i1", owning(&[0, 1], beat("a", 2))));
        assert_eq!(
            *fixture.ask(with("i2", beat("b", 3))).assignment.expect("the rest"),
            *parts(&[2, 3])
        );
        assert_eq!((fixture.group.state(), fixture.group.epoch()), (ModernState::Stable, 3));
        fixture
    }
}

#[test]
fn a_static_member_is_away_for_a_while() {
    let mut fixture = Fixture::two();
    fixture.wait(10 * SECOND);
    let left = fixture.ask(with("i2", beat("b", LEAVE_TEMPORARILY)));
    assert_eq!((left.error, left.epoch), (Error::None, -2));
    assert_eq!((fixture.view("b").epoch, fixture.view("b").assigned), (-2, &*parts(&[2, 3])));
    // The static member is away, but nobody else gets its partitions.
    assert_eq!((fixture.group.state(), fixture.group.epoch()), (ModernState::Reconciling, 3));
    assert_eq!(fixture.ask(with("i1", beat("a", 3))).assignment, None);
    assert_eq!(fixture.commit("b", 3, &[2]), Error::StaleMemberEpoch);

    let back = fixture.ask(with("i2", join("b2")));
    assert_eq!((back.error, back.epoch, back.assignment), (Error::None, 3, Some(parts(&[2, 3]))));
    assert_eq!((fixture.group.state(), fixture.group.epoch()), (ModernState::Stable, 3));
    assert_eq!(fixture.error(with("i2", beat("b", 3))), Error::FencedInstanceId);
    assert_eq!(fixture.error(beat("b", 3)), Error::UnknownMemberId);
    assert_eq!(fixture.error(with("i3", beat("b2", 3))), Error::UnknownMemberId);
    assert_eq!(fixture.error(with("i2", join("b3"))), Error::UnreleasedInstanceId);
    assert_eq!(
        (fixture.view("b2").target, fixture.view("b2").previous_epoch),
        (&*parts(&[2, 3]), 0)
    );
    // When a static member is back, its partitions count as assigned at epoch 0. So the coordinator
    // accepts a commit of these partitions even with an older epoch.
    assert_eq!(fixture.commit("b2", 2, &[2, 3]), Error::None);
    // The session of the static member's old id ends without effect.
    fixture.wait(20 * SECOND);
    fixture.ask(with("i1", beat("a", 3)));
    fixture.ask(with("i2", beat("b2", 3)));
    let fired = fixture.wait(30 * SECOND);
    assert_eq!(fired.len(), 1);
    assert!(fired[0].removed.is_empty());
}

#[test]
fn a_static_member_that_stays_away_is_fenced_when_its_session_ends() {
    let mut fixture = Fixture::two();
    fixture.wait(10 * SECOND);
    fixture.ask(with("i1", beat("a", 3)));
    fixture.ask(with("i2", beat("b", LEAVE_TEMPORARILY)));
    // The session of the static member `b` began with its last heartbeat, at 1 s. Leaving
    // temporarily does not extend the session.
    let fired = fixture.wait(35 * SECOND);
    assert_eq!(fired.len(), 1);
    assert_eq!((fired[0].at, &fired[0].removed[..]), (46 * SECOND, &[Id::from("b")][..]));
    assert_eq!((fixture.group.state(), fixture.group.epoch()), (ModernState::Assigning, 4));
    let answer = fixture.ask(with("i1", beat("a", 3)));
    assert_eq!((answer.epoch, answer.assignment), (4, Some(parts(&[0, 1, 2, 3]))));
}

#[test]
fn the_last_one_leaves() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    assert_eq!(fixture.error(beat("a", 2)), Error::GroupIdNotFound);
    assert_eq!(fixture.error(beat("a", LEAVE)), Error::GroupIdNotFound);
    fixture.ask(join("a"));
    let left = fixture.ask(beat("a", LEAVE));
    assert_eq!((left.error, left.epoch, fixture.group.due()), (Error::None, -1, None));
    assert_eq!(fixture.error(beat("a", LEAVE)), Error::UnknownMemberId);
    // When the last member leaves, Kafka 4.3.1 keeps the old target assignment (KAFKA-20442). So a
    // member that joins at once gets no partitions until the assignment interval has passed.
    let epochs = |fixture: &Fixture| {
        (fixture.group.state(), fixture.group.epoch(), fixture.group.assignment_epoch())
    };
    assert_eq!(epochs(&fixture), (ModernState::Empty, 3, 2));
    let answer = fixture.ask(join("b"));
    assert_eq!((answer.epoch, answer.assignment), (2, Some(parts(&[]))));
    assert_eq!(epochs(&fixture), (ModernState::Assigning, 4, 2));
    fixture.wait(SECOND);
    assert_eq!(fixture.ask(beat("b", 2)).assignment, Some(parts(&[0, 1, 2, 3])));
    assert_eq!(epochs(&fixture), (ModernState::Stable, 4, 4));
}

#[test]
fn who_does_not_give_up_in_time_is_fenced() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    fixture.ask(join("a"));
    fixture.wait(SECOND);
    fixture.ask(join("b"));
    // Member `a` learns at its next heartbeat that it has to give up partitions, and has 60 s from
    // then on. More heartbeats do not extend this time.
    fixture.wait(4 * SECOND);
    assert_eq!(fixture.ask(beat("a", 2)).assignment, Some(parts(&[0, 1])));
    for _ in 0..11 {
        fixture.wait(5 * SECOND);
        assert_eq!(fixture.ask(owning(&[0, 1, 2, 3], beat("a", 2))).epoch, 2);
        assert_eq!(fixture.ask(beat("b", 3)).assignment, None);
        // Member `a` may still commit partitions that it has to give up.
        assert_eq!(fixture.commit("a", 2, &[3]), Error::None);
    }
    assert_eq!(fixture.view("a").rebalance_ends, Some(65 * SECOND));
    let fired = fixture.wait(5 * SECOND);
    assert_eq!(
        (&fired[0].timer, &fired[0].removed[..]),
        (&Timer::Rebalance("a".into()), &[Id::from("a")][..])
    );
    assert_eq!(fixture.commit("a", 2, &[3]), Error::UnknownMemberId);
    assert_eq!(fixture.ask(beat("b", 3)).assignment, Some(parts(&[0, 1, 2, 3])));
}

#[test]
fn which_epochs_are_let_through() {
    let mut fixture = Fixture::two();
    let a = |epoch| with("i1", beat("a", epoch));
    for (request, error) in [
        (a(4), Error::FencedMemberEpoch),
        // An older epoch is accepted if the member may have missed the last answer and claims only
        // partitions that are assigned to it.
        (a(2), Error::FencedMemberEpoch),
        (owning(&[0, 1, 2], a(2)), Error::FencedMemberEpoch),
        (owning(&[0], a(2)), Error::None),
        (owning(&[0], a(1)), Error::FencedMemberEpoch),
        (a(3), Error::None),
        (a(LEAVE_TEMPORARILY - 1), Error::InvalidRequest),
    ] {
        assert_eq!(fixture.error(request.clone()), error, "{request:?}");
    }
    assert_eq!(fixture.view("a").epoch, 3);
}

#[test]
fn commits() {
    let mut fixture = Fixture::two();
    for (member, epoch, indices, error) in [
        ("a", 3, &[0, 3][..], Error::None),
        ("a", 2, &[0, 1], Error::None),
        ("a", 2, &[0, 2], Error::StaleMemberEpoch),
        ("a", 4, &[0], Error::StaleMemberEpoch),
        // Member `b` got its partitions at epoch 3, so it cannot commit them with epoch 2.
        ("b", 2, &[2], Error::StaleMemberEpoch),
        ("nobody", 3, &[0], Error::UnknownMemberId),
        ("", -1, &[0], Error::UnknownMemberId),
    ] {
        assert_eq!(fixture.commit(member, epoch, indices), error, "{member} {epoch} {indices:?}");
    }
    let mut fixture = Fixture::new(Config::default(), &[4]);
    assert_eq!(
        (fixture.commit("", -1, &[0]), fixture.commit("a", 1, &[0])),
        (Error::None, Error::GroupIdNotFound)
    );
}

#[test]
fn what_is_not_subscribed_to_any_more_goes_at_once() {
    let mut fixture = Fixture::new(Config::default(), &[2, 2]);
    fixture.ask(ConsumerGroupHeartbeat { subscribed: Some(Rc::from([1, 0])), ..join("a") });
    assert_eq!(fixture.view("a").assigned.len(), 4);
    // Member `a` no longer subscribes to one of its topics. It gives up the topic's partitions at
    // once, although a new target assignment has to wait for the assignment interval.
    let less = ConsumerGroupHeartbeat { subscribed: Some(Rc::from([0])), ..beat("a", 2) };
    assert_eq!(fixture.ask(less).assignment, Some(parts(&[0, 1])));
    assert_eq!(
        (fixture.view("a").state, fixture.view("a").target.len()),
        (MemberState::UnrevokedPartitions, 4)
    );
    assert_eq!(fixture.group.state(), ModernState::Assigning);
    fixture.ask(owning(&[0, 1], beat("a", 2)));
    assert_eq!(
        (fixture.view("a").state, fixture.view("a").assigned),
        (MemberState::Stable, &*parts(&[0, 1]))
    );
    fixture.wait(SECOND);
    assert_eq!(fixture.ask(beat("a", 2)).epoch, 3);
    assert_eq!(
        (fixture.group.state(), fixture.view("a").target),
        (ModernState::Stable, &*parts(&[0, 1]))
    );
    // Listing a topic twice does not change the subscription.
    let same = ConsumerGroupHeartbeat { subscribed: Some(Rc::from([0, 0])), ..beat("a", 3) };
    assert_eq!((fixture.ask(same).epoch, fixture.group.epoch()), (3, 3));
}

#[test]
fn more_partitions() {
    let mut fixture = Fixture::two();
    fixture.wait(5 * SECOND);
    fixture.group.set_topics(topics(&[4, 9]));
    fixture.ask(with("i1", beat("a", 3)));
    assert_eq!(fixture.group.epoch(), 3);
    fixture.group.set_topics(topics(&[6, 9]));
    assert_eq!(fixture.group.epoch(), 3);
    let answer = fixture.ask(with("i2", beat("b", 3)));
    assert_eq!((fixture.group.epoch(), answer.epoch), (4, 4));
    assert_eq!(fixture.ask(with("i1", beat("a", 3))).epoch, 4);
    assert_eq!(fixture.view("a").assigned.len() + fixture.view("b").assigned.len(), 6);
    assert_eq!(fixture.group.state(), ModernState::Stable);
}

#[test]
fn the_assignor_for_which_most_ask() {
    let mut fixture = Fixture::new(Config { assignment_interval: 0, ..Config::default() }, &[2, 2]);
    let wants = |id: &str, assignor: Option<&str>| ConsumerGroupHeartbeat {
        subscribed: Some(Rc::from([0, 1])),
        assignor: assignor.map(Id::from),
        ..join(id)
    };
    assert_eq!(fixture.error(wants("a", Some("sticky"))), Error::UnsupportedAssignor);
    fixture.ask(wants("a", Some("range")));
    fixture.ask(wants("b", None));
    // Range gives each member the same partition numbers of each topic.
    let numbers = |fixture: &Fixture, id: &str| {
        fixture.view(id).target.iter().map(|tp| tp.index).collect::<Vec<_>>()
    };
    assert_eq!((numbers(&fixture, "a"), numbers(&fixture, "b")), (vec![0, 0], vec![1, 1]));
    // With three members and two partitions per topic, the range assignor leaves one member idle;
    // the uniform assignor does not.
    fixture.ask(wants("c", Some("uniform")));
    let least = |fixture: &Fixture| fixture.group.members().map(|view| view.target.len()).min();
    assert_eq!(least(&fixture), Some(0));
    fixture.ask(wants("d", Some("uniform")));
    assert_eq!(least(&fixture), Some(1));
}

#[test]
fn what_is_refused_at_once() {
    let mut fixture = Fixture::new(Config { consumer_max_size: 1, ..Config::default() }, &[4]);
    for request in [
        join(""),
        with(" ", join("a")),
        ConsumerGroupHeartbeat { rebalance_timeout: None, ..join("a") },
        ConsumerGroupHeartbeat { subscribed: None, ..join("a") },
        ConsumerGroupHeartbeat { owned: None, ..join("a") },
        owning(&[0], join("a")),
        beat("a", LEAVE_TEMPORARILY),
    ] {
        assert_eq!(fixture.error(request.clone()), Error::InvalidRequest, "{request:?}");
    }
    fixture.ask(with("i1", join("a")));
    assert_eq!(fixture.error(join("b")), Error::GroupMaxSizeReached);
    fixture.ask(with("i1", beat("a", LEAVE_TEMPORARILY)));
    assert_eq!(fixture.error(with("i1", join("b"))), Error::None);
    assert_eq!(fixture.error(with("i1", beat("a", LEAVE))), Error::FencedInstanceId);
    assert_eq!(fixture.error(with("i2", beat("b", LEAVE))), Error::UnknownMemberId);
}

#[test]
fn a_full_request_is_told_everything() {
    let mut fixture = Fixture::two();
    let full = ConsumerGroupHeartbeat { epoch: 3, ..owning(&[0, 1], with("i1", join("a"))) };
    assert_eq!(fixture.ask(full).assignment, Some(parts(&[0, 1])));
    assert_eq!(fixture.ask(owning(&[0, 1], with("i1", beat("a", 3)))).assignment, None);
}

#[test]
fn members_of_the_classic_protocol_stay_out() {
    let mut fixture = Fixture::two();
    let beat = Heartbeat { member: "a".into(), instance: Some("i1".into()), generation: 3 };
    let answers = fixture.group.handle(0, 5, Request::Heartbeat(beat));
    assert_eq!(answers, [(5, Response::Heartbeat(Error::UnknownMemberId))]);
}

#[test]
fn an_administrator_removes_several_at_once() {
    let mut fixture = Fixture::two();
    let who = |member: &str, instance: Option<&str>| Leaving {
        member: member.into(),
        instance: instance.map(Id::from),
    };
    let leaving = vec![
        who("", Some("i1")),
        who("a", Some("i2")),
        who("b", None),
        who("c", None),
        who("", Some("i9")),
    ];
    let answers = fixture.group.handle(fixture.now, 5, Request::LeaveGroup(leaving));
    let [(5, Response::LeaveGroup(Error::None, each))] = &answers[..] else {
        panic!("{answers:?}")
    };
    let errors: Vec<Error> = each.iter().map(|(_, error)| *error).collect();
    let unknown = Error::UnknownMemberId;
    assert_eq!(errors, [Error::None, Error::FencedInstanceId, Error::None, unknown, unknown]);
    assert_eq!(
        (fixture.group.state(), fixture.group.epoch(), fixture.group.due()),
        (ModernState::Empty, 4, None)
    );
}

#[test]
fn another_broker_takes_over() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    fixture.ask(join("a"));
    fixture.wait(SECOND);
    fixture.ask(join("b"));
    fixture.wait(4 * SECOND);
    fixture.ask(beat("a", 2));
    fixture.wait(30 * SECOND);
    fixture.group.failover(fixture.now);
    assert_eq!(
        (fixture.view("a").session_ends, fixture.view("a").rebalance_ends),
        (Some(80 * SECOND), Some(95 * SECOND))
    );
    assert_eq!(fixture.ask(owning(&[0, 1], beat("a", 2))).epoch, 3);
    assert_eq!(fixture.ask(beat("b", 3)).assignment, Some(parts(&[2, 3])));
    assert_eq!((fixture.group.state(), fixture.group.epoch()), (ModernState::Stable, 3));
}
