//! The messages between a figure and the page that embeds it.

use super::browser::{self, field, object};
use super::frame;
use super::observers::{Target, on_resize};
use super::owned::keep;
use gloo_events::EventListener;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Window};

/// The window that contains this frame.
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

/// Answers the call `state`.
pub fn send_state(host: &Window, call: &JsValue, detail: JsValue) {
    let number = field(call, "number");
    post(
        host,
        &object(&[
            ("movingParts", 1.into()),
            ("event", "state".into()),
            ("number", number),
            ("detail", detail),
        ]),
    );
}

/// Applies the theme and the accent of the call `look`.
pub fn take_look(call: &JsValue) {
    let part = |name: &str| {
        link::encode(field(call, name).as_string().unwrap_or_default().trim_start_matches('#'))
    };
    frame::set_look(&format!("theme={}&accent={}", part("theme"), part("accent")));
}

/// Passes on the host's calls, and tells the host of clicks and of Esc, after which it may take the
/// focus back.
pub fn listen(host: &Window, receive: impl Fn(JsValue) + 'static) {
    let Some(window) = web_sys::window() else { return };
    // Sibling frames are not heard. A saved figure's own script may speak for its host.
    let senders = [JsValue::from(host), js_sys::global().into()];
    keep(EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let is_from_host = event.source().is_some_and(|source| senders.contains(&source.into()));
        if is_from_host && field(&event.data(), "movingParts").as_f64() == Some(1.0) {
            receive(event.data());
        }
    }));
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
    let here = JsValue::from_str(&browser::here());
    on_resize(element, move |_, height| {
        if height < 1 || last_height.replace(height) == height {
            return;
        }
        if frame::fit() {
            // Painting could change the height during the resize observer's callback.
            return browser::after_ms(0, refit);
        }
        let number = JsValue::from_f64(f64::from(height));
        send_event(&host, "height", number.clone());
        post(
            &host,
            &object(&[
                ("sentinel", "amp".into()),
                ("type", "embed-size".into()),
                ("height", number.clone()),
            ]),
        );
        let embedly = object(&[
            ("src", here.clone()),
            ("context", "iframe.resize".into()),
            ("height", number.clone()),
        ]);
        post(&host, &embedly);
        // Embedly also expects its message as JSON text.
        post(&host, &js_sys::JSON::stringify(&embedly).map_or(JsValue::NULL, JsValue::from));
        post(&host, &object(&[("subject", "lti.frameResize".into()), ("height", number)]));
    });
}
