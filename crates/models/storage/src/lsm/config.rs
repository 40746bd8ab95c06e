//! The options of an engine, and the counters of its work. Sizes are in entries, and times in days.

/// The rule that chooses the next compaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Strategy {
    SizeTiered,
    Leveled,
    TimeWindow,
}

/// When a compaction drops a tombstone or an expired entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Purge {
    /// Once it is this many days old, and nothing outside the compaction may hold an older value of
    /// its key.
    AfterDays(u16),
    /// Without any check. This is a deliberate bug, which makes deleted values return.
    AtOnce,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub strategy: Strategy,
    /// The memtable is flushed after this many writes. Leveled compaction writes tables of the same
    /// size.
    pub memtable_entries: u32,
    /// How many entries a block has. A table's sparse index has the first key of each block.
    pub block_entries: u32,
    pub entry_bytes: u32,
    /// 0: tables have no Bloom filter.
    pub bloom_bits_per_key: u32,
    /// How many tables of a similar size are merged, at the least.
    pub min_threshold: u32,
    /// How many times larger each level may be than the one before it.
    pub fanout: u32,
    /// The length of a window, for time-window compaction.
    pub window_days: u16,
    /// After how many days every value expires.
    pub ttl_days: Option<u16>,
    pub purge: Purge,
    /// The log is synced to the disk after this many writes. `None`: there is no log.
    pub sync_every: Option<u32>,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            strategy: Strategy::Leveled,
            memtable_entries: 1024,
            block_entries: 32,
            entry_bytes: 128,
            bloom_bits_per_key: 10,
            min_threshold: 4,
            fanout: 10,
            window_days: 1,
            ttl_days: None,
            purge: Purge::AfterDays(10),
            sync_every: Some(1),
        }
    }
}

impl Config {
    /// How many blocks this many entries fill.
    pub fn blocks(&self, entries: u64) -> u64 {
        entries.div_ceil(u64::from(self.block_entries.max(1)))
    }

    pub fn bytes(&self, entries: u64) -> u64 {
        entries.saturating_mul(u64::from(self.entry_bytes))
    }
}

/// What an engine has done so far. `Config::bytes` turns entries into bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counters {
    /// Puts and deletes.
    pub writes: u64,
    pub entries_logged: u64,
    pub entries_flushed: u64,
    pub compaction_entries_read: u64,
    pub compaction_entries_written: u64,
    pub compaction_blocks_read: u64,
    /// The blocks of tables that flushes and compactions have written. The log is not counted.
    pub blocks_written: u64,
    pub flushes: u64,
    pub compactions: u64,
    pub gets: u64,
    /// The tables that gets have consulted, whether or not a Bloom filter then saved the read.
    pub get_tables_asked: u64,
    /// The blocks that gets have read from disk. No block is cached.
    pub get_blocks_read: u64,
    /// How often a Bloom filter let a get read a block that lacked the key.
    pub false_positives: u64,
    /// The most entries that tables have taken at once, with the output of a compaction beside its
    /// input.
    pub peak_disk_entries: u64,
}

impl Counters {
    /// The entries written to the log and to tables.
    pub fn entries_written(&self) -> u64 {
        self.entries_logged + self.entries_flushed + self.compaction_entries_written
    }

    pub fn blocks_read(&self) -> u64 {
        self.get_blocks_read + self.compaction_blocks_read
    }
}
