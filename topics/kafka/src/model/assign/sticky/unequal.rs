//! The sticky assignor for unequal subscriptions (Kafka's `GeneralAssignmentBuilder`): free
//! partitions go to the least loaded members, then partitions move as long as that makes the loads
//! more equal. A member's *load* is its number of partitions.
//!
//! Kafka checks the balance before every step, which takes a pass over all members and partitions.
//! Here the check runs only where its result can stop a move.

use super::claims::NO_GENERATION;
use super::movements::{Movements, Route};
use super::{Assignment, Claims, KafkaThrows, PartitionNumber};
use crate::model::lists::{get_or, list_at, set, sort_key};
use crate::model::{MemberIndex, TopicIndex};
use sim::order::{self, sorted_by_key};

/// Replaces a partition that leaves a member's list, so that the later ones need not shift.
const REMOVED: PartitionNumber = PartitionNumber::MAX;

struct Builder<'a> {
    claims: &'a Claims<'a>,
    /// The subscribers of each topic.
    subscribers: Vec<Vec<MemberIndex>>,
    /// Each member's partitions in order of assignment, with gaps that are marked as `REMOVED`.
    lists: Vec<Vec<PartitionNumber>>,
    /// The number of partitions of each member.
    loads: Vec<u32>,
    /// For each partition, its position in the list of the member that has it.
    positions: Vec<usize>,
    /// The owner of each partition.
    owners: Vec<Option<MemberIndex>>,
    /// For each partition, the latest member that claims it with an outdated generation.
    earlier_owners: Vec<Option<MemberIndex>>,
    /// For each member, whether it is excluded from balancing because it can neither gain nor lose
    /// partitions.
    fixed: Vec<bool>,
    /// The members that are not fixed, each with its `load_key`, sorted by that key.
    by_load: Vec<(u64, MemberIndex)>,
    movements: Movements,
    /// Whether a member has a partition that does not exist or that it does not subscribe to.
    has_invalid_claims: bool,
}

/// The result of trying to move one partition.
enum Attempt {
    Moved,
    Stayed,
    /// The assignment is balanced, which ends the round.
    AlreadyBalanced,
}

pub(super) fn assign(claims: &Claims) -> Result<Assignment, KafkaThrows> {
    let mut builder = Builder::new(claims);
    let has_revoked = builder.drop_unsubscribed();
    let is_first_assignment = builder.lists.iter().all(Vec::is_empty);

    // Topics with few subscribers leave the least choice, so they come first.
    let topics = sorted_by_key(claims.topics.iter().copied(), |&topic| {
        builder.subscribers(topic).len() as u64
    });
    let free = claims.unassigned(&topics, &builder.lists.concat());
    builder.sort_members();
    for &partition in &free {
        builder.assign_to_least_loaded(partition);
    }
    builder.find_fixed_members();
    builder.sort_members();
    let lists_before = builder.lists.clone();
    let imbalance_before = builder.imbalance();

    // Moving a partition that had no owner costs nothing, so these are tried first.
    if !has_revoked {
        builder.balance(free)?;
    }
    let all = topics.iter().flat_map(|&topic| claims.partitions_of(topic)).collect();
    let has_moved = builder.balance(all)?;

    // Moves that have not improved the balance are undone.
    if !is_first_assignment && has_moved && builder.imbalance() >= imbalance_before {
        builder.lists = lists_before;
    }
    for list in &mut builder.lists {
        list.retain(|&partition| partition != REMOVED);
    }
    Ok(Assignment { lists: builder.lists, transfers: None })
}

/// The owner of each partition according to `lists`. If several of the given members have a
/// partition, the last one counts.
fn find_owners(
    claims: &Claims,
    members: &[MemberIndex],
    lists: &[Vec<PartitionNumber>],
) -> Vec<Option<MemberIndex>> {
    let mut owners = vec![None; claims.partitions.len()];
    for &member in members {
        for &partition in list_at(lists, member) {
            set(&mut owners, partition, Some(member));
        }
    }
    owners
}

