//! Builds links from a part of a design to the explainer of that component, set up like the part.
//! For example, a cache links to `cache?rule=lru&capacity=400`.
//!
//! Those explainers show each request, so their settings have smaller ranges. Where a part does not
//! fit, its link keeps the ratios that matter: of the cache to the keys, of the load to the
//! machines, of the requests to the limit.

use super::choices::{Backoff, Breaking, Commit, OnWrite, ReadFrom, Spread};
use super::design::{Design, Op, Part, Trouble};
use super::kinds::Kind;
use super::options::Key;
use super::topology;
use super::units::WHOLE;
use sim::MS;

/// A link to an explainer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplainerLink {
    pub label: &'static str,
    /// Such as `cache?rule=lru&capacity=400`.
    pub link: String,
    /// Whether a setting had to be changed to fit the explainer's range.
    pub is_scaled: bool,
}

impl ExplainerLink {
    fn new(label: &'static str, slug: &str) -> ExplainerLink {
        ExplainerLink { label, link: slug.into(), is_scaled: false }
    }

    /// Appends `key=word` to the query.
    fn word(mut self, key: &str, word: &str) -> ExplainerLink {
        let separator = if self.link.contains('?') { '&' } else { '?' };
        self.link += &format!("{separator}{key}={word}");
        self
    }

    /// Appends a number, clamped to the range that the explainer accepts.
    fn number(mut self, key: &str, value: u64, least: u64, most: u64) -> ExplainerLink {
        self.is_scaled |= !(least..=most).contains(&value);
        self.word(key, &value.clamp(least, most).to_string())
    }

    fn scaled_if(self, is_scaled: bool) -> ExplainerLink {
        ExplainerLink { is_scaled: self.is_scaled || is_scaled, ..self }
    }

    /// Appends the machines of a part, and a rate that loads them as much as `rate` loads the part.
    fn pool(self, part: &Part, rate: u64, max_machines: u64) -> ExplainerLink {
        let machines = part.machines();
        let slots = part.get(Key::Slots).max(1);
        let work = part.get(Key::Work);
        let fewer_machines = machines.min(max_machines);
        let fewer_slots = slots.min(100);
        let work_ms = work.div_ceil(MS).max(1);
        let same_load =
            rate * work * fewer_machines * fewer_slots / (machines * slots * work_ms * MS);
        let link = self.number("servers", machines, 1, max_machines).number("slots", slots, 1, 100);
        link.number("work", work_ms, 1, 5_000)
            .number("rate", same_load, 1, 10_000)
            .scaled_if(same_load != rate)
    }
}

/// The links to the explainers of a part, the most relevant first. `calls` is how many calls reach
/// the part in a second.
pub fn doors(design: &Design, index: usize, calls: u64) -> Vec<ExplainerLink> {
    let Some(part) = design.parts.get(index) else { return Vec::new() };
    let default_clients =
        Part { name: String::new(), kind: Kind::Clients, options: Vec::new(), line: 0 };
    let clients = busiest_clients(design, index).unwrap_or(&default_clients);
    let behind = |kinds: &[Kind]| first_behind(design, index, kinds);

    let mut links = Vec::new();
    match part.kind {
        Kind::Clients => {
            if let Some(service) = behind(&[Kind::Service]) {
                links.push(retries(part, service, calls));
            }
        }
        Kind::Cdn => links.push(cdn(part, clients, calls)),
        Kind::Balancer => {
            let link = ExplainerLink::new("Load balancing", "load-balancing")
                .word("policy", part.word(Key::Policy));
            links.push(balanced(link, behind(&[Kind::Service]), calls));
        }
        Kind::Limiter => links.push(limiter(part, calls)),
        Kind::Service => {
            let link =
                ExplainerLink::new("Load balancing", "load-balancing").word("policy", "random");
            links.push(balanced(link, Some(part), calls));
            let called = behind(&[Kind::Service, Kind::Database, Kind::Store, Kind::Outside]);
            if let Some(called) = called
                && part.get(Key::Retries) > 0
            {
                links.push(retries(part, called, calls));
            }
        }
        Kind::Cache => {
            links.push(cache(design, index, clients, calls));
            if part.machines() > 1 && part.chosen::<Spread>() == Spread::Ring {
                let ring = ExplainerLink::new("Consistent hashing", "hash-ring");
                links.push(ring.number("servers", part.machines(), 1, 1_000));
            }
        }
        Kind::Database => links = database(design, part),
        Kind::Queue => links.push(queue(behind(&[Kind::Workers]), calls)),
        Kind::Workers => links.push(queue(Some(part), calls)),
        Kind::Store | Kind::Outside => {
            let mut callers = design.wires_to(index).map(|wire| &design.parts[wire.from]);
            if let Some(caller) = callers.find(|caller| caller.get(Key::Timeout) > 0) {
                links.push(retries(caller, part, calls));
            }
        }
    }
    links
}

