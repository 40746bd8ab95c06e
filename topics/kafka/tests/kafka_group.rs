//! Property tests of the group coordinator's two state machines: their invariants hold for any
//! requests at any time. `Classic` is the classic protocol, and `Modern` that of KIP-848.

use kafka::group::*;
use kafka::model::{Assignor, Topic, Tp};
use proptest::prelude::*;
use sim::{MS, Micros, SECOND};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A random step of a test.
#[derive(Clone, Copy, Debug)]
struct Step {
    /// The time before it.
    wait: Micros,
    /// Chooses what happens, from 0 to 7.
    kind: u8,
    /// Two random bytes, whose remainders choose the details. `choice % 9 == 0` is true one time in
    /// nine, for example.
    choice: u8,
    more: u8,
}

impl Step {
    /// Whether the coordinator moves to another broker, which is rare.
    fn has_failover(self) -> bool {
        self.choice == u8::MAX
    }
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let waits_ms = prop_oneof![4 => 0u32..200, 3 => 0u32..4_000, 1 => 0u32..60_000];
    let step = (waits_ms, 0u8..8, any::<u8>(), any::<u8>())
        .prop_map(|(ms, kind, choice, more)| Step { wait: u64::from(ms) * MS, kind, choice, more });
    proptest::collection::vec(step, 1..120)
}

/// One of two instance ids, so that static members often collide.
fn instance_id(number: u8) -> Id {
    Id::from(["i1", "i2"][usize::from(number % 2)])
}

/// Sends valid and invalid requests to a group of the classic protocol, and checks each answer and
/// state.
struct RandomClients {
    group: Classic,
    now: Micros,
    /// The number of the last request.
    last_request: Token,
    /// Requests that are still awaiting a response.
    unanswered: BTreeSet<Token>,
    /// All member ids that the group has given out.
    given_ids: Vec<Id>,
    generation: i32,
}

impl RandomClients {
    fn check(&mut self, answers: Vec<Answer>) -> Result<(), TestCaseError> {
        for (to, response) in answers {
            prop_assert!(
                self.unanswered.remove(&to),
                "request {to} was already answered, or never sent: {response:?}"
            );
            if let Response::JoinGroup(answer) = response {
                let is_new = answer.error == Error::MemberIdRequired;
                prop_assert!(
                    !is_new || !self.given_ids.contains(&answer.member),
                    "member id {} was given out twice",
                    answer.member
                );
                if !answer.member.is_empty()
                    && &*answer.member != "nobody"
                    && !self.given_ids.contains(&answer.member)
                {
                    self.given_ids.push(answer.member);
                }
            }
        }
        self.check_state()
    }

    fn check_state(&mut self) -> Result<(), TestCaseError> {
        // Member ids and instance ids are unique, and the leader is a member.
        let members: Vec<ClassicView> = self.group.members().collect();
        let ids: BTreeSet<&Id> = members.iter().map(|view| view.member).collect();
        prop_assert_eq!(ids.len(), members.len());
        let instances: Vec<&Id> = members.iter().filter_map(|view| view.instance).collect();
        prop_assert_eq!(instances.iter().collect::<BTreeSet<_>>().len(), instances.len());
        prop_assert!(self.group.pending_members().iter().all(|id| !ids.contains(id)));
        prop_assert!(self.group.leader().map_or(members.is_empty(), |leader| ids.contains(leader)));

        prop_assert!(self.generation <= self.group.generation());
        self.generation = self.group.generation();

        let joining = members.iter().any(|member| member.joining);
        let syncing = members.iter().any(|member| member.syncing);
        match self.group.state() {
            ClassicState::Empty => {
                prop_assert!(members.is_empty() && self.group.protocol().is_none())
            }
            ClassicState::PreparingRebalance => {
                prop_assert!(!syncing && self.group.join_ends().is_some())
            }
            ClassicState::CompletingRebalance => prop_assert!(!joining && !members.is_empty()),
            ClassicState::Stable => prop_assert!(!joining && !syncing && !members.is_empty()),
            ClassicState::Dead => prop_assert!(false),
        }
        Ok(())
    }

