//! The settings and actions of the load balancing explainer.

use explainer::{Assignment, Kind, Millis, RealDefaults, Seconds, SettingRules};

pub const MOST_SERVERS: usize = 24;

/// Defines `Policy`, and `Beside` with “none” and then the same options.
macro_rules! policies {
    ($($variant:ident = ($word:literal, $label:literal),)+) => {
        explainer::choice! {
            pub enum Policy { $($variant = ($word, $label),)+ }
        }

        explainer::choice! {
            /// The policy of the second lane.
            pub enum Beside {
                None = ("none", "No other policy"),
                $($variant = ($word, $label),)+
            }
        }

        impl Beside {
            pub fn policy(self) -> Option<Policy> {
                match self {
                    Beside::None => None,
                    $(Beside::$variant => Some(Policy::$variant),)+
                }
            }
        }
    };
}

policies! {
    RoundRobin = ("round-robin", "Round robin"),
    LeastConnections = ("least-connections", "Least connections"),
    LeastTime = ("least-time", "Least response time"),
    LeastBandwidth = ("least-bandwidth", "Least bandwidth"),
    Random = ("random", "Random"),
    BestOfTwo = ("two", "Two random choices"),
    IpHash = ("ip-hash", "IP hash"),
    UserHash = ("hash", "Hash of the user"),
    ConsistentHash = ("consistent", "Consistent hash"),
    HaproxyRoundRobin = ("haproxy-roundrobin", "HAProxy roundrobin"),
    HaproxyStaticRr = ("haproxy-static-rr", "HAProxy static-rr"),
    HaproxyLeastConn = ("haproxy-leastconn", "HAProxy leastconn"),
    HaproxyFirst = ("haproxy-first", "HAProxy first"),
    HaproxySource = ("haproxy-source", "HAProxy source"),
    HaproxyConsistent = ("haproxy-consistent", "HAProxy source, consistent"),
    HaproxyRandom = ("haproxy-random", "HAProxy random"),
}

explainer::choice! {
    pub enum HealthChecks {
        None = ("none", "None"),
        Passive = ("passive", "Out after a failed connection"),
        PassiveErrors = ("passive-errors", "Out after any error"),
        Connect = ("connect", "Probes that only connect"),
        Probes = ("probes", "Probes that are requests"),
        FailOpen = ("fail-open", "Probes, ignored if most fail"),
    }
}

explainer::choice! {
    pub enum Sessions {
        Shared = ("shared", "In a shared store"),
        Local = ("local", "On each server"),
        Sticky = ("sticky", "On each server, sticky"),
    }
}

explainer::choice! {
    pub enum Layer {
        Seven = ("7", "Layer 7: requests"),
        Four = ("4", "Layer 4: connections"),
    }
}

explainer::choice! {
    pub enum Connections {
        PerRequest = ("short", "One per request"),
        KeptOpen = ("long", "One per user, kept open"),
    }
}

