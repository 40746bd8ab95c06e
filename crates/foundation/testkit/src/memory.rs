//! No legal link may take more than 256 MB. A page has up to four runs: two that are compared, and
//! their copies in the worker that paints. Page and worker each work on one run at a time, while
//! they keep the other.

use crate::steps::open;
use crate::{files, tier};
use explainer::{Kind, Player, Registration, View};
use sim::{Micros, time};

/// For one run while it is worked on, and another that is kept.
const MOST_BYTES: u64 = 128 << 20;
/// The topic's own heavy cases, one query on each line.
const HEAVY_LINKS: &str = "tests/heavy_links.txt";

/// The most memory that a run has while it is opened, sought and drawn, plus what it keeps
/// afterwards.
fn peak_and_kept_bytes(topic: &Registration, query: &str) -> u64 {
    let mut kept = None;
    let measured = allocation_counter::measure(|| {
        let player = kept.insert(open(topic, query).0);
        player.seek(player.end() / 2);
        player.scene(&View::sized(800.0, 500.0));
    });
    measured.bytes_max + measured.bytes_current.unsigned_abs()
}

/// Every number at its largest.
fn largest_settings(player: &dyn Player) -> String {
    let numbers = player.schema().iter().filter(|spec| matches!(spec.kind, Kind::Number { .. }));
    numbers
        .map(|spec| format!("{}={}", spec.key, spec.write(spec.range().1)))
        .collect::<Vec<_>>()
        .join("&")
}

/// The first action that the run offers, at this moment.
fn late_action(player: &dyn Player, at: Micros) -> Option<String> {
    Some(format!("do={}s:{}", time::seconds(at), player.action_buttons().first()?.act))
}

pub fn no_link_takes_too_much_memory(topic: &Registration) {
    let (player, _) = open(topic, "");
    let mut queries = vec![largest_settings(&*player)];
    queries.extend(late_action(&*player, 600 * topic.entry.meta.pace));
    let heavy = files::read(topic, HEAVY_LINKS);
    // A sample always has the first case, which is the topic's own if it has one.
    for query in tier::sample(heavy.lines().map(String::from).chain(queries)) {
        let bytes = peak_and_kept_bytes(topic, &query);
        assert!(
            bytes <= MOST_BYTES,
            "two runs of {query} take {} MB, and may take {} MB",
            bytes >> 20,
            MOST_BYTES >> 20
        );
    }
}
