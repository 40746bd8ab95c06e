//! Checks that the picture stays truthful when the user acts beyond the opening scenario. A run is
//! given as a link: `do=10ms:crash(1)&t=50ms` crashes server 1 (called A) after 10 ms, and stops at
//! 50 ms.

use super::runs::{texts, value_of};

#[track_caller]
fn assert_says(query: &str, words: &str) {
    let all = texts(&format!("replication?{query}")).join(" ").replace('\u{a0}', " ");
    assert!(all.contains(words), "“{words}” is not in: {all}");
}

#[test]
fn the_note_follows_an_action_among_automatic_writes() {
    assert_says("rate=15&delay=30&do=710ms:write(1)&t=750ms", "Your write v12 goes to A");
    assert_says("rate=15&do=710ms:lag(3,100)&t=750ms", "C takes 110 ms");
}

#[test]
fn the_note_promises_no_failover_without_servers() {
    assert_says("servers=2&do=10ms:crash(1);20ms:crash(2)", "All servers are down");
}

#[test]
fn the_peak_lag_outlasts_the_catching_up() {
    let link = "replication?do=0:lag(3,100);10ms:write(1);20ms:write(1)";
    assert_eq!([value_of(link, "lag"), value_of(link, "peak-lag")], [0.0, 2.0]);
}

#[test]
fn the_setting_shows_that_the_leader_has_stopped_waiting() {
    use crate::settings::{Action, CommitMode, Setting, Settings};
    use explainer::{Actions, SettingsSchema};
    let mut world =
        crate::World::build(&Settings { commit_mode: CommitMode::On, ..Settings::new() }, 1);
    world.act(world.now, &Action::WaitFor("local".into())).unwrap();
    assert!(world.present_values().contains(&Setting::CommitMode.to(CommitMode::Local)));
}

#[test]
fn a_restarted_leader_is_not_called_new() {
    assert_says(
        "commit=off&failover=manual&do=0.1s:write(1);0.2s:crash(1);0.4s:restart(1)",
        "restarted leader A",
    );
}
