//! Tests of consumers that commit their offsets in transactions.

use crate::picture::world;
use kafka::observer::records::Stats;
use kafka::settings::Action;

/// The totals of a run in which one consumer crashes, and another hangs beyond its session.
fn stats_with_faults(commit: &str, assignor: &str, work: &str) -> Stats {
    let settings = [
        ("rate", "30"),
        ("span", "8"),
        ("session", "6"),
        ("commit", commit),
        ("assignor", assignor),
        ("work", work),
    ];
    let faults = [(4.3, Action::Crash(1)), (5.1, Action::Hang(2, 12)), (14.0, Action::Start(1))];
    world(&settings, &faults, 70.0).observer.stats
}

#[test]
fn transactions_count_each_result_once_where_plain_commits_repeat_some() {
    for assignor in ["range", "cooperative-sticky", "uniform"] {
        for work in ["inline", "worker"] {
            let plain = stats_with_faults("after", assignor, work);
            assert!(plain.again > 0, "{assignor}, {work}");

            let stats = stats_with_faults("transaction", assignor, work);
            assert_eq!(stats.processed, stats.produced, "{assignor}, {work}");
            assert_eq!((stats.again, stats.skipped), (0, 0), "{assignor}, {work}");
        }
    }
}
