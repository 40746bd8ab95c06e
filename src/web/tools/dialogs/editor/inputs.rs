//! The kinds of input that the figure editor's panes share.

use super::state::use_editor;
use crate::export::draft::Draft;
use explainer::words::capitalised;
use leptos::prelude::*;

/// A heading with a remark at its right.
#[component]
pub fn Heading(title: &'static str, #[prop(into)] remark: TextProp) -> impl IntoView {
    let remark = Memo::new(move |_| remark.get().to_string());
    view! {
        <div class="editor-heading">
            <h3>{title}</h3>
            <span prop:textContent=move || remark.get() />
        </div>
    }
}

/// A heading beside its input.
#[component]
pub fn Row(title: &'static str, children: Children) -> impl IntoView {
    view! {
        <div class="editor-row">
            <h3>{title}</h3>
            {children()}
        </div>
    }
}

/// Buttons of which one is pressed, for a field of the draft.
#[component]
pub fn Switch<T: Copy + PartialEq + Send + 'static>(
    label: &'static str,
    choices: &'static [(T, &'static str)],
    field: fn(&mut Draft) -> &mut T,
) -> impl IntoView {
    let editor = use_editor();
    let buttons = choices.iter().map(|&(choice, name)| {
        let is_pressed = move || (*field(&mut editor.draft.get()) == choice).to_string();
        let choose = move |_| editor.edit(&|draft| *field(draft) = choice);
        view! { <button type="button" aria-pressed=is_pressed on:click=choose>{name}</button> }
    });
    view! {
        <div class="editor-switch" role="group" aria-label=label>{buttons.collect_view()}</div>
    }
}

/// A button that is pressed while something holds for the draft.
#[component]
pub fn Toggle(
    #[prop(into)] label: String,
    is_on: impl Fn(&Draft) -> bool + Send + 'static,
    toggle: impl Fn(&mut Draft) + 'static,
) -> impl IntoView {
    let editor = use_editor();
    let is_pressed = move || is_on(&editor.draft.get()).to_string();
    view! {
        <button type="button" aria-pressed=is_pressed on:click=move |_| editor.edit(&toggle)>
            {label}
        </button>
    }
}

/// The line below a field that says what is wrong with it.
#[component]
pub fn Mistake(
    #[prop(optional)] id: Option<String>,
    text: impl Fn() -> Option<String> + Send + 'static,
) -> impl IntoView {
    let text = move || capitalised(&text().unwrap_or_default());
    view! { <p class="editor-mistake" id=id aria-live="polite" prop:textContent=text /> }
}
