//! Tests classic protocol rules not covered by the traces recorded from Apache Kafka
//! (`tests/kafka_trace/`).
//!
//! Unless a test says otherwise, a session lasts 45 s, and the coordinator waits up to 60 s for the
//! members to join or to sync. A *static* member has an instance id; the others are *dynamic*.

mod fixture;

use fixture::{Fixture, dynamic_member, only_partition, rejoin, static_member};
use kafka::group::*;
use sim::{MS, Micros, SECOND};

/// The members that these timers have removed from the group.
fn removed_by(timers: &[Fired]) -> Vec<Id> {
    timers.iter().flat_map(|fired| fired.removed.clone()).collect()
}

fn group_of_one() -> (Fixture, Id) {
    let (fixture, ids) = Fixture::stable(&[dynamic_member("a", "range")]);
    (fixture, ids[0].clone())
}

fn group_of_two() -> (Fixture, Vec<Id>) {
    Fixture::stable(&[dynamic_member("a", "range"), dynamic_member("b", "range")])
}

/// Lets a new client ask for a member id, without joining with it.
fn request_member_id(fixture: &mut Fixture) -> Id {
    let token = fixture.send(Request::JoinGroup(dynamic_member("b", "range")));
    fixture.join_answer(token).member
}

#[test]
fn an_issued_id_expires_if_it_is_not_used_within_a_session() {
    let (mut fixture, member) = group_of_one();
    let unused = request_member_id(&mut fixture);
    assert_eq!(fixture.group.pending_members(), std::slice::from_ref(&unused));

    fixture.wait(40 * SECOND);
    fixture.heartbeat(&member);
    let fired = fixture.wait(5 * SECOND);

    assert_eq!(fired[0].timer, Timer::Heartbeat(unused.clone()));
    assert!(fired[0].removed.is_empty());
    assert!(fixture.group.pending_members().is_empty());
    let late_join = Request::JoinGroup(rejoin(&unused, "range"));
    assert_eq!(fixture.error_for(late_join), Error::UnknownMemberId);
}

#[test]
fn the_join_phase_waits_for_an_issued_id_until_its_client_leaves() {
    let (mut fixture, leader) = group_of_one();
    let unused = request_member_id(&mut fixture);
    let (_, leader_join) = fixture.join(rejoin(&leader, "range"));
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);

    let leaving = Leaving { member: unused, instance: None };
    let leave = fixture.send(Request::LeaveGroup(vec![leaving.clone()]));

    let accepted = Response::LeaveGroup(Error::None, vec![(leaving, Error::None)]);
    assert_eq!(fixture.response(leave), Some(accepted));
    assert_eq!(fixture.join_answer(leader_join).generation, 2);
}

#[test]
fn the_join_phase_ends_when_an_unused_id_expires() {
    let (mut fixture, leader) = group_of_one();
    request_member_id(&mut fixture);
    let (_, leader_join) = fixture.join(rejoin(&leader, "range"));

    // The id lasts for a session of 45 s, and the join phase for up to 60 s.
    fixture.wait(44 * SECOND);
    assert_eq!(fixture.response(leader_join), None);
    fixture.wait(SECOND);
    assert_eq!(fixture.join_answer(leader_join).generation, 2);
}

#[test]
fn members_that_do_not_join_again_in_time_are_removed() {
    let (mut fixture, old_members) = group_of_two();
    let request = JoinGroup { rebalance_timeout: 30 * SECOND, ..dynamic_member("c", "range") };
    let (newcomer, newcomer_join) = fixture.join(request);
    // The join phase times out after the longest rebalance timeout of all members.
    let deadline = fixture.now + 60 * SECOND;

    // The old members send heartbeats and learn of the rebalance, but do not join again.
    for _ in 0..19 {
        fixture.wait(3 * SECOND);
        for id in &old_members {
            assert_eq!(fixture.heartbeat(id), Error::RebalanceInProgress);
        }
    }
    assert_eq!(fixture.group.join_ends(), Some(deadline));
    let fired = fixture.wait(3 * SECOND);
    assert_eq!((&fired[0].timer, fired[0].at), (&Timer::Join, deadline));
    assert_eq!(fired[0].removed, old_members);

    // The newcomer leads the next generation, and is its only member.
    let answer = fixture.join_answer(newcomer_join);
    let members: Vec<&Id> = answer.members.iter().map(|joined| &joined.member).collect();
    assert_eq!(answer.generation, 2);
    assert_eq!(members, [&newcomer]);
    assert_eq!(answer.leader, newcomer);
    assert_eq!(fixture.heartbeat(&old_members[0]), Error::UnknownMemberId);
}

