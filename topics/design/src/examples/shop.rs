//! The designs of the online shop that the topic's article builds step by step, and the settings
//! that change their options. Links name these designs, so a released one stays as it is.

use crate::model::edit;
use crate::settings::Settings;
use explainer::settings::Choice;

explainer::choice! {
    pub enum Shop {
        None = ("none", "None"),
        Simple = ("simple", "A server and a database"),
        Reading = ("reading", "Many reads"),
        Cached = ("cached", "Many reads, and a cache"),
        Impatient = ("impatient", "Impatient users"),
        Direct = ("direct", "No load balancer"),
        Balanced = ("balanced", "A load balancer"),
        Writing = ("writing", "Many writes"),
        WritingCached = ("writing-cached", "Many writes, and a cache"),
        Mail = ("mail", "An email for each order"),
        MailQueued = ("mail-queued", "Emails through a queue"),
        Stock = ("stock", "One row for all orders"),
        Payments = ("payments", "Payments at a bank"),
        Autoscaled = ("autoscaled", "Autoscaling"),
        Photos = ("photos", "Photos"),
        PhotosCdn = ("photos-cdn", "Photos through a CDN"),
    }
}

const WEB: &str = "web: service -> db";
const WEB_WITH_CACHE: &str = "web: service -> cache, db";
const DB: &str = "db: database";
const READERS: &str = "users: clients rate=2800/s writes=0% -> web";
const WRITERS: &str = "users: clients rate=1000/s writes=20% keys=1000 -> web";
const VISITORS: &str = "visitors: clients rate=400/s writes=0% -> web";
const BUYERS: &str = "buyers: clients rate=100/s writes=100% timeout=30s -> web";
const MAIL: &str = "mail: outside slots=1000";

impl Shop {
    /// The lines of the design's text, without the options that the settings give.
    fn lines(self) -> Option<&'static [&'static str]> {
        Some(match self {
            Shop::None => return None,
            Shop::Simple => &["users: clients rate=1000/s writes=5% -> web", WEB, DB],
            Shop::Reading => &[READERS, WEB, DB],
            Shop::Cached => &[READERS, WEB_WITH_CACHE, "cache: cache", DB],
            Shop::Impatient => {
                &["users: clients rate=1000/s writes=0% timeout=500ms -> web", WEB, DB]
            }
            Shop::Direct => &["users: clients rate=1000/s -> web", WEB, DB],
            Shop::Balanced => {
                &["users: clients rate=1000/s -> balancer", "balancer: balancer -> web", WEB, DB]
            }
            Shop::Writing => &[WRITERS, WEB, DB],
            Shop::WritingCached => &[WRITERS, WEB_WITH_CACHE, "cache: cache ttl=5s", DB],
            Shop::Mail => &[
                "design 2",
                VISITORS,
                BUYERS,
                "web: service timeout=30s -> db, mail",
                DB,
                MAIL,
                "goal errors <= 1%",
            ],
            Shop::MailQueued => &[
                "design 2",
                VISITORS,
                BUYERS,
                "web: service timeout=30s -> db, jobs",
                DB,
                "jobs: queue -> senders",
                "senders: workers slots=100 timeout=30s -> mail",
                MAIL,
                "goal errors <= 1%",
            ],
            Shop::Stock => &[
                "design 2",
                "users: clients rate=50/s writes=100% keys=1 -> web",
                WEB,
                "db: database hold=10ms",
            ],
            Shop::Payments => &[
                "design 2",
                "users: clients rate=100/s writes=100% timeout=500ms -> web",
                "web: service -> bank",
                "bank: outside",
                "goal errors <= 1%",
                "goal duplicates <= 0",
            ],
            Shop::Autoscaled => &[
                "design 2",
                "users: clients rate=200/s writes=0% -> balancer",
                "balancer: balancer -> web",
                "web: service slots=3 grow-to=6 -> db",
                DB,
            ],
            Shop::Photos => &[
                "design 2",
                "users: clients rate=200/s writes=0% size=200kB data=immutable -> web",
                "web: service -> photos",
                "photos: store",
                "goal cost <= $5000",
            ],
            Shop::PhotosCdn => &[
                "design 2",
                "users: clients rate=200/s writes=0% size=200kB data=immutable -> cdn",
                "cdn: cdn ttl=24h -> web",
                "web: service -> photos",
                "photos: store",
                "goal cost <= $5000",
            ],
        })
    }
}

/// The text of the chosen shop, with the options that the settings give to its parts.
pub fn text(settings: &Settings) -> Option<String> {
    let either = |is_on: bool, on: &str, off: &str| if is_on { on } else { off }.to_string();
    let options = [
        (
            "users",
            "skew",
            format!("{}.{:02}", settings.skew_hundredths / 100, settings.skew_hundredths % 100),
        ),
        ("users", "retries", settings.retries.to_string()),
        ("users", "backoff", either(settings.backoff, "jitter", "none")),
        ("balancer", "machines", settings.balancers.to_string()),
        ("web", "machines", settings.machines.to_string()),
        ("web", "queue", settings.queue.to_string()),
        ("web", "startup", format!("{}s", settings.startup_seconds)),
        ("cache", "machines", settings.caches.to_string()),
        ("cache", "size", settings.cache_size.to_string()),
        ("cache", "on-write", either(settings.invalidates, "delete", "keep")),
        ("db", "replicas", settings.replicas.to_string()),
        ("db", "lag", format!("{}ms", settings.lag_ms)),
        ("db", "read-from", either(settings.reads_from_replicas, "all", "primary")),
        ("db", "commit", either(settings.is_synchronous, "sync", "async")),
        ("db", "failover", format!("{}s", settings.failover_seconds)),
        ("db", "guard", settings.guard.word().into()),
        ("mail", "work", format!("{}ms", settings.mail_ms)),
        ("bank", "idempotent", settings.is_idempotent.word().into()),
    ];
    let plain = settings.shop.lines()?.join("\n");
    // An edit fails if this shop has no such part.
    Some(options.iter().fold(plain, |text, (part, option, value)| {
        edit::set(&text, part, option, value).unwrap_or(text)
    }))
}
