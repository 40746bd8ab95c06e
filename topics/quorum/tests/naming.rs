//! Tests custom names for nodes, clients and keys, and the plain style that replaces the shop
//! example. The test suite that all topics share covers only the first lesson.

use draw::scene::Shape;
use explainer::{Parts, View};
use teaching::snapshots::Screen;

#[test]
fn events_keep_the_case_of_names_and_named_keys_have_versions() {
    let run = "#/quorum?do=0:write(1,x);0.1s:crash(3)&t=0.2";
    let names = "names.replicas=db-1&names.clients=api&names.keys=user:42";
    let (player, complaints) = (quorum::ENTRY.open)(&link::parse(&[run, names].join("&")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    let heads: Vec<_> = player.events().iter().map(|event| event.head.as_str()).collect();
    for head in ["api writes v1 for user:42.", "v1 is acknowledged to api.", "db-3 crashes."] {
        assert!(heads.contains(&head), "{head} is not in {heads:?}");
    }
}

#[test]
fn no_lesson_step_mentions_the_shop_in_the_plain_style() {
    for step in teaching::lessons_of(&quorum::ENTRY).iter().flat_map(|lesson| lesson.steps.iter()) {
        let mut link = link::Link { at: Some(step.end()), ..step.link() };
        link.parts.push(("picture.things".into(), "plain".into()));
        let mut player = (quorum::ENTRY.open)(&link).0;
        let view = View { parts: Parts::named(player.parts(), step.parts), ..Screen::DESK.view() };
        let mut texts = vec![player.describe()];
        for scene in [Some(player.scene(&view)), player.diagram(&view)].into_iter().flatten() {
            texts.extend(scene.shapes().filter_map(|shape| {
                if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None }
            }));
        }
        texts.extend(player.events().iter().map(|event| format!("{} {}", event.head, event.text)));
        texts.extend(
            player.readouts().iter().map(|readout| format!("{} {}", readout.text, readout.label)),
        );
        texts.extend(player.action_buttons().into_iter().map(|readout| readout.label));

        for word in player.shop_words().iter().chain(&["Ann", "Ben"]) {
            assert_eq!(texts.iter().find(|text| text.contains(word)), None);
        }
    }
}

#[test]
fn names_fill_one_data_centre_after_the_other() {
    let words =
        crate::picture::open("nodes=4&n=4&dcs=2&names.replicas=fra-1..2,ams-1..2").describe();
    assert!(words.contains("Data centre 2 has ams-1 and ams-2."), "{words}");
}

#[test]
fn the_note_does_not_shorten_names_at_the_widths_of_a_blog_post() {
    let mut player = crate::picture::open(
        "w=1&r=1&delay=worst&names.clients=Warehouse,Storefront&names.keys=stock&names.\
         replicas=Dublin,Frankfurt,Virginia&do=0s:write(1,x);0.1s:write(1,x);0.135s:read(2,x)&t=0.\
         262",
    );
    for width in [534.0, 614.0, 734.0] {
        let scene =
            player.scene(&View { parts: player.first_parts(), ..View::sized(width, 380.0) });
        let note = explainer::overlay::note_of(&scene).unwrap();
        assert!(note.contains("Virginia") && note.contains("Storefront"), "{width}: {note}");
        assert_eq!(draw::legible::first_overlap(&scene), None);
    }
}
