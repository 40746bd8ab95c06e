//! Kafka's four guarantees, and what the verdict on each rests on.

use super::wording::{self, Wording};
use super::{USUAL_REPLICAS, remedies};
use crate::client::Client;
use crate::observer::invariants::Invariant;
use crate::settings::{Acks, Commit, Processing, Setting, Settings};
use explainer::faults::{Guarantee, Premise};
use explainer::pasted::Pasted;
use explainer::words::count;
use sim::MS;

/// `pasted` is `None` if the user has chosen all settings in the form.
pub fn all(settings: &Settings, pasted: Option<&Pasted>) -> Vec<Guarantee> {
    let case = Case { settings, pasted, wording: wording::of(settings.client) };
    let all = [case.no_loss(), case.stored_once(), case.no_skip(), case.processed_once()];
    all.into_iter().map(|guarantee| Guarantee { shown_after: 1_500 * MS, ..guarantee }).collect()
}

pub fn commits_in_words(settings: &Settings) -> &'static str {
    match settings.commit {
        Commit::Auto => "automatic commits",
        Commit::AfterBatch => "commits after each batch",
        Commit::BeforeBatch => "commits before each batch",
        Commit::Transaction => "transactions",
        Commit::Periodic => "periodic commits of processed records",
    }
}

struct Case<'a> {
    settings: &'a Settings,
    pasted: Option<&'a Pasted>,
    wording: &'static Wording,
}

