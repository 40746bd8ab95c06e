//! Handles the mouse and touch in a simulation's picture.
//!
//! Hovering over an object highlights it and shows a tooltip. A click selects the object, or takes
//! an action if the object is a "handle". In some pictures the reader can also drag an object or
//! draw a line; such a gesture is a "stroke", which `stroke` tracks.

use super::stroke::{MIN_LINE_LENGTH, Stroke, StrokeLine};
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::{browser, frame, site};
use crate::web::loading::topics::current_fragment;
use crate::web::paint::canvas::place;
use crate::web::state::Side;
use crate::web::state::use_page;
use crate::web::state::{Click, PageContext, PaneKind, Pointed};
use explainer::{Drag, Gesture};
use leptos::prelude::*;
use leptos::{ev, html};
use link::frame::Kind;
use sim::decimal::fixed;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlElement, PointerEvent};

/// The hit-test radius in pixels, for a mouse and for touch.
const MOUSE_TOLERANCE: f32 = 7.0;
const TOUCH_TOLERANCE: f32 = 16.0;
/// Closer than this many pixels to the picture's top, the tooltip goes below the pointer.
const TOOLTIP_ROOM: f32 = 60.0;
const DOUBLE_CLICK_MS: f64 = 350.0;

/// Makes a picture's canvas answer the pointer, and shows the tooltip and the line of a stroke over
/// it.
#[component]
pub fn PointerOverlay(side: Side, which: PaneKind, canvas: NodeRef<html::Canvas>) -> impl IntoView {
    let page = use_page();
    let tooltip = NodeRef::new();
    let stroke = Stroke::new(page, side);
    let line = stroke.line;
    let pointer = Rc::new(Pointer {
        page,
        side,
        which,
        tooltip,
        stroke,
        pressed_at: Cell::new(None),
        resting_at: Cell::new(None),
        last_handle: Cell::new(None),
    });
    let listener = pointer.clone();
    effect(move || {
        if let Some(canvas) = canvas.get() {
            listener.listen_to(&canvas);
        }
    });
    effect(move || pointer.repeat_hit_test());
    view! {
        <StrokeLine line />
        <div class="tip" hidden aria-hidden="true" node_ref=tooltip />
    }
}

/// A point in a picture, and how far from it an object is still hit.
#[derive(Clone, Copy)]
struct Spot {
    x: f32,
    y: f32,
    tolerance: f32,
}

impl Spot {
    fn of(event: &Event) -> Option<Spot> {
        let (x, y) = place(event)?;
        Some(Spot { x, y, tolerance: pointer_tolerance(event) })
    }
}

/// The state of the pointer over one canvas.
struct Pointer {
    page: PageContext,
    side: Side,
    which: PaneKind,
    /// Set directly, because its place depends on the measured width of its text.
    tooltip: NodeRef<html::Div>,
    stroke: Stroke,
    pressed_at: Cell<Option<(f32, f32)>>,
    /// Where the pointer is, if its last move ended on an object.
    resting_at: Cell<Option<Spot>>,
    last_handle: Cell<Option<HandleClick>>,
}

impl Pointer {
    fn listen_to(self: &Rc<Self>, canvas: &HtmlElement) {
        listen(canvas, ev::pointerdown, self.handler(Pointer::press));
        listen(canvas, ev::touchstart, self.handler(Pointer::prevent_scrolling));
        listen(canvas, ev::touchmove, self.handler(Pointer::prevent_scrolling));
        listen(canvas, ev::pointermove, self.handler(Pointer::move_to));
        listen(canvas, ev::pointerleave, self.handler(|pointer, _| pointer.leave()));
        listen(canvas, ev::pointercancel, self.handler(|pointer, _| pointer.cancel()));
        listen(canvas, ev::pointerup, self.handler(Pointer::release));
    }

    /// Turns a method into an event listener.
    fn handler<E: AsRef<Event>>(
        self: &Rc<Self>,
        method: fn(&Pointer, &Event),
    ) -> impl Fn(E) + use<E> {
        let pointer = self.clone();
        move |event| method(&pointer, event.as_ref())
    }

    fn object_at(&self, spot: Spot) -> Option<Pointed> {
        self.page.pane(self.side, self.which).at(spot.x, spot.y, spot.tolerance)
    }

    fn gesture_at(&self, event: &Event) -> Option<Gesture> {
        match self.which {
            PaneKind::Stage => self.page.pane(self.side, PaneKind::Stage).gesture(place(event)?),
            PaneKind::Diagram => None,
        }
    }

    /// Shapes can move under a stationary pointer, so this subscribes to changes of the run.
    fn repeat_hit_test(&self) {
        self.page.run_on(self.side).with(|_| ());
        if let Some(spot) = self.resting_at.get() {
            self.highlight(self.object_at(spot).map(|pointed| (pointed, spot)));
        }
    }

    fn highlight(&self, found: Option<(Pointed, Spot)>) {
        self.page.pictures().set_focus(found.as_ref().and_then(|(pointed, _)| pointed.subject));
        let Some(node) = self.tooltip.get_untracked() else { return };
        node.set_hidden(found.is_none());
        if let Some((pointed, spot)) = found {
            show_tooltip(&node, pointed, spot);
        }
    }

    fn press(&self, event: &Event) {
        self.pressed_at.set(place(event));
        if let Some(gesture) = self.gesture_at(event)
            && gesture != Gesture::Click
            && is_primary_button(event)
        {
            self.stroke.begin(gesture, event);
        }
    }

