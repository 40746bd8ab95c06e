//! A slider and a field for each number of a calculator's text.

use super::buttons::CopyButtons;
use crate::state::editor;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::field::after_typing;
use crate::web::widgets::slider::bind_word_slider;
use explainer::Slider;
use leptos::prelude::*;
use leptos::{ev, html};
use std::ops::Range;
use web_sys::Element;

/// The number of sliders that are always shown. The rest are under “More numbers”.
const UNFOLDED: usize = 5;

#[component]
pub fn Sliders() -> impl IntoView {
    let page = use_page();
    let sliders = Memo::new(move |_| {
        page.run_on(page.edited_side())
            .extras()
            .with_editor(|player| player.sliders())
            .flatten()
            .unwrap_or_default()
    });
    view! {
        <p class="soft" hidden=move || !sliders.with(Vec::is_empty)>
            "Each number that you write into the sheet gets a slider here."
        </p>
        <Numbers sliders range=0..UNFOLDED />
        <CopyButtons />
        <MoreNumbers sliders />
    }
}

#[component]
fn MoreNumbers(sliders: Memo<Vec<Slider>>) -> impl IntoView {
    let count = Memo::new(move |_| sliders.with(Vec::len).saturating_sub(UNFOLDED));
    let is_open = State::new(false);
    let toggled = move |event: ev::Event| {
        _ = is_open.set(event_target::<Element>(&event).has_attribute("open"))
    };
    view! {
        <details class="fold" hidden=move || count.get() == 0 on:toggle=toggled>
            <summary prop:textContent=move || format!("More numbers ({})", count.get()) />
            <div class="contents">
                <Show when=move || is_open.get()>
                    <Numbers sliders range=UNFOLDED..usize::MAX />
                </Show>
            </div>
        </details>
    }
}

#[component]
fn Numbers(sliders: Memo<Vec<Slider>>, range: Range<usize>) -> impl IntoView {
    let Range { start, end } = range;
    let labels = Memo::new(move |_| {
        sliders.with(|sliders| {
            let in_range = sliders.iter().enumerate().take(end).skip(start);
            in_range.map(|(nth, slider)| (nth, slider.label.clone())).collect::<Vec<_>>()
        })
    });
    view! {
        <div class="contents">
            <Remount on=labels let:labels>
                {labels.into_iter().map(|(nth, label)| view! {
                    <Number sliders nth label />
                }).collect_view()}
            </Remount>
        </div>
    }
}

/// The label, the text field and the slider of the `nth` number.
#[component]
fn Number(sliders: Memo<Vec<Slider>>, nth: usize, label: String) -> impl IntoView {
    let page = use_page();
    let value = move || {
        sliders
            .with(|sliders| sliders.get(nth).map(|slider| slider.value.clone()).unwrap_or_default())
    };
    // Why the latest value was refused. Any change of the sliders clears it.
    let refusal = State::new(String::new());
    effect(move || {
        sliders.with(|_| ());
        refusal.set(String::new());
    });
    let set = move |value: String| {
        let error = page.try_update(|state| editor::slide(state, nth, &value).err()).flatten();
        refusal.set(error.unwrap_or_default());
    };
    // The stops are the values at which the slider can rest. They lie around the value, so they are
    // held while the slider is in use, or else the scale would shift under the thumb.
    let held_stops = State::new(None::<Vec<String>>);
    let stops = Memo::new(move |_| {
        let value = value();
        let held = held_stops.get().filter(|stops| stops.contains(&value));
        let offered = |state: &PageState| Some(state.edited_extras()?.slider_values(nth));
        held.or_else(|| page.with_untracked(offered)).unwrap_or_default()
    });
    let hold = move || _ = held_stops.set(Some(stops.get_untracked()));
    let name = label.clone();
    let id = move || format!("number-{nth}");
    view! {
        <div class="knob">
            <label for=id()>{label}</label>
            <input
                class="text"
                id=id()
                spellcheck="false"
                autocapitalize="off"
                aria-invalid=move || if refusal.get().is_empty() { None } else { Some("true") }
                prop:value=value
                on:change=after_typing(set)
            />
            <div
                class="track"
                on:keydown=move |_| hold()
                on:input=move |_| hold()
                on:focusout=move |_| _ = held_stops.set(None)
            >
                <Track label=name stops value on_move=set />
            </div>
            <p class="wrong" role="alert" prop:textContent=move || refusal.get() />
        </div>
    }
}

#[component]
fn Track(
    label: String,
    stops: Memo<Vec<String>>,
    value: impl Fn() -> String + 'static,
    on_move: impl Fn(String) + 'static,
) -> impl IntoView {
    let input = NodeRef::<html::Input>::new();
    let position = move || {
        let value = value();
        stops.with(|stops| stops.iter().position(|stop| *stop == value).unwrap_or(0))
    };
    let move_to = move |position: usize| {
        if let Some(stop) = stops.with_untracked(|stops| stops.get(position).cloned()) {
            on_move(stop);
        }
    };
    bind_word_slider(input, move || stops.get(), position, move_to);
    view! { <input node_ref=input type="range" aria-label=label /> }
}
