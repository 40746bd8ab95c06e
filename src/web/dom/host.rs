//! The `postMessage` protocol between an embedded figure and its *host*, the page that contains its
//! iframe.
//!
//! Our own messages are objects with the property `movingParts: 1`. The host sends *calls*, and the
//! figure sends *events*.

use super::browser::{self, field, object};
use super::frame;
use super::observers::{Target, on_resize};
use super::owned::keep;
use gloo_events::EventListener;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Window};

/// The host's window. `None` if this page is not in an iframe.
pub fn window() -> Option<Window> {
    let window = web_sys::window()?;
    let parent = window.parent().ok()??;
    (JsValue::from(&parent) != JsValue::from(&window)).then_some(parent)
}

/// Posts a message to the host page at any origin. This is safe, because the host could compute all
/// of the content from the embed's URL.
fn post(host: &Window, message: &JsValue) {
    let _ = host.post_message(message, "*");
}

pub fn send_event(host: &Window, event: &str, detail: JsValue) {
    post(host, &object(&[("movingParts", 1.into()), ("event", event.into()), ("detail", detail)]));
}

/// Answers the host's call `state`. The answer repeats the call's number, so that the host can
/// match the two.
pub fn send_state(host: &Window, call: &JsValue, detail: JsValue) {
    let answer = object(&[
        ("movingParts", 1.into()),
        ("event", "state".into()),
        ("number", field(call, "number")),
        ("detail", detail),
    ]);
    post(host, &answer);
}

/// Applies the theme and the accent colour that the host has sent in the call `look`.
pub fn take_look(call: &JsValue) {
    let encoded = |name: &str| {
        let value = field(call, name).as_string().unwrap_or_default();
        link::encode(value.trim_start_matches('#'))
    };
    frame::set_look(&format!("theme={}&accent={}", encoded("theme"), encoded("accent")));
}

/// Passes the host's calls to `receive`.
pub fn on_call(host: &Window, receive: impl Fn(JsValue) + 'static) {
    let Some(window) = web_sys::window() else { return };
    // Messages from sibling frames are ignored. This window is a valid sender, because the script
    // of a saved figure may make calls on behalf of the host.
    let senders = [JsValue::from(host), js_sys::global().into()];
    keep(EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let is_from_host = event.source().is_some_and(|source| senders.contains(&source.into()));
        if is_from_host && field(&event.data(), "movingParts").as_f64() == Some(1.0) {
            receive(event.data());
        }
    }));
}

/// Reports clicks and the Escape key to the host, which may then take the keyboard focus back.
pub fn report_input(host: &Window) {
    let Some(window) = web_sys::window() else { return };
    let click_host = host.clone();
    keep(EventListener::new(&window, "click", move |_| {
        if !browser::is_typing() {
            send_event(&click_host, "click", JsValue::UNDEFINED);
        }
    }));
    let host = host.clone();
    keep(EventListener::new(&window, "keydown", move |event| {
        let key = event.dyn_ref::<web_sys::KeyboardEvent>().map(|event| event.key());
        if key.as_deref() == Some("Escape") && !browser::is_typing() {
            send_event(&host, "release", JsValue::UNDEFINED);
        }
    }));
}

/// Reports an element's height, in our own message format and in the AMP, Embedly and LTI formats.
/// If the host has fixed the height, calls `refit` instead.
pub fn report_height(element: impl Target, host: Window, refit: impl Fn() + Copy + 'static) {
    let last_height = Cell::new(0);
    // Embedly hosts identify the iframe by its original URL. It is saved here, because the URL
    // changes with the run.
    let original_url = JsValue::from_str(&browser::here());
    on_resize(element, move |_, height| {
        if height < 1 || last_height.replace(height) == height {
            return;
        }
        if frame::fit() {
            // Painting could change the height during the resize observer's callback.
            return browser::after_ms(0, refit);
        }
        post_height(&host, height, &original_url);
    });
}

fn post_height(host: &Window, height: i32, original_url: &JsValue) {
    let height = JsValue::from_f64(f64::from(height));
    send_event(host, "height", height.clone());

    let amp = object(&[
        ("sentinel", "amp".into()),
        ("type", "embed-size".into()),
        ("height", height.clone()),
    ]);
    post(host, &amp);

    let embedly = object(&[
        ("src", original_url.clone()),
        ("context", "iframe.resize".into()),
        ("height", height.clone()),
    ]);
    post(host, &embedly);
    // Embedly also expects its message as JSON text.
    post(host, &js_sys::JSON::stringify(&embedly).map_or(JsValue::NULL, JsValue::from));

    let lti = object(&[("subject", "lti.frameResize".into()), ("height", height)]);
    post(host, &lti);
}
