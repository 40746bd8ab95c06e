//! The open lecture and the library of all lectures, which outlive the pages of explainers.

use crate::learning::writing::Writing;
use crate::learning::writing::library::{Lecture, LectureId, Library, Storage};
use crate::web::dom::owned::listen;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::storage::{self, Store};
use crate::web::dom::visit::use_visit;
use crate::web::loading::topics;
use explainer::Entry;
use explainer::lesson::draft::DraftStep;
use leptos::ev;
use leptos::prelude::*;

impl Storage for Store {
    fn keys(&self) -> Vec<String> {
        Store::keys(*self)
    }

    fn get(&self, key: &str) -> Option<String> {
        Store::get(*self, key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        Store::set(*self, key, value)
    }

    fn remove(&self, key: &str) {
        Store::remove(*self, key);
    }
}

/// Milliseconds since 1970.
fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// How long the browser keeps the open lecture.
#[derive(Clone, Copy, PartialEq)]
pub enum Keeping {
    /// The storage is full or switched off.
    ThisTab,
    UntilBrowserErases,
    /// The browser has agreed not to erase it on its own.
    Persistent,
}

thread_local! {
    /// The browser's answer, which `storage` gives to a plain function.
    static IS_PERSISTENT: ArcRwSignal<bool> = ArcRwSignal::new(false);
}

fn note_persistence() {
    IS_PERSISTENT.with(|it| it.set(true));
}

struct Kept {
    library: Library<Store>,
    /// The open lecture. The library has it once it has a text.
    id: LectureId,
    writing: Writing,
}

impl Kept {
    fn load() -> Kept {
        let library = Library::open(Store::Lasting, Store::Tab);
        let id = library.current().unwrap_or_else(|| library.unused_id(now()));
        let mut kept = Kept { library, id, writing: Writing::new(String::new()) };
        kept.switch_to(id);
        kept
    }

    fn stored_text(&self) -> String {
        self.library.get(self.id).map(|lecture| lecture.text).unwrap_or_default()
    }

    fn switch_to(&mut self, id: LectureId) {
        self.id = id;
        self.writing.switch_to(self.stored_text());
    }

    /// Takes in what another tab or the list of lectures has changed. Returns whether the open
    /// lecture differs now.
    fn catch_up(&mut self) -> bool {
        // A tab that has opened no lecture itself follows the others.
        if let Some(id) =
            self.library.current().filter(|id| *id != self.id && self.library.get(*id).is_some())
        {
            self.switch_to(id);
            return true;
        }
        let stored = self.stored_text();
        let has_changed = stored != self.writing.text();
        self.writing.set_text(stored, Some("elsewhere"));
        has_changed
    }
}

/// A field that the author has just added to the form.
#[derive(Clone, Copy, PartialEq)]
pub enum NewField {
    Title,
    Question,
    Task,
}

/// The handle through which components read and change the draft. It lives as long as the app.
#[derive(Clone, Copy)]
pub struct Desk {
    kept: StoredValue<Kept>,
    changed: Trigger,
    /// Counts the changes after which the form is built anew: all but typing in it.
    form_version: State<u64>,
    to_focus: StoredValue<Option<NewField>>,
    /// While “My lectures” is open: its line on what has just happened, which may be empty.
    listing: State<Option<String>>,
}

impl Default for Desk {
    fn default() -> Desk {
        Desk {
            kept: StoredValue::new(Kept::load()),
            changed: Trigger::new(),
            form_version: State::new(0),
            to_focus: StoredValue::new(None),
            listing: State::new(None),
        }
    }
}

pub fn use_desk() -> Desk {
    use_visit::<Desk>().get_value()
}

impl Desk {
    /// Makes the open lecture this tab's own, and takes other tabs' changes while the calling
    /// component is shown.
    pub fn follow_storage(self) {
        self.catch_up();
        self.kept.with_value(|kept| kept.library.set_current(kept.id));
        storage::if_persistent(note_persistence);
        listen(&window(), ev::storage, move |_| {
            self.catch_up();
            self.changed.notify();
        });
    }

    fn catch_up(self) {
        if self.kept.write_value().catch_up() {
            self.changed.notify();
            self.rebuild_form();
        }
    }

    /// Loads an explainer with its lessons, so that its built-in steps can be shown and changed.
    pub async fn load_topic(self, topic: &str) -> Option<&'static Entry> {
        let entry = topics::find(topic)?.load_with_lessons().await?;
        let lacked_step = self.with_untracked(|writing| writing.step().is_none());
        let is_new = self.kept.write_value().writing.learn(entry);
        if is_new && lacked_step {
            self.rebuild_form();
        }
        Some(entry)
    }

