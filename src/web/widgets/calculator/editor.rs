//! What the components of a calculator's editor share: the text, its notes, and the caret.
//!
//! The run owns the text, and annotates each line with a note, such as its result. `Editor` keeps
//! the `<textarea>` and the run in step: typing is passed to the run, and a text that the run gets
//! elsewhere, from a preset or a slider, is written into the field.

use crate::state::editor;
use crate::web::dom::bind::{body, target_of};
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, caret};
use crate::web::state::{PageContext, use_page};
use crate::web::widgets::keys::undo_direction;
use explainer::player::HistoryDirection;
use explainer::{Note, Page};
use leptos::prelude::*;
use leptos::{ev, html};
use std::sync::Arc;
use web_sys::HtmlTextAreaElement;

#[derive(Clone, Copy)]
pub struct Editor {
    pub label: &'static str,
    pub field: NodeRef<html::Textarea>,
    page: PageContext,
    /// The text in the field. It is not bound with `prop:value`, because a new text and its caret
    /// are set together.
    draft: State<String>,
    content: State<Arc<Page>>,
    caret_line: State<Option<usize>>,
}

/// Creates the editor's state, and provides it to the calling component's children.
pub fn provide_editor() -> Editor {
    let page = use_page();
    let editor = Editor {
        label: page.with_untracked(|state| state.run().text_label()),
        field: NodeRef::new(),
        page,
        draft: State::new(String::new()),
        content: State::new(Arc::new(
            page.with_untracked(|state| state.edited_run().annotated_text()),
        )),
        caret_line: State::new(None),
    };
    effect(move || editor.follow_run());
    body()
        .on(ev::keydown, move |event| editor.revert(&event, undo_direction(&event)))
        .on(ev::beforeinput, move |event| editor.revert(&event, undo_direction_of_menu(&event)));
    provide_context(editor);
    editor
}

pub fn use_editor() -> Editor {
    expect_context()
}

impl Editor {
    /// The text and its notes.
    pub fn content(self) -> Arc<Page> {
        self.content.get()
    }

    pub fn text(self) -> String {
        self.draft.get()
    }

    /// The line with the caret, or else the one that defines the quantity the reader follows.
    pub fn selected_line(self) -> Option<usize> {
        let line_of =
            |subject| self.content().notes.iter().position(|note| note.subject == Some(subject));
        self.caret_line.get().or_else(|| self.page.followed().and_then(line_of))
    }

    /// The line with the caret, and its complete note.
    pub fn details_at_caret(self) -> Option<(usize, Note)> {
        let line = self.caret_line.get()?;
        // Subscribes to changes of the text.
        self.content();
        Some((line, self.page.with_untracked(|state| state.edited_run().line_details(line))?))
    }

    pub fn focus(self) {
        if let Some(field) = self.element() {
            let _ = field.focus();
        }
    }

    /// Refuses a paste that is too long by itself, before the browser spends seconds on laying it
    /// out.
    pub fn check_insertion(self, event: &ev::InputEvent) {
        let Some(inserted) = browser::field(event, "data").as_string() else { return };
        if self.page.try_update(|state| editor::check_text(state, &inserted)) == Some(false) {
            event.prevent_default();
        }
    }

    /// Passes what the reader has typed to the run. If the run refuses it, the field is reset.
    pub fn type_text(self, text: &str) {
        let before = self.draft.get_untracked();
        if self.page.try_update(|state| editor::type_text(state, text)) == Some(true) {
            self.keep(text);
        } else {
            self.fill_field(text, &before);
        }
        self.follow_caret();
    }

    pub fn set_text(self, text: &str) {
        if self.page.try_update(|state| editor::set_text(state, text)) == Some(true) {
            self.show_edit(text);
        }
    }

    pub fn add_line(self, line: &str) {
        let text = self.draft.get_untracked();
        let separator = if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
        self.set_text(&format!("{text}{separator}{line}"));
    }

    pub fn replace_line(self, index: usize, line: &str) {
        let text = self.draft.get_untracked();
        let mut lines: Vec<_> = text.split('\n').collect();
        if let Some(old_line) = lines.get_mut(index) {
            *old_line = line;
        }
        self.set_text(&lines.join("\n"));
        self.focus();
    }

