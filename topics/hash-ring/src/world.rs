//! The state of a run: the servers, the owner and the replicas of every key, and the keys that move
//! between servers.

use crate::amounts::Balance;
use crate::cassandra::TokenOrigin;
use crate::cassandra::racks::Racks;
use crate::cassandra::ranges::Ranges;
use crate::import::Data;
use crate::keys::KeySet;
use crate::lookup::Lookup;
use crate::model::{self, Bounded, Placement, bounded};
use crate::naming::{Alias, Naming};
use crate::readouts::Invariant;
use crate::settings::{Action, KeyPlacement, Settings};
use crate::start;
use crate::typical::TypicalPeak;
use explainer::report::Violations;
use explainer::{Event, Names, Simulation, Tone, impossible};
use sim::{MS, Micros, Queue, SECOND};
use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Means “no server” in lists of server ids.
pub const NONE: u16 = u16::MAX;
/// How long one key takes to move from server to server.
pub const TRANSFER_TIME: Micros = 900 * MS;
/// How long a handover takes, from the first key that leaves to the last that arrives.
pub const HANDOVER_TIME: Micros = 1_800 * MS;
/// How long a server can be above its capacity before it fails.
pub const OVERLOAD_GRACE: Micros = 3 * SECOND;
/// The most servers in one run, including those that are down or have left. Server ids have 16
/// bits.
pub const MAX_SERVERS: usize = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Up,
    /// The server is handing over its keys and will be gone at the given time.
    Leaving(Micros),
    Down,
    Left,
}

#[derive(Clone, Debug, Hash)]
pub struct Server {
    /// The name that placements hash.
    pub name: Rc<str>,
    pub(super) alias: Alias,
    /// The server's weight in per cent; 100 is the normal weight.
    pub weight: u32,
    /// For Cassandra: the server's tokens.
    pub tokens: Rc<Vec<i64>>,
    pub token_origin: TokenOrigin,
    /// For Cassandra: the server's rack, counted from 0.
    pub rack: u16,
    pub state: State,
    /// How many keys the server owns.
    pub keys: u32,
    /// The server's load in requests per second.
    pub load: u64,
    /// How many replicas the server holds, including those of the keys that it owns.
    pub held: u32,
    /// When the server will fail if it stays overloaded. `None`: it is not overloaded.
    pub fails_at: Option<Micros>,
    /// Whether the server has restarted after crashing or leaving.
    pub returned: bool,
}

/// The part of a run that never changes: settings and keys.
pub struct Setup {
    pub settings: Settings,
    pub seed: u64,
    pub keys: Rc<KeySet>,
    /// The ids of all keys, sorted by position. The index of a key in this list is called its rank.
    pub order: Vec<u32>,
    /// The rank of each key, by its id.
    pub rank: Vec<u32>,
    /// The positions of all keys on the ring, in ascending order. The index of a position is the
    /// rank of its key.
    pub position: Vec<u64>,
    /// The hash of each key, in the same order as `order`. Used to count how many keys hash mod N
    /// would move.
    pub(super) mod_n_hashes: Vec<u64>,
    /// The number of keys dropped to keep rendezvous hashing within `MAX_SCORES`.
    pub omitted_keys: usize,
    /// How many requests/s each server can handle. `None`: there is no limit.
    pub capacity: Option<u64>,
    /// How many servers there were at the start.
    pub servers: usize,
    /// The number of racks. Only Cassandra has more than one.
    pub racks: u16,
    /// The latest result of `World::typical_peak`, with a digest of the servers that it is for.
    pub(super) typical_peak: Cell<Option<(u64, TypicalPeak)>>,
}

#[derive(Clone)]
pub struct Failure {
    pub id: u16,
    pub at: Micros,
    /// The keys that the server had, if the run has few enough to draw each.
    pub ranks: Vec<u32>,
}

/// The cause of a change, with the id of the server. `Overload` is a crash because of too many
/// requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    Join(u16),
    Leave(u16),
    Crash(u16),
    Overload(u16),
    Weight(u16),
    HotKey,
    Move(u16),
}

impl Cause {
    pub(super) fn is_crash(self) -> bool {
        matches!(self, Cause::Crash(_) | Cause::Overload(_))
    }

    /// The server that the change is about, or `NONE`.
    pub fn server(self) -> u16 {
        use Cause::*;
        match self {
            Join(id) | Leave(id) | Crash(id) | Overload(id) | Weight(id) | Move(id) => id,
            HotKey => NONE,
        }
    }
}

