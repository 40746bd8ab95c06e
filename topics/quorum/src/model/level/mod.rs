//! Consistency levels: which acknowledgements an operation waits for.
//!
//! Names and rules follow Apache Cassandra 5.0 for a keyspace replicated by
//! `NetworkTopologyStrategy`, without the serial levels of lightweight transactions. `Count` is a
//! plain R or W, as in Dynamo.

/// The most data centres for which [`overlap`] tries all cases.
const MOST_CENTRES_FOR_OVERLAP: usize = 4;

/// How many replicas must answer, and where.
///
/// Replicas are counted per data centre: `replicas[d]` of them in data centre `d`. `local` is the
/// data centre of the operation's coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Level {
    /// This many replicas, in any data centre. The number is at least one, and at most the number
    /// of all replicas.
    Count(u8),
    /// For writes only: one replica anywhere, or, if none answers, a hint that the coordinator
    /// keeps.
    Any,
    One,
    Two,
    Three,
    /// More than half of all replicas together.
    Quorum,
    /// One replica in the coordinator's data centre.
    LocalOne,
    /// More than half of the replicas in the coordinator's data centre. Replicas in other data
    /// centres do not count.
    LocalQuorum,
    /// More than half of the replicas in every data centre that has any. In Cassandra, reads can
    /// use this level since version 3.0 (CASSANDRA-9602); before, only writes could.
    EachQuorum,
    All,
}

/// The smallest number that is more than half of `n`: ⌊n / 2⌋ + 1.
pub fn quorum(n: u8) -> u8 {
    n / 2 + 1
}

fn sum(counts: &[u8]) -> u8 {
    counts.iter().fold(0, |sum, count| sum.saturating_add(*count))
}

/// The count of one data centre. Those beyond the end of the list have none.
fn count_in(counts: &[u8], centre: usize) -> u8 {
    counts.get(centre).copied().unwrap_or(0)
}

impl Level {
    /// All named levels, the least demanding first.
    pub const NAMED: [Level; 9] = [
        Level::Any,
        Level::One,
        Level::LocalOne,
        Level::Two,
        Level::Three,
        Level::LocalQuorum,
        Level::Quorum,
        Level::EachQuorum,
        Level::All,
    ];

    /// The level's name in Cassandra.
    pub fn name(self) -> &'static str {
        match self {
            Level::Count(_) => "COUNT",
            Level::Any => "ANY",
            Level::One => "ONE",
            Level::Two => "TWO",
            Level::Three => "THREE",
            Level::Quorum => "QUORUM",
            Level::LocalOne => "LOCAL_ONE",
            Level::LocalQuorum => "LOCAL_QUORUM",
            Level::EachQuorum => "EACH_QUORUM",
            Level::All => "ALL",
        }
    }

    /// Finds a level by its name in links, such as `local-quorum`.
    pub fn by_word(word: &str) -> Option<Level> {
        let as_in_links = |byte: u8| if byte == b'_' { b'-' } else { byte.to_ascii_lowercase() };
        Level::NAMED
            .into_iter()
            .find(|level| level.name().bytes().map(as_in_links).eq(word.bytes()))
    }

    /// Whether reads can use this level. They can use all levels but ANY.
    pub fn reads(self) -> bool {
        self != Level::Any
    }

    /// The least number of acknowledgements (`blockFor` in Cassandra). It can exceed the number of
    /// replicas: THREE of two replicas is never reached.
    pub fn needed(self, replicas: &[u8], local: usize) -> u8 {
        let total = sum(replicas);
        match self {
            Level::Count(count) => count.clamp(1, total.max(1)),
            Level::Any | Level::One | Level::LocalOne => 1,
            Level::Two => 2,
            Level::Three => 3,
            Level::Quorum => quorum(total),
            Level::LocalQuorum => quorum(count_in(replicas, local)),
            Level::EachQuorum => {
                let with_replicas = replicas.iter().filter(|count| **count > 0);
                with_replicas.map(|count| quorum(*count)).fold(0, u8::saturating_add)
            }
            Level::All => total,
        }
    }

    /// Whether an acknowledgement from the data centre `from` counts for this level.
    pub fn counts(self, from: usize, local: usize) -> bool {
        !matches!(self, Level::LocalOne | Level::LocalQuorum) || from == local
    }

    /// Whether the level is met, given `acks[d]` acknowledgements from each data centre `d`. Hinted
    /// writes are not counted; the caller handles them for ANY.
    pub fn satisfied(self, acks: &[u8], replicas: &[u8], local: usize) -> bool {
        self.lacking(acks, replicas, local) == 0
    }

    /// The least number of further acknowledgements that meet the level.
    pub fn lacking(self, acks: &[u8], replicas: &[u8], local: usize) -> u8 {
        match self {
            Level::EachQuorum => {
                let with_replicas = replicas.iter().enumerate().filter(|(_, count)| **count > 0);
                let lacking_per_centre = with_replicas
                    .map(|(centre, count)| quorum(*count).saturating_sub(count_in(acks, centre)));
                lacking_per_centre.fold(0, u8::saturating_add)
            }
            Level::LocalOne | Level::LocalQuorum => {
                self.needed(replicas, local).saturating_sub(count_in(acks, local))
            }
            _ => self.needed(replicas, local).saturating_sub(sum(acks)),
        }
    }

    /// Whether the level can be reached with these live replicas; if not, the coordinator refuses
    /// at once. ANY always can, because a hint is enough.
    pub fn reachable(self, alive: &[u8], replicas: &[u8], local: usize) -> bool {
        self == Level::Any || self.satisfied(alive, replicas, local)
    }
}

/// Whether every set of replicas that satisfies the write level shares a replica with every set
/// that satisfies the read level. Each level comes with its coordinator's data centre. For plain
/// counts this is R + W > N. With more than four data centres the answer is always no.
pub fn overlap(write: (Level, usize), read: (Level, usize), replicas: &[u8]) -> bool {
    let (write_level, writer_centre) = write;
    let (read_level, reader_centre) = read;
    if write_level == Level::Any || replicas.len() > MOST_CENTRES_FOR_OVERLAP {
        return false;
    }

    // Tries every way to split each data centre's replicas into those that take the write and those
    // that are read. If both levels can be satisfied in this way, a read may miss the write.
    let mut written = [0u8; MOST_CENTRES_FOR_OVERLAP];
    loop {
        let not_written: [u8; MOST_CENTRES_FOR_OVERLAP] =
            std::array::from_fn(|centre| count_in(replicas, centre) - written[centre]);
        if write_level.satisfied(&written, replicas, writer_centre)
            && read_level.satisfied(&not_written, replicas, reader_centre)
        {
            return false;
        }

        // Counts on to the next split like an odometer, with one wheel for each data centre.
        let Some(centre) = not_written.iter().position(|count| *count > 0) else {
            return true;
        };
        written[..centre].fill(0);
        written[centre] += 1;
    }
}