#[test]
fn a_leader_that_does_not_sync_in_time_is_removed() {
    let mut fixture = Fixture::new(Config::default());
    let (leader, leader_join) = fixture.join(dynamic_member("a", "range"));
    let (follower, follower_join) = fixture.join(dynamic_member("b", "range"));
    fixture.finish_join_phase();
    assert_eq!(fixture.join_answer(leader_join).generation, 1);
    assert_eq!(fixture.join_answer(follower_join).generation, 1);
    assert_eq!(fixture.leader(), leader);

    // The follower waits for its assignment, while the leader sends only heartbeats.
    let follower_sync = fixture.sync(&follower, Vec::new());
    assert_eq!(fixture.response(follower_sync), None);
    for _ in 0..19 {
        fixture.wait(3 * SECOND);
        assert_eq!(fixture.heartbeat(&leader), Error::None);
    }
    let fired = fixture.wait(3 * SECOND);
    assert_eq!(fired[0].timer, Timer::Sync);
    assert_eq!(fired[0].removed, [leader]);

    // The follower has to join again, and leads from now on.
    assert_eq!(fixture.sync_answer(follower_sync).error, Error::RebalanceInProgress);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
    assert_eq!(fixture.leader(), follower);
}

#[test]
fn the_group_votes_among_the_protocols_that_all_members_support() {
    let mut fixture = Fixture::new(Config::default());
    let (_, first_join) = fixture.join(dynamic_member("c", "range roundrobin sticky"));
    fixture.join(dynamic_member("c", "sticky roundrobin range"));
    fixture.join(dynamic_member("c", "sticky range"));

    // The third member does not support round robin.
    let incompatible = Request::JoinGroup(dynamic_member("d", "roundrobin"));
    assert_eq!(fixture.error_for(incompatible), Error::InconsistentGroupProtocol);

    fixture.finish_join_phase();
    assert_eq!(fixture.join_answer(first_join).protocol.as_deref(), Some("sticky"));
}

#[test]
fn a_tied_vote_goes_to_the_first_protocol_in_a_java_hash_map() {
    let members = [dynamic_member("a", "sticky range"), dynamic_member("b", "range sticky")];
    let (fixture, _) = Fixture::stable(&members);
    // "sticky" is in bucket 8 of 16, and "range" in bucket 9 (JDK 17).
    assert_eq!(fixture.group.protocol(), Some(&Id::from("sticky")));
}

#[test]
fn a_follower_that_joins_again_causes_a_rebalance_only_if_its_protocols_have_changed() {
    let (mut fixture, ids) = group_of_two();
    let follower = &ids[1];

    let (_, unchanged) = fixture.join(rejoin(follower, "range"));
    let answer = fixture.join_answer(unchanged);
    assert_eq!(answer.generation, 1);
    assert!(answer.members.is_empty());
    assert_eq!(fixture.group.state(), ClassicState::Stable);

    let (_, changed) = fixture.join(rejoin(follower, "range sticky"));
    assert_eq!(fixture.response(changed), None);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
}

#[test]
fn the_leader_of_a_stable_group_causes_a_rebalance_by_joining_again() {
    let (mut fixture, ids) = group_of_two();
    let leader = fixture.leader();
    let follower = ids.iter().find(|id| **id != leader).expect("a follower");

    let (_, leader_join) = fixture.join(rejoin(&leader, "range"));
    assert_eq!(fixture.response(leader_join), None);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);

    // Only the leader gets the list of members.
    let (_, follower_join) = fixture.join(rejoin(follower, "range"));
    assert_eq!(fixture.join_answer(leader_join).members.len(), 2);
    assert_eq!(fixture.join_answer(follower_join).members.len(), 0);

    // If a leader got no answer to its JoinGroup, it asks again and gets the answer for the same
    // generation.
    let (_, repeated_join) = fixture.join(rejoin(&leader, "range"));
    assert_eq!(fixture.join_answer(repeated_join).members.len(), 2);
    assert_eq!(fixture.group.generation(), 2);
}

