//! An author's names, where the laws do not look.

use draw::scene::Shape;
use explainer::{Player, View};

fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) = (crate::ENTRY.open)(&link::parse(&format!("#/kafka?{query}")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    player
}

/// The texts of the picture on a phone, each between bars.
fn drawn(query: &str) -> String {
    let mut player = open(query);
    let scene = player.scene(&View { parts: player.first_parts(), ..View::sized(358.0, 360.0) });
    let texts = scene
        .shapes()
        .filter_map(|it| if let Shape::Text { text, .. } = it { Some(text) } else { None });
    texts.fold("|".into(), |all: String, text| all + text + "|")
}

#[test]
fn pasted_consumers_keep_their_names_and_a_newcomer_continues_them() {
    let query = "own-group=scans,:range,2,Stable!a,scan-a,,,,0~b,scan-b!parcels,48.2.0,47.0.1,50.\
                 0.1&do=1s:join&t=20";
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
    let words = player
        .action_buttons()
        .into_iter()
        .fold(player.describe(), |all, offer| all + &offer.label);
    assert!(
        words.contains("labels") && !words.contains("orders") && !words.contains("payments"),
        "{words}"
    );
}
