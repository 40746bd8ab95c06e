//! Tests what the page says that the consistency levels guarantee: against Cassandra's rules,
//! against an enumeration of all possible quorums, and against what happens in the run.
//!
//! `run` takes the settings in link syntax, the actions with their times in ms, and the time at
//! which to stop. `op(&world, 1)` is the first operation. A `NodeSet` is a bit mask of nodes.

use super::quorum_cases::{op, outcome, run};
use crate::picture::{open, words};
use explainer::{Drawing, Parts, Readouts, Subjects, View};
use quorum::{NodeSet, OpKind, Outcome, World, members};
use sim::MS;
use sim::random::stream;

fn text_of(world: &World, key: &str) -> String {
    world.readouts().into_iter().find(|readout| readout.key == key).expect(key).text
}

/// The counts follow `ConsistencyLevel.blockFor` in Cassandra's source, and the refusals
/// `ReplicaPlans.assureSufficientLiveReplicas`.
#[test]
fn three_replicas_in_each_centre_wait_and_refuse_as_in_cassandra() {
    // For two and for three centres: the answers that are needed, and whether they can be had with
    // one centre down.
    for (level, by_centres) in [
        ("one", [(1, true), (1, true)]),
        ("local-one", [(1, true), (1, true)]),
        ("two", [(2, true), (2, true)]),
        ("three", [(3, true), (3, true)]),
        ("local-quorum", [(2, true), (2, true)]),
        ("quorum", [(4, false), (5, true)]),
        ("each-quorum", [(4, false), (6, false)]),
        ("all", [(6, false), (9, false)]),
    ] {
        for (centres, (needed, survives)) in (2..).zip(by_centres) {
            let settings =
                format!("dcs={centres}&rf=3&wl={level}&rl={level}&ask=some&timeout=500&suspect=50");
            let actions = [
                (0, "write(1,x)"),
                (200, "read(1,x)"),
                (400, "crash-centre(2)"),
                (500, "write(1,x)"),
                (700, "read(1,x)"),
            ];
            let world = run(&settings, &actions, 1_300);
            assert_eq!(
                (op(&world, 1).needed, op(&world, 2).asked.count_ones()),
                (needed, needed.into()),
                "{settings}"
            );
            let expected = if survives { Outcome::Ok } else { Outcome::Unavailable };
            assert_eq!([outcome(&world, 3), outcome(&world, 4)], [expected; 2], "{settings}");
            assert_eq!(
                text_of(&world, "centre-lost") == "writes and reads",
                survives,
                "{settings}"
            );
        }
    }
}

/// Every set of nodes whose answers complete an operation through a coordinator in this data
/// centre.
fn sufficient_sets(world: &World, kind: OpKind, dc: usize) -> Vec<NodeSet> {
    let all = (1 << world.nodes.len()) - 1;
    let usable = if world.has_stand_ins() { all } else { quorum::set_of(world.replicas(0)) };
    let is_enough = |set: &NodeSet| {
        world.always_succeeds(kind)
            || world.level(kind).satisfied(
                &world.count_per_dc(*set),
                &world.replication_factors(world.level(kind), 0),
                dc,
            )
    };
    (0..=all).filter(|set| set & !usable == 0).filter(is_enough).collect()
}