/// What a change does to the placement, beyond what follows from the list of servers.
pub enum Edit {
    /// For Redis Cluster: the new server of each slot.
    Slots(Vec<u16>),
    /// A point of the change's server is placed by hand.
    Point { nth: usize, position: u64 },
}

/// One replica that is copied from server to server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    pub rank: u32,
    pub from: u16,
    pub to: u16,
}

/// A change of the servers, their weights or the hot key, and its effect on the keys.
#[derive(Clone, Debug, Hash)]
pub struct Change {
    pub at: Micros,
    pub cause: Cause,
    /// The number of replicas that belong to another server now. Without replication, each key is
    /// one replica.
    pub moved: u32,
    /// The same number under hash mod N.
    pub moved_by_mod_n: u32,
    pub servers_before: u32,
    pub servers_after: u32,
    /// The share of all keys that an ideal placement would have moved, in parts per million. This
    /// is the weight of the server that joined or left, divided by the weight of all servers; 0 for
    /// other changes.
    pub ideal_ppm: u32,
    /// How many changes `transfers` is for: this one, and those whose handover it has interrupted.
    pub changes_in_handover: u32,
    pub transfers: Rc<Vec<Transfer>>,
    /// The rack of all servers that give something to a joining one, if there are racks and it is
    /// only one.
    pub only_relieved_rack: Option<u16>,
    pub lost_keys: u32,
}

impl Change {
    /// How many servers have joined. If there are several, `cause` names the last.
    pub fn newcomers(&self) -> u32 {
        self.servers_after.saturating_sub(self.servers_before)
    }

    /// Whether this is the server of `cause`, or one that has joined together with it.
    pub fn is_about(&self, id: u16) -> bool {
        self.cause
            .server()
            .checked_sub(id)
            .is_some_and(|earlier| u32::from(earlier) < self.newcomers().max(1))
    }
}

/// A scheduled event. A cluster change may cancel it before it fires.
#[derive(Clone, Debug, Hash)]
pub(super) enum Pending {
    HandoverEnds,
    ServerFails(u16),
    /// An event log entry that describes the next step of a lookup.
    Narration(Event),
}

#[derive(Clone)]
pub struct World {
    pub setup: Rc<Setup>,
    pub(super) naming: Rc<Naming>,
    pub servers: Vec<Server>,
    pub placement: Rc<Placement>,
    /// Ids of the servers that are up. The placement's server indices point into this list.
    pub live: Rc<Vec<u16>>,
    pub(super) racks: Rc<Racks>,
    /// For Cassandra with a size of data: the bytes of each server.
    pub ranges: Option<Rc<Ranges>>,
    /// How evenly the servers stored the data before the latest change.
    pub balance_before: Option<Balance>,
    /// The server id of each key's owner, indexed like `Setup::order`.
    pub owner: Rc<Vec<u16>>,
    /// The servers that hold each key's replicas, with keys ordered as in `Setup::order`. Each key
    /// has `copies` entries: the owner first, padded with `NONE` if there are too few servers.
    pub holders: Rc<Vec<u16>>,
    /// A snapshot of `holders` from the last completed handover: the servers known to have each
    /// key's data.
    pub(super) confirmed_holders: Rc<Vec<u16>>,
    /// For Redis Cluster: the server of each slot.
    pub(super) slots: Rc<Vec<u16>>,
    /// The server that had each slot last. When this server restarts, it gets the slot back, unless
    /// another server has taken the slot over.
    pub(super) last_masters: Rc<Vec<u16>>,
    /// The keys that have lost all their replicas, as ascending indices into `Setup::order`.
    pub lost: Rc<Vec<u32>>,
    /// The id of the hot key, and its share of all requests in per cent.
    pub hot: Option<(u32, u32)>,
    /// With bounded loads: requests redirected from a full owner, as (key rank, receiving server,
    /// requests per second).
    pub spilled: Rc<Vec<(u32, u16, u64)>>,
    /// With bounded loads: the most requests/s that a server accepts.
    pub bound: Option<u64>,
    pub change: Option<Change>,
    /// On a ring with few points: the points of servers that are down or have just left, as
    /// (server, position).
    pub former_points: Vec<(u16, u64)>,
    /// The servers that have failed and not come back, the earliest first.
    pub failures: Vec<Failure>,
    pub lookup: Option<Rc<Lookup>>,
    pub(super) queue: Queue<Pending>,
    pub events: Rc<Vec<Event>>,
    /// The failed invariant checks, each with the time and reason of its first failure.
    pub broken: Violations<Invariant>,
    /// A number that changes whenever the picture changes.
    pub revision: u64,
    /// When the current handover ends.
    pub busy_until: Micros,
    pub is_handing_over: bool,
    /// The replicas that all completed handovers have sent.
    pub handed_over: usize,
}

impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.servers, &self.live, &self.owner, &self.holders, &self.lost, self.hot).hash(state);
        (&self.spilled, self.bound, &self.change, &self.lookup, &self.queue, &self.events)
            .hash(state);
        (&self.broken, self.revision, self.busy_until, &self.setup.position).hash(state);
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        World::named(settings, seed, data, &Names::default())
    }

    fn named(settings: &Settings, seed: u64, data: &Data, names: &Names) -> World {
        let naming = Rc::new(Naming::new(names, data));
        let mut servers = start::servers(settings, seed, data);
        for (index, server) in servers.iter_mut().enumerate() {
            server.alias = naming.alias(index);
        }
        let is_up = |id: &u16| {
            servers.get(usize::from(*id)).is_some_and(|server| server.state == State::Up)
        };
        let live: Vec<u16> = (0..servers.len() as u16).filter(is_up).collect();
        let last_masters = match &data.slots {
            Some(own) => own.clone(),
            None => Rc::new(model::slots_create(servers.len() as u32)),
        };
        let slots = if live.len() == servers.len() {
            last_masters.clone()
        } else {
            Rc::new(last_masters.iter().map(|id| if is_up(id) { *id } else { NONE }).collect())
        };
        let placement = start::placement(settings, &servers, &live, &slots);
        // Keys need a position even if no server is up at the start. In that case, their positions
        // come from a placement with all servers.
        let positions = if live.is_empty() {
            let all_servers: Vec<u16> = (0..servers.len() as u16).collect();
            &start::placement(settings, &servers, &all_servers, &last_masters)
        } else {
            &placement
        };
        let setup = Setup::new(settings, seed, data, &servers, positions);
        let revision =
            sim::digest(&(settings, seed, setup.keys.len(), servers.len(), data.keys.is_some()));
        let mut world = World {
            setup: Rc::new(setup),
            naming,
            servers,
            placement: Rc::new(placement),
            live: Rc::new(live),
            racks: Rc::default(),
            ranges: None,
            balance_before: None,
            owner: Rc::default(),
            holders: Rc::default(),
            confirmed_holders: Rc::default(),
            last_masters,
            slots,
            lost: Rc::default(),
            hot: None,
            spilled: Rc::default(),
            bound: None,
            change: None,
            former_points: Vec::new(),
            failures: Vec::new(),
            lookup: None,
            queue: Queue::default(),
            events: Rc::default(),
            broken: Violations::default(),
            revision,
            busy_until: 0,
            is_handing_over: false,
            handed_over: 0,
        };
        world.assign_keys();
        world.ranges = Ranges::first(&world).map(Rc::new);
        world.confirmed_holders = world.holders.clone();
        world.announce_start();
        world.update_checks(0, None);
        world.schedule_overload_failures(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, pending)) = self.queue.pop(to) {
            match pending {
                Pending::HandoverEnds => self.finish_handover(at),
                Pending::Narration(event) => Rc::make_mut(&mut self.events).push(event),
                Pending::ServerFails(id) => {
                    // If several servers fail at the same time, the keys are reassigned only once.
                    let mut all = vec![id];
                    self.queue.retain(|when, pending| match pending {
                        Pending::ServerFails(other) if when == at => {
                            all.push(*other);
                            false
                        }
                        _ => true,
                    });
                    self.fail_servers(at, &all, Cause::Overload(id));
                }
            }
        }
    }

    fn settled(&self) -> Micros {
        self.queue.last_at().unwrap_or(0).max(self.motion_ends())
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    /// Estimates the memory used by this state in bytes, excluding data shared with `earlier`.
    fn bytes(&self, earlier: &World) -> usize {
        let list = |now: &Rc<Vec<u16>>, then: &Rc<Vec<u16>>| {
            if Rc::ptr_eq(now, then) { 0 } else { 2 * now.len() }
        };
        let placement = if Rc::ptr_eq(&self.placement, &earlier.placement) {
            0
        } else {
            self.placement.bytes()
        };
        let transfers =
            |world: &World| world.change.as_ref().map(|change| change.transfers.clone());
        let moving = transfers(self)
            .filter(|now| transfers(earlier).is_none_or(|then| !Rc::ptr_eq(now, &then)));
        let holders = if Rc::ptr_eq(&self.holders, &self.owner) {
            0
        } else {
            list(&self.holders, &earlier.holders)
        };
        let is_shared =
            |now: &&Rc<Ranges>| earlier.ranges.as_ref().is_some_and(|then| Rc::ptr_eq(now, then));
        placement
            + self
                .ranges
                .as_ref()
                .filter(|now| !is_shared(now))
                .map_or(0, |ranges| ranges.memory_bytes())
            + list(&self.owner, &earlier.owner)
            + holders
            + list(&self.slots, &earlier.slots)
            + moving.map_or(0, |moving| std::mem::size_of::<Transfer>() * moving.len())
            + std::mem::size_of::<Server>() * self.servers.len()
            + std::mem::size_of::<Failure>() * self.failures.len()
    }
}

