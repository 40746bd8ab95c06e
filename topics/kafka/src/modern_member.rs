//! The consumer's side of KIP-848, in which heartbeats join, leave and carry the assignment.

use crate::commits::CommitCall;
use crate::consumer::ConsumerStep;
use crate::group::types::*;
use crate::member::{CoordinatorRequest, error_name};
use crate::model::assign::Assignor;
use crate::types::*;
use crate::world::World;
use sim::{MS, Micros};
use std::rc::Rc;

impl World {
    pub(super) fn send_leaving_epoch(&mut self, at: Micros, who: ConsumerId, epoch: i32) {
        let Some(consumer) = self.consumer(who) else { return };
        let Some(member) = consumer.member.clone().filter(|_| consumer.epoch > 0) else { return };
        let request = ConsumerGroupHeartbeat {
            member,
            client: consumer.name.clone(),
            instance: consumer.instance.clone(),
            epoch,
            rebalance_timeout: None,
            subscribed: None,
            owned: None,
            assignor: None,
        };
        self.send_request(at, who, Rc::new(CoordinatorRequest::Group(Request::ConsumerGroupHeartbeat(request))));
    }

    /// Joins the group by sending a first heartbeat with every field set.
    pub(super) fn join_consumer_group(&mut self, at: Micros, who: ConsumerId) {
        let Some(consumer) = self.consumer_mut(who) else { return };
        consumer.inner.must_join = false;
        consumer.inner.awaits_join = true;
        consumer.inner.send_all = true;
        consumer.epoch = 0;
        self.set_phase(at, who, Phase::Joining);
        self.send_group_heartbeat(at, who);
    }

    pub(super) fn send_group_heartbeat(&mut self, at: Micros, who: ConsumerId) {
        let poll = self.settings().max_poll_interval.micros();
        let word = if self.assignor() == Assignor::ServerRange { "range" } else { "uniform" };
        let Some(consumer) = self.consumer(who) else { return };
        let Some(member) = consumer.member.clone() else { return };
        let whole = consumer.inner.send_all;
        // Heartbeats omit the owned partitions while a revocation or a new assignment is pending.
        let is_pending =
            consumer.inner.revoking || consumer.inner.must_confirm || consumer.inner.new_assignment.is_some();
        let owned = if is_pending { None } else { Some(self.owned(consumer)) };
        let request = ConsumerGroupHeartbeat {
            member,
            client: consumer.name.clone(),
            instance: consumer.instance.clone(),
            epoch: consumer.epoch,
            rebalance_timeout: whole.then_some(poll),
            subscribed: whole.then(|| consumer.topics.clone().into()),
            owned: if consumer.epoch == 0 { Some(Partitions::from([])) } else { owned },
            assignor: whole.then(|| Id::from(word)),
        };
        let every = Config::default().consumer_heartbeat_interval;
        let Some(consumer) = self.consumer_mut(who) else { return };
        consumer.inner.send_all = false;
        consumer.inner.heartbeat_no += 1;
        let beat = consumer.inner.heartbeat_no;
        self.schedule_step(at + every, who, ConsumerStep::Heartbeat(beat));
        self.send_request(at, who, Rc::new(CoordinatorRequest::Group(Request::ConsumerGroupHeartbeat(request))));
    }

    pub(super) fn group_heartbeat_answered(&mut self, at: Micros, who: ConsumerId, answer: &ConsumerAnswer) {
        let Some(consumer) = self.consumer_mut(who) else { return };
        let joins = std::mem::replace(&mut consumer.inner.awaits_join, false);
        match answer.error {
            Error::None => {}
            Error::FencedInstanceId | Error::UnreleasedInstanceId => return self.fenced(at, who, answer.error),
            Error::FencedMemberEpoch | Error::UnknownMemberId => {
                return self.membership_rejected(at, who, error_name(answer.error));
            }
            _ => {
                consumer.inner.must_join |= joins;
                return self.schedule_step(at + 100 * MS, who, ConsumerStep::Poll);
            }
        }
        if answer.epoch < 0 {
            return;
        }
        consumer.epoch = answer.epoch;
        if let Some(given) = &answer.assignment {
            consumer.inner.new_assignment = Some(given.clone());
        }
        if joins {
            self.set_phase(at, who, Phase::Steady);
        }
        let Some(consumer) = self.consumer(who) else { return };
        if consumer.inner.new_assignment.is_some() || joins {
            self.poll_soon(at, who);
        }
    }

    /// Applies an assignment, revoking partitions first.
    pub(super) fn reconcile(&mut self, at: Micros, who: ConsumerId, given: &Partitions) {
        let mut parts: Vec<PartId> = given.iter().filter_map(|tp| self.part_of(*tp)).collect();
        parts.sort_unstable();
        let Some(consumer) = self.consumer(who) else { return };
        let gone: Vec<PartId> =
            consumer.claims.iter().map(|it| it.part).filter(|it| parts.binary_search(it).is_err()).collect();
        if self.commits_automatically() {
            self.commit(at, who, CommitCall::Async);
        }
        self.add_claims(who, &parts);
        self.revoke(at, who, &gone);
    }

    pub(super) fn confirm_assignment(&mut self, at: Micros, who: ConsumerId) {
        self.restart_commit_interval(at, who);
        self.fetch_offsets(at, who);
        let epoch = self.consumer(who).map_or(0, |consumer| consumer.epoch);
        if epoch > 0 {
            self.send_group_heartbeat(at, who);
        }
        self.update_rebalance(at);
        self.poll_soon(at, who);
    }
}
