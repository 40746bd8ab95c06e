//! The table of latency numbers. Each number has its sources, and an explanation if these differ.
//! Nothing is extrapolated: a number is in the table if somebody published it, or if it follows
//! from a published rate by one division.

use super::publications::{
    BONER, BYTEBYTEGO, DEAN_2007, DEAN_2010, NAPKIN_MARCH, NAPKIN_NOVEMBER, NORVIG, PRIMER,
};
pub use super::publications::{PUBLICATIONS, Publication};
use sim::spelling::Lowercase;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Group {
    Processor,
    Memory,
    Storage,
    Network,
    Service,
}

impl Group {
    pub const ALL: [Group; 5] =
        [Group::Processor, Group::Memory, Group::Storage, Group::Network, Group::Service];

    pub fn name(self) -> &'static str {
        match self {
            Group::Processor => "Processor",
            Group::Memory => "Memory",
            Group::Storage => "Storage",
            Group::Network => "Network",
            Group::Service => "Services",
        }
    }
}

/// The time that one source gives for an operation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Figure {
    /// The source, as an index into [`PUBLICATIONS`].
    pub by: u8,
    pub ns: f64,
    /// The name that the source gives to the operation.
    pub name: &'static str,
    /// Whether the time was calculated from a published rate.
    pub derived: bool,
}

const fn quoted(by: u8, ns: f64, name: &'static str) -> Figure {
    Figure { by, ns, name, derived: false }
}

const fn derived(by: u8, ns: f64, name: &'static str) -> Figure {
    Figure { by, ns, name, derived: true }
}

/// An entry of the latency table: an operation and its duration. Sizes in kB and MB are decimal;
/// KiB is binary.
#[derive(Clone, Copy)]
pub struct Number {
    pub key: &'static str,
    pub name: &'static str,
    pub group: Group,
    /// Details that the operation's name omits, such as one-way or round trip, sequential or
    /// random.
    pub conditions: &'static str,
    /// The displayed latency in ns. It comes from Dean’s 2010 talk, else from his 2007 talk, else
    /// from the latest measurement (`said[0]`).
    pub ns: f64,
    /// The lower-case aliases by which a request path can refer to this entry.
    pub names: &'static [&'static str],
    /// The times that the sources give for it.
    pub said: &'static [Figure],
    /// Why the sources differ, if they differ by more than a factor of 2.
    pub why: &'static str,
    pub note: &'static str,
}

impl Number {
    /// The year of the earliest source that gives the displayed value.
    pub fn year(&self) -> Option<u16> {
        let agreeing = self.said.iter().filter(|said| said.ns == self.ns);
        agreeing.filter_map(|said| PUBLICATIONS.get(usize::from(said.by))?.year()).min()
    }

    /// The shortest and the longest time of all sources.
    pub fn range(&self) -> (f64, f64) {
        self.said
            .iter()
            .fold((f64::INFINITY, 0.0), |(low, high), said| (said.ns.min(low), said.ns.max(high)))
    }

