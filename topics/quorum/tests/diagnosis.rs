//! Tests the import of pasted errors and configurations of Cassandra. For each known error,
//! `errors.tsv` names a simulation run that reproduces it.

use quorum::REGISTRATION;
use testkit::pastes::errors;

#[test]
fn every_error_is_produced_by_its_run() {
    let table = include_str!("../src/import/errors.tsv");
    errors::every_error_is_produced_by_its_run(
        &REGISTRATION,
        table,
        "write_request_timeout: 500ms",
    );
}

#[test]
fn settings_are_taken_however_they_are_written() {
    // A pasted configuration, and the settings that it becomes.
    let cases = [
        (
            "CREATE KEYSPACE a WITH REPLICATION = {\n 'class': 'NetworkTopologyStrategy',\n 'x': 2,\n 'y': 2\n\
             };",
            "dcs=2&rf=2&driver=unknown",
        ),
        (
            "create keyspace a with replication={'class':'SimpleStrategy','replication_factor':'5'};\n\
             cqlsh> CONSISTENCY ONE;",
            "n=5&wl=one&rl=one&dcs=1&driver=unknown",
        ),
        (
            ") WITH gc_grace_seconds = 172800 AND read_repair = 'NONE'\n AND speculative_retry = '99p';",
            "grace=2&repair=off&driver=unknown",
        ),
        (
            "basic.request {\n  consistency = LOCAL_QUORUM\n  serial-consistency = SERIAL\n}",
            "wl=local-quorum&rl=local-quorum&driver=unknown",
        ),
        (
            "write_request_timeout_in_ms: 3000\ncounter_write_request_timeout_in_ms: 5000",
            "timeout=3000&driver=unknown",
        ),
        ("cluster.Consistency = gocql.LocalOne", "wl=local-one&rl=local-one&driver=gocql"),
        ("Cassandra.cluster(:consistency => :quorum)", "wl=quorum&rl=quorum&driver=unknown"),
        ("$b->withDefaultConsistency(Cassandra::CONSISTENCY_ALL);", "wl=all&rl=all&driver=unknown"),
        (
            "{ 'class' => 'NetworkTopologyStrategy', 'x' => 2, 'y' => 2 }",
            "dcs=2&rf=2&driver=unknown",
        ),
        ("s.setConsistencyLevel(ConsistencyLevel.ALL);", "wl=all&rl=all&driver=unknown"),
    ];
    for (text, expected) in cases {
        assert_eq!(errors::taken(&REGISTRATION, text), expected, "{text}");
    }
    for (text, _) in cases.iter().filter(|(_, expected)| !expected.is_empty()).take(3) {
        assert!(errors::produces(&REGISTRATION, text, ""), "the run of “{text}” does not open");
    }
}

#[test]
fn the_run_has_the_numbers_of_the_message() {
    for (text, event) in [
        (
            "Not enough replicas available for query at consistency QUORUM (5 required but only 4 \
             alive)",
            "would wait for 5",
        ),
        (
            "Not enough replicas available for query at consistency LOCAL_ONE (1 required but \
             only 0 alive)",
            "would wait for 1",
        ),
        (
            "timeout during read query at consistency ALL (2 responses were required but only 1 \
             replica responded)",
            "1 of 2 responses after",
        ),
        (
            "timeout during write query at consistency QUORUM (0 peer(s) acknowledged the write \
             over 3 required)",
            "only 0 of 3",
        ),
        (
            "info={'consistency': 'EACH_QUORUM', 'required_replicas': 2, 'alive_replicas': 1}",
            "UnavailableException",
        ),
    ] {
        assert!(errors::produces(&REGISTRATION, text, event), "{text}");
    }
}

#[test]
fn no_error_replaces_the_replication_factor() {
    let table = include_str!("../src/import/errors.tsv");
    for factors in ["'a': 1", "'a': 2", "'a': 3", "'a': 5", "'a': 3, 'b': 3"] {
        let keyspace = format!(
            "CREATE KEYSPACE k WITH replication = {{'class': 'NetworkTopologyStrategy', \
             {factors}}};"
        );

        // The errors that can no longer be reproduced if the pasted replication factors are kept.
        let lost =
            errors::errors_lost_by_keeping(&REGISTRATION, table, &keyspace, &["n", "rf", "dcs"]);
        let need_three_replicas =
            ["Digest mismatch", "MUTATION … messages were dropped", "InetAddress … is now DOWN"];
        assert_eq!(
            lost,
            if factors == "'a': 3" { &[] } else { &need_three_replicas[..] },
            "{factors}"
        );
    }

    let of_other_keyspace = "{'class': 'SimpleStrategy', 'replication_factor': 5}\n\
                             Not enough replicas available for query at consistency QUORUM \
                              (2 required but only 1 alive)";
    assert!(errors::produces(&REGISTRATION, of_other_keyspace, "would wait for 3"));
}

#[test]
fn a_cause_found_elsewhere_in_the_paste_is_reported_before_the_error() {
    let paste = |setting: &str, second_node: &str| {
        format!(
            "{setting}\nNot enough replicas available for query at consistency ALL \
             (2 required but only 1 alive)\n\
             Datacenter: east\nUN  192.0.2.1  1 KiB  16\n{second_node}  192.0.2.2  1 KiB  16"
        )
    };
    let keyspace = |factors: &str| format!("{{'class': 'NetworkTopologyStrategy', {factors}}}");
    errors::assert_first_findings(
        &REGISTRATION,
        &[
            (
                &paste(&keyspace("'East': 2"), "UN"),
                "The keyspace has replicas in none of the listed data centres.",
            ),
            (
                &paste(&keyspace("'east': 1, 'west': 1"), "UN"),
                "The keyspace asks for replicas in a data centre that",
            ),
            (
                &paste(&keyspace("'east': 3"), "UN"),
                "The keyspace asks for 3 replicas in “east”, but nodetool lists",
            ),
            (&paste(&keyspace("'east': 2"), "DN"), "192.0.2.2 is down."),
            (
                &paste(".withLocalDatacenter(\"dc1\")", "UN"),
                "The driver’s local data centre is not among",
            ),
            (&paste(".withLocalDatacenter(name)", "UN"), "Too few replicas were alive"),
            (&paste("local-datacenter = east", "UN"), "Too few replicas were alive"),
            (
                &paste("write_request_timeout: 2s\nwrite_request_timeout_in_ms: 900", "UN"),
                "The paste has two values",
            ),
        ],
    );
}
