//! What readers see in place of the model's numbers: the shop's Ann, mug and $9, plain things, or
//! an author's names.

use crate::model::entry::Entry;
use crate::picture::looks::person_colour;
use crate::protocol::Protocol;
use crate::settings::Settings;
use crate::types::{ClientId, KeyId, NodeId, NodeSet, Value, letter, members};
use explainer::words::{capitalised, listed};
use explainer::{NameGroup, Names, ShortNames};
use sketch::{Product, Sketch, Text};

const REPLICAS: &str = "replicas";
const CLIENTS: &str = "clients";
const KEYS: &str = "keys";
pub const GROUPS: [&str; 3] = [REPLICAS, CLIENTS, KEYS];

const PEOPLE: [&str; 8] = ["Ann", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gus", "Hana"];
const FIRST_PRICE: Value = 8;
/// The length to which a name is shortened on a card or a tag that has other words, too.
pub const TAG_LETTERS: usize = 10;

/// The names that replace the letters or the people, if there are any.
pub struct OwnNames(Option<ShortNames>);

impl OwnNames {
    fn new(count: usize, name: &dyn Fn(usize) -> Option<String>) -> OwnNames {
        OwnNames((0..count).map(name).collect::<Option<_>>().map(ShortNames::of))
    }

    pub fn exist(&self) -> bool {
        self.0.is_some()
    }

    fn within(&self, index: usize, letters: usize) -> Option<String> {
        Some(self.0.as_ref()?.within(index, letters).into())
    }

    /// The longest forms that all fit into a width, or else the shortest.
    fn fitting(&self, sketch: &Sketch, room: f32) -> Option<&Vec<String>> {
        let levels = self.0.as_ref()?.levels();
        levels.iter().find(|forms| widest(sketch, forms) <= room).or(levels.last())
    }

    /// How much of a width the labels take.
    pub fn width(&self, sketch: &Sketch, room: f32) -> f32 {
        self.fitting(sketch, room).map_or(0.0, |forms| widest(sketch, forms) + sketch.space.tiny)
    }

    pub fn label(&self, sketch: &Sketch, index: usize, room: f32) -> Option<Text> {
        Some(
            Text::name(self.fitting(sketch, room)?.get(index)?)
                .small()
                .or(&(index + 1).to_string()),
        )
    }
}

fn widest(sketch: &Sketch, forms: &[String]) -> f32 {
    forms.iter().map(|form| sketch.width_of(&Text::name(form).small())).fold(0.0, f32::max)
}

pub struct Naming {
    names: Names,
    /// Named keys are no products, so they are plain, too.
    pub is_plain: bool,
    pub own_nodes: OwnNames,
    pub own_clients: OwnNames,
}

impl Naming {
    pub fn new(settings: &Settings, names: &Names) -> Naming {
        let is_plain = names.is_plain() || names.has(KEYS);
        let nodes = nodes_by_centre(settings);
        let client =
            |index| names.get(CLIENTS, index).or(is_plain.then(|| default_client(index, is_plain)));
        Naming {
            names: names.clone(),
            is_plain,
            own_nodes: OwnNames::new(settings.node_count(), &|node| {
                names.get(REPLICAS, nodes.iter().position(|it| *it == node)?)
            }),
            own_clients: OwnNames::new(settings.clients, &client),
        }
    }

    pub fn has_authors_names(&self) -> bool {
        self.names.has(REPLICAS) || self.names.has(CLIENTS)
    }

    pub fn groups(&self, settings: &Settings) -> Vec<NameGroup> {
        let group = |key, label, count, name: &dyn Fn(usize) -> String| NameGroup {
            key,
            label,
            defaults: (0..count).map(name).collect(),
            colours: Vec::new(),
        };
        let nodes = nodes_by_centre(settings);
        let clients = group(CLIENTS, "Clients", settings.clients, &|index| {
            default_client(index, self.is_plain)
        });
        vec![
            group(REPLICAS, "Replicas", settings.node_count(), &|index| {
                letter(nodes[index] as NodeId).into()
            }),
            NameGroup {
                colours: (0..settings.clients as ClientId).map(person_colour).collect(),
                ..clients
            },
            group(KEYS, "Keys", settings.keys, &|index| self.default_key(index as KeyId)),
        ]
    }

    pub fn node(&self, node: NodeId) -> String {
        self.node_within(node, usize::MAX)
    }

    pub fn node_within(&self, node: NodeId, letters: usize) -> String {
        self.own_nodes.within(node.into(), letters).unwrap_or_else(|| letter(node).into())
    }

    /// “A and B”, “A, B and C”.
    pub fn nodes(&self, set: NodeSet) -> String {
        self.nodes_within(set, usize::MAX)
    }

    pub fn nodes_within(&self, set: NodeSet, letters: usize) -> String {
        let all: Vec<_> = members(set).map(|node| self.node_within(node, letters)).collect();
        if all.is_empty() { "nobody".into() } else { listed(&all) }
    }

    /// A node's counter in a version vector: “A2”, or “f01:2”.
    pub fn counter(&self, (node, counter): (u8, u32)) -> String {
        const LETTERS: usize = 4;
        let separator = if self.own_nodes.exist() { ":" } else { "" };
        format!("{}{separator}{counter}", self.node_within(node.into(), LETTERS))
    }

    pub fn client(&self, client: ClientId) -> String {
        self.client_within(client, usize::MAX)
    }

    pub fn client_within(&self, client: ClientId, letters: usize) -> String {
        self.own_clients
            .within(client.into(), letters)
            .unwrap_or_else(|| default_client(client.into(), self.is_plain))
    }

    fn default_key(&self, key: KeyId) -> String {
        if self.is_plain {
            return format!("key:{}", usize::from(key) + 1);
        }
        [if is_small(key) { "small " } else { "" }, Product::nth(key.into()).name()].concat()
    }

    /// “mug”, or “key:1”.
    pub fn key(&self, key: KeyId) -> String {
        self.names.get(KEYS, key.into()).unwrap_or_else(|| self.default_key(key))
    }

    /// A key in a sentence: “the mug”, or “key:1”.
    pub fn the_key(&self, key: KeyId) -> String {
        if self.is_plain { self.key(key) } else { format!("the {}", self.key(key)) }
    }

    /// What a client reads or writes: “the mug’s price”, or “key:1”.
    pub fn value_of(&self, key: KeyId) -> String {
        if self.is_plain { self.key(key) } else { format!("the {}’s price", self.key(key)) }
    }

    pub fn value_noun(&self) -> &'static str {
        if self.is_plain { "value" } else { "price" }
    }

    /// “$9”, or “v2”.
    pub fn value(&self, value: Value) -> String {
        if self.is_plain {
            format!("v{value}")
        } else {
            format!("${}", value.saturating_add(FIRST_PRICE - 1))
        }
    }

    /// “$9”, “$8 and $9” for siblings, “a tombstone”, or “nothing”.
    pub fn versions(&self, versions: &[Entry]) -> String {
        let name = |entry: &Entry| {
            if entry.is_tombstone { "a tombstone".into() } else { self.value(entry.value) }
        };
        let all: Vec<_> = versions.iter().map(name).collect();
        if all.is_empty() { "nothing".into() } else { listed(&all) }
    }
}

