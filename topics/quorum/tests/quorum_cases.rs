//! One short run for each mechanism of the store in the quorum explainer, such as hints and read
//! repair.
//!
//! By default, there are five nodes (1 to 5, called A to E), of which A, B and C hold key x, and W
//! = R = 2. `write(1,x)` is a write by client 1. The values are prices: the first write stores $8,
//! the second $9, and so on. `suspect` is the time in ms after which a silent node is considered
//! dead.

use explainer::{Actions, Readouts, SettingsSchema, Simulation, Verdict};
use link::call;
use quorum::import::Data;
use quorum::promise::Promise;
use quorum::settings::Action;
use quorum::{MessageKind, Op, Outcome, Phase, Settings, World};
use sim::MS;

/// Runs `actions` at their times in ms, then continues to `until` ms. `query` has the settings in
/// link syntax.
pub fn run(query: &str, actions: &[(u64, &str)], until: u64) -> World {
    let mut settings = Settings::new();
    for part in query.split('&').filter(|part| !part.is_empty()) {
        let (key, value) = part.split_once('=').expect("key=value");
        let i = Settings::SCHEMA
            .iter()
            .position(|spec| spec.key == key)
            .unwrap_or_else(|| panic!("no knob {key}"));
        settings.set(
            i,
            Settings::SCHEMA[i].read(value).unwrap_or_else(|why| panic!("{part}: {why:?}")),
        );
    }
    let mut world = World::new(&settings, 7, &Data::default());
    for (at, text) in actions {
        World::advance(&mut world, at * MS);
        let action: Action = call::read(text).expect("an action");
        World::act(&mut world, at * MS, &action).unwrap_or_else(|why| panic!("{text}: {why}"));
    }
    World::advance(&mut world, until * MS);
    world
}

/// The operation with this number, counting from 1.
pub fn op(world: &World, number: u32) -> &Op {
    world.op(number - 1).expect("an operation")
}

pub fn outcome(world: &World, number: u32) -> Outcome {
    op(world, number).outcome.expect("over")
}

/// The value that a successful operation wrote or read.
pub fn answer(world: &World, number: u32) -> String {
    assert_eq!(outcome(world, number), Outcome::Ok);
    world.naming.versions(&op(world, number).versions)
}

/// The versions of key x on each node's disk.
pub fn disks(world: &World) -> Vec<String> {
    world.nodes.iter().map(|node| world.naming.versions(&node.store[0])).collect()
}

pub fn hints(world: &World) -> usize {
    world.nodes.iter().map(|node| node.hints.len()).sum()
}

/// Whether the check `key` has failed.
pub fn broken(world: &World, key: &str) -> bool {
    let check = World::checks(world).into_iter().find(|check| check.key == key).expect("a check");
    check.verdict != Verdict::Holds
}

/// How many messages of a kind an operation has caused.
fn sent(world: &World, number: u32, kind: MessageKind) -> usize {
    op(world, number).messages.iter().filter(|message| message.kind == kind).count()
}

#[test]
fn a_write_goes_to_all_and_waits_for_w() {
    let world = run("", &[(10, "write(1,x)"), (200, "read(2,x)")], 400);
    assert_eq!(answer(&world, 1), "$8");
    assert_eq!(answer(&world, 2), "$8");
    assert_eq!(disks(&world), ["$8", "$8", "$8", "nothing", "nothing"]);
    let write = op(&world, 1);
    assert_eq!((write.needed, write.counted.count_ones(), write.replies.len()), (2, 2, 3));
    assert_eq!(sent(&world, 1, MessageKind::Write), 3);
    let took = write.latency().expect("over");
    assert!((4 * MS..=42 * MS).contains(&took), "{took}");
    // A write to three replicas takes three messages and three acknowledgements. But the
    // coordinator is one of the replicas, and its own request and acknowledgement bypass the
    // network. That leaves 2 × 1,088 + 2 × 64 bytes.
    let before = run("", &[(10, "write(1,x)")], 200);
    assert_eq!((before.stats().messages, before.stats().bytes), (4, 2 * 1_088 + 2 * 64));
}

#[test]
fn a_write_that_timed_out_may_still_have_happened() {
    let world = run("w=3&r=1", &[(0, "crash(3)"), (10, "write(1,x)"), (200, "read(1,x)")], 400);
    assert_eq!(outcome(&world, 1), Outcome::Timeout);
    assert_eq!(answer(&world, 2), "$8");
    assert_eq!(disks(&world)[..3], ["$8", "$8", "nothing"]);
}

