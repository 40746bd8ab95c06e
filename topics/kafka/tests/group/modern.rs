//! Tests KIP-848 rules not covered by the traces recorded from Apache Kafka
//! (`tests/kafka_trace/`).
//!
//! Members are called `a`, `b` and so on. A *static* member also has an instance id, such as `i1`.
//! The group's *epoch* begins at 1, and rises with each member that joins or leaves. A session
//! lasts 45 s, and the coordinator computes at most one target assignment in a second.

use kafka::group::modern::{JOIN, LEAVE, LEAVE_TEMPORARILY};
use kafka::group::*;
use kafka::model::{Topic, Tp};
use sim::Micros;
use sim::SECOND;
use std::rc::Rc;

struct Fixture {
    group: Modern,
    now: Micros,
}

/// One topic for each of the given partition counts.
fn topics(partition_counts: &[u32]) -> Rc<[Topic]> {
    let topic =
        |(name, &partitions): (&str, &u32)| Topic { name: name.into(), partitions, id: None };
    ["t", "u", "v"].into_iter().zip(partition_counts).map(topic).collect()
}

/// Partitions of the first topic.
fn partitions(indices: &[u32]) -> Partitions {
    indices.iter().map(|&index| Tp { topic: 0, index }).collect()
}

/// A heartbeat that reports no changed fields.
fn heartbeat(id: &str, epoch: i32) -> ConsumerGroupHeartbeat {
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

/// The heartbeat with which a member joins, and subscribes to the first topic.
fn join(id: &str) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        rebalance_timeout: Some(60 * SECOND),
        subscribed: Some(Rc::from([0])),
        owned: Some(Rc::from([])),
        ..heartbeat(id, JOIN)
    }
}

/// The request, sent by a static member with this instance id.
fn as_instance(instance: &str, request: ConsumerGroupHeartbeat) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat { instance: Some(instance.into()), ..request }
}

/// The request, reporting that its sender owns these partitions.
fn owning(indices: &[u32], request: ConsumerGroupHeartbeat) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat { owned: Some(partitions(indices)), ..request }
}

impl Fixture {
    fn new(config: Config, partition_counts: &[u32]) -> Fixture {
        Fixture { group: Modern::new(Rc::new(config), topics(partition_counts)), now: 0 }
    }

    fn send(&mut self, request: ConsumerGroupHeartbeat) -> ConsumerAnswer {
        match &self.group.handle(self.now, 1, Request::ConsumerGroupHeartbeat(request))[..] {
            [(1, Response::ConsumerGroupHeartbeat(answer))] => answer.clone(),
            other => panic!("{other:?}"),
        }
    }

    fn error_for(&mut self, request: ConsumerGroupHeartbeat) -> Error {
        self.send(request).error
    }

    fn commit(&mut self, member: &str, epoch: i32, indices: &[u32]) -> Error {
        let commit = OffsetCommit {
            member: member.into(),
            instance: None,
            generation: epoch,
            partitions: partitions(indices),
        };
        match self.group.handle(self.now, 1, Request::OffsetCommit(commit))[..] {
            [(1, Response::OffsetCommit(error))] => error,
            ref other => panic!("{other:?}"),
        }
    }

    /// Lets time pass, and returns the timers that have fired.
    fn wait(&mut self, duration: Micros) -> Vec<Fired> {
        self.now += duration;
        std::iter::from_fn(|| self.group.fire(self.now)).collect()
    }

    fn member(&self, id: &str) -> ModernView<'_> {
        self.group.members().find(|view| **view.member == *id).expect("a member")
    }

    fn state_and_epoch(&self) -> (ModernState, i32) {
        (self.group.state(), self.group.epoch())
    }

    /// A stable group at epoch 3 and time 1 s. Member `a` (`i1`) has partitions 0 and 1, and member
    /// `b` (`i2`) has 2 and 3.
    fn two_static_members() -> Fixture {
        let mut fixture = Fixture::new(Config::default(), &[4]);
        fixture.send(as_instance("i1", join("a")));
        fixture.wait(SECOND);
        fixture.send(as_instance("i2", join("b")));

        // Member `a` learns that it keeps only half, and confirms that. Then `b` gets the rest.
        let answer = fixture.send(as_instance("i1", heartbeat("a", 2)));
        assert_eq!(answer.assignment, Some(partitions(&[0, 1])));
        fixture.send(as_instance("i1", owning(&[0, 1], heartbeat("a", 2))));
        let answer = fixture.send(as_instance("i2", heartbeat("b", 3)));
        assert_eq!(answer.assignment, Some(partitions(&[2, 3])));
        assert_eq!(fixture.state_and_epoch(), (ModernState::Stable, 3));
        fixture
    }
}

