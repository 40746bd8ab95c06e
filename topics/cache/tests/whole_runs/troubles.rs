//! Tests of failures and races, and of their remedies. Each run is a URL query string, so it can
//! also be viewed in a browser.

use super::*;

/// Settings without a workload, so that only the given actions happen: two clients, 1 ms to the
/// cache, 1 ms to the database, and 20 ms for each operation there.
const STILL: &str = "rate=0&warm=0&keys=8&capacity=8&clients=2&hop=2&way=2&db=20";

fn still(more: &str) -> World {
    run(&format!("{STILL}&{more}"))
}

/// C1 reads v0 from the database and pauses before it can store it. C2 writes v1 and deletes the
/// entry. Then C1 stores v0.
const STALE_SET: &str = "do=1ms:read(1,1);10ms:pause(1,60);30ms:write(2,1);90ms:read(2,1)";

#[test]
fn a_value_set_after_a_delete_is_stale() {
    let world = still(&format!("{STALE_SET}&bound=50"));
    let entry = world.entry(0).expect("it was set");
    assert_eq!((entry.version, world.row(0).version), (0, 1));
    // C1 resumed at 70 ms, and its old value reached the cache 1 ms later.
    assert_eq!(world.stale_since(entry), Some(71 * MS));
    assert_eq!(user_reads(&world), [(0, 0, 0, Outcome::Miss), (1, 0, 0, Outcome::Hit)]);
    assert_eq!((readout(&world, "stale"), readout(&world, "stale-entries")), (1.0, 1.0));
    // The write was acknowledged at 54 ms, and the stale read ended at 92 ms, so the read was 38 ms
    // out of date.
    assert_eq!(readout(&world, "oldest"), 38.0);
    assert!(
        counterexample(&world, "ryw")
            .contains("[Ben](client-2) had written $9 for [the mug](key-1)"),
        "{}",
        counterexample(&world, "ryw")
    );
    assert!(counterexample(&world, "bounded").contains("$8 for [the mug](key-1)"));
    // The entry has been stale since 71 ms.
    assert_eq!(readout(&world, "disagree"), (world.now - 71 * MS) as f64 / 1_000.0);
    assert!(
        world
            .events()
            .iter()
            .any(|event| event.head
                == "Ann stores $8 for the mug in the cache, but $9 is the newest")
    );
    // The entry is stale until it is removed, at the latest by its time to live.
    let world = still(&format!("{STALE_SET}&ttl=40&bound=50"));
    assert!(counterexample(&world, "bounded").is_empty());
    assert_eq!(readout(&world, "disagree"), 40.0);
    let world = still("do=1ms:read(1,1);30ms:write(2,1);90ms:read(2,1)");
    assert_eq!((readout(&world, "stale"), counterexample(&world, "ryw")), (0.0, String::new()));
}

#[test]
fn a_lease_prevents_the_stale_set() {
    let world = still(&format!("{STALE_SET}&flight=lease"));
    assert_eq!((readout(&world, "stale"), readout(&world, "refused-sets")), (0.0, 1.0));
    assert_eq!(user_reads(&world)[1], (1, 0, 1, Outcome::Miss));
    assert_eq!(world.entry(0).map(|entry| entry.version), Some(1));
    assert!(counterexample(&world, "ryw").is_empty());
}

#[test]
fn read_through_has_the_same_race_and_the_same_remedy() {
    // The load reads a replica that is 30 ms behind, so it returns the old value after the write
    // has deleted the entry.
    let race = "read=through&replica=30&do=1ms:write(2,1);15ms:read(1,1);60ms:read(2,1)";
    let world = still(race);
    assert_eq!(user_reads(&world), [(0, 0, 0, Outcome::Miss), (1, 0, 0, Outcome::Hit)]);
    assert_eq!(
        (readout(&world, "stale"), world.entry(0).map(|entry| entry.version)),
        (1.0, Some(0))
    );
    let world = still(&format!("{race}&flight=lease"));
    assert_eq!(user_reads(&world)[1].2, 1);
    assert_eq!((readout(&world, "stale"), readout(&world, "refused-sets")), (0.0, 1.0));
}

