//! Properties of the quorum simulation: it never panics, keeps its guarantees where theory promises
//! them, breaks them where theory allows it, and agrees with the model of bounded staleness.
//!
//! N is the number of replicas, and a write or a read waits for W or R of them. Settings are given
//! by their keys in a link.

use explainer::{
    Actions, Check, Drawing, Kind, Millis, Readouts, SettingRules, SettingsSchema, Simulation,
    Subjects, Verdict,
};
use histories::history::{self, History};
use histories::linear;
use histories::session::Guarantee;
use proptest::prelude::*;
use quorum::import::Data;
use quorum::model::pbs::{Config, Trials};
use quorum::promise::Promise;
use quorum::settings::{
    Action, ConflictResolution, MessageDelays, ReadLevel, ReadRepair, Setting, WriteLevel,
};
use quorum::{OpKind, Outcome, Settings, World};
use sim::{MS, SECOND, digest};
use std::rc::Rc;

fn settings_with(values: &[(&str, &str)]) -> Settings {
    let mut settings = Settings::new();
    for (key, value) in values {
        let i = Settings::SCHEMA
            .iter()
            .position(|spec| spec.key == *key)
            .unwrap_or_else(|| panic!("no knob {key}"));
        let value =
            Settings::SCHEMA[i].read(value).unwrap_or_else(|why| panic!("{key}={value}: {why:?}"));
        settings.set(i, value);
    }
    settings
}

fn run(settings: &[(&str, &str)], seed: u64, until: u64) -> World {
    let mut world = World::new(&settings_with(settings), seed, &Data::default());
    World::advance(&mut world, until);
    world
}

fn check(world: &World, key: &str) -> Verdict {
    let found: Option<Check> = World::checks(world).into_iter().find(|check| check.key == key);
    found.unwrap_or_else(|| panic!("no check {key}")).verdict
}

/// Any action, sensible or not.
fn action() -> impl Strategy<Value = Action> {
    let key = || prop_oneof![Just("x"), Just("y"), Just("k4"), Just("q")].prop_map(String::from);
    prop_oneof![
        6 => (0u32..5, key()).prop_map(|(client, key)| Action::Write(client, key)),
        6 => (0u32..5, key()).prop_map(|(client, key)| Action::Read(client, key)),
        2 => (0u32..8).prop_map(Action::Crash),
        2 => (0u32..8).prop_map(Action::Restart),
        1 => (0u32..8).prop_map(Action::Wipe),
        1 => (0u32..8, 0u32..20).prop_map(|(node, factor)| Action::Slow(node, factor)),
        1 => (0u32..8, 0u32..300).prop_map(|(node, ahead)| Action::Skew(node, ahead)),
        1 => "[0-9A-C]{0,3}".prop_map(Action::Cut),
        1 => (0u32..7, 0u32..7).prop_map(|(a, b)| Action::CutLink(a, b)),
        1 => Just(Action::Heal),
        2 => (0u32..7, 0u32..7).prop_map(|(a, b)| Action::Sync(a, b)),
        1 => (0u32..5, 0u32..7).prop_map(|(client, node)| Action::Via(client, node)),
        1 => (0u32..4).prop_map(Action::CrashCentre),
        1 => (0u32..4).prop_map(Action::RestartCentre),
    ]
}

/// Random settings, with so few operations that the test stays quick.
fn random_settings() -> impl Strategy<Value = Settings> {
    prop::collection::vec((0usize..Settings::SCHEMA.len(), any::<u16>()), 0..14).prop_map(|picks| {
        let mut settings = Settings::new();
        for (i, pick) in picks {
            let (min, max) = Settings::SCHEMA[i].range();
            let max = if matches!(Settings::SCHEMA[i].kind, Kind::Number { .. }) {
                max.min(min + 400)
            } else {
                max
            };
            settings.set(i, min + i64::from(pick) % (max - min + 1));
        }
        settings.load_duration = settings.load_duration.min(Millis(600));
        settings.load = settings.load.min(120);
        settings
    })
}

