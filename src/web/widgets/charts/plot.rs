//! The canvas of a chart. Pointing at a part of the chart highlights its subject, such as a server,
//! in all pictures, and a click follows that subject.

use crate::web::dom::browser;
use crate::web::dom::observers::on_screen;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::signal::State;
use crate::web::paint::canvas::{Canvas, CanvasRef, Fit, place};
use crate::web::paint::painter::Painter;
use crate::web::state::{PageContext, use_page};
use draw::chart::{self, Chart};
use draw::scene::{Scene, Subject};
use leptos::ev;
use leptos::prelude::*;
use std::rc::Rc;

/// A narrower canvas has not been laid out yet. These three are in pixels.
const LEAST_WIDTH: f32 = 10.0;
const TEXT_SIZE: f32 = 14.0;
const POINTER_REACH: f32 = 4.0;

#[component]
pub fn Plot(
    chart: ReadSignal<Option<Chart>>,
    fit: Fit,
    is_on_screen: State<bool>,
) -> impl IntoView {
    let page = use_page();
    let canvas_ref = CanvasRef::new();
    let room = State::new((0.0, 0.0));
    let surface =
        StoredValue::new_local(Surface { fit, painter: None, scene: Scene::default(), zoom: 1.0 });
    canvas_ref.on_load(move |painter| surface.update_value(|surface| surface.painter = painter));
    on_screen(canvas_ref.frame, move |is_seen| _ = is_on_screen.set(is_seen));
    effect(move || {
        page.track_theme();
        if let Some(chart) = &*chart.read() {
            surface.update_value(|surface| surface.paint(page, chart, room.get()));
        }
    });
    let subject_at =
        move |event: ev::PointerEvent| surface.with_value(|surface| surface.subject_at(&event));
    effect(move || {
        let Some(canvas) = canvas_ref.top.get() else { return };
        listen(&canvas, ev::pointermove, move |event| page.pictures().set_focus(subject_at(event)));
        listen(&canvas, ev::pointerleave, move |_| page.pictures().set_focus(None));
        listen(&canvas, ev::pointerup, move |event| {
            let found = subject_at(event);
            page.update(|state| {
                state.follow(if state.run().followed() == found { None } else { found })
            });
        });
    });
    let on_resize = Rc::new(move |width, height| _ = room.set((width, height)));
    let label = move || chart.read().as_ref().map(chart::describe).unwrap_or_default();
    view! { <Canvas canvas_ref fit on_resize label /> }
}

/// A painter, and what it has last painted.
struct Surface {
    fit: Fit,
    painter: Option<Painter>,
    scene: Scene,
    zoom: f32,
}

impl Surface {
    fn paint(&mut self, page: PageContext, chart: &Chart, (width, height): (f32, f32)) {
        if width <= LEAST_WIDTH {
            return;
        }
        let fills_place = self.fit == Fit::Place;
        // In a presentation, a chart is magnified: its text is larger, but it does not show more.
        self.zoom =
            if fills_place { browser::picture_text(page.is_presented()) / TEXT_SIZE } else { 1.0 };
        let height = if fills_place { height / self.zoom } else { chart::height(chart) };
        self.scene = chart::draw(chart, width / self.zoom, height, page.highlighted_subject());
        if let Some(painter) = &mut self.painter {
            painter.paint(
                &self.scene,
                browser::theme(),
                browser::pixel_ratio() * f64::from(self.zoom),
            );
        }
    }

    fn subject_at(&self, event: &ev::PointerEvent) -> Option<Subject> {
        let (x, y) = place(event)?;
        self.scene.hit(x / self.zoom, y / self.zoom, POINTER_REACH)?.subject
    }
}