#[test]
fn a_hint_is_handed_over_and_dies_with_its_holder() {
    let actions = [(0, "crash(3)"), (10, "write(1,x)"), (150, "restart(3)")];
    let without = run("", &actions, 600);
    assert_eq!(disks(&without)[2], "nothing");

    let with = run("hints=on", &actions, 600);
    assert_eq!(disks(&with)[2], "$8");
    assert_eq!((hints(&with), with.stats().replays), (0, 1));

    let before = run("hints=on", &actions[..2], 120);
    assert_eq!(hints(&before), 1);
    // Node C stays down, so the hint for it can never be delivered. The run ends without waiting
    // for the delivery.
    assert!(World::settled(&before) < 300 * MS);

    let wiped = run(
        "hints=on",
        &[(0, "crash(3)"), (10, "write(1,x)"), (120, "wipe(1)"), (150, "restart(3)")],
        600,
    );
    assert_eq!(disks(&wiped)[2], "nothing");
    assert!(!broken(&wiped, "durable"));
}

#[test]
fn with_failure_detection_a_write_without_enough_nodes_fails_at_once() {
    let actions = [(0, "crash(2)"), (0, "crash(3)"), (100, "write(1,x)")];
    let world = run("suspect=30", &actions, 300);
    assert_eq!(outcome(&world, 1), Outcome::Unavailable);
    assert!(op(&world, 1).latency().expect("over") == 2 * MS);
    assert_eq!(disks(&world)[0], "nothing");
    assert_eq!(outcome(&run("", &actions, 300), 1), Outcome::Timeout);

    // With a sloppy quorum, other nodes take the write as hints.
    let sloppy = run("suspect=30&sloppy=on", &actions, 300);
    assert_eq!(outcome(&sloppy, 1), Outcome::Ok);
    assert_eq!(disks(&sloppy), ["$8", "nothing", "nothing", "nothing", "nothing"]);
    assert_eq!(hints(&sloppy), 2);

    let back =
        run("suspect=30&sloppy=on", &[actions.as_slice(), &[(400, "restart(2)")]].concat(), 800);
    assert_eq!((disks(&back)[1].as_str(), hints(&back)), ("$8", 1));
}

#[test]
fn a_sloppy_quorum_is_not_a_quorum() {
    let actions = [(0, "cut(145)"), (100, "write(1,x)"), (300, "read(2,x)")];
    let strict = run("suspect=30", &actions, 600);
    assert_eq!(outcome(&strict, 1), Outcome::Unavailable);
    let sloppy = run("suspect=30&sloppy=on", &actions, 600);
    assert_eq!(outcome(&sloppy, 1), Outcome::Ok);
    assert_eq!(answer(&sloppy, 2), "nothing");
    assert!(broken(&sloppy, "overlap") && sloppy.stats().stale == 1);

    let healed =
        run("suspect=30&sloppy=on", &[actions.as_slice(), &[(700, "heal")]].concat(), 1_200);
    assert_eq!(disks(&healed), ["$8", "$8", "$8", "nothing", "nothing"]);
}

#[test]
fn any_is_satisfied_by_a_hint() {
    let actions = [
        (0, "crash(1)"),
        (0, "crash(2)"),
        (0, "crash(3)"),
        (100, "write(4,x)"),
        (300, "restart(1)"),
    ];
    let world = run("suspect=30&wl=any&hints=on&clients=4", &actions, 250);
    assert_eq!(outcome(&world, 1), Outcome::Ok);
    assert!(op(&world, 1).counted == 0 && hints(&world) == 3);
    let later = run("suspect=30&wl=any&hints=on&clients=4", &actions, 800);
    assert_eq!((disks(&later)[0].as_str(), hints(&later)), ("$8", 2));
}

/// Node C misses $8, because the link between C and the coordinator is cut. Later, C is the
/// coordinator of a read.
const MISSED: &[(u64, &str)] = &[
    (0, "cut-link(1,3)"),
    (10, "write(1,x)"),
    (200, "heal"),
    (210, "via(1,3)"),
    (220, "read(1,x)"),
];

