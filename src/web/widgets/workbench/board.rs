//! The picture as a drawing board (`explainer::form::Board`): its bar of tools, and its keys.

use super::camera::{self, ZoomButtons};
use super::form::form_of;
use super::options::{self, Options};
use super::palette::Palette;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, use_page};
use explainer::Camera;
use explainer::form::Board;
use leptos::ev;
use leptos::prelude::*;

/// The tools, while the form has a `Board`.
#[component]
pub fn ToolsIfNeeded(pictures: Bound) -> impl IntoView {
    let page = use_page();
    let board = State::new(Board::default());
    let has_camera = State::new(false);
    effect(move || {
        let current = form_of(page).board;
        // The camera, which pans and zooms, is reset when a board appears or disappears.
        let has_toggled = has_camera.set(current.is_some());
        if has_toggled {
            page.pictures().set_camera(current.is_some().then_some(Camera::WHOLE));
        }
        board.set(current.unwrap_or_default());
    });
    on_cleanup(move || _ = page.layout.camera.set(None));
    let is_shown = Memo::new(move |_| has_camera.get());
    let tools =
        move |is_shown: bool| is_shown.then(|| view! { <Tools board pictures=pictures.clone() /> });
    view! {
        <div class="contents">
            <Remount on=is_shown children=tools />
        </div>
    }
}

#[component]
fn Tools(board: State<Board>, pictures: Bound) -> impl IntoView {
    let page = use_page();
    camera::follow_pointer(page, &pictures);
    // The document gets a key before the window does, whose listener steps through the run.
    listen(&document(), ev::keydown, move |press| handle_key(page, board, &press));
    let is_wide = State::new(false);
    view! {
        <div class="board-bar" tabindex="-1">
            <Palette board />
            <div class="board-view">
                <ZoomButtons />
                <button
                    type="button"
                    class="board-widen"
                    aria-label="Hide the side column"
                    title="Hide the side column"
                    aria-pressed=move || is_wide.get().to_string()
                    on:click=move |_| _ = is_wide.set(!is_wide.get_untracked())
                >
                    "⇥"
                </button>
            </div>
        </div>
        <Options board />
    }
}

fn handle_key(page: PageContext, board: State<Board>, press: &ev::KeyboardEvent) {
    if press.ctrl_key() || press.meta_key() || press.alt_key() || browser::is_typing() {
        return;
    }
    let key = press.key();
    if press.shift_key()
        && let Some(arrow) = options::ARROWS.iter().find(|arrow| arrow.key == key)
    {
        // Shift and an arrow key move the selected object, or else the view.
        let has_selection = !board.get_untracked().options.is_empty();
        if has_selection {
            options::nudge(page, arrow.direction);
        } else {
            camera::pan_towards(page, arrow.direction);
        }
        press.prevent_default();
        return;
    }

    match key.as_str() {
        "+" | "=" => camera::zoom(page, camera::ZOOM_STEP),
        "-" => camera::zoom(page, 1.0 / camera::ZOOM_STEP),
        "Delete" | "Backspace" => options::remove(page, board),
        _ => return,
    }
    press.prevent_default();
}
