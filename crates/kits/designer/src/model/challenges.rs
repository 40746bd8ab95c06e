//! The challenges of the design topic, from easy to hard. Each starts from a design that misses its
//! goals, and the reader changes it until it passes.

use super::brief::{Brief, Need};
use super::design::Op;
use super::kinds::Kind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// Its name in links.
    pub slug: &'static str,
    pub title: &'static str,
    /// The situation. The figures are in the brief.
    pub story: &'static str,
    pub hint: &'static str,
    /// A design that fails, with the challenge's load, hardware, goals and faults.
    pub start: &'static str,
    /// The kinds of parts that all reads or all writes must reach.
    needs: &'static [(Op, Kind)],
    /// Whether the goals must also be met when any one machine crashes.
    survives_any_crash: bool,
}

impl Challenge {
    pub fn find(slug: &str) -> Option<&'static Challenge> {
        CHALLENGES.iter().find(|challenge| challenge.slug == slug)
    }

    pub fn brief(&self) -> Brief {
        let needs = self
            .needs
            .iter()
            .map(|(op, kind)| Need { clients: None, op: *op, kind: *kind })
            .collect();
        Brief { needs, survives_any_crash: self.survives_any_crash, ..Brief::read(self.start) }
    }
}

/// The defaults of a challenge: all requests must reach a service and a database.
const USUAL: Challenge = Challenge {
    slug: "",
    title: "",
    story: "",
    hint: "",
    start: "",
    needs: &[
        (Op::Read, Kind::Database),
        (Op::Write, Kind::Database),
        (Op::Read, Kind::Service),
        (Op::Write, Kind::Service),
    ],
    survives_any_crash: false,
};

