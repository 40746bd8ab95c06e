//! Keeps track of the partitions that move between members in one rebalance (`PartitionMovements`).
//! Suppose that a partition is about to move from A to B, and that another one of its topic has
//! already moved from B to A. Then the other one goes back to B instead, which saves a move.

use super::super::java::{Table, string_hash};
use super::{Claims, NONE, Tp, get_or};

/// The partitions of one topic that moved between one (source, destination) pair of members, as a
/// Java hash set.
struct Set {
    /// The numbers of these partitions, in the order in which they were inserted into `table`.
    numbers: Vec<u32>,
    table: Table,
}

pub(super) struct Movements {
    /// For each topic, a sorted list of ((source member, destination member), index into `sets`).
    pairs: Vec<Vec<((u32, u32), u32)>>,
    sets: Vec<Set>,
    /// For each partition that has moved, its first owner and its current one.
    pub moved: Vec<(u32, u32)>,
}

impl Movements {
    pub fn new(claims: &Claims) -> Movements {
        Movements {
            pairs: vec![Vec::new(); claims.group.topics.len()],
            sets: Vec::new(),
            moved: vec![(NONE, NONE); claims.partitions.len()],
        }
    }

    /// The index of a pair of members in the sorted list of a topic, or the index at which it would
    /// be inserted.
    fn place(&self, topic: u16, pair: (u32, u32)) -> Result<usize, usize> {
        let pairs = self.pairs.get(usize::from(topic)).map_or(&[][..], |pairs| pairs);
        pairs.binary_search_by_key(&pair, |known| known.0)
    }

    fn set(&self, topic: u16, place: usize) -> Option<&Set> {
        self.sets.get(self.pairs.get(usize::from(topic))?.get(place)?.1 as usize)
    }

    fn set_mut(&mut self, topic: u16, place: usize) -> Option<&mut Set> {
        self.sets.get_mut(self.pairs.get(usize::from(topic))?.get(place)?.1 as usize)
    }

    /// Chooses the partition to move: one of the same topic whose move would undo an earlier move,
    /// or else `number`.
    pub fn partition_to_move(&self, claims: &Claims, number: u32, from: u32, to: u32) -> u32 {
        // If the partition has already moved in this rebalance, it counts as coming from its first
        // owner.
        let from = match get_or(&self.moved, number, (NONE, NONE)) {
            (NONE, _) => from,
            (source, _) => source,
        };
        let Ok(place) = self.place(claims.tp(number).topic, (to, from)) else { return number };
        let set = self.set(claims.tp(number).topic, place);
        let first = set.and_then(|set| set.numbers.get(set.table.first()? as usize).copied());
        first.unwrap_or(number)
    }

    pub fn record_move(&mut self, claims: &Claims, number: u32, from: u32, to: u32) {
        let Tp { topic, index } = claims.tp(number);
        let before = get_or(&self.moved, number, (NONE, NONE));
        let mut pair = (from, to);
        if before.0 != NONE {
            if let Ok(place) = self.place(topic, before)
                && let Some(set) = self.set_mut(topic, place)
            {
                if let Some(at) = set.numbers.iter().position(|&other| other == number) {
                    set.numbers.remove(at);
                    set.table.remove(at);
                }
                // Remove the member pair once its set is empty. A later move then starts a new hash
                // set with the initial capacity, which affects iteration order.
                if set.numbers.is_empty()
                    && let Some(pairs) = self.pairs.get_mut(usize::from(topic))
                {
                    pairs.remove(place);
                }
            }
            // A partition that is back at its first owner counts as not moved.
            pair = if before.0 == to { (NONE, NONE) } else { (before.0, to) };
        }
        self.moved.get_mut(number as usize).into_iter().for_each(|moved| *moved = pair);
        if pair.0 == NONE {
            return;
        }
        let place = self.place(topic, pair).unwrap_or_else(|place| {
            let slot = self.sets.len() as u32;
            self.sets.push(Set { numbers: Vec::new(), table: Table::new(16) });
            self.pairs
                .get_mut(usize::from(topic))
                .into_iter()
                .for_each(|pairs| pairs.insert(place, (pair, slot)));
            place
        });
        if let Some(set) = self.set_mut(topic, place) {
            let name = claims
                .group
                .topics
                .get(usize::from(topic))
                .map_or(0, |topic| string_hash(&topic.name));
            // The hash code that Kafka's `TopicPartition.hashCode` computes.
            set.table.push(31u32.wrapping_mul(index.wrapping_add(31)).wrapping_add(name));
            set.numbers.push(number);
        }
    }
}
