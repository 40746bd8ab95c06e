//! Finds out why a running consumer has no partition, for the note and the readout that say so.

use crate::system::consumer::Consumer;
use crate::types::{PartitionId, Topic};
use crate::world::World;
use explainer::words::count;
use std::rc::Rc;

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
    /// The group still has the assignment that the user has pasted.
    Pasted,
    UnequalSubscriptions,
}

impl IdleCause {
    /// A clause in two wordings, the longer first.
    pub fn wordings(self) -> [String; 2] {
        let same_twice = |clause: &str| [clause.into(), clause.into()];
        match self {
            IdleCause::Rebalance => same_twice("a rebalance is under way"),
            IdleCause::NoSubscription => same_twice("no topic is subscribed to"),
            IdleCause::RangePerTopic { partitions } => {
                let cause = "range assigns each topic separately";
                [format!("{cause}, to the same {}", count(partitions, "consumer")), cause.into()]
            }
            IdleCause::TooFewPartitions { partitions: 1, .. } => {
                same_twice("each log has only one consumer")
            }
            IdleCause::TooFewPartitions { consumers, partitions } => {
                let cause = format!(
                    "{} for {}",
                    count(consumers, "consumer"),
                    count(partitions, "partition")
                );
                [format!("{cause}, each with one owner"), cause]
            }
            IdleCause::NotReassigned => same_twice("a partition waits for the next rebalance"),
            IdleCause::Pasted => same_twice("the pasted assignment is uneven"),
            IdleCause::UnequalSubscriptions => same_twice("the members’ subscriptions differ"),
        }
    }
}

impl World {
    pub fn idle_consumers(&self) -> impl Iterator<Item = &Consumer> {
        self.consumers().iter().map(Rc::as_ref).filter(|consumer| consumer.is_idle())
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

        // The running consumers that share a topic with the idle one, including itself.
        let competitors = || {
            self.consumers().iter().filter(|other| {
                other.is_running() && other.topics.iter().any(|id| idle.topics.contains(id))
            })
        };
        let consumers = competitors().count();
        let readers = competitors().filter(|other| !other.claims.is_empty()).count();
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
        if !self.favours_first_consumers() {
            return self.cluster().source_partition_count();
        }
        let is_reader =
            |who: &&Rc<Consumer>| !who.claims.is_empty() && !who.works_without_membership();
        let present_readers = self.consumers().iter().filter(is_reader).count();
        let topic_sizes = self.cluster().topics.iter().map(|topic| topic.partitions.len());
        topic_sizes.fold(present_readers, usize::max)
    }
}
