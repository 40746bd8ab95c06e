//! The names and states of the picture's elements, and a screen reader description.

use crate::message_subjects;
use crate::names::{CONSUMERS, GROUPS, SECOND_GROUP, TOPICS, colour_of, key_colour};
use crate::system::cluster::Disk;
use crate::system::consumer::Consumer;
use crate::types::*;
use crate::wording::{length, secs};
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::words::{count, number};
use explainer::{NameGroup, Subjects};
use sim::Micros;

const MOST_DESCRIBED_LAGS: usize = 12;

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

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &[TOPICS, CONSUMERS, GROUPS];
    const SHOP_WORDS: &'static [&'static str] = &sketch::Product::NAMES;

    fn name_groups(&self) -> Vec<NameGroup> {
        self.naming().nameable()
    }

    fn followable(&self) -> Vec<Subject> {
        let mut all: Vec<Subject> =
            (0..self.consumers().len().min(12)).map(|id| consumer(id as ConsumerId)).collect();
        all.extend(self.cluster().rows().take(12).map(partition));
        all.extend((0..self.cluster().brokers.len()).map(|id| broker(id as BrokerId)));
        all.extend((1..=self.settings().keys.min(4)).map(key));
        all
    }

    fn name(&self, subject: Subject) -> Option<String> {
        message_subjects::name(self, subject)
            .or_else(|| self.plain_name(subject))
            .map(|name| self.naming().with_names(&name))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        state(self, subject)
            .or_else(|| self.plain_state(subject))
            .map(|state| self.naming().with_names(&state))
    }

    /// Describes the picture for screen readers.
    fn describe(&self, at: Micros) -> String {
        let view = self.system.group_view();
        let mut out = format!(
            "{} and {}. The group is {}, {} {}, with {}. ",
            count(self.cluster().sources(), "partition"),
            count(self.consumers().iter().filter(|it| it.up()).count(), "running consumer"),
            view.state.name(),
            if self.settings().modern() { "epoch" } else { "generation" },
            view.epoch,
            count(view.members.len(), "member")
        );
        for it in self.consumers().iter().take(12) {
            let state = self.plain_state(consumer(it.id)).unwrap_or_default();
            out += &format!("C{} is {state}. ", it.id + 1);
        }
        let unread = self.partitions().filter(|it| {
            self.cluster().is_read(it.partition) && !matches!(it.holder(), Holder::Reads(_))
        });
        let unread = unread.count();
        if unread > 0 {
            out += &format!("Nobody reads {}. ", count(unread, "partition"));
        }
        out += &format!("{} of lag at {}.", count(self.system.lag() as usize, "record"), secs(at));
        if self.system.lag() > 0
            && (2..=MOST_DESCRIBED_LAGS).contains(&self.cluster().read_rows().count())
        {
            let lags = self
                .cluster()
                .read_rows()
                .filter_map(|id| self.part(id))
                .map(|part| number(part.lag()));
            out += &format!(
                " The lag of each partition in turn: {}.",
                lags.into_iter().collect::<Vec<_>>().join(", ")
            );
        }
        if let Some(end) = self.producers_stopped() {
            out += &format!(" The producers stopped at {}.", secs(end));
        }
        let costs = |run: &World| {
            let pauses = run.pauses(0, at);
            let rebalances = count(run.observer.rebalances_since(0), "rebalance");
            let longest = length(pauses.longest);
            let total = length(pauses.total);
            let waits = run
                .longest_pause_waits(0, at)
                .map_or(String::new(), |it| format!(" ({})", it.listed()));
            format!("{rebalances}; the longest pause is {longest}{waits}, of {total} in all.")
        };
        if self.rivals.is_empty() && self.pauses(0, at).total > 0 {
            out += &format!(" So far: {}", costs(self));
        }
        for (variant, run) in self.side_by_side() {
            let unfinished = run
                .rollout
                .progress()
                .map_or(String::new(), |it| format!(", unfinished ({it} replaced)"));
            out += &format!(" {}{unfinished}: {}", variant.name, costs(run));
        }
        if let Some(billing) = self.second_progress() {
            let read = count(billing.read, "record");
            let name = self.naming().group_title(SECOND_GROUP);
            out += &format!(
                " {name}, a second group, has read {read} and skipped {}.",
                number(billing.skipped)
            );
        }
        self.naming().with_names(&out)
    }

    /// The colour in which the picture shows the consumer, partition, record or message that
    /// `subject` refers to.
    fn ink(&self, subject: Subject) -> Option<Token> {
        let id = subject.id.checked_sub(1)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Consumer => Some(colour_of(id as ConsumerId)),
            SubjectKind::Partition => self.part(id as PartId)?.holder().owner().map(colour_of),
            SubjectKind::Record => Some(key_colour(self.observer.fates.get(id as usize)?.key)),
            SubjectKind::Key => Some(key_colour(subject.id)),
            SubjectKind::Message => {
                message_subjects::consumer_of(message_subjects::message_of(self, subject)?)
                    .map(colour_of)
            }
            _ => None,
        }
    }
}

