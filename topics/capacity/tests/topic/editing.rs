//! Tests of what the reader changes: goals, inputs, and a sheet of their own.

use super::order::readout;
use super::services::{open, words};
use capacity::picture::day::DAY;
use capacity::presets::Preset;
use capacity::prices::PriceList;
use explainer::settings::Choice;
use explainer::{ActionButton, Player, View};

/// The buttons that a goal has produced, each of which changes one input.
fn proposals(player: &dyn Player) -> Vec<ActionButton> {
    player.action_buttons().into_iter().filter(|button| button.act.starts_with("solve(")).collect()
}

#[test]
fn a_goal_changes_only_the_input_that_the_reader_then_chooses() {
    for (order, goal, key, most) in
        [("off", "servers = 20", "servers", 20.0), ("3-zones", "order = 60", "to_order", 60.0)]
    {
        let query = format!("preset=photo-sharing&order={order}");
        let mut asked = open(&query);
        asked.act(&format!("{}({goal})", asked.text_actions()[0].act)).unwrap();
        let original = Preset::PhotoSharing.text(PriceList::Own);
        assert_eq!(asked.annotated_text().text, original);
        assert!(
            words(&asked.scene(&View::sized(880.0, 600.0)))
                .contains("Choose an input below to keep")
        );

        let buttons = proposals(&*asked);
        assert!(
            buttons.iter().any(|button| button.label.starts_with("Set picture size"))
                && buttons.len() > 2,
            "{buttons:?}"
        );

        for button in &buttons {
            let mut player = open(&query);
            player.act(&button.act).unwrap();
            assert!(readout(&*player, key) <= most, "{button:?}");
            let text = player.annotated_text().text;
            let changed: Vec<_> = text.lines().filter(|line| !original.contains(line)).collect();
            let name = changed[0].split_once(" = ").unwrap().0.replace('_', " ");
            assert!(changed.len() == 1 && button.label.contains(&name), "{button:?}: {changed:?}");
            assert!(readout(&*player, "peak_factor") >= 1.0);
        }

        asked.act(&buttons[0].act).unwrap();
        assert_eq!(proposals(&*asked), []);
    }
}

#[test]
fn a_goal_takes_a_named_input_and_asks_for_a_missing_unit() {
    let mut player = open("preset=photo-sharing");
    assert!(player.act("goal(stored = 5)").unwrap_err().contains("needs a unit"));
    assert!(player.act("goal(copies = 5)").unwrap_err().contains("no input"));
    player.act("goal(stored = 5 PB by kept for)").unwrap();
    assert!(
        matches!(&proposals(&*player)[..], [only] if only.label.starts_with("Set kept for to 3.04"))
    );
}

#[test]
fn a_goal_may_name_its_result_by_the_unit() {
    let labels = |goal: &str| {
        let mut player = open("preset=photo-sharing");
        player.act(&format!("goal({goal})")).unwrap();
        proposals(&*player).into_iter().map(|button| button.label).collect::<Vec<_>>()
    };
    assert_eq!(labels("100 servers"), labels("servers = 100"));
    assert_eq!(labels("100 servers by picture size"), labels("servers = 100 by picture size"));
}

#[test]
fn no_button_solves_for_an_input_of_its_own_choice() {
    for preset in Preset::all() {
        let mut player = open(&format!("preset={}", preset.word()));
        for button in player
            .action_buttons()
            .iter()
            .filter(|button| button.label.starts_with("Solve"))
            .take(1)
        {
            player.act(&button.act).unwrap();
            assert_eq!(player.annotated_text().text, preset.text(PriceList::Own));
            assert!(!proposals(&*player).is_empty(), "{button:?}");
        }
    }
}

#[test]
fn an_input_that_is_set_keeps_its_unit() {
    for (name, value, expected) in [
        ("daily_users", "100k", "100,000 users"),
        ("daily_users", "1M", "1 M users"),
        ("picture_size", "2", "2 MB/picture"),
        ("picture_size", "200 kB", "200 kB/picture"),
        ("traffic_price", "0.09", "$0.09/GB"),
        ("kept_for", "30 days", "30 days"),
        ("write_share", "0.01", "0.01 "),
    ] {
        let page =
            open(&format!("preset=photo-sharing&do=0s:set({name},{value})")).annotated_text();
        assert!(page.text.contains(&format!("{name} = {expected}")), "{value}: {}", page.text);
        assert!(page.notes.iter().all(|note| note.error.is_none()), "{name} = {value}");
    }
}

