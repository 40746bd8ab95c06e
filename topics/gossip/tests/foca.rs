//! Compares the gossip explainer's SWIM simulation with distributions recorded from the crate
//! `foca`. A protocol period is one second. `SWIM_RUNS=2000` does more runs, with a tighter
//! tolerance.

use super::runs::{agrees, broken, run, value_of, vectors};
use cluster::DelayDistribution;
use explainer::{Actions, Millis, Seconds, SettingsSchema, Simulation};
use gossip::World;
use gossip::member::Detector;
use gossip::model::State;
use gossip::model::swim::incarnation;
use gossip::settings::{Action, Settings};
use serde_json::Value;
use sim::{MS, Micros, SECOND};
use std::collections::{BTreeMap, BTreeSet};
use testkit::Json;

/// `CONTACT_DEAD_EVERY` and `WARM_UP` are in protocol periods. The recordings omit both, so they
/// are chosen to make `foca` reproduce the recorded recovery time after a partition. Probe rounds
/// start in sync, so the warm-up also slightly shifts crash detection times.
const CONTACT_DEAD_EVERY: Seconds = Seconds(10);
const WARM_UP: [Micros; 4] = [4, 5, 6, 7];

/// The recorded tolerances hold for this many runs. More runs have to meet a narrower one.
const USUAL_RUNS: u64 = 200;

/// The part of each recorded tolerance that does not shrink with more runs.
const FIXED_TOLERANCE: f64 = 0.02;