/// The same settings with this many replicas, and with quorums that are plain numbers and count no
/// stand-ins.
fn with_strict_quorums(settings: Settings, replicas: usize) -> Settings {
    Settings {
        replicas,
        replicas_per_dc: 0,
        sloppy_quorum: false,
        write_level: WriteLevel::Count,
        read_level: ReadLevel::Count,
        ..settings
    }
}

type Script = Vec<(u64, Action)>;

fn script(most: usize) -> impl Strategy<Value = Script> {
    prop::collection::vec((0u64..700 * MS, action()), 0..most).prop_map(|mut script| {
        script.sort_by_key(|(at, _)| *at);
        script
    })
}

/// The same with deletes and days among the actions.
fn script_with_deletes(most: usize) -> impl Strategy<Value = Script> {
    let delete = (0u32..3).prop_map(|client| Action::Delete(client, "x".into()));
    let further = prop::collection::vec(
        (0u64..700 * MS, prop_oneof![delete, (0u32..20).prop_map(Action::Wait)]),
        0..6,
    );
    (script(most), further).prop_map(|(mut script, further)| {
        script.extend(further);
        script.sort_by_key(|(at, _)| *at);
        script
    })
}

/// Runs a script's actions at their scheduled times, and checks that impossible ones change
/// nothing. Also pauses at each time in `stops`, which must not affect the result.
fn play(settings: &Settings, seed: u64, script: &Script, stops: &[u64]) -> World {
    let mut world = World::new(settings, seed, &Data::default());
    let mut stops = stops.iter().peekable();
    for (at, action) in script {
        while let Some(stop) = stops.next_if(|stop| *stop <= at) {
            World::advance(&mut world, *stop);
        }
        World::advance(&mut world, *at);
        let before = digest(&world);
        if let Err(why) = World::act(&mut world, *at, action) {
            assert!(!why.is_empty());
            assert_eq!(digest(&world), before, "{action:?} was refused and did something");
        }
    }
    for stop in stops {
        World::advance(&mut world, *stop);
    }
    World::advance(&mut world, 3 * SECOND);
    world
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(600),
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_run_is_sound_and_does_not_depend_on_where_it_stopped(
        settings in random_settings(),
        script in script_with_deletes(14),
        seed in any::<u64>(),
        mut stops in prop::collection::vec(0u64..3_000_000, 0..6),
    ) {
        let settings = Settings { deletes: seed.is_multiple_of(2), ..settings };
        let once = play(&settings, seed, &script, &[]);
        stops.sort_unstable();
        let again = play(&settings, seed, &script, &stops);
        prop_assert_eq!(digest(&once), digest(&again));

        // The event log.
        prop_assert!(!World::events(&once).is_empty());
        prop_assert!(World::events(&once).is_sorted_by_key(|event| event.at));
        for event in World::events(&once) {
            prop_assert!(!event.head.is_empty() && !event.text.is_empty());
        }

        // The statistics.
        let stats = once.stats();
        let failures = stats.timeouts + stats.unavailable + stats.failed;
        prop_assert_eq!(stats.finished(), stats.ok_reads + stats.ok_writes + failures);
        prop_assert_eq!(stats.ok_reads, stats.read_latency.len() as u64);
        prop_assert!(stats.stale <= stats.ok_reads);
        // Every operation ends by its client's timeout at the latest.
        for op in &once.ops {
            let had_time = settings.timeout < Millis(600) && op.invoked + 2_100 * MS <= 3 * SECOND;
            prop_assert!(op.completed.is_some() || !had_time, "{:?}", op);
            // A read counts only answers from nodes that it asked.
            prop_assert!(op.counted & !op.asked == 0 || op.kind == OpKind::Write);
        }

        // Everything that the page asks for has an answer, and every button works.
        for subject in World::followable(&once) {
            prop_assert!(World::name(&once, subject).is_some());
            prop_assert!(World::state(&once, subject).is_some(), "{:?}", subject);
        }
        prop_assert!(!World::describe(&once, SECOND).is_empty());
        let _ = (World::readouts(&once), World::settled(&once), World::still_until(&once, SECOND));
        for button in World::action_buttons(&once) {
            let result = World::act(&mut once.clone(), 3 * SECOND, &button.act);
            prop_assert!(result.is_ok(), "{:?}", button.act);
        }
    }

    /// With R + W > N, strict quorums and no lost disk, every read reaches a replica that has each
    /// acknowledged write. That holds with any partitions, crashes and slow nodes.
    #[test]
    fn overlapping_quorums_see_every_acknowledged_write(
        settings in random_settings(),
        mut script in script(20),
        seed in any::<u64>(),
        n in 1usize..8,
        w in 1usize..8,
        r in 1usize..8,
    ) {
        let mut settings = with_strict_quorums(settings, n);
        settings.load = settings.load.max(60);
        let n = settings.replication_factor();
        let w = w.min(n);
        settings.write_quorum = w;
        settings.read_quorum = r.clamp(n - w + 1, n);
        script.retain(|(_, action)| !matches!(action, Action::Wipe(_)));
        let world = play(&settings, seed, &script, &[]);
        prop_assert_eq!(world.promise(), Promise::Everywhere);
        prop_assert_eq!(check(&world, "overlap"), Verdict::Holds);
        // With overlapping quorums and correct clocks, no read is stale and no write is lost.
        let skewed = !settings.clock_skew.is_zero()
            || script.iter().any(|(_, action)| matches!(action, Action::Skew(..)));
        if settings.conflict_resolution == ConflictResolution::LastWriteWins && !skewed {
            prop_assert_eq!(world.stats().stale, 0);
            let guarantees =
                ["durable", "strong", "bounded-staleness", "read-your-writes", "consistent-prefix"];
            for key in guarantees {
                prop_assert_eq!(check(&world, key), Verdict::Holds, "{}", key);
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(400),
        ..ProptestConfig::default()
    })]

    /// With majorities for reads and writes, correct clocks, last write wins and blocking read
    /// repair, the store behaves like a single copy. That holds whatever fails, as long as no disk
    /// is lost.
    #[test]
    fn majorities_and_blocking_repair_are_linearizable(
        settings in random_settings(),
        mut script in script(20),
        seed in any::<u64>(),
        n in 1usize..8,
        w in 1usize..8,
        r in 1usize..8,
    ) {
        let mut settings = with_strict_quorums(settings, n);
        settings.load = settings.load.max(40);
        settings.conflict_resolution = ConflictResolution::LastWriteWins;
        settings.clock_skew = Millis(0);
        settings.read_repair = ReadRepair::Blocking;
        settings.keys = settings.keys.min(3);
        let majority = settings.replication_factor() / 2 + 1;
        settings.write_quorum = w.max(majority);
        settings.read_quorum = r.max(majority);
        script.retain(|(_, action)| !matches!(action, Action::Wipe(_) | Action::Skew(..)));
        let world = play(&settings, seed, &script, &[]);
        for check in World::checks(&world) {
            prop_assert_eq!(check.verdict, Verdict::Holds, "{}", check.key);
        }
    }
}

