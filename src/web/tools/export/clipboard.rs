//! Copies pictures to the clipboard.

use crate::web::dom::browser::{call_method, field, object};
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::Blob;

/// Resolves to whether the browser has taken the picture. Safari allows that only during the click,
/// so the clipboard gets a promise of the picture at once.
pub fn copy_png(png: impl Future<Output = Option<Blob>> + 'static) -> impl Future<Output = bool> {
    let promise =
        future_to_promise(async move { Ok(png.await.map_or(JsValue::NULL, JsValue::from)) });
    let writing = write(promise);
    async move {
        match writing {
            Some(writing) => JsFuture::from(writing).await.is_ok(),
            None => false,
        }
    }
}

/// Calls `navigator.clipboard.write([new ClipboardItem({"image/png": png})])`. `None` if the page
/// has no clipboard, as without HTTPS.
fn write(png: Promise) -> Option<Promise> {
    let window = js_sys::global();
    let item_class = field(&window, "ClipboardItem").dyn_into::<Function>().ok()?;
    let item =
        Reflect::construct(&item_class, &Array::of1(&object(&[("image/png", png.into())]))).ok()?;
    let clipboard = field(&field(&window, "navigator"), "clipboard");
    call_method(&clipboard, "write", &[&Array::of1(&item)]).map(JsCast::unchecked_into)
}
