//! Tests of `auto.offset.reset`, which decides where a group without a committed offset begins, in
//! the first and in the second group. The last test is of Kafka's real defaults.

use crate::picture::world;
use explainer::{SettingRules, SettingsSchema};
use kafka::World;
use kafka::settings::{Action, Settings};
use sim::SECOND;

/// Without replicas, a record is readable as soon as it is in the log.
const PLAIN: &[(&str, &str)] =
    &[("copies", "1"), ("keys", "200"), ("process", "5"), ("span", "30")];

/// A run of `PLAIN` with further settings, long after its last record.
fn ended(settings: &[(&str, &str)], actions: &[(f64, Action)]) -> World {
    world(&[PLAIN, settings].concat(), actions, 90.0)
}

/// The records that were in a partition before it had its first reader.
fn older_than_first_reader(run: &World) -> u64 {
    let older = run.partitions().map(|partition| {
        let first = partition
            .history
            .holds
            .iter()
            .find(|hold| hold.holder.reader().is_some())
            .expect("a reader");
        partition.log.iter().filter(|record| record.at < first.from).count() as u64
    });
    older.sum()
}

#[test]
fn latest_skips_what_a_new_group_or_a_new_partition_already_has() {
    let grows = [(2.0, Action::Grow("orders".into(), 3))];
    for (setting, actions) in [(("begin", "empty"), &[][..]), (("metadata", "20"), &grows)] {
        let latest = ended(&[setting, ("reset", "latest")], actions);
        let older = older_than_first_reader(&latest);
        assert!(older > 0, "{setting:?}");
        let stats = &latest.observer.stats;
        assert_eq!((stats.skipped, stats.processed), (older, stats.produced - older));

        let earliest = ended(&[setting, ("reset", "earliest")], actions);
        let stats = &earliest.observer.stats;
        assert_eq!((stats.skipped, stats.processed), (0, stats.produced));
    }
}

#[test]
fn a_running_group_never_resets() {
    let run = ended(&[("reset", "latest"), ("session", "10")], &[(0.5, Action::Crash(1))]);
    assert_eq!(run.observer.stats.skipped, 0);
}

/// Kafka's `SubscriptionState.allConsumed` has every partition with a position, even if that is 0.
#[test]
fn an_automatic_commit_covers_a_partition_that_is_still_empty() {
    let actions = [(0.0, Action::Rate(0)), (15.0, Action::Crash(1)), (16.0, Action::Rate(20))];
    let run = ended(&[("reset", "latest"), ("begin", "empty"), ("session", "10")], &actions);

    let stats = &run.observer.stats;
    assert!(stats.produced > 100);
    assert_eq!((stats.skipped, stats.processed), (0, stats.produced));
}

#[test]
fn the_second_group_begins_by_its_own_setting_and_disturbs_nobody() {
    let alone = ended(&[], &[]);
    let logs = || alone.partitions().flat_map(|partition| partition.partition.log.iter());
    let older = logs().filter(|record| record.at < 10 * SECOND).count() as u64;
    let all = logs().count() as u64;

    for (reset, skipped) in [("latest", older), ("earliest", 0)] {
        let run = ended(&[("second", "10"), ("second-reset", reset)], &[]);
        let second = run.second_progress().expect("it has started");
        assert_eq!(
            (second.skipped, second.read, second.lag),
            (skipped, all - skipped, 0),
            "{reset}"
        );
        assert_eq!(
            (&run.cluster().partitions, &run.observer.stats),
            (&alone.cluster().partitions, &alone.observer.stats)
        );
    }
}

#[test]
fn the_second_group_finds_new_partitions() {
    let settings = [("second", "1"), ("second-reset", "earliest"), ("metadata", "20")];
    let run = ended(&settings, &[(2.0, Action::Grow("orders".into(), 3))]);
    assert_eq!(run.second_progress().map(|second| second.read), Some(run.observer.stats.produced));
}

#[test]
fn real_defaults_name_settings_and_leave_no_partition_without_a_key() {
    let real = Settings::new().real_defaults();
    let spec = |key: &str| Settings::SCHEMA.iter().find(|spec| spec.key == key).expect(key);

    // Each real default belongs to a setting, and differs from the simulator's own default.
    for default in &real.values {
        let spec = spec(default.key);
        assert!(real.of(spec).is_some_and(|value| value != spec.default));
    }
    assert!(real.without_default.iter().all(|key| real.of(spec(key)).is_none()));

    let keyless = |settings: &[(&str, &str)]| {
        world(&[settings, &[("partitions", "100")]].concat(), &[], 0.0).keyless()
    };
    let texts: Vec<_> = real
        .values
        .iter()
        .map(|default| (default.key, spec(default.key).write(default.value)))
        .collect();
    let values: Vec<_> = texts.iter().map(|(key, text)| (*key, text.as_str())).collect();
    assert!(keyless(&values).is_empty());
    // The simulator's own default is only eight keys.
    assert!(keyless(&[]).len() >= 92);
}