/// The operations of a run as a history, for a checker that knows nothing of the store.
fn history(world: &World) -> History {
    let mut history = History::default();
    for op in &world.ops {
        let answer = op.versions.first().map_or(0, |version| version.value);
        let (kind, outcome) = match (op.kind, op.outcome) {
            (OpKind::Write, Some(Outcome::Ok)) => {
                (history::Kind::Write(op.value), history::Outcome::Ok)
            }
            (OpKind::Write, Some(Outcome::Unavailable | Outcome::Failed)) => {
                (history::Kind::Write(op.value), history::Outcome::Fail)
            }
            (OpKind::Write, _) => (history::Kind::Write(op.value), history::Outcome::Info),
            (OpKind::Read, Some(Outcome::Ok)) => {
                (history::Kind::Read(Some(answer)), history::Outcome::Ok)
            }
            (OpKind::Read, _) => (history::Kind::Read(None), history::Outcome::Fail),
        };
        let id = op.id;
        let client = u32::from(op.client);
        let key = u32::from(op.key);
        let invoked = op.invoked;
        let completed = op.completed;
        history.ops.push(history::Op { id, client, key, kind, invoked, completed, outcome });
    }
    history
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: testkit::tier::count(400),
        ..ProptestConfig::default()
    })]

    /// The check during the run and the search through the whole history have the same verdict on
    /// linearizability.
    #[test]
    fn the_check_during_a_run_agrees_with_the_search_afterwards(
        settings in random_settings(),
        script in script(24),
        seed in any::<u64>(),
        quorums in (1usize..4, 1usize..4),
    ) {
        let mut settings = settings;
        if settings.conflict_resolution == ConflictResolution::VectorClocks {
            settings.conflict_resolution = ConflictResolution::LamportClocks;
        }
        settings.load = 20 + settings.load.min(40);
        settings.load_duration = Millis(500);
        // These delays have heavy tails, which lead to many violations.
        use MessageDelays::{LinkedInDisk, Plain, Yammer};
        settings.delays = [LinkedInDisk, Yammer, LinkedInDisk, Plain][seed as usize % 4];
        settings.clients = settings.clients.min(4);
        settings.keys = settings.keys.min(3);
        (settings.write_quorum, settings.read_quorum) = quorums;
        let world = play(&settings, seed, &script, &[]);
        let finished = world.ops.iter().filter(|op| op.completed.is_some()).count() as u64;
        prop_assume!(finished == world.stats().finished());
        let found = linear::check(&Rc::new(history(&world)), 200_000);
        let during_run = check(&world, "linearizable");
        let holds = during_run == Verdict::Holds;
        match found {
            linear::Verdict::Linearizable => prop_assert!(holds, "{:?}", during_run),
            linear::Verdict::Broken(violation) => prop_assert!(!holds, "{}", violation.words),
            linear::Verdict::If(held) => {
                prop_assert!(false, "these registers begin empty, and not with {held:?}");
            }
            linear::Verdict::Undecided(_) => {}
        }
    }
}

