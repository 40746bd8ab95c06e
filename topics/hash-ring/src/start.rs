//! What a run starts with: its servers, its keys and its first caption.

use crate::amounts::Unit;
use crate::cassandra::choose_tokens;
use crate::import::Data;
use crate::keys::{KeySet, generate_keys};
use crate::model::{self as hashing, Method, Placement};
use crate::settings::{KeyPlacement, Names, Settings};
use crate::shop;
use crate::world::{NONE, Server, Setup, State, World};
use explainer::words::count;
use explainer::{Tone, grouped};
use sim::order;
use std::cell::Cell;
use std::rc::Rc;

/// The maximum number of scores (keys × servers) for rendezvous hashing. Excess keys are dropped,
/// with a note in the event log.
const MAX_SCORES: usize = 4_000_000;
pub const RENDEZVOUS_SEED: u32 = 0;

impl Setup {
    /// `positions` gives each key its position on the ring.
    pub(super) fn new(
        settings: &Settings,
        seed: u64,
        data: &Data,
        servers: &[Server],
        positions: &Placement,
    ) -> Setup {
        let (keys, omitted_keys) = keys(settings, seed, data, servers.len());
        let mut placed: Vec<(u64, u32)> =
            keys.iter().zip(0..).map(|(key, id)| (positions.position(key), id)).collect();
        order::sort(&mut placed);
        let order: Vec<u32> = placed.iter().map(|(_, id)| *id).collect();
        let mut rank = vec![0; order.len()];
        for (place, id) in order.iter().enumerate() {
            rank[*id as usize] = place as u32;
        }
        let position = placed.iter().map(|(at, _)| *at).collect();
        let mod_n_hashes = order.iter().map(|id| settings.hash().hash(keys.get(*id))).collect();
        let live = servers.iter().filter(|server| server.state == State::Up).count();
        let fair = (keys.len() as u64).div_ceil(live.max(1) as u64).max(1);
        let capacity = (!settings.capacity.is_zero())
            .then(|| (fair * settings.capacity.0).div_ceil(100).max(1));
        Setup {
            settings: settings.clone(),
            seed,
            keys,
            order,
            rank,
            position,
            mod_n_hashes,
            omitted_keys,
            capacity,
            servers: servers.len(),
            racks: rack_count(settings, data),
            typical_peak: Cell::default(),
        }
    }
}

/// The keys of a run, and how many more were left out to stay within `MAX_SCORES`.
fn keys(settings: &Settings, seed: u64, data: &Data, servers: usize) -> (Rc<KeySet>, usize) {
    let keys = match &data.keys {
        Some(own) => own.clone(),
        None if settings.names == Names::Shop => Rc::new(shop::products(settings.keys)),
        None => generate_keys(settings.keys, seed),
    };
    let most = (MAX_SCORES / servers.max(1)).max(100);
    if settings.placement == KeyPlacement::Rendezvous && keys.len() > most {
        return (Rc::new(keys.truncated(most)), keys.len() - most);
    }
    (keys, 0)
}

fn rack_count(settings: &Settings, data: &Data) -> u16 {
    match settings.placement {
        KeyPlacement::Cassandra => data.rack_count().unwrap_or(settings.racks as u16),
        _ => 1,
    }
}

pub(super) fn servers(settings: &Settings, seed: u64, data: &Data) -> Vec<Server> {
    let racks = rack_count(settings, data);
    let has_own_racks = data.rack_count().is_some();
    let mut servers: Vec<Server> = Vec::new();
    for i in 0..data.servers.as_ref().map_or(settings.servers, |own| own.len()) {
        let own = data.servers.as_ref().and_then(|own| own.get(i));
        let name: Rc<str> =
            own.map_or_else(|| settings.server_name(i), |own| own.name.clone()).into();
        let tokens = own.map(|own| own.tokens.clone()).unwrap_or_default();
        let rack = match own {
            Some(own) if has_own_racks => own.rack,
            _ => i as u16,
        };
        let mut server = Server::new(name, own.map_or(100, |own| own.weight), tokens, rack % racks);
        if own.is_some_and(|own| own.down) {
            server.state = State::Down;
        }
        servers.push(server);
    }
    for id in 0..servers.len() {
        choose_tokens(&mut servers, id, settings, seed);
    }
    servers
}

pub(super) fn placement(
    settings: &Settings,
    servers: &[Server],
    live: &[u16],
    slots: &Rc<Vec<u16>>,
) -> Placement {
    let (method, list) = placement_method(settings, servers, live, slots);
    Placement::build(&method, &list)
}

