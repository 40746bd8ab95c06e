//! The sticky assignor for unequal subscriptions (`GeneralAssignmentBuilder`): free partitions go
//! to the least loaded members, then partitions move as long as that makes the loads more equal.
//!
//! Kafka checks the balance before every step, which takes a pass over all members and partitions.
//! Here the check runs only where its result can stop a move.

use super::movements::Movements;
use super::{Assignment, Claims, KafkaThrows, NONE, get_or};
use sim::order;

struct Builder<'a> {
    claims: &'a Claims<'a>,
    /// The subscribers of each topic.
    subscribers: Vec<Vec<u32>>,
    /// Each member's partitions in order of assignment. Removed partitions are replaced by `NONE`.
    lists: Vec<Vec<u32>>,
    /// The number of partitions of each member.
    loads: Vec<usize>,
    /// For each partition, its index in the list of the member that has it.
    slots: Vec<u32>,
    /// The owner of each partition.
    owners: Vec<u32>,
    /// For each partition, the most recent ownership claim from an older generation, as (member,
    /// generation).
    earlier: Vec<(u32, i32)>,
    /// For each member, whether it is excluded from balancing because it can neither gain nor lose
    /// partitions.
    fixed: Vec<bool>,
    movements: Movements,
    /// Whether a member has a partition that does not exist or that it does not subscribe to.
    has_invalid_claims: bool,
    /// The members that can get or give up partitions, sorted by load and id.
    order: Vec<(u64, u32)>,
}

pub(super) fn assign(claims: &Claims) -> Result<Assignment, KafkaThrows> {
    let mut builder = Builder {
        claims,
        subscribers: claims.group.subscribers(&claims.members),
        lists: claims.owned.clone(),
        loads: Vec::new(),
        slots: vec![0; claims.partitions.len()],
        owners: vec![NONE; claims.partitions.len()],
        earlier: vec![(NONE, 0); claims.partitions.len()],
        fixed: vec![false; claims.group.members.len()],
        movements: Movements::new(claims),
        has_invalid_claims: false,
        order: Vec::new(),
    };
    builder.note_owners();
    let revoked = builder.drop_unsubscribed();
    let initial = builder.lists.iter().all(Vec::is_empty);
    let all = builder.sorted();
    let assigned: Vec<u32> = builder.lists.concat();
    let ranks = builder.topic_ranks();
    let key = |tp: super::Tp| get_or(&ranks, u32::from(tp.topic), 0) << 32 | u64::from(tp.index);
    let free = claims.unassigned(&all, &assigned, key);
    builder.sort_members();
    for &number in &free {
        builder.assign_to_least_loaded(number);
    }
    builder.find_fixed_members();
    let before = (builder.lists.clone(), builder.loads.clone());
    let movable = |builder: &Builder, numbers: Vec<u32>| -> Vec<u32> {
        numbers
            .into_iter()
            .filter(|&number| builder.subscribers(claims.tp(number).topic).len() >= 2)
            .collect()
    };
    if !revoked {
        let free = movable(&builder, free);
        builder.rebalance(&free)?;
    }
    let all = movable(&builder, all);
    let moved = builder.rebalance(&all)?;
    if !initial && moved && builder.score(&builder.loads) >= builder.score(&before.1) {
        builder.lists = before.0;
    }
    for list in &mut builder.lists {
        list.retain(|&number| number != NONE);
    }
    Ok(Assignment { lists: builder.lists, transfers: None })
}

