//! The names and colours that the reader sees. The model keeps its ids (C1, k1, orders-0), because
//! assignors sort by them and the partitioner hashes them.

use crate::system::System;
use crate::types::{BrokerId, ConsumerId, KeyId, PartId, Role};
use crate::world::Setup;
use draw::scene::Token;
use explainer::NameGroup;
use explainer::overlay::continued;
use explainer::words::{capitalised, count, listed};
use sketch::Product;

pub const TOPICS: &str = "topics";
pub const CONSUMERS: &str = "consumers";
pub const GROUPS: &str = "groups";
/// The indices within `GROUPS`.
pub const FIRST_GROUP: usize = 0;
pub const SECOND_GROUP: usize = 1;
/// An event names up to this many partitions. If there are more, it gives only their number.
pub const MAX_NAMED: usize = 4;
/// A pasted name stands in events, where these characters are markup.
const MARKUP: [char; 7] = ['[', ']', '{', '}', '*', '`', '\\'];

const NAMES: [&str; 12] =
    ["Ada", "Ben", "Cleo", "Dev", "Eva", "Finn", "Gus", "Hana", "Ivo", "Jo", "Kai", "Lea"];

pub fn colour_of(who: ConsumerId) -> Token {
    const COLOURS: [Token; 7] = [
        Token::Blue,
        Token::Green,
        Token::Pink,
        Token::Gold,
        Token::Sky,
        Token::Orange,
        Token::Soft,
    ];
    COLOURS[usize::from(who) % COLOURS.len()]
}

/// Keys do without the colours of the first three consumers.
pub fn key_colour(key: KeyId) -> Token {
    const COLOURS: [Token; 8] = {
        use Token::*;
        [Orange, Sky, Orange, Sky, Soft, Gold, Gold, Orange]
    };
    COLOURS[key.saturating_sub(1) as usize % COLOURS.len()]
}

pub fn broker_name(id: BrokerId) -> String {
    format!("B{}", u32::from(id) + 1)
}

/// The names in one run.
#[derive(Clone, Copy)]
pub struct Naming<'a> {
    setup: &'a Setup,
    system: &'a System,
}

