//! The options of each kind of part, as in `app: service machines=2 timeout=300ms`: their names,
//! ranges, defaults and help texts.
//!
//! The constants in the middle are options that several kinds share. The tables at the end list the
//! options of each kind.

use super::choices::*;
use super::kinds::Kind;
use super::units::{Unit, WHOLE};
use sim::{MS, SECOND};

/// An option of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Key {
    Rate,
    Writes,
    Keys,
    Skew,
    Distance,
    Machines,
    Slots,
    Work,
    WriteWork,
    Queue,
    Timeout,
    Retries,
    Backoff,
    Breaker,
    Policy,
    Limit,
    Burst,
    Algorithm,
    Size,
    Ttl,
    OnWrite,
    Shards,
    Split,
    Replicas,
    ReadFrom,
    Commit,
    Lag,
    Failover,
    Durable,
    Bytes,
    Effort,
    Content,
    Reroute,
    Threads,
    Pool,
    PoolFull,
    Calls,
    GrowTo,
    Startup,
    Bandwidth,
    Price,
    Region,
    ReplicaRegion,
    Promote,
    Spread,
    Hold,
    Guard,
    Idempotent,
    Delivery,
    Spawn,
}

/// One option of one kind of part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spec {
    pub key: Key,
    /// The option's name in a text.
    pub word: &'static str,
    pub label: &'static str,
    pub unit: Unit,
    pub least: u64,
    pub most: u64,
    pub default: u64,
    pub help: &'static str,
    /// Whether it describes the load or the hardware, so that a challenge fixes it.
    pub is_given: bool,
}

impl Spec {
    /// Reads a value and checks its range. The error is a sentence that says what to write.
    pub fn read(&self, text: &str) -> Result<u64, String> {
        let value = self.unit.read(text)?;
        if !(self.least..=self.most).contains(&value) {
            return Err(format!(
                "Write a value from {} to {}.",
                self.unit.show(self.least),
                self.unit.show(self.most)
            ));
        }
        Ok(value)
    }

    /// Sets the default.
    const fn usually(self, default: u64) -> Spec {
        Spec { default, ..self }
    }

    /// Marks the option as one that a challenge fixes.
    const fn given(self) -> Spec {
        Spec { is_given: true, ..self }
    }

    const fn help(self, help: &'static str) -> Spec {
        Spec { help, ..self }
    }
}

/// A numeric option from `least` to `most`, whose default is `least`.
const fn number(
    key: Key,
    word: &'static str,
    label: &'static str,
    unit: Unit,
    least: u64,
    most: u64,
) -> Spec {
    Spec { key, word, label, unit, least, most, default: least, help: "", is_given: false }
}

const fn choice<C: Choice>(word: &'static str, label: &'static str) -> Spec {
    number(C::KEY, word, label, Unit::Choice(C::WORDS), 0, C::WORDS.len() as u64 - 1)
}

const PERCENT: u64 = WHOLE / 100;
const MACHINES: Spec = number(Key::Machines, "machines", "Machines", Unit::Count, 1, 200)
    .help("How many machines share the work.");
const SLOTS: Spec = number(Key::Slots, "slots", "Slots", Unit::Count, 1, 10_000)
    .given()
    .help("How many requests one machine works on at the same time: its concurrency.");
const WORK: Spec = number(Key::Work, "work", "Time for a request", Unit::Time, 50, 10 * SECOND)
    .given()
    .help("How long a request keeps a slot busy, on average.");
const QUEUE: Spec = number(Key::Queue, "queue", "Queue limit", Unit::Count, 0, 100_000)
    .usually(2_000)
    .help("How many requests can wait at one machine. It refuses further ones.");
const TIMEOUT: Spec = number(Key::Timeout, "timeout", "Timeout", Unit::Time, MS, 60 * SECOND)
    .usually(SECOND)
    .help("How long it waits for a response. The part that it has called still does the work.");
