//! The picture, the buttons and the ranked results answer the user's actions.
//!
//! A run is the query of a link: `do=5s:crash(2)&t=9` crashes the second consumer at 5 s, and shows
//! the run at 9 s. The consumers are called Ada, Ben, Cleo and Dev.

use super::same_numbers::texts;
use crate::picture::open;
use explainer::{Gutters, Parts, View};
use kafka::settings::Setting;

const GROUP: &str = "assignor=uniform&consumers=2&rate=5&process=200&copies=1&every=1000&\
                     session=12&net=250&even=on";

/// All texts in the picture of a run of `GROUP`.
fn picture_text(query: &str) -> String {
    let mut run = open(&format!("{GROUP}&{query}"));
    texts(&run.scene(&View { parts: run.first_parts(), ..View::sized(900.0, 440.0) })).join(" ")
}

#[test]
fn the_note_follows_the_latest_action() {
    for (actions, wanted) in [
        ("13s:join;15s:deploy&t=15.1", "The deploy waits for a stable group."),
        ("5s:deploy&t=7.5", "The deploy restarts Ada (0 of 2 done). The new process starts in"),
        ("5s:deploy;6s:crash(2)&t=55", "The deploy is stuck: Ben is down."),
        ("5s:crash(2);6s:join&t=6.1", "Cleo joins"),
        ("5s:crash(2);6s:crash(1)&t=9", "Ada is down, but still a member."),
        ("13s:join&t=25", "Cleo now reads 1 partition."),
        ("13s:join;15s:join&t=18", "Dev joins"),
        ("70s:join&t=70.1", "Cleo joins"),
        ("5s:fail(1)&t=9", "Kafka notices the crash in 5 s."),
        ("5s:fail(1)&t=9", "B1 "),
        ("5s:fail(1);7s:repair(1)&t=8", "Broker B1 starts again."),
        ("5s:fail(2);6s:crash(1)&t=7", "The group’s coordinator is down."),
        ("70s:slow(1,9)&t=70.1", "No record is left to be slow."),
        ("5s:join&beside=deploys&t=6", "Cleo joins"),
        ("5s:rate(10)&t=5.1", "Producers send 10 records a second."),
    ] {
        let text = picture_text(&format!("partitions=4&do={actions}"));
        assert!(text.contains(wanted), "{actions}: {text}");
    }
}

#[test]
fn a_dead_member_is_drawn_beside_its_successor_until_its_session_ends() {
    let [waiting, over] =
        [9, 25].map(|at| picture_text(&format!("partitions=4&do=5s:crash(2);6s:start(2)&t={at}")));
    assert!(
        waiting.contains("more for Ben’s old process") && waiting.contains("old session"),
        "{waiting}"
    );
    assert!(!over.contains("old "), "{over}");
}

#[test]
fn nothing_piles_up_in_partitions_without_keys() {
    let text = picture_text("partitions=32&do=13s:join&t=19");
    assert!(text.contains("24 get no key") && text.contains("No record waits there."), "{text}");
}

#[test]
fn a_stopped_consumer_has_a_start_button_and_the_others_keep_their_places() {
    let buttons = |query| {
        open(query)
            .action_buttons()
            .into_iter()
            .take(4)
            .map(|button| button.label)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        buttons("t=2"),
        ["A consumer joins", "Cleo leaves", "Cleo crashes", "Rolling deploy"]
    );
    assert_eq!(
        buttons("do=1s:crash(1)&t=2"),
        ["A consumer joins", "Ada starts", "Cleo crashes", "Rolling deploy"]
    );
    assert_eq!(
        buttons("do=1s:slow(3,20);5s:leave(3)&t=6")[1],
        "Ben leaves",
        "Cleo is leaving already"
    );
}

#[test]
fn static_members_deploy_quicker_but_pause_longer() {
    let results = |is_static| {
        let run = open(&format!(
            "partitions=3&even=on&keys=6&rate=4&every=1000&span=30&static={is_static}&do=5s:deploy"
        ));
        let results: Vec<_> =
            run.final_results().into_iter().take(3).map(|result| result.text).collect();
        let summary = format!("It took {} s and", results[1]);
        assert!(run.all_events().iter().any(|event| event.text.starts_with(&summary)));
        results
    };

    // The number of rebalances, the duration of the deploy, and the longest pause.
    assert_eq!(results("off"), ["6", "20.5", "2.0"]);
    assert_eq!(results("on"), ["0", "15.6", "4.2"]);
}

#[test]
fn low_lanes_name_each_partition_and_its_reader() {
    let view =
        View { gutters: Some(Gutters { left: 122.0, right: 78.0 }), ..View::sized(900.0, 84.0) };
    let words = texts(
        &open(&format!("{GROUP}&partitions=4&do=13s:join&t=40")).diagram(&view).expect("lanes"),
    );
    for wanted in ["partition 0", "partition 1", "partition 2", "partition 3", "Ada", "Ben", "Cleo"]
    {
        assert!(words.contains(&wanted.into()), "{wanted}: {words:?}");
    }
}

#[test]
fn a_consumer_is_not_down_before_it_has_joined() {
    let is_anybody_down = |action| {
        let run = open(&format!("{GROUP}&do=20s:{action}&t=50"));
        let gutters = Some(Gutters { left: 122.0, right: 78.0 });
        let view = View {
            gutters,
            parts: Parts::named(run.parts(), &["readers"]),
            ..View::sized(900.0, 120.0)
        };
        texts(&run.diagram(&view).expect("lanes")).contains(&"down".into())
    };
    assert!(!is_anybody_down("join"));
    assert!(is_anybody_down("crash(1)"));
}

#[test]
fn the_present_values_of_settings_include_the_effects_of_actions() {
    let values =
        open("do=1s:join;2s:join;3s:crash(1);4s:grow(orders,2);5s:rate(30)&t=6").present_values();
    for wanted in [Setting::Consumers.to(4), Setting::Partitions.to(8), Setting::Rate.to(30)] {
        assert!(values.contains(&wanted), "{values:?}");
    }
}

#[test]
fn the_note_reports_a_broken_guarantee_before_anything_else() {
    for (query, wanted) in [
        ("do=3s:hang(3,50)&t=54.5", "processed twice."),
        (
            "min-isr=2&unclean=on&do=5s:fail(1);6s:fail(2);22s:fail(3);26s:repair(1)&t=32.5",
            "The brokers have lost",
        ),
    ] {
        let mut run = open(&format!("span=30&{query}"));
        let view =
            View { parts: Parts::named(run.parts(), &["whole"]), ..View::sized(900.0, 440.0) };
        assert!(texts(&run.scene(&view)).join(" ").contains(wanted), "{query}");
    }
}