#[test]
fn two_writers_set_in_another_order_than_the_database() {
    let race = "do=1ms:write(1,1);2ms:write(2,1);10ms:pause(1,40);100ms:read(2,1)";
    let world = still(&format!("write=set&{race}"));
    assert_eq!((world.row(0).version, world.entry(0).map(|entry| entry.version)), (2, Some(1)));
    assert_eq!(user_reads(&world), [(1, 0, 1, Outcome::Hit)]);
    assert!(counterexample(&world, "ryw").contains("returned $9"));
    // If both writers delete the entry instead of setting it, their order does not matter.
    let world = still(&format!("write=delete&{race}"));
    assert_eq!(user_reads(&world), [(1, 0, 2, Outcome::Miss)]);
    assert!(counterexample(&world, "ryw").is_empty());
    // Write-through handles the writes of a key one after the other, so the newest value stays in
    // the cache.
    let world = still(&format!("write=through&{race}"));
    assert_eq!((world.row(0).version, user_reads(&world)), (2, vec![(1, 0, 2, Outcome::Hit)]));
}

#[test]
fn a_crash_loses_what_write_back_had_acknowledged() {
    let crash = "do=1ms:write(1,1);2ms:write(2,2);30ms:write(1,1);60ms:crash(1);70ms:restart(1);\
                 80ms:read(1,1)";
    let world = still(&format!("write=back&flush=200&{crash}"));
    assert_eq!(readout(&world, "lost"), 3.0);
    assert!(
        counterexample(&world, "durable")
            .contains("3 acknowledged writes were lost with [the cache](cache-1)")
    );
    assert_eq!((world.row(0).version, world.row(1).version), (0, 0));
    assert_eq!(user_reads(&world), [(0, 0, 0, Outcome::Miss)]);
    assert!(counterexample(&world, "ryw").contains("$10"));
    // A lost write still counts as acknowledged. So the later read counts as stale, and the number
    // of stale reads agrees with the check for read-your-writes.
    assert_eq!(readout(&world, "stale"), 1.0);
    // Values survive the crash if the database already has them. The flush begins 10 ms after the
    // write, takes 1 ms to arrive, and 20 ms in the database.
    let world = still(&format!("write=back&flush=10&{}", crash.replace("30ms", "50ms")));
    assert_eq!((readout(&world, "lost"), world.row(0).version, world.row(1).version), (1.0, 1, 1));
    // A flush that was on its way when the cache crashed still arrives, unless the database refuses
    // it.
    let world = still("write=back&flush=10&do=1ms:write(1,1);20ms:crash(1)");
    assert_eq!((readout(&world, "lost"), world.row(0).version), (0.0, 1));
    assert!(counterexample(&world, "durable").is_empty());
    let world = still("write=back&flush=10&do=1ms:write(1,1);20ms:crash(1);25ms:dbdown");
    assert_eq!((readout(&world, "lost"), world.row(0).version), (1.0, 0));
    assert!(counterexample(&world, "durable").contains("the database"));
    // Write-through loses nothing, but each write waits for the database.
    let world = still(&format!("write=through&{crash}"));
    assert_eq!((readout(&world, "lost"), world.row(0).version, world.row(1).version), (0.0, 2, 1));
}

#[test]
fn write_back_answers_at_once_and_merges_writes() {
    let writes = "do=1ms:write(1,1);5ms:write(2,1);9ms:write(1,1);200ms:read(2,1)";
    let world = still(&format!("write=back&flush=50&{writes}"));
    assert_eq!(readout(&world, "write-mean"), 2.0);
    assert_eq!(
        (world.stats().flushes, world.stats().flushed, world.stats().flushed_writes),
        (1, 1, 3)
    );
    assert_eq!((world.row(0).version, user_reads(&world)), (3, vec![(1, 0, 3, Outcome::Hit)]));
    assert_eq!(world.dirty_count(), 0);
    // A write takes 24 ms: 1 ms to the cache, 1 + 20 + 1 ms for the database, and 1 ms back.
    let world = still("write=through&do=1ms:write(1,1)");
    assert_eq!(readout(&world, "write-mean"), 24.0);
}

#[test]
fn a_dirty_victim_is_read_from_the_flush_buffer() {
    let world = run_until(
        &format!(
            "{}&write=back&flush=100&do=1ms:write(1,1);5ms:write(1,2);9ms:read(2,1)",
            STILL.replace("capacity=8", "capacity=1")
        ),
        50 * MS,
    );
    let node = world.node(0).expect("a node");
    assert_eq!(
        (
            node.entry_count,
            world.tally(node).victims.back().map(|victim| (victim.key, victim.dirty))
        ),
        (1, Some((0, true)))
    );
    assert_eq!(node.flush_buffer().map(|write| write.key).collect::<Vec<_>>(), [0]);
    assert_eq!(user_reads(&world), [(1, 0, 1, Outcome::Hit)]);
}

