//! The pictures of a running figure, from which `assets/poster.js` makes its poster. They have the
//! live figure's buttons, so that nothing changes when that takes over.

use super::slices::Slices;
use crate::export::animated::{FRAMES_PER_SECOND, Plays, Recording};
use crate::export::film::{VideoSegment, shots};
use crate::state::own_figure::Times;
use crate::thumbnails::with_fewer_dots;
use crate::web::state::{PageContext, PaneHandle, PaneKind, Side};
use draw::scene::Scene;
use draw::sheet::{Placed, Sheet};
use js_sys::Array;
use wasm_bindgen::JsValue;

/// An array with the SVG of each picture, in the order of the page. With `times`, each plays them
/// once. Without, it is as it was last painted.
pub async fn pictures(page: PageContext, times: Option<Times>) -> JsValue {
    let pictures = Array::new();
    for kind in [PaneKind::Stage, PaneKind::Diagram] {
        for side in Side::BOTH {
            let pane = page.pane(side, kind);
            let painted = pane.with_scene(|_, scene| scene.clone());
            let Some(scene) = painted.filter(|scene| scene.width > 0.0) else { continue };
            let svg = match times {
                Some(times) => moving(pane, times).await.unwrap_or_default(),
                None => draw::svg::sheet_in_both_themes(&sheet(with_fewer_dots(scene))),
            };
            pictures.push(&svg.into());
        }
    }
    pictures.into()
}

async fn moving(pane: PaneHandle, times: Times) -> Option<String> {
    let (mut run, view) = pane.with_view(|run, view| {
        (run.begin_plain_beside(&run.link()).finish_plain().0, view.clone())
    })?;
    let mut slices = Slices::begin();
    let mut recording = Recording::default();
    for shot in shots(&[VideoSegment::of_figure(times, 100)], FRAMES_PER_SECOND) {
        shot.go_to(&mut *run);
        let scene = match pane.kind {
            PaneKind::Stage => run.scene(&view),
            PaneKind::Diagram => run.diagram_alone(&view).unwrap_or_default(),
        };
        recording.add(&sheet(scene), shot.hold);
        slices.pause_if_due().await;
    }
    // A poster has a picture for each side at each width.
    let id_prefix = format!("s{}w{}", pane.side as usize, view.width.round());
    Some(recording.svg("", Plays::Once, &id_prefix))
}

fn sheet(scene: Scene) -> Sheet {
    Sheet {
        width: scene.width.round() as u32,
        height: scene.height.round() as u32,
        scale: 1.0,
        parts: vec![Placed { x: 0.0, y: 0.0, scene }],
    }
}
