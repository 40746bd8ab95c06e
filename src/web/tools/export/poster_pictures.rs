//! The pictures of a running figure, from which `assets/poster.js` makes its poster.

use crate::previews::with_fewer_dots;
use crate::web::state::{PageContext, PaneKind, Side};
use draw::scene::Scene;
use draw::sheet::{Placed, Sheet};
use js_sys::Array;
use wasm_bindgen::JsValue;

/// An array with the SVG of each picture as it was last painted, in the order of the page.
pub fn pictures(page: PageContext) -> JsValue {
    let panes = [PaneKind::Stage, PaneKind::Diagram]
        .map(|kind| Side::BOTH.map(|side| page.pane(side, kind)));
    let scenes =
        panes.as_flattened().iter().filter_map(|pane| pane.with_scene(|_, scene| scene.clone()));
    Array::from_iter(
        scenes.filter(|scene| scene.width > 0.0).map(|scene| JsValue::from(svg(scene))),
    )
    .into()
}

fn svg(scene: Scene) -> String {
    draw::svg::sheet_in_both_themes(&Sheet {
        width: scene.width.round() as u32,
        height: scene.height.round() as u32,
        scale: 1.0,
        parts: vec![Placed { x: 0.0, y: 0.0, scene: with_fewer_dots(scene) }],
    })
}
