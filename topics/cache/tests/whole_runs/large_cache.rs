//! Tests of the steady state with a capacity: its sizes, the loss of a node, and the costs of
//! writes must agree with exact runs and with calculations by hand.

use std::f64::consts::EULER_GAMMA;

use super::one_source::random_query;
use super::*;
use crate::picture::{fault, says};
use cache::model::{Cache, Policy};
use cache::picture::gestures::Drags;
use cache::settings::{Setting, WriteStrategy};
use draw::scene::Shape;
use explainer::{Drawing, Drawn, Strokes, Subjects, View};
use sim::random::{Stream, stream};
use sim::{SECOND, zipf};
use testkit::tier;

/// The database has no queue, and the run as many requests as it can have.
const LONG_RUN: &str = "slots=1000&warm=30000&span=86400000";

fn steady(query: &str) -> World {
    run(&format!("{query}&steady=on"))
}

fn assert_close(measured: f64, expected: f64, tolerance: f64) {
    assert!((measured / expected - 1.0).abs() <= tolerance, "{measured}, and not {expected}");
}

/// Settings that give a run and the steady state the same capacity.
fn random_case(random: &mut Stream) -> String {
    let mut query = random_query(
        random,
        &[
            "write=around,delete,set,log,through,back,delete-first",
            "read=aside,aside,through",
            "writes=0,1,5,10,30",
            "written=popular,popular,even",
            "lose=0,0,100000",
            "db=1,2,5",
            "hop=1",
            "way=1",
            "flush=2,5",
        ],
    );
    // A run with write-back is short, and so needs a high rate for its requests.
    let rate = if query.contains("=back") { 4_000 } else { 100 + random.below(1_900) };
    let keys = 1_500 + random.below(2_501);
    let requests_in_ttl = [0, 500, 2_000, 5_000][random.below(4) as usize];
    let ttl = requests_in_ttl * 1_000 / rate;
    query += &format!("&rate={rate}&keys={keys}&ttl={ttl}&skew={}", random.below(131));

    let nodes = [1, 1, 4, 16, 64][random.below(5) as usize];
    if nodes <= 4 && random.below(3) == 0 {
        return query + &format!("&nodes={nodes}&unit=bytes&capacity={}&memory=1", 1_000 / nodes);
    }
    let capacity = (50 + random.below(keys * 3 / 4)) / nodes;
    let capacity = capacity.max(20);
    query + &format!("&nodes={nodes}&capacity={capacity}&entries={}", capacity * nodes)
}

/// A run draws the size of each value, and the steady state is told only their mean.
fn mean_entry_size(world: &World) -> u32 {
    let keys = world.setup.keys;
    let total: u32 = (0..keys).map(|key| world.size(key)).sum();
    (total + keys / 2) / keys
}

/// The hit ratio of a run in per cent, without its first third. The warm-up has no writes.
fn exact_hit_ratio(mut world: World) -> f64 {
    let length = world.settings().workload_length();
    world.advance(length / 3);
    let early_hits = world.stats().hits;
    let early_lookups = world.cache_lookups();
    world.advance(length);
    100.0 * (world.stats().hits - early_hits) as f64
        / (world.cache_lookups() - early_lookups) as f64
}

