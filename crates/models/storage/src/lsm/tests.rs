use super::*;

const STRATEGIES: [Strategy; 3] = [Strategy::SizeTiered, Strategy::Leveled, Strategy::TimeWindow];
const KEYS: u32 = 60;

fn small(strategy: Strategy) -> Config {
    Config { strategy, memtable_entries: 4, block_entries: 2, fanout: 2, ..Config::default() }
}

/// Runs random writes, crashes and slow compactions. Returns how many reads differ from those of a
/// plain map.
fn wrong_reads(config: Config, seed: u64) -> usize {
    let mut random = sim::random::stream(seed, "operations");
    let mut lsm = Lsm::new(config);
    let mut latest = BTreeMap::new();
    let mut wrong = 0;
    let speed = 1 + random.below(20);
    for _ in 0..1500 {
        let key = u64::from(random.below(KEYS));
        match random.below(100) {
            0 => {
                lsm.crash();
                lsm.replay_log();
            }
            1..5 => lsm.pass_days(1),
            5..35 => drop(latest.insert(key, lsm.delete(key))),
            _ => drop(latest.insert(key, lsm.put(key))),
        }
        if lsm.is_memtable_full() {
            lsm.flush();
        }
        if let Some(plan) = lsm.next_compaction() {
            lsm.begin_compaction(&plan);
        }
        lsm.continue_compaction(u64::from(speed));
        if lsm.compaction().is_some_and(Compaction::is_complete) {
            lsm.finish_compaction();
        }
        let key = u64::from(random.below(KEYS));
        let first = latest.range(key..).map(|(_, entry)| *entry).find(|entry| lsm.is_value(entry));
        let value = first.filter(|entry| entry.key == key).map(|entry| entry.version);
        wrong += usize::from(lsm.get(key).value != value || lsm.scan(key).found != first);
    }
    wrong
}

#[test]
fn every_read_returns_the_latest_write() {
    for strategy in STRATEGIES {
        for seed in 0..12 {
            let purge = Purge::AfterDays(seed % 3);
            let ttl_days = Some(seed % 4 * 2).filter(|days| *days > 0);
            let config = Config { purge, ttl_days, ..small(strategy) };
            assert_eq!(wrong_reads(config, u64::from(seed)), 0, "{config:?}");
        }
    }
}

#[test]
fn careless_purges_and_late_syncs_make_reads_wrong() {
    let config = small(Strategy::SizeTiered);
    assert!(wrong_reads(Config { purge: Purge::AtOnce, ..config }, 1) > 0);
    assert!(wrong_reads(Config { sync_every: Some(3), ..config }, 1) > 0);
}

fn loaded(config: Config, keys: impl Iterator<Item = u64>) -> Lsm {
    let mut lsm = Lsm::new(config);
    for key in keys {
        lsm.put(key);
        lsm.maintain();
    }
    lsm
}

#[test]
fn size_tiered_compaction_writes_an_entry_once_for_each_tier() {
    let lsm = loaded(small(Strategy::SizeTiered), 0..256);
    let counters = lsm.counters();
    assert_eq!(
        (lsm.tables().len(), counters.entries_flushed, counters.compaction_entries_written),
        (1, 256, 3 * 256)
    );
    assert_eq!((counters.blocks_written, counters.peak_disk_entries), (4 * 128, 2 * 256));
}

#[test]
fn the_tables_of_a_level_do_not_overlap_and_stay_within_its_target() {
    let mut random = sim::random::stream(1, "keys");
    let lsm = loaded(small(Strategy::Leveled), (0..2000).map(|_| u64::from(random.below(500))));
    for table in lsm.tables().iter().filter(|table| table.level > 0) {
        let level = || lsm.tables().iter().filter(|other| other.level == table.level);
        assert_eq!(level().filter(|other| other.covers(table.first_key)).count(), 1);
        assert!(
            level().map(|other| other.size()).sum::<u64>()
                <= lsm.leveled_options().target(table.level)
        );
    }
}

#[test]
fn an_expired_window_is_deleted_without_a_read() {
    let config =
        Config { ttl_days: Some(3), purge: Purge::AfterDays(1), ..small(Strategy::TimeWindow) };
    let mut lsm = loaded(config, 0..8);
    lsm.pass_days(3);
    assert_eq!((lsm.get(1).value, lsm.next_compaction()), (None, None));
    lsm.pass_days(1);
    lsm.compact();
    assert_eq!((lsm.disk_entries(), lsm.counters().compaction_entries_read), (0, 0));
}

#[test]
fn a_table_is_rewritten_alone_when_more_than_a_fifth_of_it_can_be_dropped() {
    let after_grace = |tombstones: u64| {
        let mut lsm =
            loaded(Config { memtable_entries: 20, ..small(Strategy::SizeTiered) }, tombstones..10);
        (0..tombstones).for_each(|key| _ = lsm.delete(key));
        lsm.flush();
        lsm.pass_days(10);
        lsm.compact();
        lsm.disk_entries()
    };
    assert_eq!((after_grace(2), after_grace(3)), (10, 7));
}

#[test]
fn ten_bits_for_each_key_give_about_one_percent_false_positives() {
    let mut lsm = Lsm::new(Config { bloom_bits_per_key: 10, ..Config::default() });
    (0..=20_000).for_each(|key| _ = lsm.put(2 * key));
    let table = lsm.flush().unwrap();
    assert!((0..=20_000).all(|key| table.may_contain(2 * key)));
    let false_positives = (0..20_000).filter(|key| table.may_contain(2 * key + 1)).count();
    assert!((120..220).contains(&false_positives), "{false_positives} of 20,000");
}
