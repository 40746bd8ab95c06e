//! Tests which store is recommended for a mix of operations and the answers about a site's needs.

use super::runs;
use crate::choice::{Comparison, Fit, Needs, Question, fit};
use crate::import::Mix;
use crate::model::{Indexes, Layout};
use explainer::form::Command;
use explainer::settings::Choice;

/// Mixes as links write them: `like-5` is five likes.
const PROFILES: &str = "like-5.profile-40";
const REPORTS: &str = "publish-2.total-20";
const SEARCHES: &str = "publish-5.like-10.post-30.word-40";

/// The layout that a readout names, counted from 1, at the end of the run with this link.
fn layout_in(query: &str, readout: &str) -> Layout {
    Layout::EVERY[runs::value_of(&format!("databases?{query}&t=9"), readout) as usize - 1]
}

/// A comparison with these answers on size, transactions and consistency, and with these costs in
/// the order of `Layout::EVERY`.
fn comparison(answers: [&str; 3], costs: [u32; 7]) -> Comparison {
    let mut needs = Needs::default();
    for (question, answer) in Question::all().zip(answers) {
        needs.set(question.word(), answer).unwrap();
    }
    Comparison {
        needs,
        mix: Mix::read(REPORTS).unwrap(),
        indexes: Indexes::Posts,
        costs,
        wrong: Vec::new(),
    }
}

#[test]
fn the_small_social_site_gets_tables_although_partitions_cost_less() {
    assert_eq!(layout_in("do=0s:choose", "best"), Layout::Wide);
    assert_eq!(layout_in("do=0s:choose", "choice"), Layout::Tables);
}

#[test]
fn each_answer_the_mix_and_the_indexes_can_change_the_choice() {
    for (mix, rest, chosen) in [
        (PROFILES, "size=small", Layout::Tables),
        (PROFILES, "size=full", Layout::Tables),
        (PROFILES, "size=many", Layout::Wide),
        (PROFILES, "size=many&consistency=fresh", Layout::Wide),
        (PROFILES, "size=many&transactions=yes", Layout::Documents),
        (REPORTS, "size=full", Layout::Columns),
        (REPORTS, "size=full&indexes=likes", Layout::Tables),
        (REPORTS, "size=full&transactions=yes", Layout::Tables),
        (SEARCHES, "size=many", Layout::Search),
        (SEARCHES, "size=many&consistency=fresh", Layout::Tables),
        (SEARCHES, "size=many&indexes=words", Layout::Tables),
        (SEARCHES, "size=many&indexes=words&consistency=fresh&transactions=yes", Layout::Tables),
        ("move-5.post-40", "size=many&copies=forgotten", Layout::Documents),
    ] {
        assert_eq!(
            layout_in(&format!("mix={mix}&{rest}&do=0s:choose"), "choice"),
            chosen,
            "{mix} {rest}"
        );
    }
}

fn assert_reasons_are_true(comparison: &Comparison) {
    let winner = comparison.winner();
    for question in Question::all() {
        assert!(!matches!(fit(winner, question, comparison.needs), Fit::No(_)));
    }
    for other in Layout::all().filter(|layout| *layout != winner) {
        let (_, reason) = comparison.exit(other).unwrap();
        match reason.short.as_str() {
            "costs more" => assert!(comparison.cost(other) > comparison.cost(winner)),
            "no cheaper" => assert_eq!(comparison.cost(other), comparison.cost(winner)),
            // “saves only …” and “saving not needed” are reasons only against the tables.
            reason => assert!(!reason.starts_with("sav") || winner == Layout::Tables),
        }
    }
}

#[test]
fn the_winner_meets_every_need_and_each_other_store_has_a_true_reason() {
    for size in ["small", "full", "many"] {
        for (transactions, consistency) in
            [("no", "lag"), ("no", "fresh"), ("yes", "lag"), ("yes", "fresh")]
        {
            for turn in 0..7 {
                let mut costs = [10, 40, 40, 70, 90, 100, 300];
                costs.rotate_left(turn);
                assert_reasons_are_true(&comparison([size, transactions, consistency], costs));
            }
        }
    }
}

#[test]
fn to_beat_the_tables_a_store_must_save_half_on_a_full_machine_and_a_quarter_on_many() {
    // The tables cost 1,000, and only the cost of the documents varies.
    for (size, most) in [("full", 500), ("many", 750)] {
        let winner = |cost| {
            comparison([size, "no", "lag"], [1000, cost, 1000, 1000, 1000, 1000, 1000]).winner()
        };
        assert_eq!([most, most + 1].map(winner), [Layout::Documents, Layout::Tables]);
    }
}

#[test]
fn the_advice_names_what_the_winner_still_lacks() {
    let in_memory = comparison(["full", "yes", "fresh"], [100, 100, 10, 100, 100, 100, 100]);
    assert!(in_memory.advice().concat().contains("to disk"));
    for (indexes, lacks_index) in [(Indexes::Posts, true), (Indexes::Words, false)] {
        let site = Comparison {
            mix: Mix::read(SEARCHES).unwrap(),
            indexes,
            ..comparison(["small", "no", "lag"], [100; 7])
        };
        assert_eq!(site.advice().concat().contains("word index"), lacks_index);
    }
}

#[test]
fn answers_given_as_actions_add_up() {
    let run = format!("mix={PROFILES}&do=0s:need(size,many);0s:mix;0s:need(transactions,yes)");
    assert_eq!(layout_in(&run, "choice"), Layout::Documents);
}

#[test]
fn the_form_keeps_its_answers_in_the_link_and_names_the_choice() {
    let mut player = runs::run("databases");
    for key in ["need/size/many", "need/transactions/yes", "ready/post-3"] {
        assert_eq!(
            player.command(&Command::new(key, "")).unwrap().play.as_deref(),
            Some("0s:choose")
        );
    }
    for (key, value) in [("size", "many"), ("transactions", "yes")] {
        let parts = player.link().parts;
        assert!(parts.iter().any(|(name, stored)| name == key && stored == value), "{key}");
    }
    assert!(player.command(&Command::new("need/size/huge", "")).is_err());
    for action in ["mix", "choose"] {
        let form = format!("{:?}", runs::run(&format!("databases?do=0s:{action}&t=9")).form());
        assert!(
            form.contains("The choice: Tables") && form.contains("made for many machines"),
            "{action}"
        );
    }
}
