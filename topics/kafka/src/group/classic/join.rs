//! The join phase of a classic group, from the first JoinGroup request to the next generation.
//!
//! The coordinator holds back its responses until all members have joined, or the time is up. So a
//! request can release the responses to many others: each function adds those to `out`, with the
//! `Token` of their receivers. `from` is the token of the current request.

use super::members::Member;
use super::{Classic, InitialDelay};
use crate::group::ids;
use crate::group::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Classic {
    /// Handles a JoinGroup request.
    pub(super) fn join(
        &mut self,
        now: Micros,
        from: Token,
        request: JoinGroup,
        out: &mut Vec<Answer>,
    ) {
        let refusal = |error| (from, Response::join_refused(error, request.member.clone()));
        let allowed = self.config.min_session_timeout..=self.config.max_session_timeout;
        if !allowed.contains(&request.session_timeout) {
            return out.push(refusal(Error::InvalidSessionTimeout));
        }
        let has_member_id = !request.member.is_empty();
        if has_member_id && !self.exists {
            return out.push(refusal(Error::UnknownMemberId));
        }

        self.exists = true;
        if !self.has_room_for(&request.member) {
            self.remove(&request.member);
            return out.push((from, Response::join_refused(Error::GroupMaxSizeReached, no_id())));
        }
        if !self.supports_one_of(&request.protocols) {
            return out.push(refusal(Error::InconsistentGroupProtocol));
        }

        if has_member_id {
            self.join_with_id(now, from, request, out);
        } else {
            self.join_without_id(now, from, request, out);
        }
    }

    fn has_room_for(&self, id: &Id) -> bool {
        let max_size = self.config.max_size as usize;
        match self.state {
            ClassicState::Empty | ClassicState::Dead => true,
            // Only the members that have joined again count, because the others may be removed.
            ClassicState::PreparingRebalance => {
                self.member(id).is_some_and(Member::has_joined) || self.joined_count() < max_size
            }
            ClassicState::CompletingRebalance | ClassicState::Stable => {
                self.has_member(id) || self.members.len() < max_size
            }
        }
    }

    /// Issues a member id. A static member joins at once, and any other has to ask again with it.
    fn join_without_id(
        &mut self,
        now: Micros,
        from: Token,
        request: JoinGroup,
        out: &mut Vec<Answer>,
    ) {
        self.issued_id_count += 1;
        let prefix = request.instance.as_ref().unwrap_or(&request.client);
        let id = ids::new_member_id(self.config.seed, self.issued_id_count, prefix);

        let Some(instance) = &request.instance else {
            // Keep the id pending until the client joins with it: if this response is lost, the
            // client will ask for a new id.
            self.pending_ids.push(id.clone());
            self.timers.schedule(now + request.session_timeout, Timer::Heartbeat(id.clone()));
            return out.push((from, Response::join_refused(Error::MemberIdRequired, id)));
        };
        let old_id = self.member_of_instance(instance).cloned();
        let request = JoinGroup { member: id, ..request };
        match old_id {
            Some(old_id) => self.rejoin_static_member(now, from, &old_id, request, out),
            None => self.add_member(now, from, request, out),
        }
    }

    /// Handles a client that joins with a member id that it has been given.
    fn join_with_id(
        &mut self,
        now: Micros,
        from: Token,
        request: JoinGroup,
        out: &mut Vec<Answer>,
    ) {
        let refusal = |error| (from, Response::join_refused(error, request.member.clone()));
        if self.pending_ids.contains(&request.member) {
            // Only dynamic members get pending ids.
            if request.instance.is_some() {
                return out.push(refusal(Error::UnknownServerError));
            }
            return self.add_member(now, from, request, out);
        }
        if let Some(error) = self.membership_error(&request.member, request.instance.as_ref()) {
            return out.push(refusal(error));
        }

        let member = self.member(&request.member);
        let is_unchanged = member.is_some_and(|member| member.protocols == request.protocols);
        let keeps_generation = match self.state {
            // A member that rejoins with the same assignors may have missed its JoinGroup response,
            // so resend it.
            ClassicState::CompletingRebalance => is_unchanged,
            // A leader that joins again asks for a new assignment.
            ClassicState::Stable => is_unchanged && !self.is_leader(&request.member),
            ClassicState::PreparingRebalance => false,
            ClassicState::Empty | ClassicState::Dead => {
                return out.push(refusal(Error::UnknownMemberId));
            }
        };
        if keeps_generation {
            out.push((from, Response::JoinGroup(self.join_answer(&request.member))));
        } else {
            self.update_member(from, &request);
            self.begin_or_continue_rebalance(now, out);
        }
    }

    fn add_member(&mut self, now: Micros, from: Token, request: JoinGroup, out: &mut Vec<Answer>) {
        if self.is_in_initial_delay() {
            self.has_joined_during_delay = true;
        }
        self.insert(Member {
            id: request.member.clone(),
            client: request.client,
            instance: request.instance,
            session_timeout: request.session_timeout,
            rebalance_timeout: request.rebalance_timeout,
            protocols: request.protocols,
            assignment: Rc::from([]),
            pending_join: Some(from),
            pending_sync: None,
            is_new: true,
        });

        // A new member sends no heartbeats while its first JoinGroup is pending, so a separate
        // timeout detects if it dies.
        let deadline = now + self.config.new_member_join_timeout;
        self.timers.schedule(deadline, Timer::Heartbeat(request.member));
        self.begin_or_continue_rebalance(now, out);
    }

    /// Records that an existing member has joined again, with the settings in its request.
    fn update_member(&mut self, from: Token, request: &JoinGroup) {
        if let Some(member) = self.member_mut(&request.member) {
            member.protocols = request.protocols.clone();
            member.rebalance_timeout = request.rebalance_timeout;
            member.session_timeout = request.session_timeout;
            member.pending_join = Some(from);
        }
    }

    /// Lets a static member come back with the new member id in `request`.
    fn rejoin_static_member(
        &mut self,
        now: Micros,
        from: Token,
        old_id: &Id,
        request: JoinGroup,
        out: &mut Vec<Answer>,
    ) {
        let id = &request.member;
        self.replace_member_id(old_id, id, out);
        // The session timer of the member's old id still fires, but has no effect.
        self.renew_session(now, id);
        self.update_member(from, &request);

        match self.state {
            // The member takes its old place, and the current assignment stays valid.
            ClassicState::Stable if self.vote_on_protocol() == self.protocol => {
                if let Some(member) = self.member_mut(id) {
                    member.pending_join = None;
                }
                self.persist();
                let skip_assignment = self.is_leader(id);
                let answer = JoinAnswer { skip_assignment, ..self.join_answer(id) };
                out.push((from, Response::JoinGroup(answer)));
            }
            // The return of the static member makes another rebalance necessary. The leader may be
            // assigning partitions to the member's old id, or the members may prefer another
            // assignor now.
            ClassicState::Stable | ClassicState::CompletingRebalance => {
                self.prepare_rebalance(now, out)
            }
            _ => self.complete_if_all_joined(now, out),
        }
    }

    /// Gives a static member a new id, and refuses the requests that are pending under the old one.
    fn replace_member_id(&mut self, old_id: &Id, new_id: &Id, out: &mut Vec<Answer>) {
        let Some(index) = self.index_of(old_id) else {
            return impossible!("an instance id belongs to a member");
        };
        let old = self.members.remove(index);
        if let Some(token) = old.pending_join {
            out.push((token, Response::join_refused(Error::FencedInstanceId, old_id.clone())));
        }
        if let Some(token) = old.pending_sync {
            out.push((token, Response::sync_refused(Error::FencedInstanceId)));
        }

        self.members.push(Rc::new(Member {
            id: new_id.clone(),
            pending_join: None,
            pending_sync: None,
            is_new: false,
            ..Member::clone(&old)
        }));
        if self.is_leader(old_id) {
            self.leader = Some(new_id.clone());
        }
    }

    /// The successful response to a member's JoinGroup in the current generation.
    fn join_answer(&self, id: &Id) -> JoinAnswer {
        JoinAnswer {
            error: Error::None,
            member: id.clone(),
            generation: self.generation,
            protocol: self.protocol.clone(),
            leader: self.leader.clone().unwrap_or_else(no_id),
            skip_assignment: false,
            members: if self.is_leader(id) { self.members_for_leader() } else { Vec::new() },
        }
    }

    fn begin_or_continue_rebalance(&mut self, now: Micros, out: &mut Vec<Answer>) {
        match self.state {
            ClassicState::PreparingRebalance => self.complete_if_all_joined(now, out),
            ClassicState::Dead => {}
            _ => self.prepare_rebalance(now, out),
        }
    }

    /// Begins a rebalance, from any state except `PreparingRebalance`.
    pub(super) fn prepare_rebalance(&mut self, now: Micros, out: &mut Vec<Answer>) {
        // Abandon the sync phase of the previous rebalance.
        if self.state == ClassicState::CompletingRebalance {
            for member in &mut self.members {
                Rc::make_mut(member).assignment = Rc::from([]);
            }
            self.answer_pending_syncs(now, Error::RebalanceInProgress, out);
        }
        self.unsynced.clear();
        self.timers.cancel(&Timer::Sync);

        self.set_state(ClassicState::PreparingRebalance);
        if self.is_in_initial_delay() {
            let current_wait = self.config.initial_rebalance_delay;
            let left_for_extensions = self.rebalance_timeout().saturating_sub(current_wait);
            self.initial_delay = Some(InitialDelay { current_wait, left_for_extensions });
            self.timers.schedule(now + current_wait, Timer::Join);
        } else if self.all_joined() {
            self.complete_join(now, out);
        } else {
            self.wait_for_joins(now);
        }
    }

    /// Whether this is the first join phase since the group was empty. It always waits for the
    /// whole initial delay (`group.initial.rebalance.delay.ms`), in case more members come.
    fn is_in_initial_delay(&self) -> bool {
        self.state == ClassicState::PreparingRebalance && self.previous_state == ClassicState::Empty
    }

    fn wait_for_joins(&mut self, now: Micros) {
        self.initial_delay = None;
        self.timers.schedule(now + self.rebalance_timeout(), Timer::Join);
    }

    /// Ends the join phase early, if there is nothing left to wait for.
    pub(super) fn complete_if_all_joined(&mut self, now: Micros, out: &mut Vec<Answer>) {
        let is_joining = self.state == ClassicState::PreparingRebalance;
        if is_joining && !self.is_in_initial_delay() && self.all_joined() {
            self.complete_join(now, out);
        }
    }

    /// Ends the join phase, or extends the initial delay if more members have arrived during it.
    pub(super) fn join_wait_ended(&mut self, now: Micros, out: &mut Vec<Answer>) {
        if let Some(delay) = self.initial_delay
            && self.has_joined_during_delay
            && delay.left_for_extensions > 0
        {
            self.has_joined_during_delay = false;
            let current_wait = self.config.initial_rebalance_delay.min(delay.left_for_extensions);
            let left_for_extensions = delay.left_for_extensions.saturating_sub(delay.current_wait);
            self.initial_delay = Some(InitialDelay { current_wait, left_for_extensions });
            self.timers.schedule(now + current_wait, Timer::Join);
        } else {
            self.complete_join(now, out);
        }
    }

    /// Ends the join phase, and begins the next generation.
    pub(super) fn complete_join(&mut self, now: Micros, out: &mut Vec<Answer>) {
        self.timers.cancel(&Timer::Join);
        self.initial_delay = None;
        self.remove_late_dynamic_members();
        let has_leader = self.ensure_joined_leader();
        if !has_leader && !self.members.is_empty() {
            // Only static members are left, and none of them has joined again. So the group waits
            // until their sessions end.
            return self.wait_for_joins(now);
        }

        self.generation += 1;
        self.unsynced.clear();
        if self.members.is_empty() {
            self.protocol = None;
            self.persist();
            return self.set_state(ClassicState::Empty);
        }

        self.protocol = self.vote_on_protocol();
        self.set_state(ClassicState::CompletingRebalance);
        self.answer_pending_joins(now, out);
        self.timers.schedule(now + self.rebalance_timeout(), Timer::Sync);
    }

    /// Removes the members that have not joined again. Static members stay.
    fn remove_late_dynamic_members(&mut self) {
        let is_late = |member: &&Rc<Member>| !member.has_joined() && member.instance.is_none();
        let late_ids: Vec<Id> =
            self.members.iter().filter(is_late).map(|member| member.id.clone()).collect();
        for id in late_ids {
            self.remove(&id);
            self.timers.cancel(&Timer::Heartbeat(id));
        }
    }

    /// Announces the new generation to the members that have joined, and expects a SyncGroup from
    /// all members.
    fn answer_pending_joins(&mut self, now: Micros, out: &mut Vec<Answer>) {
        for index in self.java_order() {
            let Some(member) = self.members.get_mut(index as usize) else { continue };
            let member = Rc::make_mut(member);
            member.is_new = false;
            let id = member.id.clone();

            if let Some(token) = member.pending_join.take() {
                out.push((token, Response::JoinGroup(self.join_answer(&id))));
            }
            self.renew_session(now, &id);
            self.unsynced.push(id);
        }
    }
}