#[test]
fn a_restarted_static_leader_keeps_its_assignment_without_a_rebalance() {
    let (mut fixture, ids) =
        Fixture::stable(&[static_member("i1", "range"), static_member("i2", "range")]);
    let old_id = fixture.leader();
    assert_eq!(old_id, ids[0]);
    assert!(old_id.starts_with("i1-"), "{old_id}");

    let (new_id, join) = fixture.join(static_member("i1", "range"));
    let answer = fixture.join_answer(join);
    assert_eq!((answer.error, answer.generation), (Error::None, 1));
    assert!(answer.skip_assignment);
    assert_eq!((&answer.member, &answer.leader), (&new_id, &new_id));
    assert_eq!(answer.members.len(), 2);
    let sync = fixture.sync(&new_id, Vec::new());
    assert_eq!(fixture.sync_answer(sync).assignment, only_partition(0));

    // The old member id is refused, with or without the instance id.
    let with_instance = Heartbeat { member: old_id, instance: Some("i1".into()), generation: 1 };
    let without_instance = Heartbeat { instance: None, ..with_instance.clone() };
    assert_eq!(fixture.error_for(Request::Heartbeat(with_instance)), Error::FencedInstanceId);
    assert_eq!(fixture.error_for(Request::Heartbeat(without_instance)), Error::UnknownMemberId);

    // The session of the old id ends, but nobody is removed from the group.
    fixture.wait(44 * SECOND);
    for id in fixture.member_ids() {
        assert_eq!(fixture.heartbeat(&id), Error::None);
    }
    let fired = fixture.wait(20 * SECOND);
    assert!(!fired.is_empty());
    assert!(removed_by(&fired).is_empty());
}

#[test]
fn a_static_member_that_restarts_without_the_chosen_protocol_causes_a_rebalance() {
    let members = [static_member("i1", "range sticky"), static_member("i2", "range sticky")];
    let (mut fixture, _) = Fixture::stable(&members);

    let (_, join) = fixture.join(static_member("i2", "sticky"));

    assert_eq!(fixture.response(join), None);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
}

#[test]
fn a_static_member_that_restarts_during_the_sync_phase_causes_another_rebalance() {
    let mut fixture = Fixture::new(Config::default());
    let (leader, leader_join) = fixture.join(static_member("i1", "range"));

    // Two processes with one instance id: the first one, whose JoinGroup still waits, is fenced.
    let (_, fenced_join) = fixture.join(static_member("i2", "range"));
    let (follower, follower_join) = fixture.join(static_member("i2", "range"));
    assert_eq!(fixture.join_answer(fenced_join).error, Error::FencedInstanceId);
    fixture.finish_join_phase();
    assert_eq!(fixture.join_answer(leader_join).error, Error::None);
    assert_eq!(fixture.join_answer(follower_join).error, Error::None);
    assert_eq!(fixture.leader(), leader);

    // The leader restarts while the follower waits for its assignment.
    let follower_sync = fixture.sync(&follower, Vec::new());
    fixture.join(static_member("i1", "range"));
    assert_eq!(fixture.sync_answer(follower_sync).error, Error::RebalanceInProgress);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
}

/// Returns the ids of the two static members, and that of the dynamic one.
fn two_static_members_and_a_dynamic_one() -> (Fixture, Vec<Id>, Id) {
    let members =
        [static_member("i1", "range"), static_member("i2", "range"), dynamic_member("c", "range")];
    let (fixture, mut ids) = Fixture::stable(&members);
    let dynamic_id = ids.pop().expect("a member");
    (fixture, ids, dynamic_id)
}

/// Lets the members send a heartbeat every 3 s, this many times.
fn send_heartbeats(fixture: &mut Fixture, ids: &[Id], times: u32) {
    for _ in 0..times {
        fixture.wait(3 * SECOND);
        for id in ids {
            fixture.heartbeat(id);
        }
    }
}

#[test]
fn static_members_that_do_not_join_again_stay_in_the_next_generation() {
    let (mut fixture, static_ids, dynamic_id) = two_static_members_and_a_dynamic_one();
    let (_, join) = fixture.join(rejoin(&dynamic_id, "range sticky"));

    // After 60 s, the rebalance goes on without their JoinGroup requests.
    send_heartbeats(&mut fixture, &static_ids, 19);
    let fired = fixture.wait(3 * SECOND);

    assert!(removed_by(&fired).is_empty(), "{fired:?}");
    let answer = fixture.join_answer(join);
    assert_eq!(answer.members.len(), 3);
    assert_eq!(answer.leader, dynamic_id);
}

