//! Two tabs type, paste, undo, delete, download and reload at random. Each gets the lock and learns
//! of the other's changes late, every download is refused, and the storage is full now and then.
//! Every edit adds a *mark*, a number that occurs nowhere else, and at the end the store must have
//! each mark that no user has taken back. One that was pasted over may be in an earlier version.

use super::pages::Page;
use super::*;
use crate::learning::progress::Progress;
use crate::state::explore::open_work::blank;
use explainer::player::HistoryDirection::Back;
use sim::random::{Stream, stream};
use std::collections::BTreeSet;

const SEEDS: u32 = 40;
const MOVES: u32 = 80;
/// A mark has nine digits and begins with these.
const MARK_START: &str = "70707";
const FIGURE: Id = Id { kind: Kind::Figure, number: 1 };
const PAGES: [&str; 3] =
    ["#/capacity?sheet=users%20=%205", "#/design", "#/interview?record=2&problem=chat"];

type Marks = BTreeSet<String>;

fn marks_in(text: &str) -> Marks {
    let mark_at = |(start, _): (usize, &str)| text.get(start..start + 9).map(String::from);
    // Undo may leave a mark half typed.
    let is_whole = |mark: &String| mark.bytes().all(|digit| digit.is_ascii_digit());
    text.match_indices(MARK_START).filter_map(mark_at).filter(is_whole).collect()
}

struct Tab {
    own_storage: Memory,
    store: Store,
    lecture: OpenLecture,
    pages: [Page; 3],
    /// The bodies that this tab's homework page and figure editor show.
    homework: HandIn,
    figure: String,
    /// The marks that this tab has made.
    made: Marks,
}

impl Tab {
    fn open(browser: &Memory, own_storage: Memory, fragments: [String; 3]) -> Tab {
        let mut store = browser.tab(&own_storage);
        store.unlock(&with_answers([None, None]).homework);
        let mut tab = Tab {
            own_storage,
            lecture: OpenLecture::load(&store),
            pages: fragments.map(|fragment| Page::open(&fragment, &store)),
            homework: with_answers([None, None]),
            figure: store.body(FIGURE),
            made: Marks::new(),
            store,
        };
        tab.hear_of_changes();
        tab
    }

    fn fragments(&self) -> [String; 3] {
        self.pages.each_ref().map(|page| page.state.history_entry().fragment)
    }

    fn homework_id(&self) -> Id {
        item_of(&self.homework).id
    }

    /// What the browser's `storage` event does.
    fn hear_of_changes(&mut self) {
        self.store.flush();
        let title_of_selected = |writing: &Writing| Some(writing.step()?.title);
        let (title, id) =
            (title_of_selected(&self.lecture.writing), self.lecture.writing.selection_id());
        let is_same_lecture = self.store.open_lecture() == Some(self.lecture.id);
        self.lecture.catch_up(&self.store);
        // Typing goes on in the same slide. A title only grows, unless Undo shortens it.
        let writing = &self.lecture.writing;
        let has_title = |title: &String| writing.steps().iter().any(|step| step.title == *title);
        if is_same_lecture
            && writing.selection_id() == id
            && let Some(title) = title.filter(has_title)
        {
            let (before, now) = (marks_in(&title), marks_in(&title_of_selected(writing).unwrap()));
            assert!(before.is_empty() || !before.is_disjoint(&now), "{title}:\n{}", writing.text());
        }
        self.pages.iter_mut().for_each(|page| page.catch_up(&self.store));
        if let Ok(stored) = HandIn::read(&self.store.body(self.homework_id())) {
            self.homework = stored;
        }
    }

