//! The rows of a run: a shop's orders, or a table that the user has pasted. The first half is
//! loaded at the start, and the rest arrives as writes.
//!
//! A key's *rank* is its index among the sorted values of the shard key. For drawing and for
//! placing borders, neighbouring ranks are grouped into the *columns* of the key space.

use crate::model::{Key, RowId};
use crate::settings::{Method, Settings, ShardKey};
use explainer::settings::Choice;
use std::ops::Range;

pub const MOST_ROWS: u32 = 480;
pub const USERS: u32 = 40;
pub const PRODUCTS: u32 = 60;
/// The user who can be made to place a large share of the new orders.
pub const CELEBRITY: u32 = 17;
/// The key space is drawn, cut and dragged in at most this many columns.
const MOST_COLUMNS: u32 = 40;
/// Each country with the last of its users.
const COUNTRIES: [(&str, u32); 6] =
    [("BR", 4), ("DE", 8), ("FR", 11), ("IN", 19), ("JP", 22), ("US", USERS)];
/// The first order is placed at this minute of the day, and one more in each minute after it.
const OPENING_MINUTE: u32 = 8 * 60;

/// A value of the shard key.
#[derive(Clone, Debug, Hash)]
pub struct Value {
    pub key: Key,
    pub label: String,
}

/// Users and products are counted from 1.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Order {
    pub user: u32,
    pub product: u32,
}

#[derive(Clone, Debug, Hash)]
pub struct Table {
    pub key_name: String,
    /// The values of the shard key, in rising order.
    pub values: Vec<Value>,
    /// For each row, the index of its value.
    pub ranks: Vec<u32>,
    /// The other columns of each row. The user's own table has none.
    pub orders: Vec<Order>,
}

impl Table {
    /// The example table: random orders, with the shard key of the settings.
    pub fn shop(settings: &Settings, seed: u64) -> Table {
        let mut random = sim::random::stream(seed, "orders");
        let mut order = |row| {
            let user = random.below(USERS) + 1;
            let product = random.below(PRODUCTS) + 1;
            let is_celebrity =
                random.unit() < settings.celebrity.fraction() && row >= MOST_ROWS / 2;
            Order { user: if is_celebrity { CELEBRITY } else { user }, product }
        };
        let orders: Vec<_> = (0..MOST_ROWS).map(&mut order).collect();

        let number = |number: u32, label| Value { key: Key::Integer(number.into()), label };
        let key = if settings.method == Method::Function { ShardKey::User } else { settings.key };
        let (key_name, values, ranks) = match key {
            ShardKey::User => {
                let values = (1..=USERS).map(|user| number(user, user.to_string()));
                ("user", values.collect(), orders.iter().map(|order| order.user - 1).collect())
            }
            ShardKey::Time => {
                let minutes = OPENING_MINUTE..OPENING_MINUTE + MOST_ROWS;
                let values = minutes
                    .map(|minute| number(minute, format!("{}:{:02}", minute / 60, minute % 60)));
                ("time", values.collect(), (0..MOST_ROWS).collect())
            }
            ShardKey::Country => {
                let values = COUNTRIES
                    .map(|(code, _)| Value { key: Key::Text(code.into()), label: code.into() });
                let country = |order: &Order| {
                    COUNTRIES.partition_point(|(_, last)| *last < order.user) as u32
                };
                ("country", values.into(), orders.iter().map(country).collect())
            }
        };
        Table { key_name: key_name.into(), values, ranks, orders }
    }

    pub fn is_shop(&self) -> bool {
        !self.orders.is_empty()
    }

    /// Whether the shard key has this name. That may also hold for a pasted table.
    pub fn is_keyed_by(&self, key: ShardKey) -> bool {
        self.key_name == key.word()
    }

    /// What one row is called.
    pub fn noun(&self) -> &'static str {
        if self.is_shop() { "order" } else { "row" }
    }

    pub fn rows(&self) -> RowId {
        self.ranks.len() as RowId
    }

    /// How many rows are there at the start.
    pub fn loaded(&self) -> RowId {
        self.rows() / 2
    }

    pub fn order(&self, row: RowId) -> Option<Order> {
        self.orders.get(row as usize).copied()
    }

    pub fn rank(&self, row: RowId) -> u32 {
        self.ranks.get(row as usize).copied().unwrap_or(0)
    }

    pub fn key(&self, rank: u32) -> Key {
        self.values.get(rank as usize).map_or(Key::Null, |value| value.key.clone())
    }

    pub fn label(&self, rank: u32) -> &str {
        self.values.get(rank as usize).map_or("", |value| &value.label)
    }

    fn values_per_column(&self) -> u32 {
        (self.values.len() as u32).div_ceil(MOST_COLUMNS).max(1)
    }

    pub fn columns(&self) -> u32 {
        (self.values.len() as u32).div_ceil(self.values_per_column())
    }

    pub fn column_of(&self, row: RowId) -> u32 {
        self.column_of_rank(self.rank(row))
    }

    pub fn column_of_rank(&self, rank: u32) -> u32 {
        rank / self.values_per_column()
    }

    pub fn ranks_in(&self, column: u32) -> Range<u32> {
        let first = column * self.values_per_column();
        first..(first + self.values_per_column()).min(self.values.len() as u32)
    }

    pub fn column_label(&self, column: u32) -> &str {
        self.label(self.ranks_in(column).start)
    }

    /// How many of these rows are in each column of the key space.
    pub fn histogram(&self, rows: Range<RowId>) -> Vec<u32> {
        let mut counts = vec![0; self.columns() as usize];
        for row in rows {
            if let Some(count) = counts.get_mut(self.column_of(row) as usize) {
                *count += 1;
            }
        }
        counts
    }
}
