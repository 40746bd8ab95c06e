//! A resolver's records, each with the second until which it may be used.

use super::zones::{Data, Name, is_within};
use std::mem::discriminant;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub name: Name,
    pub data: Data,
    /// The zone whose servers said this.
    pub zone: Name,
    /// The TTL with which the record was stored.
    pub ttl: u32,
    /// The last second in which the entry is fresh. It is then served with a TTL of 0.
    pub expires: u32,
}

impl Entry {
    pub fn is_fresh(&self, now: u32) -> bool {
        now <= self.expires
    }

    pub fn time_left(&self, now: u32) -> u32 {
        self.expires.saturating_sub(now)
    }

    /// Whether both have the same name and type, so that one replaces the other.
    fn has_place_of(&self, other: &Entry) -> bool {
        discriminant(&self.data) == discriminant(&other.data) && self.name == other.name
    }
}

/// Expired entries stay until they are replaced, because a resolver may serve them as stale
/// answers.
#[derive(Clone, Debug, Default, Hash)]
pub struct Cache {
    entries: Vec<Entry>,
}

impl Cache {
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The present entry with the name and the type of an earlier one, whatever its data.
    pub fn current(&self, earlier: &Entry) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.has_place_of(earlier))
    }

    /// A name's fresh alias, or else its fresh address.
    pub fn record(&self, name: &str, now: u32) -> Option<&Entry> {
        let fresh =
            || self.entries.iter().filter(|entry| entry.is_fresh(now) && *entry.name == *name);
        let alias = fresh().find(|entry| matches!(entry.data, Data::Alias(_)));
        alias.or_else(|| fresh().find(|entry| matches!(entry.data, Data::Address(_))))
    }

    /// The lowest zone above a name whose name servers are known. The root's are always known. A
    /// zone does not count while a referral above it has expired, because its parent may have
    /// withdrawn it.
    pub fn closest_zone(&self, name: &str, now: u32) -> Name {
        let above = || {
            self.entries
                .iter()
                .filter(|entry| entry.data == Data::NameServers && is_within(name, &entry.name))
        };
        // These zones all lie on one path, so a longer name is a lower zone.
        let first_expired =
            above().filter(|entry| !entry.is_fresh(now)).map(|entry| entry.name.len()).min();
        let known =
            above().filter(|entry| first_expired.is_none_or(|length| entry.name.len() < length));
        known
            .max_by_key(|entry| entry.name.len())
            .map(|entry| entry.name.clone())
            .unwrap_or_default()
    }

    /// Stores an entry and returns what the cache then has. Hearing a record again does not prolong
    /// it, if it is still fresh in the second `keep_until`.
    pub fn store(&mut self, entry: Entry, keep_until: u32) -> Entry {
        match self.entries.iter_mut().find(|old| old.has_place_of(&entry)) {
            Some(old) if old.data == entry.data && old.is_fresh(keep_until) => return old.clone(),
            Some(old) => *old = entry.clone(),
            None => self.entries.push(entry.clone()),
        }
        entry
    }

    pub fn forget_denial(&mut self, name: &str) {
        self.entries.retain(|entry| entry.data != Data::Missing || *entry.name != *name);
    }

    /// Lets an entry run out now. Returns it, if it was fresh.
    pub fn expire(&mut self, index: usize, now: u32) -> Option<&Entry> {
        let entry = self.entries.get_mut(index).filter(|entry| entry.is_fresh(now))?;
        entry.expires = now.saturating_sub(1);
        Some(entry)
    }
}
