//! A topic's page saves its sheet, design or interview, whichever control has changed it.

use super::*;
use crate::state::editor;
use crate::state::explore::asking;
use crate::state::tests::open;
use crate::state::{OpenWork, PageState};
use explainer::form::Command;
use explainer::player::HistoryDirection::Back;

/// A topic's page, as the web app connects it to the store.
pub struct Page {
    pub state: PageState,
    pub work: OpenWork,
}

impl Page {
    pub fn open(fragment: &str, store: &Store) -> Page {
        let state = open(fragment);
        Page { work: OpenWork::new(&state, store).unwrap(), state }
    }

    /// The latest work, as a new tab offers it on this page.
    fn offered_on(fragment: &str, browser: &Memory) -> Page {
        let store = browser.new_tab();
        let item = Page::open(fragment, &store).work.latest(&store).unwrap();
        let page = Page::open(item.fragment().unwrap(), &store);
        assert_eq!((page.work.id(), page.state.messages.all()), (Some(item.id), &[][..]));
        page
    }

    pub fn text(&self) -> String {
        self.state.run().annotated_text().text
    }

    pub fn change<T>(&mut self, store: &mut Store, command: impl FnOnce(&mut PageState) -> T) {
        command(&mut self.state);
        self.state.finish_work();
        self.work.save(&self.state, store);
    }

    pub fn add_line(&mut self, store: &mut Store, line: &str) {
        let text = format!("{}\n{line}", self.text());
        self.change(store, |state| assert!(editor::set_text(state, &text)));
    }

    pub fn catch_up(&mut self, store: &Store) {
        if self.work.is_outdated(store) {
            self.work.catch_up(&mut self.state, store);
        }
    }
}

fn press(state: &mut PageState, label: &str) {
    let buttons = state.run().action_buttons();
    let button = buttons.iter().find(|button| button.label.contains(label));
    let labels: Vec<_> = buttons.iter().map(|button| &button.label).collect();
    state.act(&button.unwrap_or_else(|| panic!("no {label} in {labels:?}")).act);
}

#[test]
fn a_sheet_has_the_changes_of_every_control() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let mut page = Page::open("#/capacity", &store);
    page.add_line(&mut store, "mine = 1 GB");
    let controls: [fn(&mut PageState); 3] = [
        |state| editor::slide(state, 0, "50 M users").unwrap(),
        |state| press(state, "10×"),
        |state| {
            state.act("goal(stored = 50 PB)");
            state.finish_work();
            press(state, "Set");
        },
    ];
    for control in controls {
        let before = page.text();
        page.change(&mut store, control);
        assert_ne!(page.text(), before);
        assert_eq!(Page::offered_on("#/capacity", &browser).text(), page.text());
    }
    assert!(matches!(&titles(&store)[..], [title] if title.starts_with("Photo sharing")));
}

#[test]
fn an_example_is_saved_only_once_its_text_changes() {
    let mut store = Memory::default().new_tab();
    for fragment in ["#/latency", "#/isolation", "#/capacity"] {
        let mut page = Page::open(fragment, &store);
        for question in questions::of(page.state.topic.entry().unwrap()) {
            page.change(&mut store, |state| asking::ask(state, question));
        }
    }
    assert_eq!(store.all(), []);
    Page::open("#/capacity", &store).change(&mut store, |state| press(state, "10×"));
    assert_eq!(store.all().len(), 1);
}

#[test]
fn a_reopened_sheet_goes_on_from_its_last_action() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    Page::open("#/capacity", &store).change(&mut store, |state| press(state, "10×"));
    let mut reopened = Page::offered_on("#/capacity", &browser);
    assert!(reopened.text().contains("300 M users"));
    reopened.change(&mut store, |state| press(state, "10×"));
    assert!(!reopened.text().contains("300 M users") && !reopened.text().contains("30 M users"));
    assert_eq!(Page::offered_on("#/capacity", &browser).text(), reopened.text());
}

#[test]
fn replacing_a_sheet_begins_another_and_undo_leads_back() {
    let mut store = Memory::default().new_tab();
    let mut page = Page::open("#/capacity?sheet=", &store);
    for text in ["d", "disk", "disk = 3 TB * 12", "", "users = 5"] {
        page.change(&mut store, |state| editor::set_text(state, text));
    }
    assert_eq!(titles(&store), ["users = 5", "disk = 3 TB * 12"]);
    for _ in 0..2 {
        page.change(&mut store, |state| state.revert(Back));
    }
    assert_eq!(page.work.id(), Some(store.all()[1].id));
}

#[test]
fn a_sheet_that_is_too_long_for_a_link_is_saved_whole() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let mut page = Page::open("#/latency", &store);
    page.add_line(&mut store, &format!("# {}", "größer & 100% ".repeat(500)));
    assert_eq!(Page::offered_on("#/latency", &browser).text(), page.text());
}

#[test]
fn a_challenge_offers_its_own_design_and_an_interview_is_kept() {
    const BUSY: &str = "#/design?challenge=busy";
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let mut busy = Page::open(BUSY, &store);
    busy.change(&mut store, |state| state.submit(Command::new("design/add/cache", "")).unwrap());
    Page::open("#/design", &store).add_line(&mut store, "# Another design");
    assert!(busy.text().contains("cache"));
    assert_eq!(Page::offered_on(BUSY, &browser).text(), busy.text());

    let mut interview = Page::open("#/interview?record=2&problem=chat", &store);
    interview.add_line(&mut store, "writes = 500/s");
    assert_eq!(Page::offered_on("#/interview", &browser).text(), interview.text());
    assert_eq!(titles(&store), ["Chat", "My design", "Busy"]);
}

#[test]
fn a_second_tab_shows_the_change_and_cannot_undo_it() {
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let mut page = Page::open("#/capacity", &store);
    page.add_line(&mut store, "mine = 1 GB");
    let mut other = Page::offered_on("#/capacity", &browser);
    other.add_line(&mut browser.new_tab(), "theirs = 2 GB");

    page.catch_up(&store);
    page.change(&mut store, |state| state.revert(Back));
    assert_eq!((page.text(), store.all().len()), (other.text(), 1));
}
