//! Keeps the texts that the reader writes into a calculator in the browser's storage, where they
//! outlive the tab, and offers them again.

use super::editor::use_editor;
use crate::state::drafts::Drafts;
use crate::web::dom::frame;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::storage::Store;
use crate::web::state::{PageContext, PageState, use_page};
use explainer::words::{count, shortened};
use leptos::ev;
use leptos::prelude::*;

const TITLE_LETTERS: usize = 30;
const NOT_KEPT: &str = "The open text is not kept: the browser’s storage is full or blocked. Copy \
                        it, or erase another.";

#[derive(Clone, Copy)]
pub struct DraftStore {
    page: PageContext,
    changed: Trigger,
    /// Whether the latest text could not be stored.
    has_failed: State<bool>,
}

impl DraftStore {
    pub fn new() -> DraftStore {
        let changed = Trigger::new();
        listen(&window(), ev::storage, move |_| changed.notify());
        DraftStore { page: use_page(), changed, has_failed: State::new(false) }
    }

    fn key(self) -> String {
        format!("moving-parts.texts.1.{}", self.page.topic())
    }

    fn load(self) -> Drafts {
        Drafts::read(&Store::Lasting.get(&self.key()).unwrap_or_default())
    }

    fn erase(self, text: &str) {
        let mut drafts = self.load();
        drafts.erase(text);
        Store::Lasting.set(&self.key(), &drafts.write());
        self.changed.notify();
    }

    /// Stores the text `now`, which the reader has made by editing `before`.
    pub fn record(self, before: &str, now: &str) {
        // A form's text is only a part of its data, all of which is in the link.
        if self.page.with_untracked(PageState::has_form) {
            return;
        }
        let mut drafts = self.load();
        drafts.record(before, now);
        let is_stored = Store::Lasting.set(&self.key(), &drafts.write()) && drafts.has(now);
        self.has_failed.set(!is_stored && !now.trim().is_empty());
        self.changed.notify();
    }

    /// Stores a text that has replaced `before` without typing, if it is too long for the link.
    pub fn note_change(self, before: &str, now: &str) {
        if self.page.with_untracked(|state| state.edited_run().data_missing_from_link().is_some()) {
            self.record(before, now);
        }
    }

    /// Shows a message while the text is too long for a link, which says where it is kept. An
    /// embedded figure shows none, since its readers share no links.
    pub fn warn_of_long_text(self) {
        const TOO_LONG: &str = "Your text is too long for a link";
        const STORED: &str = "this browser keeps it. To share it, copy the text itself";
        const NOT_STORED: &str = "only this tab keeps it, because the browser’s storage is full \
                                  or blocked. Copy the text before you close the tab";

        let is_long = self.page.input_memo(|state| state.run().data_missing_from_link().is_some());
        let warning = Memo::new(move |_| {
            if !is_long.get() || frame::embedded() {
                return None;
            }
            Some(if self.has_failed.get() { NOT_STORED } else { STORED })
        });
        effect(move || {
            let warning = warning.get();
            untrack(|| match warning {
                Some(why) => self.page.update(|state| state.messages.say(TOO_LONG, why)),
                None => self.page.update(|state| state.messages.forget(TOO_LONG)),
            });
        });
    }
}

/// A button for each stored text but the one in the editor.
#[component]
pub fn EarlierTexts() -> impl IntoView {
    let editor = use_editor();
    let store = editor.drafts;
    let texts = Memo::new(move |_| {
        store.changed.track();
        let shown = editor.text();
        let Drafts(stored) = store.load();
        stored.into_iter().filter(|text| *text != shown).collect::<Vec<_>>()
    });
    let last_erased = State::new(None);
    let buttons = move |text: String| {
        let title = shortened(text.trim_start().lines().next().unwrap_or_default(), TITLE_LETTERS);
        let size = count(text.lines().count(), "line");
        let label = format!("Erase “{title}”");
        let erased = text.clone();
        let erase = move |event: ev::MouseEvent| {
            // The second half of a double click would hit the next text.
            if event.detail() <= 1 {
                store.erase(&erased);
                last_erased.set(Some(erased.clone()));
            }
        };
        view! {
            <span class="earlier-text">
                <button type="button" on:click=move |_| editor.set_text(&text)>
                    <small>{size}</small>
                    <code>{title}</code>
                </button>
                <button type="button" aria-label=label on:click=erase>"✕"</button>
            </span>
        }
    };
    let undo = move |_| {
        if let Some(text) = last_erased.get_untracked() {
            store.record("", &text);
            last_erased.set(None);
        }
    };
    let is_full = move || store.has_failed.get() && !frame::embedded();
    let is_empty = move || texts.with(Vec::is_empty) && last_erased.get().is_none() && !is_full();
    let remark = move || if is_full() { NOT_KEPT } else { "Kept in this browser" };
    let list = move |texts: Vec<String>| texts.into_iter().map(buttons).collect_view();
    let shelf = move || {
        view! {
            <div class="pad-examples pad-earlier" role="group" aria-label="Your earlier texts">
                <p>
                    <b>"Your earlier texts"</b>
                    <small prop:textContent=remark />
                </p>
                <div class="contents">
                    <Show when=move || last_erased.get().is_some()>
                        <button type="button" on:click=undo>"Undo erasing"</button>
                    </Show>
                </div>
                <div class="contents">
                    <Remount on=texts children=list />
                </div>
            </div>
        }
    };
    view! {
        <div class="contents">
            <Show when=move || !is_empty()>{shelf()}</Show>
        </div>
    }
}
