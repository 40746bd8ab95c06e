//! No work gets lost: across tabs, reloads, files, earlier releases and a full storage.

mod homework;
mod migrations;
mod pages;
mod two_tabs;
mod versions;

use super::homework::item_of;
use super::lecture::OpenLecture;
use super::{Id, Item, Kind, Storage, Store, backup, figure};
use crate::exam::hand_in::HandIn;
use crate::learning::writing::Writing;
use practice::Answer;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

const BACKUP: &str = include_str!("../../../tests/samples/work-format-1.txt");
const HAND_IN: &str = include_str!("../../../tests/samples/hand-in-format-1.txt");

/// A clone is the same storage, as another tab or the page after a reload sees it.
#[derive(Clone, Default)]
pub struct Memory {
    entries: Rc<RefCell<BTreeMap<String, String>>>,
    most_bytes: Rc<Cell<Option<usize>>>,
}

impl Memory {
    fn bytes_without(&self, left_out: &str) -> usize {
        let entries = self.entries.borrow();
        let counted = entries.iter().filter(|(key, _)| *key != left_out);
        counted.map(|(key, value)| key.len() + value.len()).sum()
    }

    fn fill_up(&self) {
        self.most_bytes.set(Some(self.bytes_without("")));
    }

    fn make_room(&self) {
        self.most_bytes.set(None);
    }

    pub fn new_tab(&self) -> Store {
        self.tab(&Memory::default())
    }

    /// The store of a tab that has this storage of its own.
    fn tab(&self, own: &Memory) -> Store {
        let mut store = Store::open(Box::new(self.clone()), Box::new(own.clone()), tick);
        store.flush();
        store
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
        let fits = |most| self.bytes_without(key) + key.len() + value.len() <= most;
        let is_stored = self.most_bytes.get().is_none_or(fits);
        if is_stored {
            self.entries.borrow_mut().insert(key.into(), value.into());
        }
        is_stored
    }

    fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }
}

/// A clock that advances whenever it is read.
fn tick() -> u64 {
    thread_local!(static NOW_MS: Cell<u64> = const { Cell::new(1_800_000_000_000) });
    NOW_MS.replace(NOW_MS.get() + 1)
}

fn week(number: u64) -> String {
    format!("# Week {number}\n\n- Format: 2\n\n## Week {number}\n\n- Run: none\n")
}

/// An edit, and the flush that the page makes after it.
fn save(store: &mut Store, id: Id, base: &str, body: &str) {
    store.save(id, base, body);
    store.flush();
}

fn save_week(store: &mut Store, number: u64) -> Id {
    let id = store.unused_id(Kind::Lecture);
    save(store, id, "", &week(number));
    id
}

fn titles(store: &Store) -> Vec<String> {
    store.all().iter().map(Item::title).collect()
}

fn open_file(store: &mut Store, file: &str) -> String {
    let additions = store.add_file(backup::read(file).unwrap().unwrap());
    store.flush();
    additions.message(store)
}

fn with_answers(answers: [Option<f64>; 2]) -> HandIn {
    let mut hand_in = HandIn::read(HAND_IN).unwrap();
    for (reply, answer) in hand_in.replies.iter_mut().zip(answers) {
        reply.answer = answer.map(Answer::Number);
    }
    hand_in
}

#[test]
fn answers_from_two_tabs_are_merged_and_two_answers_to_one_question_are_both_kept() {
    let browser = Memory::default();
    let (mut one, mut other) = (browser.new_tab(), browser.new_tab());
    let blank = item_of(&with_answers([None, None]));
    one.add(blank.clone());
    other.unlock_for(&blank);
    save(&mut one, blank.id, &blank.body, &with_answers([Some(1.0), None]).write());
    save(&mut other, blank.id, &blank.body, &with_answers([None, Some(5.0)]).write());
    let bodies = |store: &Store| store.all().into_iter().map(|item| item.body).collect::<Vec<_>>();
    assert_eq!(bodies(&one), [with_answers([Some(1.0), Some(5.0)]).write()]);

    save(&mut other, blank.id, &blank.body, &with_answers([Some(2.0), None]).write());
    let both = [2.0, 1.0].map(|first| with_answers([Some(first), Some(5.0)]).write());
    assert_eq!(bodies(&one), both);
}

