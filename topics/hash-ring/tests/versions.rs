//! Tests saving and restoring a `Version`, which is a snapshot of all that the user has put into a
//! run: settings, seed, actions and imported data.

use super::imports::read;
use super::skipped_actions::{actions, open, set_servers};
use explainer::Player;
use explainer::player::{Change, Version};
use sim::SECOND;

/// Restores a version at one second into the run. That takes several calls of `work`.
fn restore(player: &mut dyn Player, version: &Version) {
    player.begin_restore(version, SECOND);
    assert!(player.version().is_same(version) && player.work());
    while player.work() {}
    assert_eq!(player.now(), SECOND);
}

#[test]
fn a_version_has_settings_seed_branches_and_skipped_actions() {
    // Acting at 1 s leaves the later `crash(5)` on a branch of its own. With only three servers,
    // `crash(4)` is skipped.
    let player = &mut *open("servers=5&do=2s:crash(5)&t=1");
    player.act("crash(4)").unwrap();
    set_servers(player, 3);
    let saved = player.version();
    let digest = player.digest();

    // Change the seed, the actions, the settings and what is followed.
    player.begin(Change::Seed(99)).unwrap();
    assert!(!player.version().is_same(&saved));
    player.apply(Change::Reset).unwrap();
    set_servers(player, 9);
    player.set_follow(player.parse_subject("server-9"));
    assert!(player.followed().is_some());

    restore(player, &saved);
    assert_eq!((player.digest(), player.skipped_actions(), player.followed()), (digest, 1, None));

    // With five servers again, both branches have their actions.
    set_servers(player, 5);
    assert!(!player.version().is_same(&saved));
    assert_eq!(actions(player), ["crash(4)"]);
    player.apply(Change::Branch(0)).unwrap();
    assert_eq!(actions(player), ["crash(5)"]);
}

#[test]
fn a_version_has_data_that_is_too_large_for_a_link() {
    let player = &mut *open("");
    let [(first, digest), (second, _)] = ["user", "item"].map(|prefix| {
        let keys: String = (0..2_000).map(|number| format!("{prefix}:{number}\n")).collect();
        player.use_imported_data(read("keys", keys).result.unwrap_or_default());
        assert!(player.data_missing_from_link().is_some());
        player.seek(SECOND);
        (player.version(), player.digest())
    });
    assert!(!first.is_same(&second));
    restore(player, &first);
    assert_eq!(player.digest(), digest);
}

#[test]
fn a_version_with_other_actions_ends_like_a_link_with_those_actions() {
    // The first step leaves a part of the run, which `finish` computes.
    let mut opening =
        open("seed=1&do=1s:add").version().begin(&[(2 * sim::SECOND, "crash(1)".into())]);
    assert!(opening.step());
    let (sample, _) = opening.finish();
    let mut expected = open("seed=1&do=2s:crash(1)");
    expected.seek(expected.end());
    assert_eq!((sample.link(), sample.digest()), (expected.link(), expected.digest()));
}
