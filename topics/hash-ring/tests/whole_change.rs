//! Tests the results of all changes together: against an independent count of where each key is,
//! and against calculations by hand.

use super::cassandra::{at_end, value};
use super::ring::open;
use draw::scene::Shape;
use explainer::{Parts, Player, View};
use sim::random::stream;
use std::collections::{BTreeMap, BTreeSet};

const KEYS: usize = 200;
const PLACEMENTS: [&str; 13] = [
    "ring",
    "ketama-weighted",
    "ketama",
    "groupcache",
    "cassandra",
    "redis",
    "mod-n",
    "jump",
    "guava",
    "rendezvous",
    "maglev",
    "maglev-xx",
    "bounded",
];
/// 6 TB with three replicas on 12 nodes.
const TWELVE: &str = "placement=cassandra&allocation=allocated&servers=12&copies=3&data=6000";
const MIB: f64 = 1_048_576.0;

/// Each replica that is not lost, as (key, server).
type Replicas = BTreeSet<(usize, String)>;

fn replicas(player: &dyn Player) -> Replicas {
    let mut all = Replicas::new();
    for key in 0..KEYS {
        let subject = player.parse_subject(&format!("key-{key}")).unwrap();
        if let Some(servers) = player.subject_state(subject).unwrap().strip_prefix("on ") {
            all.extend(servers.split(", ").map(|server| (key, server.to_string())));
        }
    }
    all
}

fn on_fullest(replicas: &Replicas) -> usize {
    let mut counts = BTreeMap::new();
    for (_, server) in replicas {
        *counts.entry(server).or_insert(0) += 1;
    }
    counts.into_values().max().unwrap_or(0)
}

fn texts(player: &mut dyn Player, parts: &[&str], width: f32, height: f32) -> Vec<String> {
    let parts = Parts::named(player.parts(), parts);
    let scene = player.scene(&View { parts, ..View::sized(width, height) });
    assert!(scene.left_out().all(|label| label.is_optional), "{width} × {height}");
    let text = |shape: &Shape| match shape {
        Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    };
    scene.shapes().filter_map(text).collect()
}

#[track_caller]
fn assert_near(measured: f64, expected: f64, share: f64) {
    assert!((measured - expected).abs() <= share * expected, "{measured}, not {expected}");
}

#[test]
fn the_results_are_those_of_counting_each_key_after_each_action() {
    let mut random = stream(7, "whole change");
    for (case, placement) in PLACEMENTS.iter().cycle().take(39).enumerate() {
        let servers = if case % 4 == 0 { "own-servers=a,b*200,c,d*50" } else { "servers=5" };
        let copies = 1 + case / PLACEMENTS.len();
        let query = format!(
            "placement={placement}&{servers}&copies={copies}&racks=2&keys={KEYS}&seed={case}"
        );
        let mut player = open(&query);
        let first = replicas(&*player);
        let mut present = first.clone();
        let mut sent = 0;
        for _ in 0..6 {
            let mut buttons = player.action_buttons();
            buttons.retain(|button| button.act != "add-many(10)");
            player.act(&buttons[random.below(buttons.len() as u32) as usize].act).unwrap();
            player.seek(player.settled_at());
            let next = replicas(&*player);
            sent += next.difference(&present).count();
            present = next;
        }

        let counted =
            [present.difference(&first).count(), sent, on_fullest(&first), on_fullest(&present)];
        let shown = ["net-keys", "all-keys", "start-most", "now-most"];
        let shown = shown.map(|key| value(&*player, key) as usize);
        assert_eq!(shown, counted, "{}", link::write(&player.link()));
    }
}

/// With a replica in each of three racks, a rack is a ring of its own that goes from 4 nodes to 6.
/// The calculations assume even shares, which 16 allocated tokens reach only to a few per cent.
#[test]
fn from_twelve_to_eighteen_nodes_is_as_calculated_by_hand() {
    let player = at_end(&format!("{TWELVE}&racks=3&do=1s:resize(18)"));
    assert_near(value(&*player, "net-data"), 18_000.0 * 6.0 / 18.0, 0.03);
    assert_near(value(&*player, "all-data"), 3.0 * (6_000.0 / 5.0 + 6_000.0 / 6.0), 0.05);
    assert_near(value(&*player, "start-fullest"), 18_000.0 / 12.0, 0.05);
    assert_near(value(&*player, "now-fullest"), 18_000.0 / 18.0, 0.05);

    let player = at_end(&format!("{TWELVE}&do=1s:resize(18)"));
    assert_near(value(&*player, "net-data"), 18_000.0 * 6.0 / 18.0, 0.03);
    let each_join = (13..=18).map(|nodes| 18_000.0 / f64::from(nodes));
    assert_near(value(&*player, "all-data"), each_join.sum(), 0.03);
}

#[test]
fn leaving_nodes_send_alone_and_one_after_the_other() {
    let player = at_end(&format!("{TWELVE}&racks=3&stream=100&do=1s:resize(9)"));
    let gb = value(&*player, "all-data");
    assert_near(gb, 3.0 * 1_500.0, 0.05);
    assert_near(value(&*player, "all-hours"), gb * 1e9 / (100.0 * MIB) / 3_600.0, 1e-9);
    // One node of each rack has left.
    assert_near(value(&*player, "now-fullest"), 2_000.0, 0.05);
}

