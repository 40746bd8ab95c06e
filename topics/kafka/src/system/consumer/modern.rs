//! The consumer's side of KIP-848, in which heartbeats join, leave and carry the assignment.

use super::commits::CommitCall;
use super::connection::BACKOFF;
use super::{Consumer, Step};
use crate::group::types::*;
use crate::model::assign::Assignor;
use crate::system::Context;
use crate::system::report::{GroupReport, Report};
use crate::types::Phase;

/// The epochs with which a member leaves: for good, or as a static member that will be back.
const LEAVING: i32 = -1;
const LEAVING_FOR_A_WHILE: i32 = -2;

impl Consumer {
    pub(super) fn generate_member_id(&self, cx: &mut Context) -> Id {
        let high = cx.random.sticky.next_u64();
        let low = cx.random.sticky.next_u64();
        let uuid =
            format!("{:08x}-{:04x}-4{:03x}", high >> 32, (high >> 16) & 0xffff, high & 0xfff);
        let rest = format!("{:04x}-{:012x}", 0x8000 | (low >> 50), low & 0xffff_ffff_ffff);
        format!("{}-{uuid}-{rest}", self.name).into()
    }

    /// A heartbeat with only the fields that each one has.
    fn bare_heartbeat(&self, epoch: i32) -> ConsumerGroupHeartbeat {
        debug_assert!(self.member.is_some(), "a process has a member id from its start");
        ConsumerGroupHeartbeat {
            member: self.member.clone().unwrap_or_default(),
            client: self.name.clone(),
            instance: self.instance.clone(),
            epoch,
            rebalance_timeout: None,
            subscribed: None,
            owned: None,
            assignor: None,
        }
    }

    pub(super) fn send_leaving_epoch(&mut self, cx: &mut Context) {
        if self.epoch > 0 {
            let request = self.bare_heartbeat(if self.instance.is_some() {
                LEAVING_FOR_A_WHILE
            } else {
                LEAVING
            });
            self.send_to_group(Request::ConsumerGroupHeartbeat(request), cx);
        }
    }

    /// Joins the group by sending a first heartbeat with every field set.
    pub(super) fn join_consumer_group(&mut self, cx: &mut Context) {
        self.process.must_join = false;
        self.process.awaits_join = true;
        self.process.send_all = true;
        self.epoch = 0;
        self.set_phase(Phase::Joining, cx);
        self.send_group_heartbeat(cx);
    }

    pub(super) fn send_group_heartbeat(&mut self, cx: &mut Context) {
        let mut request = self.bare_heartbeat(self.epoch);
        if std::mem::take(&mut self.process.send_all) {
            let is_range = Assignor::from(cx.settings.assignor) == Assignor::ServerRange;
            request.rebalance_timeout = Some(cx.settings.max_poll_interval.micros());
            request.subscribed = Some(self.topics.clone().into());
            request.assignor = Some(Id::from(if is_range { "range" } else { "uniform" }));
        }
        let is_reconciling = self.process.revoking
            || self.process.must_confirm
            || self.process.new_assignment.is_some();
        if self.epoch == 0 {
            request.owned = Some(Partitions::from([]));
        } else if !is_reconciling {
            request.owned = Some(self.owned(cx.cluster));
        }
        self.schedule_heartbeat(cx.now + Config::default().consumer_heartbeat_interval, cx);
        self.send_to_group(Request::ConsumerGroupHeartbeat(request), cx);
    }

    pub(super) fn group_heartbeat_answered(&mut self, answer: &ConsumerAnswer, cx: &mut Context) {
        let was_joining = std::mem::take(&mut self.process.awaits_join);
        match answer.error {
            // It confirms that the consumer has left.
            Error::None if answer.epoch < 0 => {}
            Error::None => {
                self.epoch = answer.epoch;
                if let Some(given) = &answer.assignment {
                    self.process.new_assignment = Some(given.clone());
                }
                if was_joining {
                    self.set_phase(Phase::Steady, cx);
                }
                if was_joining || self.process.new_assignment.is_some() {
                    self.poll_soon(cx);
                }
            }
            Error::FencedInstanceId | Error::UnreleasedInstanceId => self.fenced(answer.error, cx),
            Error::FencedMemberEpoch | Error::UnknownMemberId => {
                self.membership_rejected(answer.error, cx)
            }
            _ => {
                self.process.must_join |= was_joining;
                self.schedule(cx.now + BACKOFF, Step::Poll, cx);
            }
        }
    }

    /// Applies an assignment, revoking partitions first.
    pub(super) fn reconcile(&mut self, given: &Partitions, cx: &mut Context) {
        if cx.settings.commit.has_timer() {
            self.commit(CommitCall::Async, cx);
        }
        let gone = self.claim_assigned(given, cx.cluster);
        self.revoke(gone, cx);
    }

    pub(super) fn confirm_assignment(&mut self, cx: &mut Context) {
        self.restart_commit_interval(cx);
        self.fetch_offsets(cx);
        if self.epoch > 0 {
            self.send_group_heartbeat(cx);
        }
        cx.net.report(Report::Group(GroupReport::Progress));
        self.poll_soon(cx);
    }
}
