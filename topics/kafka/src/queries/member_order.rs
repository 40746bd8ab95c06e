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
    ByClientId,
    /// The run orders the members of a KIP-848 group by client id, although their real ids do not
    /// contain it.
    Simplified,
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
        let running = || self.consumers().iter().filter(|it| it.is_running());
        let dynamic = || running().filter(|it| it.instance.is_none());
        if self.settings().is_sticky()
            || dynamic().count() < 2
            || self.deploy.is_under_way()
            || self.system.is_rebalancing()
        {
            return None;
        }
        let stopped = dynamic().filter_map(|it| self.last_stop(it)).max()?;
        let is_of_deploy =
            self.deploy.ended.is_some_and(|ended| (self.deploy.began..=ended).contains(&stopped));
        let before = if is_of_deploy { self.deploy.began } else { stopped }.saturating_sub(1);
        if self.consumers().iter().any(|it| self.was_up_at(it, before) != it.is_running()) {
            return None;
        }
        let mut swapped = 0;
        for partition in self.cluster().consumed_partitions().filter_map(|id| self.partition(id)) {
            let old =
                partition.history.holds.iter().take_while(|hold| hold.from <= before).last()?;
            swapped += u64::from(old.holder.owner()? != partition.holder().owner()?);
        }
        let order = if dynamic()
            .any(|one| dynamic().any(|other| one.id != other.id && one.name == other.name))
        {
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

    fn last_stop(&self, consumer: &Consumer) -> Option<Micros> {
        self.history_of(consumer)
            .phases
            .iter()
            .filter(|(_, phase)| consumer.incarnation > 0 && *phase == Phase::Down)
            .map(|(at, _)| *at)
            .max()
    }

    fn was_up_at(&self, consumer: &Consumer, at: Micros) -> bool {
        self.history_of(consumer)
            .phases
            .iter()
            .take_while(|(from, _)| *from <= at)
            .last()
            .is_some_and(|(_, phase)| *phase != Phase::Down)
    }
}
