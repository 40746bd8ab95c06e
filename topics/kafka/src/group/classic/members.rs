//! The members of a classic group: sessions, the leader, and the common protocol.

use super::Classic;
use crate::group::ids;
use crate::group::types::*;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub struct Member {
    pub id: Id,
    pub client: Id,
    pub instance: Option<Id>,
    pub session_timeout: Micros,
    pub rebalance_timeout: Micros,
    pub protocols: Rc<[Protocol]>,
    pub assignment: Partitions,
    /// The reply token of the member's pending JoinGroup, if any. `awaiting_sync` is the equivalent
    /// for SyncGroup.
    pub awaiting_join: Option<Token>,
    pub awaiting_sync: Option<Token>,
    /// Whether the member's first JoinGroup has not been answered yet.
    pub is_new: bool,
}

impl Member {
    /// Whether the member is exempt from heartbeats because its JoinGroup or SyncGroup is pending.
    /// New members are not exempt, because they may have died unnoticed.
    pub fn waits_for_answer(&self) -> bool {
        !self.is_new && (self.awaiting_join.is_some() || self.awaiting_sync.is_some())
    }

    /// The member as stored in `__consumer_offsets`, keeping only the group's chosen `protocol`.
    pub fn to_persisted(&self, protocol: Option<&Id>) -> Member {
        let chosen =
            self.protocols.iter().filter(|own| Some(&own.name) == protocol).cloned().collect();
        Member {
            protocols: chosen,
            awaiting_join: None,
            awaiting_sync: None,
            is_new: false,
            ..self.clone()
        }
    }

    fn supports(&self, protocol: &Id) -> bool {
        self.protocols.iter().any(|own| own.name == *protocol)
    }
}

impl Classic {
    pub(super) fn place(&self, id: &Id) -> Option<usize> {
        self.members.iter().position(|member| member.id == *id)
    }

    pub(super) fn member(&self, id: &Id) -> Option<&Member> {
        self.members.iter().find(|member| member.id == *id).map(Rc::as_ref)
    }

    pub(super) fn member_mut(&mut self, id: &Id) -> Option<&mut Member> {
        self.members.iter_mut().find(|member| member.id == *id).map(Rc::make_mut)
    }

    /// The member id of the static member that has the given `group.instance.id`.
    pub(super) fn member_of_instance(&self, instance: &Id) -> Option<&Id> {
        self.members
            .iter()
            .find(|member| member.instance.as_ref() == Some(instance))
            .map(|member| &member.id)
    }

    /// The error for a request whose member id or instance id is not current.
    pub(super) fn membership_error(&self, id: &Id, instance: Option<&Id>) -> Option<Error> {
        if let Some(instance) = instance {
            match self.member_of_instance(instance) {
                None => return Some(Error::UnknownMemberId),
                Some(known) if known != id => return Some(Error::FencedInstanceId),
                Some(_) => {}
            }
        }
        self.place(id).is_none().then_some(Error::UnknownMemberId)
    }

    /// The indices of the members, in the order in which Java's hash map iterates over them.
    pub(super) fn in_java_order(&self) -> Vec<u32> {
        ids::hash_map_order(self.members.iter().map(|member| &member.id), self.table)
    }

    fn first_where(&self, wanted: impl Fn(&Member) -> bool) -> Option<Id> {
        let places = self.in_java_order();
        let mut members = places.iter().filter_map(|&place| self.members.get(place as usize));
        members.find(|member| wanted(member)).map(|member| member.id.clone())
    }

    pub(super) fn insert(&mut self, member: Member) {
        if self.leader.is_none() {
            self.leader = Some(member.id.clone());
        }
        self.pending.retain(|id| *id != member.id);
        self.members.push(Rc::new(member));
        if self.members.len() as u32 > self.table / 4 * 3 {
            self.table *= 2;
        }
    }

    /// Removes a member or a pending member id. The caller handles timers and pending responses.
    pub(super) fn remove(&mut self, id: &Id) {
        self.members.retain(|member| member.id != *id);
        if self.leader.as_ref() == Some(id) {
            self.leader = self.first_where(|_| true);
        }
        self.pending.retain(|pending| pending != id);
        self.syncing.retain(|waiting| waiting != id);
    }

