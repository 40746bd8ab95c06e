//! Why a consumer has no partition.

use crate::system::consumer::Consumer;
use crate::types::{PartitionId, Topic};
use crate::world::World;
use explainer::words::count;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdleCause {
    Rebalance,
    NoSubscription,
    /// A range assignor begins each topic with the same consumers. The largest topic has
    /// `partitions`.
    RangePerTopic {
        partitions: usize,
    },
    TooFewPartitions {
        consumers: usize,
        partitions: usize,
    },
    /// The group has not noticed a new partition, or that a member is gone.
    NotReassigned,
    Pasted,
    UnequalSubscriptions,
}

impl IdleCause {
    /// A clause in two wordings, the longer first.
    pub fn wordings(self) -> [String; 2] {
        let only = |words: &str| [words.into(), words.into()];
        match self {
            IdleCause::Rebalance => only("a rebalance is under way"),
            IdleCause::NoSubscription => only("no topic is subscribed to"),
            IdleCause::RangePerTopic { partitions } => {
                let cause = "range assigns each topic separately";
                [format!("{cause}, to the same {}", count(partitions, "consumer")), cause.into()]
            }
            IdleCause::TooFewPartitions { partitions: 1, .. } => {
                only("each log has only one consumer")
            }
            IdleCause::TooFewPartitions { consumers, partitions } => {
                let cause = format!(
                    "{} for {}",
                    count(consumers, "consumer"),
                    count(partitions, "partition")
                );
                [format!("{cause}, each with one owner"), cause]
            }
            IdleCause::NotReassigned => only("a partition waits for the next rebalance"),
            IdleCause::Pasted => only("the pasted assignment is uneven"),
            IdleCause::UnequalSubscriptions => only("the members’ subscriptions differ"),
        }
    }
}

impl World {
    pub fn idle_consumers(&self) -> impl Iterator<Item = &Consumer> {
        self.consumers().iter().map(|it| &**it).filter(|it| it.is_idle())
    }

    pub fn idle_cause(&self, idle: &Consumer) -> IdleCause {
        let topics: Vec<&Topic> = idle
            .topics
            .iter()
            .filter_map(|id| self.cluster().topics.get(usize::from(*id)))
            .collect();
        let Some(largest) = topics.iter().map(|topic| topic.partitions.len()).max() else {
            return IdleCause::NoSubscription;
        };
        let partitions: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
        let competitors = || {
            self.consumers()
                .iter()
                .filter(|it| it.is_running() && it.topics.iter().any(|id| idle.topics.contains(id)))
        };
        let consumers = competitors().count();
        let readers = competitors().filter(|it| !it.claims.is_empty()).count();
        let is_unread = |id: &PartitionId| {
            self.partition(*id).is_some_and(|partition| partition.holder().reader().is_none())
        };
        if self.system.is_rebalancing() {
            IdleCause::Rebalance
        } else if topics.iter().flat_map(|topic| &topic.partitions).any(is_unread) {
            IdleCause::NotReassigned
        } else if readers >= partitions {
            IdleCause::TooFewPartitions { consumers, partitions }
        } else if self.settings().assigns_by_topic() && readers == largest {
            IdleCause::RangePerTopic { partitions: largest }
        } else if self.setup.is_pasted && self.observer.rebalances.is_empty() {
            IdleCause::Pasted
        } else {
            IdleCause::UnequalSubscriptions
        }
    }

    /// Whether the assignor begins each topic with the same consumers.
    pub fn favours_first_consumers(&self) -> bool {
        self.settings().assigns_by_topic()
            && self.consumers().windows(2).all(|pair| pair[0].topics == pair[1].topics)
    }

    /// How many consumers can have a partition at once.
    pub fn most_readers(&self) -> usize {
        if self.favours_first_consumers() {
            let readers = self
                .consumers()
                .iter()
                .filter(|it| !it.claims.is_empty() && !it.works_without_membership())
                .count();
            self.cluster()
                .topics
                .iter()
                .map(|topic| topic.partitions.len())
                .fold(readers, usize::max)
        } else {
            self.cluster().source_partition_count()
        }
    }
}
