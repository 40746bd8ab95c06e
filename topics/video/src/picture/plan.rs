//! The second picture: the requirements, the estimate, and the map of all parts.

use crate::world::{RIDE_SECONDS, World};
use blueprint::{Block, Brief, Estimate, Heap, Map, Plan, Sign, icons};
use explainer::words::count;

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "watching_at_once",
            words: "watch at once",
            icon: icons::person,
            each: (5_000.0, "each figure is 5,000"),
        },
        Heap { line: "servers", words: "servers", icon: icons::server, each: (1.0, "") },
    ],
    rule: "3 Mbit/s each; 10,000 Mbit/s a server",
};

const BRIEF: Brief = Brief {
    does: &["Upload a video", "Watch it, also on a slow network"],
    promises: &[
        (icons::crowd, "Ten million viewers a day"),
        (icons::stopwatch, "A video starts within 3 s"),
        (icons::gear, "A short upload is ready in 30 s"),
    ],
    leaves_out: &["Search, comments and counting views", "Copy protection"],
};

pub fn plan(world: &World) -> Plan {
    let seats = &[
        ["Upload", "Queue", "Workers"],
        ["CDN", "Origin", "Database"],
        ["Players", "", "Web servers"],
    ];
    let mut map = Map { seats, ..Map::default() };
    let mut add = |sign, name, detail: &str, door: Option<&str>| {
        map.add(Block { door: door.map(String::from), ..Block::new(sign, name, detail) })
    };
    let missed = 1.0 - world.bill().hit_ratio;
    let upload = add(Sign::People, "Upload", &count(world.settings.pieces, "chunk"), None);
    let queue = add(Sign::Queue, "Queue", &count(world.jobs.len(), "job"), Some("#/queues"));
    let workers = add(Sign::Workers, "Workers", "transcode", Some("#/batch"));
    let origin = add(Sign::Database, "Origin", "all videos", Some("#/object-storage"));
    let cdn = add(Sign::Cache, "CDN", "top videos", Some("#/cdn"));
    let titles = add(Sign::Database, "Database", "titles", Some("#/databases"));
    let site = add(Sign::Server, "Web servers", "video pages", Some("#/load-balancing"));
    let players = add(Sign::Phone, "Players", "choose", None);

    let rate = |line| ESTIMATE.readout("rate", line, "").value.unwrap_or(0.0);
    let jobs = rate("uploads") * world.jobs.len() as f64;
    map.join(upload, queue, jobs);
    map.join(queue, workers, jobs);
    map.join(workers, origin, jobs);
    map.join(workers, titles, rate("uploads"));
    let views = rate("watching_at_once") / f64::from(RIDE_SECONDS);
    map.join(titles, site, views);
    map.join(site, players, views);
    map.join(origin, cdn, rate("segments") * missed);
    map.join(cdn, players, rate("segments"));
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}
