//! Whether consumers get their partitions back after a restart. Range and round robin deal
//! partitions in the order of the member ids, and a dynamic member gets a new id each time it
//! starts.

use crate::system::consumer::Consumer;
use crate::types::Phase;
use crate::world::World;
use explainer::words::count;
use sim::Micros;

/// What decides the order of the member ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MemberOrder {
    /// Each member has its own `client.id`, with which its member id begins.
    ByClientId,
    /// The run orders the members of a KIP-848 group by client id, although their real ids do not
    /// contain it.
    Simplified,
    /// Members share a `client.id`, so the random rest of the id decides.
    Random,
}

/// The assignment after a restart or a rolling deploy, compared with the one before it.
#[derive(Clone, Copy, Debug)]
pub struct RestartOutcome {
    /// The number of partitions that have another owner.
    pub swapped: u64,
    order: MemberOrder,
}

impl RestartOutcome {
    /// A long and a short wording for the picture's note.
    pub fn wordings(self) -> [String; 2] {
        let fixed = match (self.order, self.swapped) {
            (MemberOrder::ByClientId, _) => [
                "Partitions came back only because each client.id differs.",
                "Distinct client ids kept the owners.",
            ],
            (MemberOrder::Simplified, _) => [
                "Partitions came back here; in Kafka, they may swap.",
                "In Kafka, owners may swap.",
            ],
            (MemberOrder::Random, 0) => [
                "Partitions came back by chance: member ids are random.",
                "Owners stayed only by chance.",
            ],
            (MemberOrder::Random, swapped) => {
                let swapped = count(swapped, "partition");
                return [
                    format!("With new member ids, {swapped} changed owner."),
                    format!("{swapped} changed owner."),
                ];
            }
        };
        fixed.map(String::from)
    }

    pub fn cause(self) -> &'static str {
        match self.order {
            MemberOrder::ByClientId => {
                "distinct client ids keep the members in order; with Kafka’s default, a shared \
                 client.id, owners can swap"
            }
            MemberOrder::Simplified => {
                "this run keeps the members in order; real KIP-848 ids are random, as with shared \
                 client ids, so owners can swap"
            }
            MemberOrder::Random => {
                "new member ids sort at random; static membership keeps the order"
            }
        }
    }
}

impl World {
    /// `None` unless member ids decide the assignment, and the same consumers run as before the
    /// latest restart.
    pub fn restart_outcome(&self) -> Option<RestartOutcome> {
        let dynamic_members =
            || self.consumers().iter().filter(|who| who.is_running() && who.instance.is_none());
        let is_decided_by_ids = !self.settings().is_sticky() && dynamic_members().count() >= 2;
        if !is_decided_by_ids || self.deploy.is_under_way() || self.system.is_rebalancing() {
            return None;
        }

        // Compare with the moment just before the restart, or before the deploy that it is part of.
        let stopped = dynamic_members().filter_map(|who| self.last_stop(who)).max()?;
        let is_part_of_deploy =
            self.deploy.ended.is_some_and(|ended| (self.deploy.began..=ended).contains(&stopped));
        let began = if is_part_of_deploy { self.deploy.began } else { stopped };
        let before = began.saturating_sub(1);
        if self.consumers().iter().any(|who| self.was_up_at(who, before) != who.is_running()) {
            return None;
        }
        let swapped = self.owner_changes_since(before)?;

        let share_client_id = dynamic_members()
            .any(|who| dynamic_members().any(|other| who.id != other.id && who.name == other.name));
        let order = if share_client_id {
            MemberOrder::Random
        } else if swapped > 0 {
            // The order is the same, so something else has moved them, such as a new subscription.
            return None;
        } else if self.settings().uses_kip_848() {
            MemberOrder::Simplified
        } else {
            MemberOrder::ByClientId
        };
        Some(RestartOutcome { swapped, order })
    }

    /// How many partitions have another owner now than `then`. `None` if one lacks an owner at
    /// either time.
    fn owner_changes_since(&self, then: Micros) -> Option<u64> {
        let mut changes = 0;
        for partition in self.cluster().consumed_partitions().filter_map(|id| self.partition(id)) {
            let old = partition.history.holds.iter().take_while(|hold| hold.from <= then).last()?;
            if old.holder.owner()? != partition.holder().owner()? {
                changes += 1;
            }
        }
        Some(changes)
    }

    fn last_stop(&self, consumer: &Consumer) -> Option<Micros> {
        let has_ever_exited = consumer.incarnation > 0;
        if !has_ever_exited {
            return None;
        }
        let phases = self.history_of(consumer).phases.iter();
        phases.filter(|(_, phase)| *phase == Phase::Down).map(|(at, _)| *at).max()
    }

    fn was_up_at(&self, consumer: &Consumer, at: Micros) -> bool {
        let phases = self.history_of(consumer).phases.iter();
        let phase_then = phases.take_while(|(from, _)| *from <= at).last();
        phase_then.is_some_and(|(_, phase)| *phase != Phase::Down)
    }
}
