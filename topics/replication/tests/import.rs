//! A paste of `pg_stat_replication` sets up the run. Most files in `pastes/replicas/` were printed
//! by PostgreSQL 15.

use crate::import::IMPORTS;
use explainer::{Imported, Player};
use parsers::paste;

const TWO_REPLICAS: &str = include_str!("pastes/replicas/two-replicas.txt");

fn read(text: &str) -> Imported {
    paste::read(&IMPORTS[0], text.as_bytes()).result.expect("replicas")
}

/// A run that had quite other settings before the paste.
fn run_after(text: &str) -> Box<dyn Player> {
    let mut player =
        super::runs::run("replication?leaders=two&commit=off&confirm=3&apply-delay=700");
    assert_eq!(player.use_imported_data(read(text)), []);
    player
}

fn setting(player: &dyn Player, key: &str) -> Option<String> {
    player.link().parts.iter().find(|(name, _)| name == key).map(|(_, value)| value.to_string())
}

#[test]
fn the_run_has_the_pasted_replicas_and_their_lag() {
    let found = read(TWO_REPLICAS);
    assert_eq!(
        [&found.summary, &found.findings[0].head],
        ["2 replicas", "replica2 lags by 2,500 ms."]
    );
    let mut player = run_after(TWO_REPLICAS);
    player.act("load(20)").expect("a load");
    assert_eq!(setting(&*player, "apply-delay").as_deref(), Some("2500"));
    player.seek(sim::SECOND);
    let state = |id| player.describe_subject(cluster::node(id)).unwrap_or_default();
    assert!(
        state(1).contains("20 applied") && state(2).contains("20 on disk, 0 applied"),
        "{}",
        state(2)
    );
    assert_eq!(state(3), "");
}

#[test]
fn the_synchronous_replicas_decide_how_many_must_confirm() {
    for (states, confirm) in [
        ("async async", "0"),
        ("sync potential", "1"),
        ("sync sync async", "2"),
        ("quorum quorum", "1"),
    ] {
        let set = read(&format!("sync_state\n{}", states.replace(' ', "\n"))).set;
        assert!(set.contains(&("confirm", confirm.into())), "{states}: {set:?}");
    }
}

#[test]
fn the_lags_give_the_times_of_network_disk_and_replay() {
    let player =
        run_after("write_lag,flush_lag,replay_lag\n00:00:00.060,00:00:00.068,00:00:00.071");
    let found = ["delay", "disk", "replay", "apply-delay"].map(|key| setting(&*player, key));
    assert_eq!(found.each_ref().map(Option::as_deref), [Some("30"), Some("8"), Some("3"), None]);
}

#[test]
fn no_part_of_a_paste_makes_the_reader_panic() {
    for text in [
        include_str!("pastes/replicas/unicode-border.txt"),
        include_str!("pastes/replicas/expanded.txt"),
    ] {
        for (at, _) in text.char_indices().step_by(7) {
            for part in [&text[..at], &text[at..]] {
                assert!(
                    paste::read(&IMPORTS[0], part.as_bytes())
                        .result
                        .iter()
                        .all(|found| found.data.is_some())
                );
            }
        }
    }
}
