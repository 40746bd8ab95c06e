//! A canvas that lies over a picture while a web worker paints that picture.

use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, OffscreenCanvas};

/// A canvas over a picture, on which the worker paints.
pub struct Cover {
    canvas: HtmlCanvasElement,
    /// Whether this canvas hides the page's own picture below it.
    hides: bool,
}

impl Cover {
    /// Creates an overlay for the canvas `under`. `None` if the browser cannot transfer canvases to
    /// workers.
    pub fn new(under: &HtmlCanvasElement) -> Option<(Cover, OffscreenCanvas)> {
        let window = web_sys::window()?;
        // WebKit (seen in WebKitGTK 2.50) sometimes hangs when two consecutive pages each transfer
        // a canvas to a worker, so never transfer one in WebKit.
        let vendor = js_sys::Reflect::get(&window.navigator(), &"vendor".into()).ok()?.as_string();
        if vendor.is_some_and(|vendor| vendor.starts_with("Apple")) {
            return None;
        }
        let element = window.document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = element.dyn_into().ok()?;
        canvas.set_class_name("over");
        canvas.set_attribute("aria-hidden", "true").ok()?;
        if !js_sys::Reflect::has(&canvas, &"transferControlToOffscreen".into()).unwrap_or(false) {
            return None;
        }
        let offscreen = canvas.transfer_control_to_offscreen().ok()?;
        under.after_with_node_1(&canvas).ok()?;
        Some((Cover { canvas, hides: false }, offscreen))
    }

    pub fn hides(&self) -> bool {
        self.hides
    }

    /// Hides the page's own picture below this canvas, once the worker has painted.
    pub fn hide(&mut self) {
        self.hides = true;
        self.mark(true);
    }

    /// Sets or removes the attribute by which the style sheet hides the page's own canvases.
    fn mark(&self, on: bool) {
        if let Some(frame) = self.canvas.parent_element() {
            let _ = frame.toggle_attribute_with_force("data-covered", on);
        }
    }
}

impl Drop for Cover {
    fn drop(&mut self) {
        self.mark(false);
        self.canvas.remove();
    }
}
