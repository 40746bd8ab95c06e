//! The tests that every topic must pass, and tests of this topic's actions and picture.
#![cfg(test)]

mod engines;
mod recorded;
mod schedules;
mod typed;

use explainer::Assignment;
use isolation::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 600,
    must_hold: must_hold,
    features: [agreement, notepad, pastes, recordings, summary]
);

/// Serializable promises a serial order, unless a read skips locked rows or a typed schedule names
/// other levels.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let skips_rows = facts.is("schedule", &["jobs-skip", "jobs-crash"]);
    check == "serial" && facts.is("level", &["serializable"]) && !facts.own && !skips_rows
}

#[test]
fn a_computed_value_follows_the_order_of_the_steps() {
    // Of 10 mugs, A sells 3 and B sells 2. `order` lists the session of each step. If both read
    // before either commits, only the later write counts.
    assert_eq!(runs::value_of("isolation?t=9", "value"), 8.0);
    assert_eq!(runs::value_of("isolation?do=1s:order(stock,AABBBBAA)&t=1", "value"), 7.0);
    assert_eq!(runs::value_of("isolation?do=1s:order(stock,AABAABBB)&t=1", "value"), 5.0);
    assert_eq!(runs::broken("isolation?do=1s:order(stock,AABAABBB)"), [""; 0]);
}

#[test]
fn a_step_can_be_dragged_and_a_cell_can_be_opened() {
    use explainer::{Drawn, Gesture, View};
    let view = View::sized(800.0, 560.0);
    let middle_of = |player: &mut dyn explainer::Player, word: &str| {
        let subject = player.parse_subject(word);
        let scene = player.scene(&view);
        let (x0, y0, x1, y1) =
            scene.hits().find(|(_, hit)| hit.subject == subject).expect("drawn").0.bounds();
        ((x0 + x1) / 2.0, (y0 + y1) / 2.0)
    };

    // Drag B's second step, its read, below A's fourth, its commit.
    let mut player = runs::run("isolation?t=9");
    let read = middle_of(&mut *player, "step-202");
    let commit = middle_of(&mut *player, "step-104");
    assert_eq!(player.gesture(&view, read), Some(Gesture::Drag));
    assert_eq!(
        player.stroke(&view, read, (read.0, commit.1 + 5.0)),
        Ok(Drawn::Act("order(stock,AABAABBB)".into()))
    );

    // The fourth cell is the dirty read in MariaDB at read uncommitted.
    let mut player = runs::run("isolation?show=table");
    let cell = middle_of(&mut *player, "cell-4");
    assert_eq!(player.gesture(&view, cell), Some(Gesture::Click));
    let Ok(Drawn::Set(settings)) = player.stroke(&view, cell, cell) else {
        panic!("a cell sets settings")
    };
    for Assignment { key, value, .. } in settings {
        player.set_setting(
            player.schema().iter().position(|knob| knob.key == key).expect("a setting"),
            value,
        );
    }
    player.seek(player.end());
    assert_eq!(player.events().last().map(|event| &*event.head), Some("Dirty read"));
}

#[test]
fn serializable_protects_only_if_both_doctors_use_it() {
    let on_call = |level| {
        runs::value_of(&format!("isolation?schedule=doctors-mixed&level={level}&t=9"), "total")
    };
    assert_eq!(["read-committed", "repeatable-read", "serializable"].map(on_call), [0.0, 0.0, 1.0]);
}

#[test]
fn two_sessions_have_a_column_each_on_a_phone() {
    let mut player = runs::run("isolation?schedule=seat&t=9");
    let scene = player.scene(&explainer::View::sized(390.0, 360.0));
    let bounds = |word| {
        scene
            .hits()
            .find(|(_, hit)| hit.subject == player.parse_subject(word))
            .expect("drawn")
            .0
            .bounds()
    };
    let (.., right_of_a, _) = bounds("step-102");
    let (left_of_b, ..) = bounds("step-202");
    assert!(right_of_a < left_of_b);
}
