//! Pans and zooms the drawing board: by buttons, by dragging its paper, with the wheel, and with
//! two fingers.

use crate::web::dom::bind::Bound;
use crate::web::dom::signal::State;
use crate::web::paint::canvas::place;
use crate::web::state::{PageContext, PaneKind, Side, use_page};
use explainer::Camera;
use leptos::ev;
use leptos::prelude::*;

pub const STEP: f32 = 1.5;
const PAN_STEP_PX: f32 = 80.0;
/// How much a pixel of the wheel zooms, and how many of them count in one event.
const ZOOM_PER_PX: f32 = 0.01;
const MOST_WHEEL_PX: f32 = 20.0;

type Point = (f32, f32);

fn camera(page: PageContext) -> Camera {
    page.layout.camera.get_untracked().unwrap_or(Camera::WHOLE)
}

pub fn zoom(page: PageContext, factor: f32) {
    let (width, height) = page.pictures().size();
    page.pictures().set_camera(Some(camera(page).zoomed(factor, (width / 2.0, height / 2.0))));
}

/// A board that is all in sight stays in place.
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
    let zoom_out = move |_| zoom(page, 1.0 / STEP);
    let zoom_in = move |_| zoom(page, STEP);
    let fit = move |_| page.pictures().set_camera(Some(Camera::WHOLE));
    view! {
        <button type="button" aria-label="Zoom out" title="Zoom out (-)" aria-disabled=disabled on:click=zoom_out>
            "−"
        </button>
        <button type="button" aria-label="Zoom in" title="Zoom in (+). Shift and an arrow key pans." on:click=zoom_in>
            "+"
        </button>
        <button type="button" aria-disabled=disabled on:click=fit>"Fit"</button>
    }
}

pub fn follow_pointer(page: PageContext, pictures: &Bound) {
    // The pointers that hold the paper, each with its id and its last place.
    let holding = State::new(Vec::<(i32, Point)>::new());
    pictures
        .flag("data-zoomed", move || {
            page.layout.camera.get().is_some_and(|camera| camera.zoom > 1.0)
        })
        .on(ev::pointerdown, move |event| {
            let Some(at) = place(&event) else { return };
            let mut all = if event.is_primary() { Vec::new() } else { holding.get_untracked() };
            if page.pane(Side::First, PaneKind::Stage).gesture(at).is_none() {
                all.push((event.pointer_id(), at));
            }
            holding.set(all);
        })
        .on(ev::pointerup, move |_| _ = holding.set(Vec::new()))
        .on(ev::pointerleave, move |_| _ = holding.set(Vec::new()))
        .on(ev::pointermove, move |event| {
            let Some(to) = place(&event).filter(|_| event.buttons() != 0) else { return };
            let mut all = holding.get_untracked();
            let Some((_, last)) = all.iter_mut().find(|(id, _)| *id == event.pointer_id()) else {
                return;
            };
            let from = std::mem::replace(last, to);
            match all.iter().find(|(id, _)| *id != event.pointer_id()) {
                Some((_, other)) => {
                    let spread =
                        |(x, y): Point| ((x - other.0).abs() + (y - other.1).abs()).max(1.0);
                    pan(page, camera(page).zoomed(spread(to) / spread(from), *other), (0.0, 0.0));
                }
                None => pan(page, camera(page), (to.0 - from.0, to.1 - from.1)),
            }
            holding.set(all);
        })
        .on(ev::wheel, move |event| {
            let right = event.delta_x() as f32;
            let down = event.delta_y() as f32;
            // A pinch on a touchpad comes as the wheel with Ctrl.
            if event.ctrl_key() || event.meta_key() {
                let factor = 1.0 - ZOOM_PER_PX * down.clamp(-MOST_WHEEL_PX, MOST_WHEEL_PX);
                pan(
                    page,
                    camera(page).zoomed(factor, (event.offset_x() as f32, event.offset_y() as f32)),
                    (0.0, 0.0),
                );
            } else if camera(page) != Camera::WHOLE {
                pan(page, camera(page), (-right, -down));
            } else {
                return;
            }
            event.prevent_default();
        });
}
