//! Checks what the recordings of PostgreSQL do not show, such as durations, power failures and
//! MySQL's modes. A test cites the section of the manual that it checks.

use super::runs::{broken, value_of};

/// Builds a link to a run with a write at 0 ms. A message takes 10 ms, a flush 5 ms and a replay 10
/// ms.
fn link(settings: &str, actions: &str) -> String {
    format!("replication?spread=constant&failover=manual&{settings}&do=0s:write(1){actions}")
}

/// See the manuals: PostgreSQL 15, section 20.5.1 (`synchronous_commit`), and MySQL 8.4, section
/// 19.4.10.2 and `sync_relay_log`.
#[test]
fn each_mode_waits_for_what_its_manual_says() {
    let round_trip = 20.0;
    let flush = 5.0;
    let replay = 10.0;
    for (mode, waits) in [
        ("off", 0.0),
        ("local", flush),
        ("remote-write", flush + round_trip),
        ("on", flush + round_trip + flush),
        ("remote-apply", flush + round_trip + flush + replay),
        ("after-sync", flush + round_trip),
        ("after-commit", flush + round_trip),
        ("on&confirm=0", flush),
        ("remote-apply&confirm=0", flush),
    ] {
        assert_eq!(
            value_of(&link(&format!("commit={mode}"), ""), "latency"),
            round_trip + waits,
            "{mode}"
        );
    }
}

/// See table 20.1 in the PostgreSQL 15 manual.
#[test]
fn each_mode_survives_what_its_manual_says() {
    let lost = |settings, actions| value_of(&link(settings, actions), "lost");
    let restart = ";30ms:crash(1);40ms:restart(1)";
    assert_eq!((lost("commit=off", restart), lost("commit=local", restart)), (1.0, 0.0));

    let power_failure = ";95ms:crash(1);95ms:crash(2);100ms:restart(2);110ms:promote(2)";
    assert_eq!(lost("servers=2&disk=50&commit=remote-write", power_failure), 1.0);
    assert_eq!(lost("servers=2&disk=50&commit=after-sync", power_failure), 1.0);
    assert_eq!(lost("servers=2&disk=20&commit=on", power_failure), 0.0);

    let read = |mode, at| {
        broken(&link(
            &format!("commit={mode}&confirm=2&replay=100&reads=followers"),
            &format!(";{at}ms:read(1)"),
        ))
    };
    assert_eq!((read("on", 51), read("remote-apply", 151)), (vec!["own-writes"], vec![]));
}

/// MySQL 8.4 manual, section 19.4.10.2: only with `AFTER_COMMIT` can another client see a write
/// that is then lost in a failover.
#[test]
fn the_wait_point_decides_what_other_clients_see() {
    let actions = ";1ms:cut-link(1,2);1ms:cut-link(1,3);20ms:read(2);50ms:crash(1);60ms:\
                   promote(2);70ms:read(2)";
    assert_eq!(broken(&link("commit=after-commit", actions)), ["monotonic"]);
    assert_eq!(broken(&link("commit=after-sync", actions)), [""; 0]);
}

/// See the manuals: MySQL 8.4, section 19.4.10.2 (`rpl_semi_sync_source_timeout`), and PostgreSQL
/// 15, section 27.2.8.4.
#[test]
fn only_mysql_stops_waiting_and_starts_again() {
    let actions = ";1ms:cut(1);200ms:heal;400ms:cut(1);410ms:write(1)";
    let done = |mode, at| {
        value_of(&link(&format!("commit={mode}&fallback=100&t={at}ms"), actions), "acknowledged")
    };

    // The leader is cut off until 200 ms, and again from 400 ms. MySQL acknowledges each write
    // after its 100 ms timeout. PostgreSQL waits for the network to heal.
    assert_eq!([190, 500, 600].map(|at| done("after-sync", at)), [1.0, 1.0, 2.0]);
    assert_eq!([190, 500, 600].map(|at| done("on", at)), [0.0, 1.0, 1.0]);
}

/// PostgreSQL 15 manual, section 20.6.3: `recovery_min_apply_delay` counts from the commit, so it
/// does not add up.
#[test]
fn an_apply_delay_holds_back_each_write_by_the_same_time() {
    let link = |at| {
        format!(
            "replication?failover=manual&spread=constant&rate=20&apply-delay=1500&do=7s:load(0)&\
             t={at}ms"
        )
    };

    // 1.5 s of 20 writes a second are 30 writes. The load stops at 7 s, so the lag then shrinks.
    assert_eq!([2_040, 6_040, 8_040].map(|at| value_of(&link(at), "lag")), [30.0, 30.0, 9.0]);
}

#[test]
fn every_decider_replaces_a_dead_leader_without_losing_confirmed_writes() {
    for failover in ["watcher", "sentinels", "replicas"] {
        for seed in 0..20 {
            let link = format!(
                "replication?failover={failover}&commit=on&rate=50&seed={seed}&do={}ms:crash(1)",
                100 + seed
            );
            assert_eq!((broken(&link), value_of(&link, "leaders")), (vec![], 1.0), "{link}");
        }
    }
}

#[test]
fn two_leaders_agree_after_a_partition() {
    for (rule, values) in [("lww", 1.0), ("merge", 3.0), ("ask", 2.0)] {
        let read = |client| {
            let actions =
                format!(";1ms:cut(1);5ms:write(2);40ms:write(2);90ms:heal;200ms:read({client})");
            ["values", "got"]
                .map(|key| value_of(&link(&format!("leaders=two&conflicts={rule}"), &actions), key))
        };
        assert_eq!((read(1), read(2)), ([values, 3.0], [values, 3.0]), "{rule}");
    }
}

/// A follower that applies 25 writes a second works off its lag with what the load leaves over.
#[test]
fn catching_up_takes_the_lag_divided_by_the_spare_speed() {
    for load in [0, 5, 10] {
        let link = format!(
            "replication?failover=manual&spread=constant&rate=50&do=0s:lag(3,30);740ms:\
             load({load})"
        );
        let expected = value_of(&format!("{link}&t=740ms"), "lag") / f64::from(25 - load);
        assert!((value_of(&link, "catch-up") - expected).abs() < 0.1, "{load}");
    }
}

#[test]
fn the_load_can_stop_and_start_without_doubling() {
    let actions = "100ms:load(0);101ms:load(20);300ms:load(0);500ms:load(20);690ms:load(0)";
    assert_eq!(value_of(&format!("replication?rate=20&do={actions}"), "acknowledged"), 10.0);
}
