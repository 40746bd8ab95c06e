//! Tests that the picture and the results respond to what the user has just done.
//!
//! A run is given as the query of its link. `100ms:write(1,x)` makes client 1 (Ann) write key x,
//! and client 2 is Ben. Nodes 1, 2, 3, … are called A, B, C, …, and the written values are $8, $9,
//! …. `cut(123)` separates A, B and C from the rest.

use crate::picture::{open, words};
use draw::scene::{Shape, Stroke, Token};
use explainer::View;
use quorum::settings::Setting;
use sim::MS;

/// The first view's cluster, with a read under way from 135 to 155 ms.
const START: &str =
    "nodes=7&n=5&w=3&r=3&delay=worst&timeout=200&do=0:write(1,x);100ms:write(1,x);135ms:read(2,x)";
const THREE_DOWN: &str = "200ms:crash(5);200ms:crash(4);200ms:crash(3)";

/// All text in the picture at `ms`.
fn picture_text(run: &str, ms: u32) -> String {
    words(&open(&format!("{run}&t={ms}ms")).scene(&View::sized(900.0, 440.0)))
}

/// The result with this name at the end of the run.
fn result(run: &str, name: &str) -> String {
    let player = open(run);
    player.final_results().into_iter().find(|result| result.name == name).unwrap().text
}

#[test]
fn the_note_follows_the_latest_action() {
    // Further actions, the moment to look at, and a phrase that the picture must show.
    for (actions, ms, expected) in [
        ("153ms:write(1,x)", 158, "Ann’s write is waiting."),
        ("153ms:write(1,x)", 300, "Ann’s write took 20"),
        ("153ms:read(2,x);155ms:read(2,x)", 160, "Ben’s read #3 is waiting."),
        ("153ms:read(2,x)", 300, "so read #2 meets $9."),
        ("153ms:write(1,x)&follow=client-2", 158, "Ann’s write is waiting."),
        ("153ms:crash(5)", 154, "E crashes. 4 of 5 replicas up: enough."),
        ("153ms:crash(5)", 300, "E crashes."),
        (THREE_DOWN, 201, "C crashes. 2 of 5 replicas up: no quorum."),
        ("200ms:crash(5);210ms:restart(5)", 211, "E comes back. 5 of 5"),
        ("153ms:crash(5);210ms:restart(5)", 211, "E comes back. E lacks $9."),
        ("153ms:crash(5);210ms:restart(5);220ms:read(2,x)", 300, "E lacks $9, but Ben gets $9."),
        ("200ms:cut(123)", 201, "Ann and Ben reach a quorum."),
        ("200ms:cut(1)", 201, "Ann reaches no write quorum."),
        ("200ms:cut(1);210ms:heal", 211, "The network has healed."),
        ("153ms:hold(5)", 160, "The write to E is held up."),
        ("140ms:crash(2)", 142, "B crashes. Ben’s read: timeout in 200 ms."),
        ("140ms:crash(2)", 342, "The coordinator is silent"),
    ] {
        let text = picture_text(&format!("{START};{actions}"), ms);
        assert!(text.contains(expected), "{actions} at {ms}: {text}");
    }
}

#[test]
fn the_note_is_about_the_users_action_even_under_random_load() {
    for load in [10, 200] {
        assert!(
            picture_text(&format!("load={load}&do=300ms:crash(3)"), 325).contains("C crashes.")
        );
        assert!(
            !picture_text(&format!("load={load}&do=300ms:crash(3)"), 900).contains("C crashes.")
        );
        let stuck = format!("load={load}&reads=0&r=3&timeout=500&do=0:crash(3);100ms:read(2,x)");
        assert!(picture_text(&stuck, 501).contains("Ben’s read: timeout in 100 ms."));
    }
}

#[test]
fn a_read_without_a_quorum_counts_down_and_is_not_called_a_quorum() {
    let text = picture_text(&format!("{START};{THREE_DOWN};210ms:read(2,x)"), 261);
    assert!(
        text.contains("No response from C, D and E. Ben’s read #2: timeout in 150 ms."),
        "{text}"
    );
    assert!(text.contains("no quorum: needs 3") && !text.contains("read quorum"), "{text}");
}

#[test]
fn a_cut_also_runs_between_a_client_and_the_nodes_beside_it_that_it_cannot_reach() {
    let cuts = |side: &str| {
        let scene = open(&format!("n=5&do=0:read(2,x);50ms:cut({side})&t=60ms"))
            .scene(&View::sized(900.0, 440.0));

        // A partition is drawn as red zigzags.
        let is_cut = |shape: &&Shape| match shape {
            Shape::Path { stroke, .. } => *stroke == Some(Stroke::new(Token::Red, 1.6)),
            _ => false,
        };
        scene.shapes().filter(is_cut).count()
    };
    assert_eq!([cuts("AC"), cuts("ABC")], [1, 2]);
}

#[test]
fn no_finished_read_is_drawn_across_a_cut() {
    assert!(picture_text(START, 300).contains("read quorum"));
    for actions in ["153ms:cut(123)", "200ms:cut(123)", "200ms:cut(123);210ms:heal"] {
        assert!(
            !picture_text(&format!("{START};{actions}"), 300).contains("read quorum"),
            "{actions}"
        );
    }
}

