//! The design overview: the requirements, a rough estimate of the load, and a block diagram of the
//! crawler. The `blueprint` crate draws it.

use crate::subjects::{FRONTIER, SEEN};
use crate::world::World;
use crate::world::crawl::Crawl;
use blueprint::{Block, Brief, Estimate, Heap, Map, Plan, Sign, icons};
use explainer::words::count;

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "crawl",
            words: "in 30 days",
            icon: icons::page,
            each: (50_000_000.0, "each sheet is 50 million"),
        },
        Heap {
            line: "fetchers",
            words: "fetchers at once",
            icon: icons::gear,
            each: (10.0, "each gear is ten"),
        },
    ],
    rule: "A fetcher gets one page a second",
};

const BRIEF: Brief = Brief {
    does: &["Give it a few seed URLs", "Get a copy of each linked page"],
    promises: &[
        (icons::page, "A billion pages in 30 days"),
        (icons::shield, "No page twice in one crawl"),
        (icons::stopwatch, "One request at a time to a site"),
    ],
    leaves_out: &["Searching the pages", "Logins, scripts and videos"],
};

pub fn plan(world: &World) -> Plan {
    // The other pictures have no crawl, so their numbers are 0.
    let waiting = world.crawl().map_or(0, |crawl| crawl.frontier.waiting.len());
    let busy = world.crawl().map_or(0, |crawl| crawl.fetching.len());
    let fetched = world.crawl().map_or(0, Crawl::fetches);

    // Where the blocks go, row by row. Each block links to the explainer of its subject.
    let seats = &[["Frontier", "Fetchers", "The web"], ["Seen set", "", "Page store"]];
    let mut map = Map { seats, ..Map::default() };
    let mut add = |sign, name, detail: &str, link: &str, subject| {
        map.add(Block { door: Some(link.into()), subject, ..Block::new(sign, name, detail) })
    };
    let frontier =
        add(Sign::Queue, "Frontier", &format!("{waiting} waiting"), "#/queues", Some(FRONTIER));
    let fetchers = add(Sign::Workers, "Fetchers", &format!("{busy} busy"), "#/connections", None);
    let seen = add(Sign::Cache, "Seen set", "deduplicates", "#/sketches", Some(SEEN));
    let hosts =
        add(Sign::Cloud, "The web", &count(world.settings.hosts().len(), "host"), "#/dns", None);
    let store =
        add(Sign::Database, "Page store", &count(fetched, "page"), "#/object-storage", None);

    for (from, to) in [
        (frontier, fetchers),
        (fetchers, hosts),
        (fetchers, store),
        (fetchers, seen),
        (seen, frontier),
    ] {
        map.join(from, to, busy as f64);
    }
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}
