//! Connects the controls of a lesson step, and its task, to the step's simulation.
//!
//! `crate::markup` renders the elements, often at build time. This file finds them in the page and
//! adds their behaviour. A change by the reader is an "attempt": the step's run with that change.

use super::{slider, transport};
use crate::markup::handle;
use crate::state::steps::attempt;
use crate::state::steps::{feedback, pressing};
use crate::web::dom::bind::{Bound, target_of};
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::state::{PageContext, PageState, Phase, use_page};
use explainer::{ActionButton, SettingSpec, View};
use leptos::ev;
use leptos::prelude::*;
use teaching::lesson::control::{option_after, with_typed};
use teaching::lesson::{Input, SheetNumber, Stops};
use teaching::snapshots::Screen;
use teaching::{Step, prose};

/// Binds the controls within `root`, if it has any.
pub fn bind(root: &Bound, page: PageContext, step: &'static Step) {
    let Some(controls) = root.try_find(handle::CONTROLS) else { return };
    controls.flag("inert", move || page.phase() == Phase::Unanswered);
    let schema = page.run().with_untracked(|player| player.schema()).unwrap_or_default();
    for element in &controls.find_all(handle::CONTROL) {
        let index: Option<usize> = element.data(handle::CONTROL).parse().ok();
        let Some(control) = index.and_then(|index| step.controls.get(index)) else { continue };
        match control.input(schema) {
            Ok(Input::Slider { index, spec }) => bind_slider(element, page, spec, index),
            Ok(Input::Choice { index, spec, .. }) => bind_choice(element, page, spec, index),
            Ok(Input::Toggle { index, spec, options }) => {
                bind_toggle(element, page, spec, move || {
                    option_after(&options, setting(page, index)).cloned().unwrap_or_default()
                });
            }
            Ok(Input::Button { action }) => {
                bind_button(element, page, action, prose::plain(&control.label, &[]))
            }
            Ok(Input::Stops(stops)) => bind_stops(element, page, stops),
            Ok(Input::SheetNumber { name }) => bind_sheet_number(element, page, name),
            Ok(Input::Text { start }) => bind_text(root, element, page, start),
            Ok(Input::Handles) => bind_handles(element, page),
            Err(_) => {}
        }
    }
}

/// A setting's value. The caller reruns after input, but not while time passes.
fn setting(page: PageContext, index: usize) -> i64 {
    page.input_changes();
    page.with_untracked(|state| state.run().setting_value(index))
}

/// What is in a prerendered field or list. The reader may have entered it before the figure had its
/// run.
fn value_of(field: &Bound) -> String {
    field.element().and_then(|input| browser::field(input, "value").as_string()).unwrap_or_default()
}

fn bind_slider(element: &Bound, page: PageContext, spec: SettingSpec, index: usize) {
    let set = move |value| page.update(|state| state.attempt_setting(spec.key, &spec.write(value)));
    let shown = slider::bind_slider(
        &element.find(handle::CONTROL_INPUT),
        spec,
        move || setting(page, index),
        set,
        || (),
    );
    element.find(handle::CONTROL_VALUE).text(move || spec.show(shown.get()));
}

/// A disabled button keeps the focus. Its tooltip says why it is disabled, and so does a press.
fn bind_button(element: &Bound, page: PageContext, action: &'static str, label: String) {
    let why_disabled = page.memo(move |state| pressing::why_disabled(state, action));
    element
        .attr("aria-disabled", move || why_disabled.get().map(|_| "true".into()))
        .attr("title", move || why_disabled.get().map(|why| format!("Not now: {why}.")))
        .on(ev::click, move |_| page.update(|state| state.act_named(action, &label)));
}

/// A button that cycles through a setting's options. `next` gives the value and the label of the
/// option that a press chooses.
fn bind_toggle(
    element: &Bound,
    page: PageContext,
    spec: SettingSpec,
    next: impl Fn() -> (i64, String) + Clone + 'static,
) {
    let next_for_label = next.clone();
    element.text(move || {
        let (_, label) = next_for_label();
        label
    });
    element.on(ev::click, move |_| {
        let (value, _) = next();
        page.update(|state| attempt::replay_with_setting(state, spec.key, &spec.write(value)));
    });
}

/// A choice is either a list or a row of buttons.
fn bind_choice(element: &Bound, page: PageContext, spec: SettingSpec, index: usize) {
    let chosen = move || spec.write(setting(page, index));
    let choose = move |value: &str| page.update(|state| state.attempt_setting(spec.key, value));
    if let Some(list) = element.try_find(handle::CONTROL_LIST) {
        list.prop("value", chosen).on(ev::change, move |event| choose(&event_target_value(&event)));
        return;
    }
    for button in element.find_all(handle::CONTROL_OPTION) {
        let value = button.data(handle::CONTROL_OPTION);
        let button_value = value.clone();
        button
            .attr("aria-pressed", move || Some((chosen() == button_value).to_string()))
            .on(ev::click, move |_| choose(&value));
    }
}

/// A slider with named positions ("stops"). It starts at the position of the step's own run.
fn bind_stops(element: &Bound, page: PageContext, stops: Stops<'static>) {
    let labels: Vec<String> = (0..=stops.last()).map(|it| stops.label(it).into()).collect();
    let labels = move || labels.clone();
    let initial = stops.own;
    let stops = StoredValue::new(stops);
    let position = move || {
        page.attempt()
            .and_then(|attempt| stops.try_with_value(|stops| stops.position_in(&attempt)))
            .unwrap_or(initial)
    };
    let set = move |to| {
        page.update(|state| {
            attempt::attempt_anew(state, &|attempt| {
                _ = stops.try_with_value(|stops| stops.choose(to, attempt))
            })
        })
    };
    let word =
        slider::bind_word_slider(&element.find(handle::CONTROL_INPUT), labels, position, set);
    element.find(handle::CONTROL_VALUE).text(move || word.get());
}

