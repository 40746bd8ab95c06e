//! The canvas that shows the picture of a completed analysis of the user's data. It is repainted
//! when its width or the theme changes.

use super::importer::Importer;
use crate::web::dom::browser;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::signal::State;
use crate::web::paint::canvas::{Canvas, CanvasRef, Fit, place};
use crate::web::state::use_page;
use draw::scene::Scene;
use leptos::ev;
use leptos::prelude::*;
use std::rc::Rc;

/// A narrower picture has not been laid out yet.
const LEAST_WIDTH: f32 = 10.0;

#[component]
pub fn AnalysisPicture(importer: Importer) -> impl IntoView {
    let page = use_page();
    let statement =
        importer.with(|job| Some(job.analysis()?.findings().first()?.statement())).flatten();
    let label = statement.unwrap_or_else(|| "A picture of your data".into());
    let width = State::new(0.0);
    let painter = StoredValue::new_local(None);
    let painted = StoredValue::new_local(Scene::default());
    let canvas_ref = CanvasRef::new();
    canvas_ref.on_load(move |loaded| painter.set_value(loaded));
    effect(move || {
        page.track_theme();
        let width = width.get();
        if width > LEAST_WIDTH
            && let Some(scene) = importer.with(|job| Some(job.analysis()?.scene(width))).flatten()
            && let Some(painter) = &mut *painter.write_value()
        {
            painter.paint(&scene, browser::theme(), browser::pixel_ratio());
            painted.set_value(scene);
        }
    });
    // A tooltip with the full text of the item under the pointer.
    canvas_ref.top.on_load(move |canvas| {
        listen(&canvas.clone(), ev::pointermove, move |event| {
            let label = place(&event)
                .and_then(|(x, y)| Some(painted.read_value().hit(x, y, 0.0)?.label.clone()));
            canvas.set_title(&label.unwrap_or_default());
        });
    });
    let on_resize = Rc::new(move |new_width, _| _ = width.set(new_width));
    view! {
        <div class="drawn">
            <Canvas canvas_ref fit=Fit::Width on_resize label />
        </div>
    }
}
