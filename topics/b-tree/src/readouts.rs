//! The readouts and checks of the tree and of the indexes.

use crate::database::Database;
use crate::store::{Rival, Store};
use crate::{Settings, World};
use explainer::{Check, Ranked, Readout, Readouts};

/// The number of keys for which a tree is computed, but not built.
pub const HUGE: u64 = 100_000_000;

explainer::checks! {
    pub enum Invariant {
        HalfFull = (
            "half-full",
            "Splits and deletes leave every leaf but the last at least half full",
            "A leaf was left less than half full",
        ),
        InMemory = (
            "in-memory",
            "At most a tenth of the workload waits for the disk",
            "More than a tenth of the workload waited for the disk",
        ),
        NoWorse = (
            "no-worse",
            "No query reads more pages than a full scan",
            "A query read more pages than a full scan",
        ),
        NoRepeats = (
            "no-repeats",
            "The next page of a list repeats no row",
            "The next page of a list repeated a row",
        ),
    }
}

impl Store {
    /// The pages on each level of a tree of `HUGE` keys that is as full as this one.
    pub fn huge_levels(&self) -> Vec<u64> {
        let tree = &self.main.tree;
        tree.format.levels_for(HUGE, ((tree.fill() * 100.0).round() as u64).max(50))
    }

    pub fn readouts(&self) -> Vec<Readout> {
        let tree = &self.main.tree;
        let traffic = self.main.cache.traffic;
        let activity = &self.activity;
        let percent =
            |key, share: f64, label| Readout::number(key, Some(share * 100.0), 0, "%", label);
        let huge = self.huge_levels();
        let huge_inner_bytes =
            huge.iter().rev().skip(1).sum::<u64>() * u64::from(self.settings.page_bytes());
        let mut readouts = vec![
            Readout::count("depth", tree.depth(), "levels"),
            percent("fill", tree.fill(), "of the leaves’ room is used"),
            Readout::count("reads", activity.reads as usize, "pages read by this operation"),
            Readout::count("writes", activity.written.len(), "pages changed by this operation"),
            Readout::count("disk-reads", traffic.reads as usize, "disk reads in all"),
            Readout::count("disk-writes", traffic.writes as usize, "disk writes in all"),
            Readout::count("found", activity.found as usize, ""),
            Readout::count("pages", tree.page_count(), ""),
            Readout::count("leaves", tree.leaf_count(), ""),
            Readout::count("leaf-rows", tree.format.leaf.most as usize, ""),
            Readout::count("fanout", tree.format.inner.most as usize + 1, ""),
            Readout::count("huge-depth", huge.len(), ""),
            Readout::number("huge-inner", Some(huge_inner_bytes as f64 / 1e6), 0, "MB", ""),
        ];
        if let Some(rival) = &self.rival {
            readouts.push(Readout::count(
                "other-reads",
                rival.traffic().reads as usize,
                "disk reads beside it",
            ));
            readouts.push(Readout::count(
                "other-writes",
                rival.traffic().writes as usize,
                "disk writes beside it",
            ));
        }

        match &self.rival {
            Some(Rival::Tree(other)) => readouts.push(percent("other-fill", other.tree.fill(), "")),
            Some(Rival::Lsm(other)) => {
                let asked = other.lookup.as_ref().map_or(0, |lookup| lookup.probes.len());
                readouts.push(Readout::count("other-asked", asked, ""));
            }
            None => {}
        }
        readouts
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("depth", "final tree levels"),
        Ranked::lower_is_better("disk-reads", "total disk reads"),
        Ranked::lower_is_better("disk-writes", "total disk writes"),
        Ranked::higher_is_better("fill", "final leaf fill"),
        Ranked::neutral("pages", "final page count"),
        Ranked::neutral("other-reads", "other’s disk reads"),
        Ranked::neutral("other-writes", "other’s disk writes"),
        Ranked::neutral("cost", "last statement’s pages"),
        Ranked::neutral("table-pages", "table pages"),
        Ranked::neutral("index-reads", "index pages read last"),
        Ranked::lower_is_better("repeated", "repeated rows"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        match self.shown() {
            Database::Tree(store) => store.readouts(),
            Database::Indexes(shop) => shop.readouts(),
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown() {
            Database::Tree(_) => {
                const { &[Invariant::HalfFull.claim(), Invariant::InMemory.claim()] }
            }
            Database::Indexes(_) => {
                const { &[Invariant::NoWorse.claim(), Invariant::NoRepeats.claim()] }
            }
        })
    }
}