    fn wait(&mut self, micros: Micros) -> Result<(), TestCaseError> {
        self.now += micros;
        while let Some(fired) = self.group.fire(self.now) {
            prop_assert!(fired.at <= self.now);
            self.check(fired.answers)?;
        }
        prop_assert!(self.group.due().is_none_or(|due| due > self.now));
        Ok(())
    }

    /// The sender of a request: mostly a known member with its current ids, otherwise an outdated
    /// or unknown one.
    fn sender(&self, choice: u8, more: u8) -> (Id, Option<Id>) {
        let members =
            self.group.members().map(|view| (view.member.clone(), view.instance.cloned()));
        let pending = self.group.pending_members().iter().map(|id| (id.clone(), None));
        let known: Vec<(Id, Option<Id>)> = members.chain(pending).collect();
        let instance = if choice.is_multiple_of(3) { Some(instance_id(more)) } else { None };

        match choice % 8 {
            0 => ("nobody".into(), instance),
            1 => ("".into(), instance),
            2 if !self.given_ids.is_empty() => {
                (self.given_ids[usize::from(more) % self.given_ids.len()].clone(), instance)
            }
            _ => {
                if known.is_empty() {
                    return ("".into(), instance);
                }
                known[usize::from(more) % known.len()].clone()
            }
        }
    }

    fn request(&self, step: Step) -> Request {
        let Step { kind, choice, more, .. } = step;
        let (member, instance) = self.sender(choice, more);
        let is_outdated = choice.is_multiple_of(9);
        let generation = if is_outdated { self.generation - 1 } else { self.generation };

        match kind {
            // A new member joins, which is static half of the time.
            0 => {
                let is_static = (choice / 8).is_multiple_of(2);
                let instance = if is_static { Some(instance_id(choice / 16)) } else { None };
                join_request("".into(), instance, step)
            }
            1 | 2 => join_request(member, instance, step),
            3 | 4 => {
                // A SyncGroup request mostly comes from the leader, because only the leader's
                // request has assignments.
                let (member, instance) = match self.group.leader() {
                    Some(leader) if !choice.is_multiple_of(4) => {
                        (leader.clone(), self.instance_of(leader))
                    }
                    _ => (member, instance),
                };
                let assignments =
                    self.given_ids.iter().map(|id| (id.clone(), Rc::from([]))).collect();
                Request::SyncGroup(SyncGroup {
                    member,
                    instance,
                    generation,
                    protocol: None,
                    assignments,
                })
            }
            5 => Request::Heartbeat(Heartbeat { member, instance, generation }),
            6 if more.is_multiple_of(2) => {
                let (other, _) = self.sender(more, choice);
                Request::LeaveGroup(vec![
                    Leaving { member, instance },
                    Leaving { member: other, instance: None },
                ])
            }
            _ => Request::OffsetCommit(OffsetCommit {
                member,
                instance,
                generation,
                partitions: Rc::from([]),
            }),
        }
    }

    fn instance_of(&self, member: &Id) -> Option<Id> {
        self.group.members().find(|view| view.member == member)?.instance.cloned()
    }
}

/// A JoinGroup request with random assignors and timeouts.
fn join_request(member: Id, instance: Option<Id>, Step { choice, more, .. }: Step) -> Request {
    let generation = if (choice / 8).is_multiple_of(5) { 1 } else { 0 };
    let subscription = Rc::new(Subscription {
        topics: Rc::from([0]),
        owned: Rc::from([]),
        generation: Some(generation),
    });
    let assignors: [&[&str]; 4] =
        [&["range", "sticky"], &["range"], &["sticky", "range"], &["sticky"]];
    let protocol =
        |name: &&str| Protocol { name: (*name).into(), subscription: subscription.clone() };
    Request::JoinGroup(JoinGroup {
        member,
        client: "c".into(),
        instance,
        protocols: assignors[usize::from(more / 80)].iter().map(protocol).collect(),
        session_timeout: [45, 10, 6, 5][usize::from(more % 13 / 4)] * SECOND,
        rebalance_timeout: [10, 60, 1][usize::from(more % 3)] * SECOND,
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(testkit::tier::count(600)))]

    #[test]
    fn a_classic_group_survives_any_requests(
        steps in steps(),
        max_size in 1u32..5,
        delay in 0u64..4,
    ) {
        let config =
            Config { max_size, initial_rebalance_delay: delay * SECOND, ..Config::default() };
        let mut clients = RandomClients {
            group: Classic::new(Rc::new(config)),
            now: 0,
            last_request: 0,
            unanswered: BTreeSet::new(),
            given_ids: Vec::new(),
            generation: 0,
        };

        for step in steps {
            clients.wait(step.wait)?;
            if step.has_failover() {
                // A coordinator failover loses pending responses and may lose generations, but
                // member ids are never reused.
                clients.group.failover(clients.now);
                clients.unanswered.clear();
                clients.generation = 0;
            }
            clients.last_request += 1;
            clients.unanswered.insert(clients.last_request);
            let request = clients.request(step);
            let answers = clients.group.handle(clients.now, clients.last_request, request);
            clients.check(answers)?;
        }

        // When no more requests come, all timers run out and the group becomes empty.
        for _ in 0..40 {
            clients.wait(60 * SECOND)?;
        }
        prop_assert_eq!(clients.group.state(), ClassicState::Empty);
        prop_assert_eq!(clients.group.due(), None);
        prop_assert!(clients.group.pending_members().is_empty());
    }
}

