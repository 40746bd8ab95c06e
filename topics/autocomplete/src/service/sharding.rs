//! The stage with shards: which shards a keystroke asks, and how the load of all searches spreads.

use super::{Built, Detail, Service, Stage, free_step};
use crate::model::{Contents, Shards, Trie};
use crate::service::Invariant;
use crate::settings::Settings;
use explainer::words::{count, percent_number};
use sim::SECOND;
use steps::{Step, Story, Touch};

/// A shard may get this many times an even share before `Invariant::Even` is violated.
const TOLERATED_SKEW: f64 = 1.5;

/// The searches that begin with one letter.
pub struct Initial {
    pub letter: char,
    /// With shards by prefix, a search visits several, so its keystrokes are counted instead.
    pub searches_by_shard: Vec<u64>,
}

impl Initial {
    /// Counts the searches below `node`, which is a child of the root of `whole`.
    fn of(whole: &Trie, node: u32, shards: &Shards) -> Option<Initial> {
        let letter = whole.label(node).chars().next()?;
        let searches_by_shard = match &shards.contents {
            Contents::Tries(tries) => {
                tries.iter().map(|trie| searches_starting_with(trie, letter)).collect()
            }
            Contents::Lists { .. } => {
                let below = whole.node(node).queries;
                let queries = whole.queries().get(below.start as usize..below.end as usize)?;
                shards.requests(queries).into_iter().map(|requests| requests as u64).collect()
            }
        };
        Some(Initial { letter, searches_by_shard })
    }
}

fn searches_starting_with(trie: &Trie, letter: char) -> u64 {
    let queries = trie.queries();
    let first = queries.partition_point(|query| query.text.chars().next() < Some(letter));
    let matching = queries.iter().skip(first).take_while(|query| query.text.starts_with(letter));
    matching.map(|query| query.count).sum()
}

#[derive(Clone, Hash)]
pub struct Sharding {
    pub shards: Built<Shards>,
    pub initials: Built<Vec<Initial>>,
    /// Each shard's share of all keystrokes.
    pub loads: Built<Vec<f64>>,
    pub is_replayed: bool,
}

impl Sharding {
    pub(super) fn new(whole: &Trie, settings: &Settings) -> Sharding {
        let shards = Shards::new(whole, settings.shards, settings.split);
        let initial = |node: u32| Initial::of(whole, node, &shards);
        let initials = Built::new(whole.children(crate::model::ROOT).filter_map(initial).collect());
        Sharding {
            initials,
            loads: Built::new(shards.loads(whole.queries())),
            shards: Built::new(shards),
            is_replayed: false,
        }
    }

    /// The shard with the largest share of the keystrokes, and that share.
    pub fn busiest(&self) -> (usize, f64) {
        let loads = self.loads.iter().copied().enumerate();
        loads.fold((0, 0.0), |most, next| if next.1 > most.1 { next } else { most })
    }
}

impl Service {
    pub(super) fn ask_shards(&mut self, story: &mut Story<Service>) {
        let Stage::Shards(sharding) = &self.stage else { return };
        let prefix = self.prefix();
        let asked = sharding.shards.asked(&prefix).len();
        story.record(self, Step::new(Touch::Visited, Detail::Ask).times(asked as u32));
        self.suggestions = Some(sharding.shards.suggestions(&prefix));
        let how = if asked == 1 {
            "No other shard can have this prefix."
        } else {
            "Their lists are merged."
        };
        story.record(
            self,
            free_step(Detail::Answer)
                .saying(format!("“{prefix}” asks {}", count(asked, "shard")), how),
        );
    }

    /// Sends the keystrokes of all searches to the shards, and checks that the load is even.
    pub fn replay(&mut self, story: &mut Story<Service>) -> Result<(), String> {
        let Stage::Shards(sharding) = &mut self.stage else {
            return Err("a replay needs shards; set “Picture” to “Shards”".into());
        };
        sharding.is_replayed = true;
        let (shard, load) = sharding.busiest();
        let even = 1.0 / sharding.loads.len() as f64;
        let is_alike =
            sharding.loads.len() > 1 && sharding.loads.iter().all(|other| *other == load);
        let who = if is_alike { "Every shard".into() } else { format!("Shard {}", shard + 1) };

        self.text = String::new();
        self.to_type = String::new();
        self.suggestions = None;
        let step = free_step(Detail::Replay).lasting(2 * SECOND);
        story
            .record(self, step.saying("All searches are typed again", "Each letter is a request."));
        let head = format!("{who} gets {}% of the keystrokes", percent_number(load));
        if load > TOLERATED_SKEW * even {
            story.violate(Invariant::Even, format!("{head}."));
        }

        story.record(
            self,
            free_step(Detail::Answer)
                .saying(head, format!("An even share is {}%.", percent_number(even))),
        );
        Ok(())
    }
}
