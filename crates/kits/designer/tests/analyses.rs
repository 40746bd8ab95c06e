//! Tests of the search for a design's highest load, and of crashing each part in turn.
//!
//! In the designs, `; ` separates lines. Parts are numbered from 0 in the order of their lines.

use super::*;

#[test]
fn the_limit_is_just_below_the_capacity_of_the_weakest_part() {
    for rate in [100, 20_000] {
        let text = format!(
            "u: clients rate={rate} writes=0% -> b; b: balancer -> a; a: service machines=9 -> d; \
             d: database replicas=2"
        );
        let mut search = FindLimit::new(&design(&text), 1);
        search.finish();
        let limit = search.limit().unwrap();
        // Three machines of 8 slots, at 4 ms a read.
        assert_near("limit", limit.rate() as f64, 6_000.0, 0.05);
        assert_eq!(
            limit.missed.as_ref().unwrap().bottleneck.as_ref().unwrap().part,
            3,
            "{}",
            limit.sentence()
        );
    }
    let mut hopeless = FindLimit::new(
        &design("u: clients -> a; a: service -> d; d: database; goal p50 <= 1ms"),
        1,
    );
    hopeless.finish();
    assert!(hopeless.limit().unwrap().sentence().contains("even under a light load"));
}

#[test]
fn breaking_finds_the_single_points_and_each_can_be_run_again() {
    let text = "u: clients -> b\nb: balancer -> a\na: service machines=2 -> c, d, q\n\
                c: cache\nd: database replicas=1\n\
                q: queue machines=2 -> w\nw: workers -> o\no: outside work=50ms";
    let mut search = BreakEach::new(&design(text), 1);
    search.finish();
    let results = search.results();
    let single: Vec<usize> =
        results.iter().filter(|result| result.is_single_point).map(|result| result.part).collect();
    // The balancer, the workers and the outside service have no spare machine.
    assert_eq!((results.len(), single), (7, vec![1, 6, 7]), "{results:#?}");
    for result in results {
        assert_eq!(
            run(&edit::set_faults(text, &result.faults).unwrap(), 10).totals(),
            result.outcome.figures
        );
    }
}

#[test]
fn a_crash_that_overloads_another_part_names_it() {
    let text =
        "u: clients rate=2900 writes=0% -> a; a: service machines=3 -> c, d; c: cache; d: database";
    let mut search = BreakEach::new(&design(text), 1);
    search.finish();
    let cache = &search.results()[1];
    assert!(
        cache.is_single_point && cache.sentence.contains("“d” is the bottleneck"),
        "{}",
        cache.sentence
    );
}
