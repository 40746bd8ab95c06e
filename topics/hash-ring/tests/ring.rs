//! Tests of the consistent-hashing topic that the test suite shared by all topics does not cover:
//! lookups, failures, links and extreme layouts.

use draw::scene::Shape;
use explainer::{Parts, Player, View};
use parsers::paste::Paste;

/// Opens a run from the query of its link, such as `servers=3&do=1s:crash(2)`, in which server 2
/// crashes after one second.
pub fn open(query: &str) -> Box<dyn Player> {
    let (link, complaints) = link::parse(&format!("#/hash-ring?{query}"));
    let (player, more) = (hash_ring::ENTRY.open)(&link);
    assert!(complaints.is_empty() && more.is_empty(), "{complaints:?} {more:?}");
    player
}

/// Servers that fail at the same moment are one change and one event, however many there are.
#[test]
fn a_thousand_failures_at_once_are_one_event() {
    let mut player = open("servers=1000&vnodes=4&keys=10000&capacity=60&do=1s:hot(50)");
    player.seek(player.end());
    assert!(player.events().len() < 40, "{} events", player.events().len());
    assert!(player.events().iter().any(|event| event.head.contains("more fail under their load")));
    let up = player
        .readouts()
        .into_iter()
        .find(|readout| readout.key == "up")
        .and_then(|readout| readout.value);
    assert_eq!(up, Some(0.0));
}

/// A lookup's events appear in step with its animation. A new lookup cancels the previous lookup's
/// remaining events.
#[test]
fn a_lookup_is_narrated_as_it_is_shown() {
    let mut player = open("do=0.5s:lookup(user:8812);1s:lookup(cart:77)");
    let mut event_count = 0;
    for tenth in 0..100 {
        player.seek(tenth * 100_000);
        assert!(player.events().iter().all(|event| event.at <= player.now()));
        assert!(player.events().len() >= event_count);
        event_count = player.events().len();
    }
    let heads: Vec<&str> = player.events().iter().map(|event| event.head.as_str()).collect();
    assert_eq!(heads.iter().filter(|head| head.contains("holds the key")).count(), 1, "{heads:?}");
}

#[test]
fn a_lookup_by_mod_n_states_the_remainder_that_chooses_the_server() {
    for key in ["user:8812", "cart:77", "mug:9151"] {
        let mut player = open(&format!("placement=mod-n&servers=7&do=0s:lookup({key})"));
        player.seek(player.end());
        let log: String =
            player.events().iter().map(|event| format!("{} {} ", event.head, event.text)).collect();
        let remainder: u64 =
            log.split_once(" mod 7 = ").unwrap().1.split(',').next().unwrap().parse().unwrap();
        assert!(log.contains(&format!("cache-{} holds the key", remainder + 1)), "{log}");
    }
}

/// Lost keys are not counted on any server, so the counts of the servers and the lost keys add up
/// to all keys.
#[test]
fn lost_keys_are_on_no_server() {
    let mut player = open("do=1s:crash(2)&keys=1000");
    player.seek(player.end());
    let lost = player
        .readouts()
        .into_iter()
        .find(|readout| readout.key == "lost")
        .and_then(|readout| readout.value);
    let held: i64 = (1..=5)
        .filter_map(|id| player.subject_state(player.parse_subject(&format!("server-{id}"))?))
        .filter_map(|state| {
            state.strip_suffix(" keys").and_then(|n| n.replace(',', "").parse::<i64>().ok())
        })
        .sum();
    assert_eq!(held + lost.unwrap_or(0.0) as i64, 1_000);
    assert!(lost > Some(0.0));
}

