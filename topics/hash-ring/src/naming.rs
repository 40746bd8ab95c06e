//! The names under which servers and keys are shown.
//!
//! A server has a *hashed name*, which decides its place on the ring, and a *shown name*. They
//! differ if the author of a link has renamed the servers, or if a new server joins pasted ones. So
//! renaming changes no result.

use crate::import::Data;
use crate::settings::KeyPlacement;
use crate::shop::product_of;
use crate::world::World;
use explainer::overlay::continued;
use explainer::{Names, ShortNames};
use sketch::Product;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The key under which a link renames the servers: `names.servers=…`.
pub const SERVER_NAME_GROUP: &str = "servers";

/// A name that is shown in place of the hashed one.
#[derive(Clone, Debug, Default)]
pub struct Alias(pub Option<Rc<str>>);

/// An alias is wording, so it leaves the digest of a run as it is.
impl Hash for Alias {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

pub struct Naming {
    /// The names that the author of the link has chosen.
    custom: Names,
    pasted_servers: Vec<String>,
    has_pasted_keys: bool,
}

impl Naming {
    pub fn new(custom: &Names, data: &Data) -> Naming {
        let pasted_servers = match &data.servers {
            Some(servers) => servers.iter().map(|server| server.name.clone()).collect(),
            None => Vec::new(),
        };
        Naming { custom: custom.clone(), pasted_servers, has_pasted_keys: data.keys.is_some() }
    }

    /// The alias of the server with this index. A custom name takes precedence over a pasted one.
    pub fn alias(&self, index: usize) -> Alias {
        let name = self.custom.get(SERVER_NAME_GROUP, index).or_else(|| self.pasted_name(index));
        Alias(name.map(Rc::from))
    }

    /// The pasted name with this index. A server that joins pasted ones continues their pattern.
    pub fn pasted_name(&self, index: usize) -> Option<String> {
        continued(&self.pasted_servers, index)
    }
}

impl World {
    /// The shown name of a server.
    pub fn server_name(&self, id: u16) -> &str {
        self.server(id).map_or("nobody", |server| server.shown_name())
    }

    pub fn hashed_name(&self, id: u16) -> &str {
        self.server(id).map_or("nobody", |server| &server.name)
    }

    /// Abbreviations of custom or pasted server names. `None` for the example's names, which are
    /// short.
    pub fn short_names(&self) -> Option<ShortNames> {
        let has_aliases = self.servers.first().is_some_and(|server| server.alias.0.is_some());
        if !has_aliases {
            return None;
        }
        Some(ShortNames::of(self.servers.iter().map(|server| server.shown_name().into()).collect()))
    }

    /// A sentence to append to the caption of a join, or nothing. Pasted servers are placed by
    /// their real names, so a reader would wrongly assume the same of one that joins them.
    pub fn newcomer_caveat(&self, id: u16) -> &'static str {
        use KeyPlacement::*;
        let pasted = self.naming.pasted_servers.len();
        let joins_pasted = pasted > 0 && usize::from(id) >= pasted;
        let hashes_names =
            !matches!(self.settings().placement, ModN | Jump | Guava | Redis | Cassandra);
        if joins_pasted && hashes_names {
            " Its place is an example: paste it with the others to hash its name."
        } else {
            ""
        }
    }

    /// Whether the link asks for generic keys in place of the shop's products.
    fn hides_products(&self) -> bool {
        self.naming.custom.is_plain()
    }

    /// The product as which a key is drawn.
    pub fn product(&self, key: &[u8]) -> Option<Product> {
        if self.hides_products() { None } else { product_of(key) }
    }

    /// A key as text. If products are hidden, the shop's `mug:17` is “key 17”.
    pub fn shown_key(&self, key: &[u8]) -> String {
        let text = String::from_utf8_lossy(key);
        let is_hidden_product =
            self.hides_products() && !self.naming.has_pasted_keys && product_of(key).is_some();
        match text.split_once(':') {
            Some((_, article)) if is_hidden_product => format!("key {article}"),
            _ => text.into(),
        }
    }

    /// The text of the stored key with this id.
    pub fn key_name(&self, id: u32) -> String {
        self.shown_key(self.setup.keys.get(id))
    }

    /// A key in a sentence: “the mug”, or “the key”.
    pub fn key_phrase(&self, key: &[u8]) -> String {
        format!("the {}", self.product(key).map_or("key", Product::name))
    }
}
