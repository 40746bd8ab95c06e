//! Tests the import of pasted error messages and configurations. For each known error, `errors.tsv`
//! names a simulation run that reproduces it.

use hash_ring::REGISTRATION;
use testkit::pastes::errors;

#[test]
fn every_error_is_produced_by_its_run() {
    let table = include_str!("../src/import/errors.tsv");
    errors::every_error_is_produced_by_its_run(&REGISTRATION, table, "cluster-enabled yes");
}

#[test]
fn no_error_replaces_the_replication_factor() {
    let table = include_str!("../src/import/errors.tsv");
    let configuration = "allocate_tokens_for_local_replication_factor: 2";

    // The errors that can no longer be reproduced if the pasted replication factor is kept.
    let lost = errors::errors_lost_by_keeping(&REGISTRATION, table, configuration, &["copies"]);
    // In the model, a replica always takes over.
    assert_eq!(lost, ["Not all … slots are covered", "CLUSTERDOWN"]);
    let decommission =
        "Not enough live nodes to maintain replication factor\nreplication_factor: 2";
    assert!(errors::produces(&REGISTRATION, decommission, "refuses such a decommission"));
}

#[test]
fn settings_are_taken_however_they_are_written() {
    // A pasted configuration, and the settings that it becomes.
    let cases = [
        ("num_tokens: 256\nstream_throughput_outbound: 48MiB/s", "vnodes=256&stream=48"),
        ("hash-type consistent\nhash-balance-factor 150", "placement=bounded&bound=150"),
        (
            "lb_policy: MAGLEV\nmaglev_lb_config:\n  table_size: 65537",
            "placement=maglev-xx&table=65537",
        ),
        ("cluster-enabled yes", "placement=redis"),
        ("cluster_enabled:1", ""),
    ];
    for (text, expected) in cases {
        assert_eq!(errors::taken(&REGISTRATION, text), expected, "{text}");
    }
    for (text, _) in cases.iter().filter(|(_, expected)| !expected.is_empty()).take(3) {
        assert!(errors::produces(&REGISTRATION, text, ""), "the run of “{text}” does not open");
    }
}
