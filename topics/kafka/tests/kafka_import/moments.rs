//! Pastes that list one group at two moments.

use super::*;

const C: &str = "orders-3-c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a";
/// What the report says if it leaves out a later listing.
const LATER: &str = "starts from the first listing";

fn before() -> String {
    offsets(&[("orders", 0, "5", "9", A), ("orders", 1, "7", "9", B)])
}

/// The table of `--members`. A row has a member id and its partitions of `orders`.
fn members(rows: &[(&str, &str)]) -> String {
    let row = |(id, partitions): &(&str, &str)| {
        format!("shop {id} /10.0.0.1 {} 1 orders({partitions})\n", &id[..8])
    };
    "\nGROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\n".to_string()
        + &rows.iter().map(row).collect::<String>()
}

/// Asserts that `text` gives the same group as `part` does alone, and that the summary says `said`.
fn assert_shows(text: &str, part: &str, said: &str) {
    let imported = read(text);
    assert!(
        imported.report.contains(said) && imported.bad.is_empty(),
        "{text}\n{}",
        imported.report
    );
    assert_eq!(canonical(&group_of(imported)), canonical(&group(part)), "{text}");
}

#[test]
fn of_a_group_before_and_after_a_rebalance_the_first_listing_counts() {
    let replaced = offsets(&[("orders", 0, "8", "9", A), ("orders", 1, "9", "9", C)]);
    let grown = offsets(&[
        ("orders", 2, "0", "1", C),
        ("orders", 0, "8", "9", A),
        ("orders", 1, "9", "9", A),
    ]);
    let without_readers = offsets(&[("orders", 0, "8", "9", "-"), ("orders", 1, "9", "9", "-")]);

    for after in [
        format!("\n{replaced}"),
        replaced.split_once('\n').expect("a header").1.to_string(),
        format!("\n{grown}{}", members(&[(A, "0,1"), (C, "2")])),
        format!("\nWarning: Consumer group 'shop' is rebalancing.\n\n{without_readers}"),
        format!("\nConsumer group 'shop' has no active members.\n\n{without_readers}"),
    ] {
        assert_shows(&(before() + &after), &before(), LATER);
    }

    let empty = format!("Consumer group 'shop' has no active members.\n\n{without_readers}");
    assert_shows(&format!("{empty}\n{}", before()), &empty, LATER);
}

#[test]
fn listings_of_members_are_not_mixed() {
    let first = members(&[(A, "0"), (B, "1")]);
    let second = members(&[(C, "0,1")]);
    assert_shows(&format!("{first}{second}"), &first, LATER);
    assert_shows(&format!("{first}{}", members(&[(A, "0,1")])), &first, LATER);
    for text in [format!("{}{second}", before()), format!("{second}\n{}", before())] {
        assert_shows(&text, &before(), "The listing of members is left out");
    }
}

#[test]
fn listings_that_agree_add_up() {
    let payments = offsets(&[("payments", 0, "1", "2", C)]);
    let imported = read(&format!("{}\n{}\n{payments}", before(), before().replace(" 5 ", " 6 ")));
    assert!(
        !imported.report.contains("has changed") && imported.report.contains("Two runs"),
        "{}",
        imported.report
    );
    let group = group_of(imported);
    assert_eq!((group.members.len(), group.partition_count()), (3, 3));
}
