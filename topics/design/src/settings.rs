//! What the reader can set. The studio offers only the load, because everything else is in the
//! design's text. The other settings are the article's controls: they write the text of its shop.

use crate::examples::shop::Shop;
use explainer::{Assignment, Kind, SettingRules};

explainer::choice! {
    pub enum Guard {
        None = ("none", "None"),
        Lock = ("lock", "Pessimistic (a lock)"),
        Version = ("version", "Optimistic (a version check)"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The clients send this percentage of the rate that the design gives them.
        #[setting("load", "Load", Kind::log(10, 1_000).with_unit("%"))]
        load: u32 = 100,
        /// Which of the article's designs runs, if the link has no design, example or challenge.
        /// The settings below change only this shop.
        #[setting("shop", "The article’s shop")]
        shop: Shop = Shop::None,
        /// How many machines the service has at the start.
        #[setting("machines", "Machines of web", Kind::linear(1, 8))]
        machines: u32 = 1,
        /// How many requests can wait at one machine of the service.
        #[setting("queue", "Queue limit of web", Kind::linear(0, 10_000))]
        queue: u32 = 2_000,
        /// How long a machine takes to start, in the shop that autoscales.
        #[setting("startup", "Time to start a machine", Kind::linear(1, 10).with_unit("s"))]
        startup_seconds: u32 = 10,
        /// How many machines the load balancer has.
        #[setting("balancers", "Machines of the balancer", Kind::linear(1, 3))]
        balancers: u32 = 1,
        /// How many machines share the cache's keys.
        #[setting("caches", "Machines of the cache", Kind::linear(1, 4))]
        caches: u32 = 1,
        /// How many keys one machine of the cache holds.
        #[setting("cache-size", "Cache size in keys", Kind::log(100, 100_000))]
        cache_size: u32 = 10_000,
        /// Whether a write deletes the cached copy, or leaves it.
        #[setting("invalidate", "Cache invalidation on writes")]
        invalidates: bool = true,
        /// The exponent of Zipf's law, in hundredths. At 0, all keys are equally popular.
        #[setting("skew", "Skew of popularity", Kind::linear(0, 200))]
        skew_hundredths: u32 = 100,
        /// How often the users retry a failed request.
        #[setting("retries", "Retries", Kind::linear(0, 5))]
        retries: u32 = 0,
        /// Whether a retry waits a random time first, up to 100 ms, then 200 ms, and so on.
        #[setting("backoff", "Retry backoff")]
        backoff: bool = false,
        /// How many copies the database has besides its primary.
        #[setting("replicas", "Replicas of db", Kind::linear(0, 3))]
        replicas: u32 = 0,
        /// Whether the replicas answer reads, or only the primary does.
        #[setting("replica-reads", "Replicas answer reads")]
        reads_from_replicas: bool = true,
        /// How long a write takes to reach a replica.
        #[setting("lag", "Replication lag", Kind::linear(0, 500).with_unit("ms"))]
        lag_ms: u32 = 20,
        /// Whether a write is confirmed only once the replicas have it.
        #[setting("sync", "Synchronous replication")]
        is_synchronous: bool = false,
        /// How long it takes until a replica replaces a crashed primary.
        #[setting("failover", "Failover time", Kind::linear(1, 4).with_unit("s"))]
        failover_seconds: u32 = 2,
        /// What keeps two writes from overlapping on a row.
        #[setting("guard", "Row locking")]
        guard: Guard = Guard::None,
        /// How long the mail service takes on average.
        #[setting("mail", "Time for an email", Kind::log(100, 10_000).with_unit("ms"))]
        mail_ms: u32 = 200,
        /// Whether the bank recognises a repeated payment.
        #[setting("idempotent", "Idempotency keys")]
        is_idempotent: bool = false,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![Setting::Load.to(300)]
    }

    /// In the studio, the shop is edited like any other design, so its settings stay hidden.
    fn matters(&self, setting: Setting) -> bool {
        setting == Setting::Load
    }
}