const RETRIES: Spec = number(Key::Retries, "retries", "Retries", Unit::Count, 0, 5)
    .help("How often it retries a call that has failed.");
const BACKOFF: Spec = choice::<Backoff>("backoff", "Retry backoff").help(
    "Fixed waits 100 ms. Exponential doubles that each time, and jitter waits a random part of it.",
);
const BREAKER: Spec = choice::<Breaking>("breaker", "Circuit breaker")
    .help("Stops calling a part for 3 s when more than half of the recent calls have failed.");
const SIZE: Spec = number(Key::Size, "size", "Size in keys", Unit::Count, 1, 100_000_000).given();
const EVICTION: Spec = choice::<Eviction>("policy", "Eviction policy")
    .help("Which key is evicted when the cache is full.");
const TTL: Spec = number(Key::Ttl, "ttl", "Time to live (TTL)", Unit::Time, 0, 86_400 * SECOND)
    .help("How long a copy is used. 0 means no limit.");

const POOL: Spec = number(Key::Pool, "pool", "Connection pool", Unit::Count, 0, 10_000)
    .help("How many calls one machine can have open to each of its targets. 0 means no limit.");
const POOL_FULL: Spec = choice::<PoolFull>("pool-full", "If the pool is in use").help(
    "A call waits for a connection until its timeout, or fails at once, which makes the pool a \
     bulkhead.",
);
const CALLS: Spec = choice::<Calling>("calls", "Calls its targets in")
    .help("In parallel, the slowest target decides how long a request takes.");
const GROW_TO: Spec = number(Key::GrowTo, "grow-to", "Autoscale up to", Unit::Count, 0, 200)
    .help("Machines are added to keep the load near 70%, until there are this many.");
const STARTUP: Spec =
    number(Key::Startup, "startup", "Time to start a machine", Unit::Time, SECOND, 60 * SECOND)
        .usually(10 * SECOND)
        .given()
        .help("How long it takes until a machine that autoscaling has ordered does any work.");
const BANDWIDTH: Spec =
    number(Key::Bandwidth, "bandwidth", "Bandwidth", Unit::Bandwidth, 1, 1_000_000)
        .usually(10_000)
        .given()
        .help("The network link of one machine. Each slot has an equal share of it.");
const PRICE: Spec = number(Key::Price, "price", "Price of a machine", Unit::Money, 0, 100_000)
    .usually(100)
    .given()
    .help("What one machine costs in a month.");
const REGION: Spec = choice::<Region>("region", "Region")
    .help("A call from east takes 70 ms longer to west, and 80 ms longer to europe.");
const REROUTE: Spec =
    number(Key::Reroute, "reroute", "Time to reroute", Unit::Time, 0, 60 * SECOND).given().help(
        "How long a target that has crashed still gets its share, as with DNS. 0 means for ever.",
    );
const IDEMPOTENT: Spec = choice::<Idempotent>("idempotent", "Idempotency keys")
    .help("Whether it recognises a repeated write, and carries it out only once.");

