//! Autocompletion in a calculator's editor: the list of known names that appears below the line
//! that is being typed.

use super::editor::{Editor, use_editor};
use crate::state::completion::Completion;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, use_page};
use explainer::page::KnownName;
use leptos::prelude::*;
use leptos::{ev, html};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

pub const LIST_ID: &str = "pad-names";

#[derive(Clone, Copy)]
pub struct Autocomplete {
    page: PageContext,
    editor: Editor,
    completion: State<Completion>,
    /// `None` until an arrow key chooses a name, so that Enter still begins a line.
    chosen: State<Option<usize>>,
    /// The lower edge of the caret's line.
    top_px: State<i32>,
}

impl Autocomplete {
    pub fn new() -> Autocomplete {
        Autocomplete {
            page: use_page(),
            editor: use_editor(),
            completion: State::new(Completion::default()),
            chosen: State::new(None),
            top_px: State::new(0),
        }
    }

    /// Updates the list and its position after a keystroke. `lines` has an element for each line.
    pub fn update(self, lines: NodeRef<html::Div>) {
        let Some((line, caret)) = self.editor.selected_line().zip(self.editor.caret()) else {
            return;
        };
        let known = self.page.with_untracked(|state| {
            let run = state.edited_run();
            run.extras().map_or(Vec::new(), |run| run.known_names(line))
        });
        let row = lines
            .get_untracked()
            .and_then(|lines| lines.children().item(line as u32)?.dyn_into::<HtmlElement>().ok());
        // A line that was just pasted has no row yet, and needs no names.
        let Some(row) = row else { return self.close() };
        self.top_px.set(row.offset_top() + row.offset_height());
        self.chosen.set(None);
        self.completion.set(Completion::at(&self.editor.text(), caret, &known));
    }

    pub fn close(self) {
        self.chosen.set(None);
        self.completion.set(Completion::default());
    }

    fn accept(self, nth: usize) {
        if let Some((text, caret)) = self.completion.get_untracked().accepted(nth) {
            self.editor.set_text(&text);
            self.editor.move_caret(caret);
        }
        self.close();
    }

    pub fn handle_key(self, event: &ev::KeyboardEvent) {
        let count = self.completion.get_untracked().names.len();
        if count == 0 || event.is_composing() {
            return;
        }
        match (&*event.key(), self.chosen.get_untracked()) {
            ("ArrowDown", chosen) => {
                _ = self.chosen.set(Some(chosen.map_or(0, |nth| (nth + 1) % count)))
            }
            ("ArrowUp", Some(nth)) => _ = self.chosen.set(nth.checked_sub(1)),
            ("Tab", chosen) if !event.shift_key() => self.accept(chosen.unwrap_or(0)),
            ("Enter", Some(nth)) => self.accept(nth),
            ("Escape", _) => self.close(),
            _ => return self.close(),
        }
        event.prevent_default();
    }

    pub fn chosen_id(self) -> Option<String> {
        self.chosen.get().map(option_id)
    }
}

fn option_id(nth: usize) -> String {
    format!("{LIST_ID}-{nth}")
}

#[component]
pub fn NameList(names: Autocomplete) -> impl IntoView {
    let matches = Memo::new(move |_| names.completion.get().names);
    // A button may change the text while the field keeps the focus.
    listen(&document(), ev::click, move |_| names.close());
    let list = NodeRef::<html::Div>::new();
    let after_rendering = Timer::new();
    effect(move || {
        if let Some(list) = list.get()
            && !matches.with(Vec::is_empty)
        {
            after_rendering.start(0, move || browser::scroll_to_show(&list));
        }
    });
    let option = move |(nth, KnownName { name, value })| {
        let is_chosen = move || (names.chosen.get() == Some(nth)).to_string();
        view! {
            <div
                role="option"
                id=option_id(nth)
                aria-selected=is_chosen
                on:click=move |_| names.accept(nth)
            >
                <code>{name}</code>
                <small>{value}</small>
            </div>
        }
    };
    view! {
        // The field keeps the focus during a press.
        <div
            id=LIST_ID
            node_ref=list
            role="listbox"
            aria-label="Known names"
            hidden=move || matches.with(Vec::is_empty)
            style:top=move || format!("{}px", names.top_px.get())
            on:mousedown=|event| event.prevent_default()
        >
            <Remount on=matches let:matches>
                {matches.into_iter().enumerate().map(option).collect_view()}
            </Remount>
        </div>
    }
}
