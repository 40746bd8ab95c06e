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
use crate::types::Phase;
use explainer::impossible;
use std::rc::Rc;

impl Consumer {
    /// An eager member revokes all its partitions, a cooperative one only those of topics that it
    /// no longer subscribes to. `revocation_done` then sends the JoinGroup.
    pub(super) fn revoke_before_join(&mut self, cx: &mut Context) {
        if cx.settings.commit.has_timer() && !self.commit_before_join(cx) {
            return;
        }
        self.process.awaits_join = true;
        self.process.must_join = false;
        // A consumer sends no heartbeats while its JoinGroup request is pending.
        self.stop_heartbeats();

        let is_kept = |claim: &Claim| {
            let topic = cx.cluster.partition(claim.partition).tp.topic;
            cx.settings.is_cooperative() && self.topics.contains(&topic)
        };
        let to_revoke = self.claimed_where(&|claim| !is_kept(claim));
        self.revoke(to_revoke, cx);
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

    pub(super) fn send_join(&mut self, cx: &mut Context) {
        let assignor = Assignor::from(cx.settings.assignor);
        let protocol = Protocol {
            name: Id::from(assignor.word()),
            subscription: Rc::new(self.subscription(assignor, cx)),
        };
        let request = JoinGroup {
            member: self.member.clone().unwrap_or_default(),
            client: self.name.clone(),
            instance: self.instance.clone(),
            protocols: Rc::from([protocol]),
            session_timeout: cx.settings.session_timeout.micros(),
            rebalance_timeout: cx.settings.max_poll_interval.micros(),
        };
        self.set_phase(Phase::Joining, cx);
        self.send_to_group(Request::JoinGroup(request), cx);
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

    /// Only a poll reads the response. It is dropped if the consumer has given up that JoinGroup.
    pub(super) fn join_answer_arrived(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        if self.process.awaits_join {
            self.process.unread_join = Some(answer.clone());
            self.poll_soon(cx);
        }
    }

    /// A poll has read the response to the JoinGroup.
    pub(super) fn join_answered(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        match answer.error {
            Error::None => self.send_sync(answer, cx),
            Error::MemberIdRequired => {
                self.member = Some(answer.member.clone());
                self.send_join(cx);
            }
            Error::FencedInstanceId => self.fenced(answer.error, cx),
            Error::UnknownMemberId => self.membership_rejected(answer.error, cx),
            // After any other error, the consumer tries again a little later.
            _ => {
                self.process.awaits_join = false;
                self.process.must_join = true;
                self.set_phase(Phase::Finding, cx);
                self.schedule(cx.now + cx.net.latency().max(BACKOFF), Step::Poll, cx);
            }
        }
    }

    fn send_sync(&mut self, joined: &JoinAnswer, cx: &mut Context) {
        self.member = Some(joined.member.clone());
        self.epoch = joined.generation;
        self.leads = joined.leader == joined.member;
        self.stop_heartbeats();
        self.set_phase(Phase::Syncing, cx);

        let must_assign = self.leads && !joined.skip_assignment;
        let request = SyncGroup {
            member: joined.member.clone(),
            instance: self.instance.clone(),
            generation: joined.generation,
            protocol: joined.protocol.clone(),
            assignments: if must_assign { self.run_assignor(joined, cx) } else { Vec::new() },
        };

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

    pub(super) fn sync_answered(&mut self, answer: &SyncAnswer, cx: &mut Context) {
        self.process.awaits_join = false;
        match answer.error {
            Error::None => {
                self.process.last_assignment = Some((self.epoch, answer.assignment.clone()));
                self.process.new_assignment = Some(answer.assignment.clone());
                self.poll_soon(cx);
            }
            Error::RebalanceInProgress => {
                self.process.must_join = true;
                self.poll_soon(cx);
            }
            Error::FencedInstanceId => self.fenced(answer.error, cx),
            error => self.membership_rejected(error, cx),
        }
    }

    /// Applies the assignment from SyncGroup. A cooperative member revokes the partitions that are
    /// not in it, and joins again.
    pub(super) fn apply_assignment(&mut self, assignment: &Partitions, cx: &mut Context) {
        self.restart_commit_interval(cx);
        self.process.applied_generation = self.epoch;
        self.set_phase(Phase::Steady, cx);

        let to_revoke = self.claim_assigned(assignment, cx.cluster);
        if !to_revoke.is_empty() {
            self.process.must_join = true;
            self.revoke(to_revoke, cx);
        }
        self.fetch_offsets(cx);
        report_group_progress(cx);
    }

    pub(super) fn send_classic_heartbeat(&mut self, cx: &mut Context) {
        let Some(member) = self.member.clone() else {
            return impossible!("only a member sends heartbeats");
        };
        self.schedule_heartbeat(cx.now + cx.settings.heartbeat_interval.micros(), cx);
        let request = Heartbeat { member, instance: self.instance.clone(), generation: self.epoch };
        self.send_to_group(Request::Heartbeat(request), cx);
    }

    pub(super) fn heartbeat_answered(&mut self, error: Error, cx: &mut Context) {
        match error {
            // It has left the group since it sent this heartbeat.
            Error::None if self.process.lost_membership => {}
            Error::None => cx.net.deliver_now(Message::Owners(OwnersMessage::Confirmed(self.id))),
            // It knows of the rebalance already.
            Error::RebalanceInProgress if self.process.awaits_join || self.process.must_join => {}
            Error::RebalanceInProgress => {
                self.process.must_join = true;
                self.report(ConsumerReport::HeardOfRebalance, cx);
                self.poll_soon(cx);
            }
            Error::FencedInstanceId => self.fenced(error, cx),
            error => self.membership_rejected(error, cx),
        }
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
