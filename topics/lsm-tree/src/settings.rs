//! What the reader can set and do.

use explainer::{Assignment, Kind, Measure, RealDefaults, SettingRules};
use serde::{Deserialize, Serialize};
use storage::lsm::{self, Config, Purge};
use storage::workload::{KeyOrder, Mix};

/// A large workload gets a larger memtable, so that it fills no more memtables than this.
const MOST_FLUSHES: u32 = 256;
/// A full memtable has this many blocks, so that the sparse index has something to choose from.
const BLOCKS_PER_FLUSH: u32 = 2;
const MOST_BLOCK_ENTRIES: u32 = 32;
/// Under `Log::Periodic`, the log is synced this many times while a memtable fills.
const SYNCS_PER_FLUSH: u32 = 2;

explainer::choice! {
    pub enum Strategy {
        Leveled = ("leveled", "Leveled (LCS)"),
        SizeTiered = ("size-tiered", "Size-tiered (STCS)"),
        TimeWindow = ("time-window", "Time-window (TWCS)"),
    }
}

explainer::choice! {
    pub enum Log {
        Synced = ("synced", "Synced at each write"),
        Periodic = ("periodic", "Synced now and then"),
        Off = ("off", "No log"),
    }
}

explainer::choice! {
    pub enum Purging {
        Careful = ("careful", "When it is safe"),
        AtOnce = ("at-once", "At once (a bug)"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The rule that chooses which SSTables are merged next.
        #[setting("strategy", "Compaction strategy")]
        strategy: Strategy = Strategy::Leveled,
        /// The order in which new keys arrive. A time series arrives in sequence.
        #[setting("order", "New keys arrive")]
        order: KeyOrder = KeyOrder::Random,
        /// How many different keys there are. When all have been written, every put overwrites one.
        #[setting("keys", "Keys", Kind::log(16, 1_000_000))]
        keys: u32 = 64,
        /// How many puts, gets and deletes the workload has. Up to 600 are shown one by one.
        #[setting("ops", "Operations", Kind::log(1, 1_000_000))]
        operations: u32 = 300,
        /// The memtable is flushed after this many writes. A large workload raises the number to
        /// 1/256 of its operations. Leveled compaction writes SSTables of the same size.
        #[setting("memtable", "Memtable size", Kind::log(4, 20_000).with_unit("writes"))]
        memtable: u32 = 8,
        /// How many entries a compaction can read during each operation of the workload. 0:
        /// compaction is off.
        #[setting("speed", "Compaction speed", Kind::linear(0, 50))]
        speed: u32 = 12,
        /// The share of the operations that are gets.
        #[setting("reads", "Gets", Kind::linear(0, 90).with_unit("%"))]
        reads: u32 = 15,
        /// The share of the operations that are deletes.
        #[setting("deletes", "Deletes", Kind::linear(0, 50).with_unit("%"))]
        deletes: u32 = 5,
        /// The share of the operations that overwrite a key while there are still new keys.
        #[setting("overwrites", "Overwrites", Kind::linear(0, 90).with_unit("%"))]
        overwrites: u32 = 10,
        /// This many operations of the workload are already done when the run begins.
        #[setting("preload", "Operations before the start", Kind::linear(0, 2_000))]
        preload: u32 = 0,
        /// The size of each SSTable’s Bloom filter. Ten bits for each key give about 1% false
        /// positives. 0: no filters.
        #[setting("bloom", "Bloom filter bits per key", Kind::linear(0, 16).measuring(Measure::Bits))]
        bloom_bits: u32 = 10,
        /// How many SSTables of a similar size are merged, at the least: Cassandra’s min_threshold.
        #[setting("threshold", "SSTables in a merge", Kind::linear(2, 16))]
        threshold: u32 = 4,
        /// How many times larger each level may be than the one above it. Cassandra’s default is
        /// 10.
        #[setting("fanout", "Growth from level to level", Kind::linear(2, 10))]
        fanout: u32 = 4,
        /// How many days pass during the workload.
        #[setting("days", "The workload lasts", Kind::linear(0, 365).with_unit("days"))]
        days: u32 = 30,
        /// Only SSTables whose newest writes fall into the same window are merged.
        #[setting("window", "Time window", Kind::linear(1, 60).with_unit("days"))]
        window_days: u32 = 5,
        /// Every value expires this many days after its write. 0: never.
        #[setting("ttl", "Time to live (TTL)", Kind::linear(0, 100).with_unit("days"))]
        ttl_days: u32 = 0,
        /// A tombstone is kept for at least this many days: Cassandra’s gc_grace_seconds.
        #[setting("grace", "Grace period of tombstones", Kind::linear(0, 30).with_unit("days"))]
        grace_days: u32 = 10,
        /// A careful compaction keeps a tombstone during its grace period, and while another
        /// SSTable may hold an older value of its key.
        #[setting("purge", "Tombstones are dropped")]
        purging: Purging = Purging::Careful,
        /// A power failure loses the writes that the log has not synced to the disk.
        #[setting("log", "Write-ahead log")]
        log: Log = Log::Synced,
        /// The room for SSTables, as a share of one entry for each key. 0: no limit.
        #[setting("disk", "Disk size", Kind::linear(0, 1_000).with_unit("%"))]
        disk_percent: u32 = 0,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Reads,
        Setting::Deletes,
        Setting::Overwrites,
        Setting::Preload,
        Setting::BloomBits,
        Setting::Threshold,
        Setting::Fanout,
        Setting::Days,
        Setting::WindowDays,
        Setting::TtlDays,
        Setting::GraceDays,
        Setting::Purging,
        Setting::Log,
        Setting::DiskPercent,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Strategy.to(Strategy::SizeTiered)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Threshold => self.strategy != Strategy::Leveled,
            Setting::Fanout => self.strategy == Strategy::Leveled,
            Setting::WindowDays => self.strategy == Strategy::TimeWindow,
            Setting::GraceDays => self.purging == Purging::Careful,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let memtable = self.memtable_for(self.operations);
        if memtable <= self.memtable {
            return Vec::new();
        }
        let raised =
            format!("A workload of this size needs a larger memtable: it holds {memtable} writes.");
        vec![(Setting::Memtable, raised)]
    }

    fn real_defaults(&self) -> RealDefaults {
        // These are Cassandra’s.
        RealDefaults::new("", vec![Setting::Fanout.to(10), Setting::Log.to(Log::Periodic)])
    }
}

impl Settings {
    pub fn mix(&self) -> Mix {
        Mix {
            order: self.order,
            keys: self.keys,
            operations: self.operations,
            reads_percent: self.reads,
            deletes_percent: self.deletes,
            overwrites_percent: self.overwrites,
        }
    }

    fn memtable_for(&self, operations: u32) -> u32 {
        self.memtable.max(operations.div_ceil(MOST_FLUSHES))
    }

    /// The engine for a workload of this many operations.
    pub fn config(&self, operations: u32) -> Config {
        let memtable_entries = self.memtable_for(operations);
        Config {
            strategy: match self.strategy {
                Strategy::Leveled => lsm::Strategy::Leveled,
                Strategy::SizeTiered => lsm::Strategy::SizeTiered,
                Strategy::TimeWindow => lsm::Strategy::TimeWindow,
            },
            memtable_entries,
            block_entries: (memtable_entries / BLOCKS_PER_FLUSH).min(MOST_BLOCK_ENTRIES),
            bloom_bits_per_key: self.bloom_bits,
            min_threshold: self.threshold,
            fanout: self.fanout,
            window_days: self.window_days as u16,
            ttl_days: Some(self.ttl_days as u16).filter(|days| *days > 0),
            purge: match self.purging {
                Purging::Careful => Purge::AfterDays(self.grace_days as u16),
                Purging::AtOnce => Purge::AtOnce,
            },
            sync_every: match self.log {
                Log::Synced => Some(1),
                Log::Periodic => Some(memtable_entries / SYNCS_PER_FLUSH),
                Log::Off => None,
            },
            ..Config::default()
        }
    }
}

/// In a link, `Get(42)` is `get(42)`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Put(u32),
    Get(u32),
    Delete(u32),
    /// Reads the first value from this key on.
    Scan(u32),
    /// Deletes this many of the lowest keys that have a value, as the consumer of a queue does.
    Consume(u32),
    Flush,
    /// Runs the compaction that the strategy wants, even if compaction is off.
    Compact,
    /// Merges all tables: a major compaction.
    CompactAll,
    /// A power failure, and the replay of the log.
    Crash,
    /// Lets this many days pass.
    Wait(u32),
    /// Deletes a key while another replica is down, which therefore keeps its value.
    MissDelete(u32),
    /// The other replica sends the value that it has kept.
    Repair,
    /// A repair delivers a key’s present value once more, with its old timestamp.
    Resend(u32),
}

impl explainer::LinkAction for Action {}
