//! Six real outages, each reduced to the one mechanism that turned a small fault into a large one.
//!
//! This topic has no simulation code. It writes each incident as the text of a *design*, which the
//! engine of `designer` runs (the format is in `topics/design/FORMAT.md`). A line either declares
//! a *part* of the system, as `name: kind options -> the parts that it calls`, or sets a goal, or
//! schedules a fault:
//!
//! ```text
//! billing: service slots=2 work=20ms -> bank, balances
//! fault at 3s: crash balances
//! ```
//!
//! Every system is healthy until [`TRIGGER`]. The settings add cures, as options of parts or as
//! later faults. All rates, sizes and times are ours, chosen so that the mechanism shows within
//! seconds. `META.simplified` lists how each design departs from its post-mortem.

use crate::settings::{FirstCall, Incident, Promote, Settings};
use sim::{Micros, SECOND};

/// The moment of each incident's first fault.
pub const TRIGGER: Micros = 3 * SECOND;

/// The *studio* is the topic `design`, in which readers edit designs. A link to it records how many
/// corrections its model had had, and this was their number when these designs were written.
const STUDIO_CORRECTIONS: usize = 1;

/// What the readouts and the picture need to know of an incident.
pub struct Script {
    /// The name of the clients whose failed requests measure the outage.
    pub clients: &'static str,
    /// The name of the part whose load, threads and queue are reported.
    pub focus: &'static str,
    /// The label of the first fault on the time axis.
    pub trigger: &'static str,
    /// The label of a later fault that is meant as a cure. It is empty if there is none.
    pub cure: &'static str,
    /// How long the replay lasts.
    pub length: Micros,
}

impl Incident {
    pub fn script(self) -> Script {
        let (clients, focus, trigger, cure, seconds) = match self {
            Incident::Twilio => ("top-ups", "bank", "balances down", "", 10),
            Incident::Ebs => ("users-b", "control", "stuck", "off", 14),
            Incident::DynamoDb => ("storage", "metadata", "spike", "pause", 18),
            Incident::Slack => ("users", "database", "emptied", "throttle", 22),
            Incident::GitHub => ("users", "app", "partition", "", 12),
            Incident::Netflix => ("viewers", "west-app", "balancer down", "", 18),
        };
        Script { clients, focus, trigger, cure, length: seconds * SECOND }
    }
}

/// The text of the design for the chosen incident and cures.
pub fn design(settings: &Settings) -> String {
    let lines = match settings.incident {
        Incident::Twilio => twilio(settings),
        Incident::Ebs => ebs(settings),
        Incident::DynamoDb => dynamodb(settings),
        Incident::Slack => slack(settings),
        Incident::GitHub => github(settings),
        Incident::Netflix => netflix(settings),
    };
    format!("design 2\n{lines}")
}

/// A link that opens a design in the studio.
pub fn studio_link(design: &str) -> String {
    let link = link::Link {
        slug: "design".into(),
        parts: vec![("design".into(), design.into())],
        ..Default::default()
    };
    link::write(&explainer::revision::stamped(link, STUDIO_CORRECTIONS))
}

/// The clients' options for retries, such as `retries=3 backoff=jitter`.
fn retry_options(settings: &Settings) -> String {
    let backoff = if settings.backoff { " backoff=jitter" } else { "" };
    format!("retries={}{backoff}", settings.retries)
}

/// Billing charges a card and then credits a balance. When the balances are down, each retry
/// charges the card again.
fn twilio(settings: &Settings) -> String {
    let retry_options = retry_options(settings);
    let calls = match settings.first {
        FirstCall::Bank => "bank, balances",
        FirstCall::Balances => "balances, bank",
    };
    format!(
        "top-ups: clients rate=10/s writes=100% keys=100 {retry_options} -> billing\n\
         billing: service slots=2 work=20ms -> {calls}\n\
         bank: outside work=10ms\n\
         balances: database idempotent=on\n\
         goal duplicates <= 0\n\
         fault at 3s: crash balances\n"
    )
}

