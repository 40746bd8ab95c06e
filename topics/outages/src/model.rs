//! Each incident as the text of a design, in the format of `topics/design/FORMAT.md`.

use crate::settings::{FirstCall, Incident, Promote, Settings};
use sim::{Micros, SECOND};

/// The moment of each incident's first fault.
pub const TRIGGER: Micros = 3 * SECOND;

/// How many corrections the studio's model had when these designs were written for it.
const STUDIO_CORRECTIONS: usize = 1;

/// What the readouts and the picture need to know of an incident.
pub struct Script {
    /// The names of the clients whose fate counts, and of the part that the close-up shows.
    pub clients: &'static str,
    pub focus: &'static str,
    /// The words for the first fault, and for a later one that is a cure.
    pub trigger: &'static str,
    pub cure: &'static str,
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

pub fn studio_link(design: &str) -> String {
    let link = link::Link {
        slug: "design".into(),
        parts: vec![("design".into(), design.into())],
        ..Default::default()
    };
    link::write(&explainer::revision::stamped(link, STUDIO_CORRECTIONS))
}

fn retrying(settings: &Settings) -> String {
    format!("retries={}{}", settings.retries, if settings.backoff { " backoff=jitter" } else { "" })
}

fn twilio(settings: &Settings) -> String {
    let retrying = retrying(settings);
    let calls = match settings.first {
        FirstCall::Bank => "bank, balances",
        FirstCall::Balances => "balances, bank",
    };
    format!(
        "top-ups: clients rate=10/s writes=100% keys=100 {retrying} -> billing\n\
         billing: service slots=2 work=20ms -> {calls}\n\
         bank: outside work=10ms\n\
         balances: database idempotent=on\n\
         goal duplicates <= 0\n\
         fault at 3s: crash balances\n"
    )
}

fn ebs(settings: &Settings) -> String {
    let Settings { threads, timeout_ms, bulkhead, .. } = *settings;
    let pool =
        if bulkhead > 0 { format!(" pool={bulkhead} pool-full=fail") } else { String::new() };

    let ending = if settings.switches_off { "\nfault at 7s: crash zone-a" } else { "" };
    format!(
        "users-a: clients rate=40/s writes=100% keys=100 -> control\n\
         users-b: clients rate=160/s writes=100% keys=100 -> control\n\
         control: service slots=1 work=1ms queue=300 threads={threads} timeout={timeout_ms}ms{pool} \
         for users-a -> zone-a for users-b -> zone-b\n\
         zone-a: store work=50ms slots=8\n\
         zone-b: store work=50ms slots=32\n\
         goal errors <= 1%\n\
         fault at 3s: slow zone-a x100{ending}\n"
    )
}

fn dynamodb(settings: &Settings) -> String {
    let Settings { metadata_machines, pause_seconds, .. } = *settings;
    let retrying = retrying(settings);
    let pause = if pause_seconds > 0 {
        format!("fault at 9s: load x0 for {pause_seconds}s\n")
    } else {
        String::new()
    };
    format!(
        "storage: clients rate=150/s writes=0% keys=100 timeout=500ms {retrying} -> metadata\n\
         metadata: service machines={metadata_machines} slots=4 work=20ms threads=0 queue=400\n\
         fault at 3s: load x3 for 1s\n{pause}"
    )
}

/// A query that asks every shard waits in all their queues, so one machine stands for all shards.
fn slack(settings: &Settings) -> String {
    let Settings { web_servers, replicas, admit_percent, .. } = *settings;
    let work = if settings.has_lean_query { "10ms" } else { "40ms" };
    let mut text = format!(
        "users: clients rate=400/s writes=0% keys=600 skew=0 timeout=500ms -> web\n\
         web: service machines={web_servers} slots=4 work=2ms threads=0 timeout=500ms -> cache, database\n\
         cache: cache machines=4 size=200\n\
         database: database replicas={replicas} slots=4 work={work} queue=150\n"
    );
    text.extend(
        (1..=settings.emptied)
            .map(|machine| format!("fault at 3s: empty cache machine {machine}\n")),
    );
    text.extend(
        (admit_percent < 100).then(|| format!("fault at 7s: load x0.{admit_percent:02} for 10s\n")),
    );
    text
}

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

fn netflix(settings: &Settings) -> String {
    const SERVERS: u32 = 8;
    let machines = SERVERS / settings.regions + settings.spare;
    let region = |name: &str, options: &str| {
        format!(
            "{name}-lb: balancer policy=least-connections region={name} -> {name}-app\n\
             {name}-app: service machines={machines} slots=1 work=20ms threads=0 queue=15 region={name}{options}\n"
        )
    };
    let east = region("east", "");
    let (entrances, west) = match settings.regions {
        1 => ("east-lb", String::new()),
        _ => (
            "east-lb, west-lb",
            region("west", if settings.autoscales { " grow-to=10 startup=8s" } else { "" }),
        ),
    };
    format!(
        "viewers: clients rate=280/s writes=0% keys=100 reroute=2s -> {entrances}\n\
         {east}{west}fault at 3s: crash east-lb\n"
    )
}
