//! The sync phase of a classic group, which follows the join phase. Each member sends a SyncGroup
//! request. The leader's has the assignment, and the others wait for it to get their shares.

use super::Classic;
use crate::group::types::*;
use sim::Micros;
use std::rc::Rc;

impl Classic {
    /// Handles a SyncGroup request.
    pub(super) fn sync(
        &mut self,
        now: Micros,
        from: Token,
        request: SyncGroup,
        out: &mut Vec<Answer>,
    ) {
        let refusal = |error| (from, Response::sync_refused(error));
        if let Some(error) = self.sync_error(&request) {
            return out.push(refusal(error));
        }
        match self.state {
            ClassicState::Empty | ClassicState::Dead => out.push(refusal(Error::UnknownMemberId)),
            ClassicState::PreparingRebalance => out.push(refusal(Error::RebalanceInProgress)),
            ClassicState::CompletingRebalance => {
                if let Some(member) = self.member_mut(&request.member) {
                    member.pending_sync = Some(from);
                }
                self.mark_as_synced(&request.member);
                if self.is_leader(&request.member) {
                    self.accept_assignments(now, &request.assignments, out);
                }
            }
            // The assignment is known already.
            ClassicState::Stable => {
                self.mark_as_synced(&request.member);
                let member = self.member(&request.member);
                let assignment = member.map_or(Rc::from([]), |member| member.assignment.clone());
                let answer = SyncAnswer { error: Error::None, assignment };
                out.push((from, Response::SyncGroup(answer)));
            }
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
        if let (Some(expected), Some(chosen)) = (&request.protocol, &self.protocol)
            && expected != chosen
        {
            return Some(Error::InconsistentGroupProtocol);
        }
        None
    }

    fn mark_as_synced(&mut self, id: &Id) {
        self.unsynced.retain(|other| other != id);
        if self.unsynced.is_empty() {
            self.timers.cancel(&Timer::Sync);
        }
    }

    /// Hands out the leader's assignments, which makes the group stable.
    fn accept_assignments(
        &mut self,
        now: Micros,
        assignments: &[(Id, Partitions)],
        out: &mut Vec<Answer>,
    ) {
        for member in &mut self.members {
            // If the leader's list names a member twice, the last entry counts, as in a hash map.
            let entry = assignments.iter().rfind(|(id, _)| *id == member.id);
            let partitions = entry.map_or(Rc::from([]), |(_, partitions)| partitions.clone());
            Rc::make_mut(member).assignment = partitions;
        }
        self.persist();
        self.answer_pending_syncs(now, Error::None, out);
        self.set_state(ClassicState::Stable);
    }

    /// Responds to all pending SyncGroup requests, and restarts the sessions of their senders.
    pub(super) fn answer_pending_syncs(
        &mut self,
        now: Micros,
        error: Error,
        out: &mut Vec<Answer>,
    ) {
        for index in self.java_order() {
            let Some(member) = self.members.get_mut(index as usize) else { continue };
            let Some(token) = member.pending_sync else { continue };
            Rc::make_mut(member).pending_sync = None;

            let answer = SyncAnswer { error, assignment: member.assignment.clone() };
            out.push((token, Response::SyncGroup(answer)));
            self.timers.schedule(now + member.session_timeout, Timer::Heartbeat(member.id.clone()));
        }
    }

    /// Removes members that did not send a SyncGroup in time, which begins a new rebalance.
    pub(super) fn sync_wait_ended(&mut self, now: Micros, out: &mut Vec<Answer>) {
        let expects_syncs =
            matches!(self.state, ClassicState::CompletingRebalance | ClassicState::Stable);
        if !expects_syncs || self.unsynced.is_empty() {
            return;
        }
        for id in std::mem::take(&mut self.unsynced) {
            self.remove(&id);
            self.timers.cancel(&Timer::Heartbeat(id));
        }
        self.prepare_rebalance(now, out);
    }
}