    /// Adds a mark to one kind of work. Returns the marks that the user has overwritten with it.
    fn edit(&mut self, kind: Kind, mark: &str, random: &mut Stream) -> Marks {
        self.made.insert(mark.into());
        match kind {
            Kind::Lecture => {
                self.lecture.edit(&mut self.store, |writing| edit_lecture(writing, mark, random))
            }
            // A plan has no text for a mark, and is merged as a sheet is.
            Kind::Sheet | Kind::Plan => self.add_line(0, mark),
            Kind::Design => self.add_line(1, mark),
            Kind::Interview => self.add_line(2, mark),
            Kind::Figure => {
                let edited = marks_in(&self.figure).into_iter().collect::<Vec<_>>().join(" ");
                let drafts = figure::Drafts { fresh: "", edited: &format!("{edited} {mark}") };
                self.store.save(FIGURE, &self.figure, &drafts.body("", "#/raft"));
                self.figure = self.store.body(FIGURE);
            }
            Kind::Homework => {
                let base = self.homework.write();
                let answer = Some(Answer::Number(mark.parse().unwrap()));
                self.homework.replies[random.below(2) as usize].answer = answer;
                self.store.save(self.homework_id(), &base, &self.homework.write());
                return &marks_in(&base) - &marks_in(&self.homework.write());
            }
            Kind::Progress => {
                let base = self.store.body(Id::PROGRESS);
                let (mut progress, _) = Progress::read(&base);
                progress.practised(mark, true, 0);
                self.store.save(Id::PROGRESS, &base, &progress.write());
            }
        }
        Marks::new()
    }

    fn add_line(&mut self, page: usize, mark: &str) {
        let text = format!("{}\n# {mark}", self.pages[page].text());
        self.pages[page].set_text(&mut self.store, &text);
    }

    /// Types a mark letter by letter at the end of the selected slide's notes. Before each letter,
    /// `other` may change the lecture.
    fn type_notes(&mut self, mark: &str, other: &mut Tab, random: &mut Stream) {
        self.made.insert(mark.into());
        // Two tabs that type in one field at once would mix their letters.
        other.hear_of_changes();
        self.hear_of_changes();
        if self.lecture.writing.steps().is_empty() {
            self.lecture.edit(&mut self.store, Writing::add_text_slide).unwrap();
        }
        for letter in format!("/{mark}").chars() {
            if random.below(3) == 0 {
                other.hear_of_changes();
                let slides = other.lecture.writing.steps().len().max(1) as u32;
                other.lecture.writing.selected = random.below(slides) as usize;
                let to = random.below(slides) as usize;
                other.lecture.edit(&mut other.store, |writing| writing.move_step(to));
                other.store.flush();
                self.hear_of_changes();
            }
            self.lecture.edit(&mut self.store, |writing| {
                writing.edit_step(Some("notes"), |step| step.metadata.notes.push(letter));
            });
        }
    }

    /// Replaces the whole of a sheet, a design or the lecture.
    fn paste(&mut self, mark: &str, random: &mut Stream) {
        self.made.insert(mark.into());
        match random.below(3) {
            0 => self.pages[0].set_text(&mut self.store, &format!("# {mark}\nusers = 5\n# {mark}")),
            1 => {
                let nothing =
                    Page::open(&link::write(&blank("design", "design")), &self.store).text();
                self.pages[1]
                    .set_text(&mut self.store, &format!("{nothing}\n# {mark} and again {mark}"));
            }
            _ => {
                let text = week(mark.parse().unwrap());
                self.lecture.edit(&mut self.store, |writing| writing.set_text(text, None));
            }
        }
    }

    /// Starts a download that never arrives. Closing the tab is then still asked about, if its work
    /// is stored nowhere else.
    fn download_in_vain(&mut self, browser: &Memory) {
        self.store.note_download(backup::has);
        self.store.flush();
        let mut stored = browser.new_tab();
        stored.unlock(&self.homework.homework);
        let is_only_here =
            |item: &Item| item.id != Id::PROGRESS && stored.get(item.id).as_ref() != Some(item);
        assert!(self.store.has_unstored_work() || !self.store.all().iter().any(is_only_here));
    }

    /// Presses Undo in one of the editors. Returns the marks that it has taken off the screen.
    fn undo(&mut self, random: &mut Stream) -> Marks {
        let (before, after) = if let Some(page) = self.pages.get_mut(random.below(6) as usize) {
            let before = page.text();
            page.begin_change(&mut self.store, |state| state.revert(Back));
            (before, page.text())
        } else {
            let before = self.lecture.writing.text().to_string();
            self.lecture.edit(&mut self.store, Writing::undo);
            (before, self.lecture.writing.text().to_string())
        };
        &marks_in(&before) - &marks_in(&after)
    }

    fn undo_deletions(&mut self) {
        while self.store.undo().is_some() {}
    }
}