#[test]
fn a_cold_restart_loads_the_database() {
    let busy = "rate=1000&span=2000&keys=200&capacity=150&slots=8&db=20&clients=8&writes=0&\
                flight=single&read=through";
    let db_reads = |world: &World, from: Micros, to: Micros| -> u32 {
        world
            .stats()
            .samples
            .iter()
            .filter(|sample| sample.at > from && sample.at <= to)
            .map(|sample| sample.db_operations)
            .sum()
    };
    let warm = run(&format!("{busy}&warm=20000"));
    let cold = run(&format!("{busy}&warm=20000&do=1s:crash(1);1.01s:restart(1)"));
    let before = db_reads(&warm, 1_000 * MS, 1_200 * MS);
    let after = db_reads(&cold, 1_000 * MS, 1_200 * MS);
    assert!(after > 2 * before, "{before} against {after}");
    assert_eq!(db_reads(&warm, 0, 1_000 * MS), db_reads(&cold, 0, 1_000 * MS));
    assert!(readout(&cold, "p99") > readout(&warm, "p99"));
    assert!(readout(&cold, "hits") < readout(&warm, "hits"));
    // While the cache node is down, reads go to the database.
    assert!(cold.stats().direct > 0 && warm.stats().direct == 0);
}

#[test]
fn an_expired_hot_key_stampedes() {
    let hot = "clients=8&warm=50&keys=8&do=10ms:expire(1);11ms:burst(64,1)";
    let loads = |more: &str| {
        let world = run(&format!("rate=0&slots=100&{hot}&{more}"));
        (
            readout(&world, "loads"),
            readout(&world, "db-reads"),
            counterexample(&world, "single").is_empty(),
        )
    };
    assert_eq!(loads("flight=each"), (64.0, 64.0, false));
    // With single flight, each client loads the key once.
    assert_eq!(loads("flight=single"), (8.0, 8.0, false));
    assert_eq!(loads("flight=lease"), (1.0, 1.0, true));
    assert_eq!(loads("read=through&flight=each"), (64.0, 64.0, false));
    assert_eq!(loads("read=through&flight=single"), (1.0, 1.0, true));
    let world = run(&format!("rate=0&{hot}&flight=each"));
    let why = counterexample(&world, "single");
    assert!(why.contains("[request 2](request-2)") && why.contains("[the mug](key-1)"), "{why}");
    // 64 loads of 20 ms in 4 slots: the last load waits for 15 others.
    assert_eq!(world.stats().peak_queue, 60);
    assert_eq!(world.stats().read_latency.iter().max().copied(), Some(1_000 * (2 + 2 + 16 * 20)));
}

#[test]
fn early_refresh_and_refresh_ahead_keep_a_hot_key_from_expiring() {
    let hot =
        "rate=2000&hot=100&keys=2&ttl=200&span=3000&writes=0&clients=8&slots=100&warm=10&db=20";
    let plain = run(hot);
    let early = run(&format!("{hot}&early=100"));
    let ahead = run(&format!("{hot}&read=ahead&flight=single&ahead=40"));
    // After the value expires, 22 ms pass until it is stored again. With 2,000 reads a second,
    // about forty reads miss in this time, and each loads the value.
    assert!(readout(&plain, "loads") > 20.0, "{}", readout(&plain, "loads"));
    let herds = plain.stats().db_reads;
    let few = early.stats().db_reads;
    assert!(4 * few < herds, "{few} against {herds}");
    assert!(early.stats().early > 0 && readout(&early, "hits") > readout(&plain, "hits"));
    assert_eq!((readout(&ahead, "loads"), ahead.stats().expired), (1.0, 0));
    assert!(ahead.stats().misses <= 1 && ahead.stats().refreshes > 20);
}

#[test]
fn jitter_spreads_what_was_loaded_at_once() {
    // All keys are loaded within a few ms after the cache was emptied, and expire together.
    let herd = "rate=4000&work=uniform&keys=60&capacity=100&ttl=1000&span=4000&writes=0&slots=100&\
                read=through&flight=single&warm=2000&do=1ms:flush";
    let peak = |more: &str| {
        let world = run(&format!("{herd}{more}"));
        world
            .stats()
            .samples
            .iter()
            .filter(|sample| sample.at > 900 * MS)
            .map(|sample| sample.db_operations)
            .max()
            .unwrap_or(0)
    };
    let same = peak("");
    let spread = peak("&jitter=50");
    assert!(same > 2 * spread, "{same} against {spread}");
}

