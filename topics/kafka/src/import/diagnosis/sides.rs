//! Tells whether a paste is about a producer, a consumer, or both.

use crate::client::Client;
use crate::settings::{Setting, Settings};
use explainer::own_data::Text;
use parsers::configuration::{Configuration, words};
use parsers::diagnosis::AbsentSide;

/// What shows that a paste is about producers, or about consumers. Both lists are separated by
/// spaces.
struct Signs {
    /// The canonical names of settings.
    settings: &'static str,
    /// Words, or two words joined, within the names in code, files and logs.
    words: &'static str,
}

const PRODUCER: Signs = Signs {
    settings: "acks enable.idempotence DisableIdempotentWrite \
               max.in.flight.requests.per.connection Net.MaxOpenRequests transactional.id \
               partitioner.class",
    words: "producer produce producing outgoing linger keyserializer valueserializer \
            kafkatemplate kafkawriter newwriter",
};

const CONSUMER: Signs = Signs {
    settings: "enable.auto.commit enable.auto.offset.store auto.commit.interval.ms \
               DisableAutoCommit GreedyAutoCommit AutoCommitMarks listener.ack-mode \
               auto.offset.reset ConsumeStartOffset partition.assignment.strategy group.protocol \
               group.instance.id session.timeout.ms heartbeat.interval.ms max.poll.records \
               max.poll.interval.ms rebalanceTimeout",
    words: "consumer consume incoming subscribe deserializer groupid kafkalistener newreader",
};

#[derive(Clone, Copy, PartialEq)]
pub enum Sides {
    ProducerOnly,
    ConsumerOnly,
    /// Also if the paste shows neither, as with a broker's settings: it is then about the cluster's
    /// clients in general.
    Both,
}

impl Sides {
    pub fn of(configuration: &Configuration<Settings>, text: &Text) -> Sides {
        if configuration.settings.client == Client::Streams {
            return Sides::Both;
        }
        let has_producer = PRODUCER.are_in(configuration, text);
        let has_consumer = CONSUMER.are_in(configuration, text);
        match (has_producer, has_consumer) {
            (true, false) => Sides::ProducerOnly,
            (false, true) => Sides::ConsumerOnly,
            _ => Sides::Both,
        }
    }

    /// The side that the paste says nothing about, with the keys of its deciding settings.
    pub fn absent(self) -> Option<AbsentSide> {
        match self {
            Sides::ProducerOnly => {
                Some(AbsentSide { name: "consumer", keys: vec![Setting::Commit.key()] })
            }
            Sides::ConsumerOnly => Some(AbsentSide {
                name: "producer",
                keys: vec![Setting::Acks.key(), Setting::Idempotent.key()],
            }),
            Sides::Both => None,
        }
    }
}

impl Signs {
    fn are_in(&self, configuration: &Configuration<Settings>, text: &Text) -> bool {
        let is_sign = |name: &str| self.settings.split_whitespace().any(|sign| sign == name);
        let has_word = |name: &str| {
            let words = words(name);
            let mut phrases = words.windows(1).chain(words.windows(2)).map(<[String]>::concat);
            phrases.any(|phrase| self.words.split(' ').any(|sign| sign == phrase))
        };
        configuration.statements.iter().any(|statement| is_sign(statement.name))
            || names_in_code(text).any(has_word)
    }
}

/// The names in code, files and logs, such as `sarama.NewSyncProducer`. Plain words of a sentence
/// are left out, and so are comments and imports.
pub fn names_in_code(text: &Text) -> impl Iterator<Item = &str> {
    const COMMENTS_AND_IMPORTS: [&str; 5] = ["#", "//", "import ", "from ", "use "];
    let is_code = |line: &&str| !COMMENTS_AND_IMPORTS.iter().any(|start| line.starts_with(start));
    text.lines().map(|line| line.text.trim()).filter(is_code).flat_map(names_in_line)
}

/// Each name comes with the character that ends it.
fn names_in_line(line: &str) -> impl Iterator<Item = &str> {
    // A key of YAML or HOCON may be a plain word.
    let is_key = !line.trim_end_matches([':', '{', ' ']).contains(' ');
    let ends_name =
        |character: char| !character.is_ascii_alphanumeric() && !"._".contains(character);
    line.split_inclusive(ends_name).filter(move |name| {
        let is_call_or_type = name.starts_with('.') || name.ends_with(['(', '<']);
        is_key || is_call_or_type || words(name).len() > 1
    })
}