#[test]
fn a_static_member_that_leaves_temporarily_gets_its_partitions_back() {
    let mut fixture = Fixture::two_static_members();
    fixture.wait(10 * SECOND);
    let left = fixture.send(as_instance("i2", heartbeat("b", LEAVE_TEMPORARILY)));
    assert_eq!((left.error, left.epoch), (Error::None, -2));
    assert_eq!(fixture.member("b").epoch, -2);
    assert_eq!(fixture.member("b").assigned, &*partitions(&[2, 3]));

    // The static member is away, but nobody else gets its partitions.
    assert_eq!(fixture.state_and_epoch(), (ModernState::Reconciling, 3));
    assert_eq!(fixture.send(as_instance("i1", heartbeat("a", 3))).assignment, None);
    assert_eq!(fixture.commit("b", 3, &[2]), Error::StaleMemberEpoch);

    // A new process of `i2` takes over, with the member id `b2`. The group's epoch stays.
    let back = fixture.send(as_instance("i2", join("b2")));
    assert_eq!((back.error, back.epoch), (Error::None, 3));
    assert_eq!(back.assignment, Some(partitions(&[2, 3])));
    assert_eq!(fixture.state_and_epoch(), (ModernState::Stable, 3));

    // The old member id, an unknown instance id and a third process are refused.
    assert_eq!(fixture.error_for(as_instance("i2", heartbeat("b", 3))), Error::FencedInstanceId);
    assert_eq!(fixture.error_for(heartbeat("b", 3)), Error::UnknownMemberId);
    assert_eq!(fixture.error_for(as_instance("i3", heartbeat("b2", 3))), Error::UnknownMemberId);
    assert_eq!(fixture.error_for(as_instance("i2", join("b3"))), Error::UnreleasedInstanceId);
    assert_eq!(fixture.member("b2").target, &*partitions(&[2, 3]));
    assert_eq!(fixture.member("b2").previous_epoch, JOIN);

    // When a static member is back, its partitions count as assigned at epoch 0. So the coordinator
    // accepts a commit of these partitions even with an older epoch.
    assert_eq!(fixture.commit("b2", 2, &[2, 3]), Error::None);

    // The session of the static member's old id ends without effect.
    fixture.wait(20 * SECOND);
    fixture.send(as_instance("i1", heartbeat("a", 3)));
    fixture.send(as_instance("i2", heartbeat("b2", 3)));
    let fired = fixture.wait(30 * SECOND);
    assert_eq!(fired.len(), 1);
    assert!(fired[0].removed.is_empty());
}

#[test]
fn a_static_member_that_stays_away_is_fenced_when_its_session_ends() {
    let mut fixture = Fixture::two_static_members();
    fixture.wait(10 * SECOND);
    fixture.send(as_instance("i1", heartbeat("a", 3)));
    fixture.send(as_instance("i2", heartbeat("b", LEAVE_TEMPORARILY)));

    // The session of the static member `b` began with its last heartbeat, at 1 s. Leaving
    // temporarily does not extend the session.
    let fired = fixture.wait(35 * SECOND);
    assert_eq!(fired.len(), 1);
    assert_eq!(fired[0].at, 46 * SECOND);
    assert_eq!(fired[0].removed, [Id::from("b")]);
    assert_eq!(fixture.state_and_epoch(), (ModernState::Assigning, 4));

    let answer = fixture.send(as_instance("i1", heartbeat("a", 3)));
    assert_eq!((answer.epoch, answer.assignment), (4, Some(partitions(&[0, 1, 2, 3]))));
}

