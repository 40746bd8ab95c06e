//! Each format of an earlier release arrives whole.

use super::*;
use crate::learning::progress::Progress;
use crate::state::tests::open;

const DRAFT: &str = include_str!("../../../tests/samples/draft-format-1.txt");
const LECTURES: &str = include_str!("../../../tests/samples/lectures-format-1.txt");
const TEXTS: &str = include_str!("../../../tests/samples/texts-format-1.txt");
const PROGRESS_1: &str = include_str!("../../../tests/samples/progress-format-1.txt");
const PROGRESS_2: &str = include_str!("../../../tests/samples/progress-format-2.txt");
const FIGURE: &str = include_str!("../../../tests/samples/figure-draft-1.4.0.txt");

/// Each key is given without `moving-parts.`.
fn storage_with(entries: &[(&str, &str)]) -> Memory {
    let storage = Memory::default();
    for (key, value) in entries {
        storage.set(&format!("moving-parts.{key}"), value);
    }
    storage
}

fn old_keys(storage: &Memory) -> Vec<String> {
    let mut keys = storage.keys();
    keys.retain(|key| !key.starts_with("moving-parts.work.") && !key.contains(".open.1."));
    keys
}

fn stored_week(number: u64) -> String {
    format!("Moving Parts draft, format 1, saved at {number}\n{}", week(number))
}

#[test]
fn lectures_and_drafts_arrive_with_their_dates_and_the_open_one_stays_open() {
    let browser = storage_with(&[
        ("draft.1", DRAFT),
        ("earlier-draft.1.0", &stored_week(1)),
        ("lecture.1.77", &stored_week(2)),
        ("lecture.1.78", &stored_week(3)),
        ("open-lecture.1", "77"),
    ]);
    let tab = storage_with(&[("lecture.1.79", &stored_week(4))]);
    browser.tab(&tab);
    assert_eq!([old_keys(&browser), old_keys(&tab)], [[""; 0]; 2]);

    let store = browser.new_tab();
    assert_eq!(titles(&store), ["Growing a cache", "Week 4", "Week 3", "Week 2", "Week 1"]);
    let newest = store.all().remove(0);
    let restated = format!("Moving Parts draft, format 1, saved at {}\n", newest.saved_at);
    assert_eq!(restated + &newest.body, DRAFT);
    assert_eq!(OpenLecture::load(&store).writing.text(), week(2));
}

#[test]
fn each_text_becomes_a_sheet_that_opens_with_that_text() {
    for topic in ["capacity", "latency", "isolation"] {
        let browser = storage_with(&[(&format!("texts.1.{topic}"), TEXTS)]);
        let mut opened = Vec::new();
        for sheet in browser.new_tab().all_of(Kind::Sheet) {
            let page = open(sheet.fragment().unwrap());
            assert_eq!((page.topic.meta().slug, page.messages.all()), (topic, &[][..]));
            opened.push((sheet.title(), page.run().annotated_text().text));
        }
        let expected = [("Größe", "# Größe\ndisk = 3TB"), ("db: 5 ms", "db: 5 ms")];
        assert_eq!(opened, expected.map(|(title, text)| (title.into(), text.into())));
        assert_eq!(old_keys(&browser), [""; 0]);
    }
}

#[test]
fn homework_arrives_under_its_students_name() {
    let hand_in = HandIn::read(HAND_IN).unwrap();
    let key = format!("homework.1.{}", hand_in.code());
    let browser = storage_with(&[(&key, "Student 7"), (&format!("{key}.student 7"), HAND_IN)]);
    let (name, item) = browser.new_tab().students(&hand_in.code()).remove(0);
    assert_eq!((name.as_str(), &*item.title()), ("Student 7", "Quorums: Student 7"));
    assert_eq!(HandIn::read(&item.body), Ok(hand_in));
    assert_eq!(old_keys(&browser), [""; 0]);
}

#[test]
fn progress_arrives_from_the_later_format_that_the_browser_has() {
    let outdated = PROGRESS_1.replace("lesson=elect", "lesson=outdated");
    for (entries, expected) in [
        (&[("progress.1", PROGRESS_1)][..], PROGRESS_1),
        (&[("progress.1", &outdated), ("progress.2", PROGRESS_2)], PROGRESS_2),
    ] {
        let browser = storage_with(entries);
        assert_eq!(Progress::read(&browser.new_tab().body(Id::PROGRESS)), Progress::read(expected));
        assert_eq!(old_keys(&browser), [""; 0]);
    }
}

#[test]
fn a_figures_draft_arrives_when_its_editor_opens() {
    let (browser, tab) = (Memory::default(), storage_with(&[("figure.12", FIGURE.trim_end())]));
    browser.tab(&tab).migrate_figure(12, "#/hash-ring?t=1");
    let item = browser.new_tab().all_of(Kind::Figure).remove(0);
    let draft = crate::export::draft::Draft::read(figure::Drafts::of(&item).unwrap().edited);
    assert_eq!((&*draft.caption(), item.fragment()), ("Kept", Some("#/hash-ring?t=1")));
    assert_eq!(old_keys(&tab), [""; 0]);
}

#[test]
fn files_of_lectures_and_of_progress_are_merged_with_a_message() {
    let mut store = Memory::default().new_tab();
    assert_eq!(open_file(&mut store, LECTURES), "Added 2 lectures.");
    for lecture in store.all() {
        assert!(
            LECTURES.contains(&format!("saved at {}\n{}\nMoving", lecture.saved_at, lecture.body))
        );
    }
    assert_eq!(open_file(&mut store, PROGRESS_1), "Added your progress.");
    assert_eq!(open_file(&mut store, PROGRESS_2), "Merged the file’s changes into your progress.");
    assert_eq!(store.body(Id::PROGRESS), PROGRESS_2);
}

#[test]
fn in_a_full_storage_the_old_keys_stay_until_their_copies_are_stored() {
    let long = stored_week(1) + &"Words. ".repeat(100);
    let browser = storage_with(&[("lecture.1.1", &long), ("lecture.1.2", &stored_week(2))]);
    browser.fill_up();
    for _ in 0..2 {
        assert_eq!(titles(&browser.new_tab()), ["Week 2", "Week 1"]);
        assert_eq!(old_keys(&browser).len(), 2);
    }

    let mut store = browser.new_tab();
    store.delete(store.all()[1].id);
    store.flush();
    assert_eq!((titles(&browser.new_tab()), old_keys(&browser)), (vec!["Week 2".into()], vec![]));
}

#[test]
fn what_cannot_be_read_is_not_deleted() {
    let cut = format!("{TEXTS}99\nshort");
    let browser = storage_with(&[("texts.1.capacity", &cut), ("lecture.1.1", "nonsense")]);
    assert_eq!(browser.new_tab().all().len(), 2);
    let kept: Vec<_> = old_keys(&browser).iter().filter_map(|key| browser.get(key)).collect();
    assert_eq!(kept, [&cut, "nonsense"]);
}
