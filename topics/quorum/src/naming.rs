//! The names that users see in place of the simulation's numbers. There are three styles:
//!
//! | style | node | client | key | value |
//! | --- | --- | --- | --- | --- |
//! | a shop, the default | A | Ann | mug | $8 |
//! | plain | A | client-1 | key:1 | v1 |
//! | names that the author of a link has chosen | any | any | any | as above |

use crate::model::entry::Entry;
use crate::picture::looks::person_colour;
use crate::protocol::Protocol;
use crate::settings::Settings;
use crate::types::{ClientId, KeyId, NodeId, NodeSet, Value, letter, members};
use explainer::words::{capitalised, listed};
use explainer::{NameGroup, Names, ShortNames};
use sketch::{Product, Sketch, Text};

// The groups that a link can name, as in `names.replicas`.
const REPLICAS: &str = "replicas";
const CLIENTS: &str = "clients";
const KEYS: &str = "keys";
pub const GROUPS: [&str; 3] = [REPLICAS, CLIENTS, KEYS];

const PEOPLE: [&str; 8] = ["Ann", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gus", "Hana"];
/// The price in dollars that the first write sets. Each further write adds one.
const FIRST_PRICE: Value = 8;
/// The length to which a name is shortened where it shares a label with other words.
pub const TAG_LETTERS: usize = 10;

/// The names that replace the nodes' letters or the people's names, if there are any. They can be
/// long, so each has a series of ever shorter forms.
pub struct CustomNames(Option<ShortNames>);

impl CustomNames {
    /// There are custom names only if `name` has one for every index below `count`.
    fn new(count: usize, name: &dyn Fn(usize) -> Option<String>) -> CustomNames {
        let names: Option<Vec<String>> = (0..count).map(name).collect();
        CustomNames(names.map(ShortNames::of))
    }

    pub fn exist(&self) -> bool {
        self.0.is_some()
    }

    /// A name, shortened to about this many letters.
    fn within(&self, index: usize, letters: usize) -> Option<String> {
        Some(self.0.as_ref()?.within(index, letters).into())
    }

    /// All names, in the longest form in which each fits into `max_width`, or else in the shortest.
    fn fitting(&self, sketch: &Sketch, max_width: f32) -> Option<&Vec<String>> {
        let longest_first = self.0.as_ref()?.levels();
        let fits = |names: &&Vec<String>| widest(sketch, names) <= max_width;
        longest_first.iter().find(fits).or(longest_first.last())
    }

    /// The width that the labels take, with a small gap. 0 without custom names.
    pub fn width(&self, sketch: &Sketch, max_width: f32) -> f32 {
        match self.fitting(sketch, max_width) {
            Some(names) => widest(sketch, names) + sketch.space.tiny,
            None => 0.0,
        }
    }

    /// One name as a label for the picture, with its number as a fallback.
    pub fn label(&self, sketch: &Sketch, index: usize, max_width: f32) -> Option<Text> {
        let name = self.fitting(sketch, max_width)?.get(index)?;
        let number = (index + 1).to_string();
        Some(Text::name(name).small().or(&number))
    }
}

/// The width of the widest of these names.
fn widest(sketch: &Sketch, names: &[String]) -> f32 {
    names.iter().map(|name| sketch.width_of(&Text::name(name).small())).fold(0.0, f32::max)
}

pub struct Naming {
    /// The names that the link gives.
    names: Names,
    /// Whether the plain style is used. Keys with custom names are no products, so they imply it.
    pub is_plain: bool,
    pub custom_nodes: CustomNames,
    /// In the plain style, these exist even if the link gives none.
    pub custom_clients: CustomNames,
}

impl Naming {
    pub fn new(settings: &Settings, names: &Names) -> Naming {
        let is_plain = names.is_plain() || names.has(KEYS);

        let named_order = nodes_by_centre(settings);
        let node_name = |node: usize| {
            let position = named_order.iter().position(|listed| *listed == node)?;
            names.get(REPLICAS, position)
        };
        let client_name = |index: usize| match names.get(CLIENTS, index) {
            None if is_plain => Some(default_client(index, is_plain)),
            given => given,
        };

        Naming {
            names: names.clone(),
            is_plain,
            custom_nodes: CustomNames::new(settings.node_count(), &node_name),
            custom_clients: CustomNames::new(settings.clients, &client_name),
        }
    }

    pub fn has_authors_names(&self) -> bool {
        self.names.has(REPLICAS) || self.names.has(CLIENTS)
    }

    /// What an author can rename, with the default names.
    pub fn groups(&self, settings: &Settings) -> Vec<NameGroup> {
        let node_letter = |node: usize| letter(node as NodeId).into();
        let client_name = |index: usize| default_client(index, self.is_plain);
        vec![
            NameGroup {
                key: REPLICAS,
                label: "Replicas",
                defaults: nodes_by_centre(settings).into_iter().map(node_letter).collect(),
                colours: Vec::new(),
            },
            NameGroup {
                key: CLIENTS,
                label: "Clients",
                defaults: (0..settings.clients).map(client_name).collect(),
                colours: (0..settings.clients as ClientId).map(person_colour).collect(),
            },
            NameGroup {
                key: KEYS,
                label: "Keys",
                defaults: (0..settings.keys as KeyId).map(|key| self.default_key(key)).collect(),
                colours: Vec::new(),
            },
        ]
    }

    pub fn node(&self, node: NodeId) -> String {
        self.node_within(node, usize::MAX)
    }

    /// Like all methods called `…_within`, this shortens a custom name to about so many letters.
    pub fn node_within(&self, node: NodeId, letters: usize) -> String {
        self.custom_nodes.within(node.into(), letters).unwrap_or_else(|| letter(node).into())
    }

    /// “A and B”, “A, B and C”, or “nobody”.
    pub fn nodes(&self, set: NodeSet) -> String {
        self.nodes_within(set, usize::MAX)
    }

    pub fn nodes_within(&self, set: NodeSet, letters: usize) -> String {
        let names: Vec<_> = members(set).map(|node| self.node_within(node, letters)).collect();
        if names.is_empty() { "nobody".into() } else { listed(&names) }
    }

    /// A node's counter in a version vector: “A2”, or with a custom name “f01:2”.
    pub fn counter(&self, (node, counter): (u8, u32)) -> String {
        const LETTERS: usize = 4;
        let name = self.node_within(node.into(), LETTERS);
        let separator = if self.custom_nodes.exist() { ":" } else { "" };
        format!("{name}{separator}{counter}")
    }

    pub fn client(&self, client: ClientId) -> String {
        self.client_within(client, usize::MAX)
    }

    pub fn client_within(&self, client: ClientId, letters: usize) -> String {
        let custom = self.custom_clients.within(client.into(), letters);
        custom.unwrap_or_else(|| default_client(client.into(), self.is_plain))
    }

    fn default_key(&self, key: KeyId) -> String {
        if self.is_plain {
            return format!("key:{}", usize::from(key) + 1);
        }
        let product = Product::nth(key.into()).name();
        if is_small(key) { format!("small {product}") } else { product.into() }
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
        let names: Vec<_> = versions.iter().map(name).collect();
        if names.is_empty() { "nothing".into() } else { listed(&names) }
    }
}

/// The nodes in the order in which an author names them. That is the order of the picture: one data
/// centre after the other.
fn nodes_by_centre(settings: &Settings) -> Vec<usize> {
    let centres = settings.data_centres;
    (0..centres).flat_map(|dc| (dc..settings.node_count()).step_by(centres)).collect()
}

fn default_client(index: usize, is_plain: bool) -> String {
    if is_plain { format!("client-{}", index + 1) } else { PEOPLE[index % PEOPLE.len()].into() }
}

/// Capitalises a sentence that begins with “the” or “nobody”. One that begins with a name or a
/// version keeps its case.
pub fn sentence(text: String) -> String {
    if text.starts_with("the ") || text.starts_with("nobody ") { capitalised(&text) } else { text }
}

/// There are more keys than products, so each product also comes in a small size.
pub fn is_small(key: KeyId) -> bool {
    usize::from(key) >= Product::ALL.len()
}

/// What a client gets from a read. To a client, a deleted key looks like one that was never
/// written.
pub fn visible_versions(versions: &[Entry]) -> &[Entry] {
    if versions.iter().all(|entry| entry.is_tombstone) { &[] } else { versions }
}

impl Protocol {
    /// What a write has written: “$9”, or “the delete”.
    pub fn written_text(&self, value: Value) -> String {
        if self.is_delete(value) { "the delete".into() } else { self.naming.value(value) }
    }
}