    /// The caret's position, in UTF-16 units.
    pub fn caret(self) -> Option<u32> {
        self.element()?.selection_start().ok()?
    }

    pub fn move_caret(self, caret: u32) {
        if let Some(field) = self.element() {
            let _ = field.set_selection_range(caret, caret);
        }
    }

    pub fn follow_caret(self) {
        self.set_caret_line(self.caret().map(|caret| line_at(&self.draft.get_untracked(), caret)));
    }

    /// Selects a line, and highlights its quantity in the picture.
    pub fn set_caret_line(self, line: Option<usize>) {
        self.caret_line.set(line);
        let subject = line.and_then(|line| self.content.get_untracked().notes.get(line)?.subject);
        self.page.pictures().set_focus(subject);
    }

    fn element(self) -> Option<HtmlTextAreaElement> {
        self.field.try_get_untracked()?
    }

    /// Records an edit that the run has accepted.
    fn keep(self, text: &str) {
        self.draft.set(text.into());
    }

    fn fill_field(self, before: &str, text: &str) {
        let Some(field) = self.element() else { return };
        field.set_value(text);
        self.move_caret(end_of_change(before, text));
    }

    /// Puts a text into the field that the reader has made without typing.
    fn show_edit(self, text: &str) {
        let before = self.draft.get_untracked();
        self.fill_field(&before, text);
        self.keep(text);
        if self.caret_line.get_untracked().is_some() {
            self.follow_caret();
        }
    }

    /// Undoes or redoes through the page's history, if `direction` is given. The browser's own Undo
    /// knows only typing, and would apply it to a text that a preset has replaced since.
    fn revert(self, event: &ev::Event, direction: Option<HistoryDirection>) {
        let Some(direction) = direction else { return };
        if event.default_prevented() {
            return;
        }

        // A preset or a slider leaves the focus outside the field, so events from anywhere count.
        // The exceptions are forms, dialogs and other text fields, which have an Undo of their own.
        let has_own_undo = self.page.with_untracked(|state| state.has_form())
            || target_of(event, "input:not([type=range], [type=radio]), textarea, dialog")
                .is_some();
        let is_in_editor = target_of(event, ".pad").is_some();
        if has_own_undo && !is_in_editor {
            return;
        }

        event.prevent_default();
        let text = self.page.try_update(|state| {
            state.revert(direction);
            state.finish_work();
            state.edited_run().annotated_text().text
        });
        if let Some(text) = text.filter(|text| *text != self.draft.get_untracked()) {
            self.show_edit(&text);
        }
    }

    /// Takes the text and its notes from the run.
    fn follow_run(self) {
        let Some(field) = self.field.get() else { return };
        let run = self.page.run_on(self.page.edited_side());
        let Some(content) = run.with_editor(|player| player.annotated_text()) else { return };
        let draft = self.draft.get_untracked();
        // The field has the text already if the reader has typed it.
        if draft != content.text {
            self.draft.set(content.text.clone());
            caret::set_text(&field, &content.text);
        }
        self.content.set(Arc::new(content));
    }
}

/// The index of the line that has the caret. Browsers count the caret's position in UTF-16 units.
fn line_at(text: &str, caret: u32) -> usize {
    // A field drops the carriage returns of Windows' line ends.
    let units = text.encode_utf16().filter(|unit| *unit != u16::from(b'\r'));
    units.take(caret as usize).filter(|unit| *unit == u16::from(b'\n')).count()
}

/// The position in `text`, in UTF-16 units, just after the part that differs from `before`.
fn end_of_change(before: &str, text: &str) -> u32 {
    let common_suffix =
        before.chars().rev().zip(text.chars().rev()).take_while(|(old, new)| old == new).count();
    let has_changed_at_end = text.starts_with(before) || before.starts_with(text);
    let after_caret = if has_changed_at_end { 0 } else { common_suffix };
    text.chars().rev().skip(after_caret).map(char::len_utf16).sum::<usize>() as u32
}

/// Recognises Undo and Redo from the browser's menu, which arrive as `beforeinput` events.
fn undo_direction_of_menu(event: &ev::InputEvent) -> Option<HistoryDirection> {
    match browser::field(event, "inputType").as_string()?.as_str() {
        "historyUndo" => Some(HistoryDirection::Back),
        "historyRedo" => Some(HistoryDirection::Forward),
        _ => None,
    }
}
