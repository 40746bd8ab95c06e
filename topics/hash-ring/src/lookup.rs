//! The lookup of one key, step by step: its hash, its position, the search, the owner and the
//! replicas.

use crate::model::{guava_path, jump_path};
use crate::settings::{KeyPlacement, Settings};
use crate::subjects;
use crate::world::{NONE, World, plural};
use explainer::{Event, Tone, grouped};
use sim::{MS, Micros, decimal};

// How long the picture shows each step of a lookup. Real lookups take less than a microsecond.
const HASH_TIME: Micros = 900 * MS;
const POSITION_TIME: Micros = 900 * MS;
const PROBE_TIME: Micros = 450 * MS;
const OWNER_TIME: Micros = 1_000 * MS;
const REPLICA_TIME: Micros = 600 * MS;

/// How the lookup found the key's owner.
#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub enum Found {
    /// On a ring: the indices of the points that the binary search compared. The last index is that
    /// of the point that the search found.
    Search(Vec<u32>),
    /// Without a ring: the computation, such as “0x2f61 mod 5 = 2”.
    Words(String),
}

#[derive(Clone, Debug, Hash, PartialEq, Eq)]
pub struct Lookup {
    pub at: Micros,
    pub key: String,
    pub position: u64,
    /// The position of the key in the form that the placement uses, such as `0x2f61a90c` or
    /// `slot 11058`.
    pub native: String,
    pub found: Found,
    pub owner: u16,
    /// With bounded loads: the first server clockwise, if it was full and the key went to another
    /// server.
    pub full_owner: Option<u16>,
    /// The points visited clockwise from the owner to the last replica, as (point, server, chosen
    /// as a replica).
    pub walk: Vec<(u32, u16, bool)>,
    /// The servers that hold a replica, without the owner.
    pub replicas: Vec<u16>,
}

impl Lookup {
    pub fn new(world: &World, at: Micros, key: &str) -> Lookup {
        let placement = &world.placement;
        let settings = &world.setup.settings;
        let id_of = |index: u32| world.live.get(index as usize).copied().unwrap_or(NONE);
        let bytes = key.as_bytes();
        let position = placement.position(bytes);
        let first = placement.owner(bytes).map_or(NONE, id_of);
        let owner = if settings.placement == KeyPlacement::Bounded {
            owner_with_room(world, key, position)
        } else {
            first
        };
        let copies_wanted = settings.replication_factor;
        let n = world.live.len() as u32;
        let found = match settings.placement {
            _ if placement.points().len() > 1 => Found::Search(placement.search(position)),
            KeyPlacement::ModN => Found::Words(format!(
                "{} mod {n} = {}, with servers counted from 0",
                placement.format_key_hash(bytes),
                hash_mod(settings, bytes, n)
            )),
            KeyPlacement::Jump | KeyPlacement::Guava => {
                let path = match settings.placement {
                    KeyPlacement::Jump => jump_path(settings.hash().hash(bytes), n),
                    _ => guava_path(settings.hash().hash(bytes), n),
                };
                let path: Vec<String> =
                    path.into_iter().map(|bucket| (bucket + 1).to_string()).collect();
                Found::Words(format!(
                    "The key jumps through the server numbers {}. Its next jump would go past \
                     {n}, the last one",
                    path.join(" → ")
                ))
            }
            KeyPlacement::Rendezvous => Found::Words(format!(
                "Of the {n} servers, {} has the highest score for this key",
                world.hashed_name(owner)
            )),
            _ => Found::Words(format!(
                "The key gets {}, which belongs to {}",
                placement.format_key_hash(bytes),
                world.hashed_name(owner)
            )),
        };
        let walk = if copies_wanted > 1 { world.walk(position) } else { Vec::new() };
        let mut copies = Vec::new();
        if placement.needs_key() {
            placement.replicas(bytes, copies_wanted, &mut copies)
        } else {
            world.replicas_at(position, copies_wanted, &mut copies)
        }
        Lookup {
            at,
            key: key.to_string(),
            position,
            native: placement.format_key_hash(bytes),
            found,
            owner,
            full_owner: (first != owner).then_some(first),
            walk: walk
                .into_iter()
                .map(|(point, server, taken)| (point, id_of(server), taken))
                .collect(),
            replicas: copies
                .into_iter()
                .map(id_of)
                .filter(|id| *id != owner)
                .take(copies_wanted - 1)
                .collect(),
        }
    }

    pub fn placed_at(&self) -> Micros {
        self.at + HASH_TIME
    }
    pub fn search_begins_at(&self) -> Micros {
        self.placed_at() + POSITION_TIME
    }
    /// The time of the binary search's `i`-th comparison, counted from 0.
    pub fn probe_at(&self, i: usize) -> Micros {
        self.search_begins_at() + i as Micros * PROBE_TIME
    }
    pub fn found_at(&self) -> Micros {
        self.search_begins_at()
            + match &self.found {
                Found::Search(probes) => probes.len() as Micros * PROBE_TIME,
                Found::Words(_) => OWNER_TIME,
            }
    }
    pub fn replica_at(&self, i: usize) -> Micros {
        self.found_at() + OWNER_TIME + i as Micros * REPLICA_TIME
    }
    pub fn ends_at(&self) -> Micros {
        self.replica_at(self.replicas.len()) + OWNER_TIME
    }

