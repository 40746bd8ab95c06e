//! The explainer of Redis, built on the steps kit.

mod actions;
mod import;
mod lab;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod settings;
mod subjects;

use explainer::{Explainer, Meta, Related, Source};
use lab::Lab;
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Lab>;

const FENCING: &str = "#/raft?lesson=lock.5";

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "redis",
        title: "Inside Redis",
        question: "How does one thread answer 100,000 requests a second, and what is gone after a \
                   crash?",
        claim: "Redis keeps its data in memory, and runs commands on one thread. One slow command \
                blocks all clients, and a crash loses what was not persisted.",
        pace: SECOND,
        first: "do=0s:run(ZRANK%20board%20owl)&t=1s&play=1",
        opening: "do=0s:run(ZRANK%20board%20owl)&t=3.9",
        sources: &[
            Source { what: "Redis: commands", url: "https://redis.io/docs/latest/commands/" },
            Source {
                what: "Redis: persistence",
                url: "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/",
            },
            Source {
                what: "Redis: keyspace notifications",
                url: "https://redis.io/docs/latest/develop/pubsub/keyspace-notifications/",
            },
            Source {
                what: "Amazon ElastiCache: reserved memory",
                url: "https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/redis-memory-management.html",
            },
            Source {
                what: "Redis: key eviction",
                url: "https://redis.io/docs/latest/develop/reference/eviction/",
            },
            Source {
                what: "Redis: distributed locks",
                url: "https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/",
            },
            Source {
                what: "Kleppmann: How to do distributed locking (2016)",
                url: "https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html",
            },
            Source {
                what: "Sanfilippo: Is Redlock safe? (2016)",
                url: "https://antirez.com/news/101",
            },
            Source { what: "Pugh: Skip lists (1990)", url: "https://doi.org/10.1145/78973.78977" },
        ],
        simplified: &[
            "You can type the common commands of Redis 7.4 for keys, strings, lists, hashes, sets \
             and sorted sets. The model says so if it lacks a command, such as MULTI, EVAL or \
             XADD. A list holds up to 8 kB.",
            "Redis 7.0, as in Debian 12, differs. For a small list it says quicklist, and for a \
             small set of strings hashtable, where 7.4 says listpack. It prints the score 0.1 as \
             0.10000000000000001, and its ZRANK has no WITHSCORE.",
            "The cursors and the order of SCAN differ from your server’s, because each Redis seeds \
             its hash function by chance. In the picture of the thread, a call takes 1 ms, as with \
             a large COUNT.",
            "Only commands and the memory of sorted sets are compared with a real server. The \
             thread, saving, rehashing, sampling and eviction are not.",
            "The times of requests are examples, and requests arrive evenly, even while earlier \
             ones wait. Real pipelining also saves the server some work.",
            "The table of keys moves one bucket for each command, and never shrinks. Redis moves \
             one for each lookup, and more on a timer.",
            "Expiry has no time limit here, and sends no notifications. Eviction counts keys, not \
             bytes, and its samples are fully random.",
            "A snapshot comes every 4 s, and neither an fsync nor the fork takes time. The child \
             keeps all pages until it ends; a real one may give saved pages back.",
            "Lock requests reach all servers at once, and all clocks agree.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Raft: fencing tokens", FENCING),
        ("Caching: which entry to evict", "#/cache?lesson=eviction.1"),
        ("Replication: what a failover loses", "#/replication"),
        ("Sketches: HyperLogLog, as in Redis", "#/sketches?lesson=hyperloglog.1"),
    ];
}
