//! The database: one table from key to address.

use super::Key;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Stored,
    /// The address is deleted, and the key stays taken.
    Retired,
    /// The row is deleted, and its key is free.
    Removed,
    /// Another link with the same key has taken its place.
    Overwritten,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// Its position among all links that were ever stored.
    pub id: u32,
    pub key: Key,
    /// The number that the key spells. A custom alias has none.
    pub number: Option<u64>,
    pub address: Rc<str>,
    pub expires: Option<u64>,
    pub state: State,
}

impl Link {
    pub fn is_live(&self, now: u64) -> bool {
        self.state == State::Stored && self.expires.is_none_or(|expires| now < expires)
    }
}

/// Clones share their parts until one of them changes.
#[derive(Clone, Debug, Default, Hash)]
pub struct Table {
    links: Rc<Vec<Link>>,
    /// For each key that is taken, its position in `links`.
    index: Rc<BTreeMap<Key, u32>>,
    /// The clicks on each of `links`. They are separate, so that a click does not copy the links.
    clicks: Rc<Vec<u32>>,
}

impl Table {
    /// Fewer than the 3,844 keys of two characters, so that a free key can always be found.
    pub const MOST_LINKS: usize = 3_500;

    /// All links that were ever stored, the oldest first.
    pub fn history(&self) -> &[Link] {
        &self.links
    }

    /// The row that holds a key, even if it is expired or retired.
    pub fn get(&self, key: Key) -> Option<&Link> {
        self.links.get(*self.index.get(&key)? as usize)
    }

    pub fn count(&self, state: State) -> usize {
        self.links.iter().filter(|link| link.state == state).count()
    }

    pub fn clicks(&self, link: &Link) -> u32 {
        self.clicks.get(link.id as usize).copied().unwrap_or(0)
    }

    /// Estimates the bytes that this table does not share with another.
    pub fn unshared_bytes(&self, other: &Table) -> usize {
        const BYTES_OF_LINK: usize = 110;
        let of_link =
            if Rc::ptr_eq(&self.links, &other.links) { size_of::<u32>() } else { BYTES_OF_LINK };
        of_link * self.links.len()
    }

    pub(super) fn count_click(&mut self, link: &Link) {
        if let Some(clicks) = Rc::make_mut(&mut self.clicks).get_mut(link.id as usize) {
            *clicks = clicks.saturating_add(1);
        }
    }

    pub(super) fn put(
        &mut self,
        key: Key,
        number: Option<u64>,
        address: &str,
        expires: Option<u64>,
    ) {
        if self.get(key).is_some_and(|link| link.state == State::Stored) {
            self.set_state(key, State::Overwritten);
        }
        let id = self.links.len() as u32;
        let link = Link { id, key, number, address: address.into(), expires, state: State::Stored };
        Rc::make_mut(&mut self.links).push(link);
        Rc::make_mut(&mut self.clicks).push(0);
        Rc::make_mut(&mut self.index).insert(key, id);
    }

    pub(super) fn set_state(&mut self, key: Key, state: State) {
        let Some(id) = self.index.get(&key).copied() else { return };
        if let Some(link) = Rc::make_mut(&mut self.links).get_mut(id as usize) {
            link.state = state;
        }
        if state == State::Removed {
            Rc::make_mut(&mut self.index).remove(&key);
        }
    }
}
