//! The numbers that the page shows beside the picture, and the invariants that a run can violate.

use crate::World;
use crate::lab::console::Console;
use crate::lab::{FRAMES, Stage};
use crate::model::persistence::PAGES;
use crate::settings::{Settings, Show};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Prompt = (
            "prompt",
            "No request waits longer than 10 ms",
            "A request waited longer than 10 ms",
        ),
        Durable = ("durable", "No acknowledged write is lost", "An acknowledged write was lost"),
        Exclusive = (
            "exclusive",
            "At most one client acts as the lock’s holder",
            "Two clients acted as the lock’s holder",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("players", "players"),
        Ranked::neutral("jumps", "last command’s hops"),
        Ranked::lower_is_better("memory", "memory"),
        Ranked::neutral("online", "players online"),
        Ranked::neutral("moved", "keys last rehashed"),
        Ranked::neutral("old", "keys in the old table"),
        Ranked::lower_is_better("expired", "expired keys"),
        Ranked::neutral("sampled", "samples taken"),
        Ranked::neutral("keys", "keys in memory"),
        Ranked::lower_is_better("wait", "longest wait"),
        Ranked::lower_is_better("queue", "longest queue"),
        Ranked::neutral("answered", "requests answered"),
        Ranked::lower_is_better("total", "total time"),
        Ranked::lower_is_better("lost", "lost writes"),
        Ranked::neutral("confirmed", "writes acknowledged"),
        Ranked::lower_is_better("copies", "pages copied"),
        Ranked::neutral("pages", "pages in use"),
        Ranked::lower_is_better("missed", "idler keys kept"),
        Ranked::lower_is_better("refused", "refused writes"),
        Ranked::neutral("holders", "clients at work"),
        Ranked::neutral("locked", "servers with the lock"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let lab = self.shown();
        let in_ms = |micros: u32| Some(f64::from(micros) / 1e3);
        match &lab.stage {
            Stage::Console(console) => console_readouts(console, lab.settings.show),
            Stage::Thread(trace) => {
                let now = trace[lab.tick as usize];
                vec![
                    Readout::count(
                        "queue",
                        now.most_waiting as usize,
                        "requests in the longest queue",
                    ),
                    Readout::number(
                        "wait",
                        in_ms(now.longest_wait),
                        0,
                        "ms",
                        "is the longest wait",
                    ),
                    Readout::count("answered", now.answered as usize, "requests were answered"),
                ]
            }
            Stage::Pipeline => {
                let total = if lab.tick == FRAMES { in_ms(lab.pipeline_time()) } else { None };
                vec![Readout::number("total", total, 1, "ms", "until the last reply")]
            }
            Stage::Crash(writes) => vec![
                Readout::count("lost", writes.lost() as usize, "writes are lost"),
                Readout::count("confirmed", writes.confirmed as usize, "writes were acknowledged"),
            ],
            Stage::Snapshot(fork, _) => vec![
                Readout::count("pages", PAGES as usize + fork.copies(), "pages are in use"),
                Readout::count("copies", fork.copies(), "pages were copied"),
            ],
            Stage::Eviction { memory, refused } => vec![
                Readout::number(
                    "missed",
                    memory.idler_than_victim().map(|count| count as f64),
                    0,
                    "",
                    "keys were idler than the evicted one",
                ),
                Readout::count("refused", *refused, "writes were refused"),
            ],
            Stage::Lock(locking) => vec![
                Readout::count("holders", locking.lock.holders(), "clients are at work"),
                Readout::count("locked", locking.keys(), "servers have the key"),
            ],
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown().stage {
            Stage::Thread(_) => const { &[Invariant::Prompt.claim()] },
            Stage::Crash(_) => const { &[Invariant::Durable.claim()] },
            Stage::Lock(_) => const { &[Invariant::Exclusive.claim()] },
            _ => &[],
        })
    }
}

fn console_readouts(console: &Console, show: Show) -> Vec<Readout> {
    let server = &console.server;
    let set = console.sorted_set();
    let mut readouts = match show {
        Show::Board => {
            let above_owl =
                set.and_then(|set| Some(set.list.count() - set.search(b"owl").last()?.to));
            vec![
                Readout::count("players", set.map_or(0, |set| set.list.count()), ""),
                Readout::count("jumps", console.jumps().count(), "hops in this search"),
                Readout::number(
                    "place",
                    console.place().map(|count| count as f64),
                    0,
                    "",
                    "is the place from the left",
                ),
                Readout::number(
                    "ahead",
                    above_owl.map(|count| count as f64),
                    0,
                    "",
                    "players are ahead of owl",
                ),
            ]
        }
        Show::Memory => {
            vec![Readout::number(
                "memory",
                set.map(|set| set.memory(&console.key) as f64),
                0,
                "bytes",
                "of memory",
            )]
        }
        Show::Sets => {
            vec![Readout::count("online", console.members("online").len(), "players are online")]
        }
        Show::Table => vec![
            Readout::count("moved", server.moved.len(), "keys were moved by this command"),
            Readout::count(
                "old",
                server.keys.old.iter().flatten().count(),
                "keys are in the old table",
            ),
        ],
        Show::Expiry => vec![
            Readout::count(
                "expired",
                console.expired(),
                "keys have expired, but still take memory",
            ),
            Readout::count("sampled", console.samples.len(), "samples were taken"),
        ],
        _ => Vec::new(),
    };
    readouts.push(Readout::count("keys", server.keys.count, "keys are in memory"));
    readouts
}
