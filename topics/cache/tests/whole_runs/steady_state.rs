//! Tests of long times to live: the renewal argument, the formulas of the steady state, and long
//! runs must agree.

use super::*;
use crate::picture::{fault, says};
use cache::picture::gestures::Drags;
use cache::settings::Setting;
use cache::steady_state::{Staleness, SteadyState};
use draw::scene::Shape;
use explainer::{Drawing, Drawn, SettingRules, Strokes, View};
use testkit::tier;

/// A cache with room for all keys, in front of a database without a queue.
const ROOMY: &str = "capacity=4000&slots=100&warm=20000";

fn steady(query: &str) -> World {
    run(&format!("{query}&steady=on"))
}

/// The share of stale reads, their mean age and the share of misses.
fn figures(world: &World) -> [f64; 3] {
    [readout(world, "stale-share"), readout(world, "stale-age"), 100.0 - readout(world, "hits")]
}

/// The figures of runs with as many requests as a run can have, as the mean over some seeds.
fn simulated(query: &str, seeds: u64) -> [f64; 3] {
    let (settings, _) = parse_query(&format!("{ROOMY}&span=86400000&{query}"));
    let mut mean = [0.0; 3];
    for seed in 0..seeds {
        let mut world = World::new(&settings, seed, &Default::default());
        world.advance(settings.workload_length());
        mean.iter_mut()
            .zip(figures(&world))
            .for_each(|(mean, figure)| *mean += figure / seeds as f64);
    }
    mean
}

fn are_close(measured: &[f64], expected: &[f64], tolerance: f64) -> bool {
    measured
        .iter()
        .zip(expected)
        .all(|(measured, expected)| (measured / expected - 1.0).abs() <= tolerance)
}

/// One key that only expires. A cycle has one miss and r·T hits on average, for r reads a second
/// and the time to live T. A hit at the age x is stale with the probability 1 − e^(−w·x), for w
/// writes a second.
fn by_renewal(reads: f64, writes: f64, ttl: f64) -> [f64; 3] {
    let stale_time = ttl - (1.0 - libm::exp(-writes * ttl)) / writes;
    let age_seconds = ttl * ttl / (2.0 * stale_time) - 1.0 / writes;
    let in_cycle = 1.0 + reads * ttl;
    [100.0 * reads * stale_time / in_cycle, 1_000.0 * age_seconds, 100.0 / in_cycle]
}

#[test]
fn a_time_to_live_of_a_minute_or_an_hour_is_as_stale_as_the_renewal_argument_says() {
    // The keys are equally popular, so each has the same share. An hour has fewer cycles in a run,
    // and so more noise.
    for (ttl, rate, keys, ratio, tolerance) in [(60, 10, 4, 200, 0.1), (3_600, 1, 20, 200, 0.15)] {
        let query = format!(
            "write=around&skew=0&db=1&hop=1&way=1&ttl={ttl}000&rate={rate}&keys={keys}&\
             ratio={ratio}"
        );
        let writes = f64::from(rate) / f64::from(keys) / f64::from(ratio + 1);
        let theory = by_renewal(writes * f64::from(ratio), writes, f64::from(ttl));
        let formula = figures(&steady(&query));
        let runs = simulated(&query, 4);
        assert!(
            are_close(&formula, &theory, 0.01),
            "{query}: {formula:?} by formula, {theory:?} in theory"
        );
        assert!(
            are_close(&runs, &theory, tolerance),
            "{query}: {runs:?} in runs, {theory:?} in theory"
        );
    }
}