/// Of the clients whose requests can reach a part, those with the highest rate.
fn busiest_clients(design: &Design, index: usize) -> Option<&Part> {
    design
        .clients()
        .filter(|clients| Op::BOTH.iter().any(|op| topology::sends(design, *clients, *op)))
        .filter(|clients| topology::contains(topology::reach(design, *clients, &|_| true), index))
        .map(|clients| &design.parts[clients])
        .max_by_key(|clients| clients.get(Key::Rate))
}

/// The first part of one of these kinds that the part `index` calls, directly or indirectly.
fn first_behind<'a>(design: &'a Design, index: usize, kinds: &[Kind]) -> Option<&'a Part> {
    topology::members(topology::reach(design, index, &|_| true))
        .filter(|other| *other != index)
        .map(|other| &design.parts[other])
        .find(|other| kinds.contains(&other.kind))
}

/// Adds the machines of the service behind a balancer to a link to load balancing.
fn balanced(link: ExplainerLink, service: Option<&Part>, calls: u64) -> ExplainerLink {
    match service {
        Some(service) => {
            link.pool(service, calls, 24).number("queue", service.get(Key::Queue), 1, 1_000)
        }
        None => link,
    }
}

fn retries(caller: &Part, called: &Part, calls: u64) -> ExplainerLink {
    let backoff = match caller.chosen() {
        Backoff::FullJitter => "full",
        Backoff::None => "none",
        _ => caller.word(Key::Backoff),
    };
    let link = ExplainerLink::new("Timeouts and retries", "retries")
        .number("timeout", caller.get(Key::Timeout) / MS, 1, 10_000)
        .number("retries", caller.get(Key::Retries), 0, 7)
        .word("backoff", backoff)
        .word("base", "100")
        .pool(called, calls, 6);
    if caller.chosen::<Breaking>() == Breaking::On {
        link.word("breaker", "opossum").word("volume", "10")
    } else {
        link
    }
}

fn limiter(part: &Part, calls: u64) -> ExplainerLink {
    let divisor = part.get(Key::Limit).div_ceil(1_000).max(calls.div_ceil(10_000));
    ExplainerLink::new("Rate limiting", "rate-limiting")
        .word("algorithm", part.word(Key::Algorithm))
        .word("window", "1")
        .number("limit", part.get(Key::Limit) / divisor, 1, 1_000)
        .number("burst", part.get(Key::Burst) / divisor, 1, 1_000)
        .number("rate", calls / divisor, 1, 10_000)
        .word("work", "1")
        .scaled_if(divisor > 1)
}

