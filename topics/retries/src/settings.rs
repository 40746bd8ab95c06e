//! The settings and actions of the retries explainer.

use crate::model::backoff::Backoff;
use crate::model::breaker::{Config, Library, Trip};
use explainer::settings::Choice;
use explainer::{Assignment, Kind, Millis, Percent, Seconds, SettingRules};

pub const MOST_LAYERS: usize = 3;
/// The highest queue limit, which stands for no load shedding.
const MAX_QUEUE_LENGTH: usize = 10_000;

explainer::choice! {
    pub enum BackoffKind {
        None = ("none", "No backoff"),
        Fixed = ("fixed", "Fixed backoff"),
        Exponential = ("exponential", "Exponential backoff"),
        FullJitter = ("full", "Full jitter"),
        EqualJitter = ("equal", "Equal jitter"),
        Decorrelated = ("decorrelated", "Decorrelated jitter"),
    }
}

explainer::choice! {
    pub enum BreakerKind {
        None = ("none", "None"),
        Opossum = ("opossum", "opossum"),
        Cockatiel = ("cockatiel", "cockatiel"),
        Pybreaker = ("pybreaker", "pybreaker"),
    }
}

explainer::choice! {
    /// The variants of the system in the other lanes.
    pub enum Beside {
        None = ("none", "No other lane"),
        WithoutDefences = ("bare", "The same without defences"),
        OtherBreakers = ("breakers", "The other breakers"),
    }
}

explainer::choice! {
    pub enum Resend {
        AllItems = ("all", "All items"),
        FailedItems = ("failed", "Only the failed items"),
    }
}

explainer::choice! {
    pub enum Routing {
        Any = ("any", "Each running server in turn"),
        Shard = ("shard", "The server of their user"),
    }
}

flow::settings! {
    pub struct Settings {
        /// How long a client waits for a response, in ms; 0 means no timeout. The server keeps
        /// working on the request after the client gives up.
        #[setting("timeout", "Timeout", Kind::linear(0, 10_000))]
        timeout: Millis = 1_000,
        /// How many times a caller retries after its first attempt has failed.
        #[setting("retries", "Retries", Kind::linear(0, 7))]
        retries: usize = 3,
        /// Exponential backoff doubles the wait after each retry, up to 10 s. Jitter picks a random
        /// wait: 0–100% of the exponential wait (full), 50–100% (equal), or up to three times the
        /// previous wait (decorrelated).
        #[setting("backoff", "Wait before a retry")]
        backoff: BackoffKind = BackoffKind::None,
        /// The wait before the first retry, in ms, before any jitter.
        #[setting("base", "First wait", Kind::log(10, 5_000))]
        first_wait: Millis = 500,
        /// Limits retries to this percentage of new requests. Up to five unused retries are saved
        /// for later. 0 means no limit.
        #[setting("budget", "Retry budget", Kind::linear(0, 100))]
        retry_budget: Percent = 0,
        /// A circuit breaker refuses calls for a while after failures. By default, opossum opens if
        /// over half of the calls in 10 s fail, and pybreaker after five failures in a row.
        /// cockatiel has no default; here it follows the same rule as pybreaker.
        #[setting("breaker", "Circuit breaker")]
        breaker: BreakerKind = BreakerKind::None,
        /// How many seconds an open circuit breaker refuses calls. It then becomes half-open and
        /// lets one trial call through. The default of opossum is 30 s, and that of pybreaker 60 s.
        #[setting("reset", "The breaker stays open for", Kind::linear(1, 30))]
        breaker_open_time: Seconds = 3,
        /// How many calls opossum must have seen in the last 10 s before it may open
        /// (volumeThreshold). With its default of 0, a single failed call after a quiet time opens
        /// it.
        #[setting("volume", "Calls before opossum may open", Kind::linear(0, 100))]
        volume_threshold: u32 = 0,
        /// A server immediately refuses new requests while its queue holds this many.
        #[setting("shed", "Queue limit (load shedding)", Kind::log(1, MAX_QUEUE_LENGTH as i64))]
        queue_limit: usize = MAX_QUEUE_LENGTH,
        /// Each request carries its client’s deadline. The server skips a request if the time left
        /// is less than the usual processing time.
        #[setting("deadlines", "Deadlines travel with requests")]
        propagates_deadlines: bool = false,
        /// Runs variants of the system on the same requests, each in its own row (lane). Captions,
        /// figures and checks describe the top lane.
        #[setting("beside", "Variants to compare with")]
        beside: Beside = Beside::None,
        /// If a request has no response after this many ms, the client sends a copy to the next
        /// server and uses the first response. 0 turns hedging off.
        #[setting("hedge", "Hedge after", Kind::linear(0, 5_000))]
        hedge_after: Millis = 0,
        /// Each item in a request has a unique key that the servers remember, so a retry never
        /// applies the same item twice.
        #[setting("keys", "Idempotency keys")]
        idempotency_keys: bool = false,
        /// Each request is a batch of this many items, such as payments. The request fails if any
        /// item fails.
        #[setting("batch", "Items per request", Kind::linear(1, 10))]
        batch_size: usize = 1,
        /// The chance that each item in a request fails in one attempt, even though the server is
        /// healthy.
        #[setting("errors", "Items that fail", Kind::linear(0, 90))]
        item_failure_rate: Percent = 0,
        /// Whether a retry resends the whole batch, or only the items that have not succeeded yet.
        #[setting("resend", "A retried batch contains")]
        resend: Resend = Resend::AllItems,
        /// With 1, only clients retry. Each extra layer adds a service between clients and servers
        /// that also retries failed calls.
        #[setting("layers", "Layers that retry", Kind::linear(1, MOST_LAYERS as i64))]
        layers: usize = 1,
        /// How many servers share the work.
        #[setting("servers", "Servers", Kind::linear(1, 6))]
        servers: usize = 1,
        /// How many requests a server works on at the same time.
        #[setting("slots", "Slots per server", Kind::log(1, 100))]
        slots: usize = 4,
        /// Whether any server can take a request, or each user’s data is on one of them (sharding).
        #[setting("routing", "Requests go to")]
        routing: Routing = Routing::Any,
        /// A server runs out of memory and crashes when its queue reaches this many requests. 0
        /// means unlimited memory.
        #[setting("memory", "Queue that kills a server", Kind::linear(0, 200))]
        fatal_queue_length: usize = 0,
    }
    traffic(rate: 14, service_time: 200, users: 20)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::VolumeThreshold,
        Setting::HedgeAfter,
        Setting::IdempotencyKeys,
        Setting::BatchSize,
        Setting::ItemFailureRate,
        Setting::Resend,
        Setting::Layers,
        Setting::Servers,
        Setting::Slots,
        Setting::Routing,
        Setting::FatalQueueLength,
        Setting::Pattern,
        Setting::ServiceTime,
        Setting::Distribution,
        Setting::Users,
        Setting::HeavyUserShare,
        Setting::RunLength,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::RetryBudget.to(10)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::FirstWait => self.backoff != BackoffKind::None,
            Setting::BreakerOpenTime => {
                self.breaker != BreakerKind::None || self.beside == Beside::OtherBreakers
            }
            Setting::VolumeThreshold => {
                self.breaker == BreakerKind::Opossum || self.beside == Beside::OtherBreakers
            }
            Setting::Resend => self.batch_size > 1,
            Setting::Routing => self.servers > 1,
            _ => true,
        }
    }
}

