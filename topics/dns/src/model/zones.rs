//! The authoritative side: a tree of zones, each of which knows its own records and its children's
//! name servers.

use std::rc::Rc;

/// A domain name in lower case, without the last dot. The root is the empty name.
pub type Name = Rc<str>;

/// Whether a name is the zone's own, or lies below it.
pub fn is_within(name: &str, zone: &str) -> bool {
    zone.is_empty()
        || name.strip_suffix(zone).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Data {
    /// An A record.
    Address(Rc<str>),
    /// A CNAME record.
    Alias(Name),
    /// The NS records of a zone, with the addresses of those servers.
    NameServers,
    /// NXDOMAIN: the name does not exist.
    Missing,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub name: Name,
    pub data: Data,
    pub ttl: u32,
}

/// What a name server says. `None` is a server that fails.
pub type Reply = Option<Record>;

#[derive(Clone, Debug, Hash)]
pub struct Zone {
    pub name: Name,
    /// The TTL of the NS records in the parent zone.
    pub referral_ttl: u32,
    /// The smaller of the SOA record's TTL and its MINIMUM field (RFC 2308, section 3).
    pub negative_ttl: u32,
    pub is_down: bool,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Zones {
    /// Each zone comes after its parent.
    pub zones: Vec<Zone>,
    pub records: Vec<Record>,
}

impl Zones {
    /// The zones from the root down to the one that holds a name.
    pub fn path<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a Zone> {
        self.zones.iter().filter(move |zone| is_within(name, &zone.name))
    }

    pub fn record(&self, name: &str) -> Option<&Record> {
        self.records.iter().find(|record| *record.name == *name)
    }

    pub fn remove(&mut self, name: &str) {
        self.records.retain(|record| *record.name != *name);
    }

    pub fn set(&mut self, record: Record) {
        match self.records.iter_mut().find(|old| old.name == record.name) {
            Some(old) => *old = record,
            None => self.records.push(record),
        }
    }

    /// What a zone's servers say about a name: a referral to the zone below, the record, or that
    /// there is none.
    pub fn reply(&self, zone: &str, name: &Name) -> Reply {
        let mut path = self.path(name).skip_while(|above| *above.name != *zone);
        let asked = path.next().filter(|asked| !asked.is_down)?;
        if let Some(child) = path.next() {
            return Some(Record {
                name: child.name.clone(),
                data: Data::NameServers,
                ttl: child.referral_ttl,
            });
        }
        let missing =
            || Record { name: name.clone(), data: Data::Missing, ttl: asked.negative_ttl };
        Some(self.record(name).cloned().unwrap_or_else(missing))
    }
}
