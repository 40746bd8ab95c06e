//! Kafka's four guarantees, which “Try to break it” judges for the user's settings.
//!
//! Each names the check that decides it, the remedies that may restore it, and its premises: the
//! settings on which the verdict rests. `not_judged` says why no verdict can be given, if so.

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
    let guarantees = [case.no_loss(), case.stored_once(), case.no_skip(), case.processed_once()];
    guarantees
        .into_iter()
        .map(|guarantee| Guarantee { shown_after: 1_500 * MS, ..guarantee })
        .collect()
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

/// The setup that is judged.
struct Case<'a> {
    settings: &'a Settings,
    pasted: Option<&'a Pasted>,
    wording: &'static Wording,
}

impl Case<'_> {
    /// Whether the user has pasted a configuration that does not state this setting.
    fn is_assumed(&self, setting: Setting) -> bool {
        self.pasted.is_some_and(|pasted| !pasted.states(setting))
    }

    /// Why a producer's setting that the paste leaves out cannot be taken from the defaults.
    fn why_default_is_unknown(&self, setting: Setting, name: &str) -> Option<String> {
        if !self.is_assumed(setting) {
            return None;
        }
        let cause = match self.settings.client {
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
        let wording = self.wording;
        let text = if self.settings.is_idempotent() {
            wording.idempotence_on
        } else {
            wording.idempotence_off
        };
        Premise::new(Setting::Idempotent, text)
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
            self.why_default_is_unknown(Setting::Acks, "acks")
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
            self.why_default_is_unknown(Setting::Idempotent, "idempotence")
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

        let mut not_judged = None;
        if settings.client == Client::Unknown && settings.commit == Commit::Auto {
            let reason =
                "the client is not known, and librdkafka’s automatic commits can skip a record";
            not_judged = Some(reason.into());
        }
        Guarantee {
            check: Invariant::Processed.key(),
            title: "No record is skipped",
            parts: vec!["offsets", "whole"],
            remedies: remedies::against_skips(settings),
            premises,
            not_judged,
            ..Guarantee::default()
        }
    }

    /// What the application must do, so that no commit is ahead of its work.
    fn order_of_work(&self) -> &'static str {
        let settings = self.settings;
        if settings.processing == Processing::Worker {
            return "only finished work is committed";
        }
        match (settings.client, settings.commit) {
            (Client::Spring, _) => "the listener finishes its work and throws nothing",
            (Client::KafkaJs, _) => "the handler awaits its work",
            (Client::Streams, _) => "the work is done in the stream thread",
            (_, Commit::Auto) => "the work is done before the next poll",
            _ => "your code marks or commits only finished work",
        }
    }

    /// The model always fences a frozen consumer, so that it cannot commit when it wakes. With some
    /// clients that depends on the application, and this returns what it has to do.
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

    /// This can hold only with transactions, or with commits before the work.
    fn processed_once(&self) -> Guarantee {
        let settings = self.settings;
        let mut premises = vec![Premise::new(Setting::Commit, commits_in_words(settings))];
        let may_hold = matches!(settings.commit, Commit::Transaction | Commit::BeforeBatch);
        if may_hold {
            premises.push(self.idempotence());
        }
        if settings.commit == Commit::Transaction {
            premises.push(Premise::new(Setting::Processing, "the only output is to Kafka"));
            premises.extend(
                self.fencing().map(|condition| Premise::new(Setting::Processing, condition)),
            );
        }

        // For franz-go, `BeforeBatch` stands in for a commit on a timer, which can come after the
        // work, too.
        let is_greedy =
            settings.client == Client::FranzGo && settings.commit == Commit::BeforeBatch;
        let not_judged = if is_greedy {
            Some("franz-go’s greedy commits run on a timer, and the model’s do not".into())
        } else if may_hold {
            self.hidden_duplicates()
        } else {
            None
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