    /// Keeps a finger that makes a stroke from scrolling the page.
    fn prevent_scrolling(&self, event: &Event) {
        if self.stroke.holds_page(event) && event.cancelable() {
            event.prevent_default();
        }
    }

    fn move_to(&self, event: &Event) {
        let can_drag =
            self.stroke.gesture().or_else(|| self.gesture_at(event)) == Some(Gesture::Drag);
        if let Some(stage) = event_target::<HtmlElement>(event).parent_element() {
            let _ = stage.toggle_attribute_with_force("data-grip", can_drag);
        }
        // Nothing is highlighted during a stroke.
        let spot = if self.stroke.extend(event) { None } else { Spot::of(event) };
        let found = spot.and_then(|spot| Some((self.object_at(spot)?, spot)));
        self.resting_at.set(found.as_ref().map(|(_, spot)| *spot));
        self.highlight(found);
    }

    fn leave(&self) {
        self.resting_at.set(None);
        self.highlight(None);
    }

    fn cancel(&self) {
        self.resting_at.set(None);
        self.stroke.end();
    }

    fn release(&self, event: &Event) {
        // A pointer that has travelled makes no click, even if it has dragged nothing.
        let path = self.pressed_at.take().zip(place(event));
        let is_near = path.is_some_and(|((from_x, from_y), (to_x, to_y))| {
            (to_x - from_x).abs().max((to_y - from_y).abs()) < MIN_LINE_LENGTH
        });
        if let Some((gesture, drag)) = self.stroke.end() {
            self.page.pane(self.side, PaneKind::Stage).stroke(gesture, drag);
        } else if is_near && is_primary_button(event) {
            self.click(event);
        }
    }

    fn click(&self, event: &Event) {
        let page = self.page;
        if let (Some(Gesture::Click), Some(at)) = (self.gesture_at(event), place(event)) {
            return page
                .pane(self.side, PaneKind::Stage)
                .stroke(Gesture::Click, Drag { from: at, to: at });
        }
        let Some(spot) = Spot::of(event) else { return };
        let found = self.object_at(spot);
        // The second half of a double click may repeat an action. It must not hit whatever has
        // replaced the handle, such as its opposite.
        if let Some(first_half) = self.last_handle.take()
            && first_half.is_doubled_by(event, spot)
        {
            let click = found.as_ref().and_then(|pointed| pointed.click.as_ref());
            let repeats_action = matches!(click, Some(Click::Act(act)) if *act == first_half.act);
            if !repeats_action {
                return;
            }
        }

        match found {
            Some(Pointed { click: Some(Click::Act(act)), label, .. }) => {
                self.last_handle.set(Some(HandleClick {
                    at_ms: event.time_stamp(),
                    spot,
                    act: act.clone(),
                }));
                page.update(|state| state.act_named(&act, &label));
            }
            Some(Pointed { click: Some(Click::Open(link)), .. }) => open_topic(&link),
            found => page.update(|state| state.select(found.and_then(|pointed| pointed.subject))),
        }
    }
}

/// A click that has taken an action, kept to recognise a double click.
struct HandleClick {
    at_ms: f64,
    spot: Spot,
    act: String,
}

impl HandleClick {
    fn is_doubled_by(&self, event: &Event, spot: Spot) -> bool {
        let distance = (self.spot.x - spot.x).abs().max((self.spot.y - spot.y).abs());
        event.time_stamp() - self.at_ms < DOUBLE_CLICK_MS && distance < spot.tolerance
    }
}

fn show_tooltip(
    node: &HtmlElement,
    Pointed { label, click, .. }: Pointed,
    Spot { x, y, .. }: Spot,
) {
    node.set_text_content(Some(&label));
    // Centre the tooltip on the pointer, above it if there is room, and keep it inside the picture.
    let picture_width = node.parent_element().map_or(0, |parent| parent.client_width()) as f32;
    let half_tooltip = node.offset_width() as f32 / 2.0 + 4.0;
    let leftmost = half_tooltip.min(picture_width / 2.0);
    let rightmost = (picture_width - half_tooltip).max(picture_width / 2.0);
    let x = x.min(rightmost).max(leftmost);

    let style = node.style();
    let _ = style.set_property("left", &format!("{}px", fixed(f64::from(x), 1)));
    let _ = style.set_property("top", &format!("{}px", fixed(f64::from(y), 1)));
    let _ = node.toggle_attribute_with_force("data-handle", click.is_some());
    node.set_class_name(if y < TOOLTIP_ROOM { "tip below" } else { "tip" });
}

/// Follows a link to another topic. An embedded figure and a presentation open it in a new tab.
fn open_topic(link: &str) {
    let fragment = current_fragment(link::parse(link).0);
    match frame::kind() {
        Kind::Page => browser::go_to(&fragment),
        _ => {
            if let Some(address) = site::whole_site(&fragment) {
                browser::open(&address);
            }
        }
    }
}

fn pointer_tolerance(event: &Event) -> f32 {
    let touch =
        event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch");
    if touch { TOUCH_TOLERANCE } else { MOUSE_TOLERANCE }
}

/// Whether an event comes from the primary mouse button. The other buttons open the browser's menu
/// or scroll.
fn is_primary_button(event: &Event) -> bool {
    event.dyn_ref::<PointerEvent>().is_none_or(|event| event.button() == 0)
}