    /// `Found::Words` is part of the run's digest, so it has the owner's hashed name.
    fn with_shown_owner(&self, words: &str, world: &World) -> String {
        let [hashed, shown] = [world.hashed_name(self.owner), world.server_name(self.owner)];
        let renamed = |words: &str, lead: &str| {
            words.replace(&[lead, hashed].concat(), &[lead, shown].concat())
        };
        renamed(&renamed(words, "servers, "), "belongs to ")
    }

    pub fn events(&self, world: &World) -> Vec<Event> {
        let subject = (self.owner != NONE).then(|| subjects::server(self.owner));
        let event = |at, head: String, text: String, subject| Event {
            at,
            head,
            text,
            tone: Tone::Plain,
            subject,
        };
        let ring = matches!(self.found, Found::Search(_));
        let mut out = vec![event(
            self.at,
            format!("Where is {}?", world.shown_key(self.key.as_bytes())),
            format!("The hash of this key is {}, and every client computes the same.", self.native),
            None,
        )];
        if ring {
            let turn = self.position as f64 / 18_446_744_073_709_551_616.0 * 360.0;
            let turn = decimal::fixed(turn, 0);
            out.push(event(
                self.placed_at(),
                "The hash is a position on the ring.".into(),
                format!(
                    "The ring has a position for each possible hash. This hash is at {turn}°, \
                     clockwise from the top."
                ),
                None,
            ));
        }
        match &self.found {
            Found::Search(probes) => out.push(event(
                self.search_begins_at(),
                "A binary search finds the next point clockwise.".into(),
                format!(
                    "It compares the key with {} of the {} sorted points.",
                    probes.len(),
                    grouped(world.placement.points().len() as i64)
                ),
                None,
            )),
            Found::Words(words) => {
                out.push(event(
                    self.search_begins_at(),
                    format!("{}.", world.setup.settings.placement_label()),
                    format!("{}.", self.with_shown_owner(words, world)),
                    None,
                ));
            }
        }
        let owner = if self.owner == NONE {
            "No server holds the key.".into()
        } else {
            format!("{} holds the key.", world.server_name(self.owner))
        };
        let why = match self.full_owner {
            Some(full) => format!(
                "The first point clockwise belongs to {}, which is full. The next server with \
                 room takes the key.",
                world.server_name(full)
            ),
            None if ring => "The first point clockwise from the key belongs to this server.".into(),
            None => "This placement needs no further step.".into(),
        };
        out.push(event(self.found_at(), owner, why, subject));
        if !self.replicas.is_empty() {
            let names: Vec<&str> = self.replicas.iter().map(|id| world.server_name(*id)).collect();
            let skipped = self.walk.iter().filter(|(_, _, taken)| !taken).count();
            let how = match (ring, skipped) {
                (true, _) if world.has_racks() => "These are the next servers clockwise that put \
                                                   the replicas into the most racks."
                    .to_string(),
                (true, 0) => "These are the next servers clockwise.".to_string(),
                (true, n) => format!(
                    "These are the next servers clockwise. On the way, {n} point{} of servers \
                     already chosen {} skipped.",
                    plural(n as i64),
                    if n == 1 { "is" } else { "are" }
                ),
                _ => match world.setup.settings.placement {
                    KeyPlacement::Rendezvous => {
                        "These servers have the next-highest scores for this key.".to_string()
                    }
                    KeyPlacement::Maglev | KeyPlacement::MaglevXx => {
                        "These are the next servers in the table.".to_string()
                    }
                    _ => "These are the next servers in the list.".to_string(),
                },
            };
            out.push(event(
                self.replica_at(0),
                format!("Further replicas are on {}.", names.join(" and ")),
                how,
                None,
            ));
        }
        out
    }
}

/// The owner of `key` under bounded loads. For a key that is not stored, returns the first server
/// clockwise that is below the load bound.
fn owner_with_room(world: &World, key: &str, position: u64) -> u16 {
    let setup = &world.setup;
    let first = setup.position.partition_point(|at| *at < position);
    let there = setup.position.iter().skip(first).take_while(|at| **at == position);
    let known = (first..)
        .zip(there)
        .map(|(rank, _)| rank)
        .find(|rank| setup.order.get(*rank).is_some_and(|id| *setup.keys.text(*id) == *key));
    if let Some(owner) = known.and_then(|rank| world.owner.get(rank)) {
        return *owner;
    }
    let all = world.live.len();
    let bound = world.bound.unwrap_or(u64::MAX);
    let around = world.placement.walk(position, all).into_iter().filter(|(.., taken)| *taken);
    let mut servers = around.filter_map(|(_, index, _)| world.live.get(index as usize).copied());
    let room =
        |id: &u16| world.servers.get(usize::from(*id)).is_some_and(|server| server.load < bound);
    servers.find(room).unwrap_or(NONE)
}

fn hash_mod(settings: &Settings, key: &[u8], n: u32) -> u64 {
    settings.hash().hash(key) % u64::from(n.max(1))
}
