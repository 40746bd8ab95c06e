//! No lecture gets lost: across tabs, reloads, older versions and a full storage.

use super::*;
use crate::learning::writing::backup;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// A clone is the same storage, as another tab or the page after a reload sees it.
#[derive(Clone)]
struct Memory {
    entries: Rc<RefCell<BTreeMap<String, String>>>,
    most_bytes: Rc<Cell<usize>>,
}

impl Memory {
    fn new() -> Memory {
        Memory { entries: Rc::default(), most_bytes: Rc::new(Cell::new(usize::MAX)) }
    }

    fn bytes_without(&self, left_out: &str) -> usize {
        let entries = self.entries.borrow();
        entries
            .iter()
            .filter(|(key, _)| *key != left_out)
            .map(|(key, value)| key.len() + value.len())
            .sum()
    }

    fn fill_up(&self) {
        self.most_bytes.set(self.bytes_without(""));
    }
}

impl Storage for Memory {
    fn keys(&self) -> Vec<String> {
        self.entries.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.entries.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        let fits = self.bytes_without(key) + key.len() + value.len() <= self.most_bytes.get();
        if fits {
            self.entries.borrow_mut().insert(key.into(), value.into());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }
}

fn week(number: u64) -> String {
    format!("# Week {number}\n\n- Format: 2\n\n## Week {number}\n\n- Run: none\n")
}

/// The lectures of these many weeks, in an empty browser.
fn course(weeks: u64) -> Library<Memory> {
    let mut library = Library::open(Memory::new(), Memory::new());
    for number in 1..=weeks {
        library.save(library.unused_id(1_000), &week(number), 1_000 + number);
    }
    library
}

fn in_new_tab(library: &Library<Memory>) -> Library<Memory> {
    Library::open(library.lasting.clone(), Memory::new())
}

fn titles(library: &Library<Memory>) -> Vec<String> {
    library
        .all()
        .into_iter()
        .map(|(_, lecture)| Writing::new(lecture.text).title().to_string())
        .collect()
}

fn lectures(library: &Library<Memory>) -> Vec<Lecture> {
    library.all().into_iter().map(|(_, lecture)| lecture).collect()
}

#[test]
fn a_semester_survives_a_new_tab_and_a_move_to_another_browser() {
    let library = course(15);
    let newest_first: Vec<_> = (1..=15).rev().map(|number| format!("Week {number}")).collect();
    assert_eq!(titles(&in_new_tab(&library)), newest_first);

    let file = backup::write(&lectures(&library));
    let mut elsewhere = course(0);
    for _ in 0..2 {
        for lecture in backup::read(&file).unwrap() {
            elsewhere.add(lecture);
        }
        assert_eq!(lectures(&elsewhere), lectures(&library));
    }
}

#[test]
fn all_drafts_of_an_older_version_are_taken_over_once() {
    for is_full in [false, true] {
        let lasting = Memory::new();
        lasting.set(OLD_DRAFT_KEY, &to_stored(&week(6), 1_000));
        for place in 0..5 {
            lasting.set(
                &format!("{OLD_EARLIER_DRAFT_PREFIX}{place}"),
                &to_stored(&week(5 - place), 0),
            );
        }
        if is_full {
            lasting.fill_up();
        }
        for _ in 0..2 {
            let library = Library::open(lasting.clone(), Memory::new());
            let mut found = titles(&library);
            found.sort();
            assert_eq!(found, ["Week 1", "Week 2", "Week 3", "Week 4", "Week 5", "Week 6"]);
            assert_eq!(library.get(library.current().unwrap()).unwrap().text, week(6));
        }
    }
}

#[test]
fn a_deleted_old_draft_stays_deleted() {
    let lasting = Memory::new();
    lasting.set(OLD_DRAFT_KEY, include_str!("../../../../tests/samples/draft-format-1.txt"));
    let mut library = Library::open(lasting, Memory::new());
    library.delete(library.current().unwrap());
    assert_eq!(in_new_tab(&library).all(), []);
}

#[test]
fn undo_takes_back_a_deletion_a_duplication_and_a_renaming() {
    let mut library = course(2);
    let before = library.all();
    let (second, _) = before[0];
    let (first, _) = before[1];
    library.rename(first, "Hashing", 2_000);
    library.duplicate(first, 3_000);
    library.delete(second);
    assert_eq!(titles(&library), ["Hashing (copy)", "Hashing"]);
    while library.can_undo() {
        library.undo();
    }
    assert_eq!(library.all(), before);
}

#[test]
fn undo_keeps_a_copy_that_has_been_edited() {
    let mut library = course(1);
    library.duplicate(library.all()[0].0, 2_000);
    library.save(library.all()[0].0, &week(2), 3_000);
    library.undo();
    assert_eq!(titles(&library), ["Week 2", "Week 1"]);
}

#[test]
fn a_full_storage_loses_nothing_and_a_deletion_makes_room() {
    for is_tab_full in [false, true] {
        let mut library = course(2);
        library.lasting.fill_up();
        if is_tab_full {
            library.tab.fill_up();
        }
        library.save(library.unused_id(1_000), &week(3), 2_000);
        assert_eq!(library.count_not_lasting(), 1);
        assert_eq!(titles(&library), ["Week 3", "Week 2", "Week 1"]);
        assert_eq!(titles(&in_new_tab(&library)), ["Week 2", "Week 1"]);

        library.delete(library.all()[2].0);
        assert_eq!(library.count_not_lasting(), 0);
        assert_eq!(titles(&in_new_tab(&library)), ["Week 3", "Week 2"]);
    }
}

#[test]
fn each_tab_stays_with_its_lecture_and_a_new_one_follows_the_latest() {
    let one = course(2);
    let other = in_new_tab(&one);
    let ids = one.ids();
    one.set_current(ids[0]);
    assert_eq!(other.current(), Some(ids[0]));
    other.set_current(ids[1]);
    assert_eq!([one.current(), in_new_tab(&one).current()], [Some(ids[0]), Some(ids[1])]);
}
