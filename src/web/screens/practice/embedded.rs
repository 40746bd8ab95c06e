//! Answers the host page when the practice screen is embedded in another site. There is no
//! simulation that the host could play, so only its calls `state` and `look` (the theme) have an
//! effect.

use crate::web::dom::browser::{self, field, object};
use crate::web::dom::{frame, host};
use js_sys::Array;
use leptos::html;
use leptos::prelude::NodeRef;
use wasm_bindgen::JsValue;

pub fn serve_host(page: NodeRef<html::Div>) {
    if !frame::embedded() {
        return;
    }
    let Some(window) = host::window() else { return };
    host::send_event(&window, "ready", state());
    host::report_height(page, window.clone(), || {});
    host::report_input(&window);
    host::on_call(&window.clone(), move |message| {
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

/// The state that the host expects of every figure, here with no run and no lesson.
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
