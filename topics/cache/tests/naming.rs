//! Tests custom names for clients, caches and keys, and the plain style that replaces the shop
//! example. The test suite that all topics share covers only the first lesson.

use draw::scene::Shape;
use explainer::{Parts, View};
use teaching::snapshots::Screen;

#[test]
fn events_keep_the_case_of_names_and_named_keys_have_versions() {
    let run = "#/cache?rate=0&do=0:write(1,1);0.1s:read(2,1);0.2s:expire(1);0.3s:crash(1)&t=0.4";
    let names = "names.clients=api-1&names.cache=redis&names.database=pg&names.keys=user:42";
    let (player, complaints) = (cache::ENTRY.open)(&link::parse(&[run, names].join("&")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    let heads: Vec<_> = player.events().iter().map(|event| event.head.as_str()).collect();
    for head in
        ["pg commits v2 for user:42", "api-2 reads user:42", "user:42 expires", "redis crashes"]
    {
        assert!(heads.contains(&head), "{head} is not in {heads:?}");
    }
}

#[test]
fn no_lesson_step_mentions_the_shop_in_the_plain_style() {
    for step in teaching::lessons_of(&cache::ENTRY).iter().flat_map(|lesson| lesson.steps.iter()) {
        let mut link = link::Link { at: Some(step.end()), ..step.link() };
        link.parts.push(("picture.things".into(), "plain".into()));
        let mut player = (cache::ENTRY.open)(&link).0;
        let view = View { parts: Parts::named(player.parts(), step.parts), ..Screen::DESK.view() };
        let mut texts = vec![player.describe()];
        for scene in [Some(player.scene(&view)), player.diagram(&view)].into_iter().flatten() {
            texts.extend(scene.shapes().filter_map(|shape| {
                if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None }
            }));
        }
        texts.extend(
            player.events().iter().map(|finding| format!("{} {}", finding.head, finding.text)),
        );
        texts.extend(
            player.readouts().iter().map(|readout| format!("{} {}", readout.text, readout.label)),
        );
        texts.extend(player.action_buttons().into_iter().map(|button| button.label));
        for word in player.shop_words().iter().chain(&["Ann", "Ben"]) {
            assert_eq!(texts.iter().find(|text| text.contains(word)), None);
        }
    }
}