#[test]
fn a_restart_after_a_purge_says_whether_the_deleted_price_is_back() {
    for (crash, expected) in [(40, "The deleted price is on C."), (120, "3 of 3 replicas up")] {
        let mut actions = [
            (0, "write(1,x)"),
            (crash, "crash(3)"),
            (60, "delete(1,x)"),
            (200, "wait(14)"),
            (400, "restart(3)"),
        ];
        actions.sort_unstable();
        let script = actions.map(|(ms, action)| format!("{ms}ms:{action}")).join(";");

        let text = picture_text(&format!("deletes=on&do={script}"), 401);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn nodes_without_a_replica_are_labelled_and_can_be_followed_only_if_drawn() {
    let followable_nodes =
        |run| open(run).followable().iter().filter(|subject| subject.kind == "node").count();
    assert_eq!([followable_nodes(START), followable_nodes("do=0:crash(5)&t=1ms")], [5, 4]);
    assert_eq!(picture_text("sloppy=on&suspect=10", 0).matches("no replica").count(), 2);
}

#[test]
fn a_click_skips_the_days_that_would_postpone_it() {
    let mut player = open("deletes=on&do=0:wait(7)&t=1ms");
    player.seek(player.ready_at("write(1,x)"));

    // The seven days have passed by then.
    assert_eq!(player.now(), 28 * MS);
    player.act("write(1,x)").unwrap();
    assert!(player.events().last().unwrap().head.starts_with("Ann writes"));
}

#[test]
fn the_results_show_spare_replicas_and_unavailable_keys_after_faults() {
    for (run, spare, keys_down) in [
        ("nodes=4", "1", 0.0),
        ("nodes=4&w=3", "0", 0.0),
        ("nodes=4&do=0:crash(3);0:crash(2)", "too few", 50.0),
        ("nodes=3&clients=3&do=0:cut(12)", "too few for Cleo", 0.0),
        ("nodes=4&do=0:crash(3);0:crash(4)", "0", 50.0),
        ("dcs=2&rf=3&wl=local-quorum&rl=local-quorum", "1", 0.0),
        ("dcs=2&rf=3&wl=quorum&rl=quorum", "2", 0.0),
    ] {
        assert_eq!(result(run, "replicas to spare"), spare, "{run}");
        let readout = open(&format!("{run}&t=1ms"))
            .readouts()
            .into_iter()
            .find(|readout| readout.key == "keys-down");
        assert_eq!(readout.unwrap().value, Some(keys_down), "{run}");
    }
}

#[test]
fn the_totals_have_a_value_without_a_successful_read() {
    let run = "r=3&do=0:crash(3);1ms:read(2,x)";
    assert_eq!([result(run, "stale reads"), result(run, "failed requests")], ["0 of 1", "1 of 1"]);
}

#[test]
fn the_read_button_belongs_to_the_reader_in_the_picture() {
    let run = "clients=3&do=0:cut(12)";
    assert!(picture_text(run, 1).contains("Cleo"));
    assert_eq!(open(&format!("{run}&t=1ms")).action_buttons()[1].act, "read(3,x)");
}

#[test]
fn a_read_that_goes_back_in_time_recalls_the_earlier_one() {
    let run = "ask=some&do=0:cut(1);1ms:write(1,x);50ms:heal;150ms:read(1,x);200ms:via(1,2);250ms:\
               read(1,x)";
    assert!(picture_text(run, 300).contains("Ann has already read $8, but now Ann gets nothing."));
    assert_eq!(result(run, "reads go back in time"), "yes");
    assert_eq!(result(&format!("repair=blocking&{run}"), "reads go back in time"), "no");
}

#[test]
fn settings_show_the_values_in_effect() {
    let present = open("nodes=4&n=6&w=7&r=5&do=0:skew(2,50)&t=1ms").present_values();
    for value in [
        Setting::Replicas.to(4),
        Setting::WriteQuorum.to(4),
        Setting::ReadQuorum.to(4),
        Setting::ClockSkew.to(50),
    ] {
        assert!(present.contains(&value), "{value:?}");
    }
}

#[test]
fn no_lesson_warns_of_its_own_settings() {
    for step in teaching::lessons_of(&quorum::ENTRY).iter().flat_map(|lesson| lesson.steps) {
        assert_eq!(open(step.state).caveats(), [""; 0], "{}", step.state);
    }
}

#[test]
fn dead_replicas_are_not_called_a_quorum() {
    let text = picture_text(&format!("{START};{THREE_DOWN}"), 210);
    assert!(
        text.contains("no quorum")
            && !text.contains("read quorum")
            && !text.contains("write quorum"),
        "{text}"
    );
}

#[test]
fn playback_rests_only_after_the_last_day_and_its_repair() {
    let missed = "nodes=3&deletes=on&schedule=14&do=0:write(1,x);42ms:crash(3);60ms:delete(1,x);\
                  100ms:restart(3)";
    for (days, expected) in [(7, "Day 7"), (14, "the deleted price is back")] {
        let mut player = open(&format!("{missed};105ms:wait({days})&t=105ms"));
        player.seek(player.settled_at());
        let text = words(&player.scene(&View::sized(900.0, 440.0)));
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_keys_symbol_does_not_catch_taps_on_its_replica() {
    let mut player = open(&format!("{START}&t=200ms"));
    let mug = player.parse_subject("key-1");
    let scene = player.scene(&View::sized(900.0, 440.0));
    assert!(mug.is_some() && scene.hits().all(|(_, hit)| hit.subject != mug));
}
