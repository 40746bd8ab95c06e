//! The lookup of one key, step by step: its hash, its position, the search, the owner and the
//! replicas. `Lookup::new` computes the whole result at once. The rest says when the picture and
//! the event log show each step.

use crate::model::{guava_path, jump_path};
use crate::servers::NO_SERVER;
use crate::settings::KeyPlacement;
use crate::subjects;
use crate::world::World;
use explainer::words::number;
use explainer::{Event, Tone};
use sim::{MS, Micros, decimal};

// How long the picture shows each step of a lookup. Real lookups take less than a microsecond.
const HASH_TIME: Micros = 900 * MS;
const POSITION_TIME: Micros = 900 * MS;
const PROBE_TIME: Micros = 450 * MS;
const OWNER_TIME: Micros = 1_000 * MS;
const REPLICA_TIME: Micros = 600 * MS;

/// The number of positions on the ring, 2^64.
const RING_LENGTH: f64 = 18_446_744_073_709_551_616.0;

/// How the lookup found the key's owner.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub enum Search {
    /// On a ring: the indices of the points that the binary search compared (its *probes*). The
    /// last index is the point that the search found.
    Binary(Vec<u32>),
    /// Without a ring: the computation in words, such as “0x2f61 mod 5 = 2”.
    Computed(String),
}

/// A point that the lookup passes on its way clockwise from the owner to the last replica.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub struct WalkStep {
    point: u32,
    server: u16,
    gets_replica: bool,
}

#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub struct Lookup {
    pub at: Micros,
    pub key: String,
    pub position: u64,
    /// The key's hash in the form that the placement uses, such as `0x2f61a90c` or `slot 11058`.
    pub hash_text: String,
    pub search: Search,
    /// How many points the ring had at the time.
    pub ring_points: u32,
    pub owner: u16,
    /// With bounded loads: the first server clockwise, if it was full and the key went to another
    /// server.
    pub full_server: Option<u16>,
    /// Empty without replication.
    pub walk: Vec<WalkStep>,
    /// The servers that hold a replica, without the owner.
    pub replicas: Vec<u16>,
}

impl Lookup {
    pub fn new(world: &World, at: Micros, key: &str) -> Lookup {
        let bytes = key.as_bytes();
        let position = world.placement.position(bytes);

        let first_choice = world.placed_owner(bytes);
        let owner = match world.settings().placement {
            KeyPlacement::Bounded => owner_with_bounded_loads(world, key, position),
            _ => first_choice,
        };
        let search = if world.placement.points().len() > 1 {
            Search::Binary(world.placement.search(position))
        } else {
            Search::Computed(computation_text(world, bytes, owner))
        };

        let mut walk = Vec::new();
        if world.replication_factor() > 1 {
            for (point, index, gets_replica) in world.walk(position) {
                walk.push(WalkStep { point, server: world.id_of(index), gets_replica });
            }
        }

        Lookup {
            at,
            key: key.to_string(),
            position,
            hash_text: world.placement.format_key_hash(bytes),
            search,
            ring_points: world.placement.points().len() as u32,
            owner,
            full_server: (first_choice != owner).then_some(first_choice),
            walk,
            replicas: further_replicas(world, bytes, position, owner),
        }
    }

    /// When the key has its position on the ring.
    pub fn placed_at(&self) -> Micros {
        self.at + HASH_TIME
    }

    pub fn search_begins_at(&self) -> Micros {
        self.placed_at() + POSITION_TIME
    }

    /// The time of the binary search's `nth` comparison, counted from 0.
    pub fn probe_at(&self, nth: usize) -> Micros {
        self.search_begins_at() + nth as Micros * PROBE_TIME
    }

    /// When the owner is known.
    pub fn found_at(&self) -> Micros {
        let search_time = match &self.search {
            Search::Binary(probes) => probes.len() as Micros * PROBE_TIME,
            Search::Computed(_) => OWNER_TIME,
        };
        self.search_begins_at() + search_time
    }

    /// When `replicas[nth]` is known.
    pub fn replica_at(&self, nth: usize) -> Micros {
        self.found_at() + OWNER_TIME + nth as Micros * REPLICA_TIME
    }

