//! Tells whether a paste is about a producer, a consumer, or both.

use crate::client::Client;
use crate::settings::{Setting, Settings};
use explainer::own_data::Text;
use parsers::configuration::{Configuration, words};
use parsers::diagnosis::AbsentSide;

/// What shows a side: the names of its settings, and one or two words within the names in code,
/// files and logs.
struct Signs {
    settings: &'static str,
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
        let is_own = |name: &str| self.settings.split_whitespace().any(|it| it == name);
        let has_word = |name: &str| {
            let words = words(name);
            let mut phrases = words.windows(1).chain(words.windows(2)).map(<[String]>::concat);
            phrases.any(|phrase| self.words.split(' ').any(|it| it == phrase))
        };
        configuration.statements.iter().any(|it| is_own(it.name))
            || names_in_code(text).any(has_word)
    }
}

/// The names in code, files and logs, such as `sarama.NewSyncProducer`. A plain word of a sentence
/// is none.
pub fn names_in_code(text: &Text) -> impl Iterator<Item = &str> {
    let is_code = |line: &&str| {
        !["#", "//", "import ", "from ", "use "].iter().any(|it| line.starts_with(it))
    };
    text.lines().map(|line| line.text.trim()).filter(is_code).flat_map(|line| {
        // A key of YAML or HOCON may be a plain word.
        let is_key = !line.trim_end_matches([':', '{', ' ']).contains(' ');
        let names =
            line.split_inclusive(|it: char| !it.is_ascii_alphanumeric() && !"._".contains(it));
        names.filter(move |name| {
            is_key || name.starts_with('.') || name.ends_with(['(', '<']) || words(name).len() > 1
        })
    })
}