#[test]
fn digests_that_differ_are_followed_by_the_versions() {
    let world = run("digest=on&ask=some&nodes=3", MISSED, 600);
    assert_eq!(answer(&world, 2), "$8");
    assert_eq!(sent(&world, 2, MessageKind::DigestRead), 1);
    // After the mismatch, both replicas are asked again.
    assert_eq!(sent(&world, 2, MessageKind::Read), 1 + 2);
    assert_eq!(disks(&world)[2], "nothing");

    let same = run("digest=on&ask=some&nodes=3", &[(10, "write(1,x)"), (220, "read(1,x)")], 600);
    assert_eq!(
        (sent(&same, 2, MessageKind::DigestRead), sent(&same, 2, MessageKind::Read)),
        (1, 1)
    );
    // One replica answers in full, and the other one with a digest of 16 bytes.
    let digest = op(&same, 2)
        .messages
        .iter()
        .find(|message| message.kind == MessageKind::Digest)
        .expect("a digest");
    assert_eq!(digest.bytes, 64 + 16);
}

#[test]
fn blocking_repair_comes_before_the_answer_and_background_repair_after() {
    let world = run("repair=blocking&ask=some&nodes=3", MISSED, 600);
    let read = op(&world, 2);
    let repair =
        read.messages.iter().find(|message| message.kind == MessageKind::Repair).expect("a repair");
    assert!(repair.arrives < read.decided.expect("decided"));
    assert_eq!((answer(&world, 2), disks(&world)[2].clone()), ("$8".into(), "$8".into()));

    let world = run("repair=background&ask=some&nodes=3", MISSED, 600);
    let read = op(&world, 2);
    let repair =
        read.messages.iter().find(|message| message.kind == MessageKind::Repair).expect("a repair");
    assert!(repair.sent >= read.decided.expect("decided"));
    assert_eq!(disks(&world)[2], "$8");

    let off = run("ask=some&nodes=3", MISSED, 600);
    assert_eq!((answer(&off, 2), disks(&off)[2].clone()), ("$8".into(), "nothing".into()));
    assert!(off.stats().repairs == 0);
}

#[test]
fn speculative_retry_avoids_waiting_for_a_slow_replica() {
    let actions = [(0, "slow(2,40)"), (10, "read(1,x)")];
    let waits = run("ask=some&timeout=2000", &actions, 3_000);
    let retries = run("ask=some&timeout=2000&spec=45", &actions, 3_000);
    let took = |world: &World| op(world, 1).latency().expect("over");
    assert!(took(&waits) > 80 * MS, "{}", took(&waits));
    assert!(took(&retries) < 90 * MS, "{}", took(&retries));

    // The retry has asked the third replica, too.
    assert_eq!(op(&retries, 1).asked, 0b111);
}

#[test]
fn clients_find_another_coordinator() {
    let world = run("", &[(0, "crash(1)"), (10, "write(1,x)")], 400);
    assert_eq!(
        (outcome(&world, 1), op(&world, 1).coordinator, op(&world, 1).tried.clone()),
        (Outcome::Ok, 1, vec![0])
    );
    // If the coordinator crashes after it has sent the write on, the client gets no answer, but the
    // replicas have $8.
    let world = run("r=1", &[(0, "write(1,x)"), (3, "crash(1)"), (200, "read(1,x)")], 500);
    assert_eq!(outcome(&world, 1), Outcome::Timeout);
    assert_eq!(op(&world, 1).phase, Phase::Done);
    assert_eq!((answer(&world, 2), op(&world, 2).coordinator), ("$8".into(), 1));

    let none = run(
        "nodes=3",
        &[(0, "crash(1)"), (0, "crash(2)"), (0, "crash(3)"), (10, "read(1,x)")],
        400,
    );
    assert_eq!(outcome(&none, 1), Outcome::Failed);
}

#[test]
fn a_clock_that_is_ahead_makes_later_writes_disappear() {
    let actions = [(10, "write(2,x)"), (100, "write(1,x)"), (200, "read(1,x)")];
    let right = run("", &actions, 400);
    assert_eq!((answer(&right, 3), broken(&right, "durable")), ("$9".into(), false));

    let skewed = run("skew=200", &actions, 400);
    assert_eq!((outcome(&skewed, 2), answer(&skewed, 3)), (Outcome::Ok, "$8".into()));
    assert!(
        broken(&skewed, "durable")
            && broken(&skewed, "linearizable")
            && !broken(&skewed, "overlap")
    );
    assert_eq!((skewed.checker().lost, skewed.stats().stale), (1, 1));
}