    pub fn ends_at(&self) -> Micros {
        self.replica_at(self.replicas.len()) + OWNER_TIME
    }

    fn is_on_ring(&self) -> bool {
        matches!(self.search, Search::Binary(_))
    }

    fn is_lost(&self, world: &World) -> bool {
        stored_rank(world, &self.key, self.position).is_some_and(|rank| world.is_lost(rank as u32))
    }

    /// An entry of the event log for each step.
    pub fn events(&self, world: &World) -> Vec<Event> {
        let mut events = vec![self.hash_event(world)];
        if self.is_on_ring() {
            events.push(self.position_event());
        }
        events.push(self.search_event(world));
        events.push(self.owner_event(world));
        if !self.replicas.is_empty() && !self.is_lost(world) {
            events.push(self.replicas_event(world));
        }
        events
    }

    fn hash_event(&self, world: &World) -> Event {
        let head = format!("Where is {}?", world.shown_key(self.key.as_bytes()));
        let hash = &self.hash_text;
        let text = format!("The hash of this key is {hash}, and every client computes the same.");
        plain_event(self.at, head, text)
    }

    fn position_event(&self) -> Event {
        let degrees = decimal::fixed(self.position as f64 / RING_LENGTH * 360.0, 0);
        let text = format!(
            "The ring has a position for each possible hash. This hash is at {degrees}°, clockwise \
             from the top."
        );
        plain_event(self.placed_at(), "The hash is a position on the ring.".into(), text)
    }

    fn search_event(&self, world: &World) -> Event {
        let at = self.search_begins_at();
        match &self.search {
            Search::Binary(probes) => {
                let seen = distinct_points(probes);
                let points = number(self.ring_points);
                let head = "A binary search finds the next point clockwise.".into();
                let text = format!("It looks at {seen} of the {points} sorted points.");
                plain_event(at, head, text)
            }
            Search::Computed(computation) => {
                let head = format!("{}.", world.settings().placement_label());
                let text = format!("{}.", self.with_shown_owner(computation, world));
                plain_event(at, head, text)
            }
        }
    }

    /// Replaces the owner's hashed name with the name that the reader sees. The stored text cannot
    /// have that name, because it is part of the run's digest, which renaming must not change.
    fn with_shown_owner(&self, computation: &str, world: &World) -> String {
        let hashed = world.hashed_name(self.owner);
        let shown = world.server_name(self.owner);

        // These are the words before the name in `computation_text`.
        let mut text = computation.to_string();
        for lead in ["servers, ", "belongs to "] {
            text = text.replace(&format!("{lead}{hashed}"), &format!("{lead}{shown}"));
        }
        text
    }

    fn owner_event(&self, world: &World) -> Event {
        let owner = world.server_name(self.owner);
        let head = if self.owner == NO_SERVER {
            "No server holds the key.".into()
        } else if self.is_lost(world) {
            format!("{owner} owns the key, but its value is lost.")
        } else {
            format!("{owner} holds the key.")
        };
        let text = if let Some(full_server) = self.full_server {
            let full = world.server_name(full_server);
            format!(
                "The first point clockwise belongs to {full}, which is full. The next server with \
                 room takes the key."
            )
        } else if self.is_on_ring() {
            "The first point clockwise from the key belongs to this server.".into()
        } else {
            "This placement needs no further step.".into()
        };
        let subject = subjects::server_if_any(self.owner);
        Event { subject, ..plain_event(self.found_at(), head, text) }
    }

    fn replicas_event(&self, world: &World) -> Event {
        let names: Vec<&str> = self.replicas.iter().map(|id| world.server_name(*id)).collect();
        let head = format!("Further replicas are on {}.", names.join(" and "));
        plain_event(self.replica_at(0), head, self.replica_rule_text(world))
    }