impl Builder<'_> {
    fn subscribers(&self, topic: u16) -> &[u32] {
        self.subscribers.get(usize::from(topic)).map_or(&[], |members| members)
    }

    fn load(&self, member: u32) -> usize {
        get_or(&self.loads, member, 0)
    }

    fn subscribes(&self, member: u32, topic: u16) -> bool {
        self.claims.group.subscribes(member, topic)
    }

    /// Records the owner of each partition, and the claims from earlier generations.
    fn note_owners(&mut self) {
        let claims = self.claims;
        for &member in &claims.members {
            for &number in self.lists.get(member as usize).map_or(&[][..], |list| list) {
                self.owners.get_mut(number as usize).into_iter().for_each(|owner| *owner = member);
            }
        }
        let highest = claims.generations.iter().copied().max().unwrap_or(-1).max(-1);
        for &member in &claims.members {
            let generation = get_or(&claims.generations, member, -1);
            if generation >= highest {
                continue;
            }
            for &number in claims.claimed.get(member as usize).map_or(&[][..], |claimed| claimed) {
                if let Some(earlier) = self.earlier.get_mut(number as usize)
                    && (earlier.0 == NONE || generation > earlier.1)
                {
                    *earlier = (member, generation);
                }
            }
        }
    }

    /// Removes partitions of topics that members no longer subscribe to. Returns whether there were
    /// any.
    fn drop_unsubscribed(&mut self) -> bool {
        let claims = self.claims;
        let mut revoked = false;
        for (list, member) in self.lists.iter_mut().zip(0..) {
            let before = list.len();
            list.retain(|&number| claims.group.subscribes(member, claims.tp(number).topic));
            revoked |= list.len() < before;
            self.has_invalid_claims |= list.iter().any(|&number| number >= claims.count);
        }
        self.loads = self.lists.iter().map(Vec::len).collect();
        for list in &self.lists {
            for (&number, slot) in list.iter().zip(0..) {
                self.slots.get_mut(number as usize).into_iter().for_each(|place| *place = slot);
            }
        }
        revoked
    }

    fn give(&mut self, number: u32, member: u32) {
        if let (Some(list), Some(load)) =
            (self.lists.get_mut(member as usize), self.loads.get_mut(member as usize))
        {
            self.slots
                .get_mut(number as usize)
                .into_iter()
                .for_each(|slot| *slot = list.len() as u32);
            list.push(number);
            *load += 1;
        }
    }

    fn take(&mut self, number: u32, member: u32) {
        if let (Some(list), Some(load)) =
            (self.lists.get_mut(member as usize), self.loads.get_mut(member as usize))
        {
            // If a member's list has a partition twice, the first entry is removed.
            let slot = get_or(&self.slots, number, 0) as usize;
            let known = !self.has_invalid_claims && list.get(slot) == Some(&number);
            let slot =
                if known { Some(slot) } else { list.iter().position(|&held| held == number) };
            if let Some(held) = slot.and_then(|slot| list.get_mut(slot)) {
                *held = NONE;
                *load -= 1;
            }
        }
    }

    /// The rank of each topic: fewest subscribers first, then by name.
    fn topic_ranks(&self) -> Vec<u64> {
        let counts: Vec<u64> =
            self.claims.topics.iter().map(|&topic| self.subscribers(topic).len() as u64).collect();
        let mut ranks = vec![0; self.claims.group.topics.len()];
        for (place, rank) in order::sorted_indices(&counts).into_iter().zip(0..) {
            let topic = usize::from(get_or(&self.claims.topics, place, 0));
            ranks.get_mut(topic).into_iter().for_each(|slot| *slot = rank);
        }
        ranks
    }

    /// All partitions, sorted by `topic_ranks`.
    fn sorted(&self) -> Vec<u32> {
        let claims = self.claims;
        let counts: Vec<u64> =
            claims.topics.iter().map(|&topic| self.subscribers(topic).len() as u64).collect();
        let mut all = Vec::with_capacity(claims.count as usize);
        for place in order::sorted_indices(&counts) {
            let topic = get_or(&claims.topics, place, 0);
            let start = get_or(&claims.starts, u32::from(topic), 0);
            all.extend(start..start + claims.group.partitions(topic));
        }
        all
    }

    /// The key by which members are sorted: the load, then the id.
    fn key(&self, member: u32) -> u64 {
        (self.load(member) as u64) << 32 | u64::from(get_or(&self.claims.ranks, member, 0))
    }

    /// Sorts the members that can get or give up partitions.
    fn sort_members(&mut self) {
        let open =
            self.claims.members.iter().filter(|&&member| !get_or(&self.fixed, member, false));
        self.order = open.map(|&member| (self.key(member), member)).collect();
        order::sort(&mut self.order);
    }

    /// Repositions a member in `order` after its load has changed. `before` is its old sort key.
    fn reorder(&mut self, member: u32, before: u64) {
        let key = self.key(member);
        let from = self.order.partition_point(|pair| pair.0 < before);
        if self.order.get(from).is_none_or(|pair| pair.1 != member) {
            return;
        }
        self.order.remove(from);
        let to = self.order.partition_point(|pair| pair.0 < key);
        self.order.insert(to, (key, member));
    }

    /// The least loaded subscriber of a topic; a tie goes to the first by id.
    fn least(&self, topic: u16) -> u32 {
        let subscribers = self.subscribers(topic);
        if subscribers.len() < self.order.len() / 8 {
            let open =
                subscribers.iter().copied().filter(|&member| !get_or(&self.fixed, member, false));
            return open.min_by_key(|&member| self.key(member)).unwrap_or(NONE);
        }
        let mut members = self.order.iter().map(|pair| pair.1);
        members.find(|&member| self.subscribes(member, topic)).unwrap_or(NONE)
    }

    fn assign_to_least_loaded(&mut self, number: u32) {
        let member = self.least(self.claims.tp(number).topic);
        let before = self.key(member);
        if member != NONE {
            self.give(number, member);
            self.owners.get_mut(number as usize).into_iter().for_each(|owner| *owner = member);
            self.reorder(member, before);
        }
    }

    /// The most partitions that a member can have: all partitions of the topics that it subscribes
    /// to.
    fn max_partition_count(&self, member: u32) -> usize {
        let topics = self.claims.group.subscribed(member).iter();
        topics.map(|&topic| self.claims.group.partitions(topic) as usize).sum()
    }

    /// Finds the members that can neither get nor give up partitions.
    fn find_fixed_members(&mut self) {
        for &member in &self.claims.members {
            let list = self.lists.get(member as usize).map_or(&[][..], |list| list);
            let shared = |&number: &u32| self.subscribers(self.claims.tp(number).topic).len() >= 2;
            let fixed = list.len() >= self.max_partition_count(member) && !list.iter().any(shared);
            self.fixed.get_mut(member as usize).into_iter().for_each(|slot| *slot = fixed);
        }
        self.sort_members();
    }

    /// Kafka's check whether an assignment is balanced. An assignment is balanced if no subscriber
    /// could take a partition from a member that has at least two partitions more.
    fn is_balanced(&self) -> Result<bool, KafkaThrows> {
        let claims = self.claims;
        let open =
            claims.members.iter().copied().filter(|&member| !get_or(&self.fixed, member, false));
        let mut loads: Vec<(u64, u32)> = Vec::new();
        // For each partition, the member that has it. If several members have it, the last one
        // counts.
        let mut owners = vec![NONE; claims.partitions.len()];
        for member in open {
            loads.push((
                (self.load(member) as u64) << 32 | u64::from(get_or(&claims.ranks, member, 0)),
                member,
            ));
            for &number in self.lists.get(member as usize).map_or(&[][..], |list| list) {
                owners.get_mut(number as usize).into_iter().for_each(|owner| *owner = member);
            }
        }
        order::sort(&mut loads);
        let load = |pair: Option<&(u64, u32)>| pair.map_or(0, |pair| pair.0 >> 32);
        if load(loads.first()) + 1 >= load(loads.last()) {
            return Ok(true);
        }
        for (_, member) in loads {
            if self.load(member) == self.max_partition_count(member) {
                continue;
            }
            let list = self.lists.get(member as usize).map_or(&[][..], |list| list);
            for &topic in
                claims.group.subscribed(member).iter().filter(|topic| claims.knows(**topic))
            {
                let start = get_or(&claims.starts, u32::from(topic), 0);
                for number in start..start + claims.group.partitions(topic) {
                    let owner = get_or(&owners, number, NONE);
                    if owner == member
                        || (self.load(owner) <= self.load(member) + 1 && owner != NONE)
                    {
                        continue;
                    }
                    if !list.contains(&number) {
                        return if owner == NONE { Err(KafkaThrows) } else { Ok(false) };
                    }
                }
            }
        }
        Ok(true)
    }

    /// Moves partitions until none has to move. Returns whether any moved.
    ///
    /// Since another partition may move instead of the chosen one, loads can become less equal, and
    /// Kafka may loop for ever (4.2.1 does so for some groups without conflicting claims). This
    /// version stops when a state comes back.
    fn rebalance(&mut self, numbers: &[u32]) -> Result<bool, KafkaThrows> {
        // To find out whether the assignment repeats itself, the loop keeps the states after 1, 2,
        // 4, 8 … rounds. This finds a cycle of any length (Brent 1980).
        let mut round = 0u32;
        let mut keep_at = 1;
        let mut before = (Vec::new(), Vec::new());
        loop {
            let mut moved = false;
            for &number in numbers {
                if self.has_invalid_claims && self.is_balanced()? {
                    break;
                }
                let topic = self.claims.tp(number).topic;
                let owner = get_or(&self.owners, number, NONE);
                let load = self.load(owner);
                let (earlier, _) = get_or(&self.earlier, number, (NONE, 0));
                if earlier != NONE && get_or(&self.fixed, earlier, false) {
                    if !self.has_invalid_claims && self.is_balanced()? {
                        break;
                    }
                    return Err(KafkaThrows);
                }
                if self.has_invalid_claims && (owner == NONE || get_or(&self.fixed, owner, false)) {
                    return Err(KafkaThrows);
                }
                // As in Kafka, the partition goes back to its earlier owner, even if that member no
                // longer subscribes to the topic.
                let back = earlier != NONE && load > self.load(earlier) + 1;
                if back && !self.has_invalid_claims && !self.subscribes(earlier, topic) {
                    if self.is_balanced()? {
                        break;
                    }
                    self.has_invalid_claims = true;
                }
                if !back && self.has_invalid_claims {
                    let mut others = self.subscribers(topic).iter();
                    let first = others.find(|&&other| {
                        get_or(&self.fixed, other, false) || load > self.load(other) + 1
                    });
                    if first.is_some_and(|&other| get_or(&self.fixed, other, false)) {
                        return Err(KafkaThrows);
                    }
                }
                let to = if back { earlier } else { self.least(topic) };
                if to != NONE && load > self.load(to) + 1 {
                    self.move_partition(number, to);
                    moved = true;
                }
            }
            if !moved {
                return Ok(round > 0);
            }
            round += 1;
            if before.0 == self.owners && before.1 == self.movements.moved {
                return Ok(true);
            }
            if round == keep_at {
                before = (self.owners.clone(), self.movements.moved.clone());
                keep_at = keep_at.saturating_mul(2);
            }
        }
    }

    /// Moves a partition to the member `to`. Another partition of the same topic may move instead,
    /// if that saves a move.
    fn move_partition(&mut self, number: u32, to: u32) {
        let claims = self.claims;
        let number = self.movements.partition_to_move(
            claims,
            number,
            get_or(&self.owners, number, NONE),
            to,
        );
        let Some(owner) = self.owners.get_mut(number as usize) else { return };
        let from = std::mem::replace(owner, to);
        self.movements.record_move(claims, number, from, to);
        let was = (self.key(from), self.key(to));
        self.take(number, from);
        self.give(number, to);
        self.reorder(from, was.0);
        self.reorder(to, was.1);
    }

    /// The imbalance score: the sum of load differences over all pairs of members, wrapping like a
    /// Java `int`.
    fn score(&self, loads: &[usize]) -> i32 {
        let open = loads.iter().zip(&self.fixed).filter(|(_, fixed)| !**fixed);
        let mut loads: Vec<(u64, u32)> = open.map(|(&load, _)| (load as u64, 0)).collect();
        order::sort(&mut loads);
        let mut sum = 0i64;
        let mut before = 0i64;
        for ((load, _), place) in loads.into_iter().zip(0..) {
            sum += load as i64 * place - before;
            before += load as i64;
        }
        sum as i32
    }
}
