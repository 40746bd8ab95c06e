//! The findings about a pasted configuration: risks and notes for the user, each with the place in
//! the paste that it is `on`. Each method of `Paste` is one rule, and returns `None` if it does not
//! apply. Findings are about the pasted values, which the simulator may have clamped.

use super::producer::Producer;
use super::sides::{Sides, names_in_code};
use crate::client::Client;
use crate::settings::{Acks, Setting, Settings};
use explainer::own_data::{Finding, Span, Text};
use explainer::words::{count, duration};
use explainer::{Seconds, SettingRules};
use parsers::configuration::{Configuration, HANDLER, Statement, switch, words};

struct Paste<'a> {
    configuration: &'a Configuration<Settings>,
    /// With the pasted values, even outside their ranges.
    settings: Settings,
    text: &'a Text,
    sides: Sides,
}

pub fn all(configuration: &Configuration<Settings>, text: &Text) -> Vec<Finding> {
    let mut settings = configuration.settings.clone();
    let pasted = |setting| configuration.pasted(setting).map(i64::unsigned_abs);
    settings.session_timeout =
        pasted(Setting::SessionTimeout).map_or(settings.session_timeout, Seconds);
    settings.heartbeat_interval =
        pasted(Setting::HeartbeatInterval).map_or(settings.heartbeat_interval, Seconds);
    let paste = Paste { configuration, settings, text, sides: Sides::of(configuration, text) };

    let mut findings: Vec<Finding> = paste.refused_timeouts().collect();
    if paste.sides != Sides::ConsumerOnly {
        // If the producer does not even start, its other weaknesses do not matter.
        if let Some(refusal) = paste.refusal() {
            findings.push(refusal);
        } else {
            findings.extend(paste.weak_acks());
            findings.extend(paste.faulty_version().or(paste.duplicates()));
        }
    }
    findings.extend(paste.minimum_in_sync());
    if paste.sides != Sides::ProducerOnly {
        findings.extend(paste.missing_commit());
        findings.extend(paste.early_commits());
        findings.extend(paste.time_per_record());
    }
    findings.extend(paste.defaults());
    findings
}

/// Whether a name in code belongs to a call that commits offsets, such as `session.Commit` or
/// `sendOffsets`.
fn commits_offsets(name: &str) -> bool {
    let method = words(name.rsplit('.').next().unwrap_or_default());
    let has = |wanted: &str| method.iter().any(|word| word == wanted);
    let is_setting = words(name)
        .iter()
        .any(|word| ["auto", "autocommit", "interval", "mark"].contains(&word.as_str()));

    (has("commit") && !is_setting)
        || has("txn")
        || has("transaction")
        || (has("send") && has("offsets"))
}

pub fn silent_handler() -> Finding {
    Finding::note("KafkaJS has no heartbeat thread, so a slow handler can cost it its session.")
        .because(
            "A consumer that reads from all brokers sends no heartbeat while a handler runs, \
             unless the handler calls heartbeat(). After sessionTimeout it is removed, and the \
             batch is processed again.",
        )
}