#[test]
fn undo_takes_back_this_tabs_title_and_keeps_the_other_tabs_notes() {
    let browser = Memory::default();
    let (mut one, mut other) = (browser.new_tab(), browser.new_tab());
    let mut here = OpenLecture::load(&one);
    here.edit(&mut one, Writing::add_text_slide).unwrap();
    here.edit(&mut one, |writing| writing.rename_step("Mine".into()));
    one.flush();
    OpenLecture::load(&other).edit(&mut other, |writing| {
        writing.edit_step(Some("notes"), |step| step.metadata.notes = "Theirs".into())
    });
    other.flush();
    here.catch_up(&one);

    let slides = |store: &Store| {
        let writing = OpenLecture::load(store).writing;
        let slides = writing.steps().iter();
        slides.map(|step| format!("{}: {}", step.title, step.metadata.notes)).collect::<Vec<_>>()
    };
    here.edit(&mut one, Writing::undo);
    one.flush();
    assert_eq!(slides(&other), ["A new slide: Theirs"]);
    here.edit(&mut one, Writing::redo);
    one.flush();
    assert_eq!(slides(&other), ["Mine: Theirs"]);
}

#[test]
fn undo_takes_back_a_deletion_a_copy_and_a_renaming() {
    let mut store = Memory::default().new_tab();
    let first = save_week(&mut store, 1);
    let second = save_week(&mut store, 2);
    store.rename(first, "Hashing");
    store.copy(first);
    store.delete(second);
    assert_eq!(titles(&store), ["Hashing (copy)", "Hashing"]);
    while store.undo().is_some() {}
    assert_eq!((store.all().len(), store.body(first), store.body(second)), (2, week(1), week(2)));
}

#[test]
fn undo_keeps_a_copy_that_another_tab_has_edited() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let original = save_week(&mut store, 1);
    store.copy(original);
    let copy = store.all().remove(0);
    store.flush();
    save(&mut browser.new_tab(), copy.id, &copy.body, &week(2));
    assert!(store.undo().unwrap().contains("stays"));
    assert_eq!(titles(&store), ["Week 2", "Week 1"]);
}

#[test]
fn a_full_storage_loses_nothing_and_a_deletion_makes_room() {
    let (browser, tab) = (Memory::default(), Memory::default());
    let mut store = browser.tab(&tab);
    let first = save_week(&mut store, 1);
    browser.fill_up();
    save_week(&mut store, 2);
    assert_eq!(titles(&browser.new_tab()), ["Week 1"]);

    let mut reloaded = browser.tab(&tab);
    assert!(reloaded.has_unstored_work() && reloaded.backup().contains("# Week 2"));
    reloaded.delete(first);
    reloaded.flush();
    assert!(!reloaded.has_unstored_work());
    assert_eq!(titles(&browser.new_tab()), ["Week 2"]);
}

#[test]
fn a_download_does_not_count_as_storing() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    browser.fill_up();
    save_week(&mut store, 1);
    store.note_download(backup::has);
    store.flush();
    assert!(store.has_unstored_work());
}

#[test]
fn a_restore_says_what_did_not_fit() {
    let mut elsewhere = Memory::default().new_tab();
    for number in 1..=5 {
        save_week(&mut elsewhere, number);
    }
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let one_lecture = elsewhere.backup().len() / 5;
    browser.most_bytes.set(Some(3 * one_lecture));
    let message = open_file(&mut store, &elsewhere.backup());
    assert_eq!(browser.new_tab().all().len(), 2);
    let says = "Added 2 lectures. The browser’s storage has no room for 3 lectures,";
    assert!(message.starts_with(says) && store.has_unstored_work(), "{message}");
}

#[test]
fn edits_that_wait_for_the_lock_at_the_same_time_are_merged() {
    let browser = Memory::default();
    let mut tabs = [browser.new_tab(), browser.new_tab()];
    let id = save_week(&mut tabs[0], 1);
    tabs[0].save(id, &week(1), &week(1).replace("## Week 1", "## Mine"));
    tabs[1].save(id, &week(1), &(week(1) + "\nTheirs.\n"));
    for tab in &mut tabs {
        tab.flush();
    }
    let bodies: Vec<_> = tabs[0].all().into_iter().map(|item| item.body).collect();
    assert_eq!(bodies, [week(1).replace("## Week 1", "## Mine") + "\nTheirs.\n"]);
}

