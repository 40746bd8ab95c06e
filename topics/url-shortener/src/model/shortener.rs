//! The service: it stores links under new keys, and finds them again.

use super::base62::Alphabet;
use super::{Candidate, Key, KeyMaker, Link, Scheme, State, Table};
use caching::{Cache, Policy};
use hashes::bloom::{Bloom, Shape};
use std::rc::Rc;

const FILTER_BITS: u32 = 16_384;
const FILTER_HASHES: u32 = 3;
const MOST_ATTEMPTS: u32 = 1_000;

explainer::choice! {
    /// How the service finds out that a key is taken.
    pub enum Guard {
        Unique = ("unique", "The database refuses it"),
        Lookup = ("lookup", "The server looks first"),
        Filter = ("filter", "Bloom filter, then a lookup"),
        Nothing = ("none", "Nobody checks"),
    }
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Design {
    pub scheme: Scheme,
    pub alphabet: Alphabet,
    /// The characters of a hashed or random key, from 2 to 10.
    pub length: u32,
    pub first_number: u64,
    pub guard: Guard,
    pub cache_entries: u32,
    /// Whether a change in the table also removes the key from the cache.
    pub invalidates: bool,
    /// The seconds after which a link expires.
    pub lifetime: Option<u64>,
    /// Whether the key of a deleted link is free again.
    pub reuses_keys: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
/// The result of trying to store an address under a key.
pub enum Verdict {
    Stored,
    /// Stored in place of another link, which is lost.
    Overwrote,
    Taken,
    /// The key already leads to the same address.
    Known,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Attempt {
    pub candidate: Candidate,
    /// Whether the database was read before the write.
    pub was_looked_up: bool,
    pub verdict: Verdict,
}

/// What has answered a click.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answerer {
    Cache,
    Database,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Tally {
    /// Reads of the database that ask whether a key is free.
    pub lookups: usize,
    /// New keys that another link already had.
    pub collisions: usize,
    pub overwritten: usize,
}

#[derive(Clone, Debug, Hash)]
pub struct Shortener {
    pub design: Design,
    pub tally: Tally,
    maker: KeyMaker,
    table: Table,
    /// Every key that was ever written.
    filter: Rc<Bloom>,
    /// Tracks the ids of the links in `cached`, and chooses the least recently used one to evict.
    eviction: Rc<Cache>,
    cached: Vec<Link>,
}

impl Shortener {
    pub fn new(design: Design, seed: u64) -> Shortener {
        Shortener {
            design,
            tally: Tally::default(),
            maker: KeyMaker::new(&design, seed),
            table: Table::default(),
            filter: Bloom::new(Shape::new(FILTER_BITS, FILTER_HASHES)).into(),
            eviction: Cache::new(Policy::Lru, design.cache_entries.max(1).into(), seed).into(),
            cached: Vec::new(),
        }
    }

    pub fn table(&self) -> &Table {
        &self.table
    }

    pub fn maker(&self) -> &KeyMaker {
        &self.maker
    }

    pub fn filter(&self) -> &Rc<Bloom> {
        &self.filter
    }

    /// The copies in the cache, which may be older than the table.
    pub fn cached(&self) -> &[Link] {
        &self.cached
    }

    /// Tries keys until one leads to the address. The last attempt has the successful key.
    pub fn shorten(&mut self, address: &str, now: u64) -> Result<Vec<Attempt>, String> {
        let mut attempts = Vec::new();
        for retry in 0..MOST_ATTEMPTS {
            self.maker.restock(&self.table);
            let Some(candidate) = self.maker.next(address, retry) else { break };
            let Candidate { key, number } = candidate;

            let was_looked_up = self.needs_lookup(key);
            let is_taken = was_looked_up && !self.look_up(key);
            let is_known = self
                .table
                .get(key)
                .is_some_and(|link| link.is_live(now) && *link.address == *address);
            let verdict = if is_known {
                Verdict::Known
            } else if is_taken {
                Verdict::Taken
            } else {
                self.write(key, Some(number), address, now)?
            };

            if matches!(verdict, Verdict::Taken | Verdict::Overwrote) {
                self.tally.collisions += 1;
            }
            attempts.push(Attempt { candidate, was_looked_up, verdict });
            if verdict != Verdict::Taken {
                self.maker.restock(&self.table);
                return Ok(attempts);
            }
        }
        Err("no free key was found; use longer keys".into())
    }

    /// Whether the server reads the database before it writes this key.
    pub fn needs_lookup(&self, key: Key) -> bool {
        match self.design.guard {
            Guard::Lookup => true,
            Guard::Filter => self.filter.may_contain(key.text().as_bytes()),
            Guard::Unique | Guard::Nothing => false,
        }
    }

    /// Whether a key is free at this moment. Nothing keeps it free.
    pub fn look_up(&mut self, key: Key) -> bool {
        self.tally.lookups += 1;
        self.table.get(key).is_none()
    }

    /// Writes a row. Only a unique index refuses a key that is taken.
    pub fn write(
        &mut self,
        key: Key,
        number: Option<u64>,
        address: &str,
        now: u64,
    ) -> Result<Verdict, String> {
        if self.table.history().len() >= Table::MOST_LINKS {
            return Err("this simulation stores at most 3,500 links; start again with fewer".into());
        }
        let verdict = match self.table.get(key) {
            Some(_) if self.design.guard == Guard::Unique => return Ok(Verdict::Taken),
            Some(link) if link.is_live(now) && *link.address == *address => {
                return Ok(Verdict::Known);
            }
            Some(link) if link.is_live(now) => Verdict::Overwrote,
            _ => Verdict::Stored,
        };
        if verdict == Verdict::Overwrote {
            self.tally.overwritten += 1;
        }

        let expires = self.design.lifetime.map(|lifetime| now.saturating_add(lifetime));
        self.table.put(key, number, address, expires);
        Rc::make_mut(&mut self.filter).insert(key.text().as_bytes());
        self.invalidate(key);
        Ok(verdict)
    }

    /// Whether the cache or the database would answer a click on this key.
    pub fn answerer(&self, key: Key, now: u64) -> Answerer {
        let is_cached = self.cached.iter().any(|copy| copy.key == key && copy.is_live(now));
        if is_cached { Answerer::Cache } else { Answerer::Database }
    }

    /// Finds the address for a click, and counts the click. `None` is a 404.
    pub fn follow(&mut self, key: Key, now: u64) -> Option<Rc<str>> {
        let link = match self.answerer(key, now) {
            Answerer::Cache => self.cached.iter().find(|copy| copy.key == key)?.clone(),
            Answerer::Database => {
                self.uncache(key);
                self.table.get(key).filter(|link| link.is_live(now))?.clone()
            }
        };
        self.table.count_click(&link);

        // A hit marks the entry as recently used. A miss fills the cache.
        let is_miss =
            self.design.cache_entries > 0 && !Rc::make_mut(&mut self.eviction).hit(link.id);
        if is_miss {
            let mut evicted = Vec::new();
            Rc::make_mut(&mut self.eviction).insert(link.id, 1, &mut evicted);
            self.cached.retain(|copy| evicted.iter().all(|(id, _)| *id != copy.id));
            self.cached.push(link.clone());
        }
        Some(link.address)
    }

    pub fn delete(&mut self, key: Key) {
        let state = if self.design.reuses_keys { State::Removed } else { State::Retired };
        self.table.set_state(key, state);
        self.invalidate(key);
    }

    /// The keys of the links that have expired, and are still stored.
    pub fn expired(&self, now: u64) -> Vec<Key> {
        let is_expired = |link: &&Link| link.state == State::Stored && !link.is_live(now);
        self.table.history().iter().filter(is_expired).map(|link| link.key).collect()
    }

    fn invalidate(&mut self, key: Key) {
        if self.design.invalidates {
            self.uncache(key);
        }
    }

    fn uncache(&mut self, key: Key) {
        if let Some(place) = self.cached.iter().position(|copy| copy.key == key) {
            Rc::make_mut(&mut self.eviction).remove(self.cached.remove(place).id);
        }
    }
}