#[test]
fn a_resize_adds_up_the_results_of_its_joins() {
    let mut player = open(TWELVE);
    let mut hours = 0.0;
    let mut gb = 0.0;
    for _ in 0..3 {
        player.act("add").unwrap();
        player.seek(player.settled_at());
        hours += value(&*player, "hours");
        gb += value(&*player, "streamed");
    }
    for actions in ["1s:resize(15)", "1s:add;1.1s:add;1.2s:add"] {
        let together = at_end(&format!("{TWELVE}&do={actions}"));
        assert_near(value(&*together, "all-hours"), hours, 1e-9);
        assert_near(value(&*together, "all-data"), gb, 1e-9);
    }
}

#[test]
fn data_that_moves_back_is_traffic_but_no_net_change() {
    for placement in PLACEMENTS.iter().filter(|placement| **placement != "redis") {
        let player =
            at_end(&format!("placement={placement}&data=100&do=1s:resize(8);9s:resize(5)"));
        assert_eq!(value(&*player, "net-data"), 0.0, "{placement}");
        assert!(value(&*player, "all-data") > 50.0, "{placement}");
    }
}

/// Keys are a sample of the ring, so they must move in the same shares as its bytes.
#[test]
fn bytes_and_keys_agree_with_crashes_and_pasted_tokens() {
    let pasted = "own-servers=a,b,c,d&own-racks=1,2,1,2&\
                  own-tokens=-6000000000000000000/-1000000000000000000/2000000000000000000/\
                  7000000000000000000";
    for servers in ["servers=6&racks=2", pasted] {
        for actions in [
            "1s:add;4s:leave(1);7s:crash(2);10s:restart(2)",
            "1s:add;1.5s:crash(1);2s:crash(2)",
            "1s:resize(9);3s:crash(1)",
        ] {
            let query =
                format!("placement=cassandra&{servers}&copies=2&keys=9000&data=9000&do={actions}");
            let player = at_end(&query);
            assert_near(value(&*player, "net-data"), value(&*player, "net-keys"), 0.05);
            if !actions.contains("resize") {
                assert_near(value(&*player, "all-data"), value(&*player, "all-keys"), 0.05);
            }
        }
    }
}

#[test]
fn other_placements_estimate_their_bytes_from_the_keys() {
    let mut player = at_end("placement=mod-n&servers=12&keys=6000&data=6000&do=1s:resize(18)");
    // A key stays only if its hash mod 36 is below 12.
    assert_near(value(&*player, "net-data"), 4_000.0, 0.03);
    assert_near(value(&*player, "all-data"), value(&*player, "all-keys"), 1e-9);
    let words = texts(&mut *player, &["before-after"], 850.0, 470.0).join(" ");
    assert!(words.contains("estimated from 6,000 keys"), "{words}");
}

#[test]
fn both_pictures_show_the_results_at_all_sizes() {
    let mut player = at_end(&format!("{TWELVE}&do=1s:resize(18)"));
    for part in ["before-after", "all-changes"] {
        for (width, height) in [(850.0, 470.0), (560.0, 400.0), (358.0, 330.0)] {
            let words = texts(&mut *player, &[part], width, height).join(" ");
            for key in ["net-data", "all-data", "all-hours", "start-fullest", "now-fullest"] {
                let readout = player.readouts().into_iter().find(|readout| readout.key == key);
                let text = readout.unwrap().text.replace('\u{a0}', " ");
                assert!(words.contains(&text), "{key} at {width} px: {words}");
            }
        }
    }
}

#[test]
fn a_resize_past_a_limit_is_refused_and_one_that_cannot_go_on_stops() {
    let mut player = open("servers=12");
    assert!(player.act("resize(113)").unwrap_err().contains("at most 100 servers"));
    assert!(player.act("resize(0)").unwrap_err().contains("from 1 to 1000"));

    let player = at_end("servers=4&do=1s:resize(1);1.1s:crash(1);1.2s:crash(2);1.3s:crash(3)");
    assert_eq!(player.events().last().unwrap().head, "The resize stops.");
}

#[test]
fn a_press_waits_for_the_last_step_of_a_resize() {
    let player = open("do=0s:resize(9)&t=0.1");
    assert_eq!(player.ready_at("add"), player.settled_at());
}

#[test]
fn on_a_phone_all_rows_say_what_they_gave_and_got_or_none_does() {
    for (keys, rows_with_gains) in [(500, 10), (100_000, 0)] {
        let mut player =
            at_end(&format!("names=shop&placement=mod-n&servers=9&keys={keys}&do=0s:add"));
        let texts = texts(&mut *player, &["counts"], 358.0, 330.0);
        let gains = texts.iter().filter(|text| text.contains('+')).count();
        assert_eq!(gains, rows_with_gains, "{texts:?}");
    }
}
