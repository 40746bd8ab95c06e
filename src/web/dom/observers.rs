//! The browser's observers, which live as long as the part of the page that they watch.

use super::browser;
use super::ui::{El, keep};
use std::any::Any;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};

/// Firefox may call an observer's closure even after the observer was disconnected, so the closure is kept for this
/// many milliseconds.
const LATE_MS: u32 = 1_000;

struct Observed {
    stop: Box<dyn Fn()>,
    closure: Option<Box<dyn Any>>,
}

impl Drop for Observed {
    fn drop(&mut self) {
        (self.stop)();
        let closure = self.closure.take();
        browser::after_ms(LATE_MS, move || drop(closure));
    }
}

/// Keeps a DOM observer's closure alive until the observed part of the page is removed, then calls `stop` to disconnect
/// the observer.
pub fn keep_observer(stop: impl Fn() + 'static, closure: impl Any) {
    keep(Observed { stop: Box::new(stop), closure: Some(Box::new(closure)) });
}

/// Calls `turned` whenever an element is scrolled into view (`true`) or out of it (`false`).
pub fn on_screen(element: &El, turned: impl Fn(bool) + 'static) {
    in_window(element, "0px", Rc::new(turned));
}

/// Like `on_screen`, for a window that is larger by a margin, which is written as in CSS and may be negative.
pub fn in_window(element: &El, margin: &str, turned: Rc<dyn Fn(bool)>) {
    let options = web_sys::IntersectionObserverInit::new();
    options.set_root_margin(margin);
    let on_change = turned.clone();
    let seen = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
        if let Ok(last) = entries.get(entries.length().saturating_sub(1)).dyn_into::<IntersectionObserverEntry>() {
            on_change(last.is_intersecting());
        }
    });
    let Ok(observer) = IntersectionObserver::new_with_options(seen.as_ref().unchecked_ref(), &options) else {
        // In browsers without `IntersectionObserver`, every element counts as visible.
        return turned(true);
    };
    if let Some(node) = element.node() {
        observer.observe(node);
        keep_observer(move || observer.disconnect(), seen);
    }
}

/// Calls `resized` with an element's width and height in pixels, after the first layout and after each change.
pub fn on_resize(element: &El, resized: impl Fn(i32, i32) + 'static) {
    let Some(element) = element.cast::<web_sys::HtmlElement>() else { return };
    let watched = element.clone();
    let closure = Closure::<dyn Fn()>::new(move || resized(watched.offset_width(), watched.offset_height()));
    if let Ok(observer) = web_sys::ResizeObserver::new(closure.as_ref().unchecked_ref()) {
        observer.observe(&element);
        keep_observer(move || observer.disconnect(), closure);
    }
}