/// A sentence about the reader of a partition, such as “C2 reads this partition”.
fn reader_words(holder: Holder) -> String {
    match holder {
        Holder::Nobody => "nobody reads this partition".into(),
        Holder::Reads(who) => format!("C{} reads this partition", who + 1),
        Holder::Silent(who) => format!("C{} owns this partition, but does not read", who + 1),
    }
}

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
    /// Whether a consumer's `client.id` adds something to its name.
    fn has_telling_client_id(&self, who: &Consumer) -> bool {
        let is_replaced =
            self.setup.names.has(CONSUMERS) || (self.naming().is_plain() && !self.setup.is_pasted);
        !is_replaced
            && !who.name.starts_with('C')
            && self
                .setup
                .pasted_names
                .get(usize::from(who.id))
                .is_none_or(|short| **short != *who.name)
    }

    fn plain_name(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)? as usize;
        match SubjectKind::of(subject)? {
            SubjectKind::Consumer => {
                (index < self.consumers().len()).then(|| match self.consumers().get(index) {
                    Some(it) if self.has_telling_client_id(it) => {
                        format!("C{} ({})", subject.id, it.name)
                    }
                    _ => format!("consumer C{}", subject.id),
                })
            }
            SubjectKind::Broker => {
                (index < self.cluster().brokers.len()).then(|| format!("broker B{}", subject.id))
            }
            SubjectKind::Producer => (index < self.system.producers.all.len())
                .then(|| format!("producer P{}", subject.id)),
            SubjectKind::Partition => (index < self.cluster().partitions.len())
                .then(|| self.naming().part_name(index as PartId)),
            SubjectKind::Coordinator => {
                (subject == COORDINATOR).then(|| "the group coordinator".into())
            }
            SubjectKind::Topic => self
                .cluster()
                .topics
                .get(index)
                .map(|_| format!("topic {}", self.naming().topic_label(index as u16))),
            SubjectKind::Key => {
                (subject.id <= self.settings().keys).then(|| format!("key k{}", subject.id))
            }
            SubjectKind::Record => {
                (subject.id <= 10_000_000).then(|| format!("record #{}", subject.id))
            }
            _ => None,
        }
    }

    fn plain_state(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)? as usize;
        match SubjectKind::of(subject)? {
            SubjectKind::Consumer => {
                let it = self.consumers().get(index)?;
                let owns = match it.claims.len() {
                    _ if it.is_out() => {
                        "still processing records of partitions that it has lost".to_string()
                    }
                    0 => "owns nothing".to_string(),
                    n if n > 4 => format!("owns {n} partitions"),
                    _ => {
                        let names: Vec<String> = it
                            .claims
                            .iter()
                            .map(|claim| self.naming().part_name(claim.part))
                            .collect();
                        format!("owns {}", names.join(", "))
                    }
                };
                let hands = match it.unprocessed.len() {
                    0 => String::new(),
                    n => format!(", {} fetched", count(n, "record")),
                };
                let word = if it.is_out() { "no longer a member" } else { phase_words(it.phase) };
                Some(format!("{word}, {owns}{hands}"))
            }
            SubjectKind::Partition => {
                let it = self.part(index as PartId)?;
                let leader = it
                    .leader
                    .map_or("no leader".into(), |leader| format!("led by B{}", leader + 1));
                let committed = it
                    .offset
                    .committed
                    .map_or("nothing committed".into(), |offset| format!("committed {offset}"));
                Some(format!(
                    "{}, {committed} of {}, {leader}",
                    reader_words(it.holder()),
                    it.high_watermark
                ))
            }
            SubjectKind::Broker => {
                let it = self.cluster().brokers.get(index)?;
                let leads =
                    self.partitions().filter(|part| part.leader == Some(index as BrokerId)).count();
                let hosts = if self.cluster().coordinator == Some(index as BrokerId) {
                    ", coordinates the group"
                } else {
                    ""
                };
                let up = match it.disk {
                    Disk::Lost => "has lost its disk, ",
                    _ if it.up => "",
                    _ => "down, ",
                };
                Some(format!("{up}leads {}{hosts}", count(leads, "partition")))
            }
            SubjectKind::Coordinator => Some(match self.cluster().coordinator {
                Some(id) => {
                    format!(
                        "on B{}; the group is {}",
                        id + 1,
                        self.system.coordinator.group.status().state.name()
                    )
                }
                None => "its broker is down".into(),
            }),
            SubjectKind::Topic => {
                let topic = self.cluster().topics.get(index)?;
                Some(count(topic.parts.len(), "partition"))
            }
            _ => None,
        }
    }
}