#[test]
fn concurrent_writes_are_both_kept_by_vector_clocks_and_merged_by_who_saw_them() {
    let actions = [
        (10, "write(1,x)"),
        (10, "write(2,x)"),
        (200, "read(1,x)"),
        (300, "write(1,x)"),
        (400, "read(2,x)"),
    ];
    let lww = run("", &actions, 600);
    assert_eq!((answer(&lww, 3), lww.checker().dropped), ("$9".into(), 1));

    let vector = run("resolve=vector", &actions, 600);
    assert_eq!((answer(&vector, 3), answer(&vector, 5)), ("$8 and $9".into(), "$10".into()));
    assert_eq!((vector.checker().dropped, vector.checker().lost), (0, 0));
    assert!(broken(&vector, "linearizable") && !broken(&lww, "linearizable"));
}

#[test]
fn lamport_clocks_order_what_is_known_and_nothing_else() {
    // The writes of client 1 have moved B's Lamport clock ahead of E's. Client 2 writes later
    // through E, which has heard nothing of them, and its write loses.
    let actions = [
        (0, "write(1,x)"),
        (100, "write(1,x)"),
        (200, "write(1,x)"),
        (300, "via(2,5)"),
        (310, "write(2,x)"),
        (450, "read(1,x)"),
    ];
    let blind = run("resolve=lamport&w=3", &actions, 700);
    assert_eq!(answer(&blind, 5), "$10");
    assert!(broken(&blind, "durable"));
    // If client 2 reads before it writes, its clock is ahead of client 1's writes, and its own
    // write wins.
    let mut informed = actions.to_vec();
    informed.insert(4, (305, "read(2,x)"));
    informed[5].0 = 400;
    informed[6].0 = 550;
    let world = run("resolve=lamport&w=3", &informed, 800);
    assert_eq!(answer(&world, 6), "$11");
}

#[test]
fn merkle_trees_find_what_differs() {
    let actions = [
        (0, "cut-link(1,3)"),
        (10, "write(1,x)"),
        (10, "write(1,y)"),
        (200, "heal"),
        (210, "sync(1,3)"),
    ];
    let world = run("keys=8&nodes=3", &actions, 500);
    assert_eq!((disks(&world)[2].as_str(), world.stats().streamed), ("$8", 2));
    let kinds: Vec<MessageKind> = world.background.iter().map(|message| message.kind).collect();
    assert_eq!(kinds.iter().filter(|kind| **kind == MessageKind::Merkle).count(), 1);

    // A second comparison finds nothing more.
    let again = run("keys=8&nodes=3", &[actions.as_slice(), &[(400, "sync(1,3)")]].concat(), 700);
    assert_eq!(again.stats().streamed, 2);

    // Periodic anti-entropy does the same without an action.
    let by_itself = run("keys=8&nodes=3&entropy=50", &actions[..4], 3_000);
    assert!(!by_itself.replicas_differ() && by_itself.nodes[2].store == by_itself.nodes[0].store);
}

#[test]
fn losing_a_disk_loses_a_write_only_if_it_had_the_only_copy() {
    let world =
        run("n=1&w=1&r=1", &[(10, "write(1,x)"), (100, "wipe(1)"), (200, "read(1,x)")], 400);
    assert_eq!(answer(&world, 2), "nothing");
    assert!(broken(&world, "durable") && broken(&world, "linearizable"));

    let two = run("", &[(10, "write(1,x)"), (100, "wipe(1)"), (200, "read(1,x)")], 400);
    assert!(answer(&two, 2) == "$8" && !broken(&two, "durable"));
}

#[test]
fn local_quorums_are_fast_and_available_but_not_consistent_across_centres() {
    let took = |level: &str| {
        let settings = format!("dcs=2&nodes=6&n=6&far=100&timeout=500&wl={level}");
        op(&run(&settings, &[(0, "write(1,x)")], 900), 1).latency().expect("over")
    };
    assert!(took("local-quorum") < 60 * MS);
    assert!(took("each-quorum") > 200 * MS && took("all") > 200 * MS);
    let world = run("dcs=2&nodes=6&n=4&wl=local-quorum&rl=local-quorum", &[], 10);
    assert_eq!(
        (world.setup.replicas_per_dc[0], world.promise()),
        ([2, 2, 0], Promise::SameDataCentre)
    );
    // During a partition, each data centre answers by itself: the store is available, but not
    // consistent.
    let actions = [(0, "cut(246)"), (10, "write(1,x)"), (200, "read(2,x)")];
    let local = run("dcs=2&nodes=6&n=6&wl=local-quorum&rl=local-quorum", &actions, 500);
    assert_eq!((outcome(&local, 1), answer(&local, 2)), (Outcome::Ok, "nothing".into()));
    assert_eq!(
        outcome(&run("dcs=2&nodes=6&n=6&wl=each-quorum", &actions, 500), 1),
        Outcome::Timeout
    );
}

