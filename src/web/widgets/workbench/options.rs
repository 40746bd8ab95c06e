//! The panel with the options of the object that is selected on a drawing board, and buttons that
//! move or remove it. It opens beside it, and on a phone below the picture.

use super::form::{Controls, submit};
use crate::web::dom::bind::body;
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PaneKind, Side, use_page};
use explainer::form::{Board, Command};
use explainer::{Drag, Gesture};
use leptos::prelude::*;
use leptos::{ev, html};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

/// How far a key or a button moves an object, as a share of the board.
const NUDGE: f32 = 0.02;

pub struct Arrow {
    pub key: &'static str,
    sign: &'static str,
    label: &'static str,
    /// A unit vector, with y pointing down.
    pub direction: (f32, f32),
}

pub const ARROWS: [Arrow; 4] = [
    Arrow { key: "ArrowLeft", sign: "←", label: "Move left", direction: (-1.0, 0.0) },
    Arrow { key: "ArrowUp", sign: "↑", label: "Move up", direction: (0.0, -1.0) },
    Arrow { key: "ArrowDown", sign: "↓", label: "Move down", direction: (0.0, 1.0) },
    Arrow { key: "ArrowRight", sign: "→", label: "Move right", direction: (1.0, 0.0) },
];

/// Left, top, right and bottom of the selected object in the picture.
fn bounds(page: PageContext) -> Option<(f32, f32, f32, f32)> {
    let selected = page.followed()?;
    page.pane(Side::First, PaneKind::Stage).with_scene(|_, scene| {
        scene.hits().find(|(_, hit)| hit.subject == Some(selected)).map(|(shape, _)| shape.bounds())
    })?
}

/// Moves the selected object as a short drag would.
pub fn nudge(page: PageContext, direction: (f32, f32)) {
    let Some((left, top, right, bottom)) = bounds(page) else { return };
    let Some(camera) = page.layout.camera.get_untracked() else { return };
    let (width, height) = page.pictures().size();
    let step = NUDGE * camera.zoom;
    let from = (left.midpoint(right), top.midpoint(bottom));
    let to = (from.0 + direction.0 * step * width, from.1 + direction.1 * step * height);
    page.pane(Side::First, PaneKind::Stage).stroke(Gesture::Drag, Drag { from, to });
}

/// Removes the selected object, if it can be removed.
pub fn remove(page: PageContext, board: State<Board>) {
    let Some(key) = board.get_untracked().removal else { return };
    browser::move_focus(".board-options", ".board-bar");
    if let Err(why) = submit(page, Command::new(&key, "")) {
        page.update(|state| state.messages.refuse("Remove", &why));
    }
}

/// Focuses the panel. If it has a single text field, that is selected, ready to be typed over.
pub fn focus() {
    match &body().select_all(".board-options input.text")[..] {
        [only] => {
            only.focus();
            if let Some(field) =
                only.element().and_then(|element| element.dyn_ref::<HtmlInputElement>())
            {
                field.select();
            }
        }
        _ => browser::focus(".board-options"),
    }
}

#[component]
pub fn Options(board: State<Board>) -> impl IntoView {
    let page = use_page();
    // `Some` while there are options. It holds the selection, so that a new one rebuilds the panel.
    let opened_for = Memo::new(move |_| {
        let has_options = !board.get().options.is_empty();
        has_options.then(|| page.followed())
    });
    view! {
        <div class="contents">
            <Remount on=opened_for let:subject>
                {subject.map(|_| view! { <OptionsSheet board /> })}
            </Remount>
        </div>
    }
}

/// The measures, in pixels, from which the style sheet chooses the place of the options.
#[derive(Clone, Copy, PartialEq)]
struct Anchor {
    left: f32,
    top: f32,
    right: f32,
    picture_height: f32,
    has_more_room_before: bool,
}

/// Follows the selected object, except while the pointer is over the arrow buttons in `foot`, which
/// would otherwise move away from under it.
fn use_anchor(foot: NodeRef<html::Div>) -> State<Option<Anchor>> {
    let page = use_page();
    let anchor = State::new(None);
    effect(move || {
        // Subscribes to the camera and to changes of the run.
        page.layout.camera.get();
        page.run().with_editor(|_| ());
        let is_held = foot.get_untracked().is_some_and(|foot| foot.matches(":hover") == Ok(true));
        let Some((left, top, right, _)) = bounds(page) else { return };
        if is_held {
            return;
        }
        let (width, picture_height) = page.pictures().size();
        anchor.set(Some(Anchor {
            left,
            top,
            right,
            picture_height,
            has_more_room_before: left > width - right,
        }));
    });
    anchor
}

#[component]
fn OptionsSheet(board: State<Board>) -> impl IntoView {
    let page = use_page();
    // The focus returns to the form's button that has opened the options.
    let opener_key =
        browser::focused_within(".side").and_then(|button| button.get_attribute("data-key"));
    let opener = State::new(format!("[data-key='{}']", opener_key.unwrap_or_default()));
    let close = move || {
        let opener = opener.get_untracked();
        browser::move_focus(
            ".board-options",
            if browser::exists(&opener) { &opener } else { ".board-bar" },
        );
        page.update(|state| state.follow(None));
    };
    let close_at_escape = move |press: ev::KeyboardEvent| {
        if press.key() == "Escape" {
            close();
        }
    };
    let name = page.memo(|state| state.run().subject_name(state.run().followed()?));
    let foot = NodeRef::new();
    let anchor = use_anchor(foot);
    let px = |measure: fn(Anchor) -> f32| {
        move || anchor.get().map(|anchor| format!("{}px", measure(anchor) as i32))
    };
    view! {
        <section
            class="bench board-options"
            aria-label="Options"
            tabindex="-1"
            data-before=move || anchor.get().is_some_and(|anchor| anchor.has_more_room_before)
            style=("--left", px(|anchor| anchor.left))
            style=("--top", px(|anchor| anchor.top))
            style=("--right", px(|anchor| anchor.right))
            style=("--height", px(|anchor| anchor.picture_height))
            on:keydown=close_at_escape
        >
            <div class="board-head">
                <h2 prop:textContent=move || name.get().unwrap_or_default() />
                <button type="button" aria-label="Close the options" on:click=move |_| close()>
                    "✕"
                </button>
            </div>
            <Controls refusal=State::new(None) pick=|form| form.board.unwrap_or_default().options />
            <div node_ref=foot class="board-foot">
                {ARROWS.into_iter().map(|arrow| view! { <ArrowButton arrow /> }).collect_view()}
                <button
                    type="button"
                    title="Remove (Delete)"
                    hidden=move || board.get().removal.is_none()
                    on:click=move |_| remove(page, board)
                >
                    "Remove"
                </button>
            </div>
        </section>
    }
}

#[component]
fn ArrowButton(arrow: Arrow) -> impl IntoView {
    let page = use_page();
    let Arrow { sign, label, direction, .. } = arrow;
    let title = format!("{label} (Shift {sign})");
    // A wire cannot be moved: it follows the parts that it connects.
    let is_wire = move || page.followed().is_some_and(|subject| subject.kind == "wire");
    view! {
        <button
            type="button"
            aria-label=label
            title=title
            hidden=is_wire
            on:click=move |_| nudge(page, direction)
        >
            {sign}
        </button>
    }
}
