//! Tracks a stroke: the movement of a pressed pointer across a picture, with which the reader draws
//! a line or drags an object. Points are `(x, y)` in the picture's pixels.

use crate::web::dom::signal::State;
use crate::web::paint::canvas::place;
use crate::web::state::PageContext;
use crate::web::state::PaneKind;
use crate::web::state::Side;
use explainer::{Drag, Gesture};
use leptos::prelude::*;
use sim::decimal::fixed;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent};

/// A line or a drag counts as a click if it is shorter than this, in pixels.
pub const MIN_LINE_LENGTH: f32 = 24.0;
const MIN_DRAG_LENGTH: f32 = 5.0;
/// A finger that rests for this many milliseconds draws a line. One that moves sooner scrolls the
/// page.
const HOLD_MS: f64 = 250.0;

#[derive(Clone, Copy)]
struct Press {
    gesture: Gesture,
    from: (f32, f32),
    /// When the press began, on the clock of events.
    since_ms: f64,
    /// Where the pointer is, once it has gone too far for a click.
    to: Option<(f32, f32)>,
}

pub struct Stroke {
    page: PageContext,
    side: Side,
    press: Cell<Option<Press>>,
    /// The line that is being drawn.
    pub line: State<Option<Drag>>,
}

impl Stroke {
    pub fn new(page: PageContext, side: Side) -> Stroke {
        Stroke { page, side, press: Cell::new(None), line: State::new(None) }
    }

    pub fn gesture(&self) -> Option<Gesture> {
        self.press.get().map(|press| press.gesture)
    }

    /// Whether the finger that makes this event keeps the page from scrolling. A page that scrolls
    /// cancels the press.
    pub fn holds_page(&self, event: &Event) -> bool {
        self.press.get().is_some_and(|press| {
            press.gesture == Gesture::Drag
                || press.to.is_some()
                || event.time_stamp() - press.since_ms >= HOLD_MS
        })
    }

    pub fn begin(&self, gesture: Gesture, event: &Event) {
        let since_ms = event.time_stamp();
        self.press.set(place(event).map(|from| Press { gesture, from, since_ms, to: None }));

        // The stroke goes on even if the pointer leaves the canvas.
        if let (Some(pointer), Some(target)) = (event.dyn_ref::<PointerEvent>(), event.target())
            && let Ok(target) = target.dyn_into::<Element>()
        {
            let _ = target.set_pointer_capture(pointer.pointer_id());
        }
    }

    /// Follows the pointer. Returns `false` if there is no stroke, or it is still a click.
    pub fn extend(&self, event: &Event) -> bool {
        let (Some(press), Some(to)) = (self.press.get(), place(event)) else { return false };
        let shortest =
            if press.gesture == Gesture::Line { MIN_LINE_LENGTH } else { MIN_DRAG_LENGTH };
        let dx = to.0 - press.from.0;
        let dy = to.1 - press.from.1;
        if press.to.is_none() && dx * dx + dy * dy < shortest * shortest {
            return false;
        }
        self.press.set(Some(Press { to: Some(to), ..press }));
        self.show(press.gesture, Some(Drag { from: press.from, to }));
        true
    }

    /// Returns the stroke, unless it was a click.
    pub fn end(&self) -> Option<(Gesture, Drag)> {
        let Press { gesture, from, to, .. } = self.press.take()?;
        let drag = Drag { from, to: to? };
        self.show(gesture, None);
        Some((gesture, drag))
    }

    /// A dragged object is painted by the picture itself, and a line by `StrokeLine`.
    fn show(&self, gesture: Gesture, drag: Option<Drag>) {
        if gesture == Gesture::Drag {
            return self.page.pane(self.side, PaneKind::Stage).set_drag(drag);
        }
        self.line.set(drag);
    }
}

/// Lies over the picture, and shows the line that the reader draws.
#[component]
pub fn StrokeLine(line: State<Option<Drag>>) -> impl IntoView {
    let at = |pick: fn(Drag) -> f32| move || line.get().map(|drag| fixed(f64::from(pick(drag)), 1));
    let visibility = move || if line.get().is_some() { "visible" } else { "hidden" }.to_string();
    view! {
        <svg class="stroke" aria-hidden="true" visibility=visibility>
            <line
                x1=at(|drag| drag.from.0)
                y1=at(|drag| drag.from.1)
                x2=at(|drag| drag.to.0)
                y2=at(|drag| drag.to.1)
            />
        </svg>
    }
}
