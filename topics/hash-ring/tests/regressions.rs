//! Bugs that random walks, soak tests and surveys of settings have found. Each test opens the link
//! that showed the bug.

use explainer::View;
use link::Link;
use sim::time;
use testkit::walks::{assert_link_opens_same_run, assert_shapes_inside};

/// Found by a random walk: keys that moved between two servers at the bottom swung out of the
/// picture on their way.
#[test]
fn moving_keys_stay_in_the_picture() {
    let url = "#/hash-ring?vnodes=1&placement=cassandra&bound=115&capacity=48&own-servers=10.0.0.\
               1,10.0.0.2,10.0.0.3&own-tokens=-9223372036854775808/-3074457345618258603/\
               3074457345618258602&seed=15240454736931055229&do=2.12s:add;2.12s:leave(3);3.98s:\
               restart(1)";
    let (mut player, complaints) = (hash_ring::ENTRY.open)(&link::parse(url).0);
    assert_eq!(complaints, []);
    for moment in 0..60 {
        player.seek(4 * time::SECOND + moment * time::SECOND / 30);
        assert_shapes_inside(&player.scene(&View::sized(1_240.0, 800.0)), url);
    }
}

/// The example lookups keep the opening picture moving, here for 20 seconds, without any press.
#[test]
fn example_lookups_move_for_as_long_as_their_setting_says() {
    let (mut player, complaints) =
        (hash_ring::ENTRY.open)(&link::parse("#/hash-ring?names=shop&lookups=20").0);
    assert_eq!(complaints, []);
    let mut shapes_at = |milliseconds: u64| {
        player.seek(milliseconds * time::MS);
        format!("{:?}", player.scene(&View::sized(850.0, 470.0)).shapes().collect::<Vec<_>>())
    };
    assert!(shapes_at(19_000).contains("lookup"));
    assert!(shapes_at(19_000) != shapes_at(19_200));
    assert!(shapes_at(20_000) == shapes_at(21_000));
}

/// Found by reading the code: a run accepted more actions than its link can carry.
#[test]
fn a_run_has_no_more_actions_than_its_link() {
    let entry = &hash_ring::ENTRY;
    let (mut player, _) = (entry.open)(&Link { slug: "hash-ring".into(), ..Link::default() });
    for _ in 0..link::MAX_ACTIONS {
        player.act("hot(5)").expect("as often as a link carries it");
    }
    let why = player.act("hot(5)").expect_err("one too many");
    assert!(why.contains("undo some first"), "{why}");
    assert_link_opens_same_run(entry, &*player);
    assert!(player.undo() && player.act("cool").is_ok());
}

/// Impossible actions in a link are skipped and do not extend the run.
#[test]
fn impossible_actions_make_no_run_longer() {
    // The length of the run, and the number of complaints about the link.
    let end = |query: &str| {
        let (link, _) = link::parse(&format!("#/hash-ring?servers=3&{query}"));
        let (player, complaints) = (hash_ring::ENTRY.open)(&link);
        (player.end(), complaints.len())
    };

    let (plain, _) = end("do=1s:leave(2)");
    assert_eq!(end("do=1s:leave(2);40s:leave(9)"), (plain, 1));
    assert_eq!(end("do=0.5s:leave(9);1s:leave(2)"), (plain, 1));
}

#[test]
fn with_one_replica_a_node_that_is_down_takes_its_share_of_the_keys_out_of_service() {
    let import =
        hash_ring::REGISTRATION.imports.iter().find(|import| import.kind == "cassandra").unwrap();
    let answer =
        parsers::paste::read(import, include_bytes!("pastes/cassandra/one-down-with-keyspace.txt"));
    let run = link::Link {
        slug: "hash-ring".into(),
        at: Some(5 * sim::SECOND),
        ..*answer.result.unwrap().run.unwrap()
    };
    let lost = super::runs::value_of(link::write(&run).trim_start_matches("#/"), "lost");
    assert!((200.0..300.0).contains(&lost), "{lost} of 1,000 keys, with one of four nodes down");
}
