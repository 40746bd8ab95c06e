//! What readers see in place of the model's numbers: the shop's Ann, mug and $9, plain things, or
//! an author's names.

use crate::key_names::{KEYS, KeyNames, plain_key};
use crate::settings::Settings;
use crate::types::{ClientId, KeyId, NodeId, Place, Version};
use draw::scene::Token;
use explainer::overlay::{MOST_NAMES, note_length};
use explainer::words::{capitalised, shortened};
use explainer::{NameGroup, Names, ShortNames};
use sketch::{Product, Sketch, Text, hue};

const CLIENTS: &str = "clients";
const CACHE: &str = "cache";
const DATABASE: &str = "database";
pub const GROUPS: [&str; 4] = [CLIENTS, CACHE, DATABASE, KEYS];

/// The length to which a note shortens a name.
pub const NOTE_LETTERS: usize = 18;
const PEOPLE: [&str; 8] = ["Ann", "Ben", "Cy", "Dee", "Eli", "Fay", "Gus", "Hal"];
/// In dollars, in the order of `Product::ALL`.
const FIRST_PRICES: [u32; Product::ALL.len()] = [8, 12, 30, 15, 20, 4, 1, 6];
/// The number of colours that `hue` has.
pub const HUES: usize = 6;
const KINDS: u32 = Product::ALL.len() as u32;

/// The names that replace the shop's, if there are any.
pub struct OwnNames(Option<ShortNames>);

impl OwnNames {
    fn new(count: usize, name: &dyn Fn(usize) -> Option<String>) -> OwnNames {
        OwnNames((0..count).map(name).collect::<Option<_>>().map(ShortNames::of))
    }

    fn within(&self, index: usize, letters: usize) -> Option<String> {
        Some(self.0.as_ref()?.within(index, letters))
            .filter(|form| !form.is_empty())
            .map(String::from)
    }

    pub fn label(&self, sketch: &Sketch, index: usize, room: f32) -> Option<Text> {
        Some(sketch.name_within(self.0.as_ref()?, index, room))
    }

    /// A member's form at the first length at which the whole group fits into a width in small
    /// type.
    pub fn small_form(&self, sketch: &Sketch, index: usize, room: f32) -> Option<String> {
        let levels = self.0.as_ref()?.levels();
        let fits = |form: &String| sketch.width_of(&Text::name(form).small()) <= room;
        levels.iter().find(|forms| forms.iter().all(fits)).or(levels.last())?.get(index).cloned()
    }
}

pub struct Naming {
    names: Names,
    /// Named keys are no products, so they are plain, too.
    pub is_plain: bool,
    caches: usize,
    is_local: bool,
    pub own_clients: OwnNames,
    pub own_caches: OwnNames,
    pub own_database: OwnNames,
    own_keys: Option<KeyNames>,
}

impl Naming {
    pub fn new(settings: &Settings, names: &Names) -> Naming {
        let is_plain = names.is_plain() || names.has(KEYS);
        let client =
            |index| names.get(CLIENTS, index).or(is_plain.then(|| default_client(index, is_plain)));
        let own = |group, count| OwnNames::new(count, &|index| names.get(group, index));
        let caches = if settings.cached() { settings.nodes as usize } else { 0 };
        Naming {
            names: names.clone(),
            is_plain,
            caches,
            is_local: settings.is_local(),
            own_clients: OwnNames::new(settings.clients, &client),
            own_caches: own(CACHE, caches),
            own_database: own(DATABASE, 1),
            own_keys: KeyNames::new(names),
        }
    }

    pub fn groups(&self, settings: &Settings) -> Vec<NameGroup> {
        let group = |key, label, count, name: &dyn Fn(usize) -> String| NameGroup {
            key,
            label,
            defaults: (0..count).map(name).collect(),
            colours: Vec::new(),
        };
        let key = |index| self.default_key(index as KeyId).trim_start_matches("the ").into();
        let mut groups = vec![
            group(CLIENTS, "Clients", settings.clients, &|index| {
                default_client(index, self.is_plain)
            }),
            group(CACHE, "Cache", self.caches, &|index| {
                if self.is_local {
                    "local cache".into()
                } else if self.caches == 1 {
                    "Cache".into()
                } else {
                    format!("Cache {}", index + 1)
                }
            }),
            group(DATABASE, "Database", 1, &|_| "Database".into()),
            group(KEYS, "Keys", MOST_NAMES.min(settings.keys as usize), &key),
        ];
        groups.retain(|group| !settings.is_steady && !group.defaults.is_empty());
        groups
    }

    pub fn has_named_clients(&self) -> bool {
        self.names.has(CLIENTS)
    }

    pub fn has_named_keys(&self) -> bool {
        self.own_keys.is_some()
    }

    pub fn has_named_machines(&self) -> bool {
        [CLIENTS, CACHE, DATABASE].iter().any(|group| self.names.has(group))
    }

