//! The numbers that are shown beside the picture (readouts), and the invariants that a crawl
//! checks. *Useful* pages are those outside the endless calendar.

use crate::model::web::{HOME, Host};
use crate::picture::plan::ESTIMATE;
use crate::settings::{Memory, Rules};
use crate::world::crawl::{Crawl, Fate};
use crate::world::{Mechanism, World};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Once = ("once", "No page is fetched twice", "A page was fetched twice"),
        Polite = ("polite", "No host gets two requests at once", "A host got two requests at once"),
        Complete = ("complete", "No useful page is dropped", "A useful page was dropped"),
        Obedient = ("obedient", "No disallowed page is fetched", "A disallowed page was fetched"),
    }
}

impl Readouts for World {
    /// An action prolongs an endless crawl, so counts that grow with its length are not ranked.
    const RANKING: &'static [Ranked] = &[
        Ranked::higher_is_better("useful", "useful pages in all"),
        Ranked::lower_is_better("at-once", "peak requests per host"),
        Ranked::lower_is_better("last-useful", "time for useful pages"),
        Ranked::lower_is_better("took", "crawl time"),
        Ranked::lower_is_better("lost", "pages wrongly skipped"),
        Ranked::neutral("disallowed", "disallowed paths"),
        Ranked::neutral("requests", "requests sent"),
        Ranked::neutral("distance", "differing bits"),
        Ranked::higher_is_better("fresh", "freshness"),
        Ranked::neutral("asking", "workers on news host"),
        Ranked::lower_is_better("moved", "hosts moved"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        // A readout that has a value only once the animation has ended.
        let result = |key, value: f64, unit, label| {
            Readout::number(key, self.is_done.then_some(value), 0, unit, "").labelled(label)
        };
        match &self.mechanism {
            Mechanism::Crawl(crawl) => of_crawl(crawl),
            Mechanism::Robots(trials) => {
                let refused = trials.shown.iter().filter(|trial| !trial.ruling.allows()).count();
                let allows = trials.shown.last().is_some_and(|trial| trial.ruling.allows());
                vec![
                    result("disallowed", refused as f64, "", "paths are disallowed"),
                    result("allowed", allows.into(), "", ""),
                ]
            }
            Mechanism::Addresses(trials) => {
                vec![result("requests", trials.distinct() as f64, "", "requests are sent")]
            }
            Mechanism::Copies(copies) => {
                vec![result(
                    "distance",
                    copies.difference().count_ones().into(),
                    "",
                    "bits are different",
                )]
            }
            Mechanism::Revisits(pages) => {
                vec![result(
                    "fresh",
                    100.0 * pages.freshness(),
                    "%",
                    "of the time, a copy is fresh",
                )]
            }
            Mechanism::Workers(workers) => vec![
                result(
                    "asking",
                    workers.workers_with_news() as f64,
                    "",
                    "workers have pages of news",
                ),
                result("moved", workers.moved_hosts() as f64, "", "hosts have moved"),
            ],
        }
    }

    fn checks(&self) -> Vec<Check> {
        let mut claims = vec![Invariant::Once, Invariant::Polite, Invariant::Complete];
        if self.settings.rules != Rules::Absent {
            claims.push(Invariant::Obedient);
        }
        self.crawl().map(|crawl| crawl.violations.check_each(&claims)).unwrap_or_default()
    }
}

fn of_crawl(crawl: &Crawl) -> Vec<Readout> {
    let took = crawl.is_finished().then(|| crawl.last_answer - crawl.started);
    let lost =
        if crawl.settings.memory == Memory::Bloom { "pages were taken for seen" } else { "" };
    vec![
        Readout::count("useful", crawl.useful(), "useful pages are fetched"),
        Readout::count("waiting", crawl.frontier.waiting.len(), "links are waiting"),
        Readout::count("at-once", crawl.most_at_once, "requests at once to one host, at most"),
        Readout::seconds("took", took, "for the whole crawl"),
        Readout::count("lost", crawl.with_fate(Fate::Lost).count(), lost),
        Readout::seconds("last-useful", Some(crawl.last_useful_answer - crawl.started), ""),
        Readout::count("fetches", crawl.fetches(), ""),
        Readout::count("home", crawl.page(HOME).fetches as usize, ""),
        Readout::count("seen-before", crawl.seen_before, ""),
        Readout::count("calendar", crawl.frontier.queue(Host::Calendar).count(), ""),
        Readout::number("story", crawl.story_turn.map(f64::from), 0, "", ""),
        ESTIMATE.readout("rate", "rate", ""),
        ESTIMATE.readout("exact-size", "seen_set", ""),
        ESTIMATE.readout("filter-size", "bloom_filter", ""),
    ]
}
