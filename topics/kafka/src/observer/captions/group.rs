//! Captions for the group as a whole: the start of the run, members that the coordinator removes,
//! and the beginning and the end of each rebalance.

use crate::group::types::{Id, Removal};
use crate::observer::Observation;
use crate::observer::rebalances::Rebalance;
use crate::settings::InitialGroup;
use crate::subjects::consumer;
use crate::system::coordinator::{GroupState, GroupStatus};
use crate::types::ConsumerId;
use crate::wording::length;
use explainer::words::{count, number};
use explainer::{Tone, impossible};

impl Observation<'_> {
    /// The first event of every run.
    pub fn caption_opening(&mut self) {
        let consumers = self.system.consumers.len();
        let head = format!(
            "{} and {}",
            count(self.system.cluster.source_partition_count(), "partition"),
            count(consumers, "consumer")
        );
        let rate = number(self.system.settings.rate);
        let text = match self.system.settings.initial_group {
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
        self.add_event(head, text, Tone::Plain, None);
    }

    /// What to call the member with this id. After a restart, the group has two for one consumer.
    pub(in crate::observer) fn member_name(&self, who: ConsumerId, member: &Id) -> String {
        let consumer = &self.system.consumers[who.index()];
        if consumer.is_running() && !consumer.has_member_id(member) {
            format!("C{}’s old member id", who.number())
        } else {
            format!("C{}", who.number())
        }
    }

    /// Reports the members that one of the coordinator's timers has removed.
    pub(in crate::observer) fn caption_removed(&mut self, gone: &[Id], reason: Removal) {
        // A timer may also end a wait without removing anybody.
        let Some(first) = gone.first() else { return };
        let Some(who) = self.system.owners.consumer_of(first) else { return };
        let (head, they) = if gone.len() == 1 {
            (format!("{} is removed", self.member_name(who, first)), "It")
        } else {
            (format!("{} are removed", count(gone.len(), "member")), "They")
        };

        let session = self.system.settings.session_timeout.0;
        let text = match reason {
            Removal::Session => format!(
                "The coordinator has had no heartbeat for {session} s, so the session has ended \
                 (heartbeat expiration)."
            ),
            Removal::SessionBeforeSync => format!(
                "Its session of {session} s has ended before it asked for its assignment. After a \
                 JoinGroup, heartbeats resume only at a poll."
            ),
            Removal::FirstJoin => {
                "It has waited for five minutes to join, the longest time for a new member.".into()
            }
            Removal::Join => format!("{they} did not join again in time (max.poll.interval)."),
            Removal::Sync => format!("{they} did not ask for an assignment in time."),
            Removal::Revocation => {
                "It did not give up its partitions in time (max.poll.interval).".into()
            }
        };
        self.add_event(head, text, Tone::Bad, Some(consumer(who)));
    }

    /// Reports a change of the group's state, if it begins a rebalance or leaves the group empty.
    pub(in crate::observer) fn caption_state(&mut self, before: GroupStatus, now: GroupStatus) {
        let cause =
            self.observer.baseline.cause.clone().unwrap_or_else(|| "The group has changed".into());
        let was_rebalancing = self.observer.is_rebalancing();
        // While a static member is away, a KIP-848 group is `Reconciling` without a rebalance.
        let was_at_rest = before.state == GroupState::Stable
            || (before.state == GroupState::Reconciling && !was_rebalancing);

        let (head, text) = match (before.state, now.state) {
            // The first round of a cooperative rebalance has freed partitions, and the second round
            // assigns them.
            (GroupState::Stable, GroupState::PreparingRebalance)
                if was_rebalancing && self.system.is_second_round() =>
            {
                (
                    "A second round begins".to_string(),
                    "Members that gave up partitions join again, and these partitions go to their \
                     new consumers."
                        .to_string(),
                )
            }
            (GroupState::Stable, GroupState::PreparingRebalance) if was_rebalancing => (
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
                    "{cause}. Other members learn of the rebalance at their next heartbeat, \
                     which is due every {} s.",
                    self.system.settings.heartbeat_interval.0
                ),
            ),
            (GroupState::Empty, GroupState::PreparingRebalance) => (
                "The group gets its first member".to_string(),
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
                if now.epoch > before.epoch && was_at_rest =>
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

    /// Sums up the rebalance that has just ended. Before it, `owned` partitions had an owner.
    pub(in crate::observer) fn caption_rebalanced(&mut self, owned: usize) {
        let Some(rebalance) = self.observer.rebalances.last() else {
            return impossible!("a rebalance has ended");
        };
        let had_no_effect =
            rebalance.unread == 0 && rebalance.moved == 0 && rebalance.from == rebalance.to;
        if had_no_effect || self.system.coordinator.group.status().state == GroupState::Empty {
            return;
        }

        let took = length(self.at.saturating_sub(rebalance.began));
        let head = match rebalance.finished() {
            1 => format!("The rebalance took {took}"),
            several => format!("{several} rebalances in a row took {took}"),
        };
        let partitions = self.system.cluster.consumed_partitions().count();
        let text = if owned > 0 {
            describe_cost(rebalance, partitions)
        } else {
            self.describe_first_assignment(partitions)
        };
        self.add_event(head, text, Tone::Plain, None);
    }

    fn describe_first_assignment(&self, partitions: usize) -> String {
        let reads_any = |who: &ConsumerId| {
            let mut ids = self.system.cluster.partitions_by_topic();
            ids.any(|id| self.system.owners.holder(id).reader() == Some(*who))
        };
        let consumers = self.system.consumers.len();
        let readers = ConsumerId::all(consumers).filter(reads_any).count();
        format!(
            "{readers} of {} read the group’s {}.",
            count(consumers, "consumer"),
            count(partitions, "partition")
        )
    }
}

/// Says how many of the group's `total` partitions a rebalance has moved, and how many it paused.
fn describe_cost(rebalance: &Rebalance, total: usize) -> String {
    let Rebalance { moved, least, stopped, longest, .. } = *rebalance;
    let moves = if moved == 0 {
        "No partition moved to another consumer".to_string()
    } else if least == 0 {
        format!("{moved} of {total} partitions moved, though none had to")
    } else if moved <= least {
        format!("{moved} of {total} partitions moved to another consumer")
    } else {
        format!("{moved} of {total} partitions moved, though {least} would have been enough")
    };
    let pauses = if stopped == 0 {
        "It stopped no partition".to_string()
    } else {
        format!("{stopped} had no consumer for a while; the longest pause was {}", length(longest))
    };
    format!("{moves}. {pauses}.")
}
