//! A form that follows the run and sends its commands. Its controls have no listeners: the form
//! handles their events, and finds the command's key in the attribute `data-key`.

use super::controls::{self, FormRow, PRINT, Refusal, SHARE};
use super::press::{self, Press};
use super::{clock, options};
use crate::web::dom::bind::target_of;
use crate::web::dom::owned::{Timer, effect, keep, listen};
use crate::web::dom::rows::bind_rows;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use crate::web::state::{Dialog, PageContext, use_page};
use crate::web::widgets::field::check_length;
use crate::web::widgets::open_work::NewWorkButton;
use explainer::form::{Command, Control, Form, Reveal};
use explainer::player::HistoryDirection;
use gloo_timers::callback::Interval;
use leptos::prelude::*;
use leptos::{ev, html};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};

const CLOCK_TICK_MS: u32 = 1_000;

/// The form's controls, with “New design”, Undo and Redo above them.
#[component]
pub fn FormPanel() -> impl IntoView {
    let page = use_page();
    listen(&window(), ev::pagehide, |_| clock::stop());
    on_cleanup(clock::stop);
    let refusal = State::new(None);
    let revert = move |direction| {
        refusal.set(None);
        page.update(|state| state.revert(direction));
    };
    listen(&window(), ev::keydown, move |press| {
        let is_undo =
            (press.ctrl_key() || press.meta_key()) && press.key().eq_ignore_ascii_case("z");
        // A field undoes its own typing, and the calculator's editor may have handled the key.
        if is_undo && !browser::is_typing() && !press.default_prevented() {
            press.prevent_default();
            revert(if press.shift_key() {
                HistoryDirection::Forward
            } else {
                HistoryDirection::Back
            });
        }
    });
    let button = |label: &'static str, direction| {
        let disabled = move || {
            if page.with(|state| state.can_revert(direction)) { None } else { Some("true") }
        };
        view! {
            <button
                type="button"
                class="linkish"
                aria-disabled=disabled
                on:click=move |_| revert(direction)
            >
                {label}
            </button>
        }
    };
    view! {
        <div class="bench-undo">
            {(!frame::embedded()).then(|| view! { <NewWorkButton class="linkish new-work" /> })}
            {button("Undo", HistoryDirection::Back)}
            {button("Redo", HistoryDirection::Forward)}
        </div>
        <Controls refusal pick=|form| form.controls />
    }
}

/// The form's controls that `pick` returns.
#[component]
pub fn Controls(refusal: State<Option<Refusal>>, pick: fn(Form) -> Vec<Control>) -> impl IntoView {
    let page = use_page();
    let press = press::track_release();
    // During a press the form does not change, so that the control stays under the pointer.
    let shown = Memo::new(move |before: Option<&(Vec<Control>, Option<Refusal>)>| {
        match (press.get(), before) {
            (Press::Held | Press::Key | Press::Cancelled, Some(before)) => before.clone(),
            _ => (pick(form_of(page)), refusal.get()),
        }
    });
    let now_s = State::new(clock::read(page));
    keep(Interval::new(CLOCK_TICK_MS, move || _ = now_s.set(clock::read(page))));
    let rows = Memo::new(move |_| {
        let (controls, refusal) = shown.get();
        if controls.iter().any(|control| matches!(control, Control::Clock { .. })) {
            // Subscribes to the clock's ticks.
            now_s.get();
        }
        controls::rows(controls, refusal, clock::read(page))
    });
    let rows_ref = NodeRef::new();
    bind_rows(rows_ref, rows, |row| view! { <FormRow row /> });
    scroll_to_top_when_changed(move || shown.with(|(controls, _)| title_of(controls)), rows_ref);

    let send = move |command: Command| {
        let why = check_length(&command.value)
            .map_err(String::from)
            .and_then(|()| submit(page, command.clone()))
            .err();
        if why.is_some() && press.get_untracked() == Press::Held {
            press.set(Press::Cancelled);
        }
        refusal.set(why.map(|why| Refusal { command, why }));
    };
    let pressed = move |event: ev::MouseEvent| {
        // An open list swallows the `mouseup` that would end the press.
        let is_list = target_of(&event, "select").is_some();
        if !is_list && target_of(&event, "button, a, label").is_some() {
            press.set(Press::Held);
        }
    };
    let clicked = move |event: ev::MouseEvent| {
        if press.get_untracked() == Press::Cancelled {
            return event.prevent_default();
        }
        match key_of(&event, "button").as_deref() {
            Some(PRINT) => browser::print(),
            Some(SHARE) => page.open_dialog(Dialog::Share),
            Some(key) => send(Command::new(key, "")),
            None => {}
        }
    };
    let key_timer = Timer::new();
    let changed = move |event: ev::Event| {
        if let Some(key) = key_of(&event, "input, select") {
            press::hold_for_key(press, key_timer);
            send(Command::new(&key, &value_of(&event)));
        }
    };
    let focused = move |event: ev::FocusEvent| {
        if press.get_untracked() == Press::None {
            select_if_rebuilt(&event);
        }
    };
    view! {
        <div
            node_ref=rows_ref
            class="bench-rows"
            on:mousedown=pressed
            on:click=clicked
            on:change=changed
            on:focusin=focused
        />
    }
}

