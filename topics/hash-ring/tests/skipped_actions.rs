//! Tests that actions which no longer fit the settings are only skipped, and come back when they
//! fit again. For example, `crash(5)` is skipped while there are three servers.
//!
//! Acting in the past starts a new *branch* of the run, and the old one keeps the later actions.

use explainer::Player;
use explainer::player::Change;
use sim::SECOND;

pub fn open(query: &str) -> Box<dyn Player> {
    (hash_ring::ENTRY.open)(&link::parse(&format!("#/hash-ring?{query}")).0).0
}

pub fn set_servers(player: &mut dyn Player, count: i64) {
    let index = player.schema().iter().position(|spec| spec.key == "servers").unwrap();
    player.set_setting(index, count);
}

pub fn actions(player: &dyn Player) -> Vec<String> {
    player.link().actions.into_iter().map(|(_, action)| action).collect()
}

#[test]
fn skipped_actions_come_back_on_every_branch() {
    let player = &mut *open("servers=5&do=2s:crash(5)");
    player.seek(SECOND);
    player.act("crash(4)").unwrap();
    set_servers(player, 3);
    player.apply(Change::Branch(0)).unwrap();
    assert_eq!((actions(player).len(), player.skipped_actions()), (0, 1));
    set_servers(player, 5);
    assert_eq!(actions(player), ["crash(5)"]);
    player.apply(Change::Branch(1)).unwrap();
    assert_eq!(actions(player), ["crash(4)"]);
}

#[test]
fn skipped_actions_outlast_undoing_and_acting() {
    let player = &mut *open("servers=5&do=1s:crash(1);2s:crash(5)");
    set_servers(player, 3);
    assert!(player.undo() && !player.undo());
    player.seek(3 * SECOND);
    player.act("crash(2)").unwrap();
    set_servers(player, 5);
    assert_eq!(actions(player), ["crash(5)", "crash(2)"]);
}

#[test]
fn an_earlier_action_leaves_skipped_actions_on_the_old_branch() {
    let player = &mut *open("servers=5&do=2s:crash(5)");
    set_servers(player, 3);
    player.act("crash(1)").unwrap();
    set_servers(player, 5);
    assert_eq!(actions(player), ["crash(1)"]);
    player.apply(Change::Branch(0)).unwrap();
    assert_eq!(actions(player), ["crash(5)"]);
}

#[test]
fn an_action_that_never_fitted_is_forgotten() {
    let player = &mut *open("servers=3&do=2s:crash(5)");
    set_servers(player, 5);
    assert_eq!((actions(player).len(), player.skipped_actions()), (0, 0));
}
