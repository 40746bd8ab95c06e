//! Whatever is pressed in Explore, in one tab or two, My work keeps what the user has made, and
//! gains nothing from looking. `src/work/tests/two_tabs.rs` walks through lectures, homework, late
//! locks and a full storage.

use super::walk::{LOOKING, Press, Tab};
use super::{assert_no_faults, random_for, topics};
use moving_parts::state::OpenWork;
use moving_parts::state::explore::open_work::kind_of_work;
use moving_parts::state::tests::open;
use moving_parts::work::tests::Memory;
use moving_parts::work::{Item, Kind, Store};
use sim::random::Stream;
use std::collections::BTreeSet;
use testkit::tier;

const PRESSES: u32 = 70;
const MARK: &str = "mark-";

/// A tab with its part of the store, as the page connects the two.
struct Page {
    tab: Tab,
    store: Store,
    work: OpenWork,
}

impl Page {
    fn open(fragment: &str, store: Store) -> Page {
        let tab = Tab::open(fragment);
        Page { work: OpenWork::new(&tab.state, &store).unwrap(), tab, store }
    }

    /// The marks on the screen.
    fn marks(&self) -> BTreeSet<String> {
        self.tab.state.runs.iter().flat_map(|run| marks_in(&run.annotated_text().text)).collect()
    }

    fn press_something(&mut self, random: &mut Stream, mark: &str) -> Press {
        let press = self.tab.press_something(random, mark);
        if press == Press::BrowserBack {
            self.work = OpenWork::new(&self.tab.state, &self.store).unwrap();
        }
        self.work.save(&self.tab.state, &mut self.store);
        self.store.flush();
        press
    }

    fn hear_of_changes(&mut self) {
        if self.work.is_outdated(&self.store) {
            self.work.catch_up(&mut self.tab.state, &self.store);
        }
    }
}

fn marks_in(text: &str) -> Vec<String> {
    text.match_indices(MARK).map(|(start, _)| text[start..start + MARK.len() + 3].into()).collect()
}

fn stored_marks(store: &Store) -> BTreeSet<String> {
    store.all().into_iter().chain(store.versions()).flat_map(|it| marks_in(&it.body)).collect()
}

/// The name of the change that a plan rehearses.
fn change_of(plan: &Item) -> Option<&'static str> {
    Some(open(plan.fragment()?).latest_question()?.name)
}

/// What a press has done wrong to the items that the store had `before` it.
fn fault_of(press: Press, before: &[Item], page: &Page) -> Option<String> {
    let after = page.store.all();
    if LOOKING.contains(&press) && after != before {
        return Some("looking has stored something".into());
    }
    let rewritten = |old: &Item| after.iter().find(|new| new.id == old.id && new.body != old.body);
    let is_overwritten = |old: &Item| {
        old.id.kind == Kind::Plan
            && rewritten(old).is_some_and(|it| change_of(it) != change_of(old))
    };
    before.iter().any(is_overwritten).then(|| "the plan of another change is overwritten".into())
}

fn first_fault(slug: &str) -> Option<String> {
    let random = &mut random_for(&format!("work in {slug}"));
    let browser = Memory::default();
    let mut pages = [(); 2].map(|()| Page::open(&format!("#/{slug}"), browser.new_tab()));
    let mut expected = BTreeSet::new();

    for number in 0..tier::count(PRESSES) {
        if random.below(6) == 0 {
            pages.reverse();
            // The tab that comes to the front may open the other's link.
            if random.below(2) == 0 {
                pages[0] = Page::open(&pages[1].tab.fragment(), browser.new_tab());
            }
        }
        let page = &mut pages[0];
        page.hear_of_changes();
        let (items, marks) = (page.store.all(), page.marks());
        let mark = format!("{MARK}{number:03}");
        let press = page.press_something(random, &mark);

        expected.extend(page.marks().take(&mark));
        if matches!(press, Press::Undo | Press::Redo) {
            // The user has taken these back.
            expected = &expected - &(&marks - &page.marks());
        }
        let lost = &expected - &stored_marks(&page.store);
        let loss = || (!lost.is_empty()).then(|| format!("{lost:?} is lost"));
        if let Some(fault) = fault_of(press, &items, page).or_else(loss) {
            return Some(format!("{slug}: {fault}, after {:?}", page.tab.presses));
        }
    }
    None
}

#[test]
fn only_deleting_loses_work() {
    let slugs = topics().map(|entry| entry.meta.slug);
    let with_work = slugs.filter(|slug| kind_of_work(&open(&format!("#/{slug}"))).is_some());
    assert_no_faults(&with_work.filter_map(first_fault).collect::<Vec<_>>());
}
