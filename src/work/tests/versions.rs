//! What an edit replaces stays in an earlier version, within bounds.

use super::*;

fn bodies(store: &Store) -> Vec<String> {
    store.versions().into_iter().map(|version| version.body).collect()
}

fn paste(store: &mut Store, id: Id, body: &str) {
    let base = store.body(id);
    store.expect_replacement();
    save(store, id, &base, body);
}

#[test]
fn a_paste_and_a_large_deletion_keep_a_version_and_typing_does_not() {
    let mut store = Memory::default().new_tab();
    let id = save_week(&mut store, 1);
    save(&mut store, id, &week(1), &week(2));
    assert_eq!(bodies(&store), [""; 0]);
    paste(&mut store, id, &week(3));
    save(&mut store, id, &week(3), "#");
    assert_eq!(bodies(&store), [week(3), week(2)]);

    store.restore_version(&store.versions()[1]);
    assert_eq!((store.body(id), bodies(&store)[0].as_str()), (week(2), "#"));
}

#[test]
fn the_first_edit_after_a_pause_keeps_a_version() {
    let mut store = Memory::default().new_tab();
    let id = store.unused_id(Kind::Lecture);
    store.add(Item::new(id, &week(1), tick() - 3_600_000));
    save(&mut store, id, &week(1), &week(2));
    save(&mut store, id, &week(2), &week(3));
    assert_eq!(bodies(&store), [week(1)]);
}

#[test]
fn the_oldest_versions_go_first() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = save_week(&mut store, 0);
    for number in 1..=30 {
        paste(&mut store, id, &week(number));
    }
    assert_eq!(bodies(&store), (10..30).rev().map(week).collect::<Vec<_>>());

    let long = |number| week(number) + &"x".repeat(300_000);
    for number in 1..=8 {
        paste(&mut store, id, &long(number));
    }
    assert!(bodies(&store) == [7, 6, 5].map(long));
}

#[test]
fn versions_make_room_for_current_work_and_then_last_as_long_as_the_tab() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = save_week(&mut store, 1);
    for number in [2, 3] {
        paste(&mut store, id, &week(number));
    }
    browser.fill_up();
    save_week(&mut store, 4);
    assert!(!store.has_unstored_work());
    assert_eq!(
        (bodies(&browser.new_tab()), bodies(&store)),
        (vec![week(2)], vec![week(2), week(1)])
    );
}

#[test]
fn versions_are_deleted_and_restored_with_their_item() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = save_week(&mut store, 1);
    paste(&mut store, id, &week(2));
    store.delete(id);
    assert_eq!(browser.keys(), [""; 0]);
    store.undo();
    assert_eq!(bodies(&store), [week(1)]);
}
