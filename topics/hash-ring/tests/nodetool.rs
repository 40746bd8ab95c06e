//! Compares the finding about nodes that are down with the requests that a real cluster has
//! refused.

use super::imports::read;
use super::runs;
use testkit::{Json, Value};

/// What the import says about the requests that fail, given the output of `nodetool status`.
fn effect_of_down_nodes(listing: &str) -> String {
    let findings = read("nodetool", listing).findings();
    findings.into_iter().find(|finding| finding.head.ends_with(" down.")).expect(listing).reason
}

/// Whether somebody who knows the keyspace's settings concludes that QUORUM works.
fn promises_quorum(effect: &str, keyspace: &Value) -> bool {
    if let Some((_, rest)) = effect.split_once("unless the replication factor is above ") {
        return keyspace.u32("replicas") <= rest.split(',').next().unwrap().parse().unwrap();
    }
    let has_other_strategy =
        effect.contains("NetworkTopologyStrategy") && keyspace.text("strategy") == "SimpleStrategy";
    effect.contains("still have a quorum") && !has_other_strategy
}

#[test]
fn findings_predict_the_recorded_refusals() {
    let cases = runs::vectors("nodetool_status");
    let mut wrong = String::new();
    for case in &cases {
        let effect = effect_of_down_nodes(case.text("status"));
        let has_quorum = case.u32("refused_quorum_reads") + case.u32("refused_quorum_writes") == 0;
        let fails_at_one = case.u32("refused_reads_at_one") > 0;
        if promises_quorum(&effect, case) != has_quorum
            || effect.contains("even at ONE") != fails_at_one
        {
            wrong += &format!("{effect}\n{case}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    runs::agrees(
        "listings of “nodetool status” with nodes down: a running Cassandra 5.0.9 in three racks, \
         on whether requests at QUORUM and reads at ONE are refused; several data centres and \
         leaving nodes are left out",
        cases.len(),
    );
}

#[test]
fn a_lost_rack_keeps_its_quorum_only_if_nothing_else_is_in_doubt() {
    let listing = include_str!("pastes/cassandra/rack-down.txt");
    let keeps_quorum =
        |listing: &str| effect_of_down_nodes(listing).contains("still have a quorum");
    assert!(keeps_quorum(listing));

    // A leaving node, an unknown status, an unknown rack, and a node in another rack.
    for (old, new) in [("DN", "DL"), ("UN", "?N"), ("rack1", "UNKNOWN_RACK"), ("rack1", "rack2")] {
        assert!(!keeps_quorum(&listing.replacen(old, new, 1)), "{new}");
    }
    assert!(
        !keeps_quorum(&listing.replace("rack1", "rack2")),
        "with two racks, either may have two replicas"
    );
}
