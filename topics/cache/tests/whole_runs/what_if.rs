//! Operators' questions at real settings.

use super::*;
use crate::picture::says;
use cache::picture::gestures::Drags;
use explainer::{Drawing, Drawn, Parts, Strokes, View};
use sim::SECOND;

const SLOW_QUERY: &str = "db=3000&rate=100&hot=100&writes=0&warm=0&span=10000";

fn shows(world: &World, words: &str) -> bool {
    let view = View { parts: Parts::named(World::PARTS, &["slots"]), ..View::sized(900.0, 500.0) };
    says(&world.scene(world.now, &view, &mut ()), words)
}

fn is_pending(world: &World, key: &str) -> bool {
    world.checks().iter().any(|check| check.key == key && world.pending_reason(check).is_some())
}

#[test]
fn a_stampede_has_all_reads_that_arrive_during_a_slow_query() {
    let world = run_until(&format!("{SLOW_QUERY}&slots=1000"), 11 * SECOND);
    assert!((260..340).contains(&world.stats().peak_loads), "{}", world.stats().peak_loads);
    assert!(shows(&world, &format!("{} loads at once", world.stats().peak_loads)));

    let shared = run_until(&format!("{SLOW_QUERY}&flight=single"), 2_900 * MS);
    let waiting = shared.requests.iter().filter(|request| request.phase != Phase::Cache).count();
    assert!(
        waiting > 250 && shows(&shared, &format!("{waiting} reads share 3 loads")),
        "{waiting}"
    );
}

#[test]
fn the_queue_timeout_decides_whether_waiting_reads_fail() {
    let failed = |wait| {
        run(&format!("rate=0&warm=0&db=3000&wait={wait}&do=1ms:burst(12,1)")).failed_requests()
    };
    assert_eq!([2_000, 4_000, 30_000].map(failed), [8, 4, 0]);
}

#[test]
fn a_run_waits_for_a_stale_entry_to_expire_and_its_check_is_pending() {
    let query = "rate=0&warm=0&write=around&ttl=60000&bound=90000&do=1ms:read(1,1);30ms:write(1,1)";
    assert!(is_pending(&run_until(query, SECOND), "bounded"));
    let world = run(&query.replace("90000", "100"));
    assert!(world.entry(0).is_none() && readout(&world, "disagree") > 59_900.0);
    assert!(readout(&world, "load") > 30.0, "the wait must not dilute the load");
    assert!(!is_pending(&run(query), "bounded"));
}

#[test]
fn durability_is_pending_until_the_flush() {
    let query = "rate=0&write=back&flush=60000&do=1ms:write(1,1)";
    assert!(is_pending(&run_until(query, 59 * SECOND), "durable"));
    assert!(!is_pending(&run(query), "durable"));
}

#[test]
fn a_workload_that_ends_too_early_offers_a_longer_one() {
    for query in
        ["rate=5&db=3000", "rate=5&replica=5000", "rate=5&do=2s:crash(1)", "rate=5&do=2s:flush"]
    {
        let world = run(query);
        assert!(shows(&world, "Run longer"), "{query}");
        let button = (850.0, 20.0);
        let click = Drags.stroke(&world, world.now, &View::sized(900.0, 500.0), button, button);
        let Ok(Drawn::Set(remedy)) = click else { panic!("{query}: no button") };
        assert!(!shows(&run(&format!("{query}&{}", query_of(&remedy))), "Run longer"), "{query}");
    }
}

#[test]
fn the_note_names_the_cause_of_a_stale_entry() {
    for (query, cause) in [
        ("replica=5000&do=1ms:write(1,1);1s:read(1,1)", "from the replica"),
        ("late=3000&do=1ms:read(1,1);1s:write(2,1)", "an earlier load"),
        ("lose=1000000&do=1ms:read(1,1);1s:write(2,1)", "No delete has reached"),
    ] {
        assert!(shows(&run(&format!("rate=0&warm=0&{query}")), cause), "{query}");
    }
}

#[test]
fn a_stampede_says_that_the_run_has_a_lower_rate_than_was_chosen() {
    for (rate, is_capped) in [(5_000, false), (10_000, true)] {
        let world = run_until(
            &format!("rate={rate}&db=50&hot=100&writes=0&slots=1000&do=20ms:expire(1)"),
            60 * MS,
        );
        let label =
            world.readouts().into_iter().find(|readout| readout.key == "loads").unwrap().label;
        assert_eq!(label.contains("only 5,000 of your"), is_capped, "{label}");
        assert_eq!(shows(&world, "only 5,000 of your"), is_capped);
    }
}

#[test]
fn a_hit_ratio_says_that_the_run_has_fewer_keys_than_were_chosen() {
    let label = |query| {
        run(query).readouts().into_iter().find(|readout| readout.key == "hits").unwrap().label
    };
    assert!(label("keys=1000000").contains("only 4,000 of your 1,000,000 keys"));
    assert!(!label("keys=4000").contains("only"));
}

#[test]
fn flushes_to_a_slow_database_are_not_retried_every_millisecond() {
    let world = run("db=120000&write=back&flush=1&batch=1&queue=1&slots=1&keys=4");
    assert!(
        world.dirty_count() == 0 && (1..5_000).contains(&world.stats().refused_operations),
        "{}",
        world.stats().refused_operations
    );
}
