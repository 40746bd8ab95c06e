//! Attaches behaviour to HTML that the build has prerendered: listeners, reactive attributes and
//! text, and Leptos views.
//!
//! The `find` methods take the handles that the HTML was written with. The `select` methods take a
//! CSS selector, and are for standard elements and attributes, and for what a component has made.
//!
//! A binding ends with the current reactive owner, which is usually the component that made it.

use super::owned::{effect, keep, listen};
use crate::markup::handle::{Data, Handle};
use leptos::ev::EventDescriptor;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use std::cell::RefCell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement};

/// An element of the page. If it is missing, `find` has reported that, and all methods do nothing.
#[derive(Clone)]
pub struct Bound(Option<Element>);

impl<T: Into<Option<Element>>> From<T> for Bound {
    fn from(element: T) -> Bound {
        Bound(element.into())
    }
}

pub fn body() -> Bound {
    Bound(document().body().map(Element::from))
}

/// The element at which an event happened, or the nearest one around it that matches a selector.
pub fn target_of(event: &Event, selector: &str) -> Option<Bound> {
    let target: Element = event.target()?.dyn_into().ok()?;
    target.closest(selector).ok()?.map(Bound::from)
}

/// Whether an event happened in an element with this handle.
pub fn happened_in(event: &Event, handle: impl Handle) -> bool {
    target_of(event, &handle.selector()).is_some()
}

impl Bound {
    pub fn element(&self) -> Option<&Element> {
        self.0.as_ref()
    }

    /// A descendant that must exist. A missing one is an error in the console.
    pub fn find(&self, handle: impl Handle) -> Bound {
        self.require(&handle.selector())
    }

    /// A descendant that only some markup has.
    pub fn try_find(&self, handle: impl Handle) -> Option<Bound> {
        self.select(&handle.selector())
    }

    pub fn find_all(&self, handle: impl Handle) -> Vec<Bound> {
        self.select_all(&handle.selector())
    }

    fn require(&self, selector: &str) -> Bound {
        self.select(selector).unwrap_or_else(|| {
            let message = format!("No element matches the selector {selector}");
            web_sys::console::error_1(&message.into());
            Bound(None)
        })
    }

    pub fn select(&self, selector: &str) -> Option<Bound> {
        self.element()?.query_selector(selector).ok()?.map(Bound::from)
    }

    pub fn select_all(&self, selector: &str) -> Vec<Bound> {
        let Some(element) = self.element() else { return Vec::new() };
        let Ok(list) = element.query_selector_all(selector) else { return Vec::new() };
        (0..list.length())
            .map(|index| Bound(list.item(index).map(JsCast::unchecked_into)))
            .collect()
    }

    /// Whether an event happened at this element or within it.
    pub fn contains_target(&self, event: &Event) -> bool {
        let target = event.target();
        let node = target.as_ref().and_then(|target| target.dyn_ref());
        self.element().is_some_and(|element| element.contains(node))
    }

    /// The value of an attribute; empty if the element lacks it.
    pub fn data(&self, attribute: Data) -> String {
        self.get_attr(attribute.name()).unwrap_or_default()
    }

    pub fn get_attr(&self, name: &str) -> Option<String> {
        self.element()?.get_attribute(name)
    }

    /// `None` removes the attribute.
    pub fn set_attr(&self, name: &str, value: Option<&str>) -> &Bound {
        if let Some(element) = self.element()
            && element.get_attribute(name).as_deref() != value
        {
            let _ = match value {
                Some(value) => element.set_attribute(name, value),
                None => element.remove_attribute(name),
            };
        }
        self
    }

    pub fn set_text(&self, text: &str) -> &Bound {
        if let Some(element) = self.element() {
            element.set_text_content(Some(text));
        }
        self
    }

    pub fn focus(&self) {
        if let Some(element) = self.element().and_then(|element| element.dyn_ref::<HtmlElement>()) {
            let _ = element.focus();
        }
    }

    pub fn remove(&self) {
        if let Some(element) = self.element() {
            element.remove();
        }
    }

    /// Keeps an attribute up to date.
    pub fn attr(&self, name: &'static str, value: impl Fn() -> Option<String> + 'static) -> &Bound {
        let bound = self.clone();
        effect(move || _ = bound.set_attr(name, value().as_deref()));
        self
    }

    /// Keeps a boolean attribute, such as `hidden`, present exactly while `is_set` returns `true`.
    pub fn flag(&self, name: &'static str, is_set: impl Fn() -> bool + 'static) -> &Bound {
        self.attr(name, move || is_set().then(String::new))
    }

    /// Keeps the text up to date. An unchanged text is left alone, because the browser may have
    /// translated it.
    pub fn text(&self, text: impl Fn() -> String + 'static) -> &Bound {
        let bound = self.clone();
        let shown = RefCell::new(None);
        effect(move || {
            let text = text();
            if shown.borrow().as_ref() != Some(&text) {
                bound.set_text(&text);
                shown.replace(Some(text));
            }
        });
        self
    }

    /// Keeps a property up to date, such as a field's `value`.
    pub fn prop<T: Into<JsValue>>(
        &self,
        name: &'static str,
        value: impl Fn() -> T + 'static,
    ) -> &Bound {
        if let Some(element) = self.0.clone() {
            effect(move || _ = js_sys::Reflect::set(&element, &name.into(), &value().into()));
        }
        self
    }

    pub fn on<E: EventDescriptor<EventType: JsCast>>(
        &self,
        event: E,
        run: impl Fn(E::EventType) + 'static,
    ) -> &Bound {
        if let Some(element) = self.element() {
            listen(element, event, run);
        }
        self
    }

    /// Makes inline text act as a button, for pointer and keyboard. Unlike a `<button>`, it can
    /// break across lines.
    pub fn on_press(&self, run: impl Fn() + Copy + 'static) -> &Bound {
        self.set_attr("role", Some("button")).set_attr("tabindex", Some("0"));
        self.on(leptos::ev::click, move |_| run()).on(leptos::ev::keydown, move |event| {
            if matches!(&*event.key(), "Enter" | " ") {
                event.prevent_default();
                run();
            }
        })
    }

    /// Appends a view, which has an owner of its own and is removed with the current one.
    pub fn mount<V: IntoView + 'static>(&self, view: impl FnOnce() -> V) {
        keep(self.append(Box::new(|| view().into_any())).map(Mounted));
    }

    /// Replaces the prerendered content with a view. When the current owner ends, its last state
    /// stays in the page.
    pub fn fill<V: IntoView + 'static>(&self, view: impl FnOnce() -> V) {
        keep(self.set_text("").append(Box::new(|| view().into_any())));
    }

    /// Like `fill`, but the view takes the place of the element itself.
    pub fn replace<V: IntoView + 'static>(self, view: impl FnOnce() -> V) {
        let appended = self.append(Box::new(|| view().into_any()));
        if let Some(element) = self.element()
            && let Some(mut state) = appended
        {
            element.insert_before_this(&mut state);
            element.remove();
            keep(state);
        }
    }

    /// Builds a view under a new owner, and adds it as the element's last child.
    fn append(&self, view: Box<dyn FnOnce() -> AnyView + '_>) -> Option<AnyViewState> {
        let parent = self.element()?;
        let owner = Owner::new();
        let mut state = owner.with(|| untrack(|| view().build()));
        state.mount(parent, None);
        keep(owner);
        Some(state)
    }
}

/// Removes a view from the page when it is dropped.
struct Mounted(AnyViewState);

impl Drop for Mounted {
    fn drop(&mut self) {
        self.0.unmount();
    }
}
