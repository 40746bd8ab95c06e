//! A *trip* is the operation of a latency number, seen as a round trip from the processor to some
//! hardware (its *site*) and back. The *journey* is the picture of five such trips, from the L1
//! cache to the other side of an ocean.

use crate::model::table::NUMBERS;
use draw::scene::Token;

/// Indices into `NUMBERS`.
pub const L1: usize = 6;
pub const MEMORY: usize = 8;
pub const SSD: usize = 10;
pub const DATACENTER: usize = 16;
pub const COASTS: usize = 18;
pub const OCEAN: usize = 19;

/// The trips of the journey, the shortest first.
pub const JOURNEY: [usize; 5] = [L1, MEMORY, SSD, DATACENTER, OCEAN];

/// Where a trip goes, the nearest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Site {
    Core,
    /// A piece of work for the processor.
    Work,
    Memory,
    Ssd,
    Disk,
    Datacenter,
    Earth,
}

impl Site {
    pub fn colour(self) -> Token {
        match self {
            Site::Core => Token::Soft,
            Site::Work => Token::Gold,
            Site::Memory => Token::Sky,
            Site::Ssd => Token::Green,
            Site::Disk => Token::Orange,
            Site::Datacenter => Token::Pink,
            Site::Earth => Token::Blue,
        }
    }
}

#[derive(Clone, Copy)]
pub struct Trip {
    pub site: Site,
    pub name: &'static str,
    /// Its name in a sentence, with `~` where the plural has an ending.
    phrase: &'static str,
}

impl Trip {
    /// The trip of `NUMBERS[number]`.
    pub fn of(number: usize) -> Trip {
        let (site, name, phrase) = match NUMBERS.get(number).map_or("", |entry| entry.key) {
            "l1" => (Site::Core, "L1 cache", "read~ from the L1 cache"),
            "l2" => (Site::Core, "L2 cache", "read~ from the L2 cache"),
            "mispredict" => (Site::Work, "Mispredict", "branch misprediction~"),
            "hash" => (Site::Work, "Hash 64 B", "hash~ of 64 bytes"),
            "mutex" => (Site::Work, "Mutex", "use~ of a mutex"),
            "syscall" => (Site::Work, "System call", "system call~"),
            "compress" => (Site::Work, "Compress 1 kB", "compression~ of 1 kB"),
            "switch" => (Site::Work, "Context switch", "context switch~"),
            "memory" => (Site::Memory, "Memory", "read~ from memory"),
            "memory-mb" => (Site::Memory, "1 MB, memory", "megabyte~ from memory"),
            "ssd" => (Site::Ssd, "SSD", "read~ from an SSD"),
            "fsync" => (Site::Ssd, "SSD sync", "safe write~ to an SSD"),
            "ssd-mb" => (Site::Ssd, "1 MB, SSD", "megabyte~ from an SSD"),
            "seek" => (Site::Disk, "Disk", "seek~ on a disk"),
            "disk-mb" => (Site::Disk, "1 MB, disk", "megabyte~ from a disk"),
            "send" => (Site::Datacenter, "Send 2 kB", "message~ of 2 kB"),
            "datacenter" => (Site::Datacenter, "Datacenter", "trip~ in a datacenter"),
            "net-mb" => (Site::Datacenter, "1 MB, network", "megabyte~ over the network"),
            "proxy" => (Site::Datacenter, "Proxy", "hop~ through a proxy"),
            "query" => (Site::Datacenter, "Query", "lookup~ on another server"),
            "commit" => (Site::Datacenter, "Insert", "database insert~"),
            "blob" => (Site::Datacenter, "Blob p99", "slow blob read~"),
            "coasts" => (Site::Earth, "US coasts", "trip~ across America"),
            _ => (Site::Earth, "Ocean", "trip~ over the ocean"),
        };
        Trip { site, name, phrase }
    }

    /// Such as “read from memory”.
    pub fn one(self) -> String {
        self.phrase.replace('~', "")
    }

    /// Such as “reads from memory”.
    pub fn many(self) -> String {
        self.phrase.replace('~', if self.phrase.contains("h~") { "es" } else { "s" })
    }

    /// Such as “200 reads from memory”.
    pub fn counted(self, count: &str) -> String {
        format!("{count} {}", if count == "1" { self.one() } else { self.many() })
    }
}