/// It is not enough that the replicas of reads and writes overlap: while a write is on its way, one
/// reader may find the new value, and a later reader the old one.
#[test]
fn overlap_is_not_linearizability_and_blocking_repair_is_what_is_missing() {
    let load = [
        ("load", "60"),
        ("clients", "4"),
        ("span", "5000"),
        ("reads", "80"),
        ("delay", "lnkd-disk"),
    ];
    let mut broken = 0;
    for seed in 0..10 {
        let plain = run(&load, seed, 6 * SECOND);
        assert_eq!(check(&plain, "overlap"), Verdict::Holds);
        assert_eq!(plain.stats().stale, 0);
        broken += u32::from(check(&plain, "linearizable") != Verdict::Holds);
        let mut repaired = load.to_vec();
        repaired.push(("repair", "blocking"));
        assert_eq!(check(&run(&repaired, seed, 6 * SECOND), "linearizable"), Verdict::Holds);
    }
    assert!(broken >= 4, "{broken} of 10");
}

#[test]
fn after_writes_at_all_the_replicas_are_equal() {
    for seed in 0..40 {
        for resolve in ["lww", "lamport", "vector"] {
            let settings = [
                ("wl", "all"),
                ("load", "60"),
                ("keys", "4"),
                ("clients", "3"),
                ("resolve", resolve),
            ];
            let world = run(&settings, seed, 3 * SECOND);
            assert!(world.stats().ok_writes > 40 && world.stats().timeouts == 0);
            for key in 0..4u8 {
                let held: Vec<_> = world
                    .replicas(key)
                    .iter()
                    .map(|node| world.nodes[usize::from(*node)].store[usize::from(key)].clone())
                    .collect();
                assert!(
                    held.iter().all(|versions| *versions == held[0] && !versions.is_empty()),
                    "{seed} {resolve}"
                );
            }
        }
    }
}