/// A link carries the layout of the reader's own cluster. If the data is too large for a link, the
/// page says so.
#[test]
fn links_carry_imported_clusters() {
    for (key, paste) in [
        (
            "redis",
            "a 10.0.0.1:6379@1 master - 0 0 1 connected 0-5460\n\
             b 10.0.0.2:6379@1 master - 0 0 2 connected 5461-16383\n",
        ),
        (
            "nodetool",
            "10.0.0.1 r Up Normal 1 KiB 50% -4611686018427387904\n\
             10.0.0.2 r Up Normal 1 KiB 50% 4611686018427387904\n",
        ),
    ] {
        let mut player = open("keys=500");
        let import =
            hash_ring::REGISTRATION.imports.iter().find(|import| import.key == key).expect("there");
        let mut reader = Paste::of(import);
        reader.push(paste.as_bytes());
        assert!(player.use_imported_data(reader.finish().result.expect("understood")).is_empty());
        let text = link::write(&player.link());
        let copy = open(text.split_once('?').map_or("", |(_, query)| query));
        assert_eq!(copy.digest(), player.digest(), "{text}");
    }

    // Too many keys for a link.
    let many: String = (0..5_000).map(|i| format!("key:{i}\n")).collect();
    let mut player = open("");
    let mut reader = Paste::of(&hash_ring::REGISTRATION.imports[0]);
    reader.push(many.as_bytes());
    player.use_imported_data(reader.finish().result.expect("understood"));
    let text = link::write(&player.link());
    let (parsed, _) = link::parse(&text);
    let (_, complaints) = (hash_ring::ENTRY.open)(&parsed);
    assert!(
        complaints.iter().any(|complaint| complaint.part == "Your data"),
        "{text} {complaints:?}"
    );
}

/// The readout `key` at the end of a run.
fn value_of(query: &str, key: &str) -> Option<f64> {
    let mut player = open(query);
    player.seek(player.end());
    player.readouts().into_iter().find(|readout| readout.key == key)?.value
}

/// A server that crashed comes back without data, even if it restarts at once.
#[test]
fn a_restarted_server_has_no_keys() {
    let lost = |query: &str| value_of(query, "lost").unwrap_or(0.0);
    let both = lost("copies=2&do=1s:crash(2);1.5s:crash(4)");
    assert!(both > 0.0);
    assert_eq!(lost("copies=2&do=1s:crash(2);1.4s:restart(2);1.5s:crash(4)"), both);
    assert_eq!(
        lost("copies=2&do=1s:crash(2);1.4s:restart(2);5s:crash(4)"),
        0.0,
        "after 3.6 s the server has its copies again"
    );
}

/// A server that is overloaded from the start fails without any action to trigger it.
#[test]
fn an_overload_needs_no_change_to_begin() {
    assert!(value_of("capacity=110", "up") < Some(5.0));
    assert_eq!(value_of("vnodes=100&capacity=170", "up"), Some(5.0));
}

#[test]
fn a_server_with_nothing_to_hand_over_leaves_at_once() {
    let mut player = open("servers=3&copies=3&do=1s:leave(2);10s:restart(2)");
    player.seek(player.end());
    assert!(
        player.subject_state(player.parse_subject("server-2").unwrap()).unwrap().contains("keys")
    );
}

/// Redis Cluster: a master that comes back still has its slots if no replica was promoted, and a
/// new replica can be promoted.
#[test]
fn slots_go_to_a_replica_or_wait_for_their_master() {
    let owned = |query: &str| {
        let mut player = open(query);
        player.seek(player.end());
        player
            .checks()
            .iter()
            .all(|check| check.key != "one-owner" || check.verdict == explainer::Verdict::Holds)
    };
    assert!(owned("placement=redis&copies=2&do=1s:crash(2);10s:crash(1)"));
    let mut player = open("placement=redis&do=1s:crash(2);10s:restart(2);20s:lookup(cart:2305)");
    player.seek(player.end());
    let log: Vec<&str> = player.events().iter().map(|event| event.head.as_str()).collect();
    assert!(log.contains(&"cache-2 owns the key, but its value is lost."), "{log:?}");
}

/// With bounded loads, a lookup finds the server that the key overflowed to.
#[test]
fn a_lookup_respects_the_bound() {
    let mut overflows = 0;
    for seed in 1..40 {
        let run = format!("placement=bounded&servers=5&vnodes=1&bound=105&seed={seed}");
        let player = open(&run);
        let key = player.parse_subject("key-900").unwrap();
        let name = player.subject_name(key).unwrap();
        let state = player.subject_state(key).unwrap();
        let mut asked = open(&format!("{run}&do=0.1s:lookup({name})"));
        asked.seek(asked.end());
        let event =
            asked.events().iter().find(|event| event.head.contains("holds the key")).unwrap();
        assert_eq!(
            event.head,
            format!("{} holds the key.", state.strip_prefix("on ").unwrap()),
            "{run}, {name}"
        );
        if event.text.contains("which is full") {
            overflows += 1;
        }
        assert!(
            !asked.events().iter().any(|event| event.head.contains("Copies")),
            "there is one copy"
        );
    }
    assert!(overflows > 5, "{overflows}");
}