#[test]
fn a_member_that_joins_just_after_the_last_has_left_waits_for_its_assignment() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    assert_eq!(fixture.error_for(heartbeat("a", 2)), Error::GroupIdNotFound);
    assert_eq!(fixture.error_for(heartbeat("a", LEAVE)), Error::GroupIdNotFound);

    // Only a join creates the group.
    fixture.send(join("a"));
    let left = fixture.send(heartbeat("a", LEAVE));
    assert_eq!((left.error, left.epoch), (Error::None, -1));
    assert_eq!(fixture.group.due(), None);
    assert_eq!(fixture.error_for(heartbeat("a", LEAVE)), Error::UnknownMemberId);

    // When the last member leaves, Kafka 4.3.1 keeps the old target assignment (KAFKA-20442). So a
    // member that joins at once gets no partitions until the assignment interval has passed.
    assert_eq!(fixture.state_and_epoch(), (ModernState::Empty, 3));
    assert_eq!(fixture.group.assignment_epoch(), 2);
    let answer = fixture.send(join("b"));
    assert_eq!((answer.epoch, answer.assignment), (2, Some(partitions(&[]))));
    assert_eq!(fixture.state_and_epoch(), (ModernState::Assigning, 4));
    assert_eq!(fixture.group.assignment_epoch(), 2);

    fixture.wait(SECOND);
    assert_eq!(fixture.send(heartbeat("b", 2)).assignment, Some(partitions(&[0, 1, 2, 3])));
    assert_eq!(fixture.state_and_epoch(), (ModernState::Stable, 4));
    assert_eq!(fixture.group.assignment_epoch(), 4);
}

#[test]
fn a_member_that_does_not_revoke_partitions_in_time_is_fenced() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    fixture.send(join("a"));
    fixture.wait(SECOND);
    fixture.send(join("b"));

    // Member `a` learns at its next heartbeat that it has to give up partitions, and has 60 s from
    // then on. More heartbeats do not extend this time.
    fixture.wait(4 * SECOND);
    assert_eq!(fixture.send(heartbeat("a", 2)).assignment, Some(partitions(&[0, 1])));
    for _ in 0..11 {
        fixture.wait(5 * SECOND);
        assert_eq!(fixture.send(owning(&[0, 1, 2, 3], heartbeat("a", 2))).epoch, 2);
        assert_eq!(fixture.send(heartbeat("b", 3)).assignment, None);
        // Member `a` may still commit partitions that it has to give up.
        assert_eq!(fixture.commit("a", 2, &[3]), Error::None);
    }

    // The time is up, so `a` is removed and `b` gets all partitions.
    assert_eq!(fixture.member("a").rebalance_ends, Some(65 * SECOND));
    let fired = fixture.wait(5 * SECOND);
    assert_eq!(fired[0].timer, Timer::Rebalance("a".into()));
    assert_eq!(fired[0].removed, [Id::from("a")]);
    assert_eq!(fixture.commit("a", 2, &[3]), Error::UnknownMemberId);
    assert_eq!(fixture.send(heartbeat("b", 3)).assignment, Some(partitions(&[0, 1, 2, 3])));
}

#[test]
fn a_heartbeat_needs_the_current_epoch_or_a_plausible_previous_one() {
    let mut fixture = Fixture::two_static_members();
    let with_epoch = |epoch| as_instance("i1", heartbeat("a", epoch));
    for (request, error) in [
        (with_epoch(4), Error::FencedMemberEpoch),
        // An older epoch is accepted if the member may have missed the last answer and claims only
        // partitions that are assigned to it.
        (with_epoch(2), Error::FencedMemberEpoch),
        (owning(&[0, 1, 2], with_epoch(2)), Error::FencedMemberEpoch),
        (owning(&[0], with_epoch(2)), Error::None),
        (owning(&[0], with_epoch(1)), Error::FencedMemberEpoch),
        (with_epoch(3), Error::None),
        (with_epoch(LEAVE_TEMPORARILY - 1), Error::InvalidRequest),
    ] {
        assert_eq!(fixture.error_for(request.clone()), error, "{request:?}");
    }
    assert_eq!(fixture.member("a").epoch, 3);
}

#[test]
fn a_commit_with_an_old_epoch_is_accepted_only_for_partitions_owned_since_then() {
    let mut fixture = Fixture::two_static_members();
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

    // A group that does not exist accepts only a commit without an epoch.
    let mut fixture = Fixture::new(Config::default(), &[4]);
    assert_eq!(fixture.commit("", -1, &[0]), Error::None);
    assert_eq!(fixture.commit("a", 1, &[0]), Error::GroupIdNotFound);
}

