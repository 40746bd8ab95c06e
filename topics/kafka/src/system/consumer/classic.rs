//! The consumer's side of the classic protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.

use super::commits::CommitCall;
use super::connection::BACKOFF;
use super::{Consumer, Step};
use crate::group::types::*;
use crate::model::assign::{self, Assignor};
use crate::system::Context;
use crate::system::network::Message;
use crate::system::owners::OwnersMessage;
use crate::system::report::{ConsumerReport, GroupReport, Report};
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
        let is_kept = |part| {
            cx.settings.cooperative() && self.topics.contains(&cx.cluster.partition(part).tp.topic)
        };
        self.revoke(self.claimed(&|claim| !is_kept(claim.part)), cx);
    }

    /// Returns whether the consumer may join now. A cooperative member polls on until its commit is
    /// answered.
    fn commit_before_join(&mut self, cx: &mut Context) -> bool {
        if self.process.may_join_at.is_some() {
            return self.process.may_join_at.take_if(|due| *due <= cx.now).is_some();
        }
        let polls_on = cx.settings.cooperative() && !self.claims.is_empty();
        if polls_on {
            let answered = cx.now + 2 * cx.net.latency();
            self.process.may_join_at = Some(answered);
            self.schedule(answered, Step::Poll, cx);
        }
        self.commit(CommitCall::Async, cx);
        !polls_on
    }

    pub(super) fn send_join(&mut self, cx: &mut Context) {
        let assignor = Assignor::from(cx.settings.assignor);
        let (owned, generation) = match (assignor, &self.process.last_assignment) {
            (Assignor::Sticky, Some((generation, parts))) => (parts.clone(), Some(*generation)),
            (Assignor::Sticky, None) => (Partitions::from([]), None),
            _ => (self.owned(cx.cluster), Some(self.epoch).filter(|epoch| *epoch >= 0)),
        };
        let subscription = Subscription { topics: self.topics.clone().into(), owned, generation };
        let request = JoinGroup {
            member: self.member.clone().unwrap_or_default(),
            client: self.name.clone(),
            instance: self.instance.clone(),
            protocols: Rc::from([Protocol {
                name: Id::from(assignor.word()),
                subscription: Rc::new(subscription),
            }]),
            session_timeout: cx.settings.session_timeout.micros(),
            rebalance_timeout: cx.settings.max_poll_interval.micros(),
        };
        self.set_phase(Phase::Joining, cx);
        self.send_to_group(Request::JoinGroup(request), cx);
    }

    /// Only a poll reads the response. It is dropped if the consumer has given up that JoinGroup.
    pub(super) fn join_answer_arrived(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        if self.process.awaits_join {
            self.process.unread_join = Some(answer.clone());
            self.poll_soon(cx);
        }
    }

    pub(super) fn join_answered(&mut self, answer: &JoinAnswer, cx: &mut Context) {
        match answer.error {
            Error::None => self.send_sync(answer, cx),
            Error::MemberIdRequired => {
                self.member = Some(answer.member.clone());
                self.send_join(cx);
            }
            Error::FencedInstanceId => self.fenced(answer.error, cx),
            Error::UnknownMemberId => self.membership_rejected(answer.error, cx),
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
        let first_heartbeat = Step::Heartbeat(self.process.heartbeat_no);
        self.set_phase(Phase::Syncing, cx);
        let request = SyncGroup {
            member: joined.member.clone(),
            instance: self.instance.clone(),
            generation: joined.generation,
            protocol: joined.protocol.clone(),
            assignments: if self.leads && !joined.skip_assignment {
                self.assign(joined, cx)
            } else {
                Vec::new()
            },
        };
        self.send_to_group(Request::SyncGroup(request), cx);
        self.schedule(cx.now + cx.settings.heartbeat_interval.micros(), first_heartbeat, cx);
    }

    /// The leader runs the assignor, on the partitions that it knows of.
    fn assign(&self, joined: &JoinAnswer, cx: &mut Context) -> Vec<(Id, Partitions)> {
        let mut topics = cx.cluster.topics_to_assign();
        for (topic, known) in topics.iter_mut().zip(&self.process.known_partitions) {
            topic.partitions = *known;
            topic.id = None;
        }
        let members: Vec<_> = joined
            .members
            .iter()
            .map(|it| assign::Member {
                id: it.member.to_string(),
                instance: it.instance.as_ref().map(|id| id.to_string()),
                topics: it.subscription.topics.to_vec(),
                owned: it.subscription.owned.to_vec(),
                generation: it.subscription.generation.unwrap_or(-1),
            })
            .collect();
        let plan = assign::assign(cx.settings.assignor.into(), &topics, &members);
        let report = ConsumerReport::Assigned {
            generation: joined.generation,
            members: plan.len(),
            least: plan.iter().map(Vec::len).min().unwrap_or(0),
            most: plan.iter().map(Vec::len).max().unwrap_or(0),
        };
        self.report(report, cx);
        joined
            .members
            .iter()
            .zip(plan)
            .map(|(it, parts)| (it.member.clone(), parts.into()))
            .collect()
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
    pub(super) fn apply_assignment(&mut self, given: &Partitions, cx: &mut Context) {
        self.restart_commit_interval(cx);
        self.process.applied_generation = self.epoch;
        self.set_phase(Phase::Steady, cx);
        let gone = self.claim_assigned(given, cx.cluster);
        if !gone.is_empty() {
            self.process.must_join = true;
            self.revoke(gone, cx);
        }
        self.fetch_offsets(cx);
        cx.net.report(Report::Group(GroupReport::Progress));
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
            Error::None => cx.net.tell(Message::Owners(OwnersMessage::Confirmed(self.id))),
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
        if let Some(member) = self.member.clone().filter(|_| self.instance.is_none()) {
            self.send_to_group(Request::LeaveGroup(vec![Leaving { member, instance: None }]), cx);
        }
    }
}