#[test]
fn quorums_of_one_give_stale_reads() {
    let world = run(
        &[("w", "1"), ("r", "1"), ("load", "80"), ("clients", "4"), ("span", "20000")],
        1,
        22 * SECOND,
    );
    assert!(world.stats().stale > 10, "{}", world.stats().stale);
    for key in ["overlap", "strong", "linearizable", "monotonic-reads", "read-your-writes"] {
        assert_ne!(check(&world, key), Verdict::Holds, "{key}");
    }
    // The check “strong” counts as many stale reads as the statistics of the run do.
    assert_eq!(u64::from(world.checker().sessions.broken(Guarantee::Strong)), world.stats().stale);
    assert_eq!(world.promise(), Promise::Nowhere);
}

/// Runs one write and, some time later, one read. This is repeated many times. The share of stale
/// reads must be the one that the model of bounded staleness predicts for the same delays and
/// quorums.
#[test]
fn staleness_is_as_the_model_says() {
    for (delay, r, w, t) in [
        ("plain", 1u8, 1u8, 0u64),
        ("plain", 1, 1, 4),
        ("plain", 1, 2, 0),
        ("plain", 2, 1, 2),
        ("lnkd-disk", 1, 1, 0),
        ("lnkd-disk", 1, 1, 10),
    ] {
        let rs = r.to_string();
        let ws = w.to_string();
        let settings = settings_with(&[
            ("delay", delay),
            ("r", &rs),
            ("w", &ws),
            ("clients", "2"),
            ("timeout", "2000"),
        ]);

        let runs = 3_000u64;
        let mut stale = 0;
        for seed in 0..runs {
            let mut world = World::new(&settings, seed, &Data::default());
            World::act(&mut world, 0, &Action::Write(1, "x".into())).expect("a client");
            // In the model, time 0 is the moment when the coordinator has enough acknowledgements.
            // The client learns of it one message later.
            let mut at = 0;
            while world.write_records.get(0).is_some_and(|written| written.acked.is_none()) {
                at = World::still_until(&world, at).max(at + 50);
                World::advance(&mut world, at);
            }

            let acked =
                world.write_records.get(0).and_then(|written| written.acked).expect("acknowledged");
            let begin = (acked + t * MS).max(at);
            World::advance(&mut world, begin);
            World::act(&mut world, begin, &Action::Read(2, "x".into())).expect("a client");
            World::advance(&mut world, begin + 20 * SECOND);
            assert_eq!(world.stats().ok_reads, 1);
            stale += world.stats().stale;
        }

        // In the simulation, the read reaches its coordinator two messages later than in the model:
        // one message goes from the first coordinator to the client, and one from the client to the
        // second coordinator. The 25 µs are half a step of the loop above.
        let later = (t * MS + 2 * MS + 25) as f64 / MS as f64;
        let legs = settings.legs(&Data::default());
        let mut trials = Trials::new(Config { n: 3, legs, far: 0.0 }, 200_000, 5);
        trials.step(200_000);
        let expected = 1.0 - trials.consistent(r, w, later);
        let found = stale as f64 / runs as f64;

        // Four standard errors of the simulated share, plus a little for the model's own error.
        let slack = 4.0 * f64::sqrt(expected.max(0.002) * (1.0 - expected) / runs as f64) + 0.004;
        assert!(
            (found - expected).abs() < slack,
            "{delay} R={r} W={w} t={t}: {found} in the world, {expected} by the model"
        );
    }
}

