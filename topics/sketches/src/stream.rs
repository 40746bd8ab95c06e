//! The stream, with an index that gives the true answers for any beginning of it. A run shares it
//! between all its states.

use crate::settings::{Mix, Settings};
use sim::random::stream;
use sim::zipf::LogUniform;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The names of generated items, from the most popular one. Further items have a number too:
/// “fig1”.
const FRUITS: [&str; 24] = [
    "fig", "pear", "lime", "plum", "date", "kiwi", "mango", "apple", "lemon", "melon", "peach",
    "grape", "guava", "olive", "yuzu", "sloe", "cherry", "quince", "papaya", "lychee", "banana",
    "orange", "pomelo", "durian",
];
/// Generated response times are log-normal, with this median in ms and this deviation of their
/// logarithm.
const MEDIAN_TIME: f64 = 80.0;
const TIME_SPREAD: f64 = 0.45;

pub fn generated_name(id: u32) -> Cow<'static, str> {
    let round = id as usize / FRUITS.len();
    let fruit = FRUITS[id as usize % FRUITS.len()];
    if round == 0 { fruit.into() } else { [fruit, &round.to_string()].concat().into() }
}

/// The inverse of `generated_name`.
fn generated_id(name: &str) -> Option<u32> {
    let (fruit, round) =
        name.split_at(name.find(|c: char| c.is_ascii_digit()).unwrap_or(name.len()));
    let round: u32 = if round.is_empty() { 0 } else { round.parse().ok()? };
    let index = FRUITS.iter().position(|known| *known == fruit)?;
    let id = round.checked_mul(FRUITS.len() as u32)?.checked_add(index as u32)?;
    (generated_name(id) == name).then_some(id)
}

/// The reader's items, numbered in the order in which they first come.
#[derive(Default)]
pub struct Names {
    list: Vec<Rc<str>>,
    ids: BTreeMap<Rc<str>, u32>,
}

impl Names {
    pub fn id(&mut self, name: &str) -> u32 {
        self.ids.get(name).copied().unwrap_or_else(|| {
            let id = self.list.len() as u32;
            let name = Rc::<str>::from(name);
            self.list.push(name.clone());
            self.ids.insert(name, id);
            id
        })
    }
}

/// The first arrival of an item.
struct Debut {
    position: u32,
    /// The length of the names of all distinct items up to this one.
    name_bytes: u32,
}

pub struct Stream {
    /// `None`: the items are generated.
    names: Option<Names>,
    ids: Vec<u32>,
    /// The response time of each arrival in ms. Empty if there are none, or none are needed.
    times: Vec<u16>,
    /// The positions of all arrivals, grouped by item. The positions of the item `id` begin at
    /// `starts[id]`.
    positions: Vec<u32>,
    starts: Vec<u32>,
    debuts: Vec<Debut>,
    /// For each of two servers, the positions at which it sees an item for the first time.
    server_debuts: [Vec<u32>; 2],
    digest: u64,
}

impl Hash for Stream {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

/// Which of two servers takes the item at this position.
pub fn server_of(position: u32) -> usize {
    position as usize % 2
}

impl Stream {
    pub fn generated(settings: &Settings, seed: u64) -> Stream {
        let mut choices = stream(seed, "items");
        let mut delays = stream(seed, "times");
        let distinct = settings.distinct.max(1);
        let popularity = LogUniform::new(distinct);
        let ids = (0..settings.items).map(|position| match settings.mix {
            Mix::Zipf => popularity.key(choices.unit()),
            Mix::Even => choices.below(distinct),
            Mix::InTurn => position % distinct,
        });
        let timed = if settings.is_timed() { settings.items } else { 0 };
        let times =
            (0..timed.div_ceil(2)).flat_map(|_| <[f64; 2]>::from(delays.normal_pair(libm::log)));
        let times =
            times.map(|normal| libm::round(MEDIAN_TIME * libm::exp(TIME_SPREAD * normal)) as u16);
        Stream::new(None, ids.collect(), times.take(timed as usize).collect())
    }