    pub fn select(self, index: usize) {
        if self.with_untracked(|writing| writing.selected != index) {
            self.restructure(|writing| writing.selected = index);
        }
    }

    pub fn form_version(self) -> u64 {
        self.form_version.get()
    }

    fn rebuild_form(self) {
        self.form_version.set(self.form_version.get_untracked() + 1);
    }

    /// Reads the draft, and subscribes to its changes.
    pub fn with<T>(self, read: impl FnOnce(&Writing) -> T) -> T {
        self.changed.track();
        self.with_untracked(read)
    }

    pub fn with_untracked<T>(self, read: impl FnOnce(&Writing) -> T) -> T {
        read(&self.kept.read_value().writing)
    }

    pub fn keeping(self) -> Keeping {
        self.changed.track();
        if !self.kept.with_value(|kept| kept.library.is_lasting(kept.id)) {
            Keeping::ThisTab
        } else if IS_PERSISTENT.with(|it| it.get()) {
            Keeping::Persistent
        } else {
            Keeping::UntilBrowserErases
        }
    }

    /// Changes the draft and stores it. The form stays as it is.
    pub fn update<T>(self, change: impl FnOnce(&mut Writing) -> T) -> T {
        self.catch_up();
        let before = self.with_untracked(|writing| writing.text().to_string());
        let result = change(&mut self.kept.write_value().writing);
        if self.with_untracked(|writing| writing.text() != before) {
            self.kept.update_value(|kept| kept.library.save(kept.id, kept.writing.text(), now()));
            storage::ask_to_persist(note_persistence);
        }
        self.changed.notify();
        result
    }

    /// Like `update`, and builds the form anew.
    pub fn restructure<T>(self, change: impl FnOnce(&mut Writing) -> T) -> T {
        let result = self.update(change);
        self.rebuild_form();
        result
    }

    /// Changes the selected step, and builds its form anew.
    pub fn edit_step(self, change: impl FnOnce(&mut DraftStep)) {
        self.restructure(|writing| writing.edit_step(None, change));
    }

    /// The handler for a field of the selected step. Typing under one `name` is undone as a whole.
    pub fn step_setter(
        self,
        name: &'static str,
        set: impl Fn(&mut DraftStep, String) + Send + Sync + 'static,
    ) -> Callback<String> {
        Callback::new(move |text| {
            self.update(|writing| writing.edit_step(Some(name), |step| set(step, text)))
        })
    }

    /// The field takes the keyboard focus once it is built.
    pub fn request_focus(self, field: NewField) {
        self.to_focus.set_value(Some(field));
    }

    pub fn take_focus_request(self, field: NewField) -> bool {
        self.to_focus.write_value().take_if(|requested| *requested == field).is_some()
    }

    pub fn open_id(self) -> LectureId {
        self.changed.track();
        self.kept.read_value().id
    }

    /// Turns to another lecture, and closes the list.
    pub fn open(self, id: LectureId) {
        self.set_listing(None);
        self.switch_to(id);
    }

    /// Opens a text as a further lecture, unless the library has it already.
    pub fn open_text(self, text: String) {
        let added =
            self.change_library(|library, now| library.add(Lecture { saved_at: now, text }));
        self.open(added.unwrap_or_else(|| self.kept.read_value().library.unused_id(now())));
    }

    fn switch_to(self, id: LectureId) {
        self.kept.update_value(|kept| {
            kept.library.set_current(id);
            kept.switch_to(id);
        });
        self.changed.notify();
        self.rebuild_form();
    }

    /// Reads the library, and subscribes to its changes.
    pub fn with_library<T>(self, read: impl FnOnce(&Library<Store>) -> T) -> T {
        self.changed.track();
        read(&self.kept.read_value().library)
    }

    /// `change` gets the present time. If it leaves no lecture open, the newest one opens.
    pub fn change_library<T>(self, change: impl FnOnce(&mut Library<Store>, u64) -> T) -> T {
        let result = change(&mut self.kept.write_value().library, now());
        let successor = self.kept.with_value(|kept| match kept.library.get(kept.id) {
            Some(_) => None,
            None => kept.library.all().first().map(|(id, _)| *id),
        });
        match successor {
            Some(id) => self.switch_to(id),
            None => self.catch_up(),
        }
        storage::ask_to_persist(note_persistence);
        self.changed.notify();
        result
    }

    pub fn listing_status(self) -> Option<String> {
        self.listing.get()
    }

    /// Opens “My lectures” with a line on what has happened, or closes it.
    pub fn set_listing(self, status: Option<String>) {
        self.listing.set(status);
    }
}
