//! What an edit replaces stays in an earlier version, within bounds.

use super::*;

fn bodies(store: &Store) -> Vec<String> {
    store.versions().into_iter().map(|version| version.body).collect()
}

/// A lecture that shares no line with another.
fn text(number: u32) -> String {
    format!("# Week {number}\n\nThis is all that there is to say in week {number}\n")
}

fn begin(store: &mut Store, body: &str) -> Id {
    let id = store.unused_id(Kind::Lecture);
    save(store, id, "", body);
    id
}

fn paste(store: &mut Store, id: Id, body: &str) {
    let base = store.body(id);
    save(store, id, &base, body);
}

#[test]
fn an_edit_keeps_a_version_if_it_removes_more_than_typing_does() {
    let mut store = Memory::default().new_tab();
    let id = begin(&mut store, "größe = 500 k");
    for typed in ["größe = 1 M", "grüße = 1 M", "grüße = 1 M\nand a long line that removes nothing"]
    {
        paste(&mut store, id, typed);
    }
    assert_eq!(bodies(&store), [""; 0]);
    let typed = store.body(id);
    paste(&mut store, id, &text(1));
    paste(&mut store, id, "#");
    assert_eq!(bodies(&store), [text(1), typed.clone()]);

    store.restore_version(&store.versions()[1]);
    assert_eq!((store.body(id), bodies(&store)[0].as_str()), (typed, "#"));
}

#[test]
fn near_copies_give_way_first() {
    let mut store = Memory::default().new_tab();
    let id = begin(&mut store, &text(0));
    for number in 1..=25 {
        paste(
            &mut store,
            id,
            &format!("# Other\n{number} is the only line that differs: {number}"),
        );
    }
    let kept = bodies(&store);
    assert_eq!((kept.len(), kept.last()), (20, Some(&text(0))));
}

#[test]
fn items_with_one_title_get_a_line_of_their_own_or_a_number() {
    let mut store = Memory::default().new_tab();
    for body in ["# Week\n\nsame", "# Other", "# Week\n\nsame", "# Week\n\nsame\nown"] {
        begin(&mut store, body);
    }
    let all = store.all();
    let titles: Vec<_> = all.iter().map(|item| crate::work::distinct_title(item, &all)).collect();
    assert_eq!(titles, ["Week (own)", "Week (2)", "Other", "Week"]);
}

#[test]
fn the_first_edit_after_a_pause_keeps_a_version() {
    let mut store = Memory::default().new_tab();
    let id = store.unused_id(Kind::Lecture);
    store.add(Item::new(id, "# A", tick() - 3_600_000));
    paste(&mut store, id, "# Ab");
    paste(&mut store, id, "# Abc");
    assert_eq!(bodies(&store), ["# A"]);
}

#[test]
fn of_equally_different_versions_the_oldest_go_first() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = begin(&mut store, &text(0));
    for number in 1..=30 {
        paste(&mut store, id, &text(number));
    }
    assert_eq!(bodies(&store), (10..30).rev().map(text).collect::<Vec<_>>());

    let long = |number| text(number) + &"x".repeat(300_000);
    for number in 1..=8 {
        paste(&mut store, id, &long(number));
    }
    assert!(bodies(&store) == [7, 6, 5].map(long));
}

#[test]
fn versions_make_room_for_current_work_and_then_last_as_long_as_the_tab() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = begin(&mut store, &text(1));
    for number in [2, 3] {
        paste(&mut store, id, &text(number));
    }
    browser.fill_up();
    begin(&mut store, &text(4));
    assert!(!store.has_unstored_work());
    assert_eq!(
        (bodies(&browser.new_tab()), bodies(&store)),
        (vec![text(2)], vec![text(2), text(1)])
    );
}

#[test]
fn versions_are_deleted_and_restored_with_their_item() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = begin(&mut store, &text(1));
    paste(&mut store, id, &text(2));
    store.delete(id);
    assert_eq!(browser.keys(), [""; 0]);
    store.undo();
    assert_eq!(bodies(&store), [text(1)]);
}
