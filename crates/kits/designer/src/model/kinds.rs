//! The kinds of parts.

use super::options::{Key, Spec};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Clients,
    Cdn,
    Balancer,
    Limiter,
    Service,
    Cache,
    Database,
    Queue,
    Workers,
    Store,
    Outside,
}

impl Kind {
    pub const ALL: [Kind; 11] = [
        Kind::Clients,
        Kind::Cdn,
        Kind::Balancer,
        Kind::Limiter,
        Kind::Service,
        Kind::Cache,
        Kind::Database,
        Kind::Queue,
        Kind::Workers,
        Kind::Store,
        Kind::Outside,
    ];

    /// The kind's word in a text, its label, a usual name for a part, and what it does.
    fn words(self) -> [&'static str; 4] {
        match self {
            Kind::Clients => ["clients", "Clients", "users", "Send reads and writes."],
            Kind::Cdn => ["cdn", "CDN", "cdn", "Answers reads from copies near the clients."],
            Kind::Balancer => {
                ["balancer", "Load balancer", "balancer", "Spreads requests over running machines."]
            }
            Kind::Limiter => {
                ["limiter", "Rate limiter", "limiter", "Refuses the requests above a limit."]
            }
            Kind::Service => {
                ["service", "Service", "app", "Works on a request, then calls the parts behind it."]
            }
            Kind::Cache => {
                ["cache", "Cache", "cache", "Answers reads of popular keys from memory."]
            }
            Kind::Database => {
                ["database", "Database", "db", "Keeps the data, on shards and their replicas."]
            }
            Kind::Queue => {
                ["queue", "Queue", "queue", "Accepts writes at once, and keeps them for workers."]
            }
            Kind::Workers => [
                "workers",
                "Workers",
                "workers",
                "Consume messages from a queue at their own pace.",
            ],
            Kind::Store => {
                ["store", "Object store", "files", "Keeps files. It is slower than a database."]
            }
            Kind::Outside => [
                "outside",
                "Outside service",
                "partner",
                "Somebody else’s service, such as payments.",
            ],
        }
    }

    pub fn word(self) -> &'static str {
        self.words()[0]
    }

    pub fn label(self) -> &'static str {
        self.words()[1]
    }

    pub(super) fn usual_name(self) -> &'static str {
        self.words()[2]
    }

    /// What a part of this kind does, in a sentence.
    pub fn help(self) -> &'static str {
        self.words()[3]
    }

    pub fn read(word: &str) -> Option<Kind> {
        Kind::ALL.into_iter().find(|kind| kind.word().eq_ignore_ascii_case(word))
    }

    pub fn spec(self, key: Key) -> Option<&'static Spec> {
        self.options().iter().find(|spec| spec.key == key)
    }

    pub fn option(self, word: &str) -> Option<&'static Spec> {
        self.options().iter().find(|spec| spec.word.eq_ignore_ascii_case(word))
    }

    /// Whether a part of this kind can send requests to one of the other kind.
    pub fn may_join(self, to: Kind) -> bool {
        use Kind::*;
        match self {
            Clients => matches!(to, Cdn | Balancer | Limiter | Service | Store),
            Cdn => matches!(to, Cdn | Balancer | Limiter | Service | Store),
            Balancer => matches!(to, Balancer | Limiter | Service),
            Limiter => {
                matches!(to, Balancer | Limiter | Service | Database | Queue | Store | Outside)
            }
            Service | Workers => !matches!(to, Clients | Cdn | Workers),
            Cache => matches!(to, Balancer | Service | Cache | Database | Store | Outside),
            Queue => to == Workers,
            Database | Store | Outside => false,
        }
    }

    /// Whether a write is safe once it has reached a part of this kind.
    pub fn keeps_writes(self) -> bool {
        matches!(self, Kind::Database | Kind::Store | Kind::Outside)
    }

    /// Whether the design's owner runs its machines, so that one of them can crash.
    pub fn has_machines(self) -> bool {
        !matches!(self, Kind::Clients | Kind::Cdn | Kind::Store | Kind::Outside)
    }
}
