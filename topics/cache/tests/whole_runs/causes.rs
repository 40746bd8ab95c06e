//! Tests that the event log and the picture's note state what happened, even if faults overlap or
//! the state has changed since.

use super::*;

/// The whole event log of a run without a workload.
fn log_of(query: &str) -> String {
    let world = run(&format!("rate=0&warm=0&clients=2&{query}"));
    let lines = world.events().iter().map(|event| format!("{}. {}\n", event.head, event.text));
    lines.collect()
}

/// All text in the picture of a run without a workload.
fn picture_of(query: &str) -> String {
    crate::runs::texts(&format!("cache?rate=0&warm=0&clients=2&{query}")).join(" ")
}

#[test]
fn the_log_states_the_cause_that_applied() {
    for (query, true_words, false_words) in [
        ("write=set&do=1ms:crash(1);2ms:write(1,1)", "tells the cache to set", "cache gets it"),
        (
            "do=1ms:write(1,1);2ms:pause(1,80);5ms:write(2,1)",
            "committed the write of $9",
            "now has $9",
        ),
        (
            "do=1ms:dbdown;2ms:write(1,1);3ms:pause(1,50);10ms:dbup",
            "The database was down",
            "is down",
        ),
        ("slots=1&queue=1&do=1ms:burst(3,1)", "queue was full", "waited"),
        ("slots=1&wait=5&do=1ms:burst(2,1)", "queue for over 5 ms", "full"),
        (
            "write=through&wait=5&do=1ms:write(1,1);1ms:write(2,1)",
            "its turn came in the cache",
            "queue",
        ),
        ("read=none&replica=500&do=1ms:write(1,1)", "commits $9", "Reads return $9"),
        (
            "flight=lease&do=1ms:read(1,1);10ms:crash(1);11ms:restart(1)",
            "lost in a crash",
            "was written",
        ),
        (
            "flight=lease&do=1ms:read(1,1);10ms:pause(1,60);30ms:write(2,1)",
            "revoked the lease",
            "out",
        ),
        (
            "write=back&flush=10&way=20&do=1ms:write(1,1);13ms:crash(1);14ms:restart(1);15ms:dbdown",
            "1 acknowledged write is lost",
            "will try again",
        ),
        (
            "capacity=1&write=set&do=1ms:read(1,1);900ms:write(1,2)",
            "the least recently used. The last use was 897.0 ms ago",
            "just now",
        ),
        ("slots=1&do=1ms:burst(3,1);10ms:dbdown", "3 running or queued operations", "under way"),
        ("do=1ms:resize(1)", "room for 1 entry", "1 entries"),
        ("do=1ms:pause(1,40);11ms:pause(1,20)", "nothing for 50 ms", "for 20 ms"),
        (
            "read=through&write=set&do=1ms:write(1,1);2ms:write(2,1);10ms:pause(1,40)",
            "Ann stores $9",
            "The cache stores",
        ),
    ] {
        let log = log_of(query);
        assert!(log.contains(true_words) && !log.contains(false_words), "{query}:\n{log}");
    }
}

#[test]
fn a_stale_read_keeps_its_cause_when_the_entry_is_gone() {
    let late_store = "rate=0&warm=0&do=1ms:read(1,1);10ms:pause(1,60);30ms:write(2,1)";
    let world = run(&format!("{late_store};90ms:read(2,1);91.5ms:flush"));
    let why = counterexample(&world, "ryw");
    assert!(why.contains("stale already when an earlier load stored it"), "{why}");
}

#[test]
fn the_note_about_a_hit_says_that_the_entry_has_expired_since() {
    let reads = "ttl=10&bound=1000&do=1ms:read(1,1);28ms:read(2,1)";
    assert!(picture_of(&format!("{reads}&t=32ms")).contains("so Ben waited only"));
    assert!(picture_of(&format!("{reads}&t=50ms")).contains("it has expired"));

    // The lesson “A time to live”, with its shortest time to live.
    let lesson = "write=around&ttl=10&do=1ms:read(1,1);30ms:write(1,1);58ms:read(2,1);\
                  86ms:read(2,1)";
    assert!(picture_of(&format!("{lesson}&t=112ms")).contains("it has expired"));
}

#[test]
fn the_note_about_a_failure_keeps_its_cause() {
    let words = picture_of("slots=1&wait=5&do=1ms:write(2,2);2ms:write(1,1)&t=50ms");
    assert!(words.contains("too busy"), "{words}");
}

/// The label of a readout after a run without a workload.
fn label_of(query: &str, key: &str) -> String {
    let readouts = crate::runs::run(&format!("cache?rate=0&{query}&t=1")).readouts();
    readouts.iter().find(|readout| readout.key == key).unwrap().label.clone()
}

#[test]
fn no_latency_is_predicted_without_a_hit_ratio() {
    assert_eq!(label_of("do=1ms:crash(1);2ms:read(1,1)", "mean"), "average read latency");
}

#[test]
fn a_read_that_fails_afterwards_has_still_found_the_cache_down() {
    let query = "do=1ms:read(1,1);10ms:crash(1);20ms:read(1,1);60ms:dbdown;70ms:read(1,1);\
                 80ms:read(2,1)";
    let label = label_of(query, "hits");
    assert!(label.contains("3 more found the cache down"), "{label}");
}
