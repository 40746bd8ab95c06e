//! The members of a classic group: their sessions, their leader, and their common *protocol*, which
//! is Kafka's word for the assignor that they use.

use super::Classic;
use crate::group::ids;
use crate::group::types::*;
use crate::model::java::DEFAULT_CAPACITY;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub struct Member {
    pub id: Id,
    /// The member's `client.id`.
    pub client: Id,
    /// The `group.instance.id` of a static member.
    pub instance: Option<Id>,
    pub session_timeout: Micros,
    pub rebalance_timeout: Micros,
    /// The protocols that the member supports, the preferred one first.
    pub protocols: Rc<[Protocol]>,
    pub assignment: Partitions,
    /// Where to send the response to the member's JoinGroup, while that is held back.
    pub pending_join: Option<Token>,
    /// The same for its SyncGroup.
    pub pending_sync: Option<Token>,
    /// Whether the member's first JoinGroup has not been answered yet.
    pub is_new: bool,
}

impl Member {
    /// Whether the member has sent its JoinGroup in the current join phase.
    pub fn has_joined(&self) -> bool {
        self.pending_join.is_some()
    }

    /// A member need not send heartbeats while its JoinGroup or SyncGroup is pending. New members
    /// are not exempt, because they may have died unnoticed.
    pub fn is_exempt_from_heartbeats(&self) -> bool {
        !self.is_new && (self.pending_join.is_some() || self.pending_sync.is_some())
    }

    /// The member as stored in `__consumer_offsets`, keeping only the group's `chosen` protocol.
    pub fn to_persisted(&self, chosen: Option<&Id>) -> Member {
        let protocols = self.protocols.iter().filter(|protocol| Some(&protocol.name) == chosen);
        Member {
            protocols: protocols.cloned().collect(),
            pending_join: None,
            pending_sync: None,
            is_new: false,
            ..self.clone()
        }
    }

    fn protocol_named(&self, name: &Id) -> Option<&Protocol> {
        self.protocols.iter().find(|protocol| protocol.name == *name)
    }
}

impl Classic {
    pub(super) fn index_of(&self, id: &Id) -> Option<usize> {
        self.members.iter().position(|member| member.id == *id)
    }

    pub(super) fn has_member(&self, id: &Id) -> bool {
        self.index_of(id).is_some()
    }

    pub(super) fn member(&self, id: &Id) -> Option<&Member> {
        self.members.iter().find(|member| member.id == *id).map(Rc::as_ref)
    }

    pub(super) fn member_mut(&mut self, id: &Id) -> Option<&mut Member> {
        self.members.iter_mut().find(|member| member.id == *id).map(Rc::make_mut)
    }

    pub(super) fn is_leader(&self, id: &Id) -> bool {
        self.leader.as_ref() == Some(id)
    }

    /// The member id of the static member that has the given `group.instance.id`.
    pub(super) fn member_of_instance(&self, instance: &Id) -> Option<&Id> {
        let member =
            self.members.iter().find(|member| member.instance.as_ref() == Some(instance))?;
        Some(&member.id)
    }

    /// The error for a request whose member id or instance id is not current.
    pub(super) fn membership_error(&self, id: &Id, instance: &Option<Id>) -> Option<Error> {
        if let Some(instance) = instance {
            match self.member_of_instance(instance) {
                None => return Some(Error::UnknownMemberId),
                Some(current_id) if current_id != id => return Some(Error::FencedInstanceId),
                Some(_) => {}
            }
        }
        if self.has_member(id) { None } else { Some(Error::UnknownMemberId) }
    }

    /// The indices of the members, in the order in which Kafka's Java hash map iterates over them.
    pub(super) fn java_order(&self) -> Vec<u32> {
        ids::hash_map_order(self.members.iter().map(|member| &member.id), self.hash_buckets)
    }

    pub(super) fn members_in_java_order(&self) -> impl Iterator<Item = &Member> {
        let indices = self.java_order().into_iter();
        indices.filter_map(|index| self.members.get(index as usize)).map(Rc::as_ref)
    }

