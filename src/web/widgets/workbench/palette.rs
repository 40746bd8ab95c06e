//! The palette of a drawing board. Each tool adds an object to the board when it is pressed, or
//! dragged into the picture.

use super::form::submit;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PaneKind, Side, use_page};
use explainer::form::{Board, Command, Tool};
use leptos::prelude::*;
use leptos::{ev, html};

/// A pointer that moves less than this many pixels makes a click.
const MIN_DRAG_LENGTH: i32 = 8;

/// The state of dragging a tool. Positions are in the window's pixels.
#[derive(Clone, Copy, Default, PartialEq)]
enum Grip {
    #[default]
    None,
    Pressed((i32, i32)),
    Carrying((i32, i32)),
    /// The click that follows a drag adds nothing.
    Dropped,
}

impl Grip {
    fn moved_to(self, (x, y): (i32, i32)) -> Grip {
        match self {
            Grip::Pressed(from) if (x - from.0).abs().max((y - from.1).abs()) < MIN_DRAG_LENGTH => {
                self
            }
            Grip::Pressed(_) | Grip::Carrying(_) => Grip::Carrying((x, y)),
            Grip::None | Grip::Dropped => self,
        }
    }

    fn carried_to(self) -> Option<(i32, i32)> {
        if let Grip::Carrying(at) = self { Some(at) } else { None }
    }
}

#[component]
pub fn Palette(board: State<Board>) -> impl IntoView {
    let tools = Memo::new(move |_| board.get().palette);
    view! {
        <div class="board-palette" role="group" aria-label="Add to the board">
            <Remount on=tools let:tools>
                {tools.into_iter().map(|tool| view! { <ToolButton tool /> }).collect_view()}
            </Remount>
        </div>
    }
}

#[component]
fn ToolButton(tool: Tool) -> impl IntoView {
    let page = use_page();
    let Tool { key, label, help, icon } = tool;
    let key = StoredValue::new(key);
    let grip = State::new(Grip::None);
    let button = NodeRef::<html::Button>::new();
    let pressed = move |event: ev::PointerEvent| {
        if event.button() == 0
            && let Some(button) = button.get_untracked()
        {
            let _ = button.set_pointer_capture(event.pointer_id());
            grip.set(Grip::Pressed(in_window(&event)));
        }
    };
    let released = move |_| {
        let at = grip.get_untracked().carried_to();
        grip.set(if at.is_some() { Grip::Dropped } else { Grip::None });
        if let Some(command) = at.and_then(|at| command_for_drop(page, &key.get_value(), at)) {
            add(page, command);
        }
    };
    let clicked = move |_| {
        if grip.get_untracked() != Grip::Dropped {
            add(page, Command::new(&key.get_value(), ""));
        }
        grip.set(Grip::None);
    };
    let offset = move || {
        let (x, y) = grip.get().carried_to().unwrap_or_default();
        format!("{x}px {y}px")
    };
    view! {
        <div class="contents">
            <button
                node_ref=button
                type="button"
                data-key=key.get_value()
                aria-label=format!("Add: {label}")
                title=format!("{help} Press it, or drag it onto the board.")
                on:pointerdown=pressed
                on:pointermove=move |event| {
                    _ = grip.set(grip.get_untracked().moved_to(in_window(&event)))
                }
                on:pointerup=released
                on:pointercancel=move |_| _ = grip.set(Grip::None)
                on:keydown=move |_| _ = grip.set(Grip::None)
                on:click=clicked
            >
                <Face icon label />
            </button>
            <div
                class="board-ghost"
                hidden=move || grip.get().carried_to().is_none()
                style:translate=offset
            >
                <Face icon label />
            </div>
        </div>
    }
}

#[component]
fn Face(icon: &'static str, label: &'static str) -> impl IntoView {
    view! {
        <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d=icon />
        </svg>
        {label}
    }
}

fn add(page: PageContext, command: Command) {
    if let Err(why) = submit(page, command) {
        page.update(|state| state.messages.refuse("The new part", &why));
    }
}

fn in_window(event: &ev::PointerEvent) -> (i32, i32) {
    (event.client_x(), event.client_y())
}

/// The command for a tool that is dropped at a point of the window, if the point lies in the
/// picture.
fn command_for_drop(page: PageContext, key: &str, (x, y): (i32, i32)) -> Option<Command> {
    let picture = document().query_selector(".pictures .stage").ok()??.get_bounding_client_rect();
    let x = f64::from(x) - picture.left();
    let y = f64::from(y) - picture.top();
    if !(0.0..picture.width()).contains(&x) || !(0.0..picture.height()).contains(&y) {
        return None;
    }
    let point = (x as f32, y as f32);
    page.pane(Side::First, PaneKind::Stage)
        .with_view(|run, view| run.extras()?.command_for_drop(view, key, point))?
}
