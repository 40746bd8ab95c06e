//! Input fields for texts that belong to the simulation ("world"), such as the replicas of a shared
//! document. Each edit becomes an action. The simulation may change the text too, as when another
//! replica's edit arrives, and the field then follows without losing the reader's selection.

use crate::web::dom::focus::has_focus;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageContext, use_page};
use explainer::{Edit, TextField};
use leptos::html;
use leptos::prelude::*;
use web_sys::HtmlInputElement;

#[component]
pub fn TextFields() -> impl IntoView {
    let labels = use_page().memo(|state| {
        state.run().text_fields().into_iter().map(|field| field.label).collect::<Vec<_>>()
    });
    let input = |(index, label)| view! { <TextInput index label /> };
    view! {
        <div class="typing">
            <Remount on=labels let:labels>
                {labels.into_iter().enumerate().map(input).collect_view()}
            </Remount>
        </div>
    }
}

#[component]
fn TextInput(index: usize, label: String) -> impl IntoView {
    let page = use_page();
    let input = NodeRef::new();
    let field = Field {
        page,
        index,
        input,
        shown: StoredValue::default(),
        is_composing: StoredValue::new(false),
    };
    effect(move || {
        page.track();
        field.show();
    });
    view! {
        <label>
            <span>{label.clone()}</span>
            <input
                class="text"
                aria-label=label
                placeholder="Type here"
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                node_ref=input
                on:compositionstart=move |_| field.set_composing(true)
                on:compositionend=move |_| field.set_composing(false)
                on:input=move |_| field.send_edit()
            />
        </label>
    }
}

/// Where the selection starts and ends, in characters. The browser counts units of UTF-16.
fn selection(input: &HtmlInputElement, text: &str) -> [usize; 2] {
    [input.selection_start(), input.selection_end()].map(|units| {
        let units = units.ok().flatten().unwrap_or(0);
        char::decode_utf16(text.encode_utf16().take(units as usize)).count()
    })
}

#[derive(Clone, Copy)]
struct Field {
    page: PageContext,
    index: usize,
    input: NodeRef<html::Input>,
    /// What the input held before the reader's latest edit.
    shown: StoredValue<String>,
    /// Whether an input method is composing a word, which a change of the input's text would break
    /// off.
    is_composing: StoredValue<bool>,
}

impl Field {
    fn in_world(&self) -> Option<TextField> {
        self.page.run().with_untracked(|player| player.text_fields().into_iter().nth(self.index))?
    }

    /// Shows the text of the world, and keeps the selection on the same characters.
    fn show(&self) {
        let Some(input) = self.input.get() else { return };
        if self.is_composing.get_value() {
            return;
        }
        let Some(TextField { text, .. }) = self.in_world() else { return };

        let typed = input.value();
        if typed != text {
            let arrived = Edit::between(&typed, &text, 0);
            // Where a position in the old text is in the new one, in UTF-16 units.
            let moved = |position| {
                let before = text.chars().take(arrived.moves(position));
                before.map(char::len_utf16).sum::<usize>() as u32
            };
            let [start, end] = selection(&input, &typed).map(moved);
            input.set_value(&text);
            // Safari gives the focus to a field whose selection is set.
            if has_focus(&input) {
                let _ = input.set_selection_range(start, end);
            }
        }
        self.shown.set_value(text);
    }

    /// Passes the reader's latest edit to the simulation.
    fn send_edit(&self) {
        // The input may be gone, since removing it ends its composition, which also calls this.
        let Some(input) = self.input.try_get_untracked().flatten() else { return };
        let typed = input.value();
        let shown = self.shown.get_value();
        self.shown.set_value(typed.clone());
        let [_, caret] = selection(&input, &typed);
        let edit = Edit::between(&shown, &typed, caret);
        if !edit.is_empty()
            && let Some(field) = self.in_world()
        {
            self.page.update(|state| {
                state.act_named(&field.action(&shown, &edit), &field.label);
                // Until the run has the edit, `show` would take it back and leave the caret before
                // it.
                state.finish_work();
            });
        }
        // This also takes back an edit that was refused.
        self.show();
    }

    fn set_composing(&self, on: bool) {
        self.is_composing.set_value(on);
        // Some browsers report the last edit of a composition only after its end.
        self.send_edit();
    }
}