/// Subscribes the caller to everything that the form can depend on.
pub fn form_of(page: PageContext) -> Form {
    page.track();
    page.extras().with_editor(|player| player.form()).flatten().unwrap_or_default()
}

/// Carries out a command, and scrolls to its result.
pub fn submit(page: PageContext, command: Command) -> Result<(), String> {
    let command = Command { clock_s: clock::read(page), ..command };
    if let Some(reveal) = page.try_update(|state| state.submit(command)).transpose()? {
        // Scrolling waits until the form shows the result. This is no `Timer`, because the command
        // may remove the component that has sent it, and its timers with it.
        browser::after_ms(0, move || scroll_to(reveal));
    }
    Ok(())
}

/// The key of the control that an event comes from, if the control is one of `elements`.
fn key_of(event: &ev::Event, elements: &str) -> Option<String> {
    target_of(event, elements)?.get_attr("data-key")
}

fn value_of(event: &ev::Event) -> String {
    let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
    match input.filter(|input| input.type_() == "checkbox") {
        Some(tick_box) => if tick_box.checked() { "on" } else { "off" }.into(),
        None => event_target_value(event),
    }
}

/// A rebuilt field gets its focus back with the caret at the start, where typing would go in front
/// of the old value. Its text is selected instead, as after the Tab key.
fn select_if_rebuilt(event: &ev::Event) {
    if let Some(field) = event.target().and_then(|it| it.dyn_into::<HtmlInputElement>().ok())
        && field.selection_end() == Ok(Some(0))
    {
        field.select();
    }
}

fn title_of(controls: &[Control]) -> Option<String> {
    controls.iter().find_map(|control| {
        if let Control::Title(title) = control { Some(title.clone()) } else { None }
    })
}

fn scroll_to(reveal: Reveal) {
    let selector = match reveal {
        Reveal::Nothing => return,
        Reveal::Picture => ".stage-card .pictures",
        Reveal::Options => ".board-options",
    };
    let Ok(Some(element)) = document().query_selector(selector) else { return };
    if reveal == Reveal::Options {
        options::focus();
    }
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Scrolls the panel to its top when the form's title changes, which means a new page of the form.
fn scroll_to_top_when_changed(
    title: impl Fn() -> Option<String> + 'static,
    rows: NodeRef<html::Div>,
) {
    let shown = RefCell::new(None);
    effect(move || {
        let title = title();
        let previous_title = shown.replace(title.clone());
        let is_new_page = previous_title.is_some() && previous_title != title;
        if is_new_page
            && let Some(panel) =
                rows.get_untracked().and_then(|rows| rows.closest(".side > .panel").ok()?)
        {
            // This waits until the new rows are in the page.
            queue_microtask(move || {
                panel.set_scroll_top(0);
                // On a phone, the whole page scrolls.
                if panel.get_bounding_client_rect().top() < 0.0 {
                    panel.scroll_into_view();
                }
            });
        }
    });
}
