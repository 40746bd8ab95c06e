//! The numbers below the picture (readouts), and the invariant that each stage checks.

use crate::service::{Day, Invariant, Network, Stage};
use crate::{Settings, World};
use explainer::{Check, Ranked, Readout, Readouts};

/// `prefix` is the text in the search box, which the response on the screen may lag behind.
fn network_readouts(network: &Network, prefix: &str) -> Vec<Readout> {
    let client = &network.client;
    let shown = client.shown.as_ref();
    let answered =
        shown.map(|request| (request.text.chars().count() as f64, format!("“{}”", request.text)));
    let wait = match (shown, network.keys.last()) {
        (Some(request), Some((typed_at, _))) if request.text == prefix => {
            request.returns.checked_sub(*typed_at)
        }
        _ => None,
    };
    vec![
        Readout::count("requests", client.requests_sent as usize, "requests were sent"),
        Readout::word("answered", answered, "is the text that the list answers"),
        Readout::number("wait", wait.map(f64::from), 0, "ms", "from the last key to its response"),
    ]
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("memory", "memory"),
        Ranked::neutral("nodes", "trie nodes"),
        Ranked::neutral("visited", "last keystroke’s nodes"),
        Ranked::neutral("rows", "rows read for last key"),
        Ranked::higher_is_better("caught", "trend days caught"),
        Ranked::lower_is_better("late", "stale days"),
        Ranked::lower_is_better("busiest", "busiest shard’s share"),
        Ranked::neutral("asked", "shards for last key"),
        Ranked::lower_is_better("requests", "requests"),
        Ranked::lower_is_better("wait", "wait after last key"),
        Ranked::neutral("suggestions", "final suggestions"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let moment = &self.moment();
        let service = moment.after;
        let visited = moment.cost().visited as usize;
        let trie = &service.trie;
        let suggestions = service.suggestions.as_deref().unwrap_or_default();
        let mut all = match &service.stage {
            Stage::Trie => vec![
                Readout::count("visited", visited, "nodes visited for this keystroke"),
                Readout::count("nodes", trie.nodes().len() - 1, "nodes below the root"),
                Readout::number("memory", Some(trie.bytes() as f64 / 1e3), 1, "kB", "of memory"),
            ],
            Stage::Table => vec![Readout::count("rows", visited, "rows read for this keystroke")],
            Stage::Log(log) => {
                let days =
                    |is_counted: fn(&&Day) -> bool| log.days.iter().filter(is_counted).count();
                vec![
                    Readout::count(
                        "caught",
                        days(|day| day.is_trending && day.is_suggested),
                        "days suggested in the trend",
                    ),
                    Readout::count(
                        "late",
                        days(|day| !day.is_trending && day.is_suggested),
                        "days suggested outside the trend",
                    ),
                ]
            }
            Stage::Shards(sharding) => {
                let busiest = sharding.is_replayed.then(|| 100.0 * sharding.busiest().1);
                vec![
                    Readout::number(
                        "busiest",
                        busiest,
                        1,
                        "%",
                        "of the keystrokes reach the busiest shard",
                    ),
                    Readout::count("asked", visited, "shards asked for this keystroke"),
                ]
            }
            Stage::Network(network) => network_readouts(network, &service.prefix()),
        };
        all.push(Readout::count("suggestions", suggestions.len(), "suggestions are shown"));
        all.push(Readout::count("queries", trie.queries().len(), ""));
        all
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown().stage {
            Stage::Trie => const { &[Invariant::Quick.claim()] },
            Stage::Log(_) => const { &[Invariant::Fresh.claim()] },
            Stage::Shards(_) => const { &[Invariant::Even.claim()] },
            Stage::Network(_) => const { &[Invariant::InOrder.claim()] },
            Stage::Table => &[],
        })
    }
}