/// An author names the nodes as the picture has them, one data centre after the other.
fn nodes_by_centre(settings: &Settings) -> Vec<usize> {
    let centres = settings.data_centres;
    (0..centres).flat_map(|dc| (dc..settings.node_count()).step_by(centres)).collect()
}

fn default_client(index: usize, is_plain: bool) -> String {
    if is_plain { format!("client-{}", index + 1) } else { PEOPLE[index % PEOPLE.len()].into() }
}

/// Capitalises a sentence that begins with one of this module's words. Names and versions keep
/// their case.
pub fn sentence(text: String) -> String {
    if text.starts_with("the ") || text.starts_with("nobody ") { capitalised(&text) } else { text }
}

/// There are more keys than products, so each product also comes in a small size.
pub fn is_small(key: KeyId) -> bool {
    usize::from(key) >= Product::ALL.len()
}

/// What a client gets from a read. To a client, a deleted key looks like one that was never
/// written.
pub fn found(versions: &[Entry]) -> &[Entry] {
    if versions.iter().all(|entry| entry.is_tombstone) { &[] } else { versions }
}

impl Protocol {
    pub fn is_delete(&self, value: Value) -> bool {
        self.record(value).is_some_and(|written| written.is_delete)
    }

    /// What a write has written: “$9”, or “the delete”.
    pub fn written_text(&self, value: Value) -> String {
        if self.is_delete(value) { "the delete".into() } else { self.naming.value(value) }
    }
}