    pub fn client(&self, client: ClientId) -> String {
        self.client_within(client, usize::MAX)
    }

    pub fn client_within(&self, client: ClientId, letters: usize) -> String {
        self.own_clients
            .within(client.into(), letters)
            .unwrap_or_else(|| default_client(client.into(), self.is_plain))
    }

    /// “the cache”, “cache 2” among shards, or “Ann’s cache” if it is local.
    pub fn cache(&self, id: NodeId) -> String {
        self.names.get(CACHE, id.into()).unwrap_or_else(|| {
            if self.is_local {
                self.client(id) + "’s cache"
            } else if self.caches < 2 {
                "the cache".into()
            } else {
                format!("cache {}", id + 1)
            }
        })
    }

    /// A head begins a sentence. Our words get a capital there, and names keep their case.
    pub fn cache_head(&self, id: NodeId) -> String {
        self.names.get(CACHE, id.into()).unwrap_or_else(|| {
            if self.is_local { self.cache(id) } else { capitalised(&self.cache(id)) }
        })
    }

    pub fn database(&self) -> String {
        self.names.get(DATABASE, 0).unwrap_or_else(|| "the database".into())
    }

    pub fn database_head(&self) -> String {
        self.names.get(DATABASE, 0).unwrap_or_else(|| "The database".into())
    }

    /// The name of a lane over time, for a column of this width.
    pub fn lane(&self, sketch: &Sketch, party: Place, room: f32) -> String {
        match party {
            Place::Client(id) => self
                .own_clients
                .small_form(sketch, id.into(), room)
                .unwrap_or_else(|| self.client(id)),
            Place::Node(id) => self
                .own_caches
                .small_form(sketch, id.into(), room)
                .unwrap_or_else(|| "cache".into()),
            Place::Db => {
                self.own_database.small_form(sketch, 0, room).unwrap_or_else(|| "database".into())
            }
        }
    }

    fn default_key(&self, key: KeyId) -> String {
        let product = Product::nth(key as usize).name();
        match key / KINDS {
            _ if self.is_plain => plain_key(key),
            0 => format!("the {product}"),
            round => format!("{product} {}", round + 1),
        }
    }

    /// “the mug”, and “mug 2” once the shapes repeat; or “key:1”.
    pub fn key(&self, key: KeyId) -> String {
        self.own_keys.as_ref().map_or_else(|| self.default_key(key), |own| own.whole(key))
    }

    pub fn key_head(&self, key: KeyId) -> String {
        if self.is_plain { self.key(key) } else { capitalised(&self.key(key)) }
    }

    /// A key in a note.
    pub fn brief_key(&self, key: KeyId) -> String {
        let name = self.key(key);
        match &self.own_keys {
            Some(own) if note_length(&name) > NOTE_LETTERS => {
                shortened(&own.short(key), NOTE_LETTERS)
            }
            _ => name,
        }
    }

    pub fn brief_key_head(&self, key: KeyId) -> String {
        if self.is_plain { self.brief_key(key) } else { self.key_head(key) }
    }

    /// What a plain key's card may say, the longest text first.
    pub fn key_forms(&self, key: KeyId) -> Vec<String> {
        match &self.own_keys {
            Some(own) => own.forms(key),
            None => vec![self.key(key), (key + 1).to_string()],
        }
    }

    /// Each time a shape repeats, it takes the next colour, but never that of its first product.
    pub fn colour(&self, key: KeyId) -> Token {
        if self.is_plain {
            return hue(key as usize);
        }
        let first = (0..HUES).position(|index| hue(index) == Product::nth(key as usize).colour());
        let shift = (key / KINDS).checked_sub(1).map_or(0, |round| 1 + round as usize % (HUES - 1));
        hue(first.unwrap_or(0) + shift)
    }

    /// “$9”, or “v2”. Each write raises a price by a dollar, so the higher price is the newer one.
    pub fn value(&self, key: KeyId, version: Version) -> String {
        if self.is_plain {
            return format!("v{}", version + 1);
        }
        format!("${}", FIRST_PRICES[(key % KINDS) as usize] + key / KINDS % KINDS + version)
    }

    /// What a client reads or writes: “the price of the mug”, or “key:1”.
    pub fn value_of(&self, key: KeyId) -> String {
        if self.is_plain { self.brief_key(key) } else { format!("the price of {}", self.key(key)) }
    }

    pub fn key_noun(&self) -> &'static str {
        if self.is_plain { "key" } else { "product" }
    }

    pub fn value_noun(&self) -> &'static str {
        if self.is_plain { "value" } else { "price" }
    }

    /// Joins a key to its value in a sentence.
    pub fn value_verb(&self) -> &'static str {
        if self.is_plain { "is at" } else { "costs" }
    }
}

pub fn default_client(index: usize, is_plain: bool) -> String {
    if is_plain { format!("app-{}", index + 1) } else { PEOPLE[index % PEOPLE.len()].into() }
}
