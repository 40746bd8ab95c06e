//! The consumer's side of the classic protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.
//!
//! In a rebalance, each member sends a JoinGroup, and gets the number of the new *generation*. One
//! member, the *leader*, then runs the assignor, and all get their shares by SyncGroup. An *eager*
//! member gives up all its partitions before it joins. A *cooperative* one keeps them, and
//! afterwards gives up only those that move.

use super::commits::CommitCall;
use super::connection::BACKOFF;
use super::state::NO_EPOCH;
use super::{Claim, Consumer, Step, report_group_progress};
use crate::group::types::*;
use crate::model::assign::{self, Assignor};
use crate::system::Context;
use crate::system::network::Message;
use crate::system::owners::OwnersMessage;
use crate::system::report::ConsumerReport;
use crate::types::{PartitionId, Phase};
use explainer::impossible;
use sim::trace;
use std::rc::Rc;

impl Consumer {
    // ANCHOR: handlers
    /// A poll has read the response to the JoinGroup.
    pub(super) fn join_answered(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        trace!("read-join");
        match answer.error {
            Error::MemberIdRequired => {
                self.member = Some(answer.member.clone());
                trace!("take-id");
                self.send_join(cx);
            }
            Error::UnknownMemberId => {
                trace!("join-refused");
                self.reset_membership(answer.error, cx);
            }
            Error::None => self.send_sync(answer, cx),
            Error::FencedInstanceId => self.fenced(answer.error, cx),
            _ => self.join_again_later(cx),
        }
    }

    fn send_sync(&mut self, welcome: &JoinAnswer, cx: &mut Context) {
        self.member = Some(welcome.member.clone());
        self.epoch = welcome.generation;
        self.set_phase(Phase::Syncing, cx);
        trace!("take-generation");

        self.leads = welcome.leader == welcome.member;
        let must_assign = self.leads && !welcome.skip_assignment;
        trace!("is-leader", must_assign);
        let mut shares = Vec::new();
        if must_assign {
            trace!("assign");
            shares = self.run_assignor(welcome, cx);
        }
        let request = SyncGroup {
            member: welcome.member.clone(),
            instance: self.instance.clone(),
            generation: welcome.generation,
            protocol: welcome.protocol.clone(),
            assignments: shares,
        };
        self.send_and_start_heartbeats(request, cx);
        trace!("send-sync");
    }

    /// A poll has read the share that SyncGroup has brought.
    pub(super) fn apply_assignment(&mut self, share: &Partitions, cx: &mut Context) {
        self.restart_commit_interval(cx);
        self.process.applied_generation = self.epoch;
        self.set_phase(Phase::Steady, cx);

        let moving = self.claim_assigned(share, cx.cluster);
        trace!("take-share");
        // An eager member has nothing left to revoke.
        let must_revoke = !moving.is_empty();
        trace!("must-revoke", must_revoke);
        if must_revoke {
            self.process.must_join = true;
            self.revoke(moving, cx);
            trace!("revoke-moving");
        }
        self.fetch_offsets(cx);
        report_group_progress(cx);
    }

    /// An eager member revokes all its partitions first. A cooperative one keeps those of its
    /// topics.
    pub(super) fn revoke_and_join(&mut self, cx: &mut Context) {
        if cx.settings.commit.has_timer() && !self.commit_before_join(cx) {
            return;
        }
        self.process.must_join = false;
        self.process.awaits_join = true;
        self.stop_heartbeats();
        trace!("begin-join");

        // `revoke` calls `send_join` when the application has let go.
        if cx.settings.is_cooperative() {
            return self.revoke(self.claims_of_former_topics(cx), cx);
        }
        let owned = self.all_claimed();
        trace!("revoke-all");
        self.revoke(owned, cx);
    }

    pub(super) fn send_join(&mut self, cx: &mut Context) {
        let request = self.join_request(cx);
        self.set_phase(Phase::Joining, cx);
        self.send_to_group(Request::JoinGroup(request), cx);
        trace!("send-join");
    }

    /// Only a poll reads the response.
    pub(super) fn join_answer_arrived(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        if self.process.awaits_join {
            self.process.unread_join = Some(answer.clone());
            trace!("keep-join");
            self.poll_soon(cx);
        }
    }

    pub(super) fn sync_answered(&mut self, answer: &SyncAnswer, cx: &mut Context) {
        self.process.awaits_join = false;
        trace!("synced");
        match answer.error {
            Error::None => {
                let share = &answer.assignment;
                self.process.last_assignment = Some((self.epoch, share.clone()));
                self.process.new_assignment = Some(share.clone());
                trace!("ok");
                self.poll_soon(cx);
            }
            Error::RebalanceInProgress => {
                self.process.must_join = true;
                trace!("must-join-again");
                self.poll_soon(cx);
            }
            error => self.refused(error, cx),
        }
    }

    pub(super) fn send_classic_heartbeat(&mut self, cx: &mut Context) {
        let Some(member) = self.member.clone() else {
            return impossible!("only a member sends heartbeats");
        };
        let interval = cx.settings.heartbeat_interval.micros();
        self.schedule_heartbeat(cx.now + interval, cx);
        let instance = self.instance.clone();
        let request = Heartbeat { member, instance, generation: self.epoch };
        self.send_to_group(Request::Heartbeat(request), cx);
        trace!("send-heartbeat");
    }

    /// The response `is_outdated` if the consumer has sent a JoinGroup or changed its generation
    /// since.
    pub(super) fn heartbeat_answered(&mut self, error: Error, is_outdated: bool, cx: &mut Context) {
        if is_outdated {
            trace!("outdated");
            return;
        }
        match error {
            Error::None => {
                trace!("ok");
                self.confirm_ownership(cx);
            }
            Error::RebalanceInProgress => {
                trace!("must-join-again");
                if !self.process.awaits_join && !self.process.must_join {
                    self.process.must_join = true;
                    self.report(ConsumerReport::HeardOfRebalance, cx);
                    self.poll_soon(cx);
                }
            }
            error => self.refused(error, cx),
        }
    }