#[test]
fn a_group_of_static_members_that_do_not_join_again_waits_until_their_sessions_end() {
    let (mut fixture, static_ids, dynamic_id) = two_static_members_and_a_dynamic_one();
    fixture.send(Request::LeaveGroup(vec![Leaving { member: dynamic_id, instance: None }]));

    // Nobody can lead the next generation, so it has not begun even after 66 s.
    send_heartbeats(&mut fixture, &static_ids, 22);
    assert_eq!(fixture.group.state(), ClassicState::PreparingRebalance);
    assert_eq!(fixture.group.generation(), 1);

    let fired = fixture.wait(60 * SECOND);
    assert_eq!(removed_by(&fired), static_ids);
    assert_eq!(fixture.group.state(), ClassicState::Empty);
    assert_eq!(fixture.group.generation(), 2);
}

fn commit(member: &str, instance: Option<&str>, generation: i32) -> Request {
    Request::OffsetCommit(OffsetCommit {
        member: member.into(),
        instance: instance.map(Id::from),
        generation,
        partitions: only_partition(0),
    })
}

#[test]
fn only_members_of_the_current_generation_may_commit() {
    let (mut fixture, ids) =
        Fixture::stable(&[dynamic_member("a", "range"), static_member("i1", "range")]);
    let dynamic_id = &ids[0];
    let static_id = &ids[1];
    for (request, error) in [
        (commit(dynamic_id, None, 1), Error::None),
        (commit(dynamic_id, None, 0), Error::IllegalGeneration),
        (commit(dynamic_id, None, 2), Error::IllegalGeneration),
        (commit("nobody", None, 1), Error::UnknownMemberId),
        (commit("", None, -1), Error::UnknownMemberId),
        (commit("old", Some("i1"), 1), Error::FencedInstanceId),
        (commit(static_id, Some("i2"), 1), Error::UnknownMemberId),
    ] {
        assert_eq!(fixture.error_for(request.clone()), error, "{request:?}");
    }

    // A commit keeps the member's session alive, so only the other member's session ends.
    fixture.wait(40 * SECOND);
    assert_eq!(fixture.error_for(commit(dynamic_id, None, 1)), Error::None);
    let fired = fixture.wait(40 * SECOND);
    assert_eq!(removed_by(&fired), std::slice::from_ref(static_id));

    // Commits are accepted while members join, and refused once the next generation has begun.
    assert_eq!(fixture.error_for(commit(dynamic_id, None, 1)), Error::None);
    fixture.join(rejoin(dynamic_id, "range"));
    assert_eq!(fixture.error_for(commit(dynamic_id, None, 2)), Error::RebalanceInProgress);
}

#[test]
fn a_commit_without_a_generation_creates_the_group() {
    let mut fixture = Fixture::new(Config::default());
    assert_eq!(fixture.error_for(commit("a", None, 3)), Error::GroupIdNotFound);
    assert_eq!(fixture.error_for(commit("", None, -1)), Error::None);
    assert_eq!(fixture.error_for(commit("a", None, 3)), Error::UnknownMemberId);
}

#[test]
fn a_full_group_refuses_new_members() {
    let config = Config { max_size: 2, ..Config::default() };
    let members = [dynamic_member("a", "range"), dynamic_member("b", "range")];
    let (mut fixture, _) = Fixture::stable_with(config, &members);

    let third = Request::JoinGroup(dynamic_member("c", "range"));
    assert_eq!(fixture.error_for(third), Error::GroupMaxSizeReached);
}

#[test]
fn a_join_needs_a_session_of_six_seconds_and_an_issued_id() {
    let mut fixture = Fixture::new(Config::default());
    let with_session = |session_timeout| {
        Request::JoinGroup(JoinGroup { session_timeout, ..dynamic_member("a", "range") })
    };
    assert_eq!(fixture.error_for(with_session(5_999 * MS)), Error::InvalidSessionTimeout);
    assert_eq!(fixture.error_for(with_session(6 * SECOND)), Error::MemberIdRequired);

    let invented_id = Request::JoinGroup(rejoin(&"made-up".into(), "range"));
    assert_eq!(fixture.error_for(invented_id), Error::UnknownMemberId);
}