/// If servers have few keys, their loads differ by chance alone. The theoretical value of the
/// spread takes that into account.
#[test]
fn theory_includes_the_chance_of_few_keys() {
    let mut player = open("servers=50&vnodes=1000");
    player.seek(0);
    let spread = player.readouts().into_iter().find(|readout| readout.key == "spread").unwrap();
    let theory: f64 =
        spread.label.split("theory ").nth(1).unwrap().split('%').next().unwrap().parse().unwrap();
    assert!((theory - 22.3).abs() < 0.2, "{}", spread.label);
    assert!((spread.value.unwrap() / theory - 1.0).abs() < 0.4);
}

fn assert_finite_at_every_size(player: &mut dyn Player, query: &str) {
    let is_finite = |shape: &Shape| {
        let (left, top, right, bottom) = shape.bounds();
        [left, top, right, bottom].into_iter().all(f32::is_finite)
    };
    for width in (120..1_500).step_by(230) {
        for height in [90.0, 300.0, 900.0] {
            for parts in [Parts::NONE, Parts::ALL.with_buttons(player.parts())] {
                let scene = player.scene(&View { parts, ..View::sized(width as f32, height) });
                assert!(scene.shapes().all(is_finite), "{query} at {width}×{height}");
            }
        }
    }
}

/// The smallest and the most broken clusters have a picture at every size, before and after a
/// change.
#[test]
fn every_layout_is_drawn_at_every_size() {
    let layouts = [
        "own-servers=a&own-down=1",
        "own-servers=a,b,c&own-down=1,2,3",
        "own-servers=a,b&own-slots=16384*0&placement=redis",
        "own-servers=a,b&own-slots=8192*1,8192*2&own-down=2&placement=redis&copies=2",
        "own-servers=a&own-tokens=0&placement=cassandra",
        "own-servers=a,b&own-tokens=0/&placement=cassandra&copies=3",
        "own-keys=one",
        "names=shop&servers=3&vnodes=2&keys=24&copies=2",
    ];
    let placements =
        ["ring", "ketama", "cassandra", "redis", "mod-n", "rendezvous", "maglev", "bounded"];
    let single =
        placements.map(|placement| format!("servers=1&keys=1&vnodes=1&placement={placement}"));
    for query in layouts.map(String::from).iter().chain(&single) {
        for then in ["", "&do=1s:add", "&do=1s:crash(1)"] {
            let (link, _) = link::parse(&format!("#/hash-ring?{query}{then}"));
            let (mut player, _) = (hash_ring::ENTRY.open)(&link);
            for at in [0, 1_500_000, player.end()] {
                player.seek(at);
                assert_finite_at_every_size(&mut *player, &format!("{query}{then}"));
            }
            assert!(!player.describe().is_empty() && !player.events().is_empty());
            let _ = (player.charts(), player.readouts(), player.checks(), player.action_buttons());
        }
    }
}

/// In large runs, not every action has a checkpoint, but seeking still reaches any moment.
#[test]
fn runs_of_large_rings_go_back_to_any_moment() {
    let adds =
        |n: u32| (1..=n).map(|second| format!("{second}s:add")).collect::<Vec<_>>().join(";");
    let query = |n: u32| format!("servers=1000&vnodes=1000&keys=200&do={}", adds(n));
    let mut player = open(&query(24));
    player.seek(player.end());
    let last = player.digest();
    player.seek(7_500_000);
    let mut shorter = open(&query(7));
    shorter.seek(7_500_000);
    assert_eq!(player.digest(), shorter.digest());
    player.seek(player.end());
    assert_eq!(player.digest(), last);
}