#[test]
fn a_button_scales_the_present_value_each_time() {
    let mut player = open("preset=photo-sharing");
    let [tenfold, tenth] = [0, 1].map(|button| player.action_buttons()[button].act.clone());
    player.act("set(daily_users,2M)").unwrap();
    for (action, expected) in [(&tenfold, "20 M"), (&tenfold, "200 M"), (&tenth, "20 M")] {
        player.act(action).unwrap();
        let text = player.annotated_text().text;
        assert!(text.contains(&format!("daily_users = {expected} users")), "{action}: {text}");
    }
    for (action, cause) in
        [("divide(daily_users,0)", "1 or more"), ("multiply(cost,2)", "only an input")]
    {
        assert!(player.act(action).unwrap_err().contains(cause), "{action}");
    }
}

#[test]
fn an_own_sheet_has_whole_servers_and_no_time_of_day() {
    let mut player = open("preset=photo-sharing");
    let view = View::sized(880.0, 600.0);
    player.set_text(&player.text_with_slider_at(0, "5M").unwrap());
    assert!(words(&player.scene(&view)).contains("8 pm"));
    player.set_text("average = 1000 rps\npeak = average × 2.5\nservers = peak / (300 rps/server)");
    player.seek(DAY / 3);
    let drawn = words(&player.scene(&view));
    assert!(drawn.contains("9 servers rounded up from 8.33"), "{drawn}");
    assert!(["pm", "midnight", "hour"].iter().all(|invented| !drawn.contains(invented)), "{drawn}");
}

#[test]
fn kafka_replicates_every_write_to_every_follower() {
    assert_eq!(readout(&*open("preset=kafka"), "replication"), 400.0);
    assert_eq!(readout(&*open("preset=kafka&do=0s:set(copies,4)"), "leaders"), 500.0);
    assert_eq!(readout(&*open("preset=kafka&do=0s:set(one_topic,50 MB/s)"), "replication"), 100.0);
}

#[test]
fn the_examples_can_be_added_to_every_preset() {
    for preset in Preset::all() {
        let mut player = open(&format!("preset={}", preset.word()));
        let examples: Vec<_> =
            player.annotated_text().examples.iter().map(|example| example.text).collect();
        player.set_text(&format!("{}\n{}", preset.text(PriceList::Own), examples.join("\n")));
        for note in player.annotated_text().notes {
            assert!(
                note.error.is_none() && note.clarification.is_none(),
                "{}: {note:?}",
                preset.word()
            );
        }
    }
}

#[test]
fn a_line_says_how_it_was_read_and_asks_if_it_is_ambiguous() {
    let mut player = open("");
    player.set_text("users = 30 M users\nload = 4k rps\nkeys = 1.700 keys\nsize = 2 × 500 Kb");
    let notes = player.annotated_text().notes;
    assert_eq!(notes[0].reading, "");
    assert!(notes[1].reading.starts_with("“4k rps” is 4,000"), "{:?}", notes[1]);
    let choices = |line: usize| {
        notes[line]
            .clarification
            .iter()
            .flat_map(|clarification| &clarification.choices)
            .map(|choice| &choice.line)
            .collect::<Vec<_>>()
    };
    assert_eq!(choices(2), ["keys = 1.7 keys", "keys = 1700 keys"]);
    assert_eq!(choices(3), ["size = 2 × 500 kB", "size = 2 × 500 kbit"]);
}

#[test]
fn an_added_percentage_has_one_slider() {
    let mut player = open("");
    player.set_text("room = 8 TB + 25%");
    assert_eq!(
        player.sliders().unwrap().into_iter().map(|slider| slider.value).collect::<Vec<_>>(),
        ["8 TB", "25%"]
    );
}

#[test]
fn enter_at_the_end_of_a_preset_begins_a_line() {
    let mut player = open("preset=photo-sharing&prices=aws");
    let typed = player.annotated_text().text + "\n";
    player.set_text(&typed);
    assert_eq!(player.annotated_text().text, typed);
}