#[test]
fn partitions_of_an_unsubscribed_topic_are_revoked_at_once() {
    let mut fixture = Fixture::new(Config::default(), &[2, 2]);
    fixture.send(ConsumerGroupHeartbeat { subscribed: Some(Rc::from([1, 0])), ..join("a") });
    assert_eq!(fixture.member("a").assigned.len(), 4);

    // Member `a` no longer subscribes to one of its topics. It gives up the topic's partitions at
    // once, although a new target assignment has to wait for the assignment interval.
    let one_topic = ConsumerGroupHeartbeat { subscribed: Some(Rc::from([0])), ..heartbeat("a", 2) };
    assert_eq!(fixture.send(one_topic).assignment, Some(partitions(&[0, 1])));
    assert_eq!(fixture.member("a").state, MemberState::UnrevokedPartitions);
    assert_eq!(fixture.member("a").target.len(), 4);
    assert_eq!(fixture.group.state(), ModernState::Assigning);

    // It confirms the revocation.
    fixture.send(owning(&[0, 1], heartbeat("a", 2)));
    assert_eq!(fixture.member("a").state, MemberState::Stable);
    assert_eq!(fixture.member("a").assigned, &*partitions(&[0, 1]));

    // The target assignment follows a second later.
    fixture.wait(SECOND);
    assert_eq!(fixture.send(heartbeat("a", 2)).epoch, 3);
    assert_eq!(fixture.group.state(), ModernState::Stable);
    assert_eq!(fixture.member("a").target, &*partitions(&[0, 1]));

    // Listing a topic twice does not change the subscription.
    let same = ConsumerGroupHeartbeat { subscribed: Some(Rc::from([0, 0])), ..heartbeat("a", 3) };
    assert_eq!((fixture.send(same).epoch, fixture.group.epoch()), (3, 3));
}

#[test]
fn new_partitions_raise_the_epoch_at_the_next_heartbeat() {
    let mut fixture = Fixture::two_static_members();
    fixture.wait(5 * SECOND);

    // A new topic that nobody subscribes to changes nothing.
    fixture.group.set_topics(topics(&[4, 9]));
    fixture.send(as_instance("i1", heartbeat("a", 3)));
    assert_eq!(fixture.group.epoch(), 3);

    // The subscribed topic grows from four partitions to six.
    fixture.group.set_topics(topics(&[6, 9]));
    assert_eq!(fixture.group.epoch(), 3);
    let answer = fixture.send(as_instance("i2", heartbeat("b", 3)));
    assert_eq!((fixture.group.epoch(), answer.epoch), (4, 4));
    assert_eq!(fixture.send(as_instance("i1", heartbeat("a", 3))).epoch, 4);
    assert_eq!(fixture.member("a").assigned.len() + fixture.member("b").assigned.len(), 6);
    assert_eq!(fixture.group.state(), ModernState::Stable);
}

#[test]
fn the_group_uses_the_assignor_that_most_members_request() {
    let mut fixture = Fixture::new(Config { assignment_interval: 0, ..Config::default() }, &[2, 2]);
    let join_with_assignor = |id: &str, assignor: Option<&str>| ConsumerGroupHeartbeat {
        subscribed: Some(Rc::from([0, 1])),
        assignor: assignor.map(Id::from),
        ..join(id)
    };
    assert_eq!(
        fixture.error_for(join_with_assignor("a", Some("sticky"))),
        Error::UnsupportedAssignor
    );
    fixture.send(join_with_assignor("a", Some("range")));
    fixture.send(join_with_assignor("b", None));

    // Range gives each member the same partition numbers of each topic.
    let numbers = |fixture: &Fixture, id: &str| {
        fixture.member(id).target.iter().map(|tp| tp.index).collect::<Vec<_>>()
    };
    assert_eq!((numbers(&fixture, "a"), numbers(&fixture, "b")), (vec![0, 0], vec![1, 1]));

    // Range wins a tie of one vote each, and leaves the third member idle. With two votes, uniform
    // wins, and gives each of the four members a partition.
    fixture.send(join_with_assignor("c", Some("uniform")));
    let smallest_target =
        |fixture: &Fixture| fixture.group.members().map(|view| view.target.len()).min();
    assert_eq!(smallest_target(&fixture), Some(0));
    fixture.send(join_with_assignor("d", Some("uniform")));
    assert_eq!(smallest_target(&fixture), Some(1));
}

