//! Deleting before the write, local caches, and lost deletes.

use super::*;
use explainer::SettingRules;

/// Ann and Ben cache the mug, and Ann writes it. Then Ben reads at once, Ann reads, and Ben reads
/// again.
const TWO_READERS: &str =
    "1ms:read(1,1);2ms:read(2,1);30ms:write(1,1);56ms:read(2,1);90ms:read(1,1);99ms:read(2,1)";

fn versions_read(settings: &str, actions: &str) -> Vec<Version> {
    user_reads(&run(&format!("rate=0&warm=0&clients=2&{settings}&do={actions}")))
        .iter()
        .map(|&(_, _, version, _)| version)
        .collect()
}

#[test]
fn a_read_during_a_slow_write_undoes_an_early_delete() {
    let actions = "1ms:slowdb(3);2ms:write(1,1);9ms:slowdb(1);10ms:read(2,1);90ms:read(2,1)";
    assert_eq!(versions_read("write=delete-first", actions), [0, 0]);
    assert_eq!(versions_read("write=delete-first&flight=lease", actions), [0, 0]);
    assert_eq!(versions_read("write=delete", actions), [0, 1]);
    assert_eq!(versions_read("write=delete-first", TWO_READERS)[2..], [1, 1, 1]);
}

#[test]
fn a_local_copy_is_stale_until_a_delete_reaches_it() {
    for (settings, versions) in [
        ("nodes=3", [1, 1, 1]),
        ("place=local", [0, 1, 0]),
        ("place=local&write=through&read=through", [0, 1, 0]),
        ("place=local&write=around", [0, 0, 0]),
        ("place=local&write=log", [0, 1, 1]),
        ("place=local&ttl=60", [0, 1, 1]),
        ("place=broadcast", [0, 1, 1]),
        ("place=broadcast&write=around", [0, 1, 1]),
        ("place=broadcast&broadcast=1", [1, 1, 1]),
        ("place=broadcast&lose=1000000", [0, 1, 0]),
    ] {
        assert_eq!(versions_read(settings, TWO_READERS)[2..], versions, "{settings}");
    }
}

#[test]
fn each_server_loads_for_itself_even_with_leases() {
    assert_eq!(
        run("rate=0&warm=0&place=local&flight=lease&clients=4&do=1ms:burst(20,1)").stats().db_reads,
        4
    );
}

#[test]
fn a_paused_server_handles_a_broadcast_afterwards() {
    let query = "rate=0&place=broadcast&keys=1&do=1ms:pause(2,60);2ms:write(1,1)";
    assert_eq!(
        [50, 70].map(|ms| run_until(query, ms * MS).entry_in(1, 0).is_some()),
        [true, false]
    );
}

#[test]
fn the_check_for_stale_reads_names_the_writer_and_the_copy() {
    let world = run(&format!("rate=0&warm=0&place=local&fresh=on&do={TWO_READERS}"));
    let why = counterexample(&world, "fresh");
    assert!(why.starts_with("[Ann]") && why.ends_with("still in Ben’s cache"), "{why}");
    assert_eq!(counterexample(&world, "ryw"), "");
}

#[test]
fn only_the_next_delete_is_lost() {
    let actions = "1ms:read(1,1);2ms:lose-delete;30ms:write(1,1);60ms:read(1,1);70ms:write(1,1);\
                   99ms:read(1,1)";
    assert_eq!(versions_read("write=delete", actions), [0, 0, 2]);
}

#[test]
fn combinations_without_a_model_say_so() {
    assert!(parse_query("place=local&write=back").0.caveats()[0].1.contains("uses write-through"));
    for query in ["steady=on&place=local", "steady=on&entries=10&rule=lfu"] {
        assert!(run(query).events()[0].text.contains("no formula"), "{query}");
    }
}