/// The measurements of one run, by their keys in the recording. `None` if the event did not happen.
type Samples = Vec<(&'static str, Option<f64>)>;

fn periods(time: Option<Micros>) -> Option<f64> {
    time.map(|time| time as f64 / SECOND as f64)
}

/// What node `holder` believes about node `of`.
fn state(world: &World, holder: u16, of: u16) -> State {
    world.node(holder).expect("a node").state(of)
}

/// Runs until `is_over`, for at most `most` periods. Returns how long that took.
fn watch(
    world: &mut World,
    most: Micros,
    step: Micros,
    mut is_over: impl FnMut(&World) -> bool,
) -> Option<f64> {
    let began = world.now;
    for nth in 1..=most * SECOND / step {
        let elapsed = nth * step;
        world.advance(began + elapsed);
        if is_over(world) {
            return periods(Some(elapsed));
        }
    }
    None
}

/// Runs each scenario in `file` this many times. Every recorded value that has a tolerance must be
/// measured and match within that tolerance. Returns the number of these values.
fn compare(file: &str, runs: u64) -> usize {
    let runs = std::env::var("SWIM_RUNS").map_or(runs, |text| text.parse().expect("a number"));
    let mut wrong = Vec::new();
    let mut compared = 0;
    for (line, vector) in vectors(file).iter().enumerate() {
        let settings = Settings {
            nodes: vector.usize("members"),
            suspicion_time: Seconds(vector.f64("suspicion_periods") as u64),
            indirect_probes: vector.usize("indirect_probes"),
            retransmissions: vector.u64("times_each_news_is_sent"),
            reconnect_interval: if vector["new_identity_after_down"] == true {
                CONTACT_DEAD_EVERY
            } else {
                Seconds(0)
            },
            mean_delay: Millis(10),
            delay_distribution: DelayDistribution::Constant,
            ..Settings::new()
        };
        let mut samples: BTreeMap<&str, Vec<f64>> = BTreeMap::new();
        for seed in 0..runs {
            let mut world = World::build(&settings, seed);
            world.advance(WARM_UP[seed as usize % WARM_UP.len()] * SECOND);
            for (key, value) in trial(vector, world) {
                samples.entry(key).or_default().extend(value);
            }
        }

        // The standard error of the difference of two means shrinks with the number of runs.
        let recorded_runs = vector.f64("runs");
        let narrower = ((1.0 / runs as f64 + 1.0 / recorded_runs)
            / (1.0 / USUAL_RUNS as f64 + 1.0 / recorded_runs))
            .sqrt();
        for (key, recorded) in vector.entries() {
            let Some(tolerance) = recorded["tolerance"].as_f64() else { continue };
            compared += 1;
            let values = &samples[key.as_str()];
            let tolerance = (tolerance - FIXED_TOLERANCE) * narrower + FIXED_TOLERANCE;
            let mean = values.iter().sum::<f64>() / values.len() as f64;
            let wanted = recorded["mean"].as_f64().or(recorded["share"].as_f64()).expect("a mean");
            if values.is_empty() || (mean - wanted).abs() > tolerance {
                wrong.push(format!(
                    "{file} {line}, {key}: {mean:.3}, not {wanted} ± {tolerance:.3}"
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    compared
}

fn crash(mut world: World) -> Samples {
    world.act(world.now, &Action::Crash(1)).expect("a crash");
    watch(&mut world, 40, SECOND, |world| world.record.tracked.known_by_all.is_some());
    let tracked = &world.record.tracked;
    vec![
        ("first_suspected", periods(tracked.suspected)),
        ("declared_down", periods(tracked.declared)),
        ("known_by_all", periods(tracked.known_by_all)),
        (
            "from_declared_to_all",
            periods(tracked.known_by_all.zip(tracked.declared).map(|(all, one)| all - one)),
        ),
    ]
}

fn join(mut world: World) -> Samples {
    let new = world.count() as u16;
    world.act(world.now, &Action::Join).expect("a join");
    let knows_all =
        watch(&mut world, 1, 5 * MS, |world| (0..new).all(|of| state(world, new, of).is_listed()));
    watch(&mut world, 40, SECOND, |world| world.record.tracked.known_by_all.is_some());
    let tracked = &world.record.tracked;
    let first = tracked.curve.iter().find(|(_, knowing)| *knowing > 0).map(|(at, _)| *at);
    vec![
        ("known_by_first", periods(first)),
        ("known_by_all", periods(tracked.known_by_all)),
        ("newcomer_knows_all", knows_all),
    ]
}

/// Makes the member with id 0 slow or lossy, and counts suspicions and verdicts.
fn bad_member(vector: &Value, mut world: World) -> Samples {
    let fault = match vector["event"]["lossy_member"].as_f64() {
        Some(share) => Action::Lossy(1, (share * 100.0).round() as u32),
        None => Action::Jitter(1, (vector["event"].f64("slow_member") * 1_000.0) as u32),
    };
    world.act(world.now, &fault).expect("a fault");
    // A suspicion counts once for each member and incarnation.
    let mut suspicions = BTreeSet::new();
    let mut dead = BTreeSet::new();
    let mut refuted = 0;
    watch(&mut world, 50, 50 * MS, |world| {
        for (holder, node) in world.nodes() {
            let Detector::Swim(member) = &node.detector else { panic!("not SWIM") };
            for of in 0..world.count() as u16 {
                let number = incarnation(member.version(of));
                match member.state(of) {
                    State::Dead => {
                        // The bad member's own verdicts count only once a healthy member has heard
                        // them.
                        if holder != 0 {
                            dead.insert(of);
                        }
                        suspicions.insert((of, 0));
                    }
                    State::Suspect => _ = suspicions.insert((of, number)),
                    // A suspicion may come and go between two looks, but each refutation raises the
                    // incarnation.
                    _ if holder == of && number > 0 => {
                        suspicions.insert((of, number - 1));
                        if of == 0 {
                            refuted = number;
                        }
                    }
                    _ => {}
                }
            }
        }
        dead.contains(&0)
    });
    let of_it = suspicions.iter().filter(|(of, _)| *of == 0).count();
    vec![
        ("suspicions_of_it", Some(of_it as f64)),
        ("suspicions_of_healthy", Some((suspicions.len() - of_it) as f64)),
        ("refuted", Some(refuted.into())),
        ("it_is_declared_down", Some(dead.contains(&0).into())),
        ("a_healthy_one_is_declared_down", Some(dead.iter().any(|id| *id > 0).into())),
        ("after_periods", periods(world.record.tracked.declared)),
    ]
}

/// Partitions the cluster for a while, and measures the damage and the recovery.
fn cut(vector: &Value, mut world: World) -> Samples {
    let side = vector["event"].u16("cut_off");
    let count = world.count() as u16;
    let pairs = || (0..side).flat_map(|a| (side..count).flat_map(move |b| [(a, b), (b, a)]));
    let down = |world: &World| {
        pairs().filter(|(a, b)| state(world, *a, *b) == State::Dead).count() as f64
            / pairs().count() as f64
    };
    let is_whole = |world: &World| {
        (0..count * count).all(|pair| state(world, pair / count, pair % count).is_listed())
    };
    world.act(world.now, &Action::Cut(format!("1-{side}"))).expect("a cut");
    world.advance(world.now + vector["event"].u64("for_periods") * SECOND);
    let at_heal = down(&world);
    let healed_at = world.now;
    let end = healed_at + 60 * SECOND;
    world.act(world.now, &Action::Heal).expect("a repair");
    let mut last_broken = world.now;
    watch(&mut world, 60, 250 * MS, |world| {
        if !is_whole(world) {
            last_broken = world.now;
        }
        false
    });
    // The cluster was whole again one step after it was last seen broken.
    let after = (last_broken < end).then(|| last_broken + 250 * MS - healed_at);
    vec![
        ("pairs_down_at_heal", Some(at_heal)),
        ("pairs_down_60_periods_later", Some(down(&world))),
        ("whole_again", Some(after.is_some().into())),
        ("whole_again_after", periods(after)),
    ]
}

fn trial(vector: &Value, world: World) -> Samples {
    match &vector["event"] {
        event if event == "crash" => crash(world),
        event if event == "join" => join(world),
        event if event["cut_off"].is_number() => cut(vector, world),
        _ => bad_member(vector, world),
    }
}

#[test]
fn a_crash_is_found_as_by_foca() {
    agrees(
        "averages over runs in which a node crashes: the crate foca 2.0.0, within a tolerance for \
         chance, on the time until it is suspected, declared dead and known to be dead; large \
         clusters are left out",
        compare("swim/crash", USUAL_RUNS),
    );
}

#[test]
fn a_newcomer_becomes_known_as_in_foca() {
    agrees(
        "averages over runs in which a node joins: the crate foca 2.0.0, within a tolerance for \
         chance, on the time until it knows the others and they know it; large clusters are left \
         out",
        compare("swim/join", USUAL_RUNS),
    );
}

#[test]
fn a_bad_member_is_accused_as_in_foca() {
    agrees(
        "averages over runs with a slow or lossy node: the crate foca 2.0.0, within a tolerance \
         for chance, on suspicions, refutations and false verdicts; the times of rare verdicts \
         are left out",
        compare("swim/bad-member", USUAL_RUNS),
    );
}

#[test]
fn a_cut_does_the_harm_that_it_does_in_foca() {
    agrees(
        "averages over runs with a network partition: the crate foca 2.0.0, within a tolerance \
         for chance, on who is declared dead and whether and when the sides reunite; the \
         reconnect interval was not recorded, and is fitted",
        compare("swim/cut", USUAL_RUNS),
    );
}

#[test]
fn timers_and_refutations_are_those_of_foca() {
    let what = "averages over runs that test timers and refutations: the crate foca 2.0.0, within \
                a tolerance for chance, on the times of verdicts and joins, and on false \
                suspicions; large clusters are left out";
    agrees(what, compare("swim/timers-and-refutations", USUAL_RUNS));
}

#[test]
fn random_scenarios_give_the_recorded_means() {
    // In some settings a rare run has a cascade of false alarms, and a few of those would tip a
    // smaller sample.
    let compared = compare("random-scenarios", 1_000);
    agrees(
        "averages over runs with random settings and faults: the crate foca 2.0.0, within a \
         tolerance for chance, on detection times, false verdicts and partitions; large clusters \
         and the times of rare events are left out",
        compared,
    );
}

#[test]
fn every_method_follows_crashes_restarts_and_joins() {
    for method in ["swim", "counters", "monitor", "all-to-all"] {
        let link = format!(
            "gossip?nodes=8&method={method}&do=1s:crash(3);2s:crash(4);20s:restart(3);21s:wipe(4);\
             22s:join"
        );
        assert_eq!(broken(&link), [""; 0], "{method}");
        assert_eq!(
            (value_of(&format!("{link}&t=19"), "listed"), value_of(&link, "listed")),
            (6.0, 9.0),
            "{method}"
        );
    }
}

#[test]
fn halves_meet_again_only_if_they_contact_the_dead() {
    for method in ["swim", "counters"] {
        let listed = |rejoin| {
            value_of(
                &format!(
                    "gossip?nodes=8&deadline=40&method={method}&rejoin={rejoin}&do=0s:cut(123);\
                     20s:heal"
                ),
                "listed",
            )
        };
        assert_eq!((listed(0), listed(5)), (3.0, 8.0), "{method}");
    }
}

#[test]
fn a_false_alarm_has_no_detection_time() {
    let detection = |action: &str| {
        let readouts = run(&format!("gossip?nodes=8&method=counters&do=1s:{action}")).readouts();
        readouts
            .into_iter()
            .find(|readout| readout.key == "declared")
            .and_then(|readout| readout.value)
    };
    assert!(detection("crash(3)").is_some());
    assert_eq!(detection("cut(123)"), None);
}

#[test]
fn nodes_that_joined_later_are_contacted_too() {
    // All founders crash, so only F and G are left to find each other after the partition.
    let crashes = "10s:crash(1);10s:crash(2);10s:crash(3);10s:crash(4);10s:crash(5)";
    for method in ["swim", "counters"] {
        let link = format!(
            "gossip?nodes=5&method={method}&rejoin=1&deadline=40&do=0s:join;1s:join;{crashes};30s:\
             cut(6);50s:heal"
        );
        assert!(!broken(&link).contains(&"listed"), "{method}");
    }
}
