//! The readouts and checks.

use crate::model::{Figures, Kind, Metric, WHOLE};
use crate::world::World;
use explainer::{Check, Readout, Readouts};

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        let engine = self.run.engine();
        let design = self.run.design();
        let totals = engine.totals();
        let recent = engine.recent();
        let percent = |millionths: u64| 100.0 * millionths as f64 / WHOLE as f64;
        let latency = |key, figures: &Figures, metric, label| {
            Readout::ms(
                key,
                (figures.reads + figures.writes > 0).then(|| figures.get(metric)),
                label,
            )
        };
        let share = |key, figures: &Figures, metric, label| {
            Readout::number(
                key,
                (figures.requests() > 0).then(|| percent(figures.get(metric))),
                1,
                "%",
                label,
            )
        };
        // The figures of the first part of a kind, in the last second.
        let first =
            |kind: Kind| recent.parts.get(design.parts.iter().position(|part| part.kind == kind)?);
        // Rounded as on the cards.
        let load = |key, kind, label| {
            Readout::number(
                key,
                first(kind).map(|figures| percent(figures.load).round()),
                0,
                "%",
                label,
            )
        };
        let hits = first(Kind::Cache).and_then(|cache| cache.hit_ratio());
        let bottleneck = engine.bottleneck().and_then(|worst| {
            Some((worst.part as f64 + 1.0, design.parts.get(worst.part)?.name.clone()))
        });
        vec![
            latency("p50", &totals, Metric::P50, "median latency so far"),
            latency("p95", &totals, Metric::P95, "p95 latency so far"),
            latency("p99", &totals, Metric::P99, "p99 latency so far"),
            share("errors", &totals, Metric::Errors, "of the requests so far have failed"),
            share("stale", &totals, Metric::Stale, "of the reads so far were stale"),
            Readout::count("lost", totals.lost as usize, "writes were confirmed and lost"),
            Readout::count("machines", totals.machines as usize, "machines"),
            Readout::word("bottleneck", bottleneck, "is the bottleneck"),
            share(
                "failing",
                &recent.figures,
                Metric::Errors,
                "of the requests failed in the last second",
            ),
            latency("recent-p99", &recent.figures, Metric::P99, "p99 latency in the last second"),
            Readout::count("failed", totals.errors as usize, "requests have failed"),
            Readout::count("backlog", totals.backlog as usize, "messages wait in queues"),
            Readout::number(
                "hits",
                hits.map(|ratio| percent(ratio).round()),
                0,
                "%",
                "of the reads hit the first cache",
            ),
            load("service-load", Kind::Service, "load on the first service"),
            load("database-load", Kind::Database, "load on the first database"),
            Readout::count("scale", engine.scale() as usize, "requests for each simulated one"),
            Readout::count("duplicates", totals.duplicates as usize, "writes were done twice"),
            Readout::count("clashes", totals.clashes as usize, "updates were lost by overwriting"),
            Readout::number("cost", Some(totals.cost as f64), 0, "", "dollars a month"),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        self.run.checks()
    }
}
