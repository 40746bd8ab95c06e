//! The thumbnails of the lecture's slides, and the tile that adds more.

use super::super::commands::not_added;
use super::super::desk::{Desk, NewField, use_desk};
use super::picker::Picker;
use super::reorder::{self, Reorder};
use super::thumbnail::SlideThumbnail;
use crate::learning::writing::Writing;
use crate::web::dom::notice;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use teaching::lesson::own;

/// A file may have more steps than a lecture can. Enough of them are shown to remove some.
const MOST_SHOWN: usize = 2 * own::MOST_STEPS;
const HOW_TO_MOVE: &str = "To move a slide, drag it, or press Shift and an arrow key.";

#[component]
pub fn Grid() -> impl IntoView {
    let desk = use_desk();
    let reorder = Reorder::start(desk);
    let count = Memo::new(move |_| desk.with(|writing| writing.steps().len().min(MOST_SHOWN)));
    let has_nothing_to_move = move || count.get() < 2;
    view! {
        <div class="lecture-slides" hidden=move || desk.with(|writing| writing.draft().is_err())>
            <ol class="bare" aria-label="Slides">
                <For each=move || 0..count.get() key=|index| *index let:index>
                    <Cell index reorder />
                </For>
                <AddSlides />
            </ol>
            <p class="soft" id="how-to-move" hidden=has_nothing_to_move>{HOW_TO_MOVE}</p>
        </div>
    }
}

/// The thumbnail at one position of the grid. When slides are reordered, the cells stay and show
/// other slides.
#[component]
fn Cell(index: usize, reorder: Reorder) -> impl IntoView {
    let desk = use_desk();
    let step = Memo::new(move |_| {
        desk.with(|writing| writing.steps().get(index).cloned().unwrap_or_default())
    });
    let is_selected = move || desk.with(|writing| writing.selected == index);
    view! {
        <li data-slide=index data-drop=move || reorder.drop_side(index)>
            <button
                type="button"
                aria-label=move || step.with(|step| format!("Slide {}: {}", index + 1, step.title))
                aria-describedby="how-to-move"
                aria-current=move || is_selected().then_some("true")
                tabindex=move || if is_selected() { "0" } else { "-1" }
                data-dragged=move || reorder.offset(index).is_some()
                style:translate=move || reorder.offset(index).unwrap_or("none".into())
                on:click=move |_| reorder.click(index)
                on:pointerdown=move |event| reorder.grab(index, &event)
                on:keydown=move |event| reorder::press_key(desk, index, &event)
            >
                <SlideThumbnail step />
            </button>
            <span aria-hidden="true">{index + 1}</span>
        </li>
    }
}

/// Adds a slide, and puts the focus into its title.
pub fn add_slide(desk: Desk, add: fn(&mut Writing) -> Result<(), String>) {
    match desk.restructure(add) {
        Ok(()) => desk.request_focus(NewField::Title),
        Err(why) => notice::announce(&not_added(&why)),
    }
}

#[component]
fn AddSlides() -> impl IntoView {
    let desk = use_desk();
    let is_picking = State::new(false);
    view! {
        <li class="add-slides">
            <button type="button" on:click=move |_| _ = is_picking.set(true)>
                "+ A step from any topic"
            </button>
            <button type="button" on:click=move |_| add_slide(desk, Writing::add_text_slide)>
                "+ A text slide"
            </button>
            <button type="button" on:click=move |_| add_slide(desk, Writing::add_title_slide)>
                "+ A title slide"
            </button>
            <Show when=move || is_picking.get()>
                <Picker on_close=move || _ = is_picking.set(false) />
            </Show>
        </li>
    }
}
