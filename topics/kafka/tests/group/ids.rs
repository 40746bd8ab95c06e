//! Tests of member ids, and the order in which the coordinator iterates over them.

use kafka::group::Id;
use kafka::group::ids::*;

#[test]
fn a_member_id_is_a_prefix_and_a_version_4_uuid() {
    let id = new_member_id(1, 2, "consumer-1");
    let uuid = id.strip_prefix("consumer-1-").expect("the prefix comes first");
    let groups: Vec<&str> = uuid.split('-').collect();
    let lengths: Vec<usize> = groups.iter().map(|group| group.len()).collect();
    assert_eq!(lengths, [8, 4, 4, 4, 12]);
    assert!(groups[2].starts_with('4'), "the version of {id}");
    assert!(groups[3].starts_with(['8', '9', 'a', 'b']), "the variant of {id}");

    // Another serial number or seed gives another id.
    assert_ne!(id, new_member_id(1, 3, "consumer-1"));
    assert_ne!(id, new_member_id(2, 2, "consumer-1"));
}

#[test]
fn a_timeline_map_iterates_by_bucket_and_latest_first() {
    // With four buckets, A, B and C are in buckets 0, 3 and 1 (computed as Kafka does, JDK 17).
    let ids = ["A", "B", "C"].map(Id::from);
    assert_eq!(timeline_map_order(ids.iter(), 4), [0, 2, 1]);
    // With two buckets, A and C share one. The id that was added last is read first.
    assert_eq!(timeline_map_order(ids.iter(), 2), [2, 0, 1]);
}
