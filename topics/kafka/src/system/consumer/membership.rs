//! What both group protocols share on the consumer's side: gaining, revoking and losing partitions,
//! and heartbeats.

use super::commits::CommitCall;
use super::state::NO_EPOCH;
use super::{Claim, Consumer, Step, await_session_end};
use crate::group::types::{Error, Partitions};
use crate::model::Tp;
use crate::system::Context;
use crate::system::cluster::Cluster;
use crate::system::coordinator::CoordinatorRequest;
use crate::system::owners::Change;
use crate::system::report::{ConsumerReport, GroupReport, Report};
use crate::types::{PartId, Phase};
use sim::Micros;

impl Consumer {
    /// The part of a poll that applies a pending assignment, and joins the group if necessary.
    /// Returns whether the consumer may fetch.
    pub(super) fn update_membership(&mut self, cx: &mut Context) -> bool {
        if let Some(answer) = self.process.unread_join.take() {
            self.join_answered(&answer, cx);
        }
        if !self.up() || self.process.lost_membership {
            return false;
        }
        if self.topics.is_empty() && !self.process.awaits_join {
            self.unsubscribe(cx);
            return false;
        }
        if let Some(given) = self.process.new_assignment.take() {
            if cx.settings.modern() {
                self.reconcile(&given, cx)
            } else {
                self.apply_assignment(&given, cx)
            }
        }
        if self.process.revoking {
            return false;
        }
        if self.process.must_join && !self.process.awaits_join && self.process.connected {
            if cx.settings.modern() {
                self.join_consumer_group(cx)
            } else {
                self.revoke_before_join(cx)
            }
        }
        let has_stopped_to_join = cx.settings.eager() && self.process.awaits_join;
        !self.process.revoking && !has_stopped_to_join
    }

    /// The partitions that the consumer owns, sorted.
    pub(super) fn owned(&self, cluster: &Cluster) -> Partitions {
        let mut owned: Vec<Tp> =
            self.claims.iter().map(|claim| cluster.partition(claim.part).tp).collect();
        owned.sort_unstable();
        owned.into()
    }

    /// Claims the new partitions of an assignment. Returns the claimed ones that are not in it.
    pub(super) fn claim_assigned(&mut self, given: &Partitions, cluster: &Cluster) -> Vec<PartId> {
        let mut parts: Vec<PartId> = given.iter().filter_map(|tp| cluster.part_of(*tp)).collect();
        debug_assert_eq!(parts.len(), given.len(), "only partitions that exist are assigned");
        parts.sort_unstable();
        for &part in &parts {
            if let Err(place) = self.claims.binary_search_by_key(&part, |claim| claim.part) {
                self.claims.insert(place, Claim { ready: false, ..Claim::starting_at(part, 0) });
            }
        }
        self.claimed(&|claim| parts.binary_search(&claim.part).is_err())
    }

    /// Asks for the committed offsets of the new partitions.
    pub(super) fn fetch_offsets(&mut self, cx: &mut Context) {
        let parts = self.claimed(&|claim| !claim.ready);
        if !parts.is_empty() && self.process.connected {
            self.send_request(CoordinatorRequest::Offsets(parts), cx);
        }
    }

    /// The committed offsets become the consumer's positions.
    pub(super) fn start_at_offsets(&mut self, offsets: &[(PartId, Option<u64>)], cx: &mut Context) {
        self.process.fetcher.cancel_waiting();
        let mut begun = Vec::new();
        for &(part, committed) in offsets {
            let start = match committed {
                Some(offset) => offset.min(cx.offsets.of(part).truncated_at.unwrap_or(offset)),
                None => cx.cluster.partition(part).reset_offset(cx.settings.reset),
            };
            // Meanwhile, the partition may have been revoked, or another response may have begun
            // it.
            if let Some(claim) = self.claim_mut(part).filter(|claim| !claim.ready) {
                *claim = Claim::starting_at(part, start);
                begun.push((part, start));
            }
        }
        self.announce(Change::Begins, begun.iter().map(|(part, _)| *part).collect(), cx);
        self.report(ConsumerReport::Began(begun), cx);
        self.poll_soon(cx);
    }

    /// Takes over a pasted assignment when the run begins, and returns it as the coordinator has
    /// it.
    pub(in crate::system) fn adopt(&mut self, parts: &[PartId], cx: &mut Context) -> Partitions {
        let start = |part: PartId| cx.offsets.of(part).done_to(cx.cluster.partition(part));
        self.claims = parts.iter().map(|part| Claim::starting_at(*part, start(*part))).collect();
        let owned = self.owned(cx.cluster);
        self.process.last_assignment = Some((self.epoch, owned.clone()));
        self.process.fetcher.cancel_waiting();
        self.poll_soon(cx);
        owned
    }

    /// Revokes `parts`: runs `onPartitionsRevoked` (skipped if `parts` is empty), then calls
    /// `revocation_done`.
    pub(super) fn revoke(&mut self, parts: Vec<PartId>, cx: &mut Context) {
        if parts.is_empty() {
            return self.revocation_done(cx);
        }
        if cx.settings.commits_in_callback() {
            self.commit(CommitCall::Async, cx);
        }
        self.claims.retain(|claim| !parts.contains(&claim.part));
        self.process.revoking = true;
        self.drop_unclaimed_records();
        self.announce(Change::Revokes, parts.clone(), cx);
        self.report(ConsumerReport::Revoked(parts), cx);

        let revoke_time = cx.settings.revoke_time.micros();
        if revoke_time == 0 {
            return self.revocation_done(cx);
        }
        self.set_phase(Phase::Revoking, cx);
        self.schedule_poll_check(cx);
        self.schedule(cx.now + revoke_time, Step::RevocationDone, cx);
    }

