//! What the reader sees servers and keys called. Placements hash the model's own names, so renaming
//! changes no result.

use crate::import::Data;
use crate::settings::KeyPlacement;
use crate::shop::product_of;
use crate::world::World;
use explainer::overlay::continued;
use explainer::{Names, ShortNames};
use sketch::Product;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

pub const SERVERS: &str = "servers";

/// A name that is shown in place of the hashed one.
#[derive(Clone, Debug, Default)]
pub struct Alias(pub Option<Rc<str>>);

/// An alias is wording, so it leaves the digest of a run as it is.
impl Hash for Alias {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

pub struct Naming {
    own: Names,
    pasted_servers: Vec<String>,
    has_pasted_keys: bool,
}

impl Naming {
    pub fn new(own: &Names, data: &Data) -> Naming {
        let pasted_servers =
            data.servers.iter().flat_map(|all| all.iter()).map(|it| it.name.clone()).collect();
        Naming { own: own.clone(), pasted_servers, has_pasted_keys: data.keys.is_some() }
    }

    pub fn alias(&self, index: usize) -> Alias {
        Alias(self.own.get(SERVERS, index).or_else(|| self.pasted_name(index)).map(Rc::from))
    }

    /// A server that joins pasted ones continues their pattern.
    pub fn pasted_name(&self, index: usize) -> Option<String> {
        continued(&self.pasted_servers, index)
    }
}

impl World {
    pub fn server_name(&self, id: u16) -> &str {
        self.servers.get(usize::from(id)).map_or("nobody", |server| server.shown_name())
    }

    pub fn hashed_name(&self, id: u16) -> &str {
        self.servers.get(usize::from(id)).map_or("nobody", |server| &server.name)
    }

    /// The short forms of an author's or of pasted names. `None` for the example's, which are
    /// short.
    pub fn short_names(&self) -> Option<ShortNames> {
        self.servers.first()?.alias.0.as_ref()?;
        Some(ShortNames::of(self.servers.iter().map(|server| server.shown_name().into()).collect()))
    }

    /// Pasted servers are placed by their real names, so a reader would assume the same of one that
    /// joins them.
    pub fn newcomer_caveat(&self, id: u16) -> &'static str {
        use KeyPlacement::*;
        let joins_pasted = (1..=usize::from(id)).contains(&self.naming.pasted_servers.len());
        let hashes_names =
            !matches!(self.setup.settings.placement, ModN | Jump | Guava | Redis | Cassandra);
        if joins_pasted && hashes_names {
            " Its place is an example: paste it with the others to hash its name."
        } else {
            ""
        }
    }

    /// The product as which a key is drawn.
    pub fn product(&self, key: &[u8]) -> Option<Product> {
        product_of(key).filter(|_| !self.naming.own.is_plain())
    }

    /// With plain things, the shop's `mug:17` is “key 17”.
    pub fn shown_key(&self, key: &[u8]) -> String {
        let text = String::from_utf8_lossy(key);
        let is_replaced =
            self.naming.own.is_plain() && !self.naming.has_pasted_keys && product_of(key).is_some();
        match text.split_once(':') {
            Some((_, article)) if is_replaced => format!("key {article}"),
            _ => text.into(),
        }
    }

    pub fn key_name(&self, id: u32) -> String {
        self.shown_key(self.setup.keys.get(id))
    }

    /// A key in a sentence: “the mug”, or “the key”.
    pub fn spoken_key(&self, key: &[u8]) -> String {
        format!("the {}", self.product(key).map_or("key", Product::name))
    }
}
