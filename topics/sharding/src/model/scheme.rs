//! Routing and pruning, as PostgreSQL does them for a table that is partitioned by one column.

use super::{Key, ShardId, partition_hash};

/// What a query says about the shard key.
#[derive(Clone, Debug)]
pub enum Condition {
    /// `k = 5`, or `k IN (5, 6)`.
    OneOf(Vec<Key>),
    /// Both ends are included, and the first is not the greater one.
    Between(Key, Key),
    AtLeast(Key),
    Below(Key),
    /// The query names another column, or an expression such as `k + 0`.
    Unknown,
}

#[derive(Clone, Debug, Hash)]
pub enum Scheme {
    /// Rising borders, each of which is the first key of the next shard.
    Range {
        borders: Vec<Key>,
    },
    /// The keys of each shard. A default shard comes after these, and takes all other keys.
    List {
        lists: Vec<Vec<Key>>,
        has_default: bool,
    },
    Hash {
        modulus: ShardId,
    },
}

impl Scheme {
    pub fn shards(&self) -> ShardId {
        match self {
            Scheme::Range { borders } => borders.len() as ShardId + 1,
            Scheme::List { lists, has_default } => {
                lists.len() as ShardId + ShardId::from(*has_default)
            }
            Scheme::Hash { modulus } => *modulus,
        }
    }

    /// The shard that stores a key, or `None` if no shard accepts it.
    pub fn route(&self, key: &Key) -> Option<ShardId> {
        match self {
            Scheme::Range { .. } if *key == Key::Null => None,
            Scheme::Range { borders } => {
                Some(borders.partition_point(|border| border <= key) as ShardId)
            }
            Scheme::List { lists, has_default } => {
                let listed = lists.iter().position(|list| list.contains(key));
                let default = has_default.then_some(lists.len());
                listed.or(default).map(|shard| shard as ShardId)
            }
            Scheme::Hash { modulus } => {
                partition_hash(key).checked_rem(u64::from(*modulus)).map(|shard| shard as ShardId)
            }
        }
    }

    /// The shards that a query has to ask, in rising order.
    pub fn prune(&self, condition: &Condition) -> Vec<ShardId> {
        (0..self.shards()).filter(|shard| self.may_hold(*shard, condition)).collect()
    }

    fn may_hold(&self, shard: ShardId, condition: &Condition) -> bool {
        let accepts = |key: &Key| match condition {
            Condition::Between(low, high) => low <= key && key <= high,
            Condition::AtLeast(low) => low <= key,
            Condition::Below(limit) => key < limit,
            Condition::OneOf(_) | Condition::Unknown => true,
        };
        match (self, condition) {
            (_, Condition::OneOf(keys)) => {
                keys.iter().any(|key| *key != Key::Null && self.route(key) == Some(shard))
            }
            (_, Condition::Unknown) | (Scheme::Hash { .. }, _) => true,
            // The default shard has no list, and is asked for every range.
            (Scheme::List { lists, .. }, _) => {
                lists.get(shard as usize).is_none_or(|list| list.iter().any(accepts))
            }
            (Scheme::Range { .. }, Condition::Between(low, high)) => {
                (self.route(low)..=self.route(high)).contains(&Some(shard))
            }
            (Scheme::Range { .. }, Condition::AtLeast(low)) => self.route(low) <= Some(shard),
            (Scheme::Range { borders }, Condition::Below(_)) => {
                // The first shard has no lowest key, and is always asked.
                let lowest_key =
                    shard.checked_sub(1).and_then(|before| borders.get(before as usize));
                lowest_key.is_none_or(accepts)
            }
        }
    }
}