impl<'a> Naming<'a> {
    pub fn new(setup: &'a Setup, system: &'a System) -> Naming<'a> {
        Naming { setup, system }
    }

    /// Whether the consumers have an author's names, or pasted ones.
    pub fn has_own_consumers(&self) -> bool {
        self.setup.is_pasted || self.setup.names.has(CONSUMERS)
    }

    pub fn is_plain(&self) -> bool {
        self.setup.names.is_plain()
    }

    pub fn consumer_name(&self, who: ConsumerId) -> String {
        self.setup
            .names
            .get(CONSUMERS, who.into())
            .unwrap_or_else(|| self.default_consumer_name(who))
    }

    /// Consumers of a large group go by their numbers. Those that join a pasted group continue its
    /// names.
    fn default_consumer_name(&self, who: ConsumerId) -> String {
        let index = usize::from(who);
        if self.setup.is_pasted {
            let pasted = || {
                self.setup
                    .pasted_names
                    .iter()
                    .map(String::as_str)
                    .take_while(|name| !name.is_empty())
            };
            let following = || continued(&pasted().map(String::from).collect::<Vec<_>>(), index);
            let name = pasted().nth(index).map(String::from).or_else(following);
            return name.map_or_else(
                || format!("consumer-{}", index + 1),
                |name| name.replace(MARKUP, "_"),
            );
        }
        match NAMES.get(index) {
            Some(name) if self.system.settings.consumers <= NAMES.len() => (*name).into(),
            _ => format!("C{}", index + 1),
        }
    }

    pub fn topic_label(&self, topic: u16) -> String {
        let is_source = self
            .system
            .cluster
            .topics
            .get(usize::from(topic))
            .is_some_and(|it| it.role == Role::Source);
        let own = self.setup.names.get(TOPICS, topic.into()).filter(|_| is_source);
        own.unwrap_or_else(|| self.default_topic_label(topic))
    }

    fn default_topic_label(&self, topic: u16) -> String {
        match self.system.cluster.topics.get(usize::from(topic)) {
            Some(it) if it.role == Role::Source && self.is_plain() && !self.setup.is_pasted => {
                format!("topic{}", topic + 1)
            }
            it => it.map_or(String::new(), |it| it.name.to_string()),
        }
    }

    /// The author's name for the only topic. The picture has it as a heading.
    pub fn topic_heading(&self) -> Option<String> {
        self.setup.names.get(TOPICS, 0).filter(|_| self.system.cluster.topics.len() == 1)
    }

    /// The name of the first or the second consumer group, within a sentence.
    pub fn group_name(&self, index: usize) -> String {
        let ours = if self.is_plain() { ["group A", "group B"] } else { ["shipping", "billing"] };
        self.setup.names.get(GROUPS, index).unwrap_or_else(|| ours[index].into())
    }

    /// The same at the start of a sentence, where an author's name keeps its spelling.
    pub fn group_title(&self, index: usize) -> String {
        self.setup.names.get(GROUPS, index).unwrap_or_else(|| capitalised(&self.group_name(index)))
    }

    pub fn nameable(&self) -> Vec<NameGroup> {
        let sources =
            (0..).zip(self.system.cluster.topics.iter()).filter(|(_, it)| it.role == Role::Source);
        let topics: Vec<_> = sources.map(|(topic, _)| self.default_topic_label(topic)).collect();
        let label = if topics.len() == 1 { "Topic" } else { "Topics" };
        let mut all = vec![
            NameGroup { key: TOPICS, label, defaults: topics, colours: Vec::new() },
            NameGroup {
                key: CONSUMERS,
                label: "Consumers",
                defaults: self
                    .system
                    .consumers
                    .iter()
                    .map(|it| self.default_consumer_name(it.id))
                    .collect(),
                colours: self.system.consumers.iter().map(|it| colour_of(it.id)).collect(),
            },
        ];
        if self.system.settings.second_group_start().is_some() {
            let defaults = vec!["Shipping".into(), "Billing".into()];
            all.push(NameGroup { key: GROUPS, label: "Groups", defaults, colours: Vec::new() });
        }
        all
    }

    /// The product that a key stands for, if there is one for each key.
    pub fn product_of(&self, key: KeyId) -> Option<Product> {
        let are_enough =
            !self.setup.is_pasted && self.system.settings.keys as usize <= Product::ALL.len();
        Product::ALL
            .get(key.checked_sub(1)? as usize)
            .copied()
            .filter(|_| are_enough && !self.is_plain())
    }

    /// “partition 0”, or “orders-0” where the topic has to be named.
    pub fn part_name(&self, part: PartId) -> String {
        let Some(part) = self.system.cluster.partitions.get(usize::from(part)) else {
            return String::new();
        };
        if self.system.cluster.topics.len() == 1
            && (!self.setup.is_pasted || self.setup.names.has(TOPICS))
        {
            format!("partition {}", part.number)
        } else {
            format!("{}-{}", self.topic_label(part.tp.topic), part.number)
        }
    }

    /// Lists `parts` by name, or gives only their count if there are more than `MAX_NAMED`.
    pub fn parts_named(&self, parts: &[PartId]) -> String {
        if parts.len() > MAX_NAMED {
            return count(parts.len(), "partition");
        }
        listed(&parts.iter().map(|part| self.part_name(*part)).collect::<Vec<_>>())
    }

    /// Replaces the ids in a text by names. Quoted words are the reader's own, and stay.
    pub fn with_names(&self, text: &str) -> String {
        let ends_word = |sign: char| !sign.is_ascii_alphanumeric() && !matches!(sign, '-' | '“');
        let mut named = String::with_capacity(text.len());
        for piece in text.split_inclusive(ends_word) {
            let word = piece.trim_end_matches(ends_word);
            named += self.name_for(word).as_deref().unwrap_or(word);
            named += piece.strip_prefix(word).unwrap_or_default();
        }
        named
    }

    fn name_for(&self, id: &str) -> Option<String> {
        let kind = id.trim_end_matches(|sign: char| sign.is_ascii_digit());
        let number: u32 = id.strip_prefix(kind)?.parse().ok()?;
        match kind {
            "C" => Some(self.consumer_name(number.checked_sub(1)?.try_into().ok()?)),
            "k" => Some(self.product_of(number)?.name().into()),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::picture::tests::world;

    #[test]
    fn whole_ids_get_names_where_there_are_enough() {
        let text = "C2’s key k1; C13, C0, EC2 and “C1” stay.";
        assert_eq!(
            world(&[], &[], 0.0).naming().with_names(text),
            "Ben’s key mug; C13, C0, EC2 and “C1” stay."
        );
        assert_eq!(
            world(&[("consumers", "13"), ("keys", "9"), ("topics", "2")], &[], 0.0)
                .naming()
                .with_names(text),
            text
        );
    }
}