#[test]
fn the_selected_slide_stays_selected_when_another_tab_moves_or_changes_it() {
    let lecture = |titles: &str| {
        let slides = titles.split(' ').map(|title| format!("\n## {title}\n\n- Run: none\n"));
        format!("# Week\n\n- Format: 2\n{}", slides.collect::<String>())
    };
    let mut writing = Writing::new(lecture("A B C"));
    writing.selected = 1;
    let id = writing.selection_id();
    for (theirs, index) in
        [("B A C", 0), ("New A C B", 3), ("New A C Renamed", 3), ("C Renamed", 1)]
    {
        writing.take_in(lecture(theirs));
        assert_eq!((writing.selected, writing.selection_id()), (index, id), "{theirs}");
    }
    writing.take_in(lecture("C"));
    assert_ne!(writing.selection_id(), id);
}

#[test]
fn an_empty_or_headless_backup_is_refused_by_its_name() {
    use crate::learning::files::{is_for_learning, recognise};
    for text in ["", "Moving", &BACKUP[40..]] {
        let name = "moving-parts-work (1).txt";
        assert!(is_for_learning(name, text));
        assert!(recognise(vec![(name.into(), text.into())]).unwrap_err().contains("save it again"));
    }
}

#[test]
fn a_lecture_needs_a_file_again_after_each_change() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let id = save_week(&mut store, 1);
    assert!(store.has_edits_for_a_file() && !browser.new_tab().has_edits_for_a_file());
    store.note_download(backup::has);
    assert!(!store.has_edits_for_a_file());
    store.save(id, &week(1), &week(2));
    assert!(store.has_edits_for_a_file());
}

#[test]
fn each_tab_stays_with_its_lecture_and_a_new_one_follows_the_latest() {
    let browser = Memory::default();
    let (mut one, other) = (browser.new_tab(), browser.new_tab());
    let ids = [1, 2].map(|number| save_week(&mut one, number));
    one.set_open_lecture(ids[0]);
    assert_eq!(other.open_lecture(), Some(ids[0]));
    other.set_open_lecture(ids[1]);
    assert_eq!([one.open_lecture(), browser.new_tab().open_lecture()], ids.map(Some));
}

#[test]
fn a_backup_restores_every_kind_with_any_line_ends_and_says_what_it_added() {
    let everything = "1 lecture, 1 sheet, 1 design, 1 interview, 1 figure, 1 homework assignment \
                      and your progress.";
    let mut store = Memory::default().new_tab();
    assert_eq!(open_file(&mut store, BACKUP), format!("Added {everything}"));
    // A new backup has no homework.
    let (before, rest) = BACKUP.split_once("Moving Parts item homework").unwrap();
    let after = &rest[rest.find("Moving Parts item progress").unwrap()..];
    assert_eq!(store.backup(), format!("{before}{after}").replace("in-file=1", "in-file=0"));
    let again = open_file(&mut store, &BACKUP.replace('\n', "\r\n"));
    assert_eq!(again, format!("This browser already had {everything}"));
}

#[test]
fn an_older_backup_replaces_nothing() {
    let mut store = Memory::default().new_tab();
    let id = save_week(&mut store, 1);
    let file = store.backup();
    store.save(id, &week(1), &week(2));
    assert_eq!(open_file(&mut store, &file), "Kept both versions of 1 lecture.");
    assert_eq!(open_file(&mut store, &file), "This browser already had 1 lecture.");
    assert_eq!((store.body(id), titles(&store)), (week(2), vec!["Week 2".into(), "Week 1".into()]));
}

#[test]
fn a_lecture_may_quote_the_lines_of_the_backup() {
    let mut store = Memory::default().new_tab();
    for text in [BACKUP, "\\Moving Parts work, end\n\\\\Moving Parts item ", "# Größe\n\n\n"] {
        store.save(store.unused_id(Kind::Lecture), "", text);
    }
    let bodies = |items: Vec<Item>| items.into_iter().map(|item| item.body).collect::<Vec<_>>();
    assert_eq!(bodies(backup::read(&store.backup()).unwrap().unwrap()), bodies(store.all()));
}

#[test]
fn a_damaged_or_newer_backup_is_refused() {
    for (file, says) in [
        (BACKUP[..BACKUP.len() - 40].to_string(), "cut off"),
        (BACKUP[..20].to_string(), "cut off"),
        (BACKUP.replacen("format 1", "format 2", 1), "newer version"),
        (BACKUP.replacen("saved=", "saved=noon", 1), "line 2 is damaged"),
        (BACKUP.replace("Answer 1: 2", "Answer 1: 3"), "is damaged"),
        (BACKUP.replace("#/design", "https://example.com"), "is damaged"),
    ] {
        let why = backup::read(&file).unwrap().unwrap_err();
        assert!(why.contains(says), "{why}");
    }
}
