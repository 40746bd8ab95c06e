//! The coordinator of a classic group: all members join, one of them (the leader) assigns the
//! partitions, and all members sync. The code follows `GroupMetadataManager` and `ClassicGroup` of
//! Apache Kafka 4.3.1.

mod join;
mod members;
#[cfg(test)]
mod tests;

use super::timers::Timers;
use super::types::*;
use members::Member;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub struct Classic {
    config: Rc<Config>,
    /// Whether any client has ever joined the group or committed offsets.
    exists: bool,
    state: ClassicState,
    previous: ClassicState,
    generation: i32,
    leader: Option<Id>,
    protocol: Option<Id>,
    /// The group's members, in the order in which they were added.
    members: Vec<Rc<Member>>,
    /// The table size of the Java hash map in which Kafka keeps the members. It never shrinks, and
    /// the order of iteration depends on it.
    table: u32,
    /// Member ids that have been issued but not yet used in a JoinGroup.
    pending: Vec<Id>,
    /// Members that have not sent a SyncGroup in the current generation yet.
    syncing: Vec<Id>,
    /// Whether a member has joined since the initial rebalance delay began or was last extended.
    joined_meanwhile: bool,
    /// During the initial rebalance delay: (length of the current wait, time left for extensions).
    delay: Option<(Micros, Micros)>,
    timers: Timers,
    ids_made: u64,
    /// The group state stored in `__consumer_offsets`, which is restored on failover.
    persisted: Rc<Persisted>,
}

/// The group's latest record in `__consumer_offsets`. It is written when the leader assigns
/// partitions, when the group is new or empty, and when a static member rejoins a stable group.
#[derive(Clone, Debug, Default, Hash)]
struct Persisted {
    generation: i32,
    leader: Option<Id>,
    protocol: Option<Id>,
    members: Vec<Rc<Member>>,
}

impl Classic {
    pub fn new(config: Rc<Config>) -> Classic {
        Classic {
            config,
            exists: false,
            state: ClassicState::Empty,
            previous: ClassicState::Dead,
            generation: 0,
            leader: None,
            protocol: None,
            members: Vec::new(),
            table: 16,
            pending: Vec::new(),
            syncing: Vec::new(),
            joined_meanwhile: false,
            delay: None,
            timers: Timers::default(),
            ids_made: 0,
            persisted: Rc::default(),
        }
    }

    /// Restores the group on another broker. Unpersisted changes are lost, pending requests go
    /// unanswered, and session timers restart.
    pub fn failover(&mut self, now: Micros) {
        let written = self.persisted.clone();
        let before = std::mem::replace(self, Classic::new(self.config.clone()));
        self.exists = before.exists;
        self.ids_made = before.ids_made;
        self.persisted = written.clone();
        self.generation = written.generation;
        self.protocol = written.protocol.clone();
        for member in &written.members {
            self.insert(Member::clone(member));
            self.renew_session(now, &member.id);
        }
        self.leader = written.leader.clone();
        if !self.members.is_empty() {
            self.set_state(ClassicState::Stable);
        }
    }

    fn persist(&mut self) {
        let members =
            self.in_java_order().into_iter().filter_map(|place| self.members.get(place as usize));
        let members =
            members.map(|member| Rc::new(member.to_persisted(self.protocol.as_ref()))).collect();
        let leader = self.leader.clone();
        let protocol = self.protocol.clone();
        self.persisted =
            Rc::new(Persisted { generation: self.generation, leader, protocol, members });
    }

    /// Handles a request and returns all responses that are now ready. The request's own response
    /// may come from a later call, or never. `now` must not decrease between calls.
    pub fn handle(&mut self, now: Micros, from: Token, request: Request) -> Vec<Answer> {
        let mut out = Vec::new();
        match request {
            Request::JoinGroup(request) => self.join(now, from, request, &mut out),
            Request::SyncGroup(request) => self.sync(now, from, request, &mut out),
            Request::Heartbeat(request) => {
                let error = self.heartbeat(now, &request);
                out.push((from, Response::Heartbeat(error)));
            }
            Request::LeaveGroup(leaving) => self.leave(now, from, leaving, &mut out),
            Request::OffsetCommit(request) => {
                let error = self.commit(now, &request);
                out.push((from, Response::OffsetCommit(error)));
            }
            // A group keeps its protocol, as with `group.consumer.migration.policy=disabled`.
            Request::ConsumerGroupHeartbeat(request) => {
                let answer = ConsumerAnswer::refused(Error::GroupIdNotFound, request.member);
                out.push((from, Response::ConsumerGroupHeartbeat(answer)));
            }
        }
        out
    }

    /// Shifts all timers back by `by`, so that the clock can be reset to 0 after the group has
    /// formed.
    pub fn rebase(&mut self, by: Micros) {
        self.timers.rebase(by);
    }

    /// Sets the assignment of each member, so that a run can begin with a pasted group.
    pub fn set_assignments(&mut self, given: &[(Id, Partitions)]) {
        for member in &mut self.members {
            if let Some((_, parts)) = given.iter().find(|(id, _)| *id == member.id) {
                Rc::make_mut(member).assignment = parts.clone();
            }
        }
    }