impl World {
    pub fn log_event(
        &mut self,
        at: Micros,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<draw::scene::Subject>,
    ) {
        Rc::make_mut(&mut self.events).push(Event { at, head, text, tone, subject });
    }

    pub(super) fn bump_revision(&mut self, what: &impl Hash) {
        self.revision = sim::digest(&(self.revision, sim::digest(what)));
    }

    pub fn up(&self) -> impl Iterator<Item = (u16, &Server)> {
        self.servers
            .iter()
            .enumerate()
            .filter(|(_, s)| s.state == State::Up)
            .map(|(id, s)| (id as u16, s))
    }

    /// When the last of the example lookups is over.
    pub fn example_lookups_end(&self) -> Micros {
        self.setup.settings.lookup_seconds * SECOND
    }

    /// When the last key, lookup or request of the picture comes to rest.
    pub fn motion_ends(&self) -> Micros {
        let lookup_ends = self.lookup.as_ref().map_or(0, |lookup| lookup.ends_at());
        let hot_requests_end =
            self.hot.and(self.change.as_ref()).map_or(0, |change| change.at + OVERLOAD_GRACE);
        self.busy_until.max(lookup_ends).max(hot_requests_end).max(self.example_lookups_end())
    }

    pub fn has_weights(&self) -> bool {
        self.up().any(|(_, server)| server.weight != 100)
    }

    pub fn state_of(&self, id: u16) -> Option<State> {
        self.servers.get(usize::from(id)).map(|server| server.state)
    }

    /// Whether a server can send the data that it has.
    pub fn has_data(&self, id: u16) -> bool {
        matches!(self.state_of(id), Some(State::Up | State::Leaving(_)))
    }

    /// The servers of the key with this rank, the owner first.
    pub fn holders_of(&self, rank: u32) -> &[u16] {
        self.holders
            .chunks(self.setup.settings.replication_factor)
            .nth(rank as usize)
            .unwrap_or_default()
    }

    /// Whether the sender no longer has to store the key afterwards.
    pub fn relieves_sender(&self, transfer: &Transfer) -> bool {
        !self.holders_of(transfer.rank).contains(&transfer.from)
    }

    /// A server's limit in requests per second: its capacity if set, otherwise the load bound.
    pub fn load_limit(&self) -> Option<u64> {
        self.setup.capacity.or(self.bound)
    }

    /// Whether the run is about requests per second, and not about keys.
    pub fn counts_requests(&self) -> bool {
        self.load_limit().is_some() || self.hot.is_some()
    }

    /// The requests/s for all keys together.
    pub fn total_requests(&self) -> u64 {
        let base = self.setup.keys.len() as u64;
        base + self.hot.map_or(0, |(_, share)| self.extra_requests(share))
    }

    /// The extra requests per second that the hot key needs to reach `share` per cent of all
    /// requests.
    pub fn extra_requests(&self, share: u32) -> u64 {
        let others = (self.setup.keys.len() as u64).saturating_sub(1);
        let share = u64::from(share.min(90));
        (others * share / (100 - share)).saturating_sub(1)
    }

    fn requests_per_key(&self) -> Vec<u64> {
        let mut units = vec![1; self.setup.keys.len()];
        if let Some((id, share)) = self.hot
            && let Some(unit) = units.get_mut(id as usize)
        {
            *unit += self.extra_requests(share);
        }
        units
    }

