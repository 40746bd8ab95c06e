//! The numbers that the page shows beside each mechanism, and the invariants that a run can
//! violate.

use crate::model::calls::chance_of_any;
use crate::settings::{Show, Tls, Trouble};
use crate::world::bulkhead::{ORDERS, PHOTOS};
use crate::world::gateway::Backend;
use crate::world::pages::Pages;
use crate::world::{Mechanism, World, shop};
use explainer::{Check, Ranked, Readout, Readouts};
use sim::quantile;

explainer::checks! {
    pub enum Invariant {
        Answered = ("answered", "No request fails", "A request failed"),
        Listed = (
            "listed",
            "No running instance is taken off the list",
            "A running instance was taken off the list",
        ),
        Contained = (
            "contained",
            "Trouble in Photos never stops an order",
            "Trouble in Photos stopped an order",
        ),
        Encrypted = (
            "encrypted",
            "Requests are encrypted on every network",
            "A request crossed a network unencrypted",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("failed", "failed requests in all"),
        Ranked::lower_is_better("longest-stale", "longest stale entry"),
        Ranked::neutral("retried", "saved by a retry"),
        Ranked::neutral("working", "working parts"),
        Ranked::lower_is_better("memory", "memory"),
        Ranked::lower_is_better("apart", "time, phone joins"),
        Ranked::lower_is_better("joined", "time, gateway joins"),
        Ranked::lower_is_better("local", "time, function calls"),
        Ranked::lower_is_better("remote", "time, network calls"),
        Ranked::neutral("hit", "slow or failed pages"),
        Ranked::lower_is_better("median", "median latency"),
        Ranked::lower_is_better("p99", "p99 latency"),
        Ranked::neutral("to-services", "requests to services"),
        Ranked::neutral("to-monolith", "requests to monolith"),
        Ranked::neutral("peak", "most instances at once"),
        Ranked::lower_is_better("orders-refused", "refused orders"),
        Ranked::lower_is_better("needless", "needless refusals"),
        Ranked::neutral("block", "chosen location"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let failed = Readout::count("failed", self.log.failed, "requests have failed");
        match &self.mechanism {
            Mechanism::Shop(shop) => vec![
                Readout::count("working", shop.working(self.settings.build), "parts can answer"),
                Readout::number(
                    "memory",
                    Some(shop::memory_gb(&self.settings) as f64),
                    0,
                    "GB",
                    "of memory",
                ),
                failed,
            ],
            Mechanism::Race(race) => {
                let names = match self.settings.show {
                    Show::Join => [
                        ("apart", "if the phone asks each service"),
                        ("joined", "if the gateway joins"),
                    ],
                    _ => [("local", "with function calls"), ("remote", "with network calls")],
                };
                let time = |(design, (key, label))| {
                    Readout::ms(key, Some(race.elapsed(design, self.last_tick)), label)
                };
                names.into_iter().enumerate().map(time).collect()
            }
            Mechanism::Pages(pages) => self.page_readouts(pages),
            Mechanism::Gateway(gateway) => vec![
                Readout::count(
                    "to-services",
                    gateway.total(Backend::Service),
                    "requests went to services",
                ),
                Readout::count(
                    "to-monolith",
                    gateway.total(Backend::Monolith),
                    "requests went to the monolith",
                ),
            ],
            Mechanism::Discovery(discovery) => {
                let lingered =
                    discovery.instances.iter().filter_map(|instance| instance.lingered).max();
                vec![
                    failed,
                    Readout::seconds("stale", lingered, "from the crash until the list was right"),
                    Readout::seconds("longest-stale", Some(discovery.longest_stale), ""),
                    Readout::count("retried", discovery.retried, "requests were saved by a retry"),
                ]
            }
            Mechanism::Release(release) => vec![
                failed,
                Readout::count("peak", release.most_running, "instances ran at the same time"),
                Readout::seconds("draining", Some(self.settings.drain.micros()), ""),
            ],
            Mechanism::Bulkhead(bulkhead) => vec![
                Readout::count(
                    "orders-refused",
                    bulkhead.refused[ORDERS] as usize,
                    "orders were refused",
                ),
                Readout::count("held", bulkhead.held_by(PHOTOS), "threads wait for Photos"),
                Readout::count(
                    "needless",
                    bulkhead.needlessly_refused,
                    "requests were refused while Photos worked",
                ),
                failed,
            ],
            Mechanism::Locations(locations) => {
                let chosen = locations
                    .chosen()
                    .map(|index| ((index + 1) as f64, format!("Block {}", index + 1)));
                vec![Readout::word("block", chosen, "is chosen, counted from the top")]
            }
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.log.violations.check_each(match self.settings.show {
            Show::Shop | Show::Release => &[Invariant::Answered],
            Show::Pages if self.settings.trouble == Trouble::Failure => &[Invariant::Answered],
            Show::Discovery => &[Invariant::Answered, Invariant::Listed],
            Show::Bulkhead => &[Invariant::Contained],
            Show::Gateway if self.settings.tls != Tls::Off => &[Invariant::Encrypted],
            _ => &[],
        })
    }
}

impl World {
    fn page_readouts(&self, pages: &Pages) -> Vec<Readout> {
        let is_slow = self.settings.trouble == Trouble::Delay;
        let chance = chance_of_any(self.settings.unlucky.fraction(), self.settings.services);
        let mut readouts = vec![
            Readout::count(
                "hit",
                pages.unlucky(),
                if is_slow { "pages were slow" } else { "pages have failed" },
            ),
            Readout::number(
                "expected",
                Some(chance * pages.loaded.len() as f64),
                0,
                "",
                "expected by theory",
            ),
        ];
        if is_slow {
            let times: Vec<_> = pages.loaded.iter().map(|page| page.time(&self.settings)).collect();
            let times = quantile::sorted(&times);
            readouts.push(Readout::ms(
                "median",
                quantile::of_sorted(&times, 0.5),
                "for the median page",
            ));
            readouts.push(Readout::ms(
                "p99",
                quantile::of_sorted(&times, 0.99),
                "at the 99th percentile",
            ));
        }
        readouts
    }
}
