//! Whole runs, with figures that can be counted by hand.

use super::runs;

/// A readout after 60 s of the run that a link's parameters describe. `do=0s:type(c)` types a "c"
/// at the start.
fn value_of(query: &str, key: &str) -> f64 {
    runs::value_of(&format!("autocomplete?{query}&t=60"), key)
}

#[test]
fn the_cost_is_that_of_the_last_keystroke() {
    // The queries are car, cart, cat and comet.
    assert_eq!(value_of("queries=4&do=0s:type(c)", "visited"), 9.0);
    assert_eq!(value_of("queries=4&do=0s:type(ca)", "visited"), 5.0);
    assert_eq!(value_of("queries=4&lists=on&do=0s:type(ca)", "visited"), 2.0);
    assert_eq!(value_of("queries=4&lists=on&compress=on&do=0s:type(come)", "visited"), 2.0);
}

#[test]
fn edits_count_characters_and_ignore_case() {
    // Pastes "🙂AFÉ" and replaces its first character with "C", which finds "café".
    assert_eq!(value_of("do=0s:paste(%F0%9F%99%82AF%C3%89);1s:edit(1,0,1,C)", "suggestions"), 1.0);
}

#[test]
fn the_sample_has_as_many_different_queries_as_asked_for() {
    assert_eq!(value_of("queries=10000", "queries"), 10_000.0);
}

#[test]
fn a_trend_needs_fading_scores_and_frequent_rebuilds() {
    for (settings, caught) in
        [("rebuild=7", 0.0), ("rebuild=1", 0.0), ("keep=50", 0.0), ("rebuild=1&keep=50", 3.0)]
    {
        assert_eq!(
            value_of(&format!("show=log&{settings}&do=0s:days(14)"), "caught"),
            caught,
            "{settings}"
        );
    }
}

#[test]
fn only_dropping_keeps_an_old_answer_off_the_screen() {
    // The slow response for "c" arrives after that for "co". The readout `answered` is the length
    // of the text whose response is on the screen.
    let race = "show=network&do=0s:slow;0s:paste(c);1.2s:paste(co)";
    for (settings, letters) in [("debounce=0", 1.0), ("debounce=200", 1.0), ("drop=on", 2.0)] {
        assert_eq!(value_of(&format!("{settings}&{race}"), "answered"), letters, "{settings}");
    }
}

#[test]
fn more_different_queries_than_the_limit_are_refused() {
    let report = |queries: u32| {
        let table: String = (0..queries).map(|number| format!("q{number},3\n")).collect();
        parsers::paste::import_report(
            &crate::REGISTRATION,
            "queries",
            format!("query,count\n{table}").as_bytes(),
        )
    };
    assert!(
        report(10_000).0.starts_with("Your queries. Different queries: 10,000. Searches: 30,000.")
    );
    let (message, is_read) = report(10_001);
    assert!(
        !is_read && message.starts_with("There are more than 10,000 different queries"),
        "{message}"
    );
}

#[test]
fn hashing_prefixes_divides_the_requests_and_hashing_queries_does_not() {
    let run =
        |split: &str, action: &str| format!("show=shards&queries=100&split={split}&do=0s:{action}");
    assert_eq!(
        ["hash", "prefix"].map(|split| value_of(&run(split, "paste(car)"), "asked")),
        [4.0, 1.0]
    );
    assert_eq!(value_of(&run("hash", "replay"), "busiest"), 100.0);
    assert!((25.0..37.5).contains(&value_of(&run("prefix", "replay"), "busiest")));
}

#[test]
fn a_table_is_read_in_full_for_each_keystroke() {
    let run = "show=table&queries=5&do=0s:type(car)";
    assert_eq!(["rows", "suggestions"].map(|key| value_of(run, key)), [5.0, 2.0]);
}
