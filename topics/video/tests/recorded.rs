//! The choice by throughput against Shaka Player's.

use super::runs;
use explainer::SettingsSchema;
use testkit::Json;
use video::model::by_throughput::ByThroughput;
use video::settings::Settings;

#[test]
fn estimates_and_choices_are_the_recorded_ones() {
    let mut count = 0;
    for session in runs::vectors("shaka_choices").iter() {
        let ladder = session.list_of::<u32>("ladder");
        let default_ms = Settings::new().interval.micros() / sim::MS;
        let mut rule = ByThroughput::new(
            &ladder,
            session["interval"].as_u64().map_or(default_ms, |seconds| seconds * 1_000),
        );
        assert_eq!(rule.rung, session.usize("first"), "{ladder:?}");
        for download in session.list("downloads") {
            rule.downloaded(&ladder, download.u64(0), download.u64(1), download.u64(2));
            assert!(
                (rule.estimate() - download.f64(3)).abs() < 1.0,
                "{} after {download}",
                rule.estimate()
            );
            assert_eq!(rule.rung, download.usize(4), "{download} on {ladder:?}");
            count += 1;
        }
    }

    runs::agrees(
        "downloads: Shaka Player 4.16, on its estimate of the bandwidth and its choice of \
         rendition after each; its buffer, and when it gives up a download, are left out",
        count,
    );
}
