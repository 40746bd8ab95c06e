//! The reference design of each problem: one that meets all goals, sized by rules of thumb. The
//! budget of machines is derived from it, and the report shows it for comparison.
//!
//! Saved reports depend on these numbers, so they must not change.

use super::facts::Facts;
use super::problem::Problem;
use super::trial::clients_line;

/// What one machine is given a second, which leaves room for a fault.
const REQUESTS_PER_SERVER: u64 = 1_100;
const READS_PER_SHARD: u64 = 3_000;
const READS_PER_COPY: u64 = 1_800;
const WRITES_PER_SHARD: u64 = 500;
const MESSAGES_PER_WORKER: u64 = 300;
const CLIPS_PER_WORKER: u64 = 2;
const BYTES_PER_SERVER: u64 = 600_000_000;

/// The text with which the reader starts.
pub fn start(facts: &Facts) -> String {
    format!("design {}\n{}\n", facts.rules.design_version, clients_line(facts))
}

/// The kinds of parts that the design has besides a balancer, a service and a database.
#[derive(Clone, Copy)]
struct Extras {
    has_cdn: bool,
    has_cache: bool,
    has_queue: bool,
}

impl Extras {
    fn of(facts: &Facts) -> Extras {
        let has_cdn = matches!(facts.problem, Problem::Photos | Problem::Video);
        Extras {
            has_cdn,
            has_cache: facts.has_hot_keys() && facts.may_be_stale && !has_cdn,
            has_queue: matches!(
                facts.problem,
                Problem::Feed | Problem::Notifications | Problem::Video
            ),
        }
    }
}

/// The text of the reference design.
pub fn text(facts: &Facts) -> String {
    let problem = facts.problem;
    let extras = Extras::of(facts);
    let Extras { has_cdn, has_cache, has_queue } = extras;

    // A CDN is assumed to answer half of the reads.
    let served =
        facts.peak_writes() + if has_cdn { facts.peak_reads() / 2 } else { facts.peak_reads() };
    // Clips fill the network of a server before its processor, and that of a balancer just as soon.
    let is_video = problem == Problem::Video;
    let per_server =
        if is_video { BYTES_PER_SERVER / facts.item_bytes } else { REQUESTS_PER_SERVER };
    let servers = served.div_ceil(per_server);
    let balancers = if is_video { servers.max(2) } else { 2 };

    let entrance = if has_cdn { "cdn" } else { "balancer" };
    let mut lines = vec![format!("{} -> {entrance}", start(facts).trim_end())];
    if has_cdn {
        lines.push("cdn: cdn -> balancer".into());
    }
    lines.push(format!("balancer: balancer machines={balancers} -> app"));
    lines.push(service_line(problem, extras, servers + 1));
    if has_cache {
        lines.push("cache: cache machines=2".into());
    }
    lines.push(database_line(facts, extras));
    if has_queue {
        lines.push("queue: queue -> workers".into());
        lines.push(workers_line(facts));
    }
    if has_cdn {
        lines.push("files: store".into());
    }
    match problem {
        Problem::Notifications | Problem::Tickets => lines.push("provider: outside".into()),
        Problem::Payments => lines.push("provider: outside idempotent=on".into()),
        _ => {}
    }
    lines.join("\n") + "\n"
}

fn service_line(problem: Problem, extras: Extras, machines: u64) -> String {
    let mut targets = Vec::new();
    if extras.has_cache {
        targets.push("cache");
    }
    targets.push("db");
    if extras.has_queue {
        targets.push("queue");
    }
    if extras.has_cdn {
        targets.push("files");
    }
    if matches!(problem, Problem::Tickets | Problem::Payments) {
        targets.push("provider");
    }
    format!("app: service machines={machines} -> {}", targets.join(", "))
}

fn database_line(facts: &Facts, extras: Extras) -> String {
    let reads = facts.peak_reads();
    let writes = facts.peak_writes();

    // Enough shards for the load, with the reads counted as the writes that would take as long.
    let database_reads = if extras.has_cache || extras.has_cdn { reads / 2 } else { reads };
    let load_in_writes = database_reads * WRITES_PER_SHARD / READS_PER_SHARD + writes;
    let shards_for_load = load_in_writes.div_ceil(WRITES_PER_SHARD).max(1);
    // When the primary of the only shard crashes, about 22% of a run's writes and 4% of its reads
    // fail. More shards divide that.
    let shards_for_crash =
        (22 * writes + 4 * reads).div_ceil((reads + writes) * facts.failed_percent);
    let shards = shards_for_load.max(shards_for_crash);

    // Without a cache, the copies of one shard answer all reads of a hot key.
    let is_hot = matches!(facts.problem, Problem::Feed | Problem::Tickets) && !extras.has_cache;
    let hot_reads = if is_hot { reads / 2 + reads / (2 * shards) } else { 0 };
    let replicas = hot_reads.div_ceil(READS_PER_COPY).max(3) - 1;

    let mut line = format!("db: database replicas={replicas} shards={shards}");
    if !facts.may_be_stale || !facts.may_lose_writes {
        line += " commit=sync";
    }
    if facts.problem == Problem::Tickets && facts.rules.checks_double_booking {
        line += " guard=lock";
    }
    if facts.problem == Problem::Payments {
        line += " idempotent=on";
    }
    line
}

fn workers_line(facts: &Facts) -> String {
    let writes = facts.peak_writes();
    let machines = match facts.problem {
        // This problem's own fault crashes one encoder, so it has a spare.
        Problem::Video => writes.div_ceil(CLIPS_PER_WORKER).max(1) + 1,
        _ => writes.div_ceil(MESSAGES_PER_WORKER).max(1),
    };
    let targets = if facts.problem == Problem::Notifications { "db, provider" } else { "db" };
    format!("workers: workers machines={machines} -> {targets}")
}

pub fn machines(facts: &Facts) -> u64 {
    designer::model::read(&text(facts)).design.machines()
}
