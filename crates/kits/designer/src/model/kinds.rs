//! The kinds of parts that a design can have, with their names and the kinds that each may call.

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

    /// The kind's name in a design's text.
    pub fn word(self) -> &'static str {
        match self {
            Kind::Clients => "clients",
            Kind::Cdn => "cdn",
            Kind::Balancer => "balancer",
            Kind::Limiter => "limiter",
            Kind::Service => "service",
            Kind::Cache => "cache",
            Kind::Database => "database",
            Kind::Queue => "queue",
            Kind::Workers => "workers",
            Kind::Store => "store",
            Kind::Outside => "outside",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Kind::Clients => "Clients",
            Kind::Cdn => "CDN",
            Kind::Balancer => "Load balancer",
            Kind::Limiter => "Rate limiter",
            Kind::Service => "Service",
            Kind::Cache => "Cache",
            Kind::Database => "Database",
            Kind::Queue => "Queue",
            Kind::Workers => "Workers",
            Kind::Store => "Object store",
            Kind::Outside => "Outside service",
        }
    }

    /// The name that a new part of this kind gets.
    pub(super) fn usual_name(self) -> &'static str {
        match self {
            Kind::Clients => "users",
            Kind::Service => "app",
            Kind::Database => "db",
            Kind::Store => "files",
            Kind::Outside => "partner",
            _ => self.word(),
        }
    }

    /// What a part of this kind does, in a sentence.
    pub fn help(self) -> &'static str {
        match self {
            Kind::Clients => "Send reads and writes.",
            Kind::Cdn => "Answers reads from copies near the clients.",
            Kind::Balancer => "Spreads requests over running machines.",
            Kind::Limiter => "Refuses the requests above a limit.",
            Kind::Service => "Works on a request, then calls the parts behind it.",
            Kind::Cache => "Answers reads of popular keys from memory.",
            Kind::Database => "Keeps the data, on shards and their replicas.",
            Kind::Queue => "Accepts writes at once, and keeps them for workers.",
            Kind::Workers => "Consume messages from a queue at their own pace.",
            Kind::Store => "Keeps files. It is slower than a database.",
            Kind::Outside => "Somebody else’s service, such as payments.",
        }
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
