//! The numbers and checks that the page shows beside the picture. Names such as `"web_load"` are
//! lines of the sheet (see `crate::sheet`).

use crate::world::World;

use explainer::{Check, Ranked, Readout, Readouts, Verdict};

explainer::checks! {
    pub enum Invariant {
        Capacity = ("capacity", "No part is overloaded", "A part is overloaded"),
        Available = (
            "available",
            "Every request finds a running machine",
            "Some requests find no running machine",
        ),
        Sessions = (
            "sessions",
            "The crash of a web server logs nobody out",
            "The crash of a web server logged users out",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("machines", "machines in all sites"),
        Ranked::lower_is_better("database", "database load"),
        Ranked::lower_is_better("web", "web server load"),
        Ranked::lower_is_better("failed", "failed requests"),
        Ranked::lower_is_better("far", "distant user’s latency"),
        Ranked::lower_is_better("logged-out", "users logged out"),
        Ranked::lower_is_better("link", "link load"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let value = |line| self.estimate.value(line);
        // The sheet's loads do not apply while every request fails.
        let load = |line| if self.unreachable() < 1.0 { value(line) } else { f64::NAN };
        let whole =
            |key, value: f64, unit, label| Readout::number(key, Some(value), 0, unit, label);
        let percent = |key, share: f64, label| whole(key, 100.0 * share, "%", label);
        // A rate has three digits, as in the picture and the captions.
        let rate = |key, rate: f64, label| {
            let decimals = if rate < 100.0 { 1 } else { 0 };
            Readout::number(key, Some(estimate::number::to_digits(rate, 3)), decimals, "", label)
        };
        vec![
            rate("requests", value("requests"), "requests a second at the peak"),
            whole("machines", value("machines"), "", "machines for web, jobs, cache and database"),
            whole("needed", self.machines_needed(), "", "machines needed for these users"),
            percent("web", load("web_load"), "load on a web server"),
            percent("database", load("database_load"), "load on the busiest database machine"),
            rate("reads", load("database_reads"), "reads a second reach the database"),
            percent("failed", self.unreachable(), "of the requests find no running machine"),
            percent(
                "logged-out",
                self.logged_out(),
                "of the users lose their session in the crash of a web server",
            ),
            whole(
                "far",
                1e3 * value("far_wait"),
                "ms",
                "in the network for a distant user’s first page",
            ),
            percent("link", load("link_load"), "load on the internet link from static files"),
            whole("primaries", value("primaries"), "", "primary databases"),
            whole("workers", value("workers"), "", "workers take jobs from the queue"),
        ]
    }

    /// The checks describe the present state, so they hold again after a repair.
    fn checks(&self) -> Vec<Check> {
        let since = self.events.last().map_or(0, |event| event.at);
        let check = |invariant: &Invariant| {
            invariant.judged(match self.violation(*invariant) {
                Some(why) => Verdict::Broken(since, why),
                None => Verdict::Holds,
            })
        };
        Invariant::ALL.iter().map(check).collect()
    }
}

impl World {
    /// Why a check fails at present, or `None` if it holds.
    fn violation(&self, invariant: Invariant) -> Option<String> {
        match invariant {
            Invariant::Capacity => self.overload(),
            Invariant::Available if self.unreachable() > 0.0 => Some(self.status_sentence()),
            Invariant::Sessions if self.logged_out() > 0.0 => {
                Some("The crashed web server had the only copy of its users’ sessions.".into())
            }
            Invariant::Available | Invariant::Sessions => None,
        }
    }
}
