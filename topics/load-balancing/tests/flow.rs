//! Tests the flow kit, the request simulation that several explainers share, against queueing
//! theory and its own invariants.

use super::runs::{run, value_of};

#[test]
fn latencies_agree_with_theory() {
    // At 50% load, mean latency is 2 times the service time for M/M/1, 1.5 times for M/D/1, and 4/3
    // for M/M/2.
    for (settings, exact) in [
        ("work=5", Some(10.0)),
        ("work=5&service=constant", Some(7.5)),
        ("work=10&slots=2", Some(40.0 / 3.0)),
        ("work=5&service=bimodal", None),
    ] {
        let readouts =
            run(&format!("load-balancing?servers=1&rate=100&span=600&queue=1000&{settings}"))
                .readouts();
        let value = |key| {
            readouts
                .iter()
                .find(|readout| readout.key == key)
                .and_then(|readout| readout.value)
                .expect(key)
        };
        assert!(exact.is_none_or(|exact| (value("theory") - exact).abs() < 1e-9), "{settings}");
        assert!(
            (value("mean") / value("theory") - 1.0).abs() < 0.05,
            "{settings}: {}",
            value("mean")
        );
        assert!((value("busy") - 50.0).abs() < 2.5, "{settings}: {}", value("busy"));
        assert!(
            (value("inside") / (value("goodput") * value("mean") / 1_000.0) - 1.0).abs() < 0.06,
            "Little’s law, {settings}"
        );
    }
}

#[test]
fn averages_are_right_when_requests_keep_in_step_with_the_ticks() {
    for (rate, work_ms) in [(10, 40), (10, 50), (10, 90), (5, 50), (20, 20), (100, 9)] {
        let link = format!(
            "load-balancing?servers=1&arrivals=steady&service=constant&rate={rate}&work={work_ms}"
        );
        let load = f64::from(rate * work_ms) / 1_000.0;

        let busy = value_of(&link, "busy");
        assert!((busy - 100.0 * load).abs() < 0.5, "{link}: {busy}% busy");
        let in_flight = value_of(&link, "inside");
        assert!((in_flight - load).abs() < 0.005, "{link}: {in_flight} in flight");
    }
}

#[test]
fn utilisation_counts_a_server_only_while_it_exists_and_is_not_down() {
    // The first server works for 250 ms until it crashes, and is down for a second. The second
    // server is added after 2 s.
    let link = "load-balancing?servers=1&arrivals=none&service=constant&work=1000&\
                do=0s:burst(1);0.25s:crash(1);1.25s:restart(1);2s:add";
    let end_seconds = run(link).end() as f64 / 1e6;
    let slot_seconds = (end_seconds - 1.0) + (end_seconds - 2.0);

    let busy = value_of(link, "busy");
    assert!((busy - 100.0 * 0.25 / slot_seconds).abs() < 1e-9, "{busy}");
}

#[test]
fn every_pattern_has_the_rate_of_the_settings() {
    for (pattern, seconds) in
        [("poisson", 24.0), ("steady", 24.0), ("bursts", 24.0), ("daily", 24.0), ("spike", 30.0)]
    {
        let good = value_of(
            &format!("load-balancing?arrivals={pattern}&rate=300&work=1&span=24&t=24"),
            "good",
        );
        assert!((good / 300.0 / seconds - 1.0).abs() < 0.05, "{pattern}: {good}");
    }
}

#[test]
fn a_lane_runs_as_it_would_alone() {
    let actions = "do=2s:burst(9);3s:crash(2);5s:add";
    let below =
        value_of(&format!("load-balancing?policy=random&beside=two&{actions}"), "mean-below");
    assert_eq!(below, value_of(&format!("load-balancing?policy=two&{actions}"), "mean"));
}