    /// When the next timer fires.
    pub fn due(&self) -> Option<Micros> {
        self.timers.due()
    }

    /// Fires the next timer that is due at `now`, if there is one. A timer that is out of date has
    /// no effect.
    pub fn fire(&mut self, now: Micros) -> Option<Fired> {
        let (at, timer, _) = self.timers.pop(now)?;
        let mut answers = Vec::new();
        let before: Vec<Rc<Member>> = self.members.clone();
        match &timer {
            Timer::Join => self.join_wait_ended(at, &mut answers),
            Timer::Sync => self.sync_wait_ended(at, &mut answers),
            Timer::Heartbeat(id) => self.session_ended(at, id, &mut answers),
            Timer::Session(_) | Timer::Rebalance(_) => {}
        }
        let gone = before.iter().filter(|member| self.place(&member.id).is_none());
        Some(Fired { at, removed: gone.map(|member| member.id.clone()).collect(), timer, answers })
    }

    pub fn state(&self) -> ClassicState {
        self.state
    }

    pub fn generation(&self) -> i32 {
        self.generation
    }

    pub fn leader(&self) -> Option<&Id> {
        self.leader.as_ref()
    }

    /// The name of the assignor that the group uses in its current generation.
    pub fn protocol(&self) -> Option<&Id> {
        self.protocol.as_ref()
    }

