//! Tests the names of servers and the note in the picture, when an author sets them in a link or a
//! user pastes them.

use super::runs::{run, texts};
use draw::scene::Shape;
use explainer::{Parts, View};
use teaching::snapshots::Screen;

#[test]
fn pasted_names_stay_distinct_on_a_phone_and_a_newcomer_continues_them() {
    let import =
        hash_ring::REGISTRATION.imports.iter().find(|import| import.key == "servers").unwrap();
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
fn renaming_servers_changes_neither_scores_nor_tables() {
    for placement in ["rendezvous", "maglev"] {
        let link = format!(
            "hash-ring?names=shop&servers=3&keys=12&placement={placement}&do=0s:lookup(mug:9151)"
        );
        // The state of the run, and the rectangles that show its scores or its table.
        let outcome = |player: &mut dyn explainer::Player| {
            let parts = Parts::named(player.parts(), &["rule"]);
            let scene = player.scene(&View { parts, ..Screen::DESK.view() });
            let rectangles = scene.shapes().filter(|shape| matches!(shape, Shape::Rect { .. }));
            (player.digest(), rectangles.cloned().collect::<Vec<_>>())
        };
        let mut original = run(&link);
        let mut renamed = run(&format!("{link}&names.servers=a..c"));

        for event in renamed.events() {
            assert!(!hash_ring::shop::TREES.iter().any(|old_name| event.text.contains(old_name)));
        }
        assert_eq!(outcome(&mut *original), outcome(&mut *renamed), "{placement}");
    }
}

#[test]
fn removing_the_note_also_removes_its_headline() {
    let scene = run("hash-ring?keys=1000").scene(&Screen::DESK.view());
    assert_eq!(explainer::overlay::note_of(&scene).unwrap(), "1,000 keys on 5 servers");
    let headline = "1,000".to_string();
    assert!(texts("hash-ring?keys=1000").contains(&headline));
    assert!(!texts("hash-ring?keys=1000&picture.note=").contains(&headline));
}
