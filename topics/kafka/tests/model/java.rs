//! Tests of the hashes, orders and ids that must equal Java's.

use kafka::model::java::*;
use proptest::prelude::*;
use std::cmp::Ordering;

#[test]
fn string_hashes_equal_javas() {
    assert_eq!(string_hash(""), 0);
    assert_eq!(string_hash("hello"), 99_162_322);
    assert_eq!(string_hash("polygenelubricants") as i32, i32::MIN);
    // The emoji 😀 has two UTF-16 units, so its hash code is 31 · 0xd83d + 0xde00.
    assert_eq!(string_hash("😀"), 1_772_899);
}

#[test]
fn strings_are_compared_by_utf16_units() {
    assert_eq!(compare("\u{e000}", "😀"), Ordering::Greater);
    assert_eq!(compare("c10", "c9"), Ordering::Less);
}

#[test]
fn a_crowded_bucket_doubles_a_small_table() {
    // Nine keys that fall into the same bucket of a table with 16 or 32 buckets, but not
    // with 64. The expected order was taken from `java.util.HashMap` in JDK 17.
    let hashes: Vec<u32> = (0..9).rev().map(|i| i * 32).collect();
    assert_eq!(hash_map_order(&hashes[..8]), [0, 1, 2, 3, 4, 5, 6, 7]);
    assert_eq!(hash_map_order(&hashes), [0, 1, 2, 3, 4, 5, 6, 7, 8]);
    let ten: Vec<u32> = (0..10).rev().map(|i| i * 32).collect();
    assert_eq!(hash_map_order(&ten), [1, 3, 5, 7, 9, 0, 2, 4, 6, 8]);
}

#[test]
fn ids_are_read_and_written() {
    let id = Uuid::parse("aB-YTUbNUJzLdwU081PXNA").expect("an id");
    assert_eq!(id, Uuid { high: 0x681f_984d_46cd_509c, low: 0xcb77_0534_f353_d734 });
    assert_eq!(id.text(), "aB-YTUbNUJzLdwU081PXNA");
    assert_eq!(Uuid::parse("aB-YTUbNUJzLdwU081PXN"), None);
    assert_eq!(Uuid::parse("aB+YTUbNUJzLdwU081PXNA"), None);
    assert!(Uuid { high: u64::MAX, low: 0 } < Uuid { high: 0, low: 0 });
}

proptest! {
    #[test]
    fn the_radix_sort_agrees_with_compare(
        texts in proptest::collection::vec("[ab\\x00\u{e000}😀]{0,9}", 0..30),
    ) {
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        let mut expected: Vec<u32> = (0..texts.len() as u32).collect();
        expected.sort_by(|&a, &b| compare(texts[a as usize], texts[b as usize]));
        prop_assert_eq!(sorted(&texts), expected);
    }

    #[test]
    fn parsing_the_text_of_an_id_gives_the_id(high in any::<u64>(), low in any::<u64>()) {
        let id = Uuid { high, low };
        prop_assert_eq!(Uuid::parse(&id.text()), Some(id));
    }

    #[test]
    fn the_iteration_order_has_every_key_once(
        hashes in proptest::collection::vec(any::<u32>(), 0..200),
    ) {
        let mut order = hash_map_order(&hashes);
        order.sort_unstable();
        prop_assert_eq!(order, (0..hashes.len() as u32).collect::<Vec<_>>());
    }
}