    /// The members in the order in which they joined.
    pub fn members(&self) -> impl Iterator<Item = ClassicView<'_>> {
        self.members.iter().map(|member| ClassicView {
            member: &member.id,
            client: &member.client,
            instance: member.instance.as_ref(),
            joining: member.awaiting_join.is_some(),
            syncing: member.awaiting_sync.is_some(),
            assignment: &member.assignment,
            session_ends: self
                .timers
                .at(&Timer::Heartbeat(member.id.clone()))
                .filter(|_| !member.waits_for_answer()),
        })
    }

    /// Member ids that have been issued but not yet used in a JoinGroup.
    pub fn pending_members(&self) -> &[Id] {
        &self.pending
    }

    /// When the coordinator stops waiting for members to join.
    pub fn join_ends(&self) -> Option<Micros> {
        self.timers.at(&Timer::Join)
    }

    fn sync(&mut self, now: Micros, from: Token, request: SyncGroup, out: &mut Vec<Answer>) {
        let refuse =
            |error| (from, Response::SyncGroup(SyncAnswer { error, assignment: Rc::from([]) }));
        if let Some(error) = self.sync_error(&request) {
            return out.push(refuse(error));
        }
        match self.state {
            ClassicState::PreparingRebalance => out.push(refuse(Error::RebalanceInProgress)),
            ClassicState::CompletingRebalance => {
                if let Some(member) = self.member_mut(&request.member) {
                    member.awaiting_sync = Some(from);
                }
                self.synced(&request.member);
                if self.leader.as_ref() == Some(&request.member) {
                    for member in &mut self.members {
                        // If the leader's list of assignments names a member twice, the last entry
                        // counts, as in a hash map.
                        let given = request.assignments.iter().rfind(|(id, _)| *id == member.id);
                        Rc::make_mut(member).assignment =
                            given.map_or(Rc::from([]), |(_, parts)| parts.clone());
                    }
                    self.persist();
                    self.answer_waiting_syncs(now, Error::None, out);
                    self.set_state(ClassicState::Stable);
                }
            }
            ClassicState::Stable => {
                self.synced(&request.member);
                let assignment = self
                    .member(&request.member)
                    .map_or(Rc::from([]), |member| member.assignment.clone());
                out.push((
                    from,
                    Response::SyncGroup(SyncAnswer { error: Error::None, assignment }),
                ));
            }
            ClassicState::Empty | ClassicState::Dead => out.push(refuse(Error::UnknownMemberId)),
        }
    }

    fn sync_error(&self, request: &SyncGroup) -> Option<Error> {
        if self.state == ClassicState::Empty {
            return Some(Error::UnknownMemberId);
        }
        if let Some(error) = self.membership_error(&request.member, request.instance.as_ref()) {
            return Some(error);
        }
        if request.generation != self.generation {
            return Some(Error::IllegalGeneration);
        }
        let other =
            request.protocol.as_ref().is_some_and(|name| self.protocol.as_ref() != Some(name));
        (other && self.protocol.is_some()).then_some(Error::InconsistentGroupProtocol)
    }

    fn synced(&mut self, id: &Id) {
        self.syncing.retain(|waiting| waiting != id);
        if self.syncing.is_empty() {
            self.timers.cancel(&Timer::Sync);
        }
    }

    /// Responds to all pending SyncGroup requests.
    fn answer_waiting_syncs(&mut self, now: Micros, error: Error, out: &mut Vec<Answer>) {
        for place in self.in_java_order() {
            let Some(member) = self.members.get_mut(place as usize) else { continue };
            let Some(token) = member.awaiting_sync else { continue };
            let member = Rc::make_mut(member);
            member.awaiting_sync = None;
            out.push((
                token,
                Response::SyncGroup(SyncAnswer { error, assignment: member.assignment.clone() }),
            ));
            let id = member.id.clone();
            let timeout = member.session_timeout;
            self.timers.schedule(now + timeout, Timer::Heartbeat(id), 0);
        }
    }

    fn heartbeat(&mut self, now: Micros, request: &Heartbeat) -> Error {
        if let Some(error) = self.membership_error(&request.member, request.instance.as_ref()) {
            return error;
        }
        if request.generation != self.generation {
            return Error::IllegalGeneration;
        }
        match self.state {
            ClassicState::Empty | ClassicState::Dead => Error::UnknownMemberId,
            ClassicState::PreparingRebalance => {
                self.renew_session(now, &request.member);
                Error::RebalanceInProgress
            }
            ClassicState::CompletingRebalance | ClassicState::Stable => {
                self.renew_session(now, &request.member);
                Error::None
            }
        }
    }

    fn leave(&mut self, now: Micros, from: Token, leaving: Vec<Leaving>, out: &mut Vec<Answer>) {
        let mut answers = Vec::with_capacity(leaving.len());
        for who in leaving {
            let error = self.leaves(&who, out);
            answers.push((who, error));
        }
        let left = answers.iter().any(|(_, error)| *error == Error::None);
        out.push((from, Response::LeaveGroup(Error::None, answers)));
        if left {
            match self.state {
                ClassicState::Stable | ClassicState::CompletingRebalance => {
                    self.prepare_rebalance(now, out)
                }
                ClassicState::PreparingRebalance => self.complete_if_all_joined(now, out),
                ClassicState::Empty | ClassicState::Dead => {}
            }
        }
    }

    fn leaves(&mut self, who: &Leaving, out: &mut Vec<Answer>) -> Error {
        if self.pending.contains(&who.member) {
            self.remove(&who.member);
            self.timers.cancel(&Timer::Heartbeat(who.member.clone()));
            return Error::None;
        }
        // An administrator may name a static member by its instance id alone.
        let id = match &who.instance {
            Some(instance) if who.member.is_empty() => self.member_of_instance(instance).cloned(),
            _ => match self.membership_error(&who.member, who.instance.as_ref()) {
                Some(error) => return error,
                None => Some(who.member.clone()),
            },
        };
        let Some(id) = id else { return Error::UnknownMemberId };
        self.timers.cancel(&Timer::Heartbeat(id.clone()));
        self.remove_and_refuse(&id, out);
        Error::None
    }

    fn commit(&mut self, now: Micros, request: &OffsetCommit) -> Error {
        if !self.exists {
            // A standalone consumer (negative generation) creates the group by committing to it.
            self.exists = request.generation < 0;
            return if self.exists { Error::None } else { Error::GroupIdNotFound };
        }
        let error = self.commit_error(request);
        // A commit keeps the member's session alive.
        if error == Error::None
            && matches!(self.state, ClassicState::Stable | ClassicState::PreparingRebalance)
        {
            self.renew_session(now, &request.member);
        }
        error
    }

    fn commit_error(&self, request: &OffsetCommit) -> Error {
        if request.generation < 0 && self.state == ClassicState::Empty {
            return Error::None;
        }
        if request.generation < 0 && request.member.is_empty() && request.instance.is_none() {
            return Error::UnknownMemberId;
        }
        if let Some(error) = self.membership_error(&request.member, request.instance.as_ref()) {
            return error;
        }
        if request.generation != self.generation {
            return Error::IllegalGeneration;
        }
        // Reject commits between the end of the join phase and the leader's SyncGroup.
        let rebalancing = self.state == ClassicState::CompletingRebalance;
        if rebalancing { Error::RebalanceInProgress } else { Error::None }
    }

    /// Handles a session timeout, either of a member or of an issued member id that was never used
    /// to join.
    fn session_ended(&mut self, now: Micros, id: &Id, out: &mut Vec<Answer>) {
        if self.pending.contains(id) {
            self.remove(id);
            if self.state == ClassicState::PreparingRebalance && self.all_joined() {
                self.complete_join(now, out);
            }
        } else if self.member(id).is_some_and(|member| !member.waits_for_answer()) {
            self.remove_and_refuse(id, out);
            match self.state {
                ClassicState::Stable | ClassicState::CompletingRebalance => {
                    self.prepare_rebalance(now, out)
                }
                ClassicState::PreparingRebalance if self.all_joined() => {
                    self.complete_join(now, out)
                }
                _ => {}
            }
        }
    }

    /// Removes members that did not send a SyncGroup in time, which begins a new rebalance.
    fn sync_wait_ended(&mut self, now: Micros, out: &mut Vec<Answer>) {
        let waits = matches!(self.state, ClassicState::CompletingRebalance | ClassicState::Stable);
        if waits && !self.syncing.is_empty() {
            for id in std::mem::take(&mut self.syncing) {
                self.remove(&id);
                self.timers.cancel(&Timer::Heartbeat(id));
            }
            self.prepare_rebalance(now, out);
        }
    }
}