fn topics(partitions: u32) -> Rc<[Topic]> {
    let topic = |name: &str, partitions| Topic { name: name.into(), partitions, id: None };
    Rc::from([topic("t", partitions), topic("u", 3)])
}

/// The epochs with which a KIP-848 heartbeat joins, leaves, and leaves only for a while.
const JOIN: i32 = 0;
const LEAVE: i32 = -1;
const LEAVE_FOR_A_WHILE: i32 = -2;

#[derive(Clone, Copy, Default)]
struct Epochs {
    group: i32,
    assignment: i32,
}

/// Checks the invariants of a group that uses the new protocol, KIP-848. `before` has the epochs
/// after the previous step. Returns the epochs after this step.
fn check_invariants(
    group: &Modern,
    topics: &[Topic],
    before: Epochs,
) -> Result<Epochs, TestCaseError> {
    let mut owner: BTreeMap<Tp, &Id> = BTreeMap::new();
    let mut targets: BTreeMap<Tp, &Id> = BTreeMap::new();
    for view in group.members() {
        for tp in view.assigned.iter().chain(view.pending_revocation) {
            prop_assert!(tp.index < topics[usize::from(tp.topic)].partitions);
            let other = owner.insert(*tp, view.member);
            prop_assert!(other.is_none(), "{tp:?} has two owners: {} and {other:?}", view.member);
        }
        for tp in view.target {
            let other = targets.insert(*tp, view.member);
            prop_assert!(
                other.is_none(),
                "{tp:?} is the target of two members: {} and {other:?}",
                view.member
            );
        }

        prop_assert!(view.assigned.windows(2).all(|pair| pair[0] < pair[1]));
        prop_assert!(view.epoch <= group.assignment_epoch());
        prop_assert_eq!(
            view.pending_revocation.is_empty(),
            view.state != MemberState::UnrevokedPartitions || view.epoch == LEAVE_FOR_A_WHILE
        );
        prop_assert!(view.session_ends.is_some());
    }

    let now = Epochs { group: group.epoch(), assignment: group.assignment_epoch() };
    prop_assert!(before.group <= now.group && before.assignment <= now.assignment);
    prop_assert!(now.assignment <= now.group);
    prop_assert_eq!(group.state() == ModernState::Empty, group.members().next().is_none());
    Ok(now)
}

