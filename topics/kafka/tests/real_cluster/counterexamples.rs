//! Counterexamples that the search has found, each run once on a real cluster.

use super::{Outcome, Script, Tolerance, runs};
use crate::picture::open;
use explainer::Verdict;
use testkit::Json;

/// For each recording: the broken check, the real outcome that shows it, and the rows in which the
/// model is known to differ. The README explains those.
const CASES: [(&str, &str, &[&str]); 5] = [
    ("processed", "skipped", &[]),
    ("acked", "lost", &[]),
    ("stored-once", "duplicates", &[]),
    ("acked", "lost", &["records processed"]),
    ("acked", "lost", &["records repeated", "longest pause, ms", "all pauses, ms"]),
];

#[test]
fn each_breaks_the_same_guarantee_on_kafka() {
    let recording = runs::truth("counterexamples");
    assert_eq!(recording.list("scripts").len(), CASES.len());
    for (recorded, (check, damage, known_differences)) in
        recording.list("scripts").iter().zip(CASES)
    {
        let link = recorded.text("link");
        let (_, query) = link.split_once('?').unwrap();
        let checks = open(query).checks();
        assert!(
            checks.iter().any(|own| own.key == check && own.verdict != Verdict::Holds),
            "{link}"
        );
        assert!(recorded["outcome"].u64(damage) > 0, "{link}");

        let script = Script::read(recorded);
        let real = serde_json::from_value(recorded["outcome"].clone()).unwrap();
        let table = Outcome::of(&script.own_run())
            .beside(&real, &Tolerance::of(&script.inputs), link)
            .to_string();
        // A row that differs begins with “≠” and its name.
        let differences: Vec<_> =
            table.lines().filter_map(|row| row.strip_prefix("≠ ")?.split("  ").next()).collect();
        assert_eq!(differences, known_differences, "{table}");
    }
}
