//! The contents of a cache or a CDN. All machines of a part share one eviction policy.
//!
//! Two structures describe them. `room` runs the real eviction policy, and decides which keys are
//! resident. `copies` says for each record (a group of neighbouring keys, see `Records`) whether
//! its copy is still valid. A cache starts warm, as if it had been running for long.

use super::calls::{Request, Value};
use super::plan::{Plan, has_versions};
use crate::model::choices::{Content, OnWrite};
use crate::model::design::Op;
use crate::model::kinds::Kind;
use crate::model::options::Key;
use crate::model::report::KeyGroup;
use crate::model::topology;
use crate::model::units::WHOLE;
use caching::Cache;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};

/// Keys are grouped only so far that a cache has this many entries.
const FEWEST_ENTRIES: u64 = 64;
const MAX_WARMING_READS: u64 = 60_000;

/// The state of the cached copy of one record.
#[derive(Clone, Copy, Hash)]
enum Held {
    /// From before the run. Whether it is still valid is drawn when it is first read.
    Warm,
    Invalid,
    /// Forgotten in a fault.
    Emptied,
    Valid {
        value: Value,
        expires_ms: u32,
    },
}

#[derive(Clone, Hash)]
pub struct Copies {
    /// Which keys have room. An entry stands for `width` neighbouring keys.
    room: Cache,
    width: u32,
    /// For each record.
    copies: Vec<Held>,
    ttl: Micros,
    on_write: OnWrite,
    /// The clients whose reads have warmed it, and the part that those reads came from.
    clients: Option<usize>,
    origin: Option<u8>,
    /// The chance that a write was the last thing to happen to a key and deleted it, in millionths.
    deleted: u64,
}

impl Copies {
    pub fn new(plan: &Plan, index: usize) -> Copies {
        let design = &plan.design;
        let part = &design.parts[index];
        let reaches = |from: usize, op: Op| {
            topology::sends(design, from, op)
                && topology::contains(
                    topology::reach(design, from, &|wire| wire.is_taken_by(from, op)),
                    index,
                )
        };
        let rate = |from: &usize| design.parts[*from].get(Key::Rate);
        let clients =
            (0..design.parts.len()).filter(|from| reaches(*from, Op::Read)).max_by_key(rate);
        // The values come from a database or a store behind this part, or behind its caller if it
        // is a look-aside cache.
        let caller = design.wires_to(index).find(|wire| wire.reads && plan.parts[index].is_aside);
        let behind =
            topology::reach(design, caller.map_or(index, |wire| wire.from), &|wire| wire.reads);
        let origin =
            topology::members(behind).find(|other| has_versions(design.parts[*other].kind));
        let on_write = if part.kind == Kind::Cdn { OnWrite::Keep } else { part.chosen() };
        let deleters = clients.filter(|from| {
            on_write == OnWrite::Delete
                && design.parts[*from].chosen::<Content>() == Content::Changing
                && reaches(*from, Op::Write)
        });
        // To save memory, a sampled run or a large key space lets one entry stand for several keys.
        let size = part.get(Key::Size) * part.machines();
        let width = (plan.scale.min(size / FEWEST_ENTRIES) as u32)
            .max(plan.keys.div_ceil(plan.max_records));
        let entries = ((size + u64::from(width / 2)) / u64::from(width))
            .min(2 * u64::from(plan.keys.div_ceil(width)));
        let mut copies = Copies {
            room: Cache::new(part.chosen(), entries, plan.seed),
            width,
            copies: vec![Held::Warm; plan.records.count as usize],
            ttl: part.get(Key::Ttl),
            on_write,
            clients,
            origin: origin.map(|origin| origin as u8),
            deleted: deleters.map_or(0, |from| design.parts[from].get(Key::Writes)),
        };
        copies.warm(plan);
        copies
    }

    /// Fills the room with the most popular keys, and lets reads replace them as the policy will.
    fn warm(&mut self, plan: &Plan) {
        let Some(clients) = self.clients.and_then(|part| plan.parts[part].clients.as_ref()) else {
            return;
        };
        let capacity = self.room.capacity();
        let all_entries = u64::from(clients.popularity.keys().div_ceil(self.width));
        for entry in (0..capacity.min(all_entries) as u32).rev() {
            self.room.request(entry);
        }
        if capacity >= all_entries {
            return;
        }

        let mut random = stream(plan.seed, "warming");
        let max_reads = MAX_WARMING_READS.min(plan.max_records.into());
        for _ in 0..(6 * capacity).clamp(2_000, max_reads) {
            self.room.request(clients.popularity.key(random.unit()) / self.width);
        }
    }

