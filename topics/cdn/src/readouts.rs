//! The numbers that the page shows beside the picture, and which invariants it checks.

use crate::settings;
use crate::world::Invariant;
use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts};

const KB_PER_TB: f64 = 1e9;

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::higher_is_better("hits", "overall hit ratio"),
        Ranked::lower_is_better("mean", "mean latency"),
        Ranked::lower_is_better("old", "old versions served"),
        Ranked::lower_is_better("wrong", "pages to wrong users"),
        Ranked::lower_is_better("origin", "origin requests in all"),
        Ranked::lower_is_better("bill", "cost per 1M requests"),
        Ranked::lower_is_better("peak", "peak origin requests"),
        Ranked::lower_is_better("longest", "longest wait"),
        Ranked::neutral("requests", "requests in all"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let totals = &self.totals;
        let answers = totals.all.answers;
        let last = self.trips.last().and_then(|trip| Some((trip.visit, trip.outcome?)));
        let hit_ratio =
            (answers > 0).then(|| 100.0 * f64::from(totals.all.hits) / f64::from(answers));
        let version =
            last.and_then(|(_, outcome)| outcome.content).map(|content| f64::from(content.version));
        vec![
            Readout::number("hits", hit_ratio, 0, "%", "of the requests were cache hits"),
            Readout::ms(
                "mean",
                totals.waited.checked_div(u64::from(answers)),
                "is the mean latency",
            ),
            Readout::count(
                "origin",
                totals.origin_requests as usize,
                "requests have reached the origin",
            ),
            Readout::number(
                "sent",
                Some(totals.origin_kb as f64 / 1e3),
                1,
                "MB",
                "have left the origin",
            ),
            Readout::number("bill", bill(self), 2, "USD", "for a million such requests"),
            Readout::ms(
                "time",
                last.map(|(visit, outcome)| outcome.at - visit.began),
                "from request to response",
            ),
            Readout::ms(
                "longest",
                (answers > 0).then_some(totals.longest_wait),
                "is the longest wait",
            ),
            Readout::count(
                "peak",
                totals.most_at_origin as usize,
                "requests were at the origin at once",
            ),
            Readout::count("old", totals.outdated as usize, "responses were out of date"),
            Readout::count("wrong", totals.misdelivered as usize, "pages went to the wrong user"),
            Readout::count("requests", totals.begun as usize, ""),
            Readout::number("version", version, 0, "", ""),
            Readout::number(
                "status",
                last.map(|(_, outcome)| f64::from(outcome.status)),
                0,
                "",
                "",
            ),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        let is_same_for_all = self.settings.page == settings::Page::File;
        self.violations.check_each(if is_same_for_all {
            &[Invariant::Current, Invariant::Load]
        } else {
            Invariant::ALL
        })
    }
}

/// The price in dollars of a million requests like those so far.
pub fn bill(world: &World) -> Option<f64> {
    let totals = &world.totals;
    let settings = &world.settings;
    let price = |kb: u64, per_tb: u32| kb as f64 / KB_PER_TB * f64::from(per_tb);
    let so_far =
        price(totals.edge_kb, settings.edge_price) + price(totals.origin_kb, settings.origin_price);
    (totals.all.answers > 0).then(|| so_far * 1e6 / f64::from(totals.all.answers))
}
