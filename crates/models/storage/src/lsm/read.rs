//! Reads from an LSM tree: `get` for one key and `scan` for a range. Both report the work that they
//! did, so that it can be counted and drawn.

use super::merge::Merge;
use super::{Entry, Lsm};

/// What a table has answered to a get.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The Bloom filter says no, and the disk is not read.
    Filtered,
    /// This block was read, and lacks the key.
    Missing {
        block: u32,
    },
    Found {
        block: u32,
        entry: Entry,
    },
}

/// One table that a get has consulted, by its id, and the result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Probe {
    pub table: u32,
    pub answer: Answer,
}

/// The steps and the result of one get.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lookup {
    pub key: u64,
    pub in_memtable: Option<Entry>,
    /// The tables that were asked, in order.
    pub probes: Vec<Probe>,
    /// The newest entry that was found. It may be a tombstone, or have expired.
    pub newest: Option<Entry>,
    /// The version that the get returns.
    pub value: Option<u32>,
}

impl Lookup {
    pub fn blocks_read(&self) -> usize {
        self.probes.iter().filter(|probe| probe.answer != Answer::Filtered).count()
    }
}

/// The result of a range read that wants one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Scan {
    pub from: u64,
    pub found: Option<Entry>,
    /// The deleted and expired keys that the read had to pass.
    pub tombstones: u32,
}

impl Lsm {
    /// Asks the memtable, and then the tables from the newest on. As in Cassandra, a table is left
    /// out if all its entries are older than one that is already found.
    pub fn get(&mut self, key: u64) -> Lookup {
        let in_memtable = self.memtable.get(&key).copied();
        let mut newest = in_memtable;
        let mut probes = Vec::new();
        for (table, reads) in self.tables.iter().zip(&mut self.table_reads) {
            let is_too_old = newest.is_some_and(|found| found.version >= table.newest_version);
            if !table.covers(key) || is_too_old {
                continue;
            }
            if !table.may_contain(key) {
                probes.push(Probe { table: table.id, answer: Answer::Filtered });
                continue;
            }

            let block = table.block_of(key);
            let answer = match table.block(block).iter().find(|entry| entry.key == key) {
                Some(&entry) => {
                    *reads = reads.saturating_add(1);
                    if newest.is_none_or(|found| found.version <= entry.version) {
                        newest = Some(entry);
                    }
                    Answer::Found { block: block as u32, entry }
                }
                None => {
                    if table.has_filter() {
                        self.counters.false_positives += 1;
                    }
                    Answer::Missing { block: block as u32 }
                }
            };
            probes.push(Probe { table: table.id, answer });
        }

        let value = newest.filter(|entry| self.is_value(entry)).map(|entry| entry.version);
        let lookup = Lookup { key, in_memtable, probes, newest, value };
        self.counters.gets += 1;
        self.counters.get_tables_asked += lookup.probes.len() as u64;
        self.counters.get_blocks_read += lookup.blocks_read() as u64;
        lookup
    }

    /// Finds the first key from `from` on that has a value. Bloom filters know no ranges, so all
    /// tables are merged.
    pub fn scan(&self, from: u64) -> Scan {
        let in_memory: Vec<_> = self.memtable.range(from..).map(|(_, entry)| *entry).collect();
        let runs =
            self.tables.iter().map(|table| table.starting_at(from)).chain([in_memory.as_slice()]);

        let mut tombstones = 0;
        for entry in Merge::new(runs) {
            if self.is_value(&entry) {
                return Scan { from, found: Some(entry), tombstones };
            }
            tombstones += 1;
        }
        Scan { from, found: None, tombstones }
    }
}
