//! The state of the explainer, which the crate `steps` animates. It is one of two things: a single
//! tree (`Store`), or a shop's table of orders with its indexes (`Shop`).

use crate::settings::{Action, Settings, Show};
use crate::shop::Shop;
use crate::store::Store;
use sim::Micros;
use steps::{Story, Structure};
use storage::workload::OwnOperations;

#[derive(Clone, Hash)]
pub enum Database {
    Tree(Box<Store>),
    Indexes(Box<Shop>),
}

impl Structure for Database {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = OwnOperations;

    fn new(settings: &Settings, seed: u64, own: &OwnOperations) -> Database {
        match settings.show {
            Show::Tree => Database::Tree(Store::new(settings, seed, own).into()),
            Show::Indexes => Database::Indexes(Shop::new(settings, seed).into()),
        }
    }

    fn introduction(&self) -> (String, String) {
        match self {
            Database::Tree(store) => store.introduction(),
            Database::Indexes(shop) => shop.introduction(),
        }
    }

    fn work(&mut self, story: &mut Story<Database>) {
        if let Database::Tree(store) = self {
            store.work(story);
        }
    }

    fn work_left(&self) -> Micros {
        self.store().map_or(0, Store::work_left)
    }

    fn bytes(&self, earlier: &Database) -> usize {
        // The table of orders is small, and its clones share most of it.
        const SHOP_BYTES: usize = 8_192;
        self.store()
            .zip(earlier.store())
            .map_or(SHOP_BYTES, |(store, earlier)| store.unshared_bytes(earlier))
    }
}

impl Database {
    pub fn store(&self) -> Option<&Store> {
        match self {
            Database::Tree(store) => Some(store),
            Database::Indexes(_) => None,
        }
    }
}
