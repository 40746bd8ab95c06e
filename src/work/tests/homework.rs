//! A student's answers stay theirs on a computer that others use.

use super::*;
use crate::exam::name::Name;
use crate::exam::received::{Received, of_one_student};

fn everything_in(storages: [&Memory; 2]) -> String {
    storages.iter().map(|storage| format!("{:?}", storage.entries.borrow())).collect()
}

#[test]
fn a_removal_cannot_be_undone() {
    let mut store = Memory::default().new_tab();
    let (id, _) = store.add(item_of(&with_answers([Some(1.0), None])));
    store.delete(id);
    assert!(!store.can_undo() && store.undo().is_none() && store.get(id).is_none());
}

#[test]
fn answers_are_in_no_backup_and_in_no_earlier_version() {
    let mut store = Memory::default().new_tab();
    let item = item_of(&with_answers([Some(1.0), None]));
    store.add(item.clone());
    save(&mut store, item.id, &item.body, &with_answers([Some(2.0), None]).write());
    assert!(!store.backup().contains("Student 7") && store.versions().is_empty());
}

#[test]
fn other_pages_cannot_read_answers_and_the_link_unlocks_them() {
    let hand_in = with_answers([Some(70707.0), None]);
    let item = item_of(&hand_in);
    for is_full in [false, true] {
        let (browser, tab) = (Memory::default(), Memory::default());
        let mut store = browser.tab(&tab);
        if is_full {
            browser.fill_up();
        }
        store.add(item.clone());
        store.flush();
        let stored = everything_in([&browser, &tab]);
        for secret in ["70707", "Student", "seed", "quorum"] {
            assert!(!stored.contains(secret), "{stored}");
        }

        let mut reloaded = browser.tab(&tab);
        reloaded.unlock(&link::Link { seed: Some(1), ..hand_in.homework.clone() });
        assert_eq!((reloaded.all().len(), reloaded.locked_count()), (0, usize::from(!is_full)));
        reloaded.unlock(&hand_in.homework);
        assert_eq!((reloaded.body(item.id), reloaded.locked_count()), (item.body.clone(), 0));
    }
}

#[test]
fn a_students_file_is_merged_with_their_locked_answers() {
    let browser = Memory::default();
    for answers in [[Some(1.0), None], [None, Some(5.0)]] {
        let mut store = browser.tab(&Memory::default());
        store.add(item_of(&with_answers(answers)));
        store.flush();
    }
    let both = with_answers([Some(1.0), Some(5.0)]);
    let mut store = browser.tab(&Memory::default());
    store.unlock(&both.homework);
    assert_eq!(store.body(item_of(&both).id), both.write());
}

#[test]
fn answers_stored_in_the_clear_are_sealed_and_the_sample_opens() {
    const SEALED: &str = include_str!("../../../tests/samples/sealed-format-1.txt");
    let hand_in = HandIn::read(HAND_IN).unwrap();
    let item = item_of(&hand_in);
    let key = format!("moving-parts.work.1.{}", item.id);
    let browser = Memory::default();
    browser.set(&key, &item.write().replace("in-file=0", "in-file=1"));
    let first_visit = browser.tab(&Memory::default());
    assert_eq!(first_visit.body(item.id), item.body);
    assert_eq!(browser.get(&key).unwrap(), SEALED.trim_end());

    let mut later = browser.tab(&Memory::default());
    later.unlock(&hand_in.homework);
    assert_eq!(later.all(), [item]);
}

#[test]
fn files_with_one_name_are_a_students_own() {
    let file = |name| {
        let hand_in = HandIn { name: Name::read(name).unwrap(), ..with_answers([None, None]) };
        Received { file: "a.homework.txt".into(), content: Ok(hand_in) }
    };
    assert_eq!(of_one_student(&[file("Ada"), file("ADA")]).map(|own| own.len()), Some(2));
    assert_eq!(of_one_student(&[file("Ada"), file("Ben")]), None);
}