#[test]
fn each_cause_of_stale_reads_has_the_share_that_long_runs_have() {
    let mut faults = Vec::new();
    let queries = [
        "write=around&ttl=60000&rate=20&keys=300&ratio=50",
        "write=around&ttl=60000&rate=20&keys=300&ratio=20&written=even",
        "write=delete&lose=200000&ttl=60000&rate=10&keys=40&ratio=20",
        "write=delete&late=400&ttl=60000&rate=10&keys=100&skew=0&ratio=3",
        "write=delete&late=100&ttl=2000&rate=20&keys=1&ratio=30",
        "write=delete&replica=300&ttl=60000&rate=10&keys=40&ratio=20",
        "write=delete&replica=40&ttl=5000&rate=100&keys=1&ratio=100",
        "write=delete&replica=50&db=5&hop=1&way=1&late=5&ttl=60000&rate=100&keys=1&ratio=300",
        "write=log&log=500&ttl=60000&rate=10&keys=40&ratio=20",
        "write=delete-first&db=200&ttl=60000&rate=10&keys=100&skew=0&ratio=3",
        "write=delete-first&db=100&replica=300&ttl=60000&rate=10&keys=40&ratio=20",
        // With evictions. A run has the `capacity`, and the steady state the `entries`.
        "write=around&ttl=20000&rate=100&keys=1000&ratio=20&capacity=200&entries=200",
        "write=delete&lose=200000&rate=100&keys=1000&skew=50&ratio=3&capacity=300&entries=300",
    ];
    for query in tier::sample(queries) {
        let formula = figures(&steady(query));
        let runs = simulated(query, 3);
        if !are_close(&runs, &formula, 0.12) {
            faults.push(format!("{query}: {formula:.3?} by formula, {runs:.3?} in runs"));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn writes_that_store_their_values_have_the_shares_that_long_runs_have() {
    let mut faults = Vec::new();
    let queries = [
        "write=set&late=300&ttl=5000&rate=40&keys=200&skew=0&ratio=3",
        "write=through&hop=200&ttl=2000&rate=100&keys=200&ratio=3",
        "write=through&db=200&replica=150&ttl=2000&rate=20&keys=4&skew=0&ratio=20",
        "write=back&late=20&flush=50&ttl=300&rate=3000&keys=500&skew=0&ratio=3",
    ];
    for query in tier::sample(queries) {
        let formula = figures(&steady(query));
        let runs = simulated(query, 3);
        if !are_close(&runs, &formula, 0.12) {
            faults.push(format!("{query}: {formula:.3?} by formula, {runs:.3?} in runs"));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_cache_that_loads_and_writes_by_itself_has_no_stale_read() {
    for write in ["through", "back"] {
        let query = format!(
            "read=through&write={write}&replica=50&flush=50&ttl=300&rate=2000&keys=300&skew=0&\
             ratio=3"
        );
        let formula = steady(&query);
        let run = run(&format!("{ROOMY}&{query}&span=10000"));
        assert_eq!((readout(&formula, "stale-share"), run.stats().stale), (0.0, 0), "{query}");
        assert!(are_close(&[readout(&run, "hits")], &[readout(&formula, "hits")], 0.03), "{query}");
    }
}

#[test]
fn expiry_alone_and_deletes_each_show_the_other_one_s_share() {
    let worlds = ["around", "delete"]
        .map(|write| steady(&format!("write={write}&ttl=60000&ratio=100&lose=1000&late=5")));
    let [around, delete] = &worlds;
    for (own, key, other) in
        [(around, "stale-with-deletes", delete), (delete, "stale-without-deletes", around)]
    {
        assert!(
            other.readouts().iter().all(|readout| readout.key != key),
            "a comparison would pair opposite measures"
        );
        assert_eq!(readout(own, key), readout(other, "stale-share"));
        let said = cache::wording::share(readout(other, "stale-share") / 100.0);
        for (width, height) in [(838.0, 460.0), (358.0, 480.0)] {
            assert!(
                says(&own.scene(0, &View::sized(width, height), &mut ()), &said),
                "{said} at {width}"
            );
        }
    }
}

fn state_of(query: &str) -> Staleness {
    match SteadyState::of(&parse_query(query).0) {
        Ok(SteadyState::Staleness(state)) => state,
        _ => panic!("{query} has no report on stale reads"),
    }
}

#[test]
fn the_share_with_deletes_has_its_main_cause_and_the_same_caveat_on_both_sides() {
    for (query, cause, is_rough) in [
        ("rate=50000&late=5&lose=1000", "races", true),
        ("rate=100&late=0&lose=1000", "deletes are lost", false),
    ] {
        let query = format!("{query}&ttl=300000&ratio=100&db=5&hop=1&way=1&keys=10000000");
        let said = state_of(&format!("write=around&{query}")).comparison();
        assert!(said.contains(cause), "{said}");
        assert_eq!(said.contains("Rough"), is_rough, "{said}");
        assert_eq!(
            state_of(&format!("write=delete&{query}")).assumptions().contains("Rough"),
            is_rough,
            "{query}"
        );
    }
}

#[test]
fn the_headline_says_where_the_writes_go() {
    for (query, expected) in
        [("written=popular", "popular keys"), ("written=even", "equally"), ("skew=0", "equally")]
    {
        let said = state_of(&format!("write=around&ttl=60000&ratio=100&{query}")).result();
        assert!(said.contains(expected), "{said}");
    }
}

#[test]
fn deletes_that_arrive_in_time_leave_no_stale_read() {
    let query = "write=delete&ttl=60000&rate=10&keys=40&ratio=20";
    assert_eq!(readout(&steady(query), "stale-share"), 0.0);
    assert_eq!(run(&format!("{ROOMY}&{query}&span=600000")).stats().stale, 0);
}

#[test]
fn groups_of_keys_give_the_sum_over_single_keys() {
    let keys = 50_000;
    let rate = 1_000.0;
    let ratio = 1_000.0;
    let ttl = 3_600.0;
    let weights: f64 = (1..=keys).map(|rank| 1.0 / f64::from(rank)).sum();
    let stale_share = |rank: u32| {
        let popularity = 1.0 / f64::from(rank) / weights;
        let writes = rate * popularity / (ratio + 1.0);
        popularity * by_renewal(writes * ratio, writes, ttl)[0]
    };
    let world = steady(&format!("write=around&ttl={ttl}000&rate={rate}&ratio={ratio}&keys={keys}"));
    let grouped = readout(&world, "stale-share");
    let single = (1..=keys).map(stale_share).sum();
    assert!(are_close(&[grouped], &[single], 0.002), "{grouped} and {single}");
}

#[test]
fn without_expiry_and_deletes_every_read_is_stale_in_the_end() {
    let reads = state_of("write=around&ttl=0").cache.reads;
    assert_eq!((reads.stale_share(), reads.mean_age()), (1.0, Some(f64::INFINITY)));
}

#[test]
fn a_run_that_is_too_short_for_its_time_to_live_says_so() {
    let warns = |query| parse_query(query).0.caveats().iter().any(|(key, _)| *key == Setting::Ttl);
    assert!(warns("ttl=60000&span=10000"));
    assert!(
        warns("ttl=3600000&span=86400000&rate=1000"),
        "the limit on requests ends this workload early"
    );
    assert!(!warns("ttl=60000&span=600000&rate=10") && !warns("ttl=60000&steady=on"));
}

/// The first view, after the reader has typed a time to live, a ratio, a rate and a number of keys.
const OWN_NUMBERS: &str =
    "write=around&clients=2&bound=200&ttl=60000&ratio=1000&rate=1000&keys=4000";

#[test]
fn a_short_and_overloaded_run_says_both_and_leads_to_the_steady_state() {
    let world = run(&format!("{OWN_NUMBERS}&capacity=5&span=600&skew=120&warm=12"));
    let label = world
        .readouts()
        .into_iter()
        .find(|readout| readout.key == "stale-share")
        .expect("a share")
        .label;
    let failed_reads = readout(&world, "reads") - world.answered_reads() as f64;
    assert!(
        label.contains("too short") && label.contains(&format!("{failed_reads} more failed")),
        "{label}"
    );
    for (width, height) in [(838.0, 460.0), (500.0, 384.0), (358.0, 480.0), (390.0, 282.0)] {
        let view = View::sized(width, height);
        let scene = world.scene(world.now, &view, &mut ());
        assert_eq!(fault(&scene), None, "at {width}");
        assert!(says(&scene, "too short"), "at {width}");
        assert!(
            says(&scene, &format!("{} requests failed", readout(&world, "failed"))),
            "at {width}"
        );
        let is_button = |shape: &&Shape| matches!(shape, Shape::Text { text, .. } if text.contains("teady state"));
        let (left, top, right, bottom) = scene.shapes().find(is_button).expect("a button").bounds();
        let point = (left.midpoint(right), top.midpoint(bottom));
        assert_eq!(
            Drags.stroke(&world, world.now, &view, point, point),
            Ok(Drawn::Set(vec![Setting::IsSteady.to(true)]))
        );
    }
}

#[test]
fn with_the_real_defaults_no_request_waits_for_the_database() {
    let defaults = parse_query(OWN_NUMBERS).0.real_defaults().values;
    let defaults = query_of(&defaults);
    for own in [OWN_NUMBERS, "read=none", "write=back"] {
        let world = run(&[&defaults, own].join("&"));
        assert_eq!((readout(&world, "failed"), readout(&world, "queue")), (0.0, 0.0), "{own}");
    }
}
