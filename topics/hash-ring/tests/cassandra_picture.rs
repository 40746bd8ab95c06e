//! Tests the text that the picture shows about Cassandra's nodes. A run is opened from the query of
//! its link, where `do=1s:add` adds a node after one second. Times are in microseconds.

use super::cassandra::{SIX_IN_THREE_RACKS, at_end, stored, value};
use super::numbers::texts;
use super::ring::open;
use draw::scene::Shape;
use explainer::words::number;
use explainer::{Player, View};

const MANY: &str =
    "placement=cassandra&names=nodes&allocation=allocated&servers=24&racks=3&copies=3&data=12000";
const SIZES: [(f32, f32); 5] =
    [(838.0, 460.0), (838.0, 384.0), (358.0, 480.0), (390.0, 300.0), (390.0, 282.0)];

/// All text in the picture, as one string.
fn picture_text(player: &mut dyn Player) -> String {
    texts(player).join(" ").replace('\u{a0}', " ")
}

fn gb(amount: f64) -> String {
    format!("{} GB", number(amount.round() as u64))
}

#[test]
fn a_time_comes_with_the_rate_that_the_receiver_needs() {
    let mut player = at_end(&format!("{MANY}&stream=200&do=1s:add"));
    let gbit_per_second = 8.0 * stored(&*player)[24] / (3_600.0 * value(&*player, "hours"));
    assert!((value(&*player, "inbound") - gbit_per_second).abs() < 1e-6);
    assert!(
        picture_text(&mut *player)
            .contains(&format!("{gbit_per_second:.1} Gbit/s into one server"))
    );
    assert!(
        player.events()[1]
            .text
            .contains(&format!("node-25 cannot receive {gbit_per_second:.1}\u{a0}Gbit/s"))
    );

    let player = at_end(&format!("{MANY}&do=1s:leave(2)"));

    // The default limit of 24 MiB/s, in Gbit/s.
    let one_sender = 8.0 * 24.0 * 1024.0 * 1024.0 / 1e9;
    assert!(value(&*player, "inbound") < one_sender / 2.0, "several receivers share one sender");
}

#[test]
fn a_sender_owns_its_data_until_the_streams_are_complete() {
    let mut player = open(&format!("{SIX_IN_THREE_RACKS}&do=1s:add"));
    player.seek(0);
    let before = stored(&*player)[0];

    // While the streams run, the picture still shows the old amount.
    player.seek(1_800_000);
    let after = stored(&*player)[0];
    let during = picture_text(&mut *player);
    assert!(
        during.contains(&format!("cache-1 {}", gb(before))) && !during.contains('−'),
        "{during}"
    );
    player.seek(player.end());
    let end = picture_text(&mut *player);
    assert!(end.contains(&format!("cache-1 {} −{}", gb(after), gb(before - after))), "{end}");
    assert!(end.contains("disks shrink at cleanup"), "{end}");
}

#[test]
fn tokens_that_are_placed_by_hand_are_not_called_random() {
    for (actions, expected) in [
        ("1s:move(1,1,90)", "average (partly random tokens)"),
        ("1s:add-at(90)", "average (partly random tokens)"),
        ("1s:move(1,1,90);2s:move(2,1,270)", "average (your tokens)"),
        ("1s:add-at(90);4s:leave(3)", "average (random tokens)"),
    ] {
        let mut player =
            open(&format!("placement=cassandra&servers=2&vnodes=1&data=2000&do={actions}"));
        player.seek(player.end());
        let words = picture_text(&mut *player);
        assert!(words.contains(expected), "{actions}: {words}");
    }
}

#[test]
fn the_picture_names_the_tokens_that_the_nodes_really_have() {
    for (query, expected) in [
        ("data=2000&racks=3", "average (random tokens)"),
        ("data=2000&racks=3&allocation=allocated", "average (allocated tokens)"),
        ("data=2000&racks=2&allocation=allocated", "average (partly random tokens)"),
        (
            "data=2000&racks=3&allocation=allocated&servers=14&vnodes=256",
            "average (partly random tokens)",
        ),
        ("data=2000&own-servers=a,b,c&own-tokens=1/2000000/4000000", "average (your tokens)"),
        ("racks=3", "Random tokens"),
    ] {
        let words = picture_text(&mut *open(&format!("placement=cassandra&copies=3&{query}")));
        assert!(words.contains(expected), "{query}: {words}");
    }
}

#[test]
fn many_nodes_show_their_racks_and_their_extremes() {
    let mut player = at_end(&format!("{MANY}&do=1s:add"));
    let all = stored(&*player);
    let words = picture_text(&mut *player);
    let most = all.iter().copied().fold(0.0, f64::max);
    let least = all.iter().copied().fold(f64::MAX, f64::min);
    for expected in
        ["rack 1", "rack 3", &format!("{} Emptiest", gb(most)), &format!(": {}", gb(least))]
    {
        assert!(words.contains(expected), "{expected}: {words}");
    }
}

#[test]
fn no_flying_dot_hides_the_name_of_a_rack() {
    for query in [SIX_IN_THREE_RACKS, MANY] {
        let mut player = open(&format!("{query}&do=1s:add;4s:add"));
        for ((width, height), at) in
            SIZES.into_iter().flat_map(|size| [1_800_000, 4_900_000].map(|at| (size, at)))
        {
            player.seek(at);
            let scene = player.scene(&View::sized(width, height));
            let names: Vec<_> = scene
                .shapes()
                .filter_map(|shape| match shape {
                    Shape::Text { x, y, size, text, .. } if text.starts_with("rack ") => {
                        Some((*x, *y, *size))
                    }
                    _ => None,
                })
                .collect();
            assert_eq!(names.len(), 3, "{query} in {width} × {height}");
            for shape in scene.shapes() {
                let Shape::Dots { at: dots, .. } = shape else { continue };
                for (x, y, size) in &names {
                    // The name is about three times as wide as its font size.
                    let covers = |dot: &(f32, f32)| {
                        (*x..x + 3.0 * size).contains(&dot.0) && (y - size..*y).contains(&dot.1)
                    };
                    assert!(!dots.iter().any(covers), "{query} in {width} × {height}");
                }
            }
        }
    }
}

#[test]
fn what_moves_after_a_crash_is_said_to_need_removenode() {
    for (query, needs_removenode) in [
        (format!("{SIX_IN_THREE_RACKS}&do=1s:crash(2)"), true),
        ("placement=cassandra&servers=6&copies=3&do=1s:crash(2)".into(), true),
        (format!("{SIX_IN_THREE_RACKS}&do=1s:leave(2)"), false),
        ("servers=6&copies=3&do=1s:crash(2)".into(), false),
    ] {
        let mut player = open(&query);
        for at in [1_900_000, 10_000_000] {
            player.seek(at);
            assert_eq!(
                player.events()[1].text.contains("After “nodetool removenode”"),
                needs_removenode,
                "{query}"
            );
            for (width, height) in [(838.0, 460.0), (358.0, 480.0)] {
                let scene = player.scene(&View::sized(width, height));
                let mentions_removenode = |shape: &Shape| match shape {
                    Shape::Text { text, .. } => text.contains("removenode"),
                    _ => false,
                };
                assert_eq!(
                    scene.shapes().any(mentions_removenode),
                    needs_removenode,
                    "{query} at {at} in {width} × {height}"
                );
            }
        }
    }
}