#[test]
fn refusals_say_why() {
    let mut world = run("keys=4", &[(0, "crash(2)")], 10);
    for (text, why) in [
        ("write(3,x)", "there is no client 3: the clients are numbered 1 to 2"),
        ("read(1,k9)", "there is no key “k9”: the keys are x to k4"),
        ("crash(2)", "B cannot crash, because it is down already"),
        ("crash(0)", "there is no node 0: the nodes are numbered 1 to 5"),
        ("restart(1)", "node A is already running"),
        ("slow(1,0)", "the slowdown must be a factor from 1 to 100, not 0"),
        (
            "cut(12345)",
            "you cannot disconnect all nodes: list the nodes to disconnect from the rest, such as \
             AB for nodes A and B",
        ),
        ("cut()", "list the nodes to disconnect from the rest, such as AB for nodes A and B"),
        ("cut(1,2)", "“cut” needs 1 value in brackets, but has 2"),
        ("heal", "the network is not partitioned"),
        ("cut(9)", "there is no node 9: the nodes are numbered 1 to 5"),
        ("cut(x)", "list the nodes to disconnect from the rest, such as AB for nodes A and B"),
        ("sync(1,1)", "choose two different nodes to compare"),
        ("sync(1,2)", "B cannot compare its data, because it is down"),
        ("cut-link(4,4)", "both ends of the link are the same node; choose two different nodes"),
        ("via(1,1)", "Ann uses A already"),
    ] {
        let done =
            call::read::<Action>(text).and_then(|action| World::act(&mut world, 10 * MS, &action));
        assert_eq!(done, Err(why.to_string()), "{text}");
    }
}

#[test]
fn consistency_levels_that_no_replicas_can_satisfy_are_refused() {
    let world = run("n=2&rl=three", &[(0, "read(1,x)")], 100);
    assert_eq!((outcome(&world, 1), op(&world, 1).asked), (Outcome::Unavailable, 0));
    // Key x has a single replica, on node A. Node B is in the other data centre, where x has no
    // replica.
    let world = run("n=1&dcs=2&wl=local-quorum", &[(0, "write(2,x)"), (0, "write(1,x)")], 200);
    assert_eq!((outcome(&world, 1), outcome(&world, 2)), (Outcome::Unavailable, Outcome::Ok));
}

/// Digests show that replicas differ, but not which one is stale. So read repair gets the full
/// versions before it writes.
#[test]
fn a_repair_after_digests_updates_the_stale_replica() {
    let world = run(
        "digest=on&repair=background&w=1&r=1",
        &[
            (1, "cut(1)"),
            (5, "write(2,x)"),
            (100, "heal"),
            (101, "slow(2,3)"),
            (101, "slow(3,3)"),
            (110, "read(1,x)"),
        ],
        600,
    );
    assert_eq!(disks(&world)[..3], ["$8", "$8", "$8"]);
    let repairs: Vec<_> = op(&world, 2)
        .messages
        .iter()
        .filter(|message| message.kind == MessageKind::Repair)
        .collect();
    assert_eq!(repairs.len(), 1, "only A was behind");
}

/// A fallback node in a sloppy quorum only stores a hint. Read repair must not make it a fourth
/// replica.
#[test]
fn a_repair_makes_no_replica_of_a_stand_in() {
    for repair in ["background", "blocking"] {
        let settings = format!("sloppy=on&hints=on&suspect=50&repair={repair}");
        let world = run(&settings, &[(1, "write(1,x)"), (40, "crash(3)"), (100, "read(1,x)")], 400);
        assert_eq!(
            disks(&world).iter().filter(|held| *held == "$8").count(),
            3,
            "{repair}: {:?}",
            disks(&world)
        );
        assert_eq!(outcome(&world, 2), Outcome::Ok);
    }
}
