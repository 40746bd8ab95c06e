//! Graph queries in simulated time: a search makes one hop after another.

use super::World;
use crate::communities::{self, COMMUNITIES, PEOPLE, community, subject};
use crate::model::{
    Batching, Ends, Found, Graph, Level, Placement, Request, Search, User, lists_read,
};
use crate::settings::{Query, Settings, Store};
use explainer::Tone;
use explainer::words::{count, no_such};
use sim::random::stream;
use sim::{MS, Micros};
use std::rc::Rc;

pub const HOP_TIME: Micros = 800 * MS;
pub const SHARDS: u32 = COMMUNITIES;
/// The person at whom every path begins.
const PATH_START: User = 0;

#[derive(Clone, Hash)]
pub struct Network {
    pub graph: Rc<Graph>,
    pub placement: Placement,
    /// The person who is drawn as A.
    pub start: User,
    /// The person who is drawn as B.
    pub target: Option<User>,
    pub search: Search,
    /// How many lists the same path takes from one end.
    pub lists_from_one_end: usize,
    pub began: Micros,
    hops_made: usize,
}

impl Network {
    pub fn new(settings: &Settings, seed: u64) -> Network {
        let shard = |person: User| match settings.store {
            Store::Memory | Store::Table | Store::Graph => 0,
            // The first number of a stream is a hash of its seed.
            Store::Hash => stream(person.into(), "shard").below(SHARDS),
            Store::Community => community(person),
        };
        Network {
            graph: Rc::new(communities::graph(settings.bridges, seed)),
            placement: Placement((0..PEOPLE).map(shard).collect()),
            start: PATH_START,
            target: None,
            search: Search::default(),
            lists_from_one_end: 0,
            began: 0,
            hops_made: 0,
        }
    }

    /// The hops that are complete.
    pub fn levels(&self) -> &[Level] {
        self.search.levels.get(..self.hops_made).unwrap_or_default()
    }

    pub fn level_under_way(&self) -> Option<&Level> {
        self.search.levels.get(self.hops_made)
    }

    pub fn time_after(&self, hops: usize) -> Micros {
        self.began + hops as Micros * HOP_TIME
    }

    /// The path, once it is found.
    pub fn path(&self) -> &[User] {
        if self.level_under_way().is_none() { &self.search.path } else { &[] }
    }

    pub fn lists(&self) -> usize {
        lists_read(self.levels()).count()
    }

    pub fn friends_of_friends(&self) -> &[Found] {
        self.levels().get(1).map_or(&[], |level| &level.found)
    }

    pub fn best_suggestion(&self) -> Option<&Found> {
        self.friends_of_friends().iter().max_by_key(|found| found.mentions)
    }

    pub fn requests(&self, batching: Batching) -> Vec<Request> {
        self.levels().iter().flat_map(|level| self.placement.requests(level, batching)).collect()
    }

    pub fn shards_asked(&self) -> usize {
        let is_asked = |shard: &u32| {
            lists_read(self.levels()).any(|(_, user)| self.placement.shard(user) == *shard)
        };
        (0..SHARDS).filter(is_asked).count()
    }

    /// The share of the friendships whose two people are on different shards.
    pub fn crossing_share(&self) -> f64 {
        self.placement.crossing(&self.graph) as f64 / self.graph.edges().count().max(1) as f64
    }

    /// The people who were looked up in an index. A graph database reaches all but A and B by
    /// pointers.
    pub fn index_lookups(&self, store: Store) -> Vec<User> {
        match store {
            Store::Graph if self.hops_made > 0 => {
                [self.start].into_iter().chain(self.target).collect()
            }
            _ => lists_read(self.levels()).map(|(_, user)| user).collect(),
        }
    }
}

impl World {
    /// Starts a search around the person with this number (from 1), or for a path to that person.
    pub fn pick(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let network = self
            .network
            .as_mut()
            .ok_or("this picture has nobody to pick; choose “Graph queries”")?;
        let person = number.checked_sub(1).filter(|person| *person < PEOPLE);
        let person = person.ok_or_else(|| no_such("user", number, PEOPLE as usize))?;
        let text = match self.settings.query.hops() {
            Some(hops) => {
                network.start = person;
                network.search = Search::around(&network.graph, person, hops);
                format!("Person {number} is A. Who is within {} of A?", count(hops, "hop"))
            }
            None => {
                let search = |ends| Search::between(&network.graph, PATH_START, person, ends);
                network.target = Some(person);
                network.search = search(self.settings.ends);
                network.lists_from_one_end = lists_read(&search(Ends::One).levels).count();
                format!("Person {number} is B. How is A connected to B?")
            }
        };
        network.began = at;
        network.hops_made = 0;
        self.report(at, Tone::Plain, "A search begins", text, Some(subject(person)));
        Ok(())
    }

    /// Completes the hops that end by this moment.
    pub(super) fn advance_search(&mut self, to: Micros) {
        while let Some(network) = &mut self.network {
            let at = network.time_after(network.hops_made + 1);
            if at > to {
                return;
            }
            let Some(level) = network.level_under_way() else { return };
            let lists = count(level.read.len(), "friend list");
            let found = count(level.found.len(), "new user");
            network.hops_made += 1;
            let head = format!("Hop {}", network.hops_made);
            self.report(
                at,
                Tone::Plain,
                &head,
                format!("It reads {lists} and finds {found}."),
                None,
            );
        }
    }
}

impl Query {
    /// How far the search goes, unless it has a target.
    fn hops(self) -> Option<usize> {
        match self {
            Query::Suggest => Some(2),
            Query::Circle => Some(3),
            Query::Path => None,
        }
    }
}
