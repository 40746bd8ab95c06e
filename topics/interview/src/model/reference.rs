//! One design that meets all goals, sized by rules of thumb. The budget of machines is derived from
//! it.

use super::facts::Facts;
use super::problem::Problem;
use super::record::Format;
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
    format!("design {}\n{}\n", facts.format.key(), clients_line(facts))
}

pub fn text(facts: &Facts) -> String {
    let reads = facts.peak_reads();
    let writes = facts.peak_writes();
    let problem = facts.problem;
    let has_cdn = matches!(problem, Problem::Photos | Problem::Video);
    let has_cache = facts.has_hot_keys() && facts.may_be_stale && !has_cdn;
    let has_queue = matches!(problem, Problem::Feed | Problem::Notifications | Problem::Video);
    let served = writes + if has_cdn { reads / 2 } else { reads };
    let database_reads = if has_cache || has_cdn { reads / 2 } else { reads };
    let shards = (database_reads * WRITES_PER_SHARD / READS_PER_SHARD + writes)
        .div_ceil(WRITES_PER_SHARD)
        .max(1);
    // When the primary of the only shard crashes, about 22% of a run's writes and 4% of its reads
    // fail.
    let shards =
        shards.max((22 * writes + 4 * reads).div_ceil((reads + writes) * facts.failed_percent));
    // Without a cache, the copies of one shard answer all reads of a hot key.
    let is_hot = matches!(problem, Problem::Feed | Problem::Tickets) && !has_cache;
    let hot_reads = if is_hot { reads / 2 + reads / (2 * shards) } else { 0 };
    let replicas = hot_reads.div_ceil(READS_PER_COPY).max(3) - 1;
    let commit = if facts.may_be_stale && facts.may_lose_writes { "" } else { " commit=sync" };

    let idempotent = if problem == Problem::Payments { " idempotent=on" } else { "" };
    let guard = if problem == Problem::Tickets && facts.format > Format::First {
        " guard=lock"
    } else {
        ""
    };
    let (per_server, workers) = match problem {
        Problem::Video => {
            (BYTES_PER_SERVER / facts.item_bytes, writes.div_ceil(CLIPS_PER_WORKER).max(1) + 1)
        }
        _ => (REQUESTS_PER_SERVER, writes.div_ceil(MESSAGES_PER_WORKER).max(1)),
    };

    let mut lines = vec![format!(
        "{} -> {}",
        start(facts).trim_end(),
        if has_cdn { "cdn" } else { "balancer" }
    )];
    lines.extend(has_cdn.then(|| "cdn: cdn -> balancer".into()));
    // Clips fill the network of a balancer just as that of a server.
    let balancers = if problem == Problem::Video { served.div_ceil(per_server).max(2) } else { 2 };
    lines.push(format!("balancer: balancer machines={balancers} -> app"));
    let targets = [
        (has_cache, "cache"),
        (true, "db"),
        (has_queue, "queue"),
        (has_cdn, "files"),
        (matches!(problem, Problem::Tickets | Problem::Payments), "provider"),
    ];
    let targets =
        targets.into_iter().filter(|it| it.0).map(|it| it.1).collect::<Vec<_>>().join(", ");
    lines.push(format!("app: service machines={} -> {targets}", served.div_ceil(per_server) + 1));
    lines.extend(has_cache.then(|| "cache: cache machines=2".into()));
    lines.push(format!(
        "db: database replicas={replicas} shards={shards}{commit}{guard}{idempotent}"
    ));
    if has_queue {
        let targets = if problem == Problem::Notifications { "db, provider" } else { "db" };
        lines.push("queue: queue -> workers".into());
        lines.push(format!("workers: workers machines={workers} -> {targets}"));
    }
    lines.extend(has_cdn.then(|| "files: store".into()));
    lines.extend(
        matches!(problem, Problem::Notifications | Problem::Tickets | Problem::Payments)
            .then(|| format!("provider: outside{idempotent}")),
    );
    lines.join("\n") + "\n"
}

pub fn machines(facts: &Facts) -> u64 {
    designer::model::read(&text(facts)).design.machines()
}
