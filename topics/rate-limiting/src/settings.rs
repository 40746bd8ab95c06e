//! The settings and actions of the rate limiting explainer.

use crate::model::{Algorithm, Nanos, Rule};
use explainer::{Assignment, Kind, Millis, Seconds, SettingRules};
use flow::Pattern;
use sim::{Micros, SECOND};

pub const MOST_GATEWAYS: usize = 10;
/// The limiters count nanoseconds, and the simulation counts microseconds.
pub const NANOS_PER_MICRO: Nanos = 1_000;

/// Defines `LimiterKind`, and `Beside` with “none”, “all” and then the same options.
macro_rules! limiter_kinds {
    ($($variant:ident = ($word:literal, $label:literal),)+) => {
        explainer::choice! {
            /// One of the model's rate limiting algorithms, or a concurrency limit.
            pub enum LimiterKind { $($variant = ($word, $label),)+ }
        }

        explainer::choice! {
            /// The limiters of the other lanes.
            pub enum Beside {
                None = ("none", "No other algorithm"),
                All = ("all", "All the main algorithms"),
                $($variant = ($word, $label),)+
            }
        }

        impl Beside {
            pub fn limiters(self) -> &'static [LimiterKind] {
                match self {
                    Beside::None => &[],
                    Beside::All => MAIN_LIMITERS,
                    $(Beside::$variant => &[LimiterKind::$variant],)+
                }
            }
        }
    };
}

limiter_kinds! {
    TokenBucket = ("token-bucket", "Token bucket"),
    LeakyQueue = ("leaky-queue", "Leaky bucket (queue)"),
    Gcra = ("gcra", "GCRA"),
    FixedWindow = ("fixed-window", "Fixed window"),
    SlidingLog = ("sliding-log", "Sliding window log"),
    SlidingCounter = ("sliding-counter", "Sliding window counter"),
    WindowFromFirst = ("first-request", "Window from first request"),
    Concurrency = ("connections", "Concurrent requests"),
}

const MAIN_LIMITERS: &[LimiterKind] = &[
    LimiterKind::TokenBucket,
    LimiterKind::LeakyQueue,
    LimiterKind::Gcra,
    LimiterKind::FixedWindow,
    LimiterKind::SlidingLog,
    LimiterKind::SlidingCounter,
];

explainer::choice! {
    pub enum Counters {
        Atomic = ("shared", "Shared, changed atomically"),
        Racy = ("racy", "Shared, read and then written"),
        Local = ("local", "One each, with the whole limit"),
        Split = ("split", "One each, with a share of it"),
    }
}

explainer::choice! {
    /// The group of users that shares a limit.
    pub enum Scope {
        User = ("user", "User"),
        ApiKey = ("key", "API key (2 users)"),
        Address = ("address", "IP address (4 users)"),
        Network = ("network", "Network (16 users)"),
        Site = ("site", "Site (all users)"),
    }
}

explainer::choice! {
    /// What a client does after a refusal.
    pub enum Reaction {
        GiveUp = ("give-up", "Give up"),
        Hammer = ("hammer", "Retry every 0.2 s"),
        Wait = ("wait", "Wait as Retry-After says"),
    }
}

flow::settings! {
    pub struct Settings {
        /// How the limiter decides whether a request may pass.
        #[setting("algorithm", "Algorithm")]
        limiter: LimiterKind = LimiterKind::TokenBucket,
        /// Other algorithms to compare on the same requests, each in its own lane. Captions,
        /// figures and checks refer to the first lane.
        #[setting("beside", "Algorithms to compare with")]
        beside: Beside = Beside::None,
        /// How many requests a client may send per window. With the algorithm “Simultaneous
        /// requests”: how many may be in progress at once.
        #[setting("limit", "Requests allowed per window", Kind::log(1, 1_000))]
        limit: usize = 10,
        /// The period that the request limit applies to, in seconds. A limit of 10 with a window of
        /// 5 allows 10 requests per 5 s.
        #[setting("window", "Window", Kind::log(1, 60))]
        window: Seconds = 5,
        /// The largest burst allowed: how many tokens a token bucket holds, or how many requests
        /// can wait in a leaky bucket.
        #[setting("burst", "Bucket capacity", Kind::log(1, 1_000))]
        bucket_size: usize = 5,
        /// How many of the requests in a leaky bucket pass without waiting, as with delay= in
        /// nginx’s limit_req. They still take up room in the bucket.
        #[setting("undelayed", "Requests that skip the wait", Kind::linear(0, 1_000))]
        undelayed: usize = 0,
        /// How many machines apply the limit. Each request reaches a random one.
        #[setting("gateways", "Gateways", Kind::linear(1, MOST_GATEWAYS as i64))]
        gateways: usize = 1,
        /// Whether each gateway has its own request counter, or all gateways share a counter in a
        /// store such as Redis.
        #[setting("counter", "Counters of the gateways")]
        counters: Counters = Counters::Atomic,
        /// How long a gateway takes to write the shared counter back, in ms. Other gateways read
        /// the old value until then.
        #[setting("store", "Time from read to write", Kind::log(1, 500))]
        write_delay: Millis = 5,
        /// Whose requests are counted together. Users who share a key, an address or a network
        /// share its limit.
        #[setting("per", "The limit is per")]
        scope: Scope = Scope::User,
        /// Whether refused requests also count towards the limit. This affects only the window
        /// algorithms, not the bucket algorithms.
        #[setting("count-refused", "Refused requests count")]
        counts_refused: bool = false,
        /// What a user does when a request is refused with HTTP 429 (Too Many Requests). It tries
        /// each request at most ten times.
        #[setting("reaction", "Refused users")]
        reaction: Reaction = Reaction::GiveUp,
    }
    traffic(rate: 3, service_time: 1_000, users: 1)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Limiter,
        Setting::Beside,
        Setting::Window,
        Setting::Undelayed,
        Setting::Gateways,
        Setting::WriteDelay,
        Setting::Scope,
        Setting::CountsRefused,
        Setting::Reaction,
        Setting::Users,
        Setting::HeavyUserShare,
        Setting::RunLength,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Limiter.to(LimiterKind::SlidingLog)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let has_others = self.beside != Beside::None;
        match setting {
            Setting::Rate => self.pattern != Pattern::Manual,
            Setting::Counters => self.gateways > 1,
            Setting::WriteDelay => self.has_race(),
            Setting::BucketSize => has_others || self.is_bucket(),
            Setting::Undelayed => {
                self.limiter == LimiterKind::LeakyQueue
                    || self.beside.limiters().contains(&LimiterKind::LeakyQueue)
            }
            Setting::CountsRefused => {
                has_others || self.rule().is_some_and(|rule| !rule.is_bucket())
            }
            Setting::ServiceTime | Setting::Distribution => {
                self.limiter == LimiterKind::Concurrency || self.beside == Beside::Concurrency
            }
            _ => true,
        }
    }
}