pub const CHALLENGES: &[Challenge] = &[
    Challenge {
        slug: "busy",
        title: "One busy server",
        story: "The site has outgrown its first server.",
        hint: "See which part is overloaded, and give it more machines.",
        start: "design 1
users: clients rate=2000/s writes=2% -> app
app: service -> db
db: database replicas=1
goal p99 <= 150ms
goal errors <= 0.1%
goal stale <= 2%
goal machines <= 5
",
        ..USUAL
    },
    Challenge {
        slug: "reads",
        title: "A read-heavy site",
        story: "A news site has enough servers, but each page asks the database.",
        hint: "Most readers want the same few stories. Something other than the primary could \
               answer them.",
        start: "design 1
users: clients rate=6000/s writes=2% -> balancer
balancer: balancer -> app
app: service machines=5 -> db
db: database
goal p99 <= 150ms
goal errors <= 0.1%
goal stale <= 20%
goal machines <= 10
",
        ..USUAL
    },
    Challenge {
        slug: "far",
        title: "Latency for distant users",
        story: "People on another continent look at your photos, and most of their wait is the \
                round trip.",
        hint: "No machine at your end makes the way shorter.",
        start: "design 1
users: clients rate=2000/s writes=0% distance=150ms -> app
app: service machines=2 -> files
files: store
goal p50 <= 50ms
goal errors <= 0.1%
goal machines <= 4
",
        needs: &[(Op::Read, Kind::Store)],
        ..USUAL
    },
    Challenge {
        slug: "writes",
        title: "Write-heavy sensors",
        story: "Sensors report all day, and hardly anybody reads what they send.",
        hint: "Each replica has to replay every write, and a cache takes none away. Shard the \
               keys.",
        start: "design 1
sensors: clients rate=3000/s writes=80% skew=0.5 -> balancer
balancer: balancer -> app
app: service machines=3 -> db
db: database replicas=3
goal p99 <= 150ms
goal errors <= 0.1%
goal backlog <= 500
goal stale <= 10%
goal machines <= 8
",
        ..USUAL
    },
    Challenge {
        slug: "partner",
        title: "The slow partner",
        story: "Each order is stored, and a mail service confirms it. That service takes its \
                time, and buyers wait.",
        hint: "The buyer need not wait for the mail. Whoever sends it later needs a slot for as \
               long as it takes.",
        start: "design 1
buyers: clients rate=500/s writes=20% -> app
app: service -> db, mail
db: database
mail: outside work=400ms
goal p99 <= 150ms
goal errors <= 0.1%
goal lost <= 0
goal backlog <= 100
goal stale <= 30%
goal duplicates <= 150
goal machines <= 8
",
        needs: &[
            (Op::Read, Kind::Database),
            (Op::Write, Kind::Database),
            (Op::Write, Kind::Outside),
            (Op::Read, Kind::Service),
            (Op::Write, Kind::Service),
        ],
        ..USUAL
    },
    Challenge {
        slug: "crash",
        title: "Any machine can crash",
        story: "The design carries its load. Now it must go on when any one of its machines \
                crashes.",
        hint: "Break each part. A second machine only helps if something sends the requests to \
               the one that runs.",
        start: "design 1
users: clients rate=1000/s -> app
app: service -> db
db: database
goal p99 <= 200ms
goal errors <= 25%
goal backlog <= 200
goal stale <= 10%
goal machines <= 7
",
        survives_any_crash: true,
        ..USUAL
    },
    Challenge {
        slug: "money",
        title: "Lose no payment",
        story: "A bank’s primary is going to crash. No confirmed payment may vanish or be made \
                twice, and no balance may be out of date.",
        hint: "What has the replica got at the moment when the primary confirms a write?",
        start: "design 1
customers: clients rate=1000/s writes=40% keys=10000 -> app
app: service -> db
db: database replicas=1 lag=50ms
goal p99 <= 250ms
goal errors <= 25%
goal stale <= 0%
goal lost <= 0
goal duplicates <= 0
goal machines <= 5
fault at 3s: crash db machine 1
",
        ..USUAL
    },
    Challenge {
        slug: "rush",
        title: "A spike in ticket sales",
        story: "When the sale opens, more people come than you can afford to serve. Those who get \
                in must be served fast.",
        hint: "A request that waits in a long queue is worse off than one that is turned away at \
               once.",
        start: "design 1
fans: clients rate=1000/s writes=30% -> app
app: service -> db
db: database
goal p99 <= 200ms
goal errors <= 55%
goal backlog <= 200
goal stale <= 10%
goal machines <= 3
fault at 3s: load x5 for 4s
",
        ..USUAL
    },
    Challenge {
        slug: "storm",
        title: "A retry storm",
        story: "The database is slow for one second, and the site never recovers.",
        hint: "Count the calls that reach the database after the fault. Who still waits for their \
               answers?",
        start: "design 1
users: clients rate=1200/s retries=3 -> app
app: service machines=2 timeout=300ms retries=3 -> db
db: database
goal p50 <= 50ms
goal errors <= 25%
goal backlog <= 200
goal stale <= 10%
goal machines <= 3
fault at 3s: slow db x10 for 1s
",
        ..USUAL
    },
    Challenge {
        slug: "celebrity",
        title: "A celebrity’s hot key",
        story: "The shards share the load well, until half of all requests ask for the same \
                profile.",
        hint: "More shards do not split one key. More copies of it do.",
        start: "design 1
users: clients rate=6000/s writes=1% skew=0.5 -> balancer
balancer: balancer -> app
app: service machines=5 -> db
db: database shards=6
goal p99 <= 150ms
goal errors <= 0.1%
goal stale <= 20%
goal machines <= 12
fault at 3s: hot 50%
",
        ..USUAL
    },
    Challenge {
        slug: "cold",
        title: "The cold cache",
        story: "The database is small because the cache answers most reads. Then a cache machine \
                crashes.",
        hint: "How much of the load falls on the database without that machine? Lose less of the \
               cache, or bear more.",
        start: "design 1
users: clients rate=12000/s writes=1% keys=20000 -> balancer
balancer: balancer -> app
app: service machines=10 -> cache, db
cache: cache size=20000
db: database
goal p99 <= 150ms
goal errors <= 0.5%
goal stale <= 30%
goal machines <= 18
fault at 3s: crash cache machine 1
",
        ..USUAL
    },
    Challenge {
        slug: "everything",
        title: "A hundred thousand a second",
        story: "The site is famous. It must be quick and fresh, lose nothing, and go on when any \
                one machine crashes.",
        hint: "Work from the clients inwards, one bottleneck at a time. Then break each part.",
        start: "design 1
users: clients rate=100000/s writes=3% keys=1000000 skew=0.9 -> balancer
balancer: balancer -> app
app: service machines=20 -> db
db: database shards=4
goal p99 <= 200ms
goal errors <= 4%
goal stale <= 2%
goal lost <= 0
goal backlog <= 2000
goal machines <= 135
",
        survives_any_crash: true,
        ..USUAL
    },
];