    pub(super) fn revocation_done(&mut self, cx: &mut Context) {
        if self.process.leaving {
            return self.finish_closing(cx);
        }
        let has_revoked = std::mem::take(&mut self.process.revoking);
        if has_revoked && self.phase == Phase::Revoking {
            self.set_phase(Phase::Steady, cx);
        }
        if cx.settings.modern() {
            self.process.must_confirm = has_revoked;
            if has_revoked { self.poll_soon(cx) } else { self.confirm_assignment(cx) }
        } else if self.process.awaits_join {
            self.send_join(cx);
        } else {
            self.poll_soon(cx);
        }
    }

    pub(super) fn heartbeat_due(&mut self, no: u32, cx: &mut Context) {
        // The timer was cancelled, or there is no connection to send it on.
        if no != self.process.heartbeat_no || !self.process.connected {
            return;
        }
        if let Some((from, until)) = self.busy
            && from < cx.now
            && cx.now < until
            && self.is_silent_at_work(cx.settings, cx.cluster)
        {
            return self.schedule(until, Step::Heartbeat(no), cx);
        }
        if cx.settings.modern() {
            self.check_poll_interval(cx);
        }
        if !self.process.lost_membership {
            self.send_heartbeat(cx);
        }
    }

    /// Sends a heartbeat and schedules the next one.
    pub(super) fn send_heartbeat(&mut self, cx: &mut Context) {
        if cx.settings.modern() {
            self.send_group_heartbeat(cx)
        } else {
            self.send_classic_heartbeat(cx)
        }
    }

    pub(super) fn schedule_heartbeat(&mut self, at: Micros, cx: &mut Context) {
        self.stop_heartbeats();
        self.schedule(at, Step::Heartbeat(self.process.heartbeat_no), cx);
    }

    pub(super) fn stop_heartbeats(&mut self) {
        self.process.heartbeat_no += 1;
    }

    /// The coordinator has rejected the consumer's member id or epoch, so the consumer has lost its
    /// partitions.
    pub(super) fn membership_rejected(&mut self, error: Error, cx: &mut Context) {
        self.report(ConsumerReport::Rejected(error), cx);
        if error == Error::StaleMemberEpoch {
            // Its next heartbeat brings it the new epoch.
            return;
        }
        if cx.settings.modern() {
            self.epoch = 0;
            self.process.send_all = true;
        } else {
            self.epoch = NO_EPOCH;
            if error != Error::IllegalGeneration {
                self.member = None;
            }
        }
        self.stop_heartbeats();
        self.leads = false;
        self.process.new_assignment = None;
        self.process.awaits_join = false;
        self.process.must_join = true;
        self.process.lost_membership = true;
        if matches!(self.phase, Phase::Joining | Phase::Syncing) {
            self.set_phase(Phase::Finding, cx);
        }
        self.poll_soon(cx);
    }

    /// Kafka's `onPartitionsLost`: drops all partitions without committing. The sticky assignor's
    /// `last_assignment` stays, because Kafka does not tell the assignor of lost partitions.
    pub(super) fn lose_all_partitions(&mut self, cx: &mut Context) {
        self.process.lost_membership = false;
        self.process.must_join = true;
        self.process.send_all = true;
        self.process.new_assignment = None;
        self.process.revoking = false;
        if cx.settings.modern() {
            self.epoch = 0;
        } else if self.epoch >= 0 {
            // The consumer has left the group by itself, so its member id is no longer valid.
            self.epoch = NO_EPOCH;
            self.member = None;
        }
        self.announce(Change::Drops, self.all_claimed(), cx);
        self.claims.clear();
        self.drop_unclaimed_records();
        self.report(ConsumerReport::LostPartitions, cx);
    }

    /// Stops with an error, because another process has the consumer's instance id.
    pub(super) fn fenced(&mut self, error: Error, cx: &mut Context) {
        self.report(ConsumerReport::Fenced(error), cx);
        self.exit(Change::Drops, cx);
        cx.net.report(Report::Group(GroupReport::Progress));
    }

    pub(super) fn leave_group(&mut self, cx: &mut Context) {
        if cx.settings.modern() { self.send_leaving_epoch(cx) } else { self.send_leave(cx) }
    }

    /// Subscribes to a topic, or ends the subscription.
    pub(super) fn subscribe(&mut self, topic: u16, wants: bool, cx: &mut Context) {
        debug_assert!(self.up(), "only a running process subscribes");
        self.topics.retain(|known| *known != topic);
        if wants {
            self.topics.push(topic);
            self.topics.sort_unstable();
        }
        self.process.send_all = true;
        let is_modern = cx.settings.modern();
        if is_modern && self.epoch > 0 && !self.topics.is_empty() {
            return self.send_group_heartbeat(cx);
        }
        self.process.must_join |= !is_modern || (self.epoch == 0 && !self.process.awaits_join);
        self.poll_soon(cx);
    }

    /// A consumer without a topic leaves the group. Unlike a close, that makes no automatic commit.
    fn unsubscribe(&mut self, cx: &mut Context) {
        if self.epoch > 0 {
            if cx.settings.commits_in_callback() {
                self.commit(CommitCall::Async, cx);
            }
            if cx.settings.static_membership {
                await_session_end(cx);
            }
            self.leave_group(cx);
            self.lose_all_partitions(cx);
        }
        self.process.must_join = false;
        self.stop_heartbeats();
        self.leads = false;
        self.set_phase(Phase::Steady, cx);
    }
}
