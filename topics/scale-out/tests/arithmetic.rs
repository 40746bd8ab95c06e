//! The sheet of the scale-out explainer, compared with plain arithmetic.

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
    let expected = [
        1.0 / (web + requests * 20.0 / 5e3),
        1.0 / web,
        5e3 / (requests * 20.0),
        6.0 * 5e3 / (requests * 20.0),
        1e9 / (requests * 50e3 * 8.0),
        40.0 / web,
        10.0 / (requests * 0.01 / 4.0 * 2.0 / 3.0),
        1e6 / 0.3,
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
    assert_eq!(
        STAGES.iter().filter(|it| world.system.has(it.adds)).map(|it| it.key).collect::<Vec<_>>(),
        ["cdn"]
    );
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
    let missing: Vec<&str> =
        readouts.iter().filter(|one| one.value.is_none()).map(|one| one.key).collect();
    assert_eq!(missing, ["web", "database", "reads", "link"]);
}

proptest! {
    #[test]
    fn with_any_assumptions_the_built_system_copes(shares in prop::collection::vec(-0.2..1.2f64, Settings::SCHEMA.len())) {
        let mut settings = Settings::new();
        for (i, (knob, share)) in Settings::SCHEMA.iter().zip(shares).enumerate() {
            let (min, max) = knob.range();
            settings.set(i, min - 1 + libm::pow((max - min + 1) as f64, share) as i64);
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
