//! How long a run lasts: until the timers that its actions and settings start have fired, and the
//! group has recovered.

use crate::settings::{OnFailure, Settings};
use crate::system::cluster::ClusterMessage;
use crate::system::consumer::{ConsumerMessage, Step};
use crate::system::network::{Alarm, Message};
use crate::system::producer::{DELIVERY_TIMEOUT, ProducerMessage, SendState};
use crate::types::Phase;
use crate::world::World;
use explainer::Percent;
use sim::{Micros, SECOND};

/// After the last record, action and timer, the run goes on until all records are processed, but at
/// most for this long.
const MAX_DRAIN: Micros = 60 * SECOND;
/// The maximum extra run time for what may never end, such as a deploy that waits for a stable
/// group.
const MAX_ROLLOUT: Micros = 600 * SECOND;
/// The maximum extra run time for slow batches.
const MAX_BATCH_WAIT: Micros = 3 * 3_600 * SECOND;

impl Settings {
    /// The extra time that a run needs to show whether its batches end within
    /// `max.poll.interval.ms`.
    fn batch_wait(&self) -> Micros {
        let until_reassigned = self.max_poll_interval.micros() + self.session_timeout.micros();
        if self.full_batch_time() > MAX_DRAIN {
            // The batch in hand may be small, so the next one counts, too.
            let one_batch =
                self.full_batch_time().min(until_reassigned + self.processing_time.micros());
            (2 * one_batch).min(MAX_BATCH_WAIT)
        } else if self.poison_share > Percent(0) && self.on_failure == OnFailure::Block {
            until_reassigned
        } else {
            0
        }
    }
}

impl World {
    pub fn settled_without_sampling(&self, now: Micros) -> Micros {
        let made = self.settings().production_duration();
        // The run waits only for a limited time, because some groups never become stable, for
        // example if members are removed again and again.
        let last_input = made.max(self.observer.last_action);
        let patience =
            last_input.max(self.observer.last_timer) + self.settings().batch_wait() + MAX_DRAIN;
        let limit = patience.max(last_input + MAX_DRAIN + MAX_ROLLOUT);
        // If no broker can store dead letters, consumers try to append them without end, so the run
        // needs a limit.
        let mut end = if now < limit { made.max(self.cluster_settled()) } else { made };
        for (at, message) in self.system.net.queue.iter() {
            let counts = match message {
                Message::Consumer(_, ConsumerMessage::Step { step, .. }) => match step {
                    Step::Heartbeat(_)
                    | Step::CheckPollInterval
                    | Step::Poll
                    | Step::PollToCommit => false,
                    Step::Start | Step::HangEnds | Step::RefreshMetadata => true,
                    _ => at < patience,
                },
                Message::Coordinator(_) => at < patience,
                Message::Alarm(Alarm::ContinueDeploy) => self.deploy.is_under_way() && at < limit,
                Message::SecondGroup(_) => at < limit,
                _ => false,
            };
            if counts {
                end = end.max(at);
            }
        }
        // The group will remove silent members when their sessions end, and then rebalance.
        let silent = self.consumers().iter().any(|it| !it.is_running() || it.hangs.is_some());
        if silent && now < limit {
            let missed = self.system.group_view().members.into_iter().filter(|it| {
                let who = it.who.and_then(|who| self.consumer(who));
                who.is_none_or(|it| !it.is_running() || it.hangs.is_some())
            });
            // A member that is still joining has a five-minute session. Cap the wait at the
            // configured session timeout.
            let session_end = limit.min(now + self.settings().session_timeout.micros());
            end = missed
                .filter_map(|it| it.session_ends)
                .map(|ends| ends.min(session_end))
                .fold(end, Micros::max);
        }
        if now < patience && self.system.is_rebalancing() {
            end = end
                .max(self.system.next_group_timer().unwrap_or(0).min(now + 10 * SECOND))
                .max(now + SECOND);
        }
        if now < patience
            && self.system.lag() > 0
            && self.consumers().iter().any(|it| it.phase == Phase::Steady)
        {
            end = end.max(now + SECOND);
        }
        end
    }

    /// The estimated time at which brokers and producers will have finished all pending work.
    pub fn cluster_settled(&self) -> Micros {
        /// Producers and followers react within this time after the controller has removed or
        /// registered a broker.
        const REACTION: Micros = 2 * SECOND;
        let producers = &self.system.producers;
        let done_at = |(at, message): (Micros, &Message)| match message {
            Message::Producers(ProducerMessage::Make(_)) => producers.until,
            Message::Producers(ProducerMessage::Retry(_) | ProducerMessage::RefreshMetadata(_)) => {
                0
            }
            Message::Cluster(ClusterMessage::Check) => 0,
            Message::Cluster(ClusterMessage::Fence(_) | ClusterMessage::Register { .. }) => {
                at + REACTION
            }
            Message::Producers(_) | Message::Cluster(_) => at,
            _ => 0,
        };
        let pending = producers.all.iter().flat_map(|it| &it.queues).flat_map(|it| &it.records);
        let given_up = pending
            .filter(|it| it.state == SendState::Queued)
            .map(|it| it.record.at + DELIVERY_TIMEOUT);
        self.system.net.queue.iter().map(done_at).chain(given_up).fold(0, Micros::max)
    }
}
