//! Practice in another site's page. It has no run that the host could play, so it only follows the
//! host's theme.

use crate::web::dom::browser::{self, field, object};
use crate::web::dom::{frame, host};
use js_sys::Array;
use leptos::html;
use leptos::prelude::NodeRef;
use wasm_bindgen::JsValue;

pub fn serve_host(page: NodeRef<html::Div>) {
    let Some(window) = host::window().filter(|_| frame::embedded()) else { return };
    host::send_event(&window, "ready", state());
    host::report_height(page, window.clone(), || {});
    host::listen(&window.clone(), move |message| {
        match field(&message, "call").as_string().as_deref() {
            Some("state") => host::send_state(&window, &message, state()),
            Some("look") => {
                host::take_look(&message);
                browser::resized();
            }
            _ => {}
        }
    });
}

/// The state of a figure that stands still.
fn state() -> JsValue {
    object(&[
        ("link", browser::fragment().into()),
        ("time", 0.into()),
        ("end", 0.into()),
        ("playing", false.into()),
        ("broken", Array::new().into()),
        ("lesson", JsValue::NULL),
        ("step", JsValue::NULL),
        ("steps", JsValue::NULL),
    ])
}