/// A heartbeat of one of four members, with random fields that may be invalid.
fn random_heartbeat(group: &Modern, Step { kind, choice, more, .. }: Step) -> Request {
    let member = format!("m{}", choice % 4);
    let view = group.members().find(|view| **view.member == *member);
    let (true_epoch, assigned) =
        view.map_or((0, Vec::new()), |view| (view.epoch, view.assigned.to_vec()));
    let one_in = |odds: u8| more.is_multiple_of(odds);

    let epoch = match kind {
        0 | 1 => JOIN,
        2 if one_in(2) => LEAVE,
        2 => LEAVE_FOR_A_WHILE,
        // Sometimes the epoch is too low or too high.
        _ => true_epoch - i32::from(one_in(7)) + i32::from(one_in(11)),
    };
    let owned: Rc<[Tp]> = if epoch == JOIN {
        Rc::from([])
    } else if one_in(5) {
        Rc::from([Tp { topic: 0, index: 1 }])
    } else {
        assigned.into()
    };
    // Topic 7 and the assignor “x” do not exist.
    let subscriptions: [&[u16]; 5] = [&[0], &[0, 1], &[1], &[], &[7, 0]];
    let subscribed = subscriptions[usize::from(more % 5)];
    let assignor = Id::from(["uniform", "range", "x"][usize::from(choice % 3)]);

    // A heartbeat that joins has these optional fields, and others have them at random.
    let includes = |odds: u8| epoch == JOIN || one_in(odds);
    Request::ConsumerGroupHeartbeat(ConsumerGroupHeartbeat {
        member: member.as_str().into(),
        client: "c".into(),
        instance: choice.is_multiple_of(3).then(|| instance_id(choice / 8)),
        epoch,
        rebalance_timeout: includes(4).then_some(7 * SECOND),
        subscribed: includes(3).then(|| subscribed.into()),
        owned: includes(2).then_some(owned),
        assignor: (more % 4 == 1).then_some(assignor),
    })
}

/// A client that behaves as Kafka's: it gives up partitions when the group tells it to, and reports
/// what it still owns.
#[derive(Clone, Default)]
struct Client {
    id: String,
    instance: Option<Id>,
    epoch: i32,
    owned: Vec<Tp>,
    must_report: bool,
}

impl Client {
    /// The next heartbeat. It changes the subscription if `subscribed` is given.
    fn heartbeat(&mut self, subscribed: Option<&[u16]>) -> Request {
        let mut heartbeat = ConsumerGroupHeartbeat {
            member: self.id.as_str().into(),
            client: self.id.as_str().into(),
            instance: self.instance.clone(),
            epoch: self.epoch,
            rebalance_timeout: None,
            subscribed: subscribed.map(Rc::from),
            owned: None,
            assignor: None,
        };
        if self.epoch == JOIN {
            self.owned.clear();
            heartbeat.owned = Some(Rc::from([]));
            heartbeat.rebalance_timeout = Some(20 * SECOND);
            heartbeat.subscribed.get_or_insert(Rc::from([0]));
        } else if self.must_report {
            self.must_report = false;
            heartbeat.owned = Some(self.owned.clone().into());
        }
        Request::ConsumerGroupHeartbeat(heartbeat)
    }

    /// Sends heartbeats until it has nothing left to report.
    fn heartbeat_until_settled(&mut self, group: &mut Modern, now: Micros) {
        loop {
            let request = self.heartbeat(None);
            let error = self.receive(group.handle(now, 1, request));
            // A static member that has to join again may be refused until its earlier session ends.
            // The loop does not wait for that.
            if (error == Error::None && !self.must_report) || error == Error::UnreleasedInstanceId {
                return;
            }
        }
    }

