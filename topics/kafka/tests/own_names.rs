//! Tests of the names that a link or a pasted group gives to topics and consumers, beyond what the
//! tests that all topics share cover.

use super::same_numbers::texts;
use crate::picture::open;
use explainer::View;

/// The texts of the picture on a phone, each between bars.
fn drawn(query: &str) -> String {
    let mut player = open(query);
    let scene = player.scene(&View { parts: player.first_parts(), ..View::sized(358.0, 360.0) });
    format!("|{}|", texts(&scene).join("|"))
}

#[test]
fn pasted_consumers_keep_their_names_and_a_newcomer_continues_them() {
    // A pasted group with the clients scan-a and scan-b. A third consumer joins it.
    let query = "own-group=scans,:range,2,Stable!a,scan-a,,,,0~b,scan-b\
                 !parcels,48.2.0,47.0.1,50.0.1&do=1s:join&t=20";
    let texts = drawn(query);
    assert!(
        ["|scan-a|", "|scan-b|", "|scan-c|"].iter().all(|name| texts.contains(name)),
        "{texts}"
    );
    assert!(open(query).all_events().iter().any(|event| event.head == "scan-c starts"));
}

#[test]
fn plain_records_show_their_offsets_under_the_name_of_their_topic() {
    let texts = drawn(
        "partitions=2&rate=1&span=8&even=on&t=12&picture.things=plain&names.topics=parcel.scanned",
    );
    assert!(texts.contains("|parcel.scanned|") && texts.contains("|0|1|2|"), "{texts}");
}

#[test]
fn a_renamed_topic_keeps_its_id_in_actions() {
    let player = open("topics=2&names.topics=scans,labels&do=1s:grow(orders,2)&t=2");
    assert!(player.all_events().iter().any(|event| event.head.starts_with("scans gets 2")));

    let mut text = player.describe();
    for button in player.action_buttons() {
        text += &button.label;
    }
    assert!(
        text.contains("labels") && !text.contains("orders") && !text.contains("payments"),
        "{text}"
    );
}
