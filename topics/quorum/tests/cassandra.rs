//! Compares the model with recordings of real Cassandra nodes, which `recorder/record.py` makes.
//!
//! A `Script` is a run's operations in a form that can be replayed on Cassandra. `Script::of`
//! refuses a link whose settings Cassandra does not have.

use super::runs;
use explainer::{SettingRules, SettingsSchema, Verdict};
use quorum::Settings;
use quorum::script::Script;
use quorum::settings::Setting;
use serde_json::Value;
use teaching::lesson::archive::step_named;
use testkit::Json;
use testkit::comparison::{Comparison, assert_all_agree};

fn script_of(link: &str) -> Result<Script, String> {
    Script::of(link, |lesson, step| Some(step_named(&quorum::ENTRY, lesson, step)?.link()))
}

/// Runs a recorded script in the model, and tabulates both sides for each operation.
fn compare(real: &Value) -> Comparison {
    let link = real.text("link");
    let ours = script_of(link).unwrap_or_else(|why| panic!("{link}: {why}"));
    let mut table = Comparison::new(link);
    table.exact("queries", ours.operations.len(), real.list("operations").len());
    for (ours, real) in ours.operations.iter().zip(real.list("operations")) {
        let [state_before, requests, outcome] = [0, 1, 2].map(|index| real.text(index));
        table.exact("   stored", &*ours.state_before, state_before);
        // While Cassandra waits to send more read repairs, it ignores its timeout, so the client
        // gives up first.
        let client_timed_out =
            ours.outcome == "timeout" && outcome == "no response" && requests.contains("repair");
        table.row(&ours.title, &ours.outcome, outcome, ours.outcome == outcome || client_timed_out);
        if !ours.requests.is_empty() || !requests.is_empty() {
            table.exact("   requests", &*ours.requests, requests);
        }
    }
    table.exact("stored at the end", &*ours.state, real.text("state"));
    table
}

#[test]
fn recorded_scripts_end_as_on_cassandra() {
    let tables: Vec<_> = runs::truth("cassandra").list("scripts").iter().map(compare).collect();
    assert_all_agree(&tables);
    runs::agrees(
        "scripts: Apache Cassandra 5.0.9 on up to six nodes, on each query’s outcome, the \
         replicas that a read asks and repairs, and each node’s data and hints; the nodes were \
         given the model’s clock, message delays and time to detect a failure, and a working \
         relay to the other data centre",
        tables.len(),
    );
}

#[test]
fn counterexamples_of_the_search_break_their_checks_as_on_cassandra() {
    let real = runs::truth("cassandra");
    let list = std::fs::read_to_string(
        explainer::topic_folder("quorum").join("recorder/counterexamples.txt"),
    )
    .unwrap();
    assert!(!list.is_empty());
    for (check, link) in list.lines().map(|line| line.split_once(' ').expect("a check and a link"))
    {
        let (player, _) = (quorum::ENTRY.open)(&link::parse(link).0);
        let checks = player.checks();
        assert!(
            checks.iter().any(|found| found.key == check && found.verdict != Verdict::Holds),
            "{link} keeps {check}"
        );

        let script = serde_json::json!(script_of(link).unwrap());
        let table = compare(
            real.list("scripts")
                .iter()
                .find(|recorded| recorded["link"] == script["link"])
                .expect(link),
        );
        assert!(table.agrees(), "{table}");
    }
}

/// The typical settings, the lessons and “About this model” quote these measurements.
#[test]
fn recorded_detection_times_and_relays_are_as_stated() {
    const STATED_DETECTION_S: u32 = 20;
    /// Gossip picks its peers at random, so the last heartbeat reaches each node at another time.
    const TOLERANCE_S: u32 = 5;
    let real = runs::truth("cassandra-measured");
    let seconds = real.list_of::<u32>("crash_detected_s");
    assert_eq!(seconds.len(), 5, "each other node detects the crash");
    assert!(seconds[seconds.len() / 2].abs_diff(STATED_DETECTION_S) <= TOLERANCE_S, "{seconds:?}");
    assert!(
        Settings::new()
            .real_defaults()
            .values
            .contains(&Setting::DeadAfter.to(STATED_DETECTION_S * 1_000))
    );
    assert!(real.list("cut_link_detected_s").is_empty());
    assert!(real["random_relays"].u32("ok") > 0 && real["random_relays"].u32("timeout") > 0);
}

/// The reason why a link cannot be turned into a script.
fn refusal(link: &str) -> String {
    script_of(link).err().unwrap_or_else(|| panic!("{link} is not refused"))
}

#[test]
fn a_refusal_names_the_setting_and_offers_a_link_that_runs() {
    for (link, advice) in [
        ("do=0:read(1,x)", "ask=some"),
        ("ask=some&do=0:read(1,x)", "digest=on"),
        ("repair=background&do=0:read(1,x)", "repair=blocking"),
        ("resolve=vector&do=0:write(1,x)", "resolve=lww"),
        ("sloppy=on&suspect=20&do=0:write(1,x)", "sloppy=off"),
        ("entropy=50&do=0:write(1,x)", "entropy=0"),
        ("n=5&w=4&do=0:write(1,x)", "wl=quorum"),
        ("w=1&do=0:write(1,x);2ms:hold(2)", "wl=one"),
        ("suspect=20&do=0:cut-link(1,2);50ms:write(1,x)", "wl=two"),
        ("deletes=on&hints=on&do=0:crash(3);0:wait(1);9ms:write(1,x)", "suspect=20000"),
        ("#/quorum?lesson=repair.6", "ask=some"),
    ] {
        let why = refusal(link);
        assert!(why.contains(&format!("; write {advice}\n")), "{link}: {why}");
        assert_eq!(script_of(why.rsplit(' ').next().expect("a link")).err(), None, "{link}");
    }
}

#[test]
fn a_link_that_is_wrong_or_too_large_is_refused() {
    for (link, start) in [
        ("#/kafka?rate=1", "this is no link of the topic"),
        ("n=99", "n=99"),
        ("n=3", "do:"),
        ("nodes=24", "nodes:"),
        ("load=500", "load:"),
        ("lesson=repair.99", "lesson=repair.99"),
        ("vs.w=1", "vs:"),
    ] {
        assert!(refusal(link).starts_with(start), "{link}: {}", refusal(link));
    }
}
