//! The browser's observers, which live as long as the part of the page that they watch.

use super::bind::Bound;
use super::browser;
use super::owned::{effect, keep};
use super::signal::State;
use leptos::html::ElementType;
use leptos::prelude::*;
use std::any::Any;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};

/// Firefox may call an observer's closure even after the observer was disconnected, so the closure
/// is kept for this many milliseconds.
const LATE_MS: u32 = 1_000;

/// An element, or a `NodeRef` that is about to have one.
pub trait Target {
    /// Calls `run` once, as soon as the element exists.
    fn with_element(self, run: Box<dyn FnOnce(Element)>);
}

impl Target for &Element {
    fn with_element(self, run: Box<dyn FnOnce(Element)>) {
        run(self.clone());
    }
}

impl Target for &Bound {
    fn with_element(self, run: Box<dyn FnOnce(Element)>) {
        if let Some(element) = self.element() {
            element.with_element(run);
        }
    }
}

impl<E: ElementType<Output: JsCast + Clone> + 'static> Target for NodeRef<E> {
    fn with_element(self, run: Box<dyn FnOnce(Element)>) {
        let run = Cell::new(Some(run));
        effect(move || {
            if let Some(element) = self.get()
                && let Some(run) = run.take()
            {
                untrack(|| run(element.unchecked_into()));
            }
        });
    }
}

/// Disconnects an observer when it is dropped, and frees the observer's closure `LATE_MS` later.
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

/// Keeps a DOM observer's closure alive until the observed part of the page is removed, then calls
/// `stop` to disconnect the observer.
pub fn keep_observer(stop: impl Fn() + 'static, closure: impl Any) {
    keep(Observed { stop: Box::new(stop), closure: Some(Box::new(closure)) });
}

/// Calls `on_change` whenever an element is scrolled into view (`true`) or out of it (`false`).
pub fn on_screen(element: impl Target, on_change: impl Fn(bool) + 'static) {
    in_window(element, "0px", Rc::new(on_change));
}

/// Becomes `true` when an element is first scrolled into view.
pub fn was_seen(element: impl Target) -> State<bool> {
    let was_seen = State::new(false);
    on_screen(element, move |is_seen| _ = was_seen.set(is_seen || was_seen.get_untracked()));
    was_seen
}

/// Like `on_screen`, but the viewport is extended by `margin`, a CSS margin that may be negative.
pub fn in_window(element: impl Target, margin: &str, on_change: Rc<dyn Fn(bool)>) {
    let margin = margin.to_string();
    element
        .with_element(Box::new(move |element| observe_intersection(&element, &margin, on_change)));
}

fn observe_intersection(element: &Element, margin: &str, on_change: Rc<dyn Fn(bool)>) {
    let options = web_sys::IntersectionObserverInit::new();
    options.set_root_margin(margin);
    // `alive` is disposed with the current owner. Calls that come later are ignored.
    let alive = StoredValue::new(());
    let report = on_change.clone();
    let closure = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
        if alive.is_disposed() {
            return;
        }
        let latest = entries.get(entries.length().saturating_sub(1));
        if let Ok(latest) = latest.dyn_into::<IntersectionObserverEntry>() {
            report(latest.is_intersecting());
        }
    });

    let Ok(observer) =
        IntersectionObserver::new_with_options(closure.as_ref().unchecked_ref(), &options)
    else {
        // In browsers without `IntersectionObserver`, every element counts as visible.
        return on_change(true);
    };
    observer.observe(element);
    keep_observer(move || observer.disconnect(), closure);
}

/// Calls `resized` with an element's width and height in pixels, after the first layout and after
/// each change.
pub fn on_resize(element: impl Target, resized: impl Fn(i32, i32) + 'static) {
    element.with_element(Box::new(move |element| {
        observe_size(element.unchecked_into(), Box::new(resized))
    }));
}

fn observe_size(element: web_sys::HtmlElement, resized: Box<dyn Fn(i32, i32)>) {
    const FIRST_LAYOUT_MS: u32 = 50;

    let watched = element.clone();
    // `alive` is disposed with the current owner. Calls that come later are ignored.
    let alive = StoredValue::new(());
    let report = Rc::new(move || {
        if !alive.is_disposed() {
            resized(watched.offset_width(), watched.offset_height());
        }
    });
    let report_once = report.clone();
    let closure = Closure::<dyn Fn()>::new(move || report());
    let Ok(observer) = web_sys::ResizeObserver::new(closure.as_ref().unchecked_ref()) else {
        // In browsers without `ResizeObserver`, only the first size is reported.
        return browser::after_ms(FIRST_LAYOUT_MS, move || report_once());
    };
    observer.observe(&element);
    keep_observer(move || observer.disconnect(), closure);
}
