//! What happens to the group as a whole.

use crate::group::types::Timer;
use crate::observer::Observation;
use crate::settings::InitialGroup;
use crate::subjects::consumer;
use crate::system::coordinator::{GroupState, GroupStatus};
use crate::types::{ConsumerId, Phase};
use crate::wording::length;
use explainer::words::count;
use explainer::{Tone, impossible};

impl Observation<'_> {
    pub fn caption_opening(&mut self) {
        let consumers = self.system.consumers.len();
        let head = format!(
            "{} and {}",
            count(self.system.cluster.source_partition_count(), "partition"),
            count(consumers, "consumer")
        );
        let rate = self.system.settings.rate;
        let now = match self.system.settings.initial_group {
            InitialGroup::Running if consumers == 0 => {
                format!("Producers append {rate} records a second, and nobody reads them.")
            }
            InitialGroup::Running => {
                format!("Producers append {rate} records a second, and the group reads them.")
            }
            InitialGroup::Empty => {
                "The consumers start at the same time, and nobody is in the group yet.".to_string()
            }
        };
        self.add_event(head, now, Tone::Plain, None);
    }

    pub(in crate::observer) fn caption_removed(&mut self, gone: &[ConsumerId], timer: &Timer) {
        // A timer may also end a wait without removing anybody.
        let Some(first) = gone.first() else { return };
        let head = if gone.len() == 1 {
            format!("C{} is removed", first.number())
        } else {
            format!("{} are removed", count(gone.len(), "member"))
        };
        let waits = self.system.consumer(*first).is_some_and(|it| it.phase == Phase::Joining);
        let is_busy =
            self.system.consumer(*first).is_some_and(|it| it.process.unread_join.is_some());
        let text = match timer {
            Timer::Heartbeat(_) if is_busy => "Its session has ended: after a JoinGroup, \
                                               heartbeats resume only at a poll, and it is still \
                                               busy."
                .into(),
            Timer::Heartbeat(_) if waits => "It has waited for five minutes to join, the longest \
                                             time for a new member."
                .to_string(),
            Timer::Heartbeat(_) | Timer::Session(_) => {
                format!(
                    "The coordinator has had no heartbeat for {} s, so the session has ended \
                     (heartbeat expiration).",
                    self.system.settings.session_timeout.0
                )
            }
            Timer::Join => "It did not join again in time (max.poll.interval).".to_string(),
            Timer::Sync => "It did not ask for its assignment in time.".to_string(),
            Timer::Rebalance(_) => {
                "It did not give up its partitions in time (max.poll.interval).".to_string()
            }
        };
        self.add_event(head, text, Tone::Bad, Some(consumer(*first)));
    }

    pub(in crate::observer) fn caption_state(&mut self, before: GroupStatus, now: GroupStatus) {
        let cause =
            self.seen.baseline.cause.clone().unwrap_or_else(|| "The group has changed".into());
        let open = self.seen.is_rebalancing();
        let (head, text) = match (before.state, now.state) {
            // The first round of a cooperative rebalance has freed partitions, and the second round
            // assigns them.
            (GroupState::Stable, GroupState::PreparingRebalance)
                if open && self.system.is_second_round() =>
            {
                (
                    "A second round begins".to_string(),
                    "Members that gave up partitions join again, and these partitions go to their \
                     new consumers."
                        .to_string(),
                )
            }
            (GroupState::Stable, GroupState::PreparingRebalance) if open => (
                "Another rebalance follows".to_string(),
                format!(
                    "The group has changed meanwhile, so generation {} ends, too: all members \
                     have to join again.",
                    now.epoch
                ),
            ),
            (GroupState::Stable, GroupState::PreparingRebalance) => (
                "A rebalance begins".to_string(),
                format!(
                    "{cause}. The other members learn of the rebalance at their next heartbeat, \
                     within {} s.",
                    self.system.settings.heartbeat_interval.0
                ),
            ),
            (GroupState::Empty, GroupState::PreparingRebalance) => (
                "The group is new".to_string(),
                format!(
                    "{cause}. The coordinator waits {} s for more members before it assigns \
                     partitions.",
                    self.system.settings.initial_rebalance_delay.0
                ),
            ),
            (_, GroupState::Empty) => {
                let text =
                    "It has no members, and nobody reads anything. Its committed offsets stay.";
                ("The group is empty".to_string(), text.to_string())
            }
            (_, GroupState::Assigning | GroupState::Reconciling)
                if now.epoch > before.epoch && before.state == GroupState::Stable =>
            {
                (
                    format!("Group epoch {}", now.epoch),
                    format!(
                        "{cause}. The coordinator computes a new assignment, and members learn of \
                         it at their next heartbeat."
                    ),
                )
            }
            _ => return,
        };
        self.add_event(head, text, Tone::Plain, None);
    }

    pub(in crate::observer) fn caption_rebalanced(&mut self) {
        let Some(it) = self.seen.rebalances.last() else {
            return impossible!("a rebalance has ended");
        };
        if it.unread == 0 && it.moved == 0 && it.from == it.to {
            return;
        }
        if self.system.coordinator.group.status().state == GroupState::Empty {
            return;
        }
        let all = self.system.cluster.consumed_partitions().count();
        // `moved` can be less than the minimum for a balanced assignment (`least`): a partition
        // does not count as moved if its new consumer dies during the rebalance.
        let moved = match (it.moved, it.least) {
            (0, _) => "No partition moved to another consumer".to_string(),
            (moved, 0) => format!("{moved} of {all} partitions moved, though none had to"),
            (moved, least) if least >= moved => {
                format!("{moved} of {all} partitions moved to another consumer")
            }
            (moved, least) => {
                format!("{moved} of {all} partitions moved, though {least} would have been enough")
            }
        };
        let stopped = match it.stopped {
            0 => "It stopped no partition".to_string(),
            n => format!(
                "{n} had no consumer for a while; the longest pause was {}",
                length(it.longest)
            ),
        };
        let took = length(self.at.saturating_sub(it.began));
        let head = match it.finished() {
            1 => format!("The rebalance took {took}"),
            several => format!("{several} rebalances in a row took {took}"),
        };
        let text = if it.from > 0 {
            format!("{moved}. {stopped}.")
        } else {
            let has = |who: &ConsumerId| {
                self.system
                    .cluster
                    .partitions_by_topic()
                    .any(|partition| self.system.owners.holder(partition).reader() == Some(*who))
            };
            let members = self.system.consumers.len();
            let readers = ConsumerId::all(members).filter(has).count();
            format!(
                "{readers} of {} read the group’s {}.",
                count(members, "consumer"),
                count(all, "partition")
            )
        };
        self.add_event(head, text, Tone::Plain, None);
    }
}