/// Two zones share the threads of one control service. When zone-a is stuck, the calls to it hold
/// every thread, so the users of the healthy zone fail too.
fn ebs(settings: &Settings) -> String {
    let Settings { threads, timeout_ms, bulkhead, .. } = *settings;
    let pool =
        if bulkhead > 0 { format!(" pool={bulkhead} pool-full=fail") } else { String::new() };
    let switch_off = if settings.switches_off { "\nfault at 7s: crash zone-a" } else { "" };
    format!(
        "users-a: clients rate=40/s writes=100% keys=100 -> control\n\
         users-b: clients rate=160/s writes=100% keys=100 -> control\n\
         control: service slots=1 work=1ms queue=300 threads={threads} \
             timeout={timeout_ms}ms{pool} for users-a -> zone-a for users-b -> zone-b\n\
         zone-a: store work=50ms slots=8\n\
         zone-b: store work=50ms slots=32\n\
         goal errors <= 1%\n\
         fault at 3s: slow zone-a x100{switch_off}\n"
    )
}

/// A short spike fills the queue of the metadata service. Requests time out in it, and their
/// retries keep it full after the spike.
fn dynamodb(settings: &Settings) -> String {
    let Settings { metadata_machines, pause_seconds, .. } = *settings;
    let retry_options = retry_options(settings);
    let pause = if pause_seconds > 0 {
        format!("fault at 9s: load x0 for {pause_seconds}s\n")
    } else {
        String::new()
    };
    format!(
        "storage: clients rate=150/s writes=0% keys=100 timeout=500ms {retry_options} -> metadata\n\
         metadata: service machines={metadata_machines} slots=4 work=20ms threads=0 queue=400\n\
         fault at 3s: load x3 for 1s\n{pause}"
    )
}

/// Cache machines lose their keys. The misses overload the database, whose answers then come too
/// late to refill the cache.
///
/// A query that asks every shard waits in all their queues, so one machine models all shards.
fn slack(settings: &Settings) -> String {
    let Settings { web_servers, replicas, admit_percent, .. } = *settings;
    let work = if settings.has_lean_query { "10ms" } else { "40ms" };
    let mut text = format!(
        "users: clients rate=400/s writes=0% keys=600 skew=0 timeout=500ms -> web\n\
         web: service machines={web_servers} slots=4 work=2ms threads=0 timeout=500ms \
             -> cache, database\n\
         cache: cache machines=4 size=200\n\
         database: database replicas={replicas} slots=4 work={work} queue=150\n"
    );

    for machine in 1..=settings.emptied {
        text += &format!("fault at 3s: empty cache machine {machine}\n");
    }
    if admit_percent < 100 {
        // The throttle multiplies the load, by `x0.05` for 5%.
        text += &format!("fault at 7s: load x0.{admit_percent:02} for 10s\n");
    }
    text
}

/// A partition cuts the east off, and the replica in the west takes over without the latest writes.
/// From then on, every write of the app crosses the continent.
fn github(settings: &Settings) -> String {
    let threads = settings.app_threads;
    let commit = if settings.is_synchronous { "sync" } else { "async" };
    let promote = match settings.promote {
        Promote::Anywhere => "anywhere",
        Promote::SameRegion => "same-region",
    };
    format!(
        "users: clients rate=200/s writes=100% keys=100 -> app\n\
         app: service slots=1 work=2ms threads={threads} queue=50 -> database\n\
         database: database replicas=1 replica-region=west commit={commit} promote={promote}\n\
         fault at 3s: cut east for 4s\n"
    )
}

/// The east's load balancer fails. A second region helps only if it has enough servers running.
fn netflix(settings: &Settings) -> String {
    /// The regions share these equally.
    const SERVERS: u32 = 8;
    let machines = SERVERS / settings.regions + settings.spare;
    let region = |name: &str, options: &str| {
        format!(
            "{name}-lb: balancer policy=least-connections region={name} -> {name}-app\n\
             {name}-app: service machines={machines} slots=1 work=20ms threads=0 queue=15 \
                 region={name}{options}\n"
        )
    };

    let east = region("east", "");
    let (balancers, west) = if settings.regions == 1 {
        ("east-lb", String::new())
    } else {
        let autoscaling = if settings.autoscales { " grow-to=10 startup=8s" } else { "" };
        ("east-lb, west-lb", region("west", autoscaling))
    };
    format!(
        "viewers: clients rate=280/s writes=0% keys=100 reroute=2s -> {balancers}\n\
         {east}{west}fault at 3s: crash east-lb\n"
    )
}