    /// Removes a member and fails its pending JoinGroup, if any, so that the client joins from
    /// scratch.
    pub(super) fn remove_and_refuse(&mut self, id: &Id, out: &mut Vec<Answer>) {
        if let Some(token) = self.member(id).and_then(|member| member.awaiting_join) {
            out.push((
                token,
                Response::JoinGroup(JoinAnswer::refused(Error::UnknownMemberId, Rc::from(""))),
            ));
        }
        self.remove(id);
    }

    /// Restarts a member's session timer.
    pub(super) fn renew_session(&mut self, now: Micros, id: &Id) {
        if let Some(timeout) = self.member(id).map(|member| member.session_timeout) {
            self.timers.schedule(now + timeout, Timer::Heartbeat(id.clone()), 0);
        }
    }

    pub(super) fn awaiting_join(&self) -> usize {
        self.members.iter().filter(|member| member.awaiting_join.is_some()).count()
    }

    pub(super) fn all_joined(&self) -> bool {
        self.pending.is_empty() && self.members.iter().all(|member| member.awaiting_join.is_some())
    }

    /// The longest of all members' `max.poll.interval.ms`.
    pub(super) fn rebalance_timeout(&self) -> Micros {
        self.members.iter().map(|member| member.rebalance_timeout).max().unwrap_or(0)
    }

    /// Replaces a leader that has not rejoined with a member that has. Returns whether the
    /// resulting leader has rejoined.
    pub(super) fn elect(&mut self) -> bool {
        let Some(leader) = &self.leader else { return false };
        if self.member(leader).is_some_and(|member| member.awaiting_join.is_some()) {
            return true;
        }
        let next = self.first_where(|member| member.awaiting_join.is_some());
        let elected = next.is_some();
        self.leader = next.or(self.leader.take());
        elected
    }

    /// Whether at least one of the given protocols is supported by all members.
    pub(super) fn supports_one_of(&self, protocols: &[Protocol]) -> bool {
        if self.state == ClassicState::Empty {
            return !protocols.is_empty();
        }
        protocols
            .iter()
            .any(|protocol| self.members.iter().all(|member| member.supports(&protocol.name)))
    }

    /// Chooses the group's protocol. Each member votes for its favourite among the protocols that
    /// all members support. Ties are broken by Java's `HashMap` iteration order.
    pub(super) fn vote(&self) -> Option<Id> {
        let mut votes: Vec<(Id, u32)> = Vec::new();
        for place in self.in_java_order() {
            let Some(member) = self.members.get(place as usize) else { continue };
            let common = |name: &Id| self.members.iter().all(|other| other.supports(name));
            let Some(choice) = member.protocols.iter().find(|protocol| common(&protocol.name))
            else {
                continue;
            };
            match votes.iter_mut().find(|(name, _)| *name == choice.name) {
                Some((_, count)) => *count += 1,
                None => votes.push((choice.name.clone(), 1)),
            }
        }
        let most = votes.iter().map(|(_, count)| *count).max()?;
        let order = ids::hash_map_order(votes.iter().map(|(name, _)| name), 16);
        let mut ordered = order.iter().filter_map(|&place| votes.get(place as usize));
        ordered.find(|(_, count)| *count == most).map(|(name, _)| name.clone())
    }

    /// The member list for the leader's JoinGroup response.
    pub(super) fn members_for_leader(&self) -> Vec<Joined> {
        let places = self.in_java_order();
        let members = places.iter().filter_map(|&place| self.members.get(place as usize));
        let chosen = |member: &Member| {
            let own = member
                .protocols
                .iter()
                .find(|protocol| Some(&protocol.name) == self.protocol.as_ref())?;
            Some(own.subscription.clone())
        };
        let joined = |member: &Rc<Member>| {
            let id = member.id.clone();
            let instance = member.instance.clone();
            Some(Joined { member: id, instance, subscription: chosen(member)? })
        };
        members.filter_map(joined).collect()
    }
}
