//! Tests what an operator would try first: other quorums, a real cluster's size, and crashes.
//!
//! A run is given as the query of its link. `1ms:write(1,x)` makes client 1 (Ann) write key x,
//! nodes 1, 2, 3, … are called A, B, C, …, and `t=1` opens the run at one second.

use crate::picture::open;
use draw::scene::Shape;
use explainer::{Explainer, Player, View};

/// The end of the run that the topic opens with, after changing some of its settings.
fn first_view_with(changes: &str) -> Box<dyn Player> {
    let key = |part: &str| part.split('=').next().unwrap().to_string();
    let changes = format!("{changes}&t=1");
    let kept = quorum::World::META
        .first
        .split('&')
        .filter(|part| changes.split('&').all(|change| key(change) != key(part)));
    open(&kept.chain([changes.as_str()]).collect::<Vec<_>>().join("&"))
}

/// The value of the readout `key`.
fn value(player: &dyn Player, key: &str) -> f64 {
    player.readouts().iter().find(|readout| readout.key == key).unwrap().value.unwrap()
}

/// All text in the picture.
fn words(mut player: Box<dyn Player>) -> String {
    let scene = player.scene(&View::sized(838.0, 384.0));
    let texts = scene.shapes().filter_map(|shape| {
        if let Shape::Text { text, .. } = shape { Some(text.to_string()) } else { None }
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_first_view_ends_with_a_stale_read_unless_the_sets_overlap() {
    for n in 1..=7 {
        for (w, r) in (1..=n).flat_map(|w| (1..=n).map(move |r| (w, r))) {
            let player = first_view_with(&format!("n={n}&w={w}&r={r}"));
            assert_eq!(
                value(&*player, "stale"),
                if w + r > n { 0.0 } else { 100.0 },
                "{n} {w} {r}"
            );
            assert_eq!(words(player).contains("stale"), w + r <= n, "{n} {w} {r}");
        }
    }
}

#[test]
fn the_first_view_waits_long_enough_for_other_data_centres() {
    for level in ["quorum", "each-quorum", "all"] {
        let player = first_view_with(&format!("nodes=24&dcs=3&rf=5&wl={level}&rl={level}"));
        assert_eq!(value(&*player, "available"), 100.0, "{level}");
    }
}

#[test]
fn a_local_quorum_of_five_survives_two_presses_of_the_crash_button() {
    let mut run = "nodes=24&dcs=2&rf=5&wl=local-quorum&t=1&do=".to_string();

    // Each round crashes one more node, and then tries a write.
    for available in [100.0, 100.0, 0.0] {
        let buttons = open(&format!("{run}1ms:write(1,x)")).action_buttons();
        let crash = buttons
            .iter()
            .find(|button| button.subject.is_none() && button.label.starts_with("Crash"))
            .unwrap();
        run += &format!("0:{};", crash.act);
        assert_eq!(value(&*open(&format!("{run}1ms:write(1,x)")), "available"), available, "{run}");
    }
}

#[test]
fn a_cut_names_any_node_by_its_letter() {
    let run = |side| open(&format!("nodes=24&do=0:cut({side});0:via(1,14);1ms:write(1,x)&t=1"));
    assert_eq!(value(&*run("NX"), "available"), 0.0);
    assert_eq!(value(&*run("abn"), "available"), 100.0);
}

#[test]
fn a_check_is_pending_until_its_outcome_is_known() {
    for (key, undecided, decision) in [
        ("strong", "do=0:write(1,x)", "0.5s:read(2,x)"),
        ("durable", "n=1&do=0:write(1,x);0.1s:crash(1)", "0.5s:restart(1)"),
        (
            "stays-deleted",
            "deletes=on&hints=on&do=0:write(1,x);0.1s:crash(3);0.2s:delete(1,x)",
            "0.5s:restart(3)",
        ),
    ] {
        let is_pending = |run: &str| {
            let player = open(&format!("{run}&t=1"));
            player
                .pending_reason(player.checks().iter().find(|readout| readout.key == key).unwrap())
                .is_some()
        };
        assert!(is_pending(undecided) && !is_pending(&format!("{undecided};{decision}")), "{key}");
    }
}

#[test]
fn checks_fail_when_a_wrong_clock_hides_a_write() {
    // `expected` says which of the three checks below are broken.
    for (skew, read, expected) in [
        (0, "1s:read(1,x)", [false; 3]),
        (2_000, "1s:read(1,x)", [true; 3]),
        (2_000, "1s:read(2,x)", [false, true, true]),
        (2_000, "560ms:read(1,x)", [true, false, true]),
    ] {
        let checks =
            open(&format!("skew={skew}&bound=100&do=1ms:write(2,x);500ms:write(1,x);{read}&t=1.5"))
                .checks();
        let is_broken = |key| {
            checks.iter().any(|check| {
                check.key == key && matches!(check.verdict, explainer::Verdict::Broken(..))
            })
        };
        assert_eq!(
            ["read-your-writes", "bounded-staleness", "strong"].map(is_broken),
            expected,
            "{skew}, {read}"
        );
    }
}

#[test]
fn a_write_at_any_succeeds_with_hints_before_its_replicas_are_considered_dead() {
    let run = |hints| {
        open(&format!("wl=any&n=1&hints={hints}&do=0:crash(1);1ms:write(2,x);0.5s:restart(1)&t=1"))
    };
    assert_eq!(value(&*run("on"), "available"), 100.0);
    assert_eq!(value(&*run("on"), "copies"), 1.0);
    // Cassandra reports success without a hint, too.
    assert_eq!(value(&*run("off"), "available"), 100.0);
    assert_eq!(value(&*run("off"), "copies"), 0.0);
}

#[test]
fn the_log_explains_what_only_cassandra_does() {
    const REPAIR: &str = "ask=some&digest=on&delay=worst&repair=blocking&timeout=500&do=0:cut(1);\
                          0:write(1,x);100ms:heal;160ms:read(1,x);199ms:crash(2)";
    for (run, phrase) in [
        ("wl=one&do=0:write(1,x);2ms:hold(2)", "B discards $8."),
        (
            "wl=any&suspect=20&do=0:via(1,4);1ms:cut(45);50ms:write(1,x)",
            "ANY reports success all the same.",
        ),
        (
            "nodes=3&n=5&wl=all&do=0:write(1,x)",
            "A would wait for 5, and there are not that many replicas.",
        ),
        (&format!("spec=60&{REPAIR}"), "A repairs C as well."),
        (REPAIR, "The read repair was not confirmed in time."),
    ] {
        let events = open(run).all_events().to_vec();
        assert!(
            events.iter().any(|event| event.head == phrase || event.text.ends_with(phrase)),
            "{run}"
        );
    }
}

#[test]
fn a_caveat_says_when_the_worst_case_outlasts_the_timeout() {
    for (timeout, copies) in [(100, 3.0), (130, 5.0), (131, 6.0)] {
        let run = open(&format!(
            "dcs=2&rf=3&wl=local-quorum&delay=worst&timeout={timeout}&do=0:write(1,x)&t=0.2"
        ));
        assert_eq!(value(&*run, "copies"), copies);
        assert_eq!(run.caveats().iter().any(|why| why.contains("discards")), copies < 6.0);
    }
}

#[test]
fn quorums_by_number_keep_late_writes_and_do_not_gossip() {
    assert_eq!(value(&*open("w=1&do=0:write(1,x);2ms:hold(2)&t=0.3"), "copies"), 3.0);
    assert_eq!(value(&*open("nodes=3&n=5&w=5&do=0:write(1,x)&t=0.1"), "available"), 100.0);
    let cut = open("w=3&suspect=50&do=1ms:cut-link(1,3);100ms:write(1,x)");
    assert!(cut.all_events().iter().any(|event| event.head == "A refuses."));
}

#[test]
fn a_run_outlasts_real_timers() {
    assert!(open("timeout=5000&r=3&do=0:crash(3);1s:read(1,x)").end() > 6 * sim::SECOND);
    assert!(open("suspect=18000&do=1s:crash(3)").end() > 19 * sim::SECOND);
}

#[test]
fn notes_name_the_cause() {
    for (run, cause) in [
        ("dcs=2&far=80&w=3&do=0:write(1,x)", "Responses take over 100"),
        ("load=50&w=3&do=0:crash(3)", "failed for lack of responses"),
        ("ask=some&do=0:crash(2);1ms:read(1,x)", "The read relies on B"),
        ("digest=on&do=0:via(1,5);0:crash(1);1ms:read(1,x)", "The read relies on A"),
        (
            "dcs=2&rf=3&wl=local-quorum&suspect=9&do=0:crash(3);0:crash(5);50ms:write(1,x)",
            "alive in centre 1",
        ),
        (
            "delay=worst&do=0:crash(3);0:write(1,x);0.2s:wipe(2);0.2s:restart(3);0.3s:read(2,x)",
            "The disk of B was lost",
        ),
        (
            "dcs=2&w=3&r=1&timeout=200&do=0:write(1,x);0.2s:write(1,x);0.201s:read(2,x)",
            "began before Ann’s ok",
        ),
    ] {
        let words = words(open(&format!("{run}&t=1")));
        assert!(words.contains(cause), "{run}: {words}");
    }
}