    /// Why the replicas are on their servers.
    fn replica_rule_text(&self, world: &World) -> String {
        if !self.is_on_ring() {
            let text = match world.settings().placement {
                KeyPlacement::Rendezvous => {
                    "These servers have the next-highest scores for this key."
                }
                KeyPlacement::Maglev | KeyPlacement::MaglevXx => {
                    "These are the next servers in the table."
                }
                _ => "These are the next servers in the list.",
            };
            return text.into();
        }
        if world.has_racks() {
            return "These are the next servers clockwise that put the replicas into the most racks."
                .into();
        }

        let mut text = "These are the next servers clockwise.".to_string();
        let skipped = self.walk.iter().filter(|step| !step.gets_replica).count();
        if skipped > 0 {
            let (points, are) = if skipped == 1 { ("point", "is") } else { ("points", "are") };
            text += &format!(
                " On the way, {skipped} {points} of servers already chosen {are} skipped."
            );
        }
        text
    }
}

impl World {
    /// The id of the server that the placement names for any key, stored or not. It ignores a bound
    /// on loads.
    pub fn placed_owner(&self, key: &[u8]) -> u16 {
        self.placement.owner(key).map_or(NO_SERVER, |index| self.id_of(index))
    }
}

/// How many points a search has looked at. It may come back to one of them as its result.
pub fn distinct_points(probes: &[u32]) -> usize {
    (0..probes.len()).filter(|nth| !probes[..*nth].contains(&probes[*nth])).count()
}

fn plain_event(at: Micros, head: String, text: String) -> Event {
    Event { at, head, text, tone: Tone::Plain, subject: None }
}

/// How a placement without a search gets from the key to its owner.
fn computation_text(world: &World, key: &[u8], owner: u16) -> String {
    let servers = world.live.len() as u32;
    if servers == 0 {
        return "No server is up".into();
    }
    let hash = world.settings().hash().hash(key);
    let hash_text = world.placement.format_key_hash(key);
    let owner = world.hashed_name(owner);

    match world.settings().placement {
        KeyPlacement::ModN => {
            let remainder = hash % u64::from(servers);
            format!("{hash_text} mod {servers} = {remainder}, with servers counted from 0")
        }
        KeyPlacement::Jump => jumps_text(&jump_path(hash, servers), servers),
        KeyPlacement::Guava => jumps_text(&guava_path(hash, servers), servers),
        KeyPlacement::Rendezvous => {
            format!("Of the {servers} servers, {owner} has the highest score for this key")
        }
        _ => format!("The key gets {hash_text}, which belongs to {owner}"),
    }
}

fn jumps_text(buckets: &[u32], servers: u32) -> String {
    let numbers: Vec<String> = buckets.iter().map(|bucket| (bucket + 1).to_string()).collect();
    let path = numbers.join(" → ");
    format!(
        "In the list of running servers, the key jumps through the places {path}. Its next jump \
         would go past {servers}, the last one"
    )
}

/// The ids of the servers that hold a replica, without the owner.
fn further_replicas(world: &World, key: &[u8], position: u64, owner: u16) -> Vec<u16> {
    let copies = world.replication_factor();
    let mut indices = Vec::new();
    if world.placement.needs_key() {
        world.placement.replicas(key, copies, &mut indices);
    } else {
        world.replicas_at(position, copies, &mut indices);
    }
    let ids = indices.into_iter().map(|index| world.id_of(index));
    ids.filter(|id| *id != owner).take(copies - 1).collect()
}

/// The owner of `key` under bounded loads. For a key that is not stored, returns the first server
/// clockwise that is below the load bound.
fn owner_with_bounded_loads(world: &World, key: &str, position: u64) -> u16 {
    if let Some(rank) = stored_rank(world, key, position) {
        return world.owner_by_rank(rank);
    }

    let bound = world.load_bound.unwrap_or(u64::MAX);
    for (_, index, is_first_visit) in world.placement.walk(position, world.live.len()) {
        let id = world.id_of(index);
        if is_first_visit && world.server(id).is_some_and(|server| server.load < bound) {
            return id;
        }
    }
    NO_SERVER
}

/// The rank of a key, if the run stores it. Several keys may have the same position.
fn stored_rank(world: &World, key: &str, position: u64) -> Option<usize> {
    let setup = &world.setup;
    let first = setup.positions.partition_point(|stored| *stored < position);
    let end = setup.positions.partition_point(|stored| *stored <= position);
    (first..end).find(|rank| setup.keys.text(setup.key_id(*rank)) == key)
}