    pub fn new(names: Option<Names>, ids: Vec<u32>, times: Vec<u16>) -> Stream {
        let id_count = ids.iter().max().map_or(0, |highest| *highest as usize + 1);
        let mut starts = vec![0; id_count + 1];
        // A counting sort: each item's arrivals are counted, and the running sums are the starts.
        for id in &ids {
            starts[*id as usize + 1] += 1;
        }
        for id in 0..id_count {
            starts[id + 1] += starts[id];
        }

        let digest = sim::digest(&(names.as_ref().map(|names| &names.list), &ids, &times));
        let mut positions = vec![0; ids.len()];
        let mut next = starts.clone();
        let mut debuts = Vec::new();
        let mut server_debuts = [Vec::new(), Vec::new()];
        let mut seen_by = vec![[false; 2]; id_count];
        let mut name_bytes = 0;
        for (position, id) in (0..).zip(&ids) {
            let index = *id as usize;
            let server = server_of(position);
            if next[index] == starts[index] {
                name_bytes += name_of(names.as_ref(), *id).len() as u32;
                debuts.push(Debut { position, name_bytes });
            }
            if !seen_by[index][server] {
                seen_by[index][server] = true;
                server_debuts[server].push(position);
            }
            positions[next[index] as usize] = position;
            next[index] += 1;
        }
        debuts.shrink_to_fit();
        Stream { names, ids, times, positions, starts, debuts, server_debuts, digest }
    }

    pub fn length(&self) -> u32 {
        self.ids.len() as u32
    }

    pub fn has_times(&self) -> bool {
        !self.times.is_empty()
    }

    pub fn item(&self, position: u32) -> Option<Cow<'_, str>> {
        self.ids.get(position as usize).map(|id| name_of(self.names.as_ref(), *id))
    }

    pub fn time(&self, position: u32) -> Option<u16> {
        self.times.get(position as usize).copied()
    }

    /// The positions at which an item comes among the first `length`.
    pub fn arrivals(&self, item: &str, length: u32) -> &[u32] {
        let id = match &self.names {
            Some(names) => names.ids.get(item).copied(),
            None => generated_id(item),
        };
        id.map_or(&[], |id| self.arrivals_of(id, length))
    }

    fn arrivals_of(&self, id: u32, length: u32) -> &[u32] {
        let Some(&[from, to, ..]) = self.starts.get(id as usize..) else { return &[] };
        let all = &self.positions[from as usize..to as usize];
        &all[..all.partition_point(|position| *position < length)]
    }

    /// This many of the most frequent items among the first `length`, the most frequent one first.
    pub fn most_frequent(
        &self,
        how_many: usize,
        length: u32,
    ) -> impl Iterator<Item = Cow<'_, str>> {
        // The counts with their items' ids, the highest first.
        let mut best: Vec<(usize, u32)> = Vec::new();
        for (id, bounds) in (0..).zip(self.starts.windows(2)) {
            let to_beat =
                if best.len() < how_many { 0 } else { best.last().map_or(0, |(count, _)| *count) };
            // Most items are too rare even in the whole stream.
            let count = if (bounds[1] - bounds[0]) as usize > to_beat {
                self.arrivals_of(id, length).len()
            } else {
                0
            };
            if count > to_beat {
                best.insert(best.partition_point(|(higher, _)| *higher >= count), (count, id));
                best.truncate(how_many);
            }
        }
        best.into_iter().map(|(_, id)| name_of(self.names.as_ref(), id))
    }

    fn debuts(&self, length: u32) -> &[Debut] {
        &self.debuts[..self.debuts.partition_point(|debut| debut.position < length)]
    }

    /// The distinct items among the first `length`, in the order in which they first came.
    pub fn distinct(&self, length: u32) -> impl ExactSizeIterator<Item = Cow<'_, str>> {
        self.debuts(length).iter().map(|debut| self.item(debut.position).unwrap_or_default())
    }

    pub fn distinct_on(&self, server: usize, length: u32) -> usize {
        self.server_debuts
            .get(server)
            .map_or(0, |debuts| debuts.partition_point(|position| *position < length))
    }

    /// The length of the names of the distinct items among the first `length`.
    pub fn name_bytes(&self, length: u32) -> u32 {
        self.debuts(length).last().map_or(0, |debut| debut.name_bytes)
    }
}

fn name_of(names: Option<&Names>, id: u32) -> Cow<'_, str> {
    match names {
        Some(names) => names.list.get(id as usize).map_or("", |name| name).into(),
        None => generated_name(id),
    }
}
