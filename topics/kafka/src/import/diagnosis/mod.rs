//! Diagnoses a pasted error, log or configuration of a Kafka client or broker, and chooses a run
//! that shows the problem.
//!
//! The parsing is shared with other topics (`parsers::diagnosis`), and `KAFKA` tells it about
//! Kafka. A run is written as the query of a link, such as `copies=3&do=2s:fail(1)`. In it,
//! `{session+5}` stands for a setting's value plus 5.

mod convert;
mod detect;
mod findings;
mod producer;
mod replicas;
mod sides;
mod spellings;

use crate::client::Client;
use crate::settings::{Acks, Setting, Settings};
use explainer::own_data::{Fit, Reading, Text};
use parsers::clients::Clients;
use parsers::configuration::{CodeLine, Configuration, Dialect, Found};
use parsers::diagnosis::{Product, Script};
use parsers::known_errors::Occurrence;
use sides::Sides;

pub const KAFKA: Product<Settings> = Product {
    context: &["kafka", "sarama", "kgo.", "consumer", "producer", "bootstrap.servers"],
    errors: include_str!("../errors.tsv"),
    dialect: Dialect {
        spellings: spellings::ALL,
        repeatable: spellings::REPEATABLE,
        convert: convert::convert,
        find: |lines, _| logged_version(lines),
    },
    clients: Some(Clients {
        detect: |text| Some(Setting::Client.to(detect::client(text.as_str())?)),
        unknown: || Setting::Client.to(Client::Unknown),
    }),
    replication: &[Setting::ReplicationFactor.key()],
    absent_side: |configuration, text| Sides::of(configuration, text).absent(),
    findings: findings::all,
    script,
    adapt,
};

/// A record that outlasts the session. With two consumers, each reads from all brokers.
const SLOW_HANDLER: &str = "consumers=2&span={session+40}&do=2s:slow(1,{session+5})";

/// How likely it is that a text is meant for this import.
pub fn fit(text: &str) -> Fit {
    KAFKA.fit(text).max(Fit::Likely.only_if(detect::creates_client(text)))
}

/// A text that only mentions a client, such as an unknown error, is no configuration of that
/// client's defaults.
pub fn read(text: &Text) -> Option<Reading> {
    let marks_before = text.marks().len();
    let reading = KAFKA.read(text).ok()?;
    let has_understood_anything = text.marks().len() > marks_before;
    if has_understood_anything || detect::creates_client(text.as_str()) {
        Some(reading)
    } else {
        None
    }
}

/// The Java client logs its version at its start.
fn logged_version(lines: &[CodeLine]) -> Vec<Found> {
    let version = |(number, line): &CodeLine| {
        let (_, version) = line.split_once("Kafka version: ")?;
        Some(Found::new(producer::VERSION, version.trim(), *number))
    };
    lines.iter().find_map(version).into_iter().collect()
}

/// Adapts the run that `errors.tsv` has for a known error to the pasted configuration.
fn adapt(found: &Occurrence, _: &Text, configuration: &Configuration<Settings>) -> Option<Script> {
    let table_script = || Script { query: found.error.run.into(), findings: Vec::new() };
    let mut script = slow_handler(found, configuration).unwrap_or_else(table_script);
    if let Some(query) = replicas::fitted(&script.query, configuration) {
        script.query = query;
    }
    Some(script)
}

/// KafkaJS loses its session to a slow handler, where other clients need a frozen process.
fn slow_handler(found: &Occurrence, configuration: &Configuration<Settings>) -> Option<Script> {
    let is_about_session = found.error.run.contains("hang(1,{session");
    if !is_about_session || configuration.settings.client != Client::KafkaJs {
        return None;
    }
    Some(Script {
        query: format!(
            "client=!kafkajs&assignor=roundrobin&commit=after&session=30&{SLOW_HANDLER}"
        ),
        // A configuration has this finding anyway.
        findings: if configuration.taken_count() == 0 {
            vec![findings::silent_handler()]
        } else {
            Vec::new()
        },
    })
}

/// The run for a configuration without a known error.
///
/// A broker fails if the paste is about durability. Otherwise the run shows the client's own
/// weakness, or a slow record if the paste is about polls. Otherwise a consumer restarts, and
/// another crashes.
fn script(configuration: &Configuration<Settings>, text: &Text) -> String {
    let settings = &configuration.settings;
    let states = |any_of: &[Setting]| {
        any_of.iter().any(|setting| configuration.place_of(setting.key()).is_some())
    };
    let replicas = settings.replication_factor;
    let cluster =
        if replicas > settings.brokers { format!("brokers={replicas}") } else { "copies=3".into() };

    let durability = [
        Setting::Acks,
        Setting::MinInSync,
        Setting::ReplicationFactor,
        Setting::UncleanElection,
        Setting::Idempotent,
    ];
    let is_about_group = states(&[
        Setting::SessionTimeout,
        Setting::Assignor,
        Setting::Commit,
        Setting::StaticMembership,
    ]);
    let is_about_polls = states(&[Setting::MaxPollInterval])
        && !states(&[Setting::SessionTimeout, Setting::Assignor]);
    let is_about_durability = match Sides::of(configuration, text) {
        Sides::ProducerOnly => true,
        Sides::ConsumerOnly => false,
        Sides::Both => states(&durability) || settings.acks != Acks::All,
    };

    let outage = "2s:fail(1);20s:repair(1)";
    let turnover = "3s:restart(2);24s:crash(1)";
    let actions = if is_about_durability {
        if is_about_group { format!("{outage};{turnover}") } else { outage.into() }
    } else if settings.client == Client::KafkaJs {
        return format!("{cluster}&{SLOW_HANDLER}");
    } else if is_about_polls && settings.client.has_poll_limit() {
        return format!("{cluster}&span={{poll+40}}&do=2s:slow(1,{{poll+5}})");
    } else if settings.commits_record_in_hand() {
        // The consumer crashes during a slow record, after a background commit has included it.
        let wait = settings.commit_interval.0.div_ceil(1_000) + 1;
        format!("2s:slow(1,{});{}s:crash(1)", 2 * wait, 2 + wait)
    } else {
        turnover.into()
    };
    format!("{cluster}&span={{session+40}}&do={actions}")
}