pub fn consumer(id: ConsumerId) -> Subject {
    SubjectKind::Consumer.subject(u32::from(id) + 1)
}

pub fn broker(id: BrokerId) -> Subject {
    SubjectKind::Broker.subject(u32::from(id) + 1)
}

/// The `Subject` that identifies a partition in the picture. Numbered from 1, in creation order.
pub fn partition(id: PartId) -> Subject {
    SubjectKind::Partition.subject(u32::from(id) + 1)
}

pub fn producer(id: ProducerId) -> Subject {
    SubjectKind::Producer.subject(u32::from(id) + 1)
}

/// The `Subject` that identifies a topic in the picture. Numbered from 1.
pub fn topic(id: u16) -> Subject {
    SubjectKind::Topic.subject(u32::from(id) + 1)
}

/// The `Subject` that identifies a record in the picture. Numbered from 1.
pub fn record(id: RecordId) -> Subject {
    SubjectKind::Record.subject(id + 1)
}

/// The `Subject` that identifies a record key in the picture. Numbered from 1.
pub fn key(id: KeyId) -> Subject {
    SubjectKind::Key.subject(id)
}

/// The state of a producer, record, key or message.
pub fn state(world: &World, subject: Subject) -> Option<String> {
    let id = subject.id.checked_sub(1)?;
    match SubjectKind::of(subject)? {
        SubjectKind::Producer => {
            let made = world.observer.producers.get(id as usize)?.made;
            Some(format!("made {}", count(u64::from(made), "record")))
        }
        SubjectKind::Record => record_state(world, id),
        SubjectKind::Key => {
            let mut held: Vec<String> = Vec::new();
            let mut records = 0;
            for part in world.cluster().rows() {
                let here = world
                    .cluster()
                    .partition(part)
                    .log
                    .iter()
                    .filter(|entry| entry.key == subject.id)
                    .count();
                if here > 0 {
                    held.push(world.naming().part_name(part));
                    records += here as u64;
                }
            }
            let held =
                if held.is_empty() { String::new() } else { format!(", in {}", held.join(", ")) };
            Some(count(records, "record") + &held)
        }
        SubjectKind::Message => {
            let message = message_subjects::message_of(world, subject)?;
            let epoch = message.epoch.map_or(String::new(), |epoch| {
                format!(
                    ", {} {epoch}",
                    if world.settings().modern() { "epoch" } else { "generation" }
                )
            });
            let error = if message.error.is_empty() { "" } else { ", " };
            let lost = if message.lost.is_some() { ", lost" } else { "" };
            Some(format!("sent at {}{epoch}{error}{}{lost}", secs(message.sent), message.error))
        }
        _ => None,
    }
}

fn record_state(world: &World, id: RecordId) -> Option<String> {
    let fate = world.observer.fates.get(id as usize)?;
    let place = match place_of(world, id) {
        Some((part, offset)) => format!("{} at offset {offset}", world.naming().part_name(part)),
        None => "in no log".into(),
    };
    let mut facts = vec![place];
    if fate.key > 0 {
        facts.push(format!("key k{}", fate.key));
    }
    facts.push(match fate.processed {
        0 => "not processed".into(),
        1 => "processed once".into(),
        n => format!("processed {n} times"),
    });
    if fate.poison {
        facts.push("cannot be processed".into());
    }
    if fate.set_aside {
        facts.push("skipped, or a dead letter".into());
    }
    if !fate.acked {
        facts.push(
            if fate.given_up { "given up by its producer" } else { "not acknowledged" }.into(),
        );
    }
    Some(facts.join(", "))
}

/// Finds a record's partition and offset. Topics are searched in reverse, so a copy in a retry
/// topic is found before the original.
pub fn place_of(world: &World, id: RecordId) -> Option<(PartId, u64)> {
    world.observer.fates.get(id as usize)?;
    world.cluster().rows().collect::<Vec<_>>().into_iter().rev().find_map(|number| {
        let part = world.part(number)?;
        let back = part.log.iter().rev().position(|entry| entry.id == id)?;
        Some((number, part.end() - 1 - back as u64))
    })
}
