//! On several seeds, each incident happens, its real cures work, and those that only seem
//! plausible do not.

use super::runs;
use explainer::SettingsSchema;
use outages::model::{design, studio_link};
use outages::settings::{Incident, Settings};
use std::ops::RangeInclusive;

type Bounds = RangeInclusive<f64>;

const ZERO: Bounds = 0.0..=0.0;
const NEARLY_ALL: Bounds = 95.0..=100.0;

/// `replay` is the part of a link that chooses the incident and the time. Each case adds settings
/// to the link, and names a readout and the bounds that it must be within, on four seeds.
///
/// The readout `failing` is the percentage of failed requests in the last second, `errors` is that
/// of the whole run, and `outage` counts the seconds in which over 5% failed.
fn assert_cases(replay: &str, cases: &[(&str, &str, Bounds)]) {
    let mut wrong = Vec::new();
    for (settings, readout, bounds) in cases {
        let values = [1, 2, 3, 4].map(|seed| {
            runs::value_of(&format!("outages?{replay}&seed={seed}&{settings}"), readout)
        });
        if !values.iter().all(|value| bounds.contains(value)) {
            wrong.push(format!("{settings}: {readout} is {values:?}, not {bounds:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_system_is_healthy_until_its_trigger() {
    for incident in ["twilio", "ebs", "dynamodb", "slack", "github", "netflix"] {
        assert_cases(&format!("incident={incident}&t=2.9"), &[("", "errors", ZERO)]);
    }
}

#[test]
fn twilio_charges_for_nothing_unless_the_balance_comes_first() {
    assert_cases(
        "incident=twilio&t=10",
        &[
            ("", "charges", 4.0..=4.0),
            ("backoff=on", "charges", 4.0..=4.0),
            ("retries=0", "charges", 1.0..=1.0),
            ("first=balances", "charges", ZERO),
        ],
    );
}

#[test]
fn a_stuck_zone_takes_the_healthy_one_down_however_many_threads_there_are() {
    assert_cases(
        "incident=ebs&t=14",
        &[
            ("", "failing", NEARLY_ALL),
            ("", "busy", 60.0..=60.0),
            ("threads=240", "failing", NEARLY_ALL),
            ("switch-off=on", "failing", ZERO),
            ("timeout=500", "errors", 0.0..=0.2),
            ("timeout=100", "errors", 10.0..=17.0),
            ("bulkhead=25", "errors", ZERO),
            ("bulkhead=5", "errors", 30.0..=60.0),
        ],
    );
}

#[test]
fn dynamodb_retries_outlast_the_spike_until_a_pause_empties_the_queue() {
    assert_cases(
        "incident=dynamodb&t=18",
        &[
            ("", "failing", NEARLY_ALL),
            ("backoff=on", "failing", NEARLY_ALL),
            ("retries=1", "failing", NEARLY_ALL),
            ("pause=1", "failing", NEARLY_ALL),
            ("pause=4", "failing", ZERO),
            ("retries=0", "failing", ZERO),
            ("metadata=3", "errors", ZERO),
        ],
    );
}

#[test]
fn the_slack_cache_refills_only_while_the_database_answers_in_time() {
    assert_cases(
        "incident=slack&t=22",
        &[
            ("", "failing", 50.0..=75.0),
            ("web=6", "failing", 50.0..=75.0),
            ("admit=60", "failing", 50.0..=75.0),
            ("admit=0", "failing", 30.0..=75.0),
            ("admit=20", "failing", ZERO),
            ("emptied=1", "outage", ZERO),
            ("lean=on", "outage", ZERO),
            ("replicas=2", "outage", ZERO),
        ],
    );
}

#[test]
fn at_github_the_failover_does_the_harm_and_not_the_partition() {
    assert_cases(
        "incident=github&t=12",
        &[
            ("", "stranded", 340.0..=480.0),
            ("", "failing", 35.0..=60.0),
            ("app-threads=32", "failing", ZERO),
            ("app-threads=32", "stranded", 340.0..=480.0),
            ("sync=on", "stranded", ZERO),
            ("sync=on&app-threads=32", "errors", 25.0..=50.0),
            ("promote=same-region", "stranded", ZERO),
            ("promote=same-region", "errors", ZERO),
            ("promote=same-region&do=8s:crash(database)", "failing", NEARLY_ALL),
        ],
    );
}

#[test]
fn netflix_needs_a_second_region_whose_servers_already_run() {
    assert_cases(
        "incident=netflix&t=18",
        &[
            ("", "failing", NEARLY_ALL),
            ("spare=4", "failing", NEARLY_ALL),
            ("regions=2", "errors", 20.0..=32.0),
            ("regions=2&autoscale=on", "outage", 5.0..=12.0),
            ("regions=2&autoscale=on", "failing", 0.0..=5.0),
            ("regions=2&spare=3", "outage", 2.0..=2.0),
        ],
    );
}

#[test]
fn each_chapter_links_to_its_design_in_the_studio() {
    use Incident::*;
    let lessons = teaching::lessons_of(&outages::ENTRY);
    let in_order_of_lessons = [Twilio, Ebs, Slack, GitHub, DynamoDb, Netflix];

    let mut missing = Vec::new();
    for (lesson, incident) in lessons.iter().zip(in_order_of_lessons) {
        let text = design(&Settings { incident, regions: 2, ..Settings::new() });
        let problems = designer::model::read(&text).problems;
        assert_eq!(problems.first().map(|problem| &problem.sentence), None);
        let link = studio_link(&text);
        if !lesson.steps.iter().any(|step| step.text.contains(&format!("({link})"))) {
            missing.push(format!("{} lacks {link}", lesson.slug));
        }
    }
    assert!(missing.is_empty(), "\n{}", missing.join("\n"));
}