    fn receive(&mut self, answers: Vec<Answer>) -> Error {
        let Some((_, Response::ConsumerGroupHeartbeat(answer))) = answers.into_iter().next() else {
            panic!("no answer")
        };
        match answer.error {
            Error::None => {
                self.epoch = answer.epoch;
                if let Some(partitions) = answer.assignment {
                    self.must_report = true;
                    self.owned = partitions.to_vec();
                }
            }
            _ => self.epoch = JOIN,
        }
        answer.error
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(testkit::tier::count(400)))]

    #[test]
    fn a_consumer_group_survives_any_requests(
        steps in steps(),
        interval in 0u64..3,
    ) {
        let mut partitions = 5;
        let mut known = topics(partitions);
        let config = Config { assignment_interval: interval * SECOND, ..Config::default() };
        let mut group = Modern::new(Rc::new(config), known.clone());
        let mut now = 0;
        let mut epochs = Epochs::default();

        for step in steps {
            now += step.wait;
            while group.fire(now).is_some() {
                epochs = check_invariants(&group, &known, epochs)?;
            }
            if step.has_failover() {
                group.failover(now);
            }
            if step.kind == 5 && partitions < 9 {
                partitions += 1;
                known = topics(partitions);
                group.set_topics(known.clone());
            }

            let request = random_heartbeat(&group, step);
            let answers = group.handle(now, 1, request);
            prop_assert_eq!(answers.len(), 1);
            epochs = check_invariants(&group, &known, epochs)?;
        }

        // When no more heartbeats come, all sessions expire and the group becomes empty.
        while let Some(due) = group.due() {
            group.fire(due);
            epochs = check_invariants(&group, &known, epochs)?;
        }
        prop_assert_eq!(group.state(), ModernState::Empty);
    }

    #[test]
    fn well_behaved_clients_end_with_all_partitions(
        steps in steps(),
        uses_range in any::<bool>(),
    ) {
        let mut partitions = 4;
        let assignor = if uses_range { Assignor::ServerRange } else { Assignor::Uniform };
        let config = Config { consumer_assignors: vec![assignor], ..Config::default() };
        let mut group = Modern::new(Rc::new(config), topics(partitions));
        let mut clients: Vec<Client> = Vec::new();
        let mut now = 0;
        let mut epochs = Epochs::default();

        for (number, Step { wait, kind, choice, more }) in steps.into_iter().enumerate() {
            now += wait;
            while group.fire(now).is_some() {}

            // A client may start, one may crash, or the topic may grow.
            if clients.is_empty() || (kind == 0 && clients.len() < 6) {
                let instance = more.is_multiple_of(2).then(|| Id::from(format!("i{number}")));
                clients.push(Client { id: format!("m{number}"), instance, ..Client::default() });
            } else if kind == 1 {
                clients.swap_remove(usize::from(choice) % clients.len());
            } else if kind == 2 {
                partitions = (partitions + 1).min(12);
                group.set_topics(topics(partitions));
            }

            if let Some(client) = clients.get_mut(usize::from(choice % 6)) {
                let subscribed: Option<&[u16]> = match more % 12 {
                    0 => Some(&[0, 1]),
                    6 => Some(&[0]),
                    _ => None,
                };
                let request = client.heartbeat(subscribed);
                client.receive(group.handle(now, 1, request));
            }
            epochs = check_invariants(&group, &topics(partitions), epochs)?;
        }

        // From now on, every remaining client sends a heartbeat every five seconds. The group
        // removes the members whose clients are gone.
        for _ in 0..60 {
            now += 5 * SECOND;
            while group.fire(now).is_some() {}
            for client in &mut clients {
                client.heartbeat_until_settled(&mut group, now);
                epochs = check_invariants(&group, &topics(partitions), epochs)?;
            }
        }
        if clients.is_empty() {
            return Ok(());
        }

        prop_assert_eq!(group.state(), ModernState::Stable);
        prop_assert_eq!(group.members().count(), clients.len());
        let mut owned: Vec<Tp> =
            clients.iter().flat_map(|client| client.owned.iter().copied()).collect();
        owned.retain(|tp| tp.topic == 0);
        owned.sort();
        let all: Vec<Tp> = (0..partitions).map(|index| Tp { topic: 0, index }).collect();
        prop_assert_eq!(owned, all);
    }
}

/// 100,000 heartbeats of 100 members with 500 partitions. If a heartbeat took quadratic time, this
/// test would be slow enough to notice.
#[test]
fn a_large_group_is_cheap() {
    let topic = Topic { name: "t".into(), partitions: 500, id: None };
    let mut group = Modern::new(Rc::new(Config::default()), Rc::from([topic]));
    let mut clients: Vec<Client> =
        (0..100).map(|i| Client { id: format!("consumer-{i}"), ..Client::default() }).collect();
    let mut now = 0;
    for _ in 0..20 {
        now += 5 * SECOND;
        for client in &mut clients {
            let request = client.heartbeat(None);
            client.receive(group.handle(now, 1, request));
        }
    }
    assert_eq!(group.state(), ModernState::Stable);
    assert!(clients.iter().all(|client| client.owned.len() == 5));

    let mut beats = 0;
    for _ in 0..1_000 {
        now += 40 * MS;
        for client in &mut clients {
            let request = client.heartbeat(None);
            client.receive(group.handle(now, 1, request));
            if group.due().is_some() {
                beats += 1;
            }
        }
    }
    assert_eq!(beats, 100_000);
}