impl Settings {
    /// One counter's part of a limit. Only `Counters::Split` divides the limit among the gateways.
    pub fn share(&self, whole: usize) -> u64 {
        let parts = if self.counters == Counters::Split { self.gateways } else { 1 };
        (whole / parts).max(1) as u64
    }

    /// The rate limiting rule that each counter applies, or `None` for a concurrency limit.
    pub fn rule(&self) -> Option<Rule> {
        let algorithm = match self.limiter {
            LimiterKind::TokenBucket => Algorithm::TokenBucket,
            LimiterKind::LeakyQueue => Algorithm::LeakyQueue,
            LimiterKind::Gcra => Algorithm::Gcra,
            LimiterKind::FixedWindow => Algorithm::FixedWindow,
            LimiterKind::SlidingLog => Algorithm::SlidingLog,
            LimiterKind::SlidingCounter => Algorithm::SlidingCounter,
            LimiterKind::WindowFromFirst => Algorithm::WindowFromFirst,
            LimiterKind::Concurrency => return None,
        };
        Some(Rule {
            algorithm,
            limit: self.share(self.limit),
            window: self.window.micros() * NANOS_PER_MICRO,
            burst: self.share(self.bucket_size),
            counts_refused: self.counts_refused,
        })
    }

    /// How much earlier than its turn a request leaves a leaky bucket.
    pub fn head_start(&self) -> Nanos {
        self.undelayed as Nanos * self.window.micros() * NANOS_PER_MICRO / self.share(self.limit)
    }

    pub fn is_bucket(&self) -> bool {
        self.rule().is_some_and(|rule| rule.is_bucket())
    }

    /// Whether a gateway can read a shared counter while another gateway's write is pending.
    pub fn has_race(&self) -> bool {
        self.counters == Counters::Racy && self.gateways > 1
    }

    /// How many requests an unused counter lets pass at once, or lets wait.
    pub fn capacity(&self) -> usize {
        self.share(if self.is_bucket() { self.bucket_size } else { self.limit }) as usize
    }

    /// How many requests of one client may pass in a stretch as long as the window.
    pub fn allowed_per_window(&self) -> usize {
        if self.is_bucket() { self.limit + self.bucket_size } else { self.limit }
    }

    /// How far back the picture shows what became of the requests.
    pub fn history_length(&self) -> Micros {
        (2 * self.window.micros()).max(10 * SECOND).min(self.run_length.micros())
    }

    pub fn shares_counters(&self) -> bool {
        matches!(self.counters, Counters::Atomic | Counters::Racy)
    }

    /// The index of the counter that a gateway uses for a client.
    pub fn counter_index(&self, client: usize, gateway: usize) -> usize {
        if self.shares_counters() { client } else { client * self.gateways + gateway }
    }

    /// Maps a user to the index of the rate-limited client (user, API key, IP address, network or
    /// site).
    pub fn client_of(&self, user: u16) -> usize {
        let users_per_client = match self.scope {
            Scope::User => 1,
            Scope::ApiKey => 2,
            Scope::Address => 4,
            Scope::Network => 16,
            Scope::Site => return 0,
        };
        usize::from(user) / users_per_client
    }
}

flow::actions! {
    pub enum Action {
        /// All counters are lost, as when their store restarts.
        Forget,
    }
}
