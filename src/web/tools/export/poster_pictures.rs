//! The pictures of a running figure, from which `assets/poster.js` makes its poster.

use crate::thumbnails::with_fewer_dots;
use crate::web::state::{PageContext, PaneKind, Side};
use draw::scene::Scene;
use draw::sheet::{Placed, Sheet};
use js_sys::Array;
use wasm_bindgen::JsValue;

/// An array with the SVG of each picture as it was last painted, in the order of the page.
pub fn pictures(page: PageContext) -> JsValue {
    let pictures = Array::new();
    for kind in [PaneKind::Stage, PaneKind::Diagram] {
        for side in Side::BOTH {
            if let Some(scene) = page.pane(side, kind).with_scene(|_, scene| scene.clone())
                && scene.width > 0.0
            {
                pictures.push(&svg(scene).into());
            }
        }
    }
    pictures.into()
}

fn svg(scene: Scene) -> String {
    draw::svg::sheet_in_both_themes(&Sheet {
        width: scene.width.round() as u32,
        height: scene.height.round() as u32,
        scale: 1.0,
        parts: vec![Placed { x: 0.0, y: 0.0, scene: with_fewer_dots(scene) }],
    })
}
