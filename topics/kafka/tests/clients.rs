//! The client libraries: their recorded defaults and incidents, their spellings, and the verdicts
//! on their pastes.

use super::runs;
use explainer::faults::Instruction;
use explainer::own_data::Fit;
use explainer::settings::{Choice, Value as _};
use explainer::{Actions, Player, SettingRules, SettingsSchema, Simulation};
use failure_search::{Report, Search};
use kafka::client::Client;
use kafka::import::IMPORTS;
use kafka::settings::{Acks, AssignorChoice, Commit, OffsetReset, Setting};
use kafka::{ENTRY, REGISTRATION, Settings, World, faults};
use testkit::pastes::errors;
use testkit::{Json, Value, files, tier};

fn defaults_of(client: Client) -> Settings {
    let mut settings = Settings { client, ..Settings::new() };
    let defaults = settings.real_defaults();
    for (index, spec) in Settings::SCHEMA.iter().enumerate() {
        settings.set(index, defaults.of(spec).unwrap_or(settings.get(index)));
    }
    settings
}

/// Each client with its word in links.
fn known_clients() -> impl Iterator<Item = (&'static str, Client)> {
    let words = Client::OPTIONS.iter().map(|(word, _)| *word);
    let clients = words.zip((0..).map(Client::from_integer));
    clients.filter(|(_, client)| *client != Client::Unknown)
}

/// How a library commits, and how often if it has a timer.
fn recorded_commits(client: Client, real: &Value) -> (Commit, Option<&str>) {
    let text = |name: &str| real[name].as_str();
    let interval = text("auto.commit.interval.ms");
    match text("enable.auto.commit") {
        Some("false") if text("ack-mode") == Some("BATCH") => (Commit::AfterBatch, None),
        Some("false") => (Commit::Periodic, text("commit.interval.ms")),
        _ => match (interval, client) {
            (Some("null"), _) => (Commit::AfterBatch, None),
            // sarama commits only what the application has marked.
            (_, Client::Sarama) => (Commit::Periodic, interval),
            _ => (Commit::Auto, interval),
        },
    }
}

fn recorded_assignor(real: &Value) -> AssignorChoice {
    let first =
        real.text("partition.assignment.strategy").split(',').next().unwrap().to_lowercase();
    let names = [
        ("range", AssignorChoice::Range),
        ("roundrobin", AssignorChoice::RoundRobin),
        ("cooperative", AssignorChoice::CooperativeSticky),
        ("streams", AssignorChoice::CooperativeSticky),
    ];
    let (_, assignor) = names.into_iter().find(|(name, _)| first.contains(name)).unwrap();
    assignor
}

#[test]
fn the_defaults_are_the_recorded_ones() {
    let recording = runs::truth("clients");
    for (word, client) in known_clients() {
        let real = &recording["defaults"][word];
        let ours = defaults_of(client);
        let number = |name: &str| real.text(name).parse::<u64>().unwrap();
        let version = client.release().rsplit(' ').next().unwrap();
        assert!(real.text("version").starts_with(&format!("{version}.")), "{word}");

        let real_acks = if real.text("acks") == "1" { Acks::Leader } else { Acks::All };
        assert_eq!(ours.acks, real_acks, "{word}");
        assert_eq!(ours.idempotent.to_string(), real.text("enable.idempotence"), "{word}");
        assert_eq!(
            ours.reset == OffsetReset::Earliest,
            real.text("auto.offset.reset") == "earliest",
            "{word}"
        );
        assert_eq!(ours.assignor, recorded_assignor(real), "{word}");

        let interval = ours.commit.has_timer().then(|| ours.commit_interval.0.to_string());
        assert_eq!((ours.commit, interval.as_deref()), recorded_commits(client, real), "{word}");

        let limit =
            if client.has_poll_limit() { "max.poll.interval.ms" } else { "rebalance.timeout.ms" };
        assert_eq!(
            [ours.session_timeout, ours.heartbeat_interval, ours.max_poll_interval]
                .map(|seconds| 1_000 * seconds.0),
            ["session.timeout.ms", "heartbeat.interval.ms", limit].map(number),
            "{word}"
        );
        if client.has_max_poll_records() {
            assert_eq!(ours.max_poll_records as u64, number("max.poll.records"), "{word}");
        }
    }
    runs::agrees(
        "client libraries: Java, Spring Kafka, Kafka Streams, librdkafka, KafkaJS, sarama, \
         franz-go and kafka-python, on their defaults for acks, idempotence, commits, offset \
         reset, assignor and timeouts",
        known_clients().count(),
    );
}

#[test]
fn the_recorded_incidents_happen_in_the_model() {
    let recording = runs::truth("clients");
    for incident in recording.list("incidents") {
        let link = incident.text("link");
        let inputs = super::real_cluster::Inputs::of(link).unwrap();
        let mut world = World::new(&inputs.settings, inputs.seed, &Default::default());
        for (at, action) in &inputs.actions {
            world.advance(*at);
            world.act(*at, action).unwrap();
        }
        world.advance(60 * sim::SECOND);

        let stats = &world.observer.stats;
        let ours = [
            ("evictions", world.observer.stats.evictions.into()),
            ("skipped", stats.skipped),
            ("repeated", stats.again),
            ("lost", stats.lost),
        ];
        for (name, real) in incident["outcome"].entries() {
            let (_, count) = ours.iter().find(|(own, _)| own == name).unwrap();
            assert_eq!(*count > 0, real != 0, "{link}: {count} {name}, against {real}");
        }
    }
    runs::agrees(
        "incidents: librdkafka, KafkaJS and sarama on a running cluster of Apache Kafka 4.3.1, on \
         whether any record is skipped, repeated or lost, and any member is removed",
        recording.list("incidents").len(),
    );
}

