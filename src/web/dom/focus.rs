//! Keeps the keyboard focus when the focused element is removed. The browser would drop it to
//! `<body>`.
//!
//! Within the nearest ancestor that is left, the focus goes to the first of these:
//! 1. an element with the same tag and label;
//! 2. a heading with `tabindex="-1" data-landing`;
//! 3. a placeholder with `tabindex="-1" data-lands`, until such a heading has loaded inside it;
//! 4. the control that is now at the same index;
//! 5. the ancestor itself.

use super::browser;
use super::owned::listen;
use leptos::ev;
use leptos::prelude::document;
use leptos::task::spawn_local;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, Node};

#[wasm_bindgen]
extern "C" {
    type MutationObserver;

    #[wasm_bindgen(constructor)]
    fn new(changed: &JsValue) -> MutationObserver;

    #[wasm_bindgen(method)]
    fn observe(this: &MutationObserver, node: &Node, options: &JsValue);
}

/// Watches the whole document, so that no component has to.
pub fn repair_after_removals() {
    let last = Rc::new(Cell::new(None));
    let check = move || last.set(follow(last.take()));
    let changed = Closure::<dyn Fn()>::new(check.clone()).into_js_value();
    let options = browser::object(&[("childList", true.into()), ("subtree", true.into())]);
    MutationObserver::new(&changed).observe(&document(), &options);
    let check_now = check.clone();
    listen(&document(), ev::focusin, move |_| check_now());
    // Chrome also sends this event just before it removes the focused element.
    listen(&document(), ev::focusout, move |_| {
        let check = check.clone();
        spawn_local(async move { check() });
    });
}

struct Focused {
    element: Element,
    /// From the parent outwards, each with the element's index among its controls.
    ancestors: Vec<(Element, usize)>,
}

impl Focused {
    fn new(element: Element) -> Focused {
        let with_index = |ancestor: Element| {
            let controls = ancestor.query_selector_all(FOCUSABLE);
            let index =
                controls.map_or(0, |all| js_sys::Array::from(&all).index_of(&element, 0).max(0));
            (ancestor, index as usize)
        };
        let ancestors = std::iter::successors(element.parent_element(), |it| it.parent_element());
        Focused {
            ancestors: ancestors.take_while(|it| !is_body(it)).map(with_index).collect(),
            element,
        }
    }
}

fn is_body(element: &Element) -> bool {
    element.tag_name() == "BODY"
}

fn active() -> Option<Element> {
    document().active_element().filter(|it| !is_body(it))
}

/// Repairs the focus if it was lost with its element, and returns where it is now.
fn follow(last: Option<Focused>) -> Option<Focused> {
    if let Some(last) = last {
        if has_focus(&last.element) {
            let has_moved_on =
                last.element.has_attribute("data-awaits") && try_focus(heading(&last.element));
            if !has_moved_on {
                return Some(last);
            }
        }
        let _ = last.element.remove_attribute("data-awaits");
        if !last.element.is_connected()
            && active().is_none()
            && let Some((ancestor, index)) = last.ancestors.iter().find(|(it, _)| it.is_connected())
        {
            restore_focus(ancestor, &signature(&last.element), *index);
        }
    }
    active().map(Focused::new)
}

const FOCUSABLE: &str = "a, button, input, select, textarea";

fn focusables(node: &Element) -> Vec<HtmlElement> {
    let Ok(list) = node.query_selector_all(FOCUSABLE) else { return Vec::new() };
    (0..list.length()).filter_map(|i| list.item(i)?.dyn_into::<HtmlElement>().ok()).collect()
}

/// The tag and label of an element, by which it is recognised after its parent was rebuilt.
fn signature(element: &Element) -> String {
    let words = element.get_attribute("aria-label").or_else(|| element.get_attribute("id"));
    let words = words.unwrap_or_else(|| match element.tag_name().as_str() {
        "SELECT" => String::new(),
        _ => element.text_content().unwrap_or_default(),
    });
    format!("{} {words}", element.tag_name())
}

/// Moves the keyboard focus to an element. Returns `false` if the element did not take the focus.
fn try_focus(to: Option<HtmlElement>) -> bool {
    let Some(to) = to else { return false };
    let _ = to.focus();
    has_focus(&to)
}

/// Whether keys go to this element. Unlike `:focus` in WebKit, this also holds in a window that is
/// not active.
pub fn has_focus(node: &Node) -> bool {
    document().active_element().is_some_and(|active| active.is_same_node(Some(node)))
}

fn heading(node: &Element) -> Option<HtmlElement> {
    node.query_selector("[data-landing]").ok().flatten()?.dyn_into().ok()
}

fn restore_focus(node: &Element, before: &str, place: usize) {
    let mut there = focusables(node);
    let again = there.iter().position(|element| signature(element) == before);
    if again.is_some_and(|i| try_focus(Some(there.swap_remove(i)))) || try_focus(heading(node)) {
        return;
    }
    let loading = node.query_selector("[data-lands]").ok().flatten();
    if loading.as_ref().is_some_and(|loading| {
        loading.set_attribute("data-awaits", "").is_ok()
            && try_focus(loading.clone().dyn_into().ok())
    }) {
        return;
    }
    // The focused element is gone, so the focus goes to the focusable element that is now at its
    // index.
    if !there.is_empty() && try_focus(Some(there.swap_remove(place.min(there.len() - 1)))) {
        return;
    }
    // If no element inside the rebuilt node takes the focus, the node itself gets it, or else the
    // nearest visible element around the node.
    let mut around = Some(node.clone());
    while let Some(place) = around {
        if place.get_bounding_client_rect().height() > 0.0 {
            // The heading that should get the focus may still be loading. The attribute
            // `data-awaits` records that the focus has to move on to this heading once it is
            // loaded.
            let _ = place
                .set_attribute("tabindex", "-1")
                .and_then(|()| place.set_attribute("data-awaits", ""));
            if try_focus(heading(&place)) || try_focus(place.clone().dyn_into().ok()) {
                return;
            }
        }
        around = place.parent_element();
    }
}
