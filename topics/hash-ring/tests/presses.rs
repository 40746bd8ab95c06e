//! Tests that the picture, its note and the results describe the user's latest action.
//!
//! A run is opened from the query of its link. Actions such as `crash(2)` name servers by their
//! number, and `hot(25)` sends 25% of the requests to one key.

use super::cassandra::stored;
use super::numbers::texts;
use super::ring::open;
use explainer::{Player, Verdict, View};
use hash_ring::settings::Setting;
use teaching::snapshots::Screen;

/// A run with the servers Cedar, Willow and Linden. The next one to join is Hazel.
const SHOP: &str = "names=shop&servers=3&vnodes=2&keys=24";

/// Presses buttons in quick succession, as the page does, and plays to the end.
fn pressed(query: &str, actions: &[&str]) -> Box<dyn Player> {
    let mut player = open(query);
    for action in actions {
        player.seek(player.ready_at(action));
        player.act(action).unwrap();
    }
    player.seek(player.end());
    player
}

/// Asserts that the picture contains `words` after the actions.
#[track_caller]
fn assert_says(query: &str, actions: &[&str], words: &str) {
    let all = texts(&mut *pressed(query, actions)).join(" ");
    assert!(all.contains(words), "{all}");
}

fn result(player: &dyn Player, name: &str) -> Option<f64> {
    player.final_results().iter().find(|result| result.name == name)?.value
}

#[test]
fn a_join_during_another_is_shown_alone() {
    let mut calm = pressed(&format!("{SHOP}&do=1s:add;9s:add"), &[]);
    assert_eq!(
        texts(&mut *pressed(&format!("{SHOP}&do=1s:add&t=1.5"), &["add"])),
        texts(&mut *calm)
    );
}

#[test]
fn overlapping_joins_in_a_link_are_described_as_two_changes() {
    for words in ["2 changes move 11 keys", "With hash mod N not compared"] {
        assert_says(&format!("{SHOP}&do=1s:add;1.5s:add"), &[], words);
    }
}

#[test]
fn a_press_is_not_delayed_if_that_would_change_the_outcome() {
    assert!(result(&*pressed("copies=2", &["crash(2)", "crash(4)"]), "keys lost") > Some(0.0));
    let rescued = pressed("vnodes=100&capacity=170&do=0s:hot(25)&t=2", &["add", "cool"]);
    assert_eq!(result(&*rescued, "keys lost"), Some(0.0));
}

#[test]
fn the_note_is_about_the_latest_action() {
    for query in [SHOP, "names=shop&servers=3", "names=shop&servers=3&placement=jump"] {
        for earlier in ["hot(25)", "crash(1)", "lookup(mug:9151)"] {
            assert_says(query, &[earlier, "add"], "Hazel joins");
        }
        assert_says(query, &["crash(1)", "hot(25)"], "for one key");
        assert_says(query, &["hot(25)", "cool"], "No hot key");
    }
    assert_says(SHOP, &["crash(1)", "restart(1)"], "Cedar returns, but lost keys stay lost");
    assert_says(SHOP, &["crash(1)", "restart(1)"], "not compared");
}

#[test]
fn ten_servers_join_in_one_change() {
    for placement in ["ring", "ketama", "jump", "rendezvous", "redis"] {
        let query = format!("servers=3&placement={placement}");
        let together = pressed(&query, &["add-many(10)"]);
        assert_eq!(stored(&*together), stored(&*pressed(&query, &["add"; 10])));
        assert!(
            together.checks().iter().all(|check| check.verdict == Verdict::Holds),
            "{placement}"
        );
    }
    let by_mod_n =
        result(&*pressed("placement=mod-n", &["add-many(10)"]), "keys moved in all").unwrap();
    assert_says("servers=5", &["add-many(10)"], &format!("{by_mod_n} would move"));
    assert!(
        open("servers=5").act("add-many(0)").is_err()
            && open("placement=cassandra").act("add-many(2)").is_err()
    );
}