/// A slider for the number with this name in a calculator's text.
fn bind_sheet_number(element: &Bound, page: PageContext, name: &'static str) {
    let Some(Ok(number)) = page.extras().with_untracked(|run| SheetNumber::find(run, name)) else {
        return;
    };
    let values = number.values.clone();
    let first = page.extras().with_untracked(|run| number.position_in(run)).flatten().unwrap_or(0);
    let number = StoredValue::new(number);
    let position = move || {
        page.extras()
            .with_editor(|run| number.try_with_value(|number| number.position_in(run))?)
            .flatten()
    };
    let set = move |to| {
        page.update(|state| {
            if let Some(Err(why)) =
                number.try_with_value(|number| attempt::attempt_sheet_number(state, number, to))
            {
                state.messages.refuse(name, &why);
            }
        });
    };
    slider::bind_word_slider(
        &element.find(handle::CONTROL_INPUT),
        move || values.clone(),
        move || position().unwrap_or(first),
        set,
    );
    let value = move || {
        page.extras()
            .with_editor(|run| number.try_with_value(|number| number.value_in(run)))
            .flatten()
    };
    element.find(handle::CONTROL_VALUE).text(move || value().unwrap_or_default());
}

/// A text field whose content completes the action that begins with `start`.
fn bind_text(root: &Bound, element: &Bound, page: PageContext, start: &'static str) {
    let field = element.find(handle::CONTROL_INPUT);
    let typed = field.clone();
    let send = move || match value_of(&typed).trim() {
        "" => typed.focus(),
        text => page.update(|state| state.act_named(&with_typed(start, text), text)),
    };
    let on_enter = send.clone();
    field.on(ev::keydown, move |event| {
        if event.key() == "Enter" {
            on_enter();
        }
    });
    element.find(handle::CONTROL_BUTTON).on(ev::click, move |_| send());
    // The picture of such a step shows a text field too, so a click in it focuses the real one. A
    // tap does not, because it would open a keyboard over the picture.
    root.on(ev::pointerup, move |event| {
        if event.pointer_type() == "mouse" && target_of(&event, "canvas").is_some() {
            // The picture stays in view, even if the field is below the window.
            let y = browser::scroll_y();
            field.focus();
            browser::scroll_to(y);
        }
    });
}

/// A list of the actions that clicks in the picture can take ("handles"), and a button that takes
/// the chosen one.
fn bind_handles(element: &Bound, page: PageContext) {
    let list = element.find(handle::CONTROL_LIST);
    list.fill(HandleOptions);
    element.find(handle::CONTROL_BUTTON).on(ev::click, move |_| {
        let action = value_of(&list);
        if !action.is_empty() {
            page.update(|state| state.act(&action));
        }
    });
}

#[component]
fn HandleOptions() -> impl IntoView {
    let page = use_page();
    let options = move || {
        let options: Vec<_> =
            handles(page).into_iter().map(|button| (button.act, button.label)).collect();
        if options.is_empty() {
            vec![(String::new(), "Nothing to press now".into())]
        } else {
            options
        }
    };
    let option =
        |(action, label): (String, String)| view! { <option value=action>{label}</option> };
    view! { <For each=options key=Clone::clone children=option /> }
}

/// Binds a task's help within `root`. `is_solved` becomes true when the goal is met or skipped, and
/// stays so.
pub fn bind_task(root: &Bound, page: PageContext) {
    let meets_goal = page.memo(verdict_on_attempt);
    effect(move || {
        if meets_goal.get() == Some(true) && !page.is_solved() {
            page.update(|state| state.lesson.is_solved = true);
        }
    });
    let help = root.find(handle::TASK_HELP);
    help.find(handle::TASK_STATE)
        .flag("data-done", move || meets_goal.get() == Some(true))
        .text(verdict_text(page, "Done: this run meets the goal."));
    help.find(handle::SOLVE).on(ev::click, move |_| page.update(attempt::show_solution));
    transport::bind_reset_button(&help.find(handle::RESET), page);
}

/// Whether the reader's run meets the goal. There is no verdict before their first attempt.
fn verdict_on_attempt(state: &PageState) -> Option<bool> {
    if state.lesson.attempt.is_some() { attempt::meets_goal(state) } else { None }
}

/// What a task says about the reader's run: `on_success`, or why it misses the goal.
pub fn verdict_text(page: PageContext, on_success: &'static str) -> impl Fn() -> String + Copy {
    // Advice is tried in simulations of its own, so the text is made only once for each attempt.
    let judged = page.memo(|state| (verdict_on_attempt(state), state.lesson.attempt.clone()));
    move || match judged.with(|(verdict, _)| *verdict) {
        Some(true) => on_success.into(),
        Some(false) => page.with_untracked(feedback::feedback_on_miss),
        None => String::new(),
    }
}

/// The actions that a click in the picture can take.
fn handles(page: PageContext) -> Vec<ActionButton> {
    let scene = page
        .pictures()
        .scene_for(&View { parts: page.parts(), ..Screen::POST.view() })
        .unwrap_or_default();
    page.with(|state| teaching::lesson::control::handles(state.run(), &scene))
}
