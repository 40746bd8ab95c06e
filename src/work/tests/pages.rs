//! A topic's page saves its sheet, design or interview, whichever control has changed it.

use super::*;
use crate::state::editor;
use crate::state::explore::asking;
use crate::state::explore::open_work::{blank, passes_challenge};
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

    /// The change still waits for the store's flush.
    pub fn begin_change<T>(
        &mut self,
        store: &mut Store,
        command: impl FnOnce(&mut PageState) -> T,
    ) {
        command(&mut self.state);
        self.state.finish_work();
        self.work.save(&self.state, store);
    }

    fn change<T>(&mut self, store: &mut Store, command: impl FnOnce(&mut PageState) -> T) {
        self.begin_change(store, command);
        store.flush();
    }

    pub fn set_text(&mut self, store: &mut Store, text: &str) {
        self.begin_change(store, |state| assert!(editor::set_text(state, text)));
    }

    fn add_line(&mut self, store: &mut Store, line: &str) {
        self.set_text(store, &format!("{}\n{line}", self.text()));
        store.flush();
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
fn a_sheet_that_is_pasted_over_one_with_the_same_names_keeps_that_as_a_version() {
    let mut store = Memory::default().new_tab();
    let mut page = Page::open(&link::write(&blank("capacity", "sheet")), &store);
    page.set_text(
        &mut store,
        "users = 5
storage = 3 TB",
    );
    page.set_text(
        &mut store,
        "users = 7
storage = 9 TB",
    );
    let versions: Vec<_> = store.versions().iter().map(Item::title).collect();
    assert_eq!((titles(&store), versions), (vec!["users = 7".into()], vec!["users = 5".into()]));

    store.restore_version(&store.versions()[0]);
    page.catch_up(&store);
    assert_eq!(
        page.text(),
        "users = 5
storage = 3 TB"
    );
}

#[test]
fn a_blank_page_begins_another_item_with_its_first_edit() {
    let mut store = Memory::default().new_tab();
    for (slug, key) in [("capacity", "sheet"), ("latency", "path"), ("design", "design")] {
        for line in ["# One", "# Two"] {
            let items = store.all().len();
            let mut page = Page::open(&link::write(&blank(slug, key)), &store);
            assert_eq!((page.state.messages.all(), page.work.id()), (&[][..], None));
            page.add_line(&mut store, line);
            assert_eq!(store.all().len(), items + 1);
        }
    }
}

#[test]
fn another_variant_of_an_interview_is_another_item() {
    let mut store = Memory::default().new_tab();
    let mut page = Page::open("#/interview?record=2&problem=chat", &store);
    page.add_line(&mut store, "writes = 500/s");
    page.change(&mut store, |state| state.submit(Command::new("another", "")).unwrap());
    assert_eq!(titles(&store), ["Chat", "Chat"]);
}

#[test]
fn a_challenge_is_listed_as_passed_once_its_verdict_is_known() {
    let mut store = Memory::default().new_tab();
    let mut page = Page::open("#/design?challenge=busy", &store);
    page.state.refine();
    assert!(!passes_challenge(&page.state));
    page.set_text(&mut store, &page.text().replace("service ->", "service machines=2 ->"));
    page.state.refine();
    assert!(passes_challenge(&page.state));
    page.work.note_passed(&page.state, &mut store);
    assert_eq!(titles(&store), ["One busy server: passed"]);

    page.set_text(&mut store, &page.text().replace("machines=2", "machines=1"));
    assert_eq!(titles(&store), ["One busy server: passed earlier"]);
}

#[test]
fn a_typed_sheet_is_not_taken_for_an_item_that_has_only_actions() {
    let mut store = Memory::default().new_tab();
    let mut page = Page::open("#/capacity?preset=photo-sharing", &store);
    page.change(&mut store, |state| state.act("set(daily_users,7)"));
    Page::open("#/capacity?preset=photo-sharing", &store).set_text(&mut store, "users = 5");
    assert_eq!(titles(&store).len(), 2);
}

#[test]
fn a_stored_sheet_that_is_pasted_into_a_new_one_stays_as_it_is() {
    let mut store = Memory::default().new_tab();
    let new_sheet = link::write(&blank("capacity", "sheet"));
    Page::open(&new_sheet, &store).set_text(&mut store, "users = 5");
    let mut page = Page::open(&new_sheet, &store);
    for text in ["users = 5", "users = 6"] {
        page.set_text(&mut store, text);
    }
    assert_eq!(titles(&store), ["users = 6", "users = 5"]);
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
    assert_eq!(titles(&store), ["Chat", "users, balancer, app, cache, db", "One busy server"]);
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

#[test]
fn a_plan_is_saved_once_it_is_not_one_of_ours() {
    use crate::state::explore::planning;
    let browser = Memory::default();
    let mut store = browser.new_tab();
    let mut page = Page::open("#/quorum?explore=change", &store);
    let safe = page.state.question().unwrap().orders.last().unwrap();
    page.change(&mut store, |state| planning::choose_order(state, safe));
    assert_eq!(store.all_of(Kind::Plan), []);

    for _ in 0..2 {
        let add = questions::change::Edit::Add(safe.actions[0].1.clone());
        page.change(&mut store, |state| planning::edit(state, add));
    }
    assert_eq!(store.all_of(Kind::Plan).len(), 1);
    let reopened = Page::offered_on("#/quorum", &browser).state;
    assert_eq!(reopened.question().map(|question| question.name), Some("change"));
    assert_eq!(planning::rehearsal(&reopened), planning::rehearsal(&page.state));
}