#[test]
fn buttons_can_continue_or_reverse_an_action() {
    let buttons = pressed(SHOP, &["weight(1,200)", "crash(2)"]).action_buttons();
    assert!(
        ["weight(1,300)", "weight(1,100)", "weight(3,50)"]
            .iter()
            .all(|act| buttons.iter().any(|button| button.act == *act))
    );
    assert!(buttons.iter().any(|button| button.act == "restart(2)" && button.subject.is_none()));
}

#[test]
fn a_weighted_ring_says_that_it_compares_per_weight() {
    let mut player = pressed("servers=5", &["weight(1,200)"]);
    let scene = player.scene(&View { parts: player.first_parts(), ..Screen::EXPLORE.view() });
    assert!(scene.shapes().any(|shape| format!("{shape:?}").contains("Per weight")));
}

#[test]
fn cells_name_their_servers() {
    assert_says("placement=jump&servers=20", &[], "cache-20");
}

#[test]
fn the_spare_server_is_clickable_only_if_its_layer_is_on() {
    let mut player = open("placement=mod-n&servers=3&keys=12");
    for (parts, has_spare) in [(player.first_parts(), true), (explainer::Parts::default(), false)] {
        let scene = player.scene(&View { parts, ..Screen::DESK.view() });
        assert_eq!(scene.hits().any(|(_, hit)| hit.act.is_some()), has_spare);
    }
}

#[test]
fn lost_keys_count_neither_as_moved_nor_as_relief() {
    let player = pressed(SHOP, &["crash(1)", "restart(1)"]);
    assert_eq!(result(&*player, "keys moved in all"), Some(0.0));
    assert_eq!(result(&*player, "keys on fullest server"), None);
}

#[test]
fn mod_n_is_red_only_if_it_moves_more() {
    for (copies, is_red) in [(1, true), (3, false)] {
        let mut player = pressed(&format!("{SHOP}&copies={copies}"), &["add"]);
        let scene = player.scene(&View { parts: player.first_parts(), ..Screen::EXPLORE.view() });
        let mut shapes = scene.shapes().map(|shape| format!("{shape:?}"));
        assert_eq!(shapes.any(|shape| shape.contains(" of ") && shape.contains("Red")), is_red);
    }
}

#[test]
fn bounded_loads_do_not_promise_that_keys_follow_the_arcs() {
    assert_says(&format!("{SHOP}&placement=bounded"), &["add"], "Hazel joins, moving");
}

#[test]
fn the_servers_setting_shows_how_many_are_up_now() {
    assert_eq!(
        pressed(SHOP, &["add", "add", "crash(1)"]).present_values(),
        [Setting::Servers.to(4)]
    );
}

#[test]
fn the_counts_add_up_while_keys_move() {
    for moment in ["0.3", "0.7", "1", "1.4"] {
        let all = texts(&mut *open(&format!("servers=4&keys=1000&do=0s:add&t={moment}")));
        let counts = all.iter().filter_map(|text| text.split_once(" key")?.0.parse::<u32>().ok());
        assert_eq!(counts.sum::<u32>(), 1_000, "{all:?}");
    }
}

#[test]
fn one_button_starts_and_ends_a_spike() {
    let [calm, spike] = ["hot-key(mug:9151,10)", "hot-key(mug:9151,35)"];
    for (done, offered) in [(calm, spike), (spike, calm)] {
        let buttons = pressed(SHOP, &[done]).action_buttons();
        assert!(
            buttons.iter().any(|button| button.act == offered)
                && buttons.iter().all(|button| button.act != done)
        );
    }
}

#[test]
fn the_charts_readouts_agree_with_the_picture() {
    let value = |query: &str, key: &str| {
        super::runs::value_of(&format!("hash-ring?names=shop&{query}&t=0"), key)
    };
    let spike = "vnodes=100&keys=745&do=0s:hot-key(mug:20744,35)";
    assert_eq!(value(spike, "hot-servers"), 1.0);
    assert_eq!(value(&format!("{spike}&placement=bounded"), "hot-servers"), 3.0);
    assert_eq!(value("vnodes=1&keys=8&do=0s:crash(2)", "lost-share"), 50.0);
    assert_eq!(value("servers=2&copies=3", "storage"), 2.0);
    assert_eq!(value("copies=2&capacity=400", "peak-stored"), value("copies=2", "peak"));
}