#[test]
fn picture_words_and_readouts_agree_with_a_count_of_all_sets() {
    const LEVELS: [&str; 10] = [
        "count",
        "one",
        "local-one",
        "two",
        "three",
        "quorum",
        "local-quorum",
        "each-quorum",
        "all",
        "any",
    ];
    let mut random = stream(81, "promises");
    let mut sure = 0;
    let mut stale = 0;
    for _ in 0..400 {
        let mut pick = |from: u32, to: u32| from + random.below(to - from + 1);
        let nodes = pick(3, 9);
        let n = pick(1, 7);
        let centres = pick(1, 3);
        let rf = pick(0, 3);
        let w = pick(1, 4);
        let r = pick(1, 4);
        let wl = LEVELS[pick(0, 9) as usize];
        let rl = LEVELS[pick(0, 8) as usize];
        let extra = ["", "", "hints=on", "sloppy=on&suspect=50"][pick(0, 3) as usize];
        let settings = format!(
            "nodes={nodes}&n={n}&dcs={centres}&rf={rf}&w={w}&r={r}&wl={wl}&rl={rl}&delay=worst&\
             far=0&timeout=500&{extra}"
        );

        let via = format!("via(2,{})", [1, 3][pick(0, 1) as usize]);
        let world = run(&settings, &[(0, &via), (0, "write(1,x)"), (45, "read(2,x)")], 600);
        let write = op(&world, 1);
        let read = op(&world, 2);

        // The smallest overlap of any write quorum with any read quorum.
        let [writes, reads] =
            [write, read].map(|op| sufficient_sets(&world, op.kind, world.dc(op.coordinator)));
        let least = writes
            .iter()
            .flat_map(|write| reads.iter().map(move |read| (write & read).count_ones()))
            .min();

        let view =
            View { parts: Parts::named(World::PARTS, &["rule"]), ..View::sized(838.0, 460.0) };
        let picture = words(&world.scene(600 * MS, &view, &mut ()));
        let described = world.describe(600 * MS);
        let context = format!("{settings} {via}: {picture} | {described}");

        let is_refused = [write, read].iter().any(|op| op.outcome == Some(Outcome::Unavailable));
        assert_eq!(picture.contains("Too few replicas for"), is_refused, "{context}");
        assert_eq!(described.contains("too few replicas"), is_refused, "{context}");
        if is_refused {
            continue;
        }
        let Some(least) = least else { continue };

        // The sizes of the quorums.
        let overlap = world.overlap(0, world.dc(write.coordinator), world.dc(read.coordinator));
        assert!(picture.contains(&format!("{} W + {} R", overlap.w, overlap.r)), "{context}");
        let needed = u32::from(read.needed);
        assert_eq!(reads.iter().map(|set| set.count_ones()).min(), Some(needed), "{context}");
        assert!(
            members(write.counted & read.counted).count() >= overlap.shared().into(),
            "{context}"
        );
        if world.has_stand_ins() {
            assert!(
                u32::from(overlap.shared()) <= least && described.contains("stand-ins count"),
                "{context}"
            );
            continue;
        }

        // A fresh read is promised exactly if the quorums must overlap.
        assert_eq!(u32::from(overlap.shared()), least, "{context}");
        assert_eq!(picture.contains("R >"), least > 0, "{context}");
        assert!(
            least > 0 || (!picture.contains("so the read meets") && !described.contains("always")),
            "{context}"
        );
        let theory = world
            .readouts()
            .into_iter()
            .find(|readout| readout.key == "stale")
            .expect("a readout")
            .label;
        assert!(least > 0 || !theory.contains("there are none"), "{theory} {context}");
        assert!(least == 0 || (!world.is_stale(read) && !picture.contains("by luck")), "{context}");

        sure += u32::from(least > 0);
        stale += u32::from(world.is_stale(read));
    }

    // The random settings have covered both outcomes.
    assert!(sure > 100 && stale > 20, "{sure} and {stale}");
}

#[test]
fn local_quorums_in_two_centres_show_no_overlap() {
    let run = "wl=local-quorum&rl=local-quorum&dcs=2&delay=worst&do=0s:write(1,x);0.1s:write(1,x);\
               0.135s:read(2,x)";
    let mut player = open(&format!("nodes=7&{run}&t=0.175"));
    let view = View { parts: player.first_parts(), ..View::sized(838.0, 460.0) };
    let picture = words(&player.scene(&view));
    for phrase in
        ["2 W + 1 R = 3 N", "waits for 2 in centre 1", "waits for 1 in centre 2", "Ben misses $9"]
    {
        assert!(picture.contains(phrase), "{phrase}: {picture}");
    }
    let value = |key| {
        player
            .readouts()
            .iter()
            .find(|readout| readout.key == key)
            .and_then(|readout| readout.value)
    };
    assert_eq!(
        ["in-both", "in-both-here", "in-both-elsewhere"].map(value),
        [0.0, 1.0, 0.0].map(Some)
    );
    assert!(player.readouts().iter().all(|readout| !readout.label.contains("R = 2")));
}

#[test]
fn each_quorum_does_not_count_a_third_local_answer() {
    let world = run(
        "dcs=2&rf=3&wl=each-quorum&far=0",
        &[(0, "crash(2)"), (0, "crash(4)"), (1, "write(1,x)")],
        300,
    );
    assert_eq!(world.answers_text(op(&world, 1)), "a quorum in 1 of 2 centres");
    assert_eq!((outcome(&world, 1), op(&world, 1).counted.count_ones()), (Outcome::Timeout, 3));
}

#[test]
fn the_picture_explains_a_local_guarantee_a_move_and_a_failover() {
    let picture_after = |then: &str| {
        let settings =
            "dcs=2&rf=3&wl=local-quorum&rl=local-quorum&far=20&delay=worst&ask=some&timeout=200";
        let mut player = open(&format!(
            "{settings}&do=0:write(1,x);150ms:write(1,x);220ms:read(2,x){then}&t=900ms"
        ));
        let view = View { parts: player.first_parts(), ..View::sized(838.0, 460.0) };
        assert!(player.caveats().iter().any(|why| why.contains("6 nodes and not 5")));
        words(&player.scene(&view))
    };
    for (then, expected) in [
        ("", "$9 is promised only in centre 1"),
        (";500ms:via(2,1)", "2 W + 2 R > 3 centre 1"),
        (";500ms:crash-centre(2);600ms:read(2,x)", "Cassandra’s driver would fail"),
    ] {
        assert!(picture_after(then).contains(expected), "{}", picture_after(then));
    }
}

#[test]
fn the_theory_promises_nothing_after_a_lost_disk_or_with_a_wrong_clock() {
    for (action, is_safe) in [("crash(1)", true), ("wipe(1)", false), ("skew(2,50)", false)] {
        let readouts = run("", &[(0, action)], 1).readouts();
        assert_eq!(
            readouts.iter().any(|readout| readout.label.contains("in theory there are none")),
            is_safe,
            "{action}"
        );
    }
}
