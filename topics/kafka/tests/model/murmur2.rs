//! Tests of the hash that maps a key to its partition.

use kafka::model::murmur2::*;

/// The keys and hash values come from Kafka's own test `UtilsTest#testMurmur2`.
#[test]
fn hashes_equal_those_in_kafkas_own_test() {
    assert_eq!(murmur2(b"21") as i32, -973_932_308);
    assert_eq!(murmur2(b"foobar") as i32, -790_332_482);
    assert_eq!(murmur2(b"abc") as i32, 479_470_107);
    assert_eq!(partition_for_key(b"foobar", 12), 6);
    assert_eq!(partition_for_key(b"foobar", 0), 0);
}