    /// Draws whether a copy from before the run is still valid, and when it expires.
    fn aged(&self, plan: &Plan, request: &Request, random: &mut Stream) -> Held {
        let Some(clients) = self.clients.and_then(|part| plan.parts[part].clients.as_ref()) else {
            return Held::Invalid;
        };
        if random.unit() * (WHOLE as f64) < self.deleted as f64 {
            return Held::Invalid;
        }
        let value = Value { source: self.origin, version: 0 };
        if self.ttl == 0 {
            return Held::Valid { value, expires_ms: u32::MAX };
        }
        // A copy lives for its time, and is then missing until the next read. The run starts
        // anywhere in that cycle.
        let reads = (clients.rate * (WHOLE - clients.writes)) as f64 / WHOLE as f64;
        let missing = SECOND as f64 / (reads * clients.popularity.chance(request.key));
        let left = random.unit() * (self.ttl as f64 + missing) - missing;
        Held::Valid { value, expires_ms: in_ms(plan.stretched(left as Micros, request.record)) }
    }

    /// Looks up a key. `None` is a miss.
    pub fn read(
        &mut self,
        plan: &Plan,
        now: Micros,
        request: &Request,
        random: &mut Stream,
    ) -> Option<Value> {
        let record = request.record as usize;
        if !self.room.hit(request.key / self.width) {
            return None;
        }
        if matches!(self.copies[record], Held::Warm) {
            self.copies[record] = self.aged(plan, request, random);
        }
        match self.copies[record] {
            Held::Valid { value, expires_ms } if in_ms(now) < expires_ms => Some(value),
            _ => None,
        }
    }

    pub fn fill(&mut self, plan: &Plan, now: Micros, request: &Request, value: Value) {
        let entry = request.key / self.width;
        if !self.room.contains(entry) {
            self.room.insert(entry, 1, &mut Vec::new());
        }
        let expires_ms = if self.ttl == 0 {
            u32::MAX
        } else {
            in_ms(now + plan.stretched(self.ttl, request.record))
        };
        self.copies[request.record as usize] = Held::Valid { value, expires_ms };
    }

    pub fn write(&mut self, plan: &Plan, now: Micros, request: &Request) {
        if plan.is_immutable(request) {
            return;
        }
        match self.on_write {
            OnWrite::Set => self.fill(
                plan,
                now,
                request,
                Value { source: self.origin, version: request.version },
            ),
            OnWrite::Delete => self.delete(plan, request.record),
            OnWrite::Keep => {}
        }
    }

    /// Drops a copy in a crash or when the cache is emptied.
    pub fn forget(&mut self, plan: &Plan, record: u32) {
        self.delete(plan, record);
        self.copies[record as usize] = Held::Emptied;
    }

    /// The keys in groups of equal size, the most popular first.
    pub fn key_groups(&self, plan: &Plan, count: u32) -> Vec<KeyGroup> {
        /// How many keys of a group are looked up.
        const PROBES: u32 = 40;
        let Some(clients) = self.clients.and_then(|part| plan.parts[part].clients.as_ref()) else {
            return Vec::new();
        };
        let zipf = &clients.popularity;
        let count = count.min(clients.popularity.keys());
        let start = |group: u32| {
            zipf.quantile((u64::from(zipf.keys()) * u64::from(group) / u64::from(count)) as u32)
        };
        let is_held = |key: &u32| {
            let copy = self.copies.get(plan.records.of(*key) as usize);
            self.room.contains(key / self.width)
                && matches!(copy, Some(Held::Warm | Held::Valid { .. }))
        };
        let group = |group: u32| {
            let from = start(group);
            let reads = start(group + 1) - start(group);
            let probes = (0..PROBES)
                .map(|probe| zipf.key(from + reads * (f64::from(probe) + 0.5) / f64::from(PROBES)));
            let held = probes.filter(is_held).count() as u64 * WHOLE / u64::from(PROBES);
            KeyGroup { reads: (reads * WHOLE as f64) as u64, held }
        };
        (0..count).map(group).collect()
    }

    pub fn is_emptied(&self, record: u32) -> bool {
        matches!(self.copies[record as usize], Held::Emptied)
    }

    fn delete(&mut self, plan: &Plan, record: u32) {
        self.copies[record as usize] = Held::Invalid;
        if plan.records.size(record) == self.width {
            self.room.remove(plan.records.first_key(record) / self.width);
        }
    }
}

fn in_ms(time: Micros) -> u32 {
    u32::try_from(time / MS).unwrap_or(u32::MAX)
}
