//! Tests of runs that are shown side by side.

use crate::picture::world;
use kafka::settings::Action;

/// `beside` is the value of the setting that chooses the comparison. Each of the `variants` is
/// a setting with its value.
fn assert_same_as_alone(beside: &str, variants: [(&str, &str); 3], actions: &[(f64, Action)]) {
    let alone = variants.map(|variant| sim::digest(&world(&[variant], actions, 20.0).observer));

    // It must not matter which of the variants is the user's own run.
    for own_variant in variants {
        let own_run = world(&[own_variant, ("beside", beside)], actions, 20.0);
        let runs = own_run.side_by_side();
        let digests: Vec<u64> = runs.iter().map(|(_, run)| sim::digest(&run.observer)).collect();
        assert_eq!(digests, alone);
    }
}

#[test]
fn a_compared_run_behaves_as_it_does_alone() {
    let assignors = ["range", "cooperative-sticky", "uniform"].map(|name| ("assignor", name));
    assert_same_as_alone("on", assignors, &[(2.0, Action::Slow(1, 10)), (3.0, Action::Join)]);
    let deploys = [("surge", "off"), ("surge", "on"), ("static", "on")];
    assert_same_as_alone("deploys", deploys, &[(2.0, Action::Deploy)]);
}