#[test]
fn a_sync_needs_the_current_generation_and_protocol() {
    let (mut fixture, id) = group_of_one();
    let sync = |generation, protocol: &str| {
        Request::SyncGroup(SyncGroup {
            member: id.clone(),
            instance: None,
            generation,
            protocol: Some(protocol.into()),
            assignments: Vec::new(),
        })
    };
    assert_eq!(fixture.error_for(sync(0, "range")), Error::IllegalGeneration);
    assert_eq!(fixture.error_for(sync(1, "sticky")), Error::InconsistentGroupProtocol);
    assert_eq!(fixture.error_for(sync(1, "range")), Error::None);
}

#[test]
fn one_leave_request_removes_several_members() {
    let members =
        [dynamic_member("a", "range"), static_member("i1", "range"), dynamic_member("c", "range")];
    let (mut fixture, ids) = Fixture::stable(&members);
    let by_id = |id: &str| Leaving { member: id.into(), instance: None };
    let by_instance = |instance: &str| Leaving { member: no_id(), instance: Some(instance.into()) };
    let (leaving, expected): (Vec<Leaving>, Vec<Error>) = [
        (by_id(&ids[0]), Error::None),
        (by_instance("i1"), Error::None),
        (by_id("nobody"), Error::UnknownMemberId),
        (by_id(""), Error::UnknownMemberId),
        (by_instance("i9"), Error::UnknownMemberId),
    ]
    .into_iter()
    .unzip();

    let leave = fixture.send(Request::LeaveGroup(leaving));

    let Some(Response::LeaveGroup(Error::None, results)) = fixture.response(leave) else {
        panic!("the request as a whole succeeds")
    };
    let errors: Vec<Error> = results.iter().map(|(_, error)| *error).collect();
    assert_eq!(errors, expected);
    assert_eq!(fixture.member_ids(), ids[2..]);
    assert_eq!(fixture.leader(), ids[2]);
}

#[test]
fn the_initial_delay_is_extended_only_up_to_the_rebalance_timeout() {
    let mut fixture = Fixture::new(Config::default());
    let request = JoinGroup { rebalance_timeout: 7 * SECOND, ..dynamic_member("a", "range") };
    fixture.join(request.clone());

    // A member joins each second, so the delay of 3 s is extended by 3 s, and then by 1 s.
    let mut fired = Vec::new();
    for _ in 0..9 {
        fired.extend(fixture.wait(SECOND));
        fixture.join(request.clone());
    }

    let seconds: Vec<Micros> = fired.iter().map(|fired| fired.at / SECOND).collect();
    assert_eq!(seconds[..3], [3, 6, 7]);
    assert_eq!(fixture.group.generation(), 1);
}

#[test]
fn a_failover_restores_the_last_persisted_generation() {
    let (mut fixture, ids) = Fixture::stable(&[
        dynamic_member("a", "range sticky"),
        static_member("i1", "range sticky"),
    ]);
    let leader = fixture.leader();

    // In the middle of a rebalance, the next generation is not persisted yet.
    let (_, newcomer_join) = fixture.join(dynamic_member("c", "range"));
    fixture.wait(30 * SECOND);
    fixture.group.failover(fixture.now);

    assert_eq!(fixture.group.state(), ClassicState::Stable);
    assert_eq!(fixture.group.generation(), 1);
    assert_eq!(fixture.response(newcomer_join), None);
    assert_eq!(fixture.leader(), leader);
    for (id, index) in ids.iter().zip(0..) {
        let member = fixture.group.members().find(|view| view.member == id).expect("a member");
        assert_eq!(member.assignment[0].index, index);
        assert_eq!(fixture.heartbeat(id), Error::None);
    }

    // No more heartbeats follow, so the members' sessions end. The empty group is persisted, too.
    let fired = fixture.wait(50 * SECOND);
    assert_eq!(removed_by(&fired).len(), 2);
    assert_eq!(fixture.group.state(), ClassicState::Empty);
    fixture.group.failover(fixture.now);
    assert_eq!(fixture.group.state(), ClassicState::Empty);
    assert_eq!(fixture.group.generation(), 2);
}
