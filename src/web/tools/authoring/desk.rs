//! The state of the lecture editor, which lasts while the user moves between pages.
//!
//! Components reach it through the handle `Desk`. It holds the open lecture as a `Writing`: the
//! Markdown text, its parsed draft and its undo history. Every change is saved in the store of the
//! user's work at once, and changes by other tabs are taken in.

use crate::learning::writing::{Writing, needs_archive};
use crate::web::dom::browser;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::visit::use_visit;
use crate::web::loading::topics;
use crate::web::state::work::{Durability, change_work, with_work, with_work_untracked};
use crate::work::lecture::OpenLecture;
use crate::work::{Id, Store};
use explainer::Entry;
use leptos::ev;
use leptos::prelude::*;
use teaching::lesson::draft::DraftStep;

/// A field that the author has just added to the form.
#[derive(Clone, Copy, PartialEq)]
pub enum NewField {
    Title,
    Question,
}

/// The handle through which components read and change the draft. It lives as long as the app.
#[derive(Clone, Copy)]
pub struct Desk {
    lecture: StoredValue<OpenLecture>,
    changed: Trigger,
    /// Counts the changes after which the form is built anew: all but typing in it.
    form_version: State<u64>,
    to_focus: StoredValue<Option<NewField>>,
}

impl Default for Desk {
    fn default() -> Desk {
        Desk {
            lecture: StoredValue::new(with_work_untracked(OpenLecture::load)),
            changed: Trigger::new(),
            form_version: State::new(0),
            to_focus: StoredValue::new(None),
        }
    }
}

pub fn use_desk() -> Desk {
    use_visit::<Desk>().get_value()
}

impl Desk {
    /// Records the open lecture as this tab's current one, and takes in other tabs' changes for as
    /// long as the calling component is shown.
    pub fn follow_storage(self) {
        self.catch_up();
        with_work_untracked(|store| store.set_open_lecture(self.id()));
        effect(move || {
            // Subscribes to the store.
            with_work(|_| ());
            self.catch_up();
        });
        listen(&document(), ev::focusout, move |_| browser::after_ms(0, move || self.catch_up()));
    }

    fn id(self) -> Id {
        self.lecture.read_value().id
    }

    /// Takes in what other tabs have changed. The removal of a slide waits while the author is in one
    /// of its fields: their next keystroke brings it back.
    pub fn catch_up(self) {
        if browser::focused_within("[data-field]").is_some()
            && with_work_untracked(|store| self.lecture.read_value().has_lost_selection(store))
        {
            return;
        }
        if with_work_untracked(|store| self.lecture.write_value().catch_up(store)) {
            self.changed.notify();
            self.rebuild_form();
        }
    }

    /// Loads an explainer with its lessons, so that its built-in steps can be shown and changed.
    pub async fn load_topic(self, topic: &str) -> Option<&'static Entry> {
        let entry = topics::find(topic)?.load_with_lessons().await?;
        // What a slide takes from a built-in step is unknown until that step's topic is loaded.
        let step_before = self.with_untracked(Writing::step);
        let is_new = self.lecture.write_value().writing.learn(entry);
        if is_new && self.with_untracked(Writing::step) != step_before {
            self.rebuild_form();
        }
        Some(entry)
    }

    /// Loads all that a slide takes from its topic.
    pub async fn load_for(self, step: &DraftStep) -> Option<&'static Entry> {
        let entry = self.load_topic(&step.topic).await?;
        if needs_archive(step, entry) {
            let step_before = self.with_untracked(Writing::step);
            topics::find(&step.topic)?.load_archive().await?;
            if self.with_untracked(Writing::step) != step_before {
                self.rebuild_form();
            }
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
        read(&self.lecture.read_value().writing)
    }

    /// Says where the open lecture is saved.
    pub fn whereabouts(self) -> &'static str {
        let id = self.id();
        if !with_work(|store| store.is_stored(id)) {
            "only in this tab"
        } else if Durability::current() == Durability::LocalFile
            && with_work(Store::has_edits_for_a_file)
        {
            "not downloaded yet"
        } else {
            "saved in this browser"
        }
    }

    pub fn note_download(self) {
        change_work(|store| store.note_download(|id| id == self.id()));
    }

    /// The `data-field` of a form's field, by which typing goes on in it when the form is rebuilt.
    pub fn field_identity(self, label: &str) -> String {
        format!("{} {label}", self.with_untracked(Writing::selection_id))
    }

    /// Changes the draft as the author sees it, and stores it, which merges it with what other tabs
    /// have changed. The form stays as it is.
    pub fn update<T>(self, change: impl FnOnce(&mut Writing) -> T) -> T {
        let result = change_work(|store| self.lecture.write_value().edit(store, change));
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

    /// Whether the focus was requested for this field. If so, the request is cleared.
    pub fn take_focus_request(self, field: NewField) -> bool {
        self.to_focus.write_value().take_if(|requested| *requested == field).is_some()
    }

    /// Opens a text as a further lecture, unless the store has it already.
    pub fn open_text(self, text: String) {
        change_work(|store| self.lecture.write_value().open_text(&text, store));
        self.changed.notify();
        self.rebuild_form();
    }
}