flow::settings! {
    pub struct Settings {
        /// How the balancer chooses a server. Round robin, least connections and the hash policies
        /// work exactly as in nginx.
        #[setting("policy", "Policy")]
        policy: Policy = Policy::RoundRobin,
        /// A second policy to compare with. It gets the same requests and is drawn below the main
        /// policy. Captions, figures and checks describe the main policy.
        #[setting("beside", "Second lane")]
        beside: Beside = Beside::None,
        /// How many servers there are at the start.
        #[setting("servers", "Servers", Kind::linear(1, MOST_SERVERS as i64))]
        servers: usize = 4,
        /// How the balancer detects failing servers. nginx takes a server out for 10 s after a
        /// failed connection; an error response counts only if proxy_next_upstream lists its
        /// status. A probe is a test request that queues like any other and times out after a
        /// second. HAProxy’s probes only connect, unless it has option httpchk.
        #[setting("health", "Health checks")]
        health_checks: HealthChecks = HealthChecks::None,
        /// Where a user’s login is stored. With sticky sessions, the balancer sends each user back
        /// to the same server.
        #[setting("sessions", "Sessions are kept")]
        sessions: Sessions = Sessions::Shared,
        /// How many requests a server works on at the same time.
        #[setting("slots", "Slots per server", Kind::log(1, 100))]
        slots: usize = 1,
        /// How many requests can wait at a server. Further ones are refused.
        #[setting("queue", "Queue limit per server", Kind::log(1, 1_000))]
        queue_limit: usize = 50,
        /// Server A’s capacity compared with the others: with 3, it handles three times as many
        /// requests at once. Weighted policies favour A by the same factor.
        #[setting("weight", "Weight of server A", Kind::linear(1, 10))]
        first_weight: usize = 1,
        /// A layer 7 balancer terminates TLS and routes each request separately. A layer 4 balancer
        /// sees only addresses, and chooses a server once per connection.
        #[setting("layer", "The balancer works at")]
        layer: Layer = Layer::Seven,
        /// Whether clients open a new connection for each request, or keep one open, as gRPC and
        /// WebSocket clients do.
        #[setting("connections", "Connections")]
        connections: Connections = Connections::PerRequest,
        /// The time that a server spends on the TLS handshake of each new connection. Applies only
        /// at layer 4, because a layer 7 balancer handles TLS itself.
        #[setting("tls", "Cost of a TLS handshake", Kind::linear(0, 200))]
        tls_handshake: Millis = 0,
        /// Reserves server A for requests to /reports. These are the heavy requests, which take
        /// more than three times as long as the average.
        #[setting("paths", "Route by path")]
        route_by_path: bool = false,
        /// How long a new or recovered server takes to ramp up from a tenth of its weight to its
        /// full weight, which sets its share of the requests. 0 turns slow start off.
        #[setting("slow-start", "Slow start", Kind::linear(0, 30))]
        slow_start: Seconds = 0,
        /// How many load balancers the users are divided among. Each balancer counts only its own
        /// connections, unless servers report their load.
        #[setting("balancers", "Balancers", Kind::linear(1, 4))]
        balancers: usize = 1,
        /// How often servers report their load. Balancers rely on the latest report until the next
        /// arrives. With 0, each balancer counts its own open connections instead.
        #[setting("reports", "Time between load reports", Kind::linear(0, 10))]
        report_interval: Seconds = 0,
        /// Whether a standby machine takes over a crashed balancer’s address, after three seconds
        /// without a heartbeat.
        #[setting("standby", "Standby balancer")]
        has_standby: bool = true,
        /// How many database connections each server opens. The database accepts 100 in total,
        /// PostgreSQL’s default. A server that gets no connection fails its requests.
        #[setting("pool", "Database connections per server", Kind::linear(0, 50))]
        database_connections: usize = 0,
        /// How often the balancer probes each server. HAProxy’s default is 2 s.
        #[setting("interval", "Time between probes", Kind::linear(1, 60))]
        probe_interval: Seconds = 1,
        /// How many probes in a row must fail before a server is taken out. HAProxy’s default is 3.
        #[setting("fall", "Failed probes that remove a server", Kind::linear(1, 10))]
        fall: usize = 2,
        /// How many probes in a row must succeed before a server gets requests again.
        #[setting("rise", "Good probes that bring it back", Kind::linear(1, 10))]
        rise: usize = 2,
        /// How long a request waits in HAProxy for a server with a free connection before it is
        /// refused (timeout queue). Servers have a limit with the policy first, or from a
        /// configuration that you paste.
        #[setting("wait", "Longest wait in HAProxy", Kind::linear(1, 60))]
        queue_timeout: Seconds = 5,
        /// Whether HAProxy spreads requests over all backup servers when the others are out (option
        /// allbackups), or uses only the first. Backup servers come from a configuration that you
        /// paste.
        #[setting("all-backups", "HAProxy uses all backups")]
        uses_all_backups: bool = false,
    }
    traffic(rate: 8, service_time: 400, users: 20)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Slots,
        Setting::QueueLimit,
        Setting::FirstWeight,
        Setting::Layer,
        Setting::Connections,
        Setting::TlsHandshake,
        Setting::RouteByPath,
        Setting::SlowStart,
        Setting::Balancers,
        Setting::ReportInterval,
        Setting::HasStandby,
        Setting::DatabaseConnections,
        Setting::ProbeInterval,
        Setting::Fall,
        Setting::Rise,
        Setting::QueueTimeout,
        Setting::UsesAllBackups,
        Setting::Users,
        Setting::HeavyUserShare,
        Setting::RunLength,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Policy.to(Policy::BestOfTwo)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Connections | Setting::TlsHandshake => self.is_layer_4(),
            Setting::RouteByPath => !self.is_layer_4(),
            Setting::ProbeInterval | Setting::Fall | Setting::Rise => self.sends_probes(),
            Setting::QueueTimeout | Setting::UsesAllBackups => {
                [Some(self.policy), self.beside.policy()]
                    .into_iter()
                    .flatten()
                    .any(|policy| policy.haproxy_method().is_some())
            }
            _ => true,
        }
    }

    fn real_defaults(&self) -> RealDefaults {
        // These are HAProxy’s.
        RealDefaults::new("", vec![Setting::ProbeInterval.to(2), Setting::Fall.to(3)])
    }
}

impl Settings {
    pub fn is_layer_4(&self) -> bool {
        self.layer == Layer::Four
    }

    /// Whether a user's session is only on the server that created it.
    pub fn has_local_sessions(&self) -> bool {
        matches!(self.sessions, Sessions::Local | Sessions::Sticky)
    }

    /// Whether a user stays with one server because the connection stays open.
    pub fn keeps_connections(&self) -> bool {
        self.is_layer_4() && self.connections == Connections::KeptOpen
    }

    pub fn sends_probes(&self) -> bool {
        matches!(
            self.health_checks,
            HealthChecks::Connect | HealthChecks::Probes | HealthChecks::FailOpen
        )
    }
}

flow::actions! {
    pub enum Action {
        Add,
        /// The servers are restarted one by one, each after it has finished its requests.
        Deploy,
        CrashBalancer,
    }
}
