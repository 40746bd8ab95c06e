//! The router's map from the keys of a table to shards.
//!
//! A key's *rank* is its index among the table's sorted key values, and neighbouring ranks are
//! grouped into the *columns* of the key space. The *celebrity* is the one user with very many
//! orders; *salting* appends a suffix to that key, so that a hash spreads its rows.

use crate::model::{Condition, Key, RowId, Scheme, ShardId};
use crate::settings::Method;
use crate::table::{CELEBRITY, Table};
use std::ops::Range;
use std::rc::Rc;

/// The tables that have a shard each if the database is split by function.
pub const TABLES: [&str; 3] = ["orders", "products", "users"];
pub const PRODUCTS_SHARD: ShardId = 1;
pub const USERS_SHARD: ShardId = 2;

/// How the columns of the key space are shared out.
#[derive(Clone, Debug, Hash)]
pub enum Cut {
    /// The first column of each shard but the first.
    Borders(Vec<u32>),
    Hash,
    /// The shard of each column.
    Directory(Vec<ShardId>),
    /// Each table has a shard of its own.
    Function,
}

#[derive(Clone, Debug, Hash)]
pub struct Router {
    pub table: Rc<Table>,
    pub cut: Cut,
    /// Over how many keys the celebrity's rows are spread.
    pub salt: u32,
    scheme: Scheme,
    /// The shard of each row, including the rows that are still to come.
    homes: Vec<ShardId>,
}

/// Borders that give each shard about the same number of rows. `counts` has the rows per column.
pub fn even_borders(counts: &[u32], shards: u32) -> Vec<u32> {
    let total: u32 = counts.iter().sum();
    let rows_before = |column: u32| counts.iter().take(column as usize).sum::<u32>();
    // The border before which the share of the rows is nearest to `shard / shards`.
    let nearest = |shard: u32| {
        (0..=counts.len() as u32)
            .min_by_key(|column| (rows_before(*column) * shards).abs_diff(total * shard))
    };
    (1..shards).filter_map(nearest).collect()
}

/// Gives the fullest column that is left to the emptiest shard, until none is left.
fn even_directory(counts: &[u32], shards: u32) -> Vec<ShardId> {
    let mut directory = vec![0; counts.len()];
    let mut sizes = vec![0; shards as usize];
    let fullest_first =
        sim::order::sorted_by_key(0..counts.len(), |column| !u64::from(counts[*column]));
    for column in fullest_first {
        if let Some((shard, size)) = (0..).zip(&mut sizes).min_by_key(|(_, size)| **size) {
            *size += counts[column].max(1);
            directory[column] = shard;
        }
    }
    directory
}

impl Router {
    /// A map that suits the rows that are there at the start.
    pub fn fitted(table: Rc<Table>, method: Method, shards: u32, salt: u32) -> Router {
        let counts = table.histogram(0..table.loaded());
        let cut = match method {
            Method::Range => Cut::Borders(even_borders(&counts, shards)),
            Method::Hash => Cut::Hash,
            Method::Directory => Cut::Directory(even_directory(&counts, shards)),
            Method::Function => Cut::Function,
        };
        Router::new(table, cut, shards, salt)
    }

    pub fn new(table: Rc<Table>, cut: Cut, shards: u32, salt: u32) -> Router {
        let scheme = match &cut {
            Cut::Borders(borders) => Scheme::Range {
                borders: borders.iter().map(|column| column_key(*column)).collect(),
            },
            Cut::Hash => Scheme::Hash { modulus: shards },
            Cut::Directory(directory) => {
                let list = |shard| {
                    let own = (0..).zip(directory).filter(|(_, owner)| **owner == shard);
                    own.map(|(column, _)| column_key(column)).collect()
                };
                Scheme::List { lists: (0..shards).map(list).collect(), has_default: false }
            }
            Cut::Function => Scheme::List {
                lists: TABLES.map(|name| vec![Key::Text(name.into())]).into(),
                has_default: false,
            },
        };
        let mut router = Router { table, cut, salt, scheme, homes: Vec::new() };
        let home = |row| router.scheme.route(&router.key_of(row)).unwrap_or(0);
        router.homes = (0..router.table.rows()).map(home).collect();
        router
    }

    fn key_of(&self, row: RowId) -> Key {
        match self.cut {
            Cut::Borders(_) | Cut::Directory(_) => column_key(self.table.column_of(row)),
            Cut::Hash => self.salted(self.table.rank(row), row % self.salt),
            Cut::Function => Key::Text(TABLES[0].into()),
        }
    }

    fn salted(&self, rank: u32, suffix: u32) -> Key {
        let is_salted = self.salt > 1 && rank + 1 == CELEBRITY;
        if is_salted { Key::Text(format!("{CELEBRITY}#{suffix}")) } else { self.table.key(rank) }
    }

    /// The suffixes with which the celebrity's key leads to a shard.
    pub fn salts_of(&self, shard: ShardId) -> impl Iterator<Item = u32> {
        (0..self.salt).filter(move |suffix| {
            self.scheme.route(&self.salted(CELEBRITY - 1, *suffix)) == Some(shard)
        })
    }

    pub fn shards(&self) -> ShardId {
        self.scheme.shards()
    }

    /// The shard that stores a row.
    pub fn home(&self, row: RowId) -> ShardId {
        self.homes.get(row as usize).copied().unwrap_or(0)
    }

    /// The shards for a query that names some values of the shard key, or none of them.
    pub fn shards_for(&self, ranks: Option<Range<u32>>) -> Vec<ShardId> {
        let condition = match (&self.cut, ranks) {
            (Cut::Function, _) => Condition::OneOf(vec![self.key_of(0)]),
            (_, None) => Condition::Unknown,
            (Cut::Hash, Some(ranks)) if ranks.len() == 1 => Condition::OneOf(
                (0..self.salt).map(|suffix| self.salted(ranks.start, suffix)).collect(),
            ),
            (cut, Some(ranks)) => {
                let key = |rank| match cut {
                    Cut::Hash => self.table.key(rank),
                    _ => column_key(self.table.column_of_rank(rank)),
                };
                Condition::Between(key(ranks.start), key(ranks.end.saturating_sub(1)))
            }
        };
        self.scheme.prune(&condition)
    }

    /// The shard with a product's own row, and with its entries in a global index.
    pub fn product_shard(&self, product: u32) -> ShardId {
        match self.cut {
            Cut::Function => PRODUCTS_SHARD,
            _ => Scheme::Hash { modulus: self.shards() }
                .route(&Key::Integer(product.into()))
                .unwrap_or(0),
        }
    }

    /// The one shard that has all of a column of the key space, if there is one.
    pub fn column_shard(&self, column: u32) -> Option<ShardId> {
        match self.shards_for(Some(self.table.ranks_in(column)))[..] {
            [shard] => Some(shard),
            _ => None,
        }
    }
}

/// Ranges and directories never split a column of the key space, so they route by its number in
/// place of the real key.
fn column_key(column: u32) -> Key {
    Key::Integer(column.into())
}