    /// The distinct published latencies, shortest first, as (ns, whether derived from a rate,
    /// source names).
    pub fn values(&self) -> Vec<(f64, bool, Vec<&'static str>)> {
        let mut values: Vec<(f64, bool, Vec<&'static str>)> = Vec::new();
        for said in self.said {
            let name =
                PUBLICATIONS.get(usize::from(said.by)).map_or("", |publication| publication.name);
            match values
                .iter_mut()
                .find(|(ns, derived, _)| *ns == said.ns && *derived == said.derived)
            {
                Some((_, _, names)) => names.push(name),
                None => {
                    let place = values.iter().filter(|(ns, ..)| *ns < said.ns).count();
                    values.insert(place, (said.ns, said.derived, vec![name]));
                }
            }
        }
        values
    }
}

/// The index in `NUMBERS` of the entry with the name or alias `text`.
pub fn named(text: &str) -> Option<usize> {
    let text = text.trim().lowercase();
    NUMBERS
        .iter()
        .position(|number| number.name.lowercase() == text || number.names.contains(&text.as_str()))
}

/// The index in `NUMBERS` of the entry whose name starts with `text`. The prefix must be
/// unambiguous and have at least three letters.
pub fn begins(text: &str) -> Option<usize> {
    let text = text.trim().lowercase();
    if text.chars().count() < 3 {
        return None;
    }
    let has_prefix = |name: &str| name.lowercase().starts_with(&text);
    let mut matches = NUMBERS.iter().enumerate().filter(|(_, number)| {
        has_prefix(number.name) || number.names.iter().any(|name| has_prefix(name))
    });
    match (matches.next(), matches.next()) {
        (Some((index, _)), None) => Some(index),
        _ => None,
    }
}

/// The indexes of `NUMBERS`, sorted by ascending latency. On a tie, the entry with more sources
/// comes first.
pub fn by_length() -> Vec<usize> {
    super::numbers::NumberSet::Classic.by_length()
}

/// The latency table, ordered by group and then by ascending latency.
pub static NUMBERS: &[Number] = &[
    Number {
        key: "mispredict",
        name: "Branch mispredict",
        group: Group::Processor,
        conditions: "",
        ns: 5.0,
        names: &["branch mispredict", "mispredict"],
        said: &[
            quoted(DEAN_2007, 5.0, "Branch mispredict"),
            quoted(DEAN_2010, 5.0, "Branch mispredict"),
            quoted(NORVIG, 5.0, "branch misprediction"),
            quoted(BONER, 5.0, "Branch mispredict"),
            quoted(PRIMER, 5.0, "Branch mispredict"),
        ],
        why: "",
        note: "The processor guessed wrong which way a branch goes, and throws away the work that \
               it had begun.",
    },
    Number {
        key: "hash",
        name: "Hash 64 B",
        group: Group::Processor,
        conditions: "not for cryptography",
        ns: 10.0,
        names: &["hash"],
        said: &[quoted(NAPKIN_MARCH, 10.0, "Hashing, not crypto-safe (64 bytes)")],
        why: "",
        note: "A fast hash function reads one cache line. By napkin-math’s figures, a \
               cryptographic one takes about 100 ns.",
    },
    Number {
        key: "mutex",
        name: "Mutex lock and unlock",
        group: Group::Processor,
        conditions: "without contention",
        ns: 25.0,
        names: &["mutex", "mutex lock/unlock"],
        said: &[
            quoted(DEAN_2007, 100.0, "Mutex lock/unlock"),
            quoted(DEAN_2010, 25.0, "Mutex lock/unlock"),
            quoted(NORVIG, 25.0, "Mutex lock/unlock"),
            quoted(BONER, 25.0, "Mutex lock/unlock"),
            quoted(PRIMER, 25.0, "Mutex lock/unlock"),
            quoted(NAPKIN_NOVEMBER, 10.0, "CPU Mutex Lock + Unlock"),
        ],
        why: "Dean changed his own slide from 100 to 25 ns between 2007 and 2010, and 10 ns were \
              measured in 2026: atomic instructions have become faster.",
        note: "This is a few atomic instructions. If another thread holds the lock, you wait \
               until it is released.",
    },
    Number {
        key: "syscall",
        name: "System call",
        group: Group::Processor,
        conditions: "",
        ns: 100.0,
        names: &["system call", "syscall"],
        said: &[
            quoted(NAPKIN_NOVEMBER, 100.0, "CPU System Call"),
            quoted(NAPKIN_MARCH, 300.0, "System Call"),
        ],
        why: "100 ns is the simplest call, which returns a number that the kernel has at hand. \
              Calls that look something up took 200 ns to 1 µs on the same machines.",
        note: "A program calls the kernel, which does hardly any work and returns.",
    },
    Number {
        key: "compress",
        name: "Compress 1 kB, fast",
        group: Group::Processor,
        conditions: "",
        ns: 3_000.0,
        names: &["compress 1 kb", "compress"],
        said: &[
            quoted(DEAN_2007, 10_000.0, "Compress 1K bytes with Zippy"),
            quoted(DEAN_2010, 3_000.0, "Compress 1K bytes w/ cheap algorithm"),
            quoted(BONER, 3_000.0, "Compress 1K bytes with Zippy"),
            quoted(PRIMER, 10_000.0, "Compress 1K bytes with Zippy"),
            derived(NAPKIN_MARCH, 1_907.348_632_812_5, "Compression"),
            quoted(NAPKIN_NOVEMBER, 3_000.0, "CPU Compress (lz4, zstd -1, 1 KiB), 1 thread"),
        ],
        why: "Dean’s slides say 10 µs in 2007 and 3 µs in 2010, and later lists copied one or the \
              other; 1.9 µs follows from napkin-math’s 500 MiB/s.",
        note: "Fast compressors such as Snappy (once called Zippy) and LZ4 save less space than \
               gzip, but take far less time.",
    },
    Number {
        key: "switch",
        name: "Context switch",
        group: Group::Processor,
        conditions: "",
        ns: 1_000.0,
        names: &["context switch"],
        said: &[
            quoted(NAPKIN_NOVEMBER, 1_000.0, "CPU Context Switch"),
            quoted(NAPKIN_MARCH, 10_000.0, "Context Switch"),
        ],
        why: "1 µs was measured between two threads that wake each other on one core. The 10 µs \
              were taken over from articles of 2010 and 2018.",
        note: "The kernel lets another thread run. Cache misses that follow from it are not \
               counted.",
    },
    Number {
        key: "l1",
        name: "L1 cache hit",
        group: Group::Memory,
        conditions: "",
        ns: 0.5,
        names: &["l1 cache", "l1", "l1 cache reference"],
        said: &[
            quoted(DEAN_2007, 0.5, "L1 cache reference"),
            quoted(DEAN_2010, 0.5, "L1 cache reference"),
            quoted(NORVIG, 0.5, "fetch from L1 cache memory"),
            quoted(BONER, 0.5, "L1 cache reference"),
            quoted(PRIMER, 0.5, "L1 cache reference"),
            quoted(BYTEBYTEGO, 1.0, "L1 cache"),
            quoted(NAPKIN_NOVEMBER, 2.0, "L1 Cache Read (64 B), 1 thread"),
        ],
        why: "A core of today takes 4 or 5 cycles for an L1 hit, which is 1.3 to 1.7 ns at 3 GHz. \
              The 0.5 ns have been copied since the lists of the 2000s.",
        note: "Reads a word from the cache that is nearest to the core.",
    },
    Number {
        key: "l2",
        name: "L2 cache hit",
        group: Group::Memory,
        conditions: "",
        ns: 7.0,
        names: &["l2 cache", "l2", "l2 cache reference"],
        said: &[
            quoted(DEAN_2007, 7.0, "L2 cache reference"),
            quoted(DEAN_2010, 7.0, "L2 cache reference"),
            quoted(NORVIG, 7.0, "fetch from L2 cache memory"),
            quoted(BONER, 7.0, "L2 cache reference"),
            quoted(PRIMER, 7.0, "L2 cache reference"),
            quoted(BYTEBYTEGO, 10.0, "L2 cache"),
            quoted(NAPKIN_NOVEMBER, 5.0, "L2 Cache Read (64 B), 1 thread"),
        ],
        why: "",
        note: "Reads a word from the second-level cache.",
    },
    Number {
        key: "memory",
        name: "Main memory read",
        group: Group::Memory,
        conditions: "one word, at random",
        ns: 100.0,
        names: &[
            "memory read",
            "main memory read",
            "main memory reference",
            "memory reference",
            "ram",
        ],
        said: &[
            quoted(DEAN_2007, 100.0, "Main memory reference"),
            quoted(DEAN_2010, 100.0, "Main memory reference"),
            quoted(NORVIG, 100.0, "fetch from main memory"),
            quoted(BONER, 100.0, "Main memory reference"),
            quoted(PRIMER, 100.0, "Main memory reference"),
            quoted(BYTEBYTEGO, 100.0, "RAM access"),
            quoted(NAPKIN_MARCH, 20.0, "Random Memory R/W (64 bytes)"),
            quoted(NAPKIN_NOVEMBER, 100.0, "Memory Random Read (64 B), 1 thread"),
        ],
        why: "napkin-math’s 20 ns of March 2026 follow from a rate of 3 GiB/s, with several reads \
              under way at once. 100 ns is a single read that the next one has to wait for.",
        note: "Reads a word that is in no cache. A linked list takes this long for every link.",
    },
    Number {
        key: "memory-mb",
        name: "Read 1 MB from memory",
        group: Group::Memory,
        conditions: "in sequence",
        ns: 250_000.0,
        names: &["read 1 mb from memory"],
        said: &[
            quoted(DEAN_2007, 250_000.0, "Read 1 MB sequentially from memory"),
            quoted(DEAN_2010, 250_000.0, "Read 1 MB sequentially from memory"),
            quoted(NORVIG, 250_000.0, "read 1MB sequentially from memory"),
            quoted(BONER, 250_000.0, "Read 1 MB sequentially from memory"),
            quoted(PRIMER, 250_000.0, "Read 1 MB sequentially from memory"),
            quoted(NAPKIN_MARCH, 50_000.0, "Sequential memory, single thread"),
            derived(
                NAPKIN_NOVEMBER,
                31_044.085_820_515_946,
                "Memory Sequential Read (64 B), 1 thread",
            ),
        ],
        why: "250 µs for 1 MB is 4 GB/s, the speed of a machine of the 2000s. In 2026, one thread \
              read 20 to 30 GiB/s.",
        note: "The processor fetches the next words ahead, so each word takes far less time than \
               a random read.",
    },
    Number {
        key: "ssd",
        name: "SSD random read, 4 KiB",
        group: Group::Storage,
        conditions: "",
        ns: 150_000.0,
        names: &["ssd random read", "ssd read"],
        said: &[
            quoted(BONER, 150_000.0, "Read 4K randomly from SSD*"),
            quoted(PRIMER, 150_000.0, "Read 4 KB randomly from SSD*"),
            quoted(BYTEBYTEGO, 100_000.0, "Read from SSD"),
            quoted(NAPKIN_MARCH, 100_000.0, "Random SSD Read (8 KiB)"),
            quoted(NAPKIN_NOVEMBER, 100_000.0, "SSD Random Read (64 KiB), 1 thread"),
        ],
        why: "",
        note: "napkin-math reads 8 KiB, and later found that 64 KiB take no longer; ByteByteGo \
               names no size.",
    },
    Number {
        key: "fsync",
        name: "SSD write and sync, 8 KiB",
        group: Group::Storage,
        conditions: "until it is safe",
        ns: 50_000.0,
        names: &["ssd write", "fsync"],
        said: &[
            quoted(NAPKIN_NOVEMBER, 50_000.0, "SSD Sequential Durable Write (64 KiB), 1 thread"),
            quoted(NAPKIN_MARCH, 300_000.0, "Sequential SSD write, +fsync (8KiB)"),
        ],
        why: "50 µs is a write into a file that has its space already. A file that grows has to \
              store its new length, too. On the SSDs of these clouds, a sync has no buffered data \
              to wait for.",
        note: "The write returns when the data is safe on the drive. Without the sync, \
               napkin-math has 2 µs: the data is only in memory then.",
    },
    Number {
        key: "ssd-mb",
        name: "Read 1 MB from SSD",
        group: Group::Storage,
        conditions: "in sequence",
        ns: 1_000_000.0,
        names: &["read 1 mb from ssd"],
        said: &[
            quoted(BONER, 1_000_000.0, "Read 1 MB sequentially from SSD*"),
            quoted(PRIMER, 1_000_000.0, "Read 1 MB sequentially from SSD*"),
            quoted(NAPKIN_MARCH, 100_000.0, "Sequential SSD read (8 KiB)"),
            derived(
                NAPKIN_NOVEMBER,
                186_264.514_923_095_7,
                "SSD Sequential Read (8 KiB), 1 thread",
            ),
        ],
        why: "The list of 2012 assumes an SSD of about 1 GB/s; the local SSDs that napkin-math \
              measured read 5 to 8 GiB/s.",
        note: "",
    },
    Number {
        key: "seek",
        name: "Disk seek",
        group: Group::Storage,
        conditions: "spinning disk",
        ns: 10_000_000.0,
        names: &["disk seek", "hdd seek", "disk read"],
        said: &[
            quoted(DEAN_2007, 10_000_000.0, "Disk seek"),
            quoted(DEAN_2010, 10_000_000.0, "Disk seek"),
            quoted(NORVIG, 8_000_000.0, "fetch from new disk location (seek)"),
            quoted(BONER, 10_000_000.0, "Disk seek"),
            quoted(PRIMER, 10_000_000.0, "HDD seek"),
            quoted(NAPKIN_MARCH, 10_000_000.0, "Random HDD Read (8 KiB)"),
            quoted(NAPKIN_NOVEMBER, 10_000_000.0, "HDD Random Read (256 KiB), 1 thread"),
        ],
        why: "",
        note: "The head moves and the disk turns. These mechanics have hardly become faster in \
               twenty years.",
    },
    Number {
        key: "disk-mb",
        name: "Read 1 MB from disk",
        group: Group::Storage,
        conditions: "in sequence, spinning disk",
        ns: 20_000_000.0,
        names: &["read 1 mb from disk"],
        said: &[
            quoted(DEAN_2007, 30_000_000.0, "Read 1 MB sequentially from disk"),
            quoted(DEAN_2010, 20_000_000.0, "Read 1 MB sequentially from disk"),
            quoted(NORVIG, 20_000_000.0, "read 1MB sequentially from disk"),
            quoted(BONER, 20_000_000.0, "Read 1 MB sequentially from disk"),
            quoted(PRIMER, 30_000_000.0, "Read 1 MB sequentially from HDD"),
            quoted(NAPKIN_MARCH, 2_000_000.0, "Sequential HDD Read (8 KiB)"),
            derived(
                NAPKIN_NOVEMBER,
                4_768_371.582_031_25,
                "HDD Sequential Read (16 KiB), 1 thread",
            ),
        ],
        why: "20 and 30 ms are for disks that read 50 and 33 MB/s. Disks of today read about 200 \
              MB/s, or 1 MB in 5 ms. napkin-math rounded its 2 ms of March 2026 to be easy to \
              calculate with.",
        note: "",
    },
    Number {
        key: "send",
        name: "Send 2 kB over 1 Gbit/s",
        group: Group::Network,
        conditions: "one way",
        ns: 20_000.0,
        names: &["send 2 kb"],
        said: &[
            quoted(DEAN_2007, 20_000.0, "Send 2K bytes over 1 Gbps network"),
            quoted(DEAN_2010, 20_000.0, "Send 2K bytes over 1 Gbps network"),
            quoted(NORVIG, 20_000.0, "send 2K bytes over 1Gbps network"),
        ],
        why: "",
        note: "Sending the bits takes 16 µs of this. Later lists have 10 µs for 1 kB, which is \
               the same rate.",
    },
    Number {
        key: "datacenter",
        name: "Datacenter round trip",
        group: Group::Network,
        conditions: "round trip",
        ns: 500_000.0,
        names: &["same datacenter", "datacenter round trip", "round trip within same datacenter"],
        said: &[
            quoted(DEAN_2007, 500_000.0, "Round trip within same datacenter"),
            quoted(DEAN_2010, 500_000.0, "Round trip within same datacenter"),
            quoted(BONER, 500_000.0, "Round trip within same datacenter"),
            quoted(PRIMER, 500_000.0, "Round trip within same datacenter"),
            quoted(NAPKIN_MARCH, 250_000.0, "Network within same region"),
            quoted(NAPKIN_NOVEMBER, 100_000.0, "Network Same-Zone (16 KiB)"),
        ],
        why: "500 µs is typical of a network of the 2000s. In 2026, 100 µs were measured within a \
              zone of a cloud and 500 µs between two zones of a region, which are different \
              buildings.",
        note: "There and back. In this time, light in a fibre travels 50 km and back, so nearly \
               all of it is spent in machines and switches.",
    },
    Number {
        key: "net-mb",
        name: "Receive 1 MB over 1 Gbit/s",
        group: Group::Network,
        conditions: "one way",
        ns: 10_000_000.0,
        names: &["receive 1 mb"],
        said: &[
            quoted(DEAN_2007, 10_000_000.0, "Read 1 MB sequentially from network"),
            quoted(PRIMER, 10_000_000.0, "Read 1 MB sequentially from 1 Gbps"),
        ],
        why: "",
        note: "Receiving the bits takes 8 ms of this. Links in a datacenter of today are 10 to \
               100 times as fast.",
    },
    Number {
        key: "coasts",
        name: "US East to West and back",
        group: Group::Network,
        conditions: "round trip",
        ns: 60_000_000.0,
        names: &["us east to west"],
        said: &[quoted(NAPKIN_MARCH, 60_000_000.0, "Network NA East <-> West")],
        why: "",
        note: "Between cloud regions on the two coasts, there and back.",
    },
    Number {
        key: "ocean",
        name: "California–Netherlands and back",
        group: Group::Network,
        conditions: "round trip",
        ns: 150_000_000.0,
        names: &["california to netherlands", "ocean"],
        said: &[
            quoted(DEAN_2007, 150_000_000.0, "Send packet CA->Netherlands->CA"),
            quoted(DEAN_2010, 150_000_000.0, "Send packet CA->Netherlands->CA"),
            quoted(NORVIG, 150_000_000.0, "send packet US to Europe and back"),
            quoted(BONER, 150_000_000.0, "Send packet CA->Netherlands->CA"),
            quoted(PRIMER, 150_000_000.0, "Send packet CA->Netherlands->CA"),
            quoted(BYTEBYTEGO, 100_000_000.0, "Send packet CA->Netherlands->CA"),
        ],
        why: "",
        note: "There and back. Light in a fibre along the great circle needs 86 ms: no solid \
               fibre gets below that. Radio, hollow-core fibres and lasers between satellites are \
               nearly as fast as light in a vacuum, which would need 59 ms.",
    },
    Number {
        key: "proxy",
        name: "Proxy",
        group: Group::Service,
        conditions: "what it adds",
        ns: 20_000.0,
        names: &["proxy"],
        said: &[
            quoted(NAPKIN_NOVEMBER, 20_000.0, "Proxy Request (HAProxy, Nginx) (+1 RTT)"),
            quoted(NAPKIN_MARCH, 50_000.0, "Proxy: Envoy/ProxySQL/Nginx/HAProxy"),
        ],
        why: "20 µs is the proxy alone, measured within one machine. The time on the network \
              comes on top.",
        note: "The time that Envoy, nginx or HAProxy adds to a request.",
    },
    Number {
        key: "query",
        name: "Cache or database query",
        group: Group::Service,
        conditions: "a simple one, in the same region",
        ns: 500_000.0,
        names: &["query", "redis query", "redis", "memcached", "cache query"],
        said: &[
            quoted(NAPKIN_MARCH, 500_000.0, "{MySQL, Memcached, Redis, ..} Query"),
            quoted(BYTEBYTEGO, 100.0, "Redis read"),
        ],
        why: "ByteByteGo’s 100 ns for a read from Redis is the memory access inside Redis alone. \
              A client waits for the network and for two kernels too, and that is nearly all of \
              it.",
        note: "The server itself works for 20 to 30 µs, by napkin-math’s measurements of November \
               2026. With the network of one zone, that makes about 0.12 ms.",
    },
    Number {
        key: "commit",
        name: "Database insert, committed",
        group: Group::Service,
        conditions: "",
        ns: 1_000_000.0,
        names: &["database insert", "commit"],
        said: &[quoted(BYTEBYTEGO, 1_000_000.0, "Database insert operation")],
        why: "",
        note: "ByteByteGo’s figure for a commit in PostgreSQL: the row, the index, and the log \
               flushed to disk.",
    },
    Number {
        key: "blob",
        name: "Blob GET, 128 KiB, p99",
        group: Group::Service,
        conditions: "one read in a hundred is slower",
        ns: 100_000_000.0,
        names: &["slow blob get"],
        said: &[
            quoted(
                NAPKIN_NOVEMBER,
                100_000_000.0,
                "Blob Storage, Regional Read (128 KiB), 1 connection",
            ),
            quoted(NAPKIN_MARCH, 80_000_000.0, "Blob Storage GET, 1 conn (128KiB)"),
        ],
        why: "",
        note: "A slow read from S3 or a similar service. For the median, write “S3 GET”.",
    },
];
