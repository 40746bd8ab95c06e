//! A canvas outside the DOM, for rendering exported images.

use crate::web::paint::painter;
use draw::sheet::Sheet;
use draw::theme::Theme;
use js_sys::{Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue, prelude::Closure};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement};

pub struct HiddenCanvas {
    pub canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Drop for HiddenCanvas {
    /// Frees the pixels at once. The browser would keep them until its next garbage collection.
    fn drop(&mut self) {
        self.canvas.set_width(0);
    }
}

impl HiddenCanvas {
    /// `None` if the browser refuses a canvas of this size.
    pub fn new(width: u32, height: u32) -> Option<HiddenCanvas> {
        let document = web_sys::window()?.document()?;
        let canvas =
            document.create_element("canvas").ok()?.dyn_into::<HtmlCanvasElement>().ok()?;
        canvas.set_width(width);
        canvas.set_height(height);
        // With the option `willReadFrequently`, the browser keeps the pixels where they can be read
        // fast.
        let options = Object::new();
        let _ = Reflect::set(&options, &"willReadFrequently".into(), &JsValue::TRUE);
        let context = canvas.get_context_with_context_options("2d", &options).ok()??;
        Some(HiddenCanvas { context: context.dyn_into().ok()?, canvas })
    }

    pub fn draw(&self, sheet: &Sheet, theme: Theme) {
        painter::draw(&self.context, sheet, theme);
    }

    /// The red, green, blue and alpha values of each pixel.
    pub fn pixels(&self) -> Option<Vec<u8>> {
        let width = self.canvas.width();
        let height = self.canvas.height();
        let data = self.context.get_image_data(0.0, 0.0, width.into(), height.into()).ok()?;
        Some(data.data().0)
    }

    /// The picture as a PNG file. `None`: the browser is out of memory.
    pub async fn png(&self) -> Option<Blob> {
        let canvas = self.canvas.clone();
        // `toBlob` takes a callback, which is wrapped in a promise here.
        let made = Promise::new(&mut |resolve, _| {
            let resolve_with_blob = resolve.clone();
            let done = Closure::once_into_js(move |blob: JsValue| {
                let _ = resolve_with_blob.call1(&JsValue::NULL, &blob);
            });
            if canvas.to_blob(done.unchecked_ref()).is_err() {
                let _ = resolve.call1(&JsValue::NULL, &JsValue::NULL);
            }
        });
        JsFuture::from(made).await.ok()?.dyn_into::<Blob>().ok()
    }
}