#[test]
fn absent_keys_go_through_to_the_database() {
    let attack = "rate=500&absent=50&writes=0&span=2000&keys=50&capacity=80&slots=20&warm=2000";
    let reads = |more: &str| {
        let world = run(&format!("{attack}{more}"));
        (world.stats().db_reads, world)
    };
    let (plain, _) = reads("");
    let (negative, _) = reads("&negative=on");
    let (bloom, filtered) = reads("&bloom=10");
    assert!(2 * negative < plain, "{negative} of {plain}");
    // The Bloom filter stops all reads of absent keys except for false positives: 0.8% in theory,
    // with ten bits per key.
    let absent =
        filtered.requests.iter().filter(|request| filtered.is_absent(request.key)).count() as f64;
    assert!(2 * bloom < plain, "{bloom} of {plain}");
    assert_eq!((filtered.stats().filtered + filtered.stats().false_positives) as f64, absent);
    assert!((filtered.stats().false_positives as f64) < 0.1 * absent);
    let existing = filtered.requests.iter().filter(|request| !filtered.is_absent(request.key));
    assert!(
        existing.map(|request| request.outcome).all(|outcome| outcome != Some(Outcome::Filtered))
    );
}

#[test]
fn a_replica_that_lags_puts_old_values_into_the_cache() {
    let race = "do=1ms:write(1,1);40ms:read(2,1);200ms:read(2,1)";
    let world = still(&format!("replica=60&{race}"));
    // The write was finished at 25 ms. But the load at 63 ms reads the replica, which is 60 ms
    // behind, so it gets the value from before the write.
    assert_eq!(user_reads(&world), [(1, 0, 0, Outcome::Miss), (1, 0, 0, Outcome::Hit)]);
    assert_eq!(world.stats().stale, 2);
    let world = still(&format!("replica=20&{race}"));
    assert_eq!(user_reads(&world), [(1, 0, 1, Outcome::Miss), (1, 0, 1, Outcome::Hit)]);
    assert_eq!(world.stats().stale, 0);
}

#[test]
fn a_change_log_that_lags_leaves_stale_entries_for_so_long() {
    let race = "write=log&do=1ms:read(1,1);50ms:write(2,1);100ms:read(1,1);200ms:read(1,1)";
    let world = still(&format!("{race}&log=60&bound=80"));
    // The write was committed at 71 ms, and the entry was deleted at 132 ms.
    let versions: Vec<Version> =
        user_reads(&world).iter().map(|&(_, _, version, _)| version).collect();
    assert_eq!((versions, counterexample(&world, "bounded")), (vec![0, 0, 1], String::new()));
    assert_eq!(world.stats().stale, 1);
    assert!(!counterexample(&still(&format!("{race}&log=60&bound=60")), "bounded").is_empty());
    let around = still(&race.replace("log", "around"));
    assert_eq!(user_reads(&around).last().map(|&(_, _, version, _)| version), Some(0));
    assert!(!counterexample(&around, "bounded").is_empty());
}

#[test]
fn a_cache_can_make_reads_slower() {
    let workload = "rate=300&work=uniform&keys=1000&capacity=20&db=8&slots=50&writes=0&span=3000&\
                    hop=20&warm=2000";
    let with = run(&format!("{workload}&read=aside"));
    let without = run(&format!("{workload}&read=none"));
    let slow = readout(&with, "mean");
    let fast = readout(&without, "mean");
    assert!((fast - 10.0).abs() < 1e-9, "{fast}");
    assert!(slow > 2.0 * fast, "{slow} against {fast}");
    // With 2% hits, nearly every read pays for both the cache and the database. There is no
    // queueing, so the formula that charges a miss both latencies is exact.
    assert!((readout(&with, "formula-both") - slow).abs() < 1e-9, "{slow}");
}

/// A miss that then fails in the database is not a hit: failures must not raise the hit ratio.
#[test]
fn failed_misses_are_misses() {
    let world = run("rate=5000&writes=0");
    let stats = world.stats();
    assert!(stats.failed_reads > 1_000, "{}", stats.failed_reads);
    let asked = world.requests.iter().filter(|request| request.ended.is_some()).count() as u64;
    assert_eq!((world.cache_lookups(), stats.failed_misses), (asked, stats.failed_reads));
    assert!((readout(&world, "hits") - stats.hits as f64 * 100.0 / asked as f64).abs() < 1e-9);
    let samples = stats.samples.iter().map(|sample| u64::from(sample.failed_misses)).sum::<u64>();
    assert!(samples > 0 && samples <= stats.failed_misses);
}
