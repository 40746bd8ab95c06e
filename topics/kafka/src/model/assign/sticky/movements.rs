//! Keeps track of the partitions that move between members in one rebalance (Kafka's
//! `PartitionMovements`).
//!
//! Suppose that a partition is about to move from A to B, and that another one of its topic has
//! already moved from B to A. Then the other one goes back to B instead, which saves a move.

use super::{Claims, PartitionNumber};
use crate::model::java::{DEFAULT_CAPACITY, Table};
use crate::model::lists::{get_or, list_at, set};
use crate::model::{MemberIndex, TopicIndex, Tp};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Route {
    pub from: MemberIndex,
    pub to: MemberIndex,
}

pub(super) struct Movements {
    /// For each partition, the route from its first owner to its current one. `None` if it has not
    /// moved, or is back at its first owner.
    pub routes: Vec<Option<Route>>,
    /// For each topic, the routes that its partitions have taken, sorted. Each comes with an index
    /// into `sets`, so that an insertion has to shift only small entries.
    routes_by_topic: Vec<Vec<(Route, usize)>>,
    sets: Vec<PartitionSet>,
}

/// The partitions of one topic that have taken the same route, as a Java hash set.
struct PartitionSet {
    /// The partitions, in the order in which they were inserted into `table`.
    partitions: Vec<PartitionNumber>,
    table: Table,
}

impl PartitionSet {
    fn new() -> PartitionSet {
        PartitionSet { partitions: Vec::new(), table: Table::new(DEFAULT_CAPACITY) }
    }

    /// The first partition in Java's iteration order.
    fn first(&self) -> Option<PartitionNumber> {
        self.partitions.get(self.table.first()? as usize).copied()
    }

    fn insert(&mut self, claims: &Claims, partition: PartitionNumber) {
        // This is the hash code of Kafka's `TopicPartition.hashCode`.
        let Tp { topic, index } = claims.tp(partition);
        let name_hash = claims.group.name_hash(topic);
        self.table.push(31u32.wrapping_mul(index.wrapping_add(31)).wrapping_add(name_hash));
        self.partitions.push(partition);
    }

    fn remove(&mut self, partition: PartitionNumber) {
        if let Some(position) = self.partitions.iter().position(|&other| other == partition) {
            self.partitions.remove(position);
            self.table.remove(position);
        }
    }
}

impl Movements {
    pub fn new(claims: &Claims) -> Movements {
        Movements {
            routes: vec![None; claims.partitions.len()],
            routes_by_topic: vec![Vec::new(); claims.group.topics.len()],
            sets: Vec::new(),
        }
    }

    /// Chooses the partition that takes `route`: one of the same topic for which that would undo an
    /// earlier move, or else `partition` itself.
    pub fn partition_to_move(
        &self,
        claims: &Claims,
        partition: PartitionNumber,
        route: Route,
    ) -> PartitionNumber {
        // If the partition has already moved in this rebalance, it counts as coming from its first
        // owner.
        let first_owner = self.route_of(partition).unwrap_or(route).from;
        let opposite = Route { from: route.to, to: first_owner };
        let moved_the_opposite_way = self.set_of(claims.tp(partition).topic, opposite);
        moved_the_opposite_way.and_then(PartitionSet::first).unwrap_or(partition)
    }

    pub fn record_move(&mut self, claims: &Claims, partition: PartitionNumber, route: Route) {
        let Some(earlier) = self.route_of(partition) else {
            return self.add(claims, partition, route);
        };
        self.remove(claims, partition, earlier);
        let is_back_at_first_owner = earlier.from == route.to;
        if !is_back_at_first_owner {
            self.add(claims, partition, Route { from: earlier.from, to: route.to });
        }
    }

    fn route_of(&self, partition: PartitionNumber) -> Option<Route> {
        get_or(&self.routes, partition, None)
    }

    /// The partitions of a topic that have taken a route; `None` if none has.
    fn set_of(&self, topic: TopicIndex, route: Route) -> Option<&PartitionSet> {
        let routes = list_at(&self.routes_by_topic, topic);
        let &(_, set_index) = routes.get(search(routes, route).ok()?)?;
        self.sets.get(set_index)
    }

    fn add(&mut self, claims: &Claims, partition: PartitionNumber, route: Route) {
        set(&mut self.routes, partition, Some(route));

        let topic = claims.tp(partition).topic;
        let Some(routes) = self.routes_by_topic.get_mut(usize::from(topic)) else { return };
        let position = match search(routes, route) {
            Ok(position) => position,
            Err(position) => {
                routes.insert(position, (route, self.sets.len()));
                self.sets.push(PartitionSet::new());
                position
            }
        };
        if let Some(&(_, set_index)) = routes.get(position)
            && let Some(moved) = self.sets.get_mut(set_index)
        {
            moved.insert(claims, partition);
        }
    }

    fn remove(&mut self, claims: &Claims, partition: PartitionNumber, route: Route) {
        set(&mut self.routes, partition, None);

        let topic = claims.tp(partition).topic;
        if let Some(routes) = self.routes_by_topic.get_mut(usize::from(topic))
            && let Ok(position) = search(routes, route)
            && let Some(&(_, set_index)) = routes.get(position)
            && let Some(moved) = self.sets.get_mut(set_index)
        {
            moved.remove(partition);
            // Forget the route once its set is empty. A later move then starts a new hash set with
            // the initial capacity, which affects iteration order.
            if moved.partitions.is_empty() {
                routes.remove(position);
            }
        }
    }
}

/// The position of a route in a topic's sorted list, or the one at which it would be inserted.
fn search(routes: &[(Route, usize)], wanted: Route) -> Result<usize, usize> {
    routes.binary_search_by_key(&wanted, |&(route, _)| route)
}
