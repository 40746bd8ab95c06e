//! A shop of four parts, in one program or in four.

use super::log::Log;
use crate::settings::{Build, Settings};
use sim::Micros;

pub const PARTS: [&str; 4] = ["Search", "Orders", "Photos", "Accounts"];
pub const SEARCH: usize = 0;
pub const ORDERS: usize = 1;
pub const PHOTOS: usize = 2;
pub const ACCOUNTS: usize = 3;

#[derive(Clone, Default, Hash)]
pub struct Shop {
    /// Whether a part's bug crashes every program that contains it.
    pub has_bug: [bool; PARTS.len()],
}

impl Shop {
    pub fn is_running(&self, part: usize, build: Build) -> bool {
        if build == Build::Monolith { !self.has_bug.contains(&true) } else { !self.has_bug[part] }
    }

    pub fn answers(&self, part: usize, build: Build) -> bool {
        self.is_running(part, build)
            && (build != Build::Coupled || self.is_running(ACCOUNTS, build))
    }

    pub fn working(&self, build: Build) -> usize {
        (0..PARTS.len()).filter(|part| self.answers(*part, build)).count()
    }

    pub fn tick(&self, now: Micros, settings: &Settings, log: &mut Log) {
        let part = log.requests.len() % PARTS.len();
        let request = log.send(now, Some(part));
        if !self.answers(part, settings.build) {
            log.fail(request, now, "A request needs a program that has crashed.");
        }
    }
}

/// Only Search needs several copies, but a monolith can only be copied as a whole.
pub fn copies(part: usize, settings: &Settings) -> usize {
    if part == SEARCH || settings.build == Build::Monolith { settings.copies } else { 1 }
}

/// Each copy of a part takes 1 GB.
pub fn memory_gb(settings: &Settings) -> usize {
    (0..PARTS.len()).map(|part| copies(part, settings)).sum()
}
