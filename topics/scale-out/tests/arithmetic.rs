//! Compares the results of the topic's sheet with plain arithmetic, and tests what failures do.

use super::runs::{broken, run, value_of};
use explainer::{Readouts, SettingsSchema, Simulation};
use proptest::prelude::*;
use scale_out::stages::STAGES;
use scale_out::{Settings, World};

#[test]
fn parts_come_in_the_usual_order_at_their_limits() {
    // One user's requests a second at the peak, and the share of a web server that they need with
    // their slow jobs.
    let requests = 100.0 * 3.0 / 86_400.0;
    let web = requests / 100.0 + requests * 0.01 / 4.0;
    // For each stage, the users at which it is needed: a limit divided by one user's share of it.
    let expected = [
        // One machine for web server and database, at 20 reads a request and 5,000 a second.
        1.0 / (web + requests * 20.0 / 5e3),
        // One web server.
        1.0 / web,
        // The reads of one database, and of a primary with five replicas.
        5e3 / (requests * 20.0),
        6.0 * 5e3 / (requests * 20.0),
        // A link of 1 Gbit/s, at 50 kB a request.
        1e9 / (requests * 50e3 * 8.0),
        // 40 servers, of which one restarts each day.
        40.0 / web,
        // 10 machines for jobs that are idle at average traffic.
        10.0 / (requests * 0.01 / 4.0 * 2.0 / 3.0),
        // A million distant users, who are 30% of all.
        1e6 / 0.3,
        // The writes of one database, and of one for each of four features.
        2e3 / (requests * 0.1),
        4.0 * 2e3 / (requests * 0.1),
    ];
    assert!(expected.is_sorted());
    let world = World::new(&Settings::new(), 0, &());
    for (stage, users) in STAGES.iter().zip(expected) {
        assert!((stage.threshold(&world.estimate) / users - 1.0).abs() < 1e-9, "{}", stage.key);
        let has = |users: f64| {
            World::new(&Settings { users: users as u32, ..Settings::new() }, 0, &())
                .system
                .has(stage.adds)
        };
        assert!(!has(users) && has(users + 2.0), "{}", stage.key);
    }
}

#[test]
fn other_assumptions_give_another_order() {
    let world = World::new(
        &Settings { files_per_request_kb: 10_000, users: 10_000, ..Settings::new() },
        0,
        &(),
    );
    let built = STAGES.iter().filter(|stage| world.system.has(stage.adds));
    let keys: Vec<_> = built.map(|stage| stage.key).collect();
    assert_eq!(keys, ["cdn"]);
}

#[test]
fn a_failure_hurts_until_its_part_is_built() {
    for (failure, part) in [("web", "balancer"), ("database", "replicas"), ("site", "site")] {
        assert_eq!(
            value_of(&format!("scale-out?users=20000&do=1s:crash({failure})"), "failed"),
            100.0
        );
        assert!(
            !broken(&format!("scale-out?users=20000&do=0s:add({part});1s:crash({failure})"))
                .contains(&"available")
        );
    }
}

#[test]
fn a_system_that_is_down_shows_no_load() {
    let readouts = run("scale-out?users=20000&do=1s:crash(web)").readouts();
    let missing: Vec<&str> = readouts
        .iter()
        .filter(|readout| readout.value.is_none())
        .map(|readout| readout.key)
        .collect();
    assert_eq!(missing, ["web", "database", "reads", "link"]);
}

proptest! {
    #[test]
    fn with_any_assumptions_the_built_system_copes(
        shares in prop::collection::vec(-0.2..1.2f64, Settings::SCHEMA.len()),
    ) {
        // Spread each setting logarithmically over its range, and a little beyond its ends.
        let mut settings = Settings::new();
        for (index, (spec, share)) in Settings::SCHEMA.iter().zip(shares).enumerate() {
            let (min, max) = spec.range();
            settings.set(index, min - 1 + libm::pow((max - min + 1) as f64, share) as i64);
        }
        let world = World::new(&settings, 0, &());
        prop_assert_eq!(world.overload(), None, "{:?}", settings);
        prop_assert!(World::readouts(&world).iter().all(|readout| readout.value.is_some()));
        prop_assert!(STAGES.iter().all(|stage| !stage.reason(&world.estimate).contains("NaN")));
    }
}

#[test]
fn a_larger_machine_divides_the_load_but_fails_like_a_small_one() {
    let link = |actions: &str| format!("scale-out?users=10000&growth=manual&do={actions}");
    assert_eq!(
        value_of(&link("0s:resize(16);0s:users(160000)"), "web").round(),
        value_of(&link("0s:users(10000)"), "web").round()
    );
    assert_eq!(broken(&link("0s:resize(16);0s:users(350000)")), ["capacity"]);
    assert_eq!(value_of(&link("0s:resize(16);1s:crash(web)"), "failed"), 100.0);
}
