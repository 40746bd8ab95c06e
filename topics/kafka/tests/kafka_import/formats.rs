//! Samples of the output of Kafka’s tools: of old versions, with blank fields, without padding, and
//! with broken lines.

use super::*;
use explainer::OwnData;

#[test]
fn the_example_reads_without_complaint() {
    let imported = read(IMPORTS[0].example);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    for said in [
        "“billing”. 9 partitions and 3 consumers.",
        "1. The group is 67 records behind",
        "own values for subscriptions, brokers, record rates",
        "but no host names",
    ] {
        assert!(imported.report.contains(said), "{}", imported.report);
    }
    assert_eq!(setting_value(&imported, "assignor"), Some("range"));
    assert_eq!(setting_value(&imported, "static"), Some("off"));

    let group = group_of(imported);
    assert_eq!(group.names(), ["billing-a", "billing-b", "billing-c"]);
    assert_eq!((group.coordinator, group.brokers()), (Some(2), vec![1, 2, 3]));
    assert_eq!(group.topics[0].partitions[2].isr, [3, 1]);
    assert!(group.members.iter().all(|member| member.topics == [0, 1]));
}

#[test]
fn a_group_of_kafka_2_0_has_no_name_in_its_tables() {
    let text = "\
[kafka@broker1 ~]$ bin/kafka-consumer-groups.sh --bootstrap-server localhost:9092 \\\r
  --describe --group shop\r
Note: This will not show information about old Zookeeper-based consumers.\r
\r
TOPIC                          PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG        CONSUMER-ID                                       HOST                           CLIENT-ID\r
my-topic                       0          16577           33154           16577      consumer1-81fe8a2a-0b29-4964-a1d4-4741582132bb    /127.0.0.1                     consumer1\r
my-topic                       1          -               33155           -          consumer2-db6f12f2-e1de-4bb7-93ec-6170fefa8830    /127.0.0.1                     consumer2\r
my-other-topic                 1          7901            8652            751        -                                                 -                              -\r
-                              -          -               -               -          consumer8-6078de6a-af63-4c7a-8bad-f03cb3606075    /127.0.0.1                     consumer8\r
[kafka@broker1 ~]$ \r
";
    let imported = read(text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);

    let first = "3 consumers.\n\
                 1. Fault: No member reads partition 1 of “my-other-topic”. The lag there is 751.";
    assert!(imported.report.contains(first), "{}", imported.report);
    assert!(imported.report.contains("17,328 records behind"), "{}", imported.report);
    assert!(imported.report.contains("no committed offset for partition 1"), "{}", imported.report);
    assert!(
        imported.report.contains("other partitions of “my-other-topic” are not in the paste"),
        "{}",
        imported.report
    );

    let group = group_of(imported);
    assert_eq!((&*group.group, group.members.len(), group.topics.len()), ("shop", 3, 2));
    assert_eq!(
        group.topics[1].partitions.iter().map(|partition| partition.number).collect::<Vec<_>>(),
        [1]
    );
    // Nobody reads my-other-topic, so the import assumes that nobody subscribes to it.
    assert!(group.members.iter().all(|member| member.topics == [0]));
    assert_eq!(group.names(), ["consumer1", "consumer2", "consumer8"]);
}

#[test]
fn instance_ids_may_be_blank_and_client_ids_may_have_spaces() {
    let text = "\
GROUP           CONSUMER-ID                                       GROUP-INSTANCE-ID HOST            CLIENT-ID       #PARTITIONS     ASSIGNMENT
shop            node-a-3f2b8a4e-6c1d-4e7a-9b05-d2c4f6a81e37       node-a            /10.0.0.1       my shop app     2               orders(0,1)
shop            my shop app-91c7d05e-2f48-4b3a-8d66-0a5e3b7f19c2                    /10.0.0.2       my shop app     2               orders(2), payments(0)
shop            my shop app-0b7e9d14-35ac-47d2-8e61-f2a90c4d7b18                    /10.0.0.3       my shop app     0               -
";
    let imported = read(text);
    assert!(imported.bad.is_empty(), "{:?}", imported.bad);
    assert_eq!(setting_value(&imported, "static"), Some("on"));

    let group = group_of(imported);
    let members: Vec<_> = group
        .members
        .iter()
        .map(|member| (member.instance.as_deref(), &*member.client, &*member.host))
        .collect();
    let app = "my shop app";
    assert_eq!(
        members,
        [(Some("node-a"), app, "/10.0.0.1"), (None, app, "/10.0.0.2"), (None, app, "/10.0.0.3")]
    );
    assert_eq!(group.names(), ["node-a", "10.0.0.2", "10.0.0.3"]);
    assert!(owner(&group, "orders", 1).is_some_and(|id| id.starts_with("node-a")));
    assert!(owner(&group, "payments", 0).is_some_and(|id| id.ends_with("19c2")));
    assert!(Data { group: Some(group.clone()) }.replaces(spec_of(Setting::StaticMembership)));
    assert!(
        !Data { group: Some(group) }.replaces(spec_of(Setting::ReplicationFactor)),
        "the paste has no leaders"
    );
}

#[test]
fn without_padding_fields_are_found_by_counting_words() {
    let text = format!(
        "GROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS\n\
         shop {A} node-a /10.0.0.1 orders-1 1\n\
         shop\t{B}\t\t/10.0.0.2\torders-2\t0\n\
         GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\n\
         shop kafka-2:9092 (2) Empty 0\n{}",
        offsets(&[("orders", 0, "5", "9", A)])
    );

    let group = group(&text);
    assert_eq!(
        (group.members[0].instance.as_deref(), &*group.members[0].client),
        (Some("node-a"), "orders-1")
    );
    assert_eq!(
        (group.members[1].instance.as_deref(), &*group.members[1].host),
        (None, "/10.0.0.2")
    );
    assert_eq!(
        (group.state, group.coordinator, &group.strategy),
        (Some(GroupState::Empty), Some(2), &None)
    );
    assert_eq!(owner(&group, "orders", 0), Some(A));
}

#[test]
fn bad_lines_are_named_and_the_rest_loads() {
    let text = format!(
        "{}shop orders 3 12 1\nshop orders 4 x 20 - {A} /10.0.0.1 orders-1\n\
         shop orders -4 1 20 19 {A} /10.0.0.1 orders-1\n\
         shop orders 1 7 7 0 {B} /10.0.0.2 orders-2\n\
         Error: Consumer group 'gone' does not exist.\n\
         \tTopic: orders\tPartition: 1\tLeader: 1\tReplicas: 1,2\tIs",
        offsets(&[("orders", 0, "5", "9", A)])
    );

    let imported = read(&text);
    assert_eq!(bad_lines(&imported), [3, 4, 5, 7, 8], "{:?}", imported.bad);
    let why: Vec<&str> = imported.bad.iter().map(|(_, why)| &**why).collect();
    assert!(why[0].contains("9 fields") && why[0].ends_with("there are 5"), "{why:?}");
    assert!(why[3].contains("no group “gone”"), "{why:?}");
    assert!(why[4].contains("Isr"), "{why:?}");

    let group = group_of(imported);
    assert_eq!(group.topics[0].partitions.len(), 2);
    assert_eq!((owner(&group, "orders", 0), owner(&group, "orders", 1)), (Some(A), Some(B)));
}