/// The latencies of the simulation are those of the model plus 1 ms each way between client and
/// coordinator.
#[test]
fn latencies_are_as_the_model_says() {
    for (delay, r, w) in [("plain", 2u8, 3u8), ("lnkd-disk", 1, 2), ("lnkd-ssd", 3, 1)] {
        let rs = r.to_string();
        let ws = w.to_string();
        let settings = [
            ("delay", delay),
            ("r", &*rs),
            ("w", &*ws),
            ("timeout", "2000"),
            ("load", "200"),
            ("span", "60000"),
        ];
        let world = run(&settings, 3, 70 * SECOND);
        let mut trials = Trials::new(
            Config { n: 3, legs: settings_with(&settings).legs(&Data::default()), far: 0.0 },
            100_000,
            5,
        );
        trials.step(100_000);
        let readouts = World::readouts(&world);
        for (key, expected) in [
            ("read-median", trials.read_latency(r, 0.5)),
            ("read-p99", trials.read_latency(r, 0.99)),
            ("write-median", trials.write_latency(w, 0.5)),
            ("write-p99", trials.write_latency(w, 0.99)),
        ] {
            let found = readouts
                .iter()
                .find(|readout| readout.key == key)
                .and_then(|readout| readout.value)
                .expect(key)
                - 2.0;
            // Only some hundred values are above the 99th percentile, so its error is larger than
            // that of the median.
            let slack = if key.ends_with("median") { 0.03 } else { 0.12 };
            assert!(
                (found / expected - 1.0).abs() < slack,
                "{delay} {key}: {found} in the world, {expected} by the model"
            );
        }
    }
}

/// Returns the result of `work`, and how many nanoseconds it took by the `date` command.
fn timed<T>(work: impl FnOnce() -> T) -> (T, u64) {
    let now = || {
        let output = std::process::Command::new("date").arg("+%s%N").output().expect("date");
        String::from_utf8_lossy(&output.stdout).trim().parse::<u64>().expect("a number")
    };
    let begun = now();
    let result = work();
    (result, now() - begun)
}

/// Measures the simulation of a hundred thousand operations. Run it with `--ignored --nocapture` in
/// release mode.
#[test]
#[ignore = "a measurement"]
fn how_long_a_minute_of_load_takes() {
    let settings = [("clients", "8"), ("load", "200"), ("span", "60000"), ("keys", "4")];
    let (world, nanos) = timed(|| run(&settings, 1, 62 * SECOND));
    println!("{} operations in {} ms", world.stats().finished(), nanos / 1_000_000);

    let ((), nanos) = timed(|| {
        for _ in 0..1_000 {
            std::hint::black_box(world.clone());
        }
    });
    println!("a clone costs {} ns", nanos / 1_000);

    let (_, nanos) = timed(|| digest(&world));
    println!("the digest takes {} µs", nanos / 1_000);

    let (readouts, nanos) = timed(|| World::readouts(&world));
    println!("{} readouts take {} µs", readouts.len(), nanos / 1_000);
    for readout in readouts {
        println!("{} {}", readout.key, readout.text);
    }
}

#[test]
fn settings_that_limit_each_other_say_so() {
    let open = |query: &str| {
        let (link, _) = link::parse(&format!("#/quorum?{query}"));
        (quorum::ENTRY.open)(&link)
    };
    let (_, complaints) = open("n=99");
    let why = &complaints.first().expect("99 is too many").why;
    assert!(
        why.contains("from 1 to 7") && why.contains("only 5 nodes") && why.contains("5 replicas"),
        "{why}"
    );
    assert!(open("n=7").0.caveats().iter().any(|why| why.contains("only 5 nodes")));
    assert!(open("n=3&w=5").0.caveats().iter().any(|why| why.contains("so 3 is used.")));
    assert!(open("").0.caveats().is_empty());
    // Writes time out in exactly those cases where the page warns that the timeout is too short.
    let cases = [
        (&[("delay", "wan")][..], true),
        (&[("delay", "wan"), ("timeout", "1000")], false),
        (&[("dcs", "2"), ("far", "80"), ("w", "3")], true),
        (&[("dcs", "2"), ("far", "20"), ("w", "3")], false),
    ];
    for (settings, fails) in cases {
        let is_warned = settings_with(settings)
            .caveats()
            .iter()
            .any(|(setting, _)| *setting == Setting::Timeout);
        let mut world = run(settings, 7, MS);
        World::act(&mut world, MS, &Action::Write(1, "x".into())).expect("a write");
        World::advance(&mut world, 2 * SECOND);
        let outcome = world.ops.iter().next().and_then(|op| op.outcome);
        assert_eq!(
            (is_warned, outcome == Some(Outcome::Timeout)),
            (fails, fails),
            "{settings:?}: {outcome:?}"
        );
    }
}