#[test]
fn malformed_requests_and_surplus_members_are_refused() {
    let mut fixture = Fixture::new(Config { consumer_max_size: 1, ..Config::default() }, &[4]);
    for request in [
        join(""),
        as_instance(" ", join("a")),
        ConsumerGroupHeartbeat { rebalance_timeout: None, ..join("a") },
        ConsumerGroupHeartbeat { subscribed: None, ..join("a") },
        ConsumerGroupHeartbeat { owned: None, ..join("a") },
        owning(&[0], join("a")),
        heartbeat("a", LEAVE_TEMPORARILY),
    ] {
        assert_eq!(fixture.error_for(request.clone()), Error::InvalidRequest, "{request:?}");
    }

    // The group has room for one member, but a static member's new process may take its place.
    fixture.send(as_instance("i1", join("a")));
    assert_eq!(fixture.error_for(join("b")), Error::GroupMaxSizeReached);
    fixture.send(as_instance("i1", heartbeat("a", LEAVE_TEMPORARILY)));
    assert_eq!(fixture.error_for(as_instance("i1", join("b"))), Error::None);
    assert_eq!(
        fixture.error_for(as_instance("i1", heartbeat("a", LEAVE))),
        Error::FencedInstanceId
    );
    assert_eq!(fixture.error_for(as_instance("i2", heartbeat("b", LEAVE))), Error::UnknownMemberId);
}

#[test]
fn a_heartbeat_with_all_fields_gets_the_assignment_even_if_unchanged() {
    let mut fixture = Fixture::two_static_members();
    let full = ConsumerGroupHeartbeat { epoch: 3, ..owning(&[0, 1], as_instance("i1", join("a"))) };
    assert_eq!(fixture.send(full).assignment, Some(partitions(&[0, 1])));
    assert_eq!(
        fixture.send(owning(&[0, 1], as_instance("i1", heartbeat("a", 3)))).assignment,
        None
    );
}

#[test]
fn a_classic_heartbeat_is_refused() {
    let mut fixture = Fixture::two_static_members();
    let request = Heartbeat { member: "a".into(), instance: Some("i1".into()), generation: 3 };
    let answers = fixture.group.handle(0, 5, Request::Heartbeat(request));
    assert_eq!(answers, [(5, Response::Heartbeat(Error::UnknownMemberId))]);
}

#[test]
fn an_administrator_removes_several_members_with_one_request() {
    let mut fixture = Fixture::two_static_members();
    let leaving_member = |member: &str, instance: Option<&str>| Leaving {
        member: member.into(),
        instance: instance.map(Id::from),
    };
    let leaving = vec![
        leaving_member("", Some("i1")),
        leaving_member("a", Some("i2")),
        leaving_member("b", None),
        leaving_member("c", None),
        leaving_member("", Some("i9")),
    ];
    let answers = fixture.group.handle(fixture.now, 5, Request::LeaveGroup(leaving));
    let [(5, Response::LeaveGroup(Error::None, results))] = &answers[..] else {
        panic!("{answers:?}")
    };
    let errors: Vec<Error> = results.iter().map(|(_, error)| *error).collect();
    let unknown = Error::UnknownMemberId;
    assert_eq!(errors, [Error::None, Error::FencedInstanceId, Error::None, unknown, unknown]);
    assert_eq!(fixture.state_and_epoch(), (ModernState::Empty, 4));
    assert_eq!(fixture.group.due(), None);
}

#[test]
fn a_failover_restarts_the_timers_and_continues_the_rebalance() {
    let mut fixture = Fixture::new(Config::default(), &[4]);
    fixture.send(join("a"));
    fixture.wait(SECOND);
    fixture.send(join("b"));
    fixture.wait(4 * SECOND);

    // With this heartbeat, `a` is asked to give up partitions.
    fixture.send(heartbeat("a", 2));

    // The failover at 35 s restarts its session of 45 s, and its rebalance timeout of 60 s.
    fixture.wait(30 * SECOND);
    fixture.group.failover(fixture.now);
    assert_eq!(fixture.member("a").session_ends, Some(80 * SECOND));
    assert_eq!(fixture.member("a").rebalance_ends, Some(95 * SECOND));

    // The rebalance then ends as usual.
    assert_eq!(fixture.send(owning(&[0, 1], heartbeat("a", 2))).epoch, 3);
    assert_eq!(fixture.send(heartbeat("b", 3)).assignment, Some(partitions(&[2, 3])));
    assert_eq!(fixture.state_and_epoch(), (ModernState::Stable, 3));
}