const CLIENTS: &[Spec] = &[
    number(Key::Rate, "rate", "Requests", Unit::Rate, 1, 1_000_000)
        .usually(1_000)
        .given()
        .help("How many requests arrive each second (QPS), at random times."),
    number(Key::Writes, "writes", "Share of writes", Unit::Share, 0, WHOLE)
        .usually(10 * PERCENT)
        .given()
        .help("The other requests are reads."),
    number(Key::Keys, "keys", "Keys", Unit::Count, 1, 1_000_000_000)
        .usually(100_000)
        .given()
        .help("How many different things the requests ask for."),
    number(Key::Skew, "skew", "Skew of popularity", Unit::Factor, 0, 2 * WHOLE)
        .usually(WHOLE)
        .given()
        .help("The exponent of Zipf’s law. At 0, all keys are equally popular."),
    number(Key::Distance, "distance", "Distance", Unit::Time, 0, SECOND)
        .given()
        .help("The round trip to your machines. A hit in a CDN saves it."),
    TIMEOUT.given(),
    RETRIES,
    BACKOFF,
    BREAKER,
    number(Key::Bytes, "size", "Size", Unit::Bytes, 0, 1_000_000_000)
        .given()
        .help("The bytes that a read fetches or a write sends."),
    number(Key::Effort, "effort", "Effort", Unit::Factor, WHOLE / 10, 100 * WHOLE)
        .usually(WHOLE)
        .given()
        .help(
            "Services, workers and databases need this many times their usual time for these \
             requests.",
        ),
    choice::<Content>("data", "The data is")
        .given()
        .help("If it is immutable, each write adds something new, so no copy is ever out of date."),
    REROUTE,
];
const CDN: &[Spec] = &[
    TTL.usually(60 * SECOND),
    SIZE.usually(50_000).help("How many keys the CDN holds."),
    EVICTION,
    WORK.usually(2 * MS),
    SLOTS.usually(10_000),
    REROUTE,
];
const BALANCER: &[Spec] = &[
    MACHINES,
    choice::<Balancing>("policy", "Policy")
        .help("How it picks a machine. Two takes the less busy of two random ones."),
    WORK.usually(100),
    SLOTS.usually(8),
    REGION,
    BANDWIDTH,
    PRICE,
];
const LIMITER: &[Spec] = &[
    number(Key::Limit, "limit", "Limit", Unit::Rate, 1, 1_000_000)
        .usually(1_500)
        .help("How many requests may pass each second, from all clients together."),
    number(Key::Burst, "burst", "Burst", Unit::Count, 1, 100_000)
        .usually(100)
        .help("How many requests a bucket lets pass at once. Windows do not use it."),
    choice::<Algorithm>("algorithm", "Algorithm").help("How the requests are counted."),
    MACHINES,
    WORK.usually(100),
    SLOTS.usually(8),
    REGION,
    BANDWIDTH,
    PRICE,
];
const SERVICE: &[Spec] = &[
    MACHINES,
    WORK.usually(10 * MS),
    SLOTS.usually(16),
    QUEUE,
    TIMEOUT,
    RETRIES,
    BACKOFF,
    BREAKER,
    number(Key::Threads, "threads", "Threads", Unit::Count, 0, 100_000).usually(200).help(
        "How many requests one machine can hold, including those that wait for another part. 0 \
         means no limit.",
    ),
    POOL,
    POOL_FULL,
    CALLS,
    GROW_TO,
    STARTUP,
    REGION,
    BANDWIDTH,
    PRICE,
];
const CACHE: &[Spec] = &[
    MACHINES.help("Each key is on one machine, chosen by its hash."),
    SIZE.usually(10_000).help("How many keys one machine holds."),
    EVICTION,
    TTL,
    choice::<OnWrite>("on-write", "After a write").help(
        "Whether a write invalidates (deletes) the cached copy, replaces it, or leaves the old \
         one.",
    ),
    WORK.usually(100),
    SLOTS.usually(4),
    choice::<Spread>("spread", "Keys are spread by").usually(Spread::Ring as u64).help(
        "On a ring, the other machines take the keys of a crashed one. With modulo, these miss \
         until it returns.",
    ),
    REGION,
    BANDWIDTH,
    PRICE,
];
const DATABASE: &[Spec] = &[
    number(Key::Replicas, "replicas", "Replicas", Unit::Count, 0, 5).help(
        "How many copies each shard has besides its primary. Replaying a write costs a replica \
         half its time.",
    ),
    number(Key::Shards, "shards", "Shards", Unit::Count, 1, 64)
        .help("Into how many parts the keys are split. Each has its own primary."),
    choice::<ReadFrom>("read-from", "Reads go to")
        .help("A replica takes load off the primary, but may answer with an old value."),
    choice::<Commit>("commit", "Replication").help(
        "With sync, a write waits until the replicas have it, so that it cannot be lost or read \
         stale.",
    ),
    choice::<Split>("split", "Shard by")
        .help("With ranges, the most popular keys are neighbours and share the first shard."),
    number(Key::Lag, "lag", "Replication lag", Unit::Time, 0, 10 * SECOND)
        .usually(20 * MS)
        .given()
        .help("How long a write takes to reach a replica."),
    number(Key::Failover, "failover", "Failover time", Unit::Time, 100 * MS, 60 * SECOND)
        .usually(2 * SECOND)
        .given()
        .help("How long it takes until a replica replaces a crashed primary."),
    Spec { label: "Time for a read", ..WORK.usually(4 * MS) },
    Spec {
        key: Key::WriteWork,
        word: "write-work",
        label: "Time for a write",
        ..WORK.usually(8 * MS)
    },
    SLOTS.usually(8),
    QUEUE,
    number(Key::Hold, "hold", "Time from check to write", Unit::Time, 0, 10 * SECOND).given().help(
        "How long a write takes from reading its row to changing it. 0: it does not read the row.",
    ),
    choice::<Guard>("guard", "Row locking").help(
        "If two writes overlap on a row, a lock makes the second wait (pessimistic), and a \
         version check makes it fail (optimistic).",
    ),
    IDEMPOTENT,
    REGION,
    choice::<Option<Region>>("replica-region", "Region of the replicas")
        .help("Reads stay in their region if they can. Writes go to the primary, wherever it is."),
    choice::<Promote>("promote", "Failover")
        .help("Whether a replica in another region may replace the primary."),
    BANDWIDTH,
    PRICE.usually(400),
];
const MESSAGE_QUEUE: &[Spec] = &[
    MACHINES,
    number(Key::Limit, "limit", "Longest backlog", Unit::Count, 1, 10_000_000)
        .usually(100_000)
        .help("How many messages can wait. It refuses further ones."),
    choice::<Durable>("durable", "Durable")
        .help("Whether the messages survive a crash of all its machines."),
    WORK.usually(400),
    SLOTS.usually(8),
    choice::<Delivery>("deliver-to", "A message goes to").help(
        "One of the parts behind it, or all of them, as in a topic with several subscribers.",
    ),
    REGION,
    BANDWIDTH,
    PRICE,
];
const WORKERS: &[Spec] = &[
    MACHINES,
    Spec { label: "Time for a message", ..WORK.usually(20 * MS) },
    SLOTS.usually(16).help(
        "How many messages one machine handles at the same time, calls to other parts included.",
    ),
    TIMEOUT,
    BREAKER,
    number(Key::Spawn, "spawn", "New messages for each", Unit::Factor, 0, 10 * WHOLE).given().help(
        "How many messages a handled one adds to its own queue, on average, as a page does in a \
         crawler.",
    ),
    POOL,
    POOL_FULL,
    CALLS,
    GROW_TO,
    STARTUP,
    REGION,
    BANDWIDTH,
    PRICE,
];
const STORE: &[Spec] = &[WORK.usually(30 * MS), SLOTS.usually(200), IDEMPOTENT, REGION];
const OUTSIDE: &[Spec] = &[WORK.usually(200 * MS), SLOTS.usually(200), IDEMPOTENT];

impl Kind {
    /// The options, the most important first.
    pub fn options(self) -> &'static [Spec] {
        match self {
            Kind::Clients => CLIENTS,
            Kind::Cdn => CDN,
            Kind::Balancer => BALANCER,
            Kind::Limiter => LIMITER,
            Kind::Service => SERVICE,
            Kind::Cache => CACHE,
            Kind::Database => DATABASE,
            Kind::Queue => MESSAGE_QUEUE,
            Kind::Workers => WORKERS,
            Kind::Store => STORE,
            Kind::Outside => OUTSIDE,
        }
    }
}
