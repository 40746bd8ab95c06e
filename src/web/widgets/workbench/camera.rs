//! Pans and zooms the drawing board: by buttons, by dragging its background, with the wheel, and
//! with two fingers.

use crate::web::dom::bind::Bound;
use crate::web::dom::signal::State;
use crate::web::paint::canvas::place;
use crate::web::state::{PageContext, PaneKind, Side, use_page};
use explainer::Camera;
use leptos::ev;
use leptos::prelude::*;

pub const ZOOM_STEP: f32 = 1.5;
const PAN_STEP_PX: f32 = 80.0;
/// How much a pixel of the wheel zooms, and how many of them count in one event.
const ZOOM_PER_PX: f32 = 0.01;
const MOST_WHEEL_PX: f32 = 20.0;

/// A point as (x, y).
type Point = (f32, f32);

fn camera(page: PageContext) -> Camera {
    page.layout.camera.get_untracked().unwrap_or(Camera::WHOLE)
}

pub fn zoom(page: PageContext, factor: f32) {
    let (width, height) = page.pictures().size();
    page.pictures().set_camera(Some(camera(page).zoomed(factor, (width / 2.0, height / 2.0))));
}

/// Sets the camera, moved by an offset in pixels. A board that is all in sight stays in place.
fn pan(page: PageContext, camera: Camera, by: Point) {
    let panned =
        if camera == Camera::WHOLE { camera } else { camera.panned(by, page.pictures().size()) };
    page.pictures().set_camera(Some(panned));
}

pub fn pan_towards(page: PageContext, (right, down): Point) {
    pan(page, camera(page), (-right * PAN_STEP_PX, -down * PAN_STEP_PX));
}

#[component]
pub fn ZoomButtons() -> impl IntoView {
    let page = use_page();
    let disabled =
        move || if page.layout.camera.get() == Some(Camera::WHOLE) { Some("true") } else { None };
    let zoom_out = move |_| zoom(page, 1.0 / ZOOM_STEP);
    let zoom_in = move |_| zoom(page, ZOOM_STEP);
    let fit = move |_| page.pictures().set_camera(Some(Camera::WHOLE));
    view! {
        <button
            type="button"
            aria-label="Zoom out"
            title="Zoom out (-)"
            aria-disabled=disabled
            on:click=zoom_out
        >
            "−"
        </button>
        <button
            type="button"
            aria-label="Zoom in"
            title="Zoom in (+). Shift and an arrow key pans."
            on:click=zoom_in
        >
            "+"
        </button>
        <button type="button" aria-disabled=disabled on:click=fit>"Fit"</button>
    }
}

/// The pointers that are pressed on the board's background, each with its id and its last position.
type HeldPointers = State<Vec<(i32, Point)>>;

/// Lets dragging, pinching and the wheel in `pictures` move the camera.
pub fn follow_pointer(page: PageContext, pictures: &Bound) {
    let held = HeldPointers::new(Vec::new());
    let is_zoomed = move || page.layout.camera.get().is_some_and(|camera| camera.zoom > 1.0);
    pictures
        .flag("data-zoomed", is_zoomed)
        .on(ev::pointerdown, move |event| press(page, held, &event))
        .on(ev::pointerup, move |_| _ = held.set(Vec::new()))
        .on(ev::pointerleave, move |_| _ = held.set(Vec::new()))
        .on(ev::pointermove, move |event| drag(page, held, &event))
        .on(ev::wheel, move |event| turn_wheel(page, &event));
}

fn press(page: PageContext, held: HeldPointers, event: &ev::PointerEvent) {
    let Some(at) = place(event) else { return };
    let mut pointers = if event.is_primary() { Vec::new() } else { held.get_untracked() };
    let is_on_background = page.pane(Side::First, PaneKind::Stage).gesture(at).is_none();
    if is_on_background {
        pointers.push((event.pointer_id(), at));
    }
    held.set(pointers);
}

/// One pointer pans. With two, the one that moves zooms around the other.
fn drag(page: PageContext, held: HeldPointers, event: &ev::PointerEvent) {
    if event.buttons() == 0 {
        return;
    }
    let Some(to) = place(event) else { return };
    let mut pointers = held.get_untracked();
    let Some((_, last)) = pointers.iter_mut().find(|(id, _)| *id == event.pointer_id()) else {
        return;
    };
    let from = std::mem::replace(last, to);

    match pointers.iter().find(|(id, _)| *id != event.pointer_id()) {
        Some(&(_, pivot)) => {
            let spread = |(x, y): Point| ((x - pivot.0).abs() + (y - pivot.1).abs()).max(1.0);
            zoom_around(page, spread(to) / spread(from), pivot);
        }
        None => pan(page, camera(page), (to.0 - from.0, to.1 - from.1)),
    }
    held.set(pointers);
}

/// The wheel zooms with Ctrl, which is also how a pinch on a touchpad arrives. Otherwise it pans a
/// zoomed board, or is left to scroll the page.
fn turn_wheel(page: PageContext, event: &ev::WheelEvent) {
    let right = event.delta_x() as f32;
    let down = event.delta_y() as f32;
    if event.ctrl_key() || event.meta_key() {
        let factor = 1.0 - ZOOM_PER_PX * down.clamp(-MOST_WHEEL_PX, MOST_WHEEL_PX);
        zoom_around(page, factor, (event.offset_x() as f32, event.offset_y() as f32));
    } else if camera(page) != Camera::WHOLE {
        pan(page, camera(page), (-right, -down));
    } else {
        return;
    }
    event.prevent_default();
}

fn zoom_around(page: PageContext, factor: f32, pivot: Point) {
    // Panning by nothing applies the limits on how far the board may be shifted.
    pan(page, camera(page).zoomed(factor, pivot), (0.0, 0.0));
}
