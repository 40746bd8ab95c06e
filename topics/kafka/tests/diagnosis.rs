//! Tests of pasted errors and configurations: which settings are taken from them, which findings
//! they get, and that the run for an error really shows it.

use kafka::REGISTRATION;
use testkit::pastes::errors;

#[test]
fn every_error_is_produced_by_its_run() {
    let table = include_str!("../src/import/errors.tsv");
    errors::every_error_is_produced_by_its_run(
        &REGISTRATION,
        table,
        "max.poll.interval.ms=25000\nsession.timeout.ms=20000",
    );
}

/// Pasted texts, each with the settings that it states, as the query of a link.
const SPELLINGS: &[(&str, &str)] = &[
    (
        "spring:\n  kafka:\n    consumer:\n      max-poll-records: 50 # few\n      \
             auto-commit-interval: 1S",
        "batch=50&every=1000",
    ),
    (
        "kafka:\n  acks: \"-1\"\n  properties:\n    \
             \"[session.timeout.ms]\": ${TIMEOUT:30000}",
        "acks=all&session=30",
    ),
    ("KAFKA_CFG_MIN_INSYNC_REPLICAS=2\nKAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1", "min-isr=2"),
    ("- name: KAFKA_MAX_POLL_RECORDS\n  value: \"7\"", "batch=7"),
    ("props.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, 10 * 60 * 1000);", "poll=600"),
    ("props.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG,\n  \"20\");\nreturn props;", "batch=20"),
    ("config.Consumer.Group.Session.Timeout = 20 * time.Second", "session=20"),
    (
        "kafka.consumer({ sessionTimeout: 60_000, heartbeatInterval: 5000 })",
        "session=60&heartbeat=5",
    ),
    (
        "KafkaConsumer('a', max_poll_records=5, auto_offset_reset='earliest')",
        "reset=earliest&batch=5",
    ),
    (
        "group.instance.id = null\n\
             partition.assignment.strategy = \
             [class a.RangeAssignor, class a.CooperativeStickyAssignor]",
        "assignor=range&static=off",
    ),
    (
        "partition.assignment.strategy=a.CooperativeStickyAssignor,a.RangeAssignor",
        "assignor=sticky",
    ),
    (
        "group.protocol = consumer\n\
             partition.assignment.strategy = range\n\
             session.timeout.ms = 9000",
        "assignor=uniform",
    ),
    ("acks = 1 linger.ms = 5 max.poll.interval.ms = (2 * 60) * 1000", "acks=1&poll=120"),
    ("TopicBuilder.name(\"a\").partitions(6).replicas(2).build()", "partitions=6&copies=2"),
    ("admin.createTopics(List.of(new NewTopic(\"a\", 6, (short) 2)));", "copies=2"),
    ("replicas: 2\nenv:\n  KAFKA_ACKS: 1", "acks=1"),
    ("-max.poll.records=5\n+max.poll.records=6", "batch=6"),
    ("properties:\n  max:\n    poll:\n      records: 9", "batch=9"),
    (
        r#"{ :"acks" => 1, :'max.poll.interval.ms' => 2.minutes.in_milliseconds }"#,
        "acks=1&poll=120",
    ),
    ("config[:\"auto.offset.reset\"] = :earliest", "reset=earliest"),
    (
        "Kafka.new(hosts).consumer(session_timeout: 60, heartbeat_interval: 10)",
        "session=60&heartbeat=10",
    ),
    (
        "$conf->set('acks', env('ACKS', '1'));\n$conf->set('max.poll.records', (string) 7);",
        "acks=1&batch=7",
    ),
    (
        "{'session.timeout.ms': int(os.getenv('SESSION', '20000'))}\nmax_poll_records: int = 7",
        "batch=7&session=20",
    ),
    ("kafka.consumer({ sessionTimeout: Number(process.env.SESSION ?? 20000) })", "session=20"),
    ("SessionTimeoutMs = (int)TimeSpan.FromSeconds(20).TotalMilliseconds,", "session=20"),
    (r#".set("enable.idempotence", false.to_string())"#, "idempotent=off"),
    (
        r#"Map(ACKS_CONFIG->"1", MAX_POLL_INTERVAL_MS_CONFIG to TimeUnit.MINUTES.toMillis(2))"#,
        "acks=1&poll=120",
    ),
    (
        "BroadwayKafka, offset_reset_policy: :earliest, session_timeout_seconds: 20",
        "reset=earliest&session=20",
    ),
    (r#"[{<<"acks">>, <<"1">>}, {:max_poll_records, 7}]"#, "acks=1&batch=7"),
    (
        r#"{"acks" "1" :max.poll.records 7 :auto-offset-reset :earliest}"#,
        "reset=earliest&acks=1&batch=7",
    ),
    ("<prop key=\"acks\">1</prop>\n<max.poll.records>7</max.poll.records>", "acks=1&batch=7"),
    (
        "<name>acks</name><value>1</value>\n<name>max.poll.records</name>\n<value>7</value>",
        "acks=1&batch=7",
    ),
    (r#"[{"name": "KAFKA_ACKS", "value": "1"}] "{\"max.poll.records\":\"7\"}""#, "acks=1&batch=7"),
    ("| acks | 1 |\n“max.poll.records”: “7”", "acks=1&batch=7"),
    ("spring.kafka.producer.acks=${ACKS:-1}", "acks=all"),
    ("KAFKA_ACKS: ${ACKS:-1}", "acks=1"),
    (
        "min.insync.replicas=2 sensitive=false synonyms={DEFAULT_CONFIG:min.insync.replicas=1}",
        "min-isr=2",
    ),
    (
        "$ kafka-topics.sh --partitions 3 --replication-factor 2\nnum.partitions=6",
        "partitions=6&copies=2",
    ),
    ("replication.factor=2\ndefault.replication.factor=1", "copies=2"),
    ("ProducerConfig values:\n\tacks = 1\n\nacks=all", "acks=1"),
    ("max.poll.records=5\nERROR The limit was max.poll.records=9 for this group", "batch=5"),
    // These state no setting, or none with a known value.
    (r#"{"topic": "acks", "size": 1}"#, ""),
    ("zookeeper.session.timeout.ms=6000\ngroup.min.session.timeout.ms=6000\n#acks=0", ""),
    ("max.poll.records=${BATCH}\nsession.timeout.ms=1000 + 9000\nacks=ACKS_OF_CALLER", ""),
];

/// The settings that the import takes from a text, apart from the client that it detects.
fn taken_besides_client(text: &str) -> String {
    let taken = errors::taken(&REGISTRATION, text);
    let parts: Vec<_> = taken.split('&').filter(|part| !part.starts_with("client=")).collect();
    parts.join("&")
}

#[test]
fn settings_are_taken_however_they_are_written() {
    let mut wrong = Vec::new();
    for &(text, expected) in SPELLINGS {
        let taken = taken_besides_client(text);
        if taken != expected {
            wrong.push((text, expected, taken));
        }
    }
    assert_eq!(wrong, []);

    for (text, _) in SPELLINGS.iter().filter(|(_, expected)| !expected.is_empty()).take(3) {
        assert!(errors::produces(&REGISTRATION, text, ""), "the run of “{text}” does not open");
    }
}

#[test]
fn a_value_that_the_simulator_cannot_take_is_named() {
    for (text, expected) in [
        ("max.poll.records=9000", "9,000 is outside the simulator’s 1 to 5,000"),
        ("heartbeat.interval.ms=1500", "only approximates your heartbeat.interval.ms"),
        ("acks=1\nacks=all", "Line 1 has 1 for acks, but line 2 has all."),
    ] {
        let (report, _) =
            parsers::paste::import_report(&REGISTRATION, "kafka-config", text.as_bytes());
        assert!(report.contains(expected), "{report}");
    }
}

#[test]
fn contradicting_values_are_reported_before_a_known_error() {
    let contradicted = "The running program reports other values";
    errors::assert_first_findings(
        &REGISTRATION,
        &[
            (
                "max.poll.records=5\nmax.poll.records=50\nWARN poll timeout has expired",
                "The paste has two values",
            ),
            ("acks=all\nretries=3\nretries=0", "The paste has two values for retries"),
            ("ProducerConfig values:\n\tacks = 1\n\nspring.kafka.producer.acks=all", contradicted),
            (
                "acks=all\nlinger.ms=50\nProducerConfig values:\n\tacks = -1\n\tlinger.ms = 0",
                contradicted,
            ),
            (
                "session.timeout.ms=9000\n\
                 %7|1.2|CONF|rdkafka#consumer-1| session.timeout.ms = 45000",
                contradicted,
            ),
        ],
    );
}

#[test]
fn two_spellings_of_one_value_are_one_row_and_no_finding() {
    for text in [
        "acks=all\nProducerConfig values:\n\tacks = -1",
        "session.timeout.ms=30s\nKAFKA_SESSION_TIMEOUT_MS=30000",
        "auto-offset-reset: ${OFFSET_RESET:earliest}",
        "max.poll.records=50\nprops.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, size);",
    ] {
        let (report, _) =
            parsers::paste::import_report(&REGISTRATION, "kafka-config", text.as_bytes());
        assert!(!report.contains("two values") && !report.contains("other values"), "{report}");
        // The rows of the report's table are indented.
        assert_eq!(report.lines().filter(|line| line.starts_with("   ")).count(), 1, "{report}");
    }
}

#[test]
fn an_error_that_is_not_explained_comes_first() {
    errors::assert_first_findings(
        &REGISTRATION,
        &[
            (
                "acks=1\n[main] WARN The disk is almost full",
                "Line 2 reports a warning that we cannot explain",
            ),
            (
                "WARN poll timeout has expired\n12:00 ERROR The disk is full",
                "Line 2 reports an error that we cannot",
            ),
            ("acks=1\nFailed to load the certificate", "Line 2 seems to report an error"),
            (
                "acks=2\nConfigException: Invalid value for acks: 2",
                "Line 2 reports an error about your settings",
            ),
            (
                "acks=1\nlinger.sm=5\nWARN 'linger.sm' is not known",
                "Line 3 reports a warning about your settings",
            ),
            (
                "acks=1\nTraceback (most recent call last):\n  File \"a.py\"\nshop.Gone: 7",
                "Line 4 reports an error",
            ),
            // The heading of a known exception does not hide it.
            (
                "We get this error:\n\
                 12:00 ERROR The listener threw\n\
                 CommitFailedException: too late",
                "A commit failed",
            ),
        ],
    );
}

#[test]
fn no_finding_is_about_producers_or_consumers_that_the_paste_lacks() {
    let says = |text, word| {
        errors::findings(&REGISTRATION, text).iter().any(|finding| finding.contains(word))
    };
    for consumer in [
        "group, _ := sarama.NewConsumerGroup(addrs, \"a\", sarama.NewConfig())\n\
         min.insync.replicas=1",
        "My producer works.\nprops.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 5);",
    ] {
        assert!(!says(consumer, "acks") && !says(consumer, "producer"), "{consumer}");
    }
    assert!(says("p, _ := sarama.NewSyncProducer(addrs, sarama.NewConfig())", "acks=1"));
    for producer in
        ["kafka.producer({ idempotent: true })", "Rdkafka::Config.new(:acks => 1).producer"]
    {
        assert!(!says(producer, "heartbeat") && !says(producer, "commit"), "{producer}");
    }
}

#[test]
fn a_missing_commit_is_named_only_if_the_code_has_none() {
    let code = "from confluent_kafka import Consumer\n\
                c = Consumer({'enable.auto.commit': False})\n\
                m = c.poll(1)";
    let lacks_commit = |text: &str| {
        errors::findings(&REGISTRATION, text)
            .iter()
            .any(|finding| finding.contains("never commits"))
    };
    assert!(lacks_commit(code));
    assert!(!lacks_commit(&format!("{code}\nc.commit(m)")));
}

#[test]
fn the_run_of_an_error_keeps_the_pasted_replication_factor() {
    let table = include_str!("../src/import/errors.tsv");
    for replicas in 1..=5 {
        let configuration = format!("replication.factor={replicas}");
        let lost = errors::errors_lost_by_keeping(
            &REGISTRATION,
            table,
            &configuration,
            &["copies", "brokers"],
        );

        // With one replica, these errors cannot happen.
        let need_a_follower =
            ["NotEnoughReplicasException", "Shrinking ISR", "NOT_LEADER_OR_FOLLOWER"];
        assert_eq!(lost, if replicas == 1 { &need_a_follower[..] } else { &[] });
    }
}

#[test]
fn two_versions_of_the_java_client_left_idempotence_off() {
    let warns = |text: &str| {
        errors::findings(&REGISTRATION, text).iter().any(|finding| finding.contains("KAFKA-13598"))
    };
    for (version, is_faulty) in
        [("3.0.0", true), ("3.0.1", false), ("3.1.0", true), ("3.1.1", false), ("3.2.0", false)]
    {
        let gradle = format!("implementation 'org.apache.kafka:kafka-clients:{version}'\nacks=all");
        let maven = format!(
            "<artifactId>kafka-clients</artifactId>\n<version>{version}</version>\nacks=all"
        );
        let log = format!(
            "ProducerConfig values:\n\tenable.idempotence = true\nINFO Kafka version: {version}"
        );
        assert_eq!([warns(&gradle), warns(&maven), warns(&log)], [is_faulty; 3], "{version}");
        assert!(!warns(&format!("{gradle}\nenable.idempotence=true")));
    }
}