/// For each partition, the claimant with the highest generation among those whose generation is
/// not the group's latest.
fn find_earlier_owners(claims: &Claims) -> Vec<Option<MemberIndex>> {
    let latest_generation = claims.generations.iter().copied().fold(NO_GENERATION, i32::max);
    let mut earlier_owners = vec![None; claims.partitions.len()];
    for &member in &claims.members {
        let generation = claims.generation(member);
        if generation >= latest_generation {
            continue;
        }
        for &partition in list_at(&claims.claimed, member) {
            let best_so_far = get_or(&earlier_owners, partition, None);
            if best_so_far.is_none_or(|other| generation > claims.generation(other)) {
                set(&mut earlier_owners, partition, Some(member));
            }
        }
    }
    earlier_owners
}

impl<'a> Builder<'a> {
    /// Starts with the partitions that the members owned. `drop_unsubscribed` counts their loads.
    fn new(claims: &'a Claims<'a>) -> Builder<'a> {
        Builder {
            claims,
            subscribers: claims.group.subscribers(&claims.members),
            lists: claims.owned.clone(),
            loads: Vec::new(),
            positions: vec![0; claims.partitions.len()],
            owners: find_owners(claims, &claims.members, &claims.owned),
            earlier_owners: find_earlier_owners(claims),
            fixed: vec![false; claims.group.members.len()],
            by_load: Vec::new(),
            movements: Movements::new(claims),
            has_invalid_claims: false,
        }
    }

    fn subscribers(&self, topic: TopicIndex) -> &[MemberIndex] {
        list_at(&self.subscribers, topic)
    }

    fn load(&self, member: MemberIndex) -> u32 {
        get_or(&self.loads, member, 0)
    }

    /// The load of a member that has all partitions of the topics that it subscribes to.
    fn max_load(&self, member: MemberIndex) -> u32 {
        let group = self.claims.group;
        group.subscribed_topics(member).iter().map(|&topic| group.partition_count(topic)).sum()
    }

    fn is_fixed(&self, member: MemberIndex) -> bool {
        get_or(&self.fixed, member, false)
    }

    /// Whether a partition can move, because its topic has several subscribers.
    fn is_movable(&self, partition: PartitionNumber) -> bool {
        self.subscribers(self.claims.tp(partition).topic).len() >= 2
    }

    /// Removes partitions of topics that members no longer subscribe to, and records the loads and
    /// positions that result. Returns whether any partition was removed.
    fn drop_unsubscribed(&mut self) -> bool {
        let claims = self.claims;
        let mut has_revoked = false;
        for (member, list) in (0..).zip(&mut self.lists) {
            let load_before = list.len();
            list.retain(|&partition| claims.group.subscribes(member, claims.tp(partition).topic));
            has_revoked |= list.len() < load_before;

            self.loads.push(list.len() as u32);
            for (position, &partition) in list.iter().enumerate() {
                set(&mut self.positions, partition, position);
                self.has_invalid_claims |= partition >= claims.existing_count;
            }
        }
        has_revoked
    }

    fn add_to_list(&mut self, partition: PartitionNumber, member: MemberIndex) {
        let Some(list) = self.lists.get_mut(member as usize) else { return };
        let Some(load) = self.loads.get_mut(member as usize) else { return };
        set(&mut self.positions, partition, list.len());
        list.push(partition);
        *load += 1;
    }

    fn remove_from_list(&mut self, partition: PartitionNumber, member: MemberIndex) {
        let Some(list) = self.lists.get_mut(member as usize) else { return };
        let Some(load) = self.loads.get_mut(member as usize) else { return };

        // With invalid claims, a list can have a partition twice. Then its first entry is removed.
        let recorded = get_or(&self.positions, partition, 0);
        let entry = if !self.has_invalid_claims && list.get(recorded) == Some(&partition) {
            list.get_mut(recorded)
        } else {
            list.iter_mut().find(|entry| **entry == partition)
        };
        if let Some(entry) = entry {
            *entry = REMOVED;
            *load -= 1;
        }
    }

    /// The key that sorts members by load, and then by id.
    fn load_key(&self, member: MemberIndex) -> u64 {
        sort_key(self.load(member), self.claims.id_rank(member))
    }

    /// The members that can gain or lose partitions, in the group leader's order.
    fn unfixed_members(&self) -> Vec<MemberIndex> {
        self.claims.members.iter().copied().filter(|&member| !self.is_fixed(member)).collect()
    }

    fn sort_members(&mut self) {
        let members = self.unfixed_members();
        self.by_load = members.into_iter().map(|member| (self.load_key(member), member)).collect();
        order::sort(&mut self.by_load);
    }

    /// Repositions a member in `by_load` after its load has changed. A fixed member is not there.
    fn resort_member(&mut self, member: MemberIndex, old_key: u64) {
        let old_position = self.by_load.partition_point(|&(key, _)| key < old_key);
        if self.by_load.get(old_position).is_none_or(|&(_, found)| found != member) {
            return;
        }
        self.by_load.remove(old_position);

        let new_key = self.load_key(member);
        let new_position = self.by_load.partition_point(|&(key, _)| key < new_key);
        self.by_load.insert(new_position, (new_key, member));
    }

    /// The least loaded subscriber of a topic that is not fixed. A tie goes to the first by id.
    fn least_loaded_subscriber(&self, topic: TopicIndex) -> Option<MemberIndex> {
        // Both searches find the same member. With few subscribers, comparing them is faster.
        let subscribers = self.subscribers(topic);
        if subscribers.len() < self.by_load.len() / 8 {
            let unfixed = subscribers.iter().copied().filter(|&member| !self.is_fixed(member));
            return unfixed.min_by_key(|&member| self.load_key(member));
        }
        let mut members = self.by_load.iter().map(|&(_, member)| member);
        members.find(|&member| self.claims.group.subscribes(member, topic))
    }

    fn assign_to_least_loaded(&mut self, partition: PartitionNumber) {
        let topic = self.claims.tp(partition).topic;
        let Some(member) = self.least_loaded_subscriber(topic) else { return };
        let old_key = self.load_key(member);
        self.add_to_list(partition, member);
        set(&mut self.owners, partition, Some(member));
        self.resort_member(member, old_key);
    }

    /// Finds the members that can neither gain nor lose partitions.
    fn find_fixed_members(&mut self) {
        for &member in &self.claims.members {
            let list = list_at(&self.lists, member);
            let can_gain = self.load(member) < self.max_load(member);
            let can_lose = list.iter().any(|&partition| self.is_movable(partition));
            set(&mut self.fixed, member, !can_gain && !can_lose);
        }
    }

    /// Kafka's check whether an assignment is balanced. An assignment is balanced if no subscriber
    /// could take a partition from a member that has at least two partitions more.
    fn is_balanced(&self) -> Result<bool, KafkaThrows> {
        let claims = self.claims;
        let unfixed = self.unfixed_members();
        let members = sorted_by_key(unfixed.iter().copied(), |&member| self.load_key(member));
        let (Some(&lightest), Some(&heaviest)) = (members.first(), members.last()) else {
            return Ok(true);
        };
        if self.load(heaviest) <= self.load(lightest) + 1 {
            return Ok(true);
        }

        let owners = find_owners(claims, &unfixed, &self.lists);
        for member in members {
            let load = self.load(member);
            if load == self.max_load(member) {
                continue;
            }
            let topics = claims.group.subscribed_topics(member);
            for partition in topics.iter().flat_map(|&topic| claims.partitions_of(topic)) {
                let owner = get_or(&owners, partition, None);
                let is_well_placed = owner.is_some_and(|owner| self.load(owner) <= load + 1);
                if is_well_placed || list_at(&self.lists, member).contains(&partition) {
                    continue;
                }
                return if owner.is_some() { Ok(false) } else { Err(KafkaThrows) };
            }
        }
        Ok(true)
    }

    /// Moves the given partitions until none has to move. Returns whether any moved.
    ///
    /// Since another partition may move instead of the chosen one, loads can become less equal, and
    /// Kafka may loop for ever (4.2.1 does so for some groups without conflicting claims). This
    /// version stops when a state comes back.
    fn balance(&mut self, mut partitions: Vec<PartitionNumber>) -> Result<bool, KafkaThrows> {
        partitions.retain(|&partition| self.is_movable(partition));

        // The state is saved after 1, 2, 4, 8 … rounds. Comparing each round with the latest saved
        // state finds a cycle of any length (Brent 1980).
        let mut saved_owners = Vec::new();
        let mut saved_routes = Vec::new();
        let mut rounds = 0u32;
        while self.balance_once(&partitions)? {
            rounds += 1;
            if saved_owners == self.owners && saved_routes == self.movements.routes {
                break;
            }
            if rounds.is_power_of_two() {
                saved_owners = self.owners.clone();
                saved_routes = self.movements.routes.clone();
            }
        }
        Ok(rounds > 0)
    }

    /// Tries to move each partition once. Returns whether any moved.
    fn balance_once(&mut self, partitions: &[PartitionNumber]) -> Result<bool, KafkaThrows> {
        let mut has_moved = false;
        for &partition in partitions {
            match self.try_to_move(partition)? {
                Attempt::Moved => has_moved = true,
                Attempt::Stayed => {}
                Attempt::AlreadyBalanced => break,
            }
        }
        Ok(has_moved)
    }

    /// Moves a partition to a member that has at least two partitions fewer than its owner:
    /// preferably to its earlier owner, or else to the least loaded subscriber.
    ///
    /// Kafka throws if it meets a fixed member here, unless its balance check has stopped it
    /// before.
    fn try_to_move(&mut self, partition: PartitionNumber) -> Result<Attempt, KafkaThrows> {
        let owner = get_or(&self.owners, partition, None);
        let earlier_owner = get_or(&self.earlier_owners, partition, None);
        let is_earlier_owner_fixed = earlier_owner.is_some_and(|member| self.is_fixed(member));
        if (self.has_invalid_claims || is_earlier_owner_fixed) && self.is_balanced()? {
            return Ok(Attempt::AlreadyBalanced);
        }
        let lacks_unfixed_owner = owner.is_none_or(|member| self.is_fixed(member));
        if is_earlier_owner_fixed || (self.has_invalid_claims && lacks_unfixed_owner) {
            return Err(KafkaThrows);
        }

        let topic = self.claims.tp(partition).topic;
        let Some(from) = owner else { return Ok(Attempt::Stayed) };
        if let Some(to) = earlier_owner
            && self.improves_balance(Route { from, to })
        {
            // As in Kafka, the partition goes back to its earlier owner, even if that member no
            // longer subscribes to the topic.
            if !self.has_invalid_claims && !self.claims.group.subscribes(to, topic) {
                if self.is_balanced()? {
                    return Ok(Attempt::AlreadyBalanced);
                }
                self.has_invalid_claims = true;
            }
            self.move_partition(partition, Route { from, to });
            return Ok(Attempt::Moved);
        }

        if self.has_invalid_claims && self.search_meets_fixed_member(topic, from) {
            return Err(KafkaThrows);
        }
        match self.least_loaded_subscriber(topic) {
            Some(to) if self.improves_balance(Route { from, to }) => {
                self.move_partition(partition, Route { from, to });
                Ok(Attempt::Moved)
            }
            _ => Ok(Attempt::Stayed),
        }
    }

    fn improves_balance(&self, route: Route) -> bool {
        self.load(route.from) > self.load(route.to) + 1
    }

    /// Whether Kafka's search among a topic's subscribers meets a fixed member before it finds one
    /// that could relieve the member `from`.
    fn search_meets_fixed_member(&self, topic: TopicIndex, from: MemberIndex) -> bool {
        for &to in self.subscribers(topic) {
            if self.is_fixed(to) {
                return true;
            }
            if self.improves_balance(Route { from, to }) {
                return false;
            }
        }
        false
    }

    /// Moves a partition to the member `route.to`. Another partition of the same topic may move
    /// there instead, from its own owner, if that saves a move.
    fn move_partition(&mut self, wanted: PartitionNumber, route: Route) {
        let partition = self.movements.partition_to_move(self.claims, wanted, route);
        let Some(from) = get_or(&self.owners, partition, None) else { return };
        let to = route.to;
        set(&mut self.owners, partition, Some(to));
        self.movements.record_move(self.claims, partition, Route { from, to });

        let old_key_of_donor = self.load_key(from);
        let old_key_of_receiver = self.load_key(to);
        self.remove_from_list(partition, from);
        self.add_to_list(partition, to);
        self.resort_member(from, old_key_of_donor);
        self.resort_member(to, old_key_of_receiver);
    }

    /// The sum of the load differences over all pairs of members that are not fixed. It wraps like
    /// a Java `int`.
    fn imbalance(&self) -> i32 {
        let members = sorted_by_key(self.unfixed_members(), |&member| self.load(member).into());
        let mut sum = 0i64;
        let mut load_of_lighter_members = 0i64;
        for (lighter_members, member) in (0..).zip(members) {
            let load = i64::from(self.load(member));
            sum += load * lighter_members - load_of_lighter_members;
            load_of_lighter_members += load;
        }
        sum as i32
    }
}