impl Case<'_> {
    fn is_assumed(&self, setting: Setting) -> bool {
        self.pasted.is_some_and(|pasted| !pasted.states(setting))
    }

    /// Why a producer's setting that the paste leaves out cannot be taken from the defaults.
    fn open_default(&self, setting: Setting, name: &str) -> Option<String> {
        let cause = match self.settings.client {
            _ if !self.is_assumed(setting) => return None,
            Client::Unknown => "the client is not known",
            Client::KafkaPython => "kafka-python 2 has acks=1 and no idempotence, unlike version 3",
            _ => return None,
        };
        Some(format!("the paste does not state {name}, and {cause}"))
    }

    fn acks(&self) -> Premise {
        Premise::new(Setting::Acks, self.wording.acks[self.settings.acks as usize])
    }

    fn idempotence(&self) -> Premise {
        Premise::new(
            Setting::Idempotent,
            self.wording.idempotence[usize::from(self.settings.is_idempotent())],
        )
    }

    fn no_loss(&self) -> Guarantee {
        let settings = self.settings;
        let election =
            if settings.unclean_election { "unclean elections" } else { "clean elections" };
        let rests_on_usual_replicas = settings.acks == Acks::All
            && settings.min_in_sync > 1
            && settings.replication_factor == USUAL_REPLICAS
            && self.is_assumed(Setting::ReplicationFactor);
        let not_judged = if rests_on_usual_replicas {
            Some(
                "the paste does not state the replication factor, and a broker’s default is 1"
                    .into(),
            )
        } else {
            self.open_default(Setting::Acks, "acks")
        };
        Guarantee {
            check: Invariant::Acked.key(),
            title: "No acknowledged record is lost",
            parts: vec!["producers", "brokers"],
            remedies: remedies::against_loss(settings),
            premises: vec![
                self.acks(),
                Premise::new(Setting::ReplicationFactor, count(settings.replicas(), "replica")),
                Premise::new(
                    Setting::MinInSync,
                    format!("min.insync.replicas={}", settings.min_in_sync),
                ),
                Premise::new(Setting::UncleanElection, election),
            ],
            not_judged,
            ..Guarantee::default()
        }
    }

    /// Why a search that finds no duplicate in the log would prove nothing.
    fn hidden_duplicates(&self) -> Option<String> {
        let settings = self.settings;
        // The model has duplicates only while a leader waits for its followers.
        let answers_at_once = settings.acks == Acks::Leader
            || (settings.acks == Acks::All && settings.replicas() == 1);
        if settings.client == Client::Streams && settings.commit != Commit::Transaction {
            Some(
                "after a crash, Streams writes its output again, and the model has no output topic"
                    .into(),
            )
        } else if answers_at_once && !settings.is_idempotent() {
            Some(
                "without idempotence, a lost acknowledgement makes a duplicate, and the model \
                 loses none"
                    .into(),
            )
        } else if settings.is_idempotent() {
            self.open_default(Setting::Idempotent, "idempotence")
        } else {
            None
        }
    }

    fn stored_once(&self) -> Guarantee {
        Guarantee {
            check: Invariant::StoredOnce.key(),
            title: "No record is stored twice",
            parts: vec!["producers", "brokers", "whole"],
            remedies: remedies::against_duplicates(self.settings),
            premises: vec![
                self.idempotence(),
                self.acks(),
                Premise::new(Setting::Producers, "your code never sends a record again"),
            ],
            not_judged: self.hidden_duplicates(),
            ..Guarantee::default()
        }
    }

    fn no_skip(&self) -> Guarantee {
        let settings = self.settings;
        let mut premises = vec![
            Premise::new(Setting::Commit, commits_in_words(settings)),
            Premise::new(Setting::Reset, self.wording.reset[settings.reset as usize]),
        ];
        if settings.commits_record_in_hand() {
            premises.push(Premise::new(Setting::CommitInterval, ""));
        } else if !settings.commits_early() {
            premises.push(Premise::new(Setting::Processing, self.order_of_work()));
        }
        let is_unknown = settings.client == Client::Unknown && settings.commit == Commit::Auto;
        let reason =
            "the client is not known, and librdkafka’s automatic commits can skip a record";
        Guarantee {
            check: Invariant::Processed.key(),
            title: "No record is skipped",
            parts: vec!["offsets", "whole"],
            remedies: remedies::against_skips(settings),
            premises,
            not_judged: is_unknown.then(|| reason.into()),
            ..Guarantee::default()
        }
    }

    /// What the application must do, so that no commit is ahead of its work.
    fn order_of_work(&self) -> &'static str {
        let settings = self.settings;
        match (settings.client, settings.commit) {
            _ if settings.processing == Processing::Worker => "only finished work is committed",
            (Client::Spring, _) => "the listener finishes its work and throws nothing",
            (Client::KafkaJs, _) => "the handler awaits its work",
            (Client::Streams, _) => "the work is done in the stream thread",
            (_, Commit::Auto) => "the work is done before the next poll",
            _ => "your code marks or commits only finished work",
        }
    }

    /// The model always fences a frozen consumer. With these clients, that depends on the
    /// application.
    fn fencing(&self) -> Option<&'static str> {
        match self.settings.client {
            Client::KafkaJs => {
                Some("one transactional id for each partition, and no freeze before its first use")
            }
            Client::Sarama => {
                Some("offsets are added with the group’s metadata, at Version 2.5 or later")
            }
            Client::KafkaPython => {
                Some("offsets are sent with a group_metadata() from before the work")
            }
            Client::Unknown => Some("the client fences a frozen consumer"),
            Client::Java
            | Client::Spring
            | Client::Streams
            | Client::Librdkafka
            | Client::FranzGo => None,
        }
    }

    /// Without transactions it breaks, whatever the producer does.
    fn processed_once(&self) -> Guarantee {
        let settings = self.settings;
        let mut premises = vec![Premise::new(Setting::Commit, commits_in_words(settings))];
        let may_hold = matches!(settings.commit, Commit::Transaction | Commit::BeforeBatch);
        if may_hold {
            premises.push(self.idempotence());
        }
        if settings.commit == Commit::Transaction {
            premises.push(Premise::new(Setting::Processing, "the only output is to Kafka"));
            premises.extend(self.fencing().map(|words| Premise::new(Setting::Processing, words)));
        }
        // This stands in for a commit on a timer, which can come after the work, too.
        let is_greedy =
            settings.client == Client::FranzGo && settings.commit == Commit::BeforeBatch;
        let not_judged = match may_hold {
            true if is_greedy => {
                Some("franz-go’s greedy commits run on a timer, and the model’s do not".into())
            }
            true => self.hidden_duplicates(),
            false => None,
        };
        Guarantee {
            check: Invariant::ProcessedOnce.key(),
            title: "No record is processed twice",
            parts: vec!["offsets", "whole"],
            remedies: remedies::against_repeats(settings),
            premises,
            not_judged,
            ..Guarantee::default()
        }
    }
}
