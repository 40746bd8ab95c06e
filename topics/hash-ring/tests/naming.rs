//! An author's names, and pasted ones.

use super::runs::{run, texts};
use draw::scene::Shape;
use explainer::snapshots::Screen;
use explainer::{Parts, View};

#[test]
fn pasted_names_stay_distinct_on_a_phone_and_a_newcomer_continues_them() {
    let import = crate::REGISTRATION.imports.iter().find(|import| import.key == "servers").unwrap();
    let paste = b"sessions-fra-01\nsessions-fra-02\nsessions-ams-01\nsessions-ams-02\n";
    let mut player = run("hash-ring");
    player.use_imported_data(parsers::paste::read(import, paste).result.ok().unwrap());
    player.act("add").unwrap();
    assert!(
        player.events().iter().any(
            |event| event.head == "sessions-ams-03 joins." && event.text.contains("an example")
        )
    );
    let scene = player.scene(&Screen::PHONE.view());
    for name in ["fra-01", "fra-02", "ams-01", "ams-02", "ams-03"] {
        assert!(
            scene.shapes().any(|shape| matches!(shape, Shape::Text { text, .. } if text == name)),
            "{name}"
        );
    }
}

#[test]
fn scores_and_tables_are_those_of_the_hashed_names() {
    for placement in ["rendezvous", "maglev"] {
        let link = format!(
            "hash-ring?names=shop&servers=3&keys=12&placement={placement}&do=0s:lookup(mug:9151)"
        );
        let [ours, named] = ["", "&names.servers=a..c"].map(|names| {
            let mut player = run(&[&link, names].concat());
            assert!(
                names.is_empty()
                    || player
                        .events()
                        .iter()
                        .all(|it| !crate::shop::TREES.iter().any(|tree| it.text.contains(tree)))
            );
            let scene = player.scene(&View {
                parts: Parts::named(player.parts(), &["rule"]),
                ..Screen::DESK.view()
            });
            (
                player.digest(),
                scene
                    .shapes()
                    .filter(|it| matches!(it, Shape::Rect { .. }))
                    .cloned()
                    .collect::<Vec<_>>(),
            )
        });
        assert_eq!(ours, named, "{placement}");
    }
}

#[test]
fn a_headline_goes_with_the_note() {
    let scene = run("hash-ring?keys=1000").scene(&Screen::DESK.view());
    assert_eq!(explainer::overlay::note_of(&scene).unwrap(), "1,000 keys on 5 servers");
    let headline = "1,000".to_string();
    assert!(texts("hash-ring?keys=1000").contains(&headline));
    assert!(!texts("hash-ring?keys=1000&picture.note=").contains(&headline));
}
