//! Input fields for texts that belong to the simulation ("world"), such as the replicas of a shared
//! document. Each edit becomes an action. The simulation may change the text too, as when another
//! replica's edit arrives, and the field then follows without losing the reader's selection.

use crate::web::dom::caret;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageContext, use_page};
use explainer::{Edit, TextField};
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn TextFields() -> impl IntoView {
    let labels = use_page().memo(|state| {
        state.run().text_fields().into_iter().map(|field| field.label).collect::<Vec<_>>()
    });
    let input = |(index, label)| view! { <TextInput index label /> };
    view! {
        <div class="typing" data-no-draft="">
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

        if input.value() != text {
            caret::set_text(&input, &text);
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
        let [_, caret] = caret::selection(&input);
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