impl Paste<'_> {
    /// Where the paste states a setting, if it does.
    fn place(&self, setting: Setting) -> Option<Span> {
        self.configuration.place_of(setting.key())
    }

    fn refused_timeouts(&self) -> impl Iterator<Item = Finding> {
        self.settings.timeout_caveats().into_iter().map(|(setting, caveat)| {
            let place = self
                .place(setting)
                .or(self.place(Setting::SessionTimeout))
                .or(self.place(Setting::HeartbeatInterval));
            Finding::risk("Kafka may refuse these timeouts.").because(caveat).on(place)
        })
    }

    fn refusal(&self) -> Option<Finding> {
        let all = &self.configuration.statements;
        let needed = Producer { all, defaults: &self.settings }.conflict()?;
        let names =
            ["acks", "enable.idempotence", "retries", "transactional.id", "processing.guarantee"];
        let finding = Finding::risk("A producer with these settings refuses to work.");
        let finding = finding.because(format!("It is set to be idempotent, which needs {needed}."));
        let involved = all.iter().filter(|statement| names.contains(&statement.name));
        Some(finding.on(involved.map(|statement| statement.at)))
    }

    fn weak_acks(&self) -> Option<Finding> {
        if self.settings.acks == Acks::All {
            return None;
        }
        let acks = self.settings.acks.property();
        let places: Vec<_> = [Setting::Acks, Setting::MinInSync]
            .into_iter()
            .filter_map(|setting| self.place(setting))
            .collect();
        let head = format!("With {acks}, a leader’s crash can lose records that count as sent.");

        let mut reasons = Vec::new();
        if self.place(Setting::Acks).is_none() {
            reasons.push(format!("That is the default of {}.", self.settings.client.release()));
        }
        if self.settings.min_in_sync > 1 {
            reasons.push("min.insync.replicas protects only writes with acks=all.".into());
        }
        let finding = if places.is_empty() { Finding::note(head) } else { Finding::risk(head) };
        Some(finding.because(reasons.join(" ")).lesson("kafka/acks.7").on(places))
    }

    fn faulty_version(&self) -> Option<Finding> {
        let producer = Producer { all: &self.configuration.statements, defaults: &self.settings };
        let version = producer.version_without_idempotence()?;
        let head =
            format!("In kafka-clients {}, idempotence is off unless you set it.", version.value);
        let reason = "A bug (KAFKA-13598) keeps the default from applying, so a retry can store a \
                      record twice. It is fixed in 3.0.1, 3.1.1 and 3.2.0.";
        Some(Finding::risk(head).because(reason).on([version.at]))
    }

    fn duplicates(&self) -> Option<Finding> {
        let mut statements = self.configuration.statements.iter();
        let never_retries = self.settings.acks == Acks::None
            || statements
                .any(|statement| statement.name == "retries" && statement.count() == Some(0));
        if self.settings.is_idempotent() || never_retries {
            return None;
        }
        let finding =
            Finding::note("Idempotence is off, so a producer’s retry can store a record twice.");
        Some(finding.on(self.place(Setting::Idempotent)))
    }

    fn minimum_in_sync(&self) -> Option<Finding> {
        let minimum =
            self.configuration.pasted(Setting::MinInSync).filter(|minimum| *minimum > 1)?;
        let finding = match self.configuration.pasted(Setting::ReplicationFactor) {
            None => {
                Finding::note("The replication factor is not stated, and a broker’s default is 1.")
                    .because("With one replica, min.insync.replicas protects nothing.")
            }
            Some(1) => Finding::risk("With one replica, min.insync.replicas protects nothing.")
                .because("Up to Kafka 3.6, it makes every write with acks=all fail."),
            Some(replicas) if replicas <= minimum => {
                let needs = format!("They need all {}.", count(replicas.unsigned_abs(), "replica"));
                Finding::risk("Every restart of a broker stops writes with acks=all.")
                    .because(needs)
            }
            Some(_) => return None,
        };
        Some(finding.lesson("kafka/acks.10").on(self.place(Setting::MinInSync)))
    }

    /// Automatic commits are off, and the code has no commit either. Spring and Streams commit by
    /// themselves, and so may a framework that is not known here.
    fn missing_commit(&self) -> Option<Finding> {
        let client = self.settings.client;
        let all = &self.configuration.statements;
        let switched_off = Statement::last(all, "enable.auto.commit")
            .filter(|statement| switch(&statement.value) == Some(false));
        let setting = switched_off.or(Statement::last(all, "DisableAutoCommit"))?;
        let is_left_to_code = !matches!(client, Client::Spring | Client::Streams | Client::Unknown);
        let has_handler = Statement::last(all, HANDLER).is_some();
        if !is_left_to_code || !has_handler || names_in_code(self.text).any(commits_offsets) {
            return None;
        }

        let cause = match client {
            Client::Sarama => {
                "MarkMessage commits nothing unless your code also calls Commit on the session."
            }
            _ => "Processing a record, or storing its offset, commits nothing.",
        };
        let effect = "Without commits, a restart repeats or skips records: it begins at an old \
                      commit or at the reset offset.";
        let finding =
            Finding::risk("Automatic commits are off, and the pasted code never commits.")
                .because(format!("{cause} {effect}"))
                .check(
                    "`kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group \
                     GROUP` shows whether CURRENT-OFFSET moves.",
                );
        Some(finding.on([setting.at]))
    }

    fn early_commits(&self) -> Option<Finding> {
        if !self.settings.commits_record_in_hand() {
            return None;
        }
        let finding = Finding::note("librdkafka can commit a record that is not yet processed.")
            .because(
                "It stores the offset when it hands the record over, and commits in the \
                 background. A crash then skips the record, unless enable.auto.offset.store is \
                 false.",
            );
        Some(finding.on(self.place(Setting::Commit)))
    }

    fn time_per_record(&self) -> Option<Finding> {
        let settings = &self.settings;
        if settings.client == Client::KafkaJs {
            return Some(silent_handler().on(self.place(Setting::SessionTimeout)));
        }
        if !settings.client.has_max_poll_records() {
            return None;
        }
        let at = self.place(Setting::MaxPollRecords).or(self.place(Setting::MaxPollInterval))?;

        let pasted = |setting| self.configuration.pasted(setting).map(i64::unsigned_abs);
        let interval = pasted(Setting::MaxPollInterval).unwrap_or(settings.max_poll_interval.0);
        let records = pasted(Setting::MaxPollRecords).unwrap_or(settings.max_poll_records as u64);
        let each = duration(interval.checked_mul(sim::SECOND)?.checked_div(records)?);
        let finding =
            Finding::note(format!("In a full batch, a record may take {each} on average."));
        let reason = "That is max.poll.interval.ms divided by max.poll.records. A slower consumer \
                      loses its partitions.";
        Some(finding.because(reason).lesson("kafka/stop.7").on([at]))
    }

    /// Says whose defaults are assumed for the settings that the paste leaves out.
    fn defaults(&self) -> Option<Finding> {
        let of_older_producers = match self.settings.client {
            Client::Unknown => return None,
            Client::Java | Client::Spring | Client::Streams => {
                " Before Kafka 3.0, producers had acks=1 and no idempotence. In 3.0.0 and 3.1.0, \
                 idempotence stayed off."
            }
            Client::KafkaPython => " Version 2 has acks=1 and no idempotence.",
            _ => "",
        };
        let older = if self.sides == Sides::ConsumerOnly { "" } else { of_older_producers };
        Some(Finding::limit(format!(
            "The defaults are those of {}.{older}",
            self.settings.real_defaults().system
        )))
    }
}
