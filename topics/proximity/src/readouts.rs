//! The readouts and checks.

use crate::World;
use crate::model::{Circle, Cover};
use crate::settings::{Settings, Sharding, Show};
use crate::town::{SHARDS, Town};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Complete = (
            "complete",
            "A search finds every place that a scan finds",
            "A search missed a place that a scan finds",
        ),
        Selective = (
            "selective",
            "No search wastes reads on more than half of the places",
            "A search wasted reads on more than half of the places",
        ),
        Even = (
            "even",
            "No shard holds more than half of the places",
            "A shard holds more than half of the places",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("read", "last search’s reads"),
        Ranked::neutral("found", "last search’s results"),
        Ranked::lower_is_better("missed", "last search’s misses"),
        Ranked::lower_is_better("cells", "cells or nodes read"),
        Ranked::lower_is_better("rewrites", "index rewrites"),
        Ranked::neutral("reports", "positions reported"),
        Ranked::lower_is_better("asked", "shards asked"),
        Ranked::neutral("fullest", "fullest cell or leaf"),
        Ranked::neutral("crossings", "edges crossed"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let moment = &self.moment();
        let town = moment.after;
        let cost = moment.cost();
        let index = &town.index;
        let answer = town.answer();
        let whole = |key, value: Option<usize>, label: &str| match value {
            Some(value) => Readout::count(key, value, label),
            None => Readout::number(key, None, 0, "", label),
        };
        if town.settings.show == Show::Zone {
            return vec![Readout::count("crossings", cost.compared as usize, "edges crossed")];
        }

        let mut readouts = Vec::new();
        if town.is_driving() {
            readouts.push(Readout::count(
                "rewrites",
                cost.written as usize,
                "index entries rewritten",
            ));
            readouts.push(Readout::count("reports", cost.moved as usize, "positions reported"));
        } else {
            readouts.push(Readout::count("read", cost.compared as usize, "places read"));
            readouts.push(whole("found", answer.map(|search| search.found.len()), "places found"));
            readouts.push(whole(
                "missed",
                answer.map(|search| search.missed.len()),
                "places missed",
            ));
            if !index.nodes.is_empty() {
                let label = if index.method.is_tree() { "nodes read" } else { "cells read" };
                readouts.push(Readout::count("cells", cost.visited as usize, label));
            }
            let nearest = answer.and_then(|search| Some(search.metres_to(index, search.nearest?)));
            readouts.push(Readout::number(
                "nearest",
                nearest,
                0,
                "m",
                "to the nearest place found",
            ));
        }

        if index.method.has_cells() {
            readouts.push(Readout::count("scans", town.opened().len(), "range scans"));
            let apart =
                answer.and_then(|search| search.cells_apart(index)).map(|cells| cells as usize);
            readouts.push(whole("apart", apart, "cells to the nearest, in the index"));
            readouts.push(Readout::number(
                "mean-scans",
                Some(mean_scans(town)),
                1,
                "",
                "range scans for nine cells, on average",
            ));
        }

        if let Some(fullest) = index.leaves().map(|leaf| leaf.slots.len()).max() {
            let label = if index.method.is_tree() {
                "places in the fullest leaf"
            } else {
                "places in the fullest cell"
            };
            readouts.push(Readout::count("fullest", fullest, label));
        }

        if town.settings.sharding != Sharding::None {
            readouts.push(Readout::count(
                "asked",
                (0..SHARDS).filter(|shard| town.asks(*shard)).count(),
                "shards asked",
            ));
            readouts.push(whole(
                "largest",
                town.shard_sizes().into_iter().max(),
                "places on the fullest shard",
            ));
        }
        readouts.push(Readout::count("places", index.places.len(), "places"));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let town = self.shown();
        self.violations.checks(match (town.settings.show, town.settings.sharding) {
            (Show::Zone, _) => &[],
            (_, Sharding::None) => {
                const { &[Invariant::Complete.claim(), Invariant::Selective.claim()] }
            }
            _ => Invariant::CLAIMS,
        })
    }
}

/// The range scans for a cell and its neighbours, averaged over the cells that have all eight on
/// the map.
fn mean_scans(town: &Town) -> f64 {
    let mut scans = 0;
    let mut searches = 0;
    for cell in &town.index.nodes {
        let reads = town.index.reads(Circle { centre: cell.area.middle(), metres: 0 }, Cover::Nine);
        if reads.iter().map(|read| read.nodes.len()).sum::<usize>() == 9 {
            scans += reads.len();
            searches += 1;
        }
    }
    scans as f64 / f64::from(searches)
}