impl World {
    /// “1,000 keys on 5 servers”, “2,000 GB with 3 replicas on 6 servers in 3 racks”.
    pub fn cluster_text(&self) -> String {
        let mut text = self.unreplicated_unit().text(self.unreplicated());
        if self.key_unit() == Unit::Replicas {
            text += &format!(" with {}", count(self.replicas_per_key(), "replica"));
        }
        text += &format!(" on {}", count(self.live.len(), "server"));
        if self.has_racks() {
            text += &format!(" in {}", count(self.racks.count, "rack"));
        }
        text
    }

    /// Logs the first event: the number of keys and servers, and how the placement works.
    pub fn announce_start(&mut self) {
        let setup = self.setup.clone();
        let settings = &setup.settings;
        let n = self.live.len();
        let points = self.placement.points().len() as i64;
        let how = match settings.placement {
            KeyPlacement::ModN => "the key’s hash is divided by the number of servers, and the \
                                   remainder picks the server"
                .to_string(),
            KeyPlacement::Jump | KeyPlacement::Guava => "a short loop computes the server from \
                                                         the key’s hash and the number of servers"
                .to_string(),
            KeyPlacement::Rendezvous => {
                "each key goes to the server with the highest score for it".to_string()
            }
            KeyPlacement::Maglev | KeyPlacement::MaglevXx => {
                format!(
                    "a table of {} entries says which server has each key",
                    grouped(i64::from(settings.table_size()))
                )
            }
            KeyPlacement::Redis => "CRC16 of the key picks one of 16,384 slots; a map says which \
                                    server has the slot"
                .to_string(),
            _ if self.has_racks() && self.key_unit() == Unit::Replicas => {
                "a key’s replicas go to the next servers clockwise, in as many racks as possible"
                    .to_string()
            }
            _ => {
                let first = if settings.placement == KeyPlacement::Bounded {
                    "first server with room"
                } else {
                    "first server"
                };
                let points = count(points.max(0) as usize, "point");
                format!(
                    "the servers stand at {points} of the ring; a key belongs to the {first} \
                     clockwise from it"
                )
            }
        };
        let omitted_keys = match setup.omitted_keys {
            0 => String::new(),
            some => format!(
                " Each key needs {n} scores, so {} keys are left out to save time.",
                grouped(some as i64)
            ),
        };
        let head = format!("{}.", self.cluster_text());
        let down: Vec<u16> =
            (0..self.servers.len() as u16).filter(|id| !self.live.contains(id)).collect();
        let down = match down.as_slice() {
            [] => String::new(),
            [id] => format!(" {} is down.", self.server_name(*id)),
            many => format!(" {} more servers are down.", grouped(many.len() as i64)),
        };
        let tone = if down.is_empty() { Tone::Plain } else { Tone::Warn };
        self.log_event(
            0,
            head,
            format!("{}: {how}.{omitted_keys}{down}", settings.placement_label()),
            tone,
            None,
        );
    }
}

/// Builds the arguments for `Placement::build`: the configured placement method and the live
/// servers.
pub(super) fn placement_method(
    settings: &Settings,
    servers: &[Server],
    live: &[u16],
    slots: &Rc<Vec<u16>>,
) -> (Method, Vec<hashing::Server>) {
    let hash = settings.hash();
    let vnodes = settings.vnodes;
    let size = settings.table_size();
    let method = match settings.placement {
        KeyPlacement::KetamaWeighted => Method::KetamaWeighted,
        KeyPlacement::Ketama => Method::Ketama,
        KeyPlacement::Groupcache => Method::Groupcache { replicas: vnodes },
        KeyPlacement::Cassandra => Method::Cassandra,
        KeyPlacement::Redis => {
            let mut index = vec![NONE; servers.len()];
            for (place, id) in live.iter().enumerate() {
                index[usize::from(*id)] = place as u16;
            }
            let owner = slots
                .iter()
                .map(|id| index.get(usize::from(*id)).copied().unwrap_or(NONE))
                .collect();
            Method::RedisSlots { owner: Rc::new(owner) }
        }
        KeyPlacement::ModN => Method::ModN { hash },
        KeyPlacement::Jump => Method::Jump { hash },
        KeyPlacement::Guava => Method::Guava { hash },
        KeyPlacement::Rendezvous => Method::Rendezvous { seed: RENDEZVOUS_SEED },
        KeyPlacement::Maglev => Method::MaglevSip { size },
        KeyPlacement::MaglevXx => Method::MaglevXx { size },
        KeyPlacement::Ring | KeyPlacement::Bounded => Method::Ring { hash, vnodes },
    };
    let list = live
        .iter()
        .map(|id| {
            let server = &servers[usize::from(*id)];
            hashing::Server {
                name: server.name.to_string(),
                weight: server.weight,
                tokens: server.tokens.to_vec(),
            }
        })
        .collect();
    (method, list)
}
