//! Links to the explainers of a design's parts.
//!
//! Those explainers show each request, so their ranges are smaller. Where a part does not fit, its
//! door keeps the ratios that matter: of the cache to the keys, of the load to the machines, of the
//! requests to the limit.

use super::choices::{Backoff, Breaking, Commit, OnWrite, ReadFrom, Spread};
use super::design::{Design, Op, Part, Trouble};
use super::kinds::Kind;
use super::options::Key;
use super::sense;
use super::units::WHOLE;
use sim::MS;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Door {
    pub label: &'static str,
    /// Such as `cache?rule=lru&capacity=400`.
    pub link: String,
    /// Whether a setting had to be changed to fit the explainer's range.
    pub is_scaled: bool,
}

impl Door {
    fn new(label: &'static str, slug: &str) -> Door {
        Door { label, link: slug.into(), is_scaled: false }
    }

    fn word(mut self, key: &str, word: &str) -> Door {
        self.link += &format!("{}{key}={word}", if self.link.contains('?') { '&' } else { '?' });
        self
    }

    fn number(mut self, key: &str, value: u64, least: u64, most: u64) -> Door {
        self.is_scaled |= !(least..=most).contains(&value);
        self.word(key, &value.clamp(least, most).to_string())
    }

    fn scaled_if(self, is_scaled: bool) -> Door {
        Door { is_scaled: self.is_scaled || is_scaled, ..self }
    }

    /// The machines of a part, at the load that `rate` puts on them.
    fn pool(self, part: &Part, rate: u64, most_machines: u64) -> Door {
        let machines = part.machines();
        let slots = part.get(Key::Slots).max(1);
        let work = part.get(Key::Work);
        let fewer_machines = machines.min(most_machines);
        let fewer_slots = slots.min(100);
        let work_ms = work.div_ceil(MS).max(1);
        let same_load =
            rate * work * fewer_machines * fewer_slots / (machines * slots * work_ms * MS);
        let door =
            self.number("servers", machines, 1, most_machines).number("slots", slots, 1, 100);
        door.number("work", work_ms, 1, 5_000)
            .number("rate", same_load, 1, 10_000)
            .scaled_if(same_load != rate)
    }
}

/// The explainers of a part, its own first. `calls` is how many calls reach the part in a second.
pub fn doors(design: &Design, index: usize, calls: u64) -> Vec<Door> {
    let Some(part) = design.parts.get(index) else { return Vec::new() };
    let all_clients = (0..design.parts.len())
        .filter(|it| Op::BOTH.iter().any(|op| sense::sends(design, *it, *op)));
    let own_clients =
        all_clients.filter(|it| sense::reach(design, *it, &|_| true) >> index & 1 == 1);
    let no_clients = Part {
        name: String::new(),
        kind: Kind::Clients,
        options: Vec::new(),
        line: 0,
        format: design.format(),
    };
    let clients = own_clients
        .map(|it| &design.parts[it])
        .max_by_key(|it| it.get(Key::Rate))
        .unwrap_or(&no_clients);
    let behind = |kinds: &[Kind]| {
        let reached = sense::members(sense::reach(design, index, &|_| true) & !(1 << index));
        reached.map(|it| &design.parts[it]).find(|it| kinds.contains(&it.kind))
    };
    match part.kind {
        Kind::Clients => behind(&[Kind::Service])
            .map(|called| retries(part, called, calls))
            .into_iter()
            .collect(),
        Kind::Cdn => vec![cdn(part, clients, calls)],
        Kind::Balancer => {
            let door = Door::new("Load balancing", "load-balancing")
                .word("policy", part.word(Key::Policy));
            vec![balanced(door, behind(&[Kind::Service]), calls)]
        }
        Kind::Limiter => vec![limiter(part, calls)],
        Kind::Service => {
            let called = behind(&[Kind::Service, Kind::Database, Kind::Store, Kind::Outside]);
            let door = Door::new("Load balancing", "load-balancing").word("policy", "random");
            let retries = called
                .filter(|_| part.get(Key::Retries) > 0)
                .map(|called| retries(part, called, calls));
            [balanced(door, Some(part), calls)].into_iter().chain(retries).collect()
        }
        Kind::Cache => {
            let ring = Door::new("Consistent hashing", "hash-ring").number(
                "servers",
                part.machines(),
                1,
                1_000,
            );
            [cache(design, index, clients, calls)]
                .into_iter()
                .chain(
                    (part.machines() > 1 && part.chosen::<Spread>() == Spread::Ring)
                        .then_some(ring),
                )
                .collect()
        }
        Kind::Database => database(design, part),
        Kind::Queue => vec![queue(behind(&[Kind::Workers]), calls)],
        Kind::Workers => vec![queue(Some(part), calls)],
        Kind::Store | Kind::Outside => {
            let callers = design
                .wires
                .iter()
                .filter(|wire| wire.to == index)
                .map(|wire| &design.parts[wire.from]);
            callers
                .filter(|it| it.get(Key::Timeout) > 0)
                .take(1)
                .map(|caller| retries(caller, part, calls))
                .collect()
        }
    }
}

