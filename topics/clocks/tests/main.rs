//! The laws, and this topic's own tests.
#![cfg(test)]

mod editing;
mod recorded;
mod theory;

use clocks::REGISTRATION;
use clocks::model::{Correction, Rules, Scheme, WallClock};
use testkit::facts::RunFacts;

testkit::suite!(walk_steps: 20_000, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let has_ntp = facts.did(&["ntp"]) || facts.is("example", &["ntp", "stopwatch"]);
    let keeps_first_error = facts.n("drift") == 0 && !has_ntp && !facts.did(&["back", "forward"]);
    match check {
        "order" => facts.is("stamps", &["lamport", "vector", "hybrid"]),
        "causal" => facts.is("delivery", &["causal"]),
        _ if facts.is("stamps", &["commit-wait"]) => {
            keeps_first_error && facts.n("skew") <= facts.n("uncertainty")
        }
        _ => facts.is("stamps", &["vector"]),
    }
}

fn rules(clocks: Vec<WallClock>) -> Rules {
    Rules {
        scheme: Scheme::Wall,
        clocks,
        correction: Correction::Step,
        uncertainty: 0,
        delivers_causally: false,
    }
}

#[test]
fn each_check_has_a_run_that_breaks_it_and_a_setting_that_mends_it() {
    for (run, check, remedy) in [
        ("example=reply", "order", "stamps=hybrid"),
        ("example=conflict&stamps=lamport", "kept", "stamps=vector"),
        ("example=call&stamps=hybrid", "kept", "stamps=commit-wait"),
        ("example=chat&skew=0", "causal", "delivery=causal"),
    ] {
        assert_eq!(runs::broken(&format!("clocks?{run}&t=0.2")), [check], "{run}");
        let example = run.split('&').next().unwrap();
        assert!(
            runs::broken(&format!("clocks?{example}&skew=8&{remedy}&t=0.2")).is_empty(),
            "{remedy}"
        );
    }
}

#[test]
fn a_write_that_has_seen_both_siblings_replaces_them() {
    let value = |rest: &str| {
        let readouts =
            runs::run(&format!("clocks?example=conflict&stamps=vector&{rest}")).readouts();
        readouts.into_iter().find(|readout| readout.key == "value").unwrap().text
    };
    assert_eq!(value("t=0.1"), "1 and 2");
    assert_eq!(value("do=0:write(1,90)&t=0.1"), "3");
}

#[test]
fn an_edit_can_mend_a_check_and_a_replay_keeps_the_edit() {
    let edited = "clocks?example=reply&do=100ms:move(2,52)";
    assert!(runs::broken(&format!("{edited}&t=0.1")).is_empty());
    assert_eq!(runs::value_of(&format!("{edited};100ms:replay&t=0.15"), "stamp"), 35.0);
    assert_eq!(runs::value_of(&format!("{edited};100ms:replay&t=0.152"), "stamp"), 37.0);
}

#[test]
fn an_edit_of_the_past_is_traced_with_the_events_that_it_changes() {
    let run = runs::run("clocks?example=reply&stamps=lamport&do=100ms:event(2,50)&t=0.1");
    let recording = run.trace(run.now());
    let ticks = recording.turns.iter().filter_map(|turn| {
        let (_, counter) = turn.lines.iter().find(|(label, _)| *label == "tick")?;
        Some((turn.at / sim::MS, counter.as_str()))
    });
    let played = [(20, "1"), (40, "2"), (60, "3"), (80, "4")];
    let edited = [(100, "3"), (100, "4"), (100, "5")];
    assert!(ticks.eq(played.into_iter().chain(edited)));
}
