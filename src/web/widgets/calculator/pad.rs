//! A calculator's editor. Each line has its result beside it (below it on a phone), and the current
//! line's step-by-step calculation appears below the editor.

use super::buttons::{CopyButtons, Examples, Questions};
use super::details::Details;
use super::editor::{Editor, provide_editor, use_editor};
use super::names::{Autocomplete, LIST_ID, NameList};
use super::roles::{self, RoleButtons};
use super::rows::{self, Line};
use crate::web::dom::bind::body;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::rows::bind_rows;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use crate::web::state::{Side, use_page};
use explainer::page::Total;
use leptos::prelude::*;
use leptos::{ev, html};
use web_sys::Element;

/// The editor in a tab or an embed.
#[component]
pub fn Pad() -> impl IntoView {
    provide_editor();
    view! {
        <div class="pad-head">
            <Heading />
        </div>
        <Paper />
        <Questions />
        <RoleButtons />
        <TotalRow />
        <Details class="pad-under" />
        <Examples />
        <CopyButtons />
    }
}

#[component]
pub fn Heading() -> impl IntoView {
    let page = use_page();
    let label = use_editor().label;
    let title = move || {
        if !page.is_comparing() {
            return label.to_string();
        }
        match page.edited_side() {
            Side::First => format!("{label}: A"),
            Side::Second => format!("{label}: B"),
        }
    };
    view! { <h2 class="small" prop:textContent=title /> }
}

/// The text field, which is transparent. Rows behind it show the text, so that results and error
/// marks can appear inline.
#[component]
pub fn Paper() -> impl IntoView {
    let page = use_page();
    let editor = use_editor();
    let scrolled_px = State::new(0);
    let scrolled =
        move |event: ev::Event| _ = scrolled_px.set(event_target::<Element>(&event).scroll_left());
    let lines_ref = NodeRef::<html::Div>::new();
    let lines = Memo::new(move |_| {
        Line::all(&editor.content(), editor.selected_line(), page.highlighted_subject())
    });
    bind_rows(lines_ref, lines, |line| view! { <rows::Row line /> });
    let names = Autocomplete::new();
    // A new sheet is ready for typing.
    if !frame::embedded() && untrack(|| editor.content().text.is_empty()) {
        Timer::new().start(0, move || editor.focus());
    }
    keep_place_as_question_closes(editor);
    let typed = move |event: ev::Event| {
        editor.type_text(&event_target_value(&event));
        names.update(lines_ref);
    };
    let pressed = move |event: ev::KeyboardEvent| {
        roles::handle_key(editor, &event);
        if !event.default_prevented() {
            names.handle_key(&event);
        }
    };
    view! {
        <div
            class="pad-paper"
            data-no-draft=""
            class:ranged=move || rows::has_wide_results(&editor.content())
            class:with-roles=move || editor.content().notes.iter().any(|note| !note.role.is_empty())
        >
            <div
                node_ref=lines_ref
                class="pad-lines"
                aria-hidden="true"
                style=("--left", move || format!("{}px", scrolled_px.get()))
            />
            <textarea
                node_ref=editor.field
                aria-label=editor.label
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                rows=move || editor.content().notes.len().max(1).to_string()
                on:beforeinput=move |event| editor.check_insertion(&event)
                aria-autocomplete="list"
                aria-controls=LIST_ID
                aria-activedescendant=move || names.chosen_id()
                on:input=typed
                on:keydown=pressed
                on:focusout=move |_| names.close()
                on:keyup=move |_| editor.follow_caret()
                on:click=move |_| editor.follow_caret()
                on:focus=move |_| editor.follow_caret()
                on:blur=move |_| editor.set_caret_line(None)
                on:scroll=scrolled
            />
            <NameList names />
        </div>
    }
}

/// Typing can close a question. On a phone, that changes the height of what is above the editor, so
/// the page scrolls to keep the text under the reader's hands.
fn keep_place_as_question_closes(editor: Editor) {
    let top = move || {
        let field = editor.field.try_get_untracked()??;
        field.matches(":focus").ok()?.then(|| field.get_bounding_client_rect().top())
    };
    let top_at_keystroke = StoredValue::new(None);
    body().on(ev::beforeinput, move |_| top_at_keystroke.set_value(top()));

    let has_question = use_page().memo(|state| state.question().is_some());
    effect(move || {
        // Subscribes to the question.
        has_question.get();
        let Some(before) = top_at_keystroke.write_value().take() else { return };
        request_animation_frame(move || {
            if let Some(now) = top() {
                browser::scroll_to(browser::scroll_y() + now - before);
            }
        });
    });
}

#[component]
pub fn TotalRow() -> impl IntoView {
    let editor = use_editor();
    let total = Memo::new(move |_| editor.content().total.clone());
    let words = |Total { label, value, detail, left_out }| {
        view! {
            <p>
                <b>{label}</b>
                <small>{detail}</small>
                <small class="left-out">{left_out}</small>
            </p>
            <strong>{value}</strong>
        }
    };
    view! {
        <div class="pad-total">
            <Remount on=total let:total>{total.map(words)}</Remount>
        </div>
    }
}
