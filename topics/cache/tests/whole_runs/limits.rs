//! Tests that the simulator's own limits and thresholds change no result without a caveat.

use super::*;
use cache::settings::Setting;
use explainer::SettingRules;
use sim::SECOND;

fn caveat_about(query: &str, setting: Setting) -> Option<String> {
    let caveats = parse_query(query).0.simulator_limits();
    caveats.into_iter().find(|(about, _)| *about == setting).map(|(_, why)| why)
}

/// Asserts that two runs have the same readouts, each within this share of the larger value.
fn assert_readouts_agree(a: &World, b: &World, tolerance: f64, case: &str) {
    let keys = |world: &World| Vec::from_iter(world.readouts().iter().map(|readout| readout.key));
    assert_eq!(keys(a), keys(b), "{case}");
    assert!(!keys(a).is_empty(), "{case}");
    for (a, b) in a.readouts().iter().zip(b.readouts()) {
        let agree = match a.value.zip(b.value) {
            Some((a, b)) => (a - b).abs() <= tolerance * a.abs().max(b.abs()),
            None => a.value == b.value,
        };
        assert!(agree, "{case}: {} is {:?}, then {:?}", a.key, a.value, b.value);
    }
}

#[test]
fn every_readout_agrees_on_both_sides_of_a_threshold_of_runs() {
    let stale_for_ever = "write=around&capacity=24&span=300";
    for (shared, below, above, tolerance) in [
        // The run waits for a timer for less, and for more, than two seconds.
        (stale_for_ever, "bound=1990", "bound=2020", 0.02),
        // Ordinary requests are no longer logged.
        ("slots=100&span=400", "rate=500", "rate=501", 0.02),
        ("slots=100&span=100", "rate=5000", "rate=5001", 0.0),
        ("span=300", "keys=4000", "keys=4001", 0.0),
        // A client has more than 1,000 open requests.
        (
            "rate=0&clients=1&warm=0&flight=single&db=500&span=100&every=30",
            "burst=333",
            "burst=334",
            0.01,
        ),
    ] {
        let [a, b] = [below, above].map(|side| run(&format!("{shared}&{side}")));
        assert_readouts_agree(&a, &b, tolerance, above);
    }
}

#[test]
fn every_readout_agrees_on_both_sides_of_a_threshold_of_formulas() {
    for report in ["stale", "size", "loss", "writes"] {
        for (shared, below, above, tolerance) in [
            // Keys of nearly equal popularity begin to be computed as one.
            ("rate=20&ttl=60000", "keys=32", "keys=33", 0.07),
            // A write ends one life in 10,000, so the mean age of hits gets another formula.
            ("keys=100&skew=0&rate=1000&ratio=999999", "ttl=9995", "ttl=10005", 0.01),
            // The limits of runs do not apply.
            ("ttl=60000&keys=1000", "rate=5000", "rate=5001", 0.01),
            ("ttl=60000&rate=1000", "keys=4000", "keys=4001", 0.01),
            // The report stops calling itself rough.
            ("keys=2000&rate=100&ratio=1000", "entries=499", "entries=500", 0.01),
        ] {
            let steady = |side| run(&format!("steady=on&report={report}&{shared}&{side}"));
            let case = format!("{report}, {above}");
            assert_readouts_agree(&steady(below), &steady(above), tolerance, &case);
        }
    }
}

#[test]
fn the_steady_state_and_a_long_run_agree_in_every_readout_that_both_have() {
    let query = "write=around&keys=20&capacity=20&ttl=1000&rate=400&span=60000&db=1&slots=100";
    let simulated = run(query).readouts();
    let mut compared = Vec::new();
    for report in ["stale", "writes"] {
        for computed in run(&format!("{query}&steady=on&report={report}")).readouts() {
            let twin = simulated.iter().find(|readout| readout.key == computed.key);
            let Some((a, b)) = twin.and_then(|twin| twin.value.zip(computed.value)) else {
                continue;
            };
            assert!((a - b).abs() <= 0.1 * a.max(b), "{report}: {} is {a} and {b}", computed.key);
            compared.push(computed.key);
        }
    }
    assert!(["hits", "load", "stale-share"].iter().all(|key| compared.contains(key)));
}

#[test]
fn a_long_run_does_not_forget_its_slow_beginning() {
    let world = run("rate=5000&span=2600&writes=0&slots=1000&do=0:slowdb(10);200ms:slowdb(1)");
    assert!(world.answered_reads() > 12_000);
    assert_eq!([readout(&world, "p99"), readout(&world, "slowest")], [204.0, 204.0]);
}

#[test]
fn no_request_fails_because_many_are_open() {
    let world = run(
        "keys=1&writes=0&db=10000&span=10000&warm=0&slots=1000&queue=8000&wait=60000&rate=200&\
         clients=1&flight=single",
    );
    assert!(readout(&world, "requests") > 1_900.0);
    assert_eq!(readout(&world, "failed"), 0.0);
}

#[test]
fn a_latency_can_be_longer_than_an_hour_or_two() {
    let query = "rate=0&warm=0&db=120000&spread=exponential&slots=1000";
    let world = run_until(&format!("{query}&do=0:slowdb(10);0:burst(500,1)"), 30_000 * SECOND);
    let slowest = world.requests.iter().filter_map(Request::latency).max().expect("a read");
    assert!(slowest > Micros::from(u32::MAX));
    assert_eq!(readout(&world, "slowest"), slowest as f64 / 1_000.0);
}

#[test]
fn traffic_lasts_as_long_as_asked_or_a_caveat_says_when_it_ends() {
    let cases = [
        ("rate=0&every=100&burst=500&span=20000", Some("after 8")),
        ("rate=20&write=back&span=20000", None),
        ("rate=20&write=back&flush=1&span=20000", Some("after 10")),
        ("rate=5000&span=8000", None),
        ("rate=5000&span=60000", Some("after 8")),
    ];
    for (query, expected) in cases {
        let caveat = caveat_about(query, Setting::Duration);
        assert_eq!(caveat.is_some(), expected.is_some(), "{query}: {caveat:?}");
        if let Some((caveat, end)) = caveat.zip(expected) {
            assert!(caveat.contains("The simulator") && caveat.contains(end), "{caveat}");
        }
    }

    for (query, _) in testkit::tier::sample(cases) {
        let world = run(&format!("{query}&capacity=24&slots=100"));
        let last_request_at = world.requests.last().expect("a request").began;
        assert!(last_request_at > world.settings().workload_length() / 100 * 97, "{query}");
    }
}

#[test]
fn each_remaining_shortcut_is_named_as_the_simulators() {
    for (within, beyond, setting) in [
        ("keys=4000", "keys=4001", Setting::Keys),
        ("rate=5000", "rate=5001", Setting::Rate),
        ("write=back&flush=2&db=1000", "write=back&flush=1&db=1000", Setting::WriteBackDelay),
        (
            "rule=tinylfu&unit=bytes&capacity=4",
            "rule=tinylfu&unit=bytes&capacity=5",
            Setting::Capacity,
        ),
    ] {
        assert_eq!(caveat_about(within, setting), None);
        assert!(caveat_about(beyond, setting).expect(beyond).contains("he simulator"));
    }
}

#[test]
fn bursts_are_refused_once_the_simulator_has_no_room_for_them() {
    let mut world = run_until("rate=0&warm=0&flight=single", 0);
    for _ in 0..80 {
        world.act(0, &Action::Burst(500, 1)).expect("there is room");
    }
    let why = world.act(0, &Action::Burst(1, 1)).expect_err("40,000 are open");
    assert!(why.contains("the simulator"), "{why}");
}
