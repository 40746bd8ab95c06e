//! The tests that every topic must pass, and this topic's own.
//!
//! Runs are given as links: `do=1s:move(2,4)` moves shard 2 to machine 4 after a second.
#![cfg(test)]

mod dragging;
mod recorded;

use sharding::REGISTRATION;
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 300,
    must_hold: must_hold,
    features: [agreement, imports, pastes, recordings, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "kept" => {
            !facts.is("move", &["no-catch-up"])
                && (facts.is("old-owner", &["redirects"]) || facts.n("stale") == 0)
        }
        "once" => !facts.is("move", &["no-snapshot"]),
        "targeted" => {
            facts.is("by", &["function"]) || (facts.is("key", &["user"]) && facts.n("salt") == 1)
        }
        _ => false,
    }
}

#[test]
fn only_the_faulty_moves_lose_or_double_rows() {
    let procedures: [(&str, &[&str]); 6] = [
        ("move=live", &[]),
        ("move=locked", &[]),
        ("stale=5", &[]),
        ("stale=5&old-owner=accepts", &["kept"]),
        ("move=no-catch-up", &["kept"]),
        ("move=no-snapshot", &["once"]),
    ];
    for (settings, expected) in procedures {
        for (seed, method) in (1..=12).zip(["range", "hash", "directory"].iter().cycle()) {
            let moves = "1s:move(2,4);2s:move(2,1)";
            let link = format!("sharding?{settings}&by={method}&writes=16&seed={seed}&do={moves}");
            let broken: Vec<_> =
                runs::broken(&link).into_iter().filter(|check| *check != "even").collect();
            assert_eq!(broken, expected, "{link}");
        }
    }
}

#[test]
fn every_way_to_split_finds_the_same_rows() {
    for query in ["user(17)", "product(7)", "latest", "join(3)"] {
        let found = |settings: &str| {
            runs::value_of(
                &format!("sharding?{settings}&celebrity=30&do=1s:grow;20s:{query}&t=23"),
                "found",
            )
        };
        let expected = found("shards=1");
        assert!(expected > 0.0);
        for method in ["range", "hash&salt=5", "directory", "function"] {
            for key in ["user", "time", "country"] {
                assert_eq!(
                    found(&format!("by={method}&key={key}&index=global")),
                    expected,
                    "{query} {method} {key}"
                );
            }
        }
    }
}

#[test]
fn a_view_makes_joins_cheaper_and_writes_dearer() {
    let value_of = |products, action, key| {
        runs::value_of(&format!("sharding?products={products}&writes=0&do=0:{action}"), key)
    };
    assert_eq!(value_of("view", "join(17)", "found"), value_of("sharded", "join(17)", "found"));
    assert_eq!(
        (value_of("sharded", "join(17)", "rounds"), value_of("view", "join(17)", "rounds")),
        (2.0, 1.0)
    );
    assert_eq!(
        (value_of("sharded", "write", "written"), value_of("view", "write", "written")),
        (1.0, 2.0)
    );
    assert_eq!(
        value_of("view", "rename(7)", "written"),
        1.0 + value_of("view", "product(7)", "found")
    );
}

#[test]
fn logical_shards_move_about_the_share_of_the_new_machine() {
    let moved = |shards| {
        runs::value_of(
            &format!("sharding?by=hash&key=time&machines=3&shards={shards}&writes=0&do=0:grow"),
            "moved",
        )
    };
    // From 3 shards to 4, a hash moves three quarters of the rows. Of 12 shards, the fourth machine
    // takes over a quarter.
    assert!((65.0..85.0).contains(&moved(3)));
    assert!((18.0..32.0).contains(&moved(12)));
}

#[test]
fn parts_are_drawn_as_partitions_until_they_have_several_machines() {
    let shows = |settings: &str, name: &str| {
        let scene = runs::run(&format!("sharding?writes=0&{settings}"))
            .scene(&explainer::View::sized(760.0, 460.0));
        scene
            .shapes()
            .any(|shape| matches!(shape, draw::scene::Shape::Text { text, .. } if text == name))
    };
    assert!(shows("shards=1&machines=2", "Table"));
    assert!(shows("machines=1", "Partition 2") && !shows("machines=1", "Shard 2"));
    assert!(shows("machines=2", "Shard 2"));
}

#[test]
fn pasted_rows_are_stored_in_a_link_and_keep_their_order() {
    // The column `id` has the values 0, 5, 10 and so on. `%0A` is a line break.
    let rows: String = (0..24).map(|row| format!("%0A{}", row * 5)).collect();
    let link = format!("sharding?rows=id{rows}");
    assert_eq!(
        runs::value_of(&link, "busiest"),
        100.0,
        "a rising number sends every write to the last range"
    );
    let player = runs::run(&format!("{link}&do=3s:keys(2,4)"));
    assert!(player.events().last().is_some_and(|event| event.head == "Rows with id 5 to 15"));
    assert_eq!(runs::run(&link::write(&player.link()).replace("#/", "")).digest(), player.digest());
}

#[test]
fn a_new_machine_waits_for_a_moving_shard() {
    use sharding::settings::Setting;
    let mut run = runs::run("sharding?do=1s:move(1,2)&t=1.2");
    run.seek(run.ready_at("grow"));
    run.act("grow").unwrap();
    assert_eq!(run.present_values(), [Setting::Shards.to(5), Setting::Machines.to(5)]);
}

#[test]
fn the_note_names_a_change_of_a_machine() {
    for (action, words) in [("grow", "Machine E joins"), ("slow(1)", "Machine A is slow")] {
        assert!(
            runs::texts(&format!("sharding?do=0:latest;2s:{action}&t=3")).join(" ").contains(words)
        );
    }
}
