//! The tests that every topic must pass, and this topic's own. `src/lib.rs` includes this module.

mod choice;
mod model;
mod recorded;

use explainer::form::Command;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 150,
    must_hold: must_hold,
    features: [agreement, form, recordings, script]
);

/// The layouts must agree, unless copies are forgotten and a user may have moved.
fn must_hold(facts: &RunFacts, _check: &str) -> bool {
    !facts.is("copies", &["forgotten"]) || !facts.did(&["move", "mix", "choose", "need"])
}

#[test]
fn forgotten_copies_mislead_the_five_layouts_that_have_them() {
    let run = "databases?copies=forgotten&do=0s:move(A);0s:post(2)&t=3";
    assert_eq!(runs::value_of(run, "wrong"), 5.0);
    assert_eq!(runs::broken(run), ["same"]);
}

#[test]
fn the_cost_of_a_mix_is_the_sum_of_its_operations() {
    let one = runs::value_of("databases?do=0s:total&t=3", "tables-cost");
    assert_eq!(runs::value_of("databases?mix=total-7&do=0s:mix&t=3", "tables-cost"), 7.0 * one);
}

#[test]
fn the_form_changes_the_mix_and_runs_it() {
    let mut player = runs::run("databases?mix=post-3");
    let effect = player.command(&Command::new("times/total", " 4 ")).unwrap();
    assert_eq!(effect.play.as_deref(), Some("0s:choose"));
    assert_eq!(player.command(&Command::new("run", "")).unwrap().play.as_deref(), Some("0s:mix"));
    assert!(
        player.link().parts.iter().any(|(key, value)| key == "mix" && value == "post-3.total-4")
    );
    assert!(player.command(&Command::new("times/total", "51")).is_err());
}

#[test]
fn each_rule_of_thumb_leads_to_a_step_that_exists() {
    let form = runs::run("databases").form().unwrap();
    assert!(form.links().len() > 50);
    for link in form.links() {
        let (topic, step) = link.strip_prefix("#/").unwrap().split_once("?lesson=").unwrap();
        assert!(testkit::released::is_released_step(topic, step), "{link}");
    }
}

#[test]
fn the_lessons_name_the_cheapest_layouts() {
    use crate::model::Layout;
    for (run, layout) in [
        ("mix=like-5.profile-40", Layout::Wide),
        ("mix=publish-2.total-20", Layout::Columns),
        ("mix=publish-5.like-10.post-30.word-40", Layout::Search),
        ("mix=post-40&jump=0", Layout::Columns),
    ] {
        assert_eq!(
            runs::value_of(&format!("databases?{run}&do=0s:mix&t=9"), "best"),
            layout as u32 as f64 + 1.0,
            "{run}"
        );
    }
}

#[test]
fn an_index_of_likes_halves_the_sum_and_doubles_what_a_like_writes() {
    let without_and_with = |action, key| {
        ["posts", "likes"].map(|indexes| {
            runs::value_of(&format!("databases?indexes={indexes}&do=0s:{action}&t=3"), key)
        })
    };
    assert_eq!(without_and_with("total", "tables"), [48.0, 24.0]);
    assert_eq!(without_and_with("like(5)", "tables-written"), [1.0, 2.0]);
}
