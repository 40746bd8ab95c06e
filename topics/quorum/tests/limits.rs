//! Tests that the simulator's own limits and thresholds change no result without a caveat.

use super::runs;

#[test]
fn every_readout_agrees_on_both_sides_of_a_threshold() {
    let busy = "clients=8&load=500&keys=4";
    // The first 70 ms are slow, which is more than 1% of the reads.
    let slow_start = "r=3&reads=100&timeout=1000&do=0:slow(1,10);70ms:slow(1,1)";
    for (shared, below, above, tolerance) in [
        // The run has more than 10,000 reads, so that the slow ones are not among the latest.
        (format!("{busy}&{slow_start}"), "span=2490", "span=2600", 0.1),
        // Old operations are dropped, and failures are no longer logged.
        (format!("{busy}&loss=50&timeout=20"), "span=200", "span=201", 0.05),
        // The simulator expects too many open operations for the longest load.
        (format!("{busy}&span=200"), "timeout=2000", "timeout=2001", 0.0),
    ] {
        let readouts = |side| runs::run(&format!("quorum?{shared}&{side}&t=60")).readouts();
        let [below, above] = [below, above].map(readouts);
        assert_eq!(below.len(), above.len(), "{shared}");
        for (a, b) in below.iter().zip(&above) {
            let agree = match a.value.zip(b.value) {
                Some((a, b)) => (a - b).abs() <= tolerance * a.abs().max(b.abs()),
                None => a.value == b.value,
            };
            assert!(agree && a.key == b.key, "{shared}: {} {:?}, {:?}", a.key, a.value, b.value);
        }
    }
}

#[test]
fn each_limit_that_touches_results_is_named_as_the_simulators() {
    use explainer::{Millis, SettingRules, SettingsSchema};
    use quorum::Settings;
    use quorum::settings::ConflictResolution::VectorClocks;

    let load = |duration_ms, timeout_ms| Settings {
        clients: 8,
        load: 500,
        load_duration: Millis(duration_ms),
        timeout: Millis(timeout_ms),
        ..Settings::new()
    };
    let cluster = |nodes| Settings { nodes, conflict_resolution: VectorClocks, ..Settings::new() };
    for (within, beyond, words) in [
        (load(10_000, 100), load(10_001, 100), "after 10,000 ms"),
        (load(5_000, 2_000), load(5_000, 2_001), "after 2,000 ms"),
        (cluster(9), cluster(10), "9 counters"),
    ] {
        assert!(within.simulator_limits().is_empty(), "{words}");
        let caveats = beyond.simulator_limits();
        let is_named = |why: &String| why.contains("The simulator") && why.contains(words);
        assert!(caveats.iter().any(|(_, why)| is_named(why)), "{words}");
    }
}

#[test]
fn the_load_of_the_table_of_quorums_outlasts_the_last_action() {
    let note = |query| {
        let run = runs::run(&format!("quorum?{query}"));
        run.studies()
            .iter()
            .map(|study| study.chart())
            .find(|chart| chart.key == "grid")
            .unwrap()
            .note
    };
    assert!(note("do=8s:crash(1)").contains("lasts 9.0 s"));
    assert!(note("do=300s:crash(1)").contains("ends it before your last action"));
}
