//! A crawler's two main data structures: the *frontier*, which holds the URLs that wait to be
//! fetched, and the *seen set*, which remembers every URL so that none is queued twice.

use super::web::{Host, Link};
use hashes::bloom::Bloom;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Clone, Hash)]
pub enum Seen {
    Nothing,
    Exact(BTreeSet<Rc<str>>),
    Filter(Bloom),
}

impl Seen {
    /// Remembers an address, and returns whether it seems to be new.
    pub fn insert(&mut self, address: &str) -> bool {
        match self {
            Seen::Nothing => true,
            Seen::Exact(addresses) => addresses.insert(address.into()),
            Seen::Filter(filter) => {
                let is_new = !filter.may_contain(address.as_bytes());
                filter.insert(address.as_bytes());
                is_new
            }
        }
    }
}

#[derive(Clone, Copy, Hash)]
pub struct Waiting {
    pub link: Link,
    /// How many links to the page were found, if they are counted.
    pub priority: u32,
}

/// The waiting addresses in the order of their arrival. A host's queue is its part of them.
#[derive(Clone, Default, Hash)]
pub struct Frontier {
    pub waiting: Vec<Waiting>,
}

impl Frontier {
    pub fn push(&mut self, link: Link) {
        self.waiting.push(Waiting { link, priority: 1 });
    }

    /// Counts one more link to a page, if it still waits.
    pub fn promote(&mut self, link: Link) {
        if let Some(waiting) =
            self.waiting.iter_mut().find(|waiting| waiting.link.page == link.page)
        {
            waiting.priority += 1;
        }
    }

    pub fn queue(&self, host: Host) -> impl Iterator<Item = &Waiting> {
        self.waiting.iter().filter(move |waiting| waiting.link.host() == host)
    }

    /// Takes the oldest address of the highest priority, among the hosts that may be asked.
    pub fn take(&mut self, is_ready: impl Fn(Host) -> bool) -> Option<Link> {
        let ready =
            self.waiting.iter().enumerate().filter(|(_, waiting)| is_ready(waiting.link.host()));
        let (index, _) = ready.min_by_key(|(_, waiting)| Reverse(waiting.priority))?;
        Some(self.waiting.remove(index).link)
    }
}
