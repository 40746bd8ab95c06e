//! The numbers beside the picture: above all, the read, write and space amplification so far.

use crate::store::{Invariant, Store};
use crate::{Settings, World};
use explainer::{Check, Ranked, Readout, Readouts};
use storage::lsm::Answer;

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("write-amp", "write amplification"),
        Ranked::lower_is_better("read-amp", "SSTables per get"),
        Ranked::lower_is_better("space-amp", "space amplification"),
        Ranked::lower_is_better("wrong", "wrong reads"),
        Ranked::lower_is_better("lost", "lost writes"),
        Ranked::lower_is_better("peak", "peak disk use"),
        Ranked::lower_is_better("blocks-per-get", "blocks per get"),
        Ranked::neutral("tables", "SSTables at the end"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let store = self.shown();
        let lsm = &store.lsm;
        let counters = store.lsm.counters();
        let probes = || {
            store
                .last_get
                .iter()
                .flat_map(|get| get.lookup.probes.iter().take(get.tables_asked as usize))
        };

        let blocks = probes().filter(|probe| probe.answer != Answer::Filtered).count();
        let has_value = store
            .last_get
            .as_ref()
            .is_some_and(|get| get.is_answered && get.lookup.value.is_some());
        let tombstones = store.last_scan.map_or(0, |scan| scan.tombstones);
        let peak = ratio(counters.peak_disk_entries, store.key_range());

        // Only lessons name the readouts that have no label.
        let unlisted = |key, count: u64| Readout::count(key, count as usize, "");
        vec![
            Readout::number(
                "read-amp",
                store.read_amplification(),
                1,
                "",
                "SSTables checked by a get, on average",
            ),
            Readout::number(
                "write-amp",
                store.write_amplification(),
                1,
                "×",
                "write amplification, with the log",
            ),
            Readout::number(
                "space-amp",
                store.space_amplification(),
                1,
                "×",
                "space amplification",
            ),
            Readout::count("tables", lsm.tables().len(), "SSTables are on the disk"),
            Readout::number(
                "blocks-per-get",
                ratio(counters.get_blocks_read, counters.gets),
                2,
                "",
                "blocks read by a get, on average",
            ),
            Readout::number(
                "peak",
                peak,
                1,
                "×",
                "the most disk used, against one entry for each key",
            ),
            Readout::count("wrong", store.wrong_reads as usize, "reads were wrong"),
            unlisted("asked", probes().count() as u64),
            unlisted("blocks", blocks as u64),
            unlisted("values", has_value.into()),
            unlisted("tombstones", tombstones.into()),
            unlisted("level-zero", store.level_zero_tables() as u64),
            unlisted("stored", store.stored()),
            unlisted("live", store.live()),
            unlisted("in-memtable", lsm.memtable().len() as u64),
            unlisted("copied", lsm.compaction().map_or(0, |running| running.written())),
            unlisted("rewritten", counters.compaction_entries_written),
            unlisted("lost", store.lost_writes.into()),
            unlisted("refused", store.refused_writes.into()),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(Invariant::CLAIMS)
    }
}

fn ratio(part: u64, whole: u64) -> Option<f64> {
    (whole > 0).then(|| part as f64 / whole as f64)
}

impl Store {
    /// How many tables a get has asked, on average.
    pub fn read_amplification(&self) -> Option<f64> {
        ratio(self.lsm.counters().get_tables_asked, self.lsm.counters().gets)
    }

    /// How many entries have gone to the disk for each write, with the log.
    pub fn write_amplification(&self) -> Option<f64> {
        ratio(self.lsm.counters().entries_written(), self.lsm.counters().writes)
    }

    /// The entries in the memtable and on the disk.
    pub fn stored(&self) -> u64 {
        self.lsm.disk_entries() + self.lsm.memtable().len() as u64
    }

    /// Only leveled compaction has tables in other levels.
    pub fn level_zero_tables(&self) -> usize {
        self.lsm.tables().partition_point(|table| table.level == 0)
    }

    /// How many entries are stored for each live key.
    pub fn space_amplification(&self) -> Option<f64> {
        ratio(self.stored(), self.live())
    }
}
