//! Tests the import of pasted configurations of Cassandra's drivers: which consistency levels they
//! lead to, which guarantees cannot be judged from them, and the *remedies* (changes that restore a
//! guarantee) that are then suggested.

use explainer::faults::{Plan, settings_of};
use explainer::pasted::Pasted;
use explainer::settings::Choice;
use quorum::REGISTRATION;
use quorum::faults::plan;
use quorum::settings::{Driver, Settings};
use testkit::Json;
use testkit::pastes::errors::run_of;

const KEYSPACE: &str =
    "CREATE KEYSPACE a WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};";

/// Summarises a paste, as in “java LOCAL_QUORUM LOCAL_QUORUM”: the driver and the levels of writes
/// and reads, followed by the checks that are in doubt, or “all”.
fn outcome(text: &str) -> String {
    let (run, complaints) = (REGISTRATION.entry.open)(&run_of(&REGISTRATION, text).expect(text));
    assert_eq!(complaints, [], "{text}");
    let settings: Settings = settings_of(&*run);
    let pasted = Pasted::of(&*run).expect(text);
    let guarantees = plan(&*run).expect(text).guarantees;
    let in_doubt = guarantees.iter().filter(|guarantee| {
        guarantee.premises.iter().any(|premise| pasted.doubt_about(premise.key).is_some())
    });
    let mut checks: Vec<_> = in_doubt.map(|guarantee| guarantee.check).collect();
    if checks.len() == guarantees.len() {
        checks = vec!["all"];
    }

    let run = [settings.driver.word(), settings.write_level.label(), settings.read_level.label()];
    [&run[..], &checks].concat().join(" ")
}

/// The guarantees of a run, each with its remedies.
fn plan_of(query: &str) -> Plan {
    let (link, _) = link::parse(&format!("#/quorum?{query}"));
    let (player, _) = (REGISTRATION.entry.open)(&link);
    plan(&*player).unwrap()
}

#[test]
fn the_defaults_are_those_of_the_real_drivers() {
    let recorded = super::runs::vectors("drivers");
    for row in &recorded {
        let minor_version = row.text("version").rsplit_once('.').unwrap().0;
        let is_recorded_driver = |readout: &Driver| {
            readout.label().to_lowercase().contains(row.text("driver"))
                && readout.label().contains(minor_version)
        };
        let levels: Vec<_> = Driver::all()
            .filter(is_recorded_driver)
            .map(|driver| driver.default_level().name())
            .collect();
        assert!(
            !levels.is_empty() && levels.iter().all(|level| *level == row.text("consistency")),
            "{row}: {levels:?}"
        );
    }
}

/// A case of `driver_pastes.txt` is a line `== OUTCOME`, and the paste below it.
#[test]
fn each_paste_leads_to_the_levels_that_its_requests_use() {
    let mut wrong = Vec::new();
    for case in include_str!("driver_pastes.txt").split("== ").skip(1) {
        let (expected, paste) = case.split_once('\n').unwrap();
        let found = outcome(&paste.replace("KEYSPACE_OF_3", KEYSPACE));
        if found != expected {
            wrong.push(format!("{paste}gives {found}, not {expected}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn every_remedy_for_cassandra_has_a_recipe_and_survives_a_restart() {
    for driver in Driver::all() {
        for layout in ["n=2", "n=3", "dcs=2&rf=2", "dcs=3&rf=3"] {
            let plan = plan_of(&format!("driver={}&wl=one&rl=one&{layout}", driver.word()));
            let remedies: Vec<_> =
                plan.guarantees.iter().flat_map(|guarantee| &guarantee.remedies).collect();
            assert!(!remedies.is_empty());
            for remedy in remedies {
                let recipe = remedy.recipe.as_ref().expect(&remedy.name);
                assert!(
                    !remedy.name.contains("ALL") && !remedy.name.contains("vector"),
                    "{}",
                    remedy.name
                );
                let adds_replica = format!("{:?}", recipe.instructions).contains("ALTER KEYSPACE");
                assert_eq!(
                    adds_replica,
                    layout.ends_with('2') && remedy.name.contains("QUORUM"),
                    "{}",
                    remedy.name
                );
            }
        }
    }
}

#[test]
fn a_remedy_is_spelled_for_the_driver() {
    for (driver, line) in [
        ("java", "datastax-java-driver.basic.request.consistency = LOCAL_QUORUM"),
        (
            "java3",
            "cluster.getConfiguration().getQueryOptions().setConsistencyLevel(ConsistencyLevel.\
             LOCAL_QUORUM);",
        ),
        ("spring", "spring.cassandra.request.consistency=LOCAL_QUORUM"),
        ("gocql", "cluster.Consistency = gocql.LocalQuorum"),
    ] {
        let recipe = plan_of(&format!("driver={driver}&wl=one&rl=one")).guarantees[0].remedies[0]
            .recipe
            .clone();
        assert!(recipe.unwrap().snippets()[0].ends_with(line), "{driver}");
        let above =
            if driver == "java3" { "Cluster cluster = Cluster.builder().build();\n" } else { "" };
        let paste = format!("{above}{line}");
        assert_eq!(
            outcome(&paste),
            format!("{driver} LOCAL_QUORUM LOCAL_QUORUM"),
            "pasted back, it is taken"
        );
    }
    // For Python, the remedy only names the setting.
    let line = "session.default_consistency_level = ConsistencyLevel.LOCAL_QUORUM";
    assert_eq!(outcome(line), "python LOCAL_QUORUM LOCAL_QUORUM");
}