fn balanced(door: Door, service: Option<&Part>, calls: u64) -> Door {
    match service {
        Some(service) => {
            door.pool(service, calls, 24).number("queue", service.get(Key::Queue), 1, 1_000)
        }
        None => door,
    }
}

fn retries(caller: &Part, called: &Part, calls: u64) -> Door {
    let backoff = match caller.chosen() {
        Backoff::FullJitter => "full",
        Backoff::None => "none",
        _ => caller.word(Key::Backoff),
    };
    let door = Door::new("Timeouts and retries", "retries")
        .number("timeout", caller.get(Key::Timeout) / MS, 1, 10_000)
        .number("retries", caller.get(Key::Retries), 0, 7)
        .word("backoff", backoff)
        .word("base", "100")
        .pool(called, calls, 6);
    if caller.chosen::<Breaking>() == Breaking::On {
        door.word("breaker", "opossum").word("volume", "10")
    } else {
        door
    }
}

fn limiter(part: &Part, calls: u64) -> Door {
    let shrink = part.get(Key::Limit).div_ceil(1_000).max(calls.div_ceil(10_000));
    Door::new("Rate limiting", "rate-limiting")
        .word("algorithm", part.word(Key::Algorithm))
        .word("window", "1")
        .number("limit", part.get(Key::Limit) / shrink, 1, 1_000)
        .number("burst", part.get(Key::Burst) / shrink, 1, 1_000)
        .number("rate", calls / shrink, 1, 10_000)
        .word("work", "1")
        .scaled_if(shrink > 1)
}

fn cache(design: &Design, index: usize, clients: &Part, calls: u64) -> Door {
    let part = &design.parts[index];
    let shrink = clients.get(Key::Keys).div_ceil(4_000);
    let nodes = part.machines().min(4);
    let is_aside = sense::is_aside(design, index);
    let write = match part.chosen() {
        OnWrite::Keep => "around",
        OnWrite::Set if !is_aside => "through",
        _ => part.word(Key::OnWrite),
    };
    Door::new("Caching", "cache")
        .word("read", if is_aside { "aside" } else { "through" })
        .word("write", write)
        .word("rule", part.word(Key::Policy))
        .number("nodes", part.machines(), 1, 4)
        .number("capacity", part.get(Key::Size) * part.machines() / nodes / shrink, 1, 4_000)
        .number("keys", clients.get(Key::Keys) / shrink, 1, 4_000)
        .number("skew", clients.get(Key::Skew) * 100 / WHOLE, 0, 300)
        .number("writes", clients.get(Key::Writes) * 100 / WHOLE, 0, 100)
        .number("rate", calls / shrink, 1, 5_000)
        .number("ttl", part.get(Key::Ttl).div_ceil(MS), 0, 10_000)
        .word("db", "4")
        .word("slots", "32")
        .word("warm", "20000")
        .word("span", "10000")
        .scaled_if(shrink > 1)
}

fn cdn(part: &Part, clients: &Part, calls: u64) -> Door {
    /// Each edge of that explainer gets the requests that the design's one cache gets.
    const EDGES: u64 = 4;
    const YEAR: u64 = 31_536_000;
    let shrink = clients.get(Key::Keys).div_ceil(500);
    let ttl = part.get(Key::Ttl).div_ceil(1_000 * MS);
    Door::new("CDN", "cdn")
        .number("max-age", if ttl == 0 { YEAR } else { ttl }, 0, YEAR)
        .number("files", clients.get(Key::Keys) / shrink, 1, 500)
        .number("capacity", part.get(Key::Size) / shrink, 1, 500)
        .number("skew", clients.get(Key::Skew) * 100 / WHOLE, 0, 200)
        .number("rate", EDGES * calls / shrink, 1, 200)
        .scaled_if(shrink > 1)
}

fn database(design: &Design, part: &Part) -> Vec<Door> {
    let replicas = part.get(Key::Replicas);
    let replication = Door::new("Replication", "replication")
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
    let sharding = Door::new("Sharding", "sharding")
        .word("by", part.word(Key::Split))
        .number("shards", shards, 1, 12)
        .number("machines", shards, 1, 6);
    let hot = design
        .faults
        .iter()
        .find_map(|fault| if let Trouble::Hot(share) = fault.trouble { Some(share) } else { None });
    let sharding = hot
        .into_iter()
        .fold(sharding, |door, share| door.number("celebrity", share * 100 / WHOLE, 0, 80));
    let mut doors =
        if shards > 1 { vec![sharding, replication] } else { vec![replication, sharding] };
    doors.extend(
        (part.get(Key::Hold) > 0).then(|| Door::new("Transactions and isolation", "isolation")),
    );
    doors
}

/// A worker of that explainer has one slot.
fn queue(workers: Option<&Part>, calls: u64) -> Door {
    let door = Door::new("Message queues", "queues");
    let Some(workers) = workers else { return door };
    let slots = workers.machines() * workers.get(Key::Slots);
    door.number("workers", slots, 1, 8)
        .number("work", workers.get(Key::Work) / MS, 1, 5_000)
        .number("rate", calls * slots.min(8) / slots.max(1), 1, 10_000)
}