    /// Adds a member. The first one becomes the leader.
    pub(super) fn insert(&mut self, member: Member) {
        if self.leader.is_none() {
            self.leader = Some(member.id.clone());
        }
        self.pending_ids.retain(|id| *id != member.id);
        self.members.push(Rc::new(member));

        // A Java hash map doubles when it is more than three quarters full.
        if self.members.len() as u32 > self.hash_buckets / 4 * 3 {
            self.hash_buckets *= 2;
        }
    }

    /// Removes a member or a pending member id. The caller handles timers and pending responses.
    pub(super) fn remove(&mut self, id: &Id) {
        self.members.retain(|member| member.id != *id);
        if self.is_leader(id) {
            let successor = self.members_in_java_order().next();
            self.leader = successor.map(|member| member.id.clone());
        }
        self.pending_ids.retain(|other| other != id);
        self.unsynced.retain(|other| other != id);
    }

    /// Restarts a member's session timer.
    pub(super) fn renew_session(&mut self, now: Micros, id: &Id) {
        if let Some(member) = self.member(id) {
            self.timers.schedule(now + member.session_timeout, Timer::Heartbeat(id.clone()));
        }
    }

    pub(super) fn joined_count(&self) -> usize {
        self.members.iter().filter(|member| member.has_joined()).count()
    }

    /// Whether all members have joined, including the clients that have only been given an id.
    pub(super) fn all_joined(&self) -> bool {
        self.pending_ids.is_empty() && self.members.iter().all(|member| member.has_joined())
    }

    /// The longest of all members' `max.poll.interval.ms`. An empty group waits for nobody.
    pub(super) fn rebalance_timeout(&self) -> Micros {
        self.members.iter().map(|member| member.rebalance_timeout).max().unwrap_or(0)
    }

    /// Replaces a leader that has not joined with a member that has. Returns whether the resulting
    /// leader has joined.
    pub(super) fn ensure_joined_leader(&mut self) -> bool {
        let Some(leader) = &self.leader else { return false };
        if self.member(leader).is_some_and(Member::has_joined) {
            return true;
        }
        let Some(successor) = self.members_in_java_order().find(|member| member.has_joined())
        else {
            return false;
        };
        self.leader = Some(successor.id.clone());
        true
    }

    /// Whether at least one of the given protocols is supported by all members.
    pub(super) fn supports_one_of(&self, protocols: &[Protocol]) -> bool {
        if self.state == ClassicState::Empty {
            return !protocols.is_empty();
        }
        protocols.iter().any(|protocol| self.all_support(&protocol.name))
    }

    fn all_support(&self, protocol: &Id) -> bool {
        self.members.iter().all(|member| member.protocol_named(protocol).is_some())
    }

    /// Chooses the group's protocol. Each member votes for its favourite among the protocols that
    /// all members support.
    pub(super) fn vote_on_protocol(&self) -> Option<Id> {
        let mut votes: Vec<(&Id, u32)> = Vec::new();
        for member in self.members_in_java_order() {
            let mut names = member.protocols.iter().map(|protocol| &protocol.name);
            let Some(favourite) = names.find(|name| self.all_support(name)) else { continue };
            match votes.iter_mut().find(|(name, _)| *name == favourite) {
                Some((_, count)) => *count += 1,
                None => votes.push((favourite, 1)),
            }
        }

        // A tie goes to the protocol that comes first in a Java hash map.
        let most_votes = votes.iter().map(|&(_, count)| count).max()?;
        let order = ids::hash_map_order(votes.iter().map(|&(name, _)| name), DEFAULT_CAPACITY);
        let mut ordered = order.iter().filter_map(|&index| votes.get(index as usize));
        let &(winner, _) = ordered.find(|(_, count)| *count == most_votes)?;
        Some(winner.clone())
    }

    /// The member list for the leader's JoinGroup response, with each member's subscription for the
    /// chosen protocol.
    pub(super) fn members_for_leader(&self) -> Vec<Joined> {
        let describe = |member: &Member| {
            let protocol = member.protocol_named(self.protocol.as_ref()?)?;
            Some(Joined {
                member: member.id.clone(),
                instance: member.instance.clone(),
                subscription: protocol.subscription.clone(),
            })
        };
        self.members_in_java_order().filter_map(describe).collect()
    }
}