fn edit_lecture(writing: &mut Writing, mark: &str, random: &mut Stream) {
    assert!(writing.draft().is_ok(), "a merge has made a mistake:\n{}", writing.text());
    let slides = writing.steps().len() as u32;
    let choice = if slides == 0 { 0 } else { random.below(5) };
    writing.selected = random.below(slides.max(1)) as usize;
    if choice == 0 {
        writing.add_text_slide().unwrap();
    } else if choice == 1 {
        writing.move_step(random.below(slides) as usize);
    }
    writing.edit_step(None, |step| {
        let field = match choice {
            0..=2 => &mut step.title,
            3 => &mut step.metadata.notes,
            _ => &mut step.text,
        };
        *field = format!("{field} {mark}").trim().into();
    });
}

/// Two tabs that show the same item of every kind, with the marks in these items.
fn two_tabs(browser: &Memory, random: &mut Stream) -> ([Tab; 2], Marks) {
    let mut first = Tab::open(browser, Memory::default(), PAGES.map(String::from));
    for (number, kind) in Kind::ALL.into_iter().enumerate() {
        first.edit(kind, &format!("{MARK_START}{}", 9_000 + number), random);
    }
    first.store.flush();
    let second = Tab::open(browser, Memory::default(), first.fragments());
    assert!(second.pages.iter().all(|page| page.work.id().is_some()));
    let marks = first.made.clone();
    ([first, second], marks)
}

#[test]
fn two_tabs_lose_no_edit() {
    let mut other_versions = 0;
    for seed in 0..testkit::tier::count(SEEDS) {
        let random = &mut stream(seed.into(), "two tabs");
        let browser = Memory::default();
        let (mut tabs, mut expected) = two_tabs(&browser, random);

        for number in 0..MOVES {
            tabs.rotate_left(random.below(2) as usize);
            let [tab, other] = &mut tabs;
            let mark = format!("{MARK_START}{}", 1_000 + number);
            match random.below(26) {
                0..=9 => {
                    // Lectures have the most ways to merge, so they get more edits.
                    let kind = Kind::ALL.get(random.below(10) as usize).unwrap_or(&Kind::Lecture);
                    expected = &expected - &tab.edit(*kind, &mark, random);
                    expected.insert(mark);
                }
                10..=11 => {
                    let undone = tab.undo(random);
                    assert!(undone.is_subset(&tab.made), "seed {seed}: Undo took {undone:?}");
                    expected = &expected - &undone;
                }
                12..=14 => tab.hear_of_changes(),
                15 => {
                    tab.undo_deletions();
                    tab.store.flush();
                    *tab = Tab::open(&browser, tab.own_storage.clone(), tab.fragments());
                }
                16 => {
                    // The removal of homework is final, so the end could not find its marks.
                    let mut all = tab.store.all();
                    all.retain(|item| item.id.kind != Kind::Homework);
                    tab.store.delete(all[random.below(all.len() as u32) as usize].id);
                }
                17 => tab.undo_deletions(),
                18 => browser.fill_up(),
                19 => browser.make_room(),
                20 => {
                    tab.paste(&mark, random);
                    expected.insert(mark);
                }
                21 => {
                    tab.type_notes(&mark, other, random);
                    expected.insert(mark);
                }
                22 => tab.download_in_vain(&browser),
                _ => _ = tab.store.flush(),
            }
        }

        browser.make_room();
        for tab in &mut tabs {
            tab.undo_deletions();
            tab.hear_of_changes();
        }
        // What a backup restores in another browser is certainly in the store. It has neither
        // homework nor earlier versions.
        let mut elsewhere = Memory::default().new_tab();
        open_file(&mut elsewhere, &browser.new_tab().backup());
        let mut kept = elsewhere.all();
        let mut student = browser.new_tab();
        student.unlock(&tabs[0].homework.homework);
        kept.extend(student.all_of(Kind::Homework));
        kept.extend(tabs.iter().flat_map(|tab| tab.store.versions()));
        let lost = &expected - &kept.iter().flat_map(|item| marks_in(&item.body)).collect();
        assert!(lost.is_empty(), "seed {seed} loses {lost:?}");
        other_versions += elsewhere.all().iter().filter(|item| item.is_other_version).count();
    }
    assert!(other_versions > 0, "the tabs never conflict");
}
