//! Counterexamples that the search has found, each run once on a real cluster.

use super::{Outcome, Script, Tolerance, runs};
use crate::ENTRY;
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
        let checks = (ENTRY.open)(&link::parse(link).0).0.checks();
        assert!(checks.iter().any(|it| it.key == check && it.verdict != Verdict::Holds), "{link}");
        assert!(recorded["outcome"].u64(damage) > 0, "{link}");

        let script = Script::read(recorded);
        let real = serde_json::from_value(recorded["outcome"].clone()).unwrap();
        let table = Outcome::of(&script.own_run())
            .beside(&real, &Tolerance::of(&script.inputs), link)
            .to_string();
        let differences =
            table.lines().filter_map(|row| row.strip_prefix("≠ ")?.split("  ").next());
        assert_eq!(differences.into_iter().collect::<Vec<_>>(), known_differences, "{table}");
    }
}