impl Settings {
    pub fn backoff(&self) -> Backoff {
        match self.backoff {
            BackoffKind::None => Backoff::None,
            BackoffKind::Fixed => Backoff::Fixed,
            BackoffKind::Exponential => Backoff::Exponential,
            BackoffKind::FullJitter => Backoff::FullJitter,
            BackoffKind::EqualJitter => Backoff::EqualJitter,
            BackoffKind::Decorrelated => Backoff::Decorrelated,
        }
    }

    pub fn breaker(&self) -> Option<Config> {
        let (library, trip) = match self.breaker {
            BreakerKind::None => return None,
            BreakerKind::Opossum => (
                Library::Opossum,
                Trip::Rate {
                    percent: 50,
                    volume: self.volume_threshold,
                    buckets: 10,
                    bucket_ms: 1_000,
                },
            ),
            BreakerKind::Cockatiel => (Library::Cockatiel, Trip::InARow(5)),
            BreakerKind::Pybreaker => (Library::Pybreaker, Trip::InARow(5)),
        };
        let open_ms = self.breaker_open_time.0 * 1_000;
        Some(Config { library, trip, open_ms: (open_ms, open_ms), successes_to_close: 1 })
    }

    /// How many requests one server can serve in a second, on average.
    pub fn server_capacity(&self) -> f64 {
        self.slots as f64 * 1e3 / self.service_time.0 as f64
    }

    /// How many requests all servers can serve in a second, on average.
    pub fn capacity(&self) -> f64 {
        self.servers as f64 * self.server_capacity()
    }

    pub fn sheds_load(&self) -> bool {
        self.queue_limit < MAX_QUEUE_LENGTH
    }

    pub fn without_defences(&self) -> Settings {
        Settings {
            backoff: BackoffKind::None,
            retry_budget: Percent(0),
            breaker: BreakerKind::None,
            queue_limit: MAX_QUEUE_LENGTH,
            propagates_deadlines: false,
            hedge_after: Millis(0),
            idempotency_keys: false,
            ..self.clone()
        }
    }

    /// A label that lists the enabled overload defences, such as “Retry budget + Deadlines”.
    pub fn defences(&self) -> String {
        let breaker = if self.beside == Beside::OtherBreakers {
            self.breaker.label()
        } else {
            "Circuit breaker"
        };
        let backoff =
            if self.beside == Beside::WithoutDefences { "Backoff" } else { self.backoff.label() };
        let all = [
            (self.breaker != BreakerKind::None, breaker),
            (self.backoff != BackoffKind::None, backoff),
            (!self.retry_budget.is_zero(), "Retry budget"),
            (self.sheds_load(), "Load shedding"),
            (self.propagates_deadlines, "Deadlines"),
            (!self.hedge_after.is_zero(), "Hedging"),
            (self.idempotency_keys, "Idempotency keys"),
        ];
        let names: Vec<&str> =
            all.into_iter().filter_map(|(is_on, name)| is_on.then_some(name)).collect();
        if names.is_empty() { "No defence".into() } else { names.join(" + ") }
    }
}

flow::actions! {
    pub enum Action {
        /// Pauses all servers for this many ms.
        Stall(u32),
        /// Opens the circuit breaker by hand.
        Trip,
    }
}