/// The run that the page shows for a paste.
fn run_of(paste: &str) -> Box<dyn Player> {
    let (run, complaints) = (ENTRY.open)(&errors::run_of(&REGISTRATION, paste).expect(paste));
    assert_eq!(complaints, [], "{paste}");
    run
}

fn search_of(paste: &str) -> Search {
    Search::new(&run_of(paste).version(), faults::plan, None)
}

/// One word for each guarantee: lost, stored twice, skipped, processed twice.
fn verdicts(report: &Report) -> Vec<&'static str> {
    let word = |finding: &failure_search::Finding| match finding.counterexample {
        Some(_) => "breaks",
        None if finding.basis.is_judged() => "holds",
        None => "unjudged",
    };
    report.findings.iter().map(word).collect()
}

/// A case of `configurations.txt`. It begins with a line `== settings | verdicts`, and the paste
/// follows.
#[derive(Clone)]
struct Configuration {
    /// The settings that the import should take, as the query of a link.
    settings: String,
    verdicts: String,
    paste: String,
}

fn configurations() -> Vec<Configuration> {
    let parse = |text: &str| {
        let (head, paste) = text.split_once('\n').unwrap();
        let (settings, verdicts) = head.split_once(" | ").unwrap();
        Configuration { settings: settings.into(), verdicts: verdicts.into(), paste: paste.into() }
    };
    let file = files::read(&REGISTRATION, "tests/configurations.txt");
    file.split("\n== ").skip(1).map(parse).collect()
}

#[test]
fn each_client_is_detected_and_read_in_its_own_spelling() {
    let mut wrong = Vec::new();
    for Configuration { settings: expected, paste, .. } in configurations() {
        let taken = errors::taken(&REGISTRATION, &paste);
        let is_offered = IMPORTS.iter().any(|import| (import.fit)(&paste) != Fit::No);
        if taken != expected || !is_offered {
            wrong.push(format!("{paste}takes {taken}, not {expected}, or is not offered"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn the_search_gives_each_configuration_its_expected_verdicts() {
    let mut wrong = Vec::new();
    for Configuration { verdicts: expected, paste, .. } in tier::sparse_sample(configurations()) {
        let mut search = search_of(&paste);
        search.find_counterexamples();
        let found = verdicts(&search.report()).join(" ");
        println!("{}: {found}", paste.lines().next().unwrap());
        if found != expected {
            wrong.push(format!("{paste}gets {found}, not {expected}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn two_replicas_get_a_third_before_a_minimum_of_two() {
    let plan = faults::plan(&*run_of("acks=all\nreplication.factor=2")).unwrap();
    let [remedy] = &plan.guarantees[0].remedies[..] else {
        panic!("{:?}", plan.guarantees[0].remedies)
    };
    assert!(remedy.settings.contains(&Setting::ReplicationFactor.to(3)), "{remedy:?}");
    let first = &remedy.recipe.as_ref().unwrap().instructions[0];
    let Instruction::Manual { text, .. } = first else { panic!("{first:?}") };
    assert!(text.starts_with("First give each partition 3 replicas"));
}

/// A remedy's lines, pasted again, must give its settings. Commits are left out, because their
/// lines describe code in comments, which the import does not read.
#[test]
fn the_lines_of_a_remedy_are_in_the_clients_spelling() {
    let is_plain = |key: &str| ["acks", "idempotent", "reset", "unclean"].contains(&key);
    for (word, client) in known_clients() {
        let run = runs::run(&format!(
            "kafka?client={word}&acks=1&idempotent=off&reset=latest&unclean=on&commit=before&t=0"
        ));
        let guarantees = faults::plan(&*run).unwrap().guarantees;
        for remedy in guarantees.iter().flat_map(|guarantee| &guarantee.remedies) {
            let lines = &remedy.recipe.as_ref().expect(&remedy.name).snippets().join("\n");
            let taken = errors::taken(&REGISTRATION, lines);
            for spec in Settings::SCHEMA.iter().filter(|spec| is_plain(spec.key)) {
                // franz-go is idempotent unless an option is given, so no line can say that.
                let is_default = spec.is(Setting::Idempotent) && client == Client::FranzGo;
                if !is_default && let Some(value) = spec.value_in(&remedy.settings) {
                    let expected = format!("{}={}", spec.key, spec.write(value));
                    assert!(
                        taken.split('&').any(|part| part == expected),
                        "{word}: {lines} gives {taken}"
                    );
                }
            }
        }
    }
}

#[test]
fn an_unknown_error_of_a_known_client_is_no_configuration() {
    assert_eq!(errors::run_of(&REGISTRATION, "[sarama] 12:00:01 something new has happened"), None);
}

#[test]
fn kafkajs_loses_its_session_to_a_slow_handler() {
    let log = concat!(
        r#"{"level":"ERROR","logger":"kafkajs","#,
        r#""error":"The coordinator is not aware of this member"}"#
    );
    for paste in [log, "kafka.consumer({ groupId: 'a', sessionTimeout: 20000 })"] {
        assert!(
            errors::produces(&REGISTRATION, paste, "KafkaJS sends no heartbeats meanwhile"),
            "{paste}"
        );
        assert!(errors::produces(&REGISTRATION, paste, "heartbeat expiration"), "{paste}");
    }
}