    /// Uses the current placement to compute the owner and the holders of each key, and the load of
    /// each server.
    pub(super) fn assign_keys(&mut self) {
        self.racks = Rc::new(Racks::new(self.up().map(|(_, server)| server.rack).collect()));
        let setup = self.setup.clone();
        let n = setup.position.len();
        let copies = setup.settings.replication_factor;
        let id_of = |index: u32| self.live.get(index as usize).copied().unwrap_or(NONE);
        let mut owner: Vec<u16> = Vec::with_capacity(n);
        let mut bounded_loads = None;
        if setup.settings.placement == KeyPlacement::Bounded {
            let by_id: Vec<u64> =
                setup.rank.iter().map(|rank| setup.position[*rank as usize]).collect();
            let found: Bounded = bounded(
                &self.placement,
                &by_id,
                &self.requests_per_key(),
                self.live.len() as u32,
                setup.settings.load_bound.0 as u32,
            );
            owner.extend(
                setup
                    .order
                    .iter()
                    .map(|id| found.owner.get(*id as usize).map_or(NONE, |index| id_of(*index))),
            );
            bounded_loads = Some(found);
        } else if self.placement.needs_key() {
            let find = |id: &u32| self.placement.owner(setup.keys.get(*id)).map_or(NONE, id_of);
            owner.extend(setup.order.iter().map(find));
        } else {
            let mut indices = Vec::with_capacity(n);
            self.placement.owners_of_sorted(&setup.position, &mut indices);
            owner.extend(indices.into_iter().map(id_of));
        }
        let holders = if copies == 1 {
            None
        } else {
            let mut all = vec![NONE; n * copies];
            let mut found = Vec::new();
            for rank in 0..n {
                found.clear();
                if self.placement.needs_key() {
                    self.placement.replicas(setup.keys.get(setup.order[rank]), copies, &mut found);
                } else {
                    self.replicas_at(setup.position[rank], copies, &mut found);
                }
                let first = owner[rank];
                let others = found.iter().map(|index| id_of(*index)).filter(|id| *id != first);
                for (place, id) in std::iter::once(first).chain(others).take(copies).enumerate() {
                    all[rank * copies + place] = id;
                }
            }
            Some(all)
        };
        for server in &mut self.servers {
            server.keys = 0;
            server.load = 0;
            server.held = 0;
        }
        // A key without a server has the owner `NONE`, and counts nowhere.
        for id in &owner {
            if let Some(server) = self.servers.get_mut(usize::from(*id)) {
                server.keys += 1;
                server.load += 1;
            }
        }
        self.spilled = Rc::default();
        self.bound = None;
        if let Some(found) = bounded_loads {
            for server in &mut self.servers {
                server.load = 0;
            }
            for (index, load) in found.load.iter().enumerate() {
                let id = self.live.get(index).copied().unwrap_or(NONE);
                match self.servers.get_mut(usize::from(id)) {
                    Some(server) => server.load = *load,
                    None => impossible!("only running servers have a load"),
                }
            }
            let spilled = found.spilled.iter().map(|(key, index, units)| {
                let id = self.live.get(*index as usize).copied().unwrap_or(NONE);
                (setup.rank.get(*key as usize).copied().unwrap_or(0), id, *units)
            });
            self.spilled = Rc::new(spilled.collect());
            self.bound = Some(found.bound);
        } else if let Some((id, share)) = self.hot {
            let extra = self.extra_requests(share);
            let at = setup
                .rank
                .get(id as usize)
                .and_then(|rank| owner.get(*rank as usize))
                .copied()
                .unwrap_or(NONE);
            if let Some(server) = self.servers.get_mut(usize::from(at)) {
                server.load += extra;
            }
        }
        self.owner = Rc::new(owner);
        self.holders = holders.map_or_else(|| self.owner.clone(), Rc::new);
        for id in self.holders.iter() {
            if let Some(server) = self.servers.get_mut(usize::from(*id)) {
                server.held += 1;
            }
        }
    }

    /// The index of key `id` in `Setup::order`; `None` if there is no such key.
    pub fn rank_of(&self, id: u32) -> Option<usize> {
        self.setup.rank.get(id as usize).map(|rank| *rank as usize)
    }
}

impl Server {
    pub fn shown_name(&self) -> &str {
        self.alias.0.as_ref().unwrap_or(&self.name)
    }

    pub(super) fn new(name: Rc<str>, weight: u32, tokens: Vec<i64>, rack: u16) -> Server {
        Server {
            name,
            alias: Alias::default(),
            weight,
            tokens: Rc::new(tokens),
            token_origin: TokenOrigin::Given,
            rack,
            state: State::Up,
            keys: 0,
            load: 0,
            held: 0,
            fails_at: None,
            returned: false,
        }
    }
}

/// The plural suffix for a count of `n`: empty for 1, otherwise “s”.
pub fn plural(n: i64) -> &'static str {
    if n == 1 { "" } else { "s" }
}
