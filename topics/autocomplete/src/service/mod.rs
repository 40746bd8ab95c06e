//! The simulation: a search box and the service behind it.
//!
//! Each action runs the model at once and records a `Story`: a list of steps, each with a duration
//! and perhaps a caption, which the steps kit plays back. `story.record` appends one step, with the
//! service's state at that moment.

mod network;
mod sharding;
mod trend;
mod typing;

pub use network::Network;
pub use sharding::{Initial, Sharding};
pub use trend::{Day, LAST_DAY, Log};

use crate::import;
use crate::model::{Lookup, Suggestion, Trie, normalise};
use crate::settings::{Action, Settings, Show};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::rc::Rc;
use steps::{Step, Story, Structure, Touch};

explainer::checks! {
    pub enum Invariant {
        Quick = (
            "quick",
            "A keystroke visits at most 100 nodes",
            "A keystroke visited more than 100 nodes",
        ),
        Fresh = (
            "fresh",
            "A trend is suggested from its second day on",
            "A trend was not suggested after its first day",
        ),
        Even = (
            "even",
            "No shard gets more than 1.5 times an even share of the keystrokes",
            "A shard got more than 1.5 times an even share of the keystrokes",
        ),
        InOrder = (
            "in-order",
            "A stale response never replaces a newer one",
            "A stale response replaced a newer one",
        ),
    }
}

/// The most characters in a query and in the search box.
pub const MAX_TEXT_LENGTH: usize = 60;

/// A large, immutable value that copies of the state share. It follows from the settings and the
/// data, so the state's hash leaves it out.
pub struct Built<T>(Rc<T>);

impl<T> Built<T> {
    fn new(value: T) -> Built<T> {
        Built(Rc::new(value))
    }
}

impl<T> Clone for Built<T> {
    fn clone(&self) -> Self {
        Built(self.0.clone())
    }
}

impl<T> Deref for Built<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> Hash for Built<T> {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

/// What a step is about. The steps of `Walk` and `Search` visit the lookup's nodes in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Detail {
    Key,
    Walk,
    Search,
    Ask,
    Answer,
    Replay,
    Time,
}

/// What surrounds the trie in the chosen picture.
#[derive(Clone, Hash)]
pub enum Stage {
    Trie,
    Log(Log),
    Shards(Sharding),
    Network(Network),
    /// The queries are scanned, and the trie is not asked.
    Table,
}

#[derive(Clone, Hash)]
pub struct Service {
    pub settings: Settings,
    pub is_made_up: bool,
    pub trie: Built<Trie>,
    pub stage: Stage,
    /// The text in the search box, as it was typed.
    pub text: String,
    /// The letters that `Action::Type` has still to type.
    pub to_type: String,
    pub lookup: Built<Lookup>,
    /// `None` while no answer is on the screen.
    pub suggestions: Option<Vec<Suggestion>>,
}

/// A step that adds nothing to the cost.
fn free_step(detail: Detail) -> Step<Detail> {
    Step::new(Touch::Compared, detail).times(0)
}

impl Structure for Service {
    type Settings = Settings;
    type Operation = Action;
    type Detail = Detail;
    type Data = import::OwnQueries;

    fn new(settings: &Settings, seed: u64, own: &import::OwnQueries) -> Service {
        let own = own.0.as_deref();
        let mut trie = match own {
            Some(queries) => Trie::new(queries, settings.design()),
            None => Trie::new(&crate::sample::made_up(settings.queries, seed), settings.design()),
        };
        let stage = match settings.show {
            Show::Trie => Stage::Trie,
            Show::Table => Stage::Table,
            Show::Log => {
                let log = Log::new(&trie, settings);
                trie = Trie::new(&log.scores, settings.design());
                Stage::Log(log)
            }
            Show::Shards => Stage::Shards(Sharding::new(&trie, settings)),
            Show::Network => Stage::Network(Network::new(settings, seed)),
        };
        Service {
            settings: settings.clone(),
            is_made_up: own.is_none(),
            trie: Built::new(trie),
            stage,
            text: String::new(),
            to_type: String::new(),
            lookup: Built::new(Lookup::default()),
            suggestions: None,
        }
    }

    fn introduction(&self) -> (String, String) {
        let whose = if self.is_made_up { "made-up queries" } else { "your queries" };
        let text = match self.stage {
            Stage::Table => {
                return (
                    format!("A table of {whose}"),
                    "Each row has a query and its count.".into(),
                );
            }
            Stage::Trie => "Each path from the root spells a prefix.",
            Stage::Log(_) => "Its scores come from a log of searches.",
            Stage::Shards(_) => "It is spread over several servers.",
            Stage::Network(_) => "It is on a server, and the browser has to ask.",
        };
        (format!("A trie of {whose}"), text.into())
    }

    /// Each keystroke is a story of its own, so that the cost of a story is the cost of one
    /// keystroke.
    fn work(&mut self, story: &mut Story<Service>) {
        if matches!(self.stage, Stage::Network(_)) {
            self.tick(story);
        } else if !self.to_type.is_empty() {
            self.type_next(story);
        } else {
            self.pass_day(story);
        }
    }

    fn work_left(&self) -> Micros {
        const KEYSTROKE: Micros = 3 * SECOND;
        let letters = self.to_type.chars().count() as u32;
        match &self.stage {
            Stage::Network(network) => network.time_left(letters),
            Stage::Log(log) => log.time_left() + Micros::from(letters) * KEYSTROKE,
            Stage::Trie | Stage::Shards(_) | Stage::Table => Micros::from(letters) * KEYSTROKE,
        }
    }

    fn bytes(&self, earlier: &Service) -> usize {
        // In memory, a node and its share of the queries take about four times their compact size.
        let trie =
            if Rc::ptr_eq(&self.trie.0, &earlier.trie.0) { 0 } else { 4 * self.trie.bytes() };
        let is_same_lookup = Rc::ptr_eq(&self.lookup.0, &earlier.lookup.0);
        let lookup = if is_same_lookup {
            0
        } else {
            8 * (self.lookup.walked.len() + self.lookup.searched.len())
        };
        trie + lookup + size_of::<Service>() + sim::estimated_bytes(self)
    }
}

impl Service {
    /// The text that is looked up.
    pub fn prefix(&self) -> String {
        normalise(&self.text)
    }
}
