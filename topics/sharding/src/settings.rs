//! What the reader can set and do.

use crate::model::{OldOwner, Procedure};
use explainer::{Assignment, Kind, Measure, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_MACHINES: u32 = 6;
pub const MOST_SHARDS: u32 = 12;

explainer::choice! {
    pub enum Method {
        Range = ("range", "Ranges of the key"),
        Hash = ("hash", "A hash of the key"),
        Directory = ("directory", "A directory of keys"),
        Function = ("function", "Federation: a shard for each table"),
    }
}

explainer::choice! {
    pub enum ShardKey {
        User = ("user", "User"),
        Time = ("time", "Time of the order"),
        Country = ("country", "Country"),
    }
}

explainer::choice! {
    pub enum Queries {
        None = ("none", "None"),
        Mixed = ("mixed", "Each kind in turn"),
        User = ("user", "One user’s orders"),
        Latest = ("latest", "The latest orders"),
        Product = ("product", "One product’s orders"),
        Join = ("join", "Orders joined with products"),
    }
}

explainer::choice! {
    pub enum Index {
        Local = ("local", "Local: each shard indexes its rows"),
        Global = ("global", "Global: sharded by product"),
    }
}

explainer::choice! {
    pub enum Products {
        Sharded = ("sharded", "Sharded by product"),
        Everywhere = ("everywhere", "Copied to every shard"),
        InOrders = ("in-orders", "Copied into each order"),
        View = ("view", "In a materialised view of the join"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How the router finds the shard of a row.
        #[setting("by", "Split by")]
        method: Method = Method::Range,
        /// The column that decides which shard stores an order.
        #[setting("key", "Shard key")]
        key: ShardKey = ShardKey::User,
        /// Into how many parts the table is cut. A machine can hold several.
        #[setting("shards", "Shards", Kind::linear(1, MOST_SHARDS as i64))]
        shards: u32 = 4,
        /// How many machines hold the shards at first.
        #[setting("machines", "Machines", Kind::linear(1, MOST_MACHINES as i64))]
        machines: u32 = 4,
        /// The share of new orders that come from user 17.
        #[setting("celebrity", "Orders from the celebrity", Kind::linear(0, 80))]
        celebrity: Percent = 0,
        /// The query that is asked every three seconds during the first half minute.
        #[setting("queries", "Queries")]
        queries: Queries = Queries::None,
        /// How many new rows arrive in a second. Half of the table is there at the start, and the
        /// other half arrives.
        #[setting("writes", "Writes a second", Kind::linear(0, 20).measuring(Measure::PerSecond))]
        rate: u32 = 8,
        /// Over how many keys the orders of user 17 are spread: 17#0, 17#1 and so on. With 1, there
        /// is no salt.
        #[setting("salt", "Salted keys for the celebrity", Kind::linear(1, 16))]
        salt: u32 = 1,
        /// Where the secondary index is that finds the orders of a product.
        #[setting("index", "Index on product")]
        index: Index = Index::Local,
        /// Where a join finds the name of an order's product.
        #[setting("products", "Product names")]
        products: Products = Products::Sharded,
        /// How often a shard takes five times as long to answer.
        #[setting("hiccups", "Slow responses", Kind::linear(0, 50))]
        hiccups: Percent = 0,
        /// How a shard gets to another machine.
        #[setting("move", "Moving a shard")]
        procedure: Procedure = Procedure::Live,
        /// How long the router keeps its old map after a shard has moved, in seconds.
        #[setting("stale", "Router’s map is late by", Kind::linear(0, 10))]
        stale: Seconds = 0,
        /// What a machine does with a write for a shard that it has given away.
        #[setting("old-owner", "A shard’s old machine")]
        old_owner: OldOwner = OldOwner::Redirects,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Rate,
        Setting::Salt,
        Setting::Index,
        Setting::Products,
        Setting::Hiccups,
        Setting::Procedure,
        Setting::Stale,
        Setting::OldOwner,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Method.to(Method::Hash)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Key | Setting::Shards | Setting::Index | Setting::Products => {
                self.method != Method::Function
            }
            Setting::Salt => self.method == Method::Hash && self.key == ShardKey::User,
            Setting::OldOwner => self.stale.micros() > 0,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        name != "index" || self.method != Method::Function
    }
}

/// Shards, machines, borders and the columns of the key space are counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Asks for the orders of a user.
    User(u32),
    /// Asks for the orders of the last half hour.
    Latest,
    /// Asks for the orders of a product.
    Product(u32),
    /// Asks for a user's orders with the names of their products.
    Join(u32),
    /// Asks for the rows from one column of the key space to another.
    Keys(u32, u32),
    /// Writes the next row.
    Write,
    /// Changes the name of a product.
    Rename(u32),
    /// Moves a shard to a machine.
    Move(u32, u32),
    /// Puts a border between two ranges before a column of the key space.
    Border(u32, u32),
    /// Changes the directory: a column of the key space goes to a shard.
    Assign(u32, u32),
    /// Adds a machine, and gives it rows.
    Grow,
    /// Makes a machine slow, or fast again.
    Slow(u32),
}

impl explainer::LinkAction for Action {}
