//! How far writes have come on their way to the disk, and the pages that a snapshot shares with the
//! server.
//!
//! Redis saves either snapshots of all data (RDB), or appends each write to a file (AOF). What it
//! has handed to the operating system survives a crash of Redis. Only what an fsync has forced onto
//! the disk survives a power cut.

pub const WRITES_A_SECOND: u32 = 4;
pub const SNAPSHOT_SECONDS: u32 = 4;
pub const PAGES: u32 = 12;

explainer::choice! {
    pub enum Saving {
        Nothing = ("none", "Nothing"),
        Snapshots = ("snapshot", "RDB snapshots"),
        EverySecond = ("everysec", "AOF, fsync each second"),
        Always = ("always", "AOF, fsync each write"),
    }
}

impl Saving {
    pub fn appends(self) -> bool {
        matches!(self, Saving::EverySecond | Saving::Always)
    }

    /// How many writes reach the disk together.
    pub fn batch(self) -> Option<u32> {
        match self {
            Saving::Nothing => None,
            Saving::Snapshots => Some(SNAPSHOT_SECONDS * WRITES_A_SECOND),
            Saving::EverySecond => Some(WRITES_A_SECOND),
            Saving::Always => Some(1),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Crash {
    Process,
    Power,
}

/// How many writes have been confirmed to clients, and how many of them each place holds.
#[derive(Clone, Default, Hash)]
pub struct Writes {
    pub confirmed: u32,
    pub in_memory: u32,
    /// Handed to the operating system.
    pub in_file: u32,
    pub on_disk: u32,
    pub crash: Option<Crash>,
}

impl Writes {
    pub fn write(&mut self, saving: Saving) {
        self.in_memory += 1;
        if saving.appends() {
            self.in_file = self.in_memory;
        }
        if saving.batch().is_some_and(|batch| self.in_memory - self.on_disk == batch) {
            self.in_file = self.in_memory;
            self.on_disk = self.in_memory;
        }
        self.confirmed += 1;
    }

    pub fn crash_and_restart(&mut self, crash: Crash) {
        if crash == Crash::Power {
            self.in_file = self.on_disk;
        }
        self.in_memory = self.in_file;
        self.crash = Some(crash);
    }

    pub fn lost(&self) -> u32 {
        self.confirmed - self.in_memory
    }
}

/// A child process that saves the memory as it was when the child began.
#[derive(Clone, Default, Hash)]
pub struct Fork {
    /// The writes to each page since then. The first one has copied it.
    pub writes: [u32; PAGES as usize],
    /// How many pages the child has saved.
    pub saved: u32,
}

impl Fork {
    pub fn copies(&self) -> usize {
        self.writes.iter().filter(|writes| **writes > 0).count()
    }
}