    fn refused(&mut self, error: Error, cx: &mut Context) {
        if error == Error::FencedInstanceId {
            return self.fenced(error, cx);
        }
        trace!("refused");
        self.reset_membership(error, cx);
    }
    // ANCHOR_END: handlers

    /// Tells the simulation that the group still counts on this consumer, unless the consumer has
    /// left since it sent its heartbeat.
    fn confirm_ownership(&self, cx: &mut Context) {
        if !self.process.lost_membership {
            cx.net.deliver_now(Message::Owners(OwnersMessage::Confirmed(self.id)));
        }
    }

    /// The claimed partitions of topics that the consumer no longer subscribes to.
    fn claims_of_former_topics(&self, cx: &Context) -> Vec<PartitionId> {
        let topic_of = |claim: &Claim| cx.cluster.partition(claim.partition).tp.topic;
        self.claimed_where(&|claim| !self.topics.contains(&topic_of(claim)))
    }

    /// Makes the automatic commit that precedes a JoinGroup. Returns whether the consumer may join
    /// now: a cooperative member goes on polling until its commit is answered.
    fn commit_before_join(&mut self, cx: &mut Context) -> bool {
        if let Some(answered_at) = self.process.may_join_at {
            let is_answered = answered_at <= cx.now;
            if is_answered {
                self.process.may_join_at = None;
            }
            return is_answered;
        }

        let must_wait = cx.settings.is_cooperative() && !self.claims.is_empty();
        if must_wait {
            let answered_at = cx.now + cx.net.round_trip();
            self.process.may_join_at = Some(answered_at);
            self.schedule(answered_at, Step::Poll, cx);
        }
        self.commit(CommitCall::Async, cx);
        !must_wait
    }

    fn join_request(&self, cx: &Context) -> JoinGroup {
        let assignor = Assignor::from(cx.settings.assignor);
        let protocol = Protocol {
            name: Id::from(assignor.word()),
            subscription: Rc::new(self.subscription(assignor, cx)),
        };
        JoinGroup {
            member: self.member.clone().unwrap_or_default(),
            client: self.name.clone(),
            instance: self.instance.clone(),
            protocols: Rc::from([protocol]),
            session_timeout: cx.settings.session_timeout.micros(),
            rebalance_timeout: cx.settings.max_poll_interval.micros(),
        }
    }

    /// The consumer's input for the leader's assignor.
    fn subscription(&self, assignor: Assignor, cx: &Context) -> Subscription {
        let topics = self.topics.clone().into();
        if assignor != Assignor::Sticky {
            let generation = if self.epoch >= 0 { Some(self.epoch) } else { None };
            return Subscription { topics, owned: self.owned(cx.cluster), generation };
        }

        // The sticky assignor is eager, so the consumer owns nothing now. It reports what it had.
        match &self.process.last_assignment {
            Some((generation, partitions)) => {
                Subscription { topics, owned: partitions.clone(), generation: Some(*generation) }
            }
            None => Subscription { topics, owned: Partitions::from([]), generation: None },
        }
    }

    fn join_again_later(&mut self, cx: &mut Context) {
        self.process.awaits_join = false;
        self.process.must_join = true;
        self.set_phase(Phase::Finding, cx);
        self.schedule(cx.now + cx.net.latency().max(BACKOFF), Step::Poll, cx);
    }

    fn send_and_start_heartbeats(&mut self, request: SyncGroup, cx: &mut Context) {
        self.stop_heartbeats();
        // If the request finds no coordinator, that cancels the timer with this number.
        let first_heartbeat = Step::Heartbeat(self.process.heartbeat_timer);
        self.send_to_group(Request::SyncGroup(request), cx);
        self.schedule(cx.now + cx.settings.heartbeat_interval.micros(), first_heartbeat, cx);
    }

    /// The leader runs the assignor, on the partitions that it knows of.
    fn run_assignor(&self, joined: &JoinAnswer, cx: &mut Context) -> Vec<(Id, Partitions)> {
        let mut topics = cx.cluster.topics_to_assign();
        for (topic, &known_count) in topics.iter_mut().zip(&self.process.known_partitions) {
            topic.partitions = known_count;
            topic.id = None;
        }
        let members: Vec<_> = joined.members.iter().map(assignor_input).collect();
        let shares = assign::assign(cx.settings.assignor.into(), &topics, &members);

        let report = ConsumerReport::Assigned {
            generation: joined.generation,
            members: shares.len(),
            least: shares.iter().map(Vec::len).min().unwrap_or(0),
            most: shares.iter().map(Vec::len).max().unwrap_or(0),
        };
        self.report(report, cx);

        let ids = joined.members.iter().map(|entry| entry.member.clone());
        ids.zip(shares.into_iter().map(Partitions::from)).collect()
    }

    /// A static member sends no LeaveGroup, and stays a member until its session ends.
    pub(super) fn send_leave(&mut self, cx: &mut Context) {
        if self.instance.is_none()
            && let Some(member) = self.member.clone()
        {
            self.send_to_group(Request::LeaveGroup(vec![Leaving { member, instance: None }]), cx);
        }
    }
}

fn assignor_input(joined: &Joined) -> assign::Member {
    assign::Member {
        id: joined.member.to_string(),
        instance: joined.instance.as_ref().map(|id| id.to_string()),
        topics: joined.subscription.topics.to_vec(),
        owned: joined.subscription.owned.to_vec(),
        generation: joined.subscription.generation.unwrap_or(NO_EPOCH),
    }
}
