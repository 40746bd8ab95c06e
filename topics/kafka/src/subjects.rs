//! Names and states of the objects in the picture, for tooltips, the event log and screen readers.
//!
//! A `Subject` identifies such an object by its kind and a number from 1, as in `consumer-2`. Texts
//! are built with the model's ids (C1, k1), and `Naming::with_names` then puts in the names that
//! the user sees.

mod description;
mod states;

use crate::message_subjects;
use crate::names::{CONSUMERS, GROUPS, TOPICS, colour_of, key_colour};
use crate::system::consumer::Consumer;
use crate::types::*;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::{NameGroup, Subjects};
use sim::Micros;

pub use states::place_of;

/// How many consumers, and how many partitions, the user is offered to follow at most.
const MAX_FOLLOWABLE: usize = 12;
const MAX_FOLLOWABLE_KEYS: KeyId = 4;
/// A link can name a record that has not been made yet, up to this number.
const MAX_RECORD_NUMBER: u32 = 10_000_000;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Consumer = "consumer",
        Partition = "partition",
        Broker = "broker",
        Producer = "producer",
        Topic = "topic",
        Record = "record",
        Key = "key",
        Message = "message",
        Coordinator = "coordinator",
    }
}

pub const COORDINATOR: Subject = SubjectKind::Coordinator.subject(1);

pub fn consumer(id: ConsumerId) -> Subject {
    SubjectKind::Consumer.subject(id.number())
}

pub fn broker(id: BrokerId) -> Subject {
    SubjectKind::Broker.subject(id.number())
}

/// Partitions are numbered across all topics, in the order of their creation.
pub fn partition(id: PartitionId) -> Subject {
    SubjectKind::Partition.subject(id.index() as u32 + 1)
}

pub fn producer(id: ProducerId) -> Subject {
    SubjectKind::Producer.subject(id.number())
}

pub fn topic(id: TopicId) -> Subject {
    SubjectKind::Topic.subject(u32::from(id) + 1)
}

pub fn record(id: RecordId) -> Subject {
    SubjectKind::Record.subject(id + 1)
}

/// The ids of keys begin at 1 already.
pub fn key(id: KeyId) -> Subject {
    SubjectKind::Key.subject(id)
}

/// A subject's index in the list of its kind; `None` for the invalid number 0.
fn index_of(subject: Subject) -> Option<usize> {
    Some(subject.id.checked_sub(1)? as usize)
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &[TOPICS, CONSUMERS, GROUPS];
    const SHOP_WORDS: &'static [&'static str] = &sketch::Product::NAMES;

    fn name_groups(&self) -> Vec<NameGroup> {
        self.naming().name_groups()
    }

    fn followable(&self) -> Vec<Subject> {
        let consumers = ConsumerId::all(self.consumers().len().min(MAX_FOLLOWABLE));
        let mut subjects: Vec<Subject> = consumers.map(consumer).collect();
        subjects.extend(self.cluster().partitions_by_topic().take(MAX_FOLLOWABLE).map(partition));
        subjects.extend(self.cluster().broker_ids().map(broker));
        subjects.extend((1..=self.settings().keys.min(MAX_FOLLOWABLE_KEYS)).map(key));
        subjects
    }

    fn name(&self, subject: Subject) -> Option<String> {
        Some(self.naming().with_names(&self.name_with_ids(subject)?))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        Some(self.naming().with_names(&states::state(self, subject)?))
    }

    /// Describes the picture for screen readers.
    fn describe(&self, at: Micros) -> String {
        self.naming().with_names(&description::describe(self, at))
    }

    /// The colour in which the picture shows a subject. Partitions and messages have the colour of
    /// their consumer, and records have the colour of their key.
    fn ink(&self, subject: Subject) -> Option<Token> {
        let index = index_of(subject)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Consumer => Some(colour_of(ConsumerId::from_index(index))),
            SubjectKind::Partition => {
                let partition = self.partition(PartitionId::from_index(index))?;
                partition.holder().owner().map(colour_of)
            }
            SubjectKind::Record => Some(key_colour(self.observer.fates.get(index)?.key)),
            SubjectKind::Key => Some(key_colour(subject.id)),
            SubjectKind::Message => {
                let message = message_subjects::message_of(self, subject)?;
                message_subjects::consumer_of(message).map(colour_of)
            }
            _ => None,
        }
    }
}

/// Completes the sentence “The consumer is …”.
pub fn phase_words(phase: Phase) -> &'static str {
    match phase {
        Phase::Down => "down",
        Phase::Finding => "looking for the coordinator",
        Phase::Joining => "joining",
        Phase::Syncing => "waiting for its assignment",
        Phase::Steady => "a member",
        Phase::Revoking => "giving up partitions",
        Phase::Hung => "hanging",
    }
}

impl World {
    /// `None` if the subject does not exist.
    fn name_with_ids(&self, subject: Subject) -> Option<String> {
        let index = index_of(subject)?;
        let number = subject.id;
        let cluster = self.cluster();
        match SubjectKind::of(subject)? {
            SubjectKind::Consumer => {
                let consumer = self.consumers().get(index)?;
                if self.is_client_id_informative(consumer) {
                    Some(format!("C{number} ({})", consumer.name))
                } else {
                    Some(format!("consumer C{number}"))
                }
            }
            SubjectKind::Broker if index < cluster.brokers.len() => {
                Some(format!("broker B{number}"))
            }
            SubjectKind::Producer if index < self.system.producers.all.len() => {
                Some(format!("producer P{number}"))
            }
            SubjectKind::Partition if index < cluster.partitions.len() => {
                Some(self.naming().partition_name(PartitionId::from_index(index)))
            }
            SubjectKind::Coordinator if subject == COORDINATOR => {
                Some("the group coordinator".into())
            }
            SubjectKind::Topic if index < cluster.topics.len() => {
                Some(format!("topic {}", self.naming().topic_label(index as TopicId)))
            }
            SubjectKind::Key if number <= self.settings().keys => Some(format!("key k{number}")),
            SubjectKind::Record if number <= MAX_RECORD_NUMBER => Some(format!("record #{number}")),
            SubjectKind::Message => message_subjects::name(self, subject),
            _ => None,
        }
    }

    /// Whether a consumer's `client.id` says more than its name in the picture does.
    fn is_client_id_informative(&self, consumer: &Consumer) -> bool {
        let has_other_naming =
            self.setup.names.has(CONSUMERS) || (self.naming().is_plain() && !self.setup.is_pasted);
        // The model's own client ids are C1, C2 and so on.
        let is_generated = consumer.name.starts_with('C');
        let pasted_name = self.setup.pasted_names.get(consumer.id.index());
        let equals_name = pasted_name.is_some_and(|name| **name == *consumer.name);
        !has_other_naming && !is_generated && !equals_name
    }
}