/// `DRAW_SEED=7` draws other cases.
#[test]
fn the_hit_ratio_is_within_two_points_of_exact_runs() {
    let seed = std::env::var("DRAW_SEED").map_or(1, |seed| seed.parse().expect("a number"));
    let mut random = stream(seed, "capacities");
    let mut errors = Vec::new();
    let mut faults = Vec::new();
    for _ in 0..tier::count(100) {
        let query = random_case(&mut random);
        let (settings, _) = parse_query(&format!("{LONG_RUN}&{query}"));
        let world = World::new(&settings, random.next_u64(), &Default::default());
        let entry = mean_entry_size(&world);
        let formula = readout(&steady(&format!("{query}&entry={entry}&report=writes")), "hits");
        let exact = exact_hit_ratio(world);
        errors.push((formula - exact).abs());
        if (formula - exact).abs() > 2.0 {
            faults.push(format!("{query}: {formula:.1} by formula, {exact:.1} in a run"));
        }
    }
    let mean = errors.iter().sum::<f64>() / errors.len() as f64;
    let largest = errors.iter().copied().fold(0.0, f64::max);
    println!("{} cases differ by {mean:.2} on average, and {largest:.2} at most", errors.len());
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_real_lru_list_of_the_computed_size_has_the_wanted_hit_ratio() {
    const KEYS: u32 = 200_000;
    const REQUESTS: usize = 1_000_000;
    let world = steady(&format!("report=size&target=80&keys={KEYS}&skew=90&writes=0"));
    let mut cache = Cache::new(Policy::Lru, readout(&world, "needed-entries") as u64, 0);
    let popularity = zipf::Table::new(KEYS, 0.9);
    let mut random = stream(SEED, "requests");
    let mut hit_ratio = || {
        let hits = (0..REQUESTS).filter(|_| cache.request(popularity.key(random.unit())));
        hits.count() as f64 / REQUESTS as f64
    };
    let _while_filling = hit_ratio();
    assert_close(hit_ratio(), 0.8, 0.003);
}

#[test]
fn the_size_for_fifty_million_keys_agrees_with_a_calculation_by_hand() {
    let query = "report=size&keys=50000000&writes=0&rate=100000&entry=2000";
    let uniform = steady(&format!("{query}&skew=0"));
    assert_close(readout(&uniform, "needed-memory"), 0.95 * 50e6 * 2e3, 1e-4);

    // Under Zipf 1, the top k keys get reads in proportion to ln k + γ.
    let top_keys = libm::exp(0.95 * (libm::log(50e6) + EULER_GAMMA) - EULER_GAMMA);
    let skewed = steady(query);
    assert_close(readout(&skewed, "top-keys"), top_keys, 0.002);

    // Given that many entries, the steady state has the wanted hit ratio.
    let entries = readout(&skewed, "needed-entries");
    assert!(entries > top_keys);
    assert_close(readout(&steady(&format!("{query}&entries={entries}")), "hits"), 95.0, 1e-5);
}

#[test]
fn a_hit_ratio_that_writes_rule_out_has_no_size() {
    let world = steady("report=size&keys=1000000&writes=10&rate=100");
    assert!(world.describe(0).starts_with("No size gives 95% hits"));
    assert!(world.key_results().is_empty());
}

#[test]
fn small_nodes_get_a_warning() {
    let warns = |query: &str| steady(query).describe(0).contains("so small a cache");
    assert!(warns("keys=100000&entries=10000&nodes=64") && !warns("keys=100000&entries=10000"));
}

#[test]
fn the_lower_limit_applies_and_no_room_is_refused() {
    let entries = |query: &str| readout(&steady(&format!("keys=1000000&{query}")), "entries");
    assert_eq!(entries("memory=10&entry=500&entries=30000"), 20_000.0);
    assert_eq!(entries("memory=10&entry=500&entries=7000"), 7_000.0);
    assert!(steady("memory=1&entry=2000000").describe(0).contains("Not even one entry fits"));
}

/// Each node of a run is lost in turn, so the mean is that of an average node.
#[test]
fn the_loss_of_a_node_and_its_refill_are_those_of_runs() {
    const NODES: u32 = 4;
    const DOWN_AT: Micros = 4 * SECOND;
    const BACK_AT: Micros = 6 * SECOND;
    let query = "nodes=4&capacity=500&entries=2000&keys=4000&skew=80&rate=2000&writes=2&db=2";
    let formula = steady(&format!("{query}&report=loss"));

    let mut load = 0.0;
    let mut refill_ms = 0.0;
    for number in 1..=NODES {
        let mut world = run_until(&format!("{LONG_RUN}&{query}"), DOWN_AT);
        let entries = |world: &World| f64::from(world.nodes[number as usize - 1].entry_count);
        let entries_before = entries(&world);
        let operations_before = world.stats().db_operations;
        world.act(DOWN_AT, &Action::Crash(number)).unwrap();
        world.act(BACK_AT, &Action::Restart(number)).unwrap();
        let operations = world.stats().db_operations - operations_before;
        load += (operations * SECOND / (BACK_AT - DOWN_AT)) as f64;

        while entries(&world) < 0.99 * entries_before && world.now < 20 * SECOND {
            let next = world.now + 10 * MS;
            world.advance(next);
        }
        refill_ms += ((world.now - BACK_AT) / MS) as f64;
    }
    assert_close(load / f64::from(NODES), readout(&formula, "load-after-loss"), 0.05);
    assert_close(refill_ms / f64::from(NODES), readout(&formula, "refill"), 0.1);
}

#[test]
fn a_write_takes_as_long_as_in_a_run() {
    for write in ["around", "delete", "set", "log", "through", "back", "delete-first"] {
        let query = format!("write={write}&rate=300&writes=30&hop=10&lose=300000&slots=1000");
        let exact = readout(&run(&format!("{query}&span=20000")), "write-mean");
        assert_close(exact, readout(&steady(&query), "write-mean"), 0.05);
    }
}

#[test]
fn a_crash_loses_as_many_writes_as_wait_in_a_run() {
    const SAMPLES: u64 = 900;
    let query = "write=back&nodes=2&keys=4000&skew=0&rate=1000&writes=20&db=1&span=10000";
    let mut world = run_until(query, 0);
    let mut lost = 0;
    for sample in 1..=SAMPLES {
        let mut crashed = world.clone();
        crashed.act(world.now, &Action::Crash(1)).unwrap();
        lost += crashed.stats().lost_writes;
        world.advance(sample * 11 * MS);
    }
    assert_close(lost as f64 / SAMPLES as f64, readout(&steady(query), "lost"), 0.1);
}

#[test]
fn every_report_has_sound_numbers_and_fits_at_any_setting() {
    let mut random = stream(SEED, "reports");
    for _ in 0..tier::count(140) {
        let query = random_query(
            &mut random,
            &[
                "report=size,loss,writes",
                "write=around,delete,log,set,through,back,delete-first",
                "ttl=0,0,1,60000,86400000",
                "rate=1,1000,1000000",
                "keys=1,24,4000,100000000",
                "writes=0,10,99",
                "skew=0,100,300",
                "nodes=1,5,64",
                "memory=0,1,100000000",
                "entry=1,1000,1000000",
                "target=1,95,99",
                "lose=0,1000",
            ],
        );
        let world = steady(&query);
        let text = world.describe(0);
        for nonsense in ["NaN", "inf", " -", "  "] {
            assert!(!text.contains(nonsense), "{query}: {text}");
        }
        for value in world.readouts().iter().filter_map(|readout| readout.value) {
            assert!(value.is_finite() && value >= 0.0, "{query}: {value}");
        }
        for (width, height) in [(850.0, 470.0), (358.0, 330.0), (300.0, 420.0)] {
            let scene = world.scene(0, &View::sized(width, height), &mut ());
            assert_eq!(fault(&scene), None, "{query}");
            let missing = scene.left_out().find(|label| !label.is_optional);
            assert_eq!(missing.map(|label| label.words), None, "{query}, {width} px");
        }
    }
}

#[test]
fn a_click_on_a_row_chooses_it() {
    let view = View::sized(358.0, 330.0);
    for (report, name, choice) in [
        ("size", "80% hits", Setting::WantedHitRatio.to(80)),
        ("writes", "Write-back", Setting::Write.to(WriteStrategy::Back)),
    ] {
        let world = steady(&format!("report={report}&writes=0"));
        let scene = world.scene(0, &view, &mut ());
        assert!(says(&scene, "no writes"), "the assumptions are in sight");
        let is_name = |shape: &&Shape| matches!(shape, Shape::Text { text, .. } if text == name);
        let (left, top, _, bottom) = scene.shapes().find(is_name).expect(name).bounds();
        let point = (left, top.midpoint(bottom));
        assert_eq!(Drags.stroke(&world, 0, &view, point, point), Ok(Drawn::Set(vec![choice])));
    }
}