fn cache(design: &Design, index: usize, clients: &Part, calls: u64) -> ExplainerLink {
    let part = &design.parts[index];
    let divisor = clients.get(Key::Keys).div_ceil(4_000);
    let nodes = part.machines().min(4);
    let is_aside = topology::is_aside(design, index);
    let write = match part.chosen() {
        OnWrite::Keep => "around",
        OnWrite::Set if !is_aside => "through",
        _ => part.word(Key::OnWrite),
    };
    ExplainerLink::new("Caching", "cache")
        .word("read", if is_aside { "aside" } else { "through" })
        .word("write", write)
        .word("rule", part.word(Key::Policy))
        .number("nodes", part.machines(), 1, 4)
        .number("capacity", part.get(Key::Size) * part.machines() / nodes / divisor, 1, 4_000)
        .number("keys", clients.get(Key::Keys) / divisor, 1, 4_000)
        .number("skew", clients.get(Key::Skew) * 100 / WHOLE, 0, 300)
        .number("writes", clients.get(Key::Writes) * 100 / WHOLE, 0, 100)
        .number("rate", calls / divisor, 1, 5_000)
        .number("ttl", part.get(Key::Ttl).div_ceil(MS), 0, 10_000)
        .word("db", "4")
        .word("slots", "32")
        .word("warm", "20000")
        .word("span", "10000")
        .scaled_if(divisor > 1)
}

fn cdn(part: &Part, clients: &Part, calls: u64) -> ExplainerLink {
    /// Each edge of that explainer gets the requests that the design's one cache gets.
    const EDGES: u64 = 4;
    const YEAR: u64 = 31_536_000;
    let divisor = clients.get(Key::Keys).div_ceil(500);
    let ttl = part.get(Key::Ttl).div_ceil(1_000 * MS);
    ExplainerLink::new("CDN", "cdn")
        .number("max-age", if ttl == 0 { YEAR } else { ttl }, 0, YEAR)
        .number("files", clients.get(Key::Keys) / divisor, 1, 500)
        .number("capacity", part.get(Key::Size) / divisor, 1, 500)
        .number("skew", clients.get(Key::Skew) * 100 / WHOLE, 0, 200)
        .number("rate", EDGES * calls / divisor, 1, 200)
        .scaled_if(divisor > 1)
}

fn database(design: &Design, part: &Part) -> Vec<ExplainerLink> {
    let replicas = part.get(Key::Replicas);
    let replication = ExplainerLink::new("Replication", "replication")
        .number("servers", replicas + 1, 2, 5)
        .word(
            "commit",
            if part.chosen::<Commit>().waits_for_followers() { "remote-apply" } else { "local" },
        )
        .number("confirm", replicas, 1, 4)
        .word(
            "reads",
            if part.chosen::<ReadFrom>() == ReadFrom::Primary { "leader" } else { "followers" },
        )
        // A synchronous write waits for a message to the followers and one back.
        .number("delay", part.get(Key::Lag) / 2 / MS, 1, 500);
    let shards = part.get(Key::Shards);
    let mut sharding = ExplainerLink::new("Sharding", "sharding")
        .word("by", part.word(Key::Split))
        .number("shards", shards, 1, 12)
        .number("machines", shards, 1, 6);
    let hot_share = design.faults.iter().find_map(|fault| match fault.trouble {
        Trouble::Hot(share) => Some(share),
        _ => None,
    });
    if let Some(share) = hot_share {
        sharding = sharding.number("celebrity", share * 100 / WHOLE, 0, 80);
    }

    let mut links =
        if shards > 1 { vec![sharding, replication] } else { vec![replication, sharding] };
    if part.get(Key::Hold) > 0 {
        links.push(ExplainerLink::new("Transactions and isolation", "isolation"));
    }
    links
}

/// A worker of that explainer has one slot, so each slot of the design becomes a worker.
fn queue(workers: Option<&Part>, calls: u64) -> ExplainerLink {
    let link = ExplainerLink::new("Message queues", "queues");
    let Some(workers) = workers else { return link };
    let slots = workers.machines() * workers.get(Key::Slots);
    link.number("workers", slots, 1, 8)
        .number("work", workers.get(Key::Work) / MS, 1, 5_000)
        .number("rate", calls * slots.min(8) / slots.max(1), 1, 10_000)
}
