//! Which redirects a browser remembers, and for how long.

use super::Key;
use std::rc::Rc;

/// What the header `Cache-Control` says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Caching {
    Unstated,
    NoStore,
    /// In seconds.
    MaxAge(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Redirect {
    pub status: u16,
    pub caching: Caching,
}

impl Redirect {
    /// For how many seconds a browser follows this redirect without asking again.
    fn lifetime(self) -> u64 {
        match self.caching {
            Caching::MaxAge(seconds) => seconds,
            Caching::Unstated if matches!(self.status, 301 | 308) => u64::MAX,
            Caching::Unstated | Caching::NoStore => 0,
        }
    }
}

#[derive(Clone, Debug, Hash)]
struct Remembered {
    key: Key,
    address: Rc<str>,
    until: u64,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Browser {
    redirects: Vec<Remembered>,
}

impl Browser {
    /// The address to which the browser goes without asking the server, if it remembers one.
    pub fn recall(&self, key: Key, now: u64) -> Option<Rc<str>> {
        self.redirects
            .iter()
            .find(|entry| entry.key == key && now < entry.until)
            .map(|entry| entry.address.clone())
    }

    pub fn receive(&mut self, key: Key, redirect: Redirect, address: Rc<str>, now: u64) {
        self.redirects.retain(|entry| entry.key != key);
        if redirect.lifetime() > 0 {
            self.redirects.push(Remembered {
                key,
                address,
                until: now.saturating_add(redirect.lifetime()),
            });
        }
    }
}
