//! Keeps the keyboard focus when the focused element is removed. The browser would drop it to
//! `<body>`.
//!
//! Within the nearest ancestor that is left, the focus goes to the first of these:
//! 1. an element with the same tag and label, or the button of the same action;
//! 2. a heading with `tabindex="-1" data-landing`;
//! 3. a placeholder with `tabindex="-1" data-lands`, until such a heading has loaded inside it;
//! 4. the control that is now at the same index, except among the controls of a run;
//! 5. the ancestor itself.
//!
//! A text field may have an identity in `data-field`. Typing then goes on in the field with the
//! same identity, at the same place, and never in any other control.

use super::owned::listen;
use super::{browser, caret};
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

/// Marks an element that holds the focus only until a heading has loaded inside it.
const AWAITS_HEADING: &str = "data-awaits";
const FIELD_IDENTITY: &str = "data-field";
/// The selector for controls.
const FOCUSABLE: &str = "a, button, input, select, textarea";
/// The selector for the parts of a page whose controls change a run. If the focus moved from one of
/// them to another, a second Enter would do what the user has not asked for.
const RUN_CONTROLS: &str = ".stage-card, .passage, .first-answer, .slide";

/// Watches the whole document, so that no component has to.
pub fn repair_after_removals() {
    let last = Rc::new(Cell::new(None));
    let check = move || last.set(repair_focus(last.take()));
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

/// The focused element and its position, recorded while it is still in the document.
struct Focused {
    element: Element,
    /// From the parent outwards, each with the element's index among its controls.
    ancestors: Vec<(Element, usize)>,
}

impl Focused {
    fn new(element: Element) -> Focused {
        let ancestors =
            std::iter::successors(element.parent_element(), |node| node.parent_element())
                .take_while(|ancestor| !is_body(ancestor))
                .map(|ancestor| {
                    let index = index_among_controls(&ancestor, &element);
                    (ancestor, index)
                })
                .collect();
        Focused { element, ancestors }
    }
}

/// The index of `element` among the controls within `ancestor`, or 0 if it is not a control.
fn index_among_controls(ancestor: &Element, element: &Element) -> usize {
    let Ok(controls) = ancestor.query_selector_all(FOCUSABLE) else { return 0 };
    js_sys::Array::from(&controls).index_of(element, 0).max(0) as usize
}

fn is_body(element: &Element) -> bool {
    element.tag_name() == "BODY"
}

fn focused_element() -> Option<Element> {
    document().active_element().filter(|element| !is_body(element))
}

/// Repairs the focus if it was lost with its element, and returns where it is now.
fn repair_focus(last: Option<Focused>) -> Option<Focused> {
    if let Some(last) = last {
        if has_focus(&last.element) {
            let has_moved_to_heading =
                last.element.has_attribute(AWAITS_HEADING) && try_focus(heading(&last.element));
            if !has_moved_to_heading {
                return Some(last);
            }
        }
        let _ = last.element.remove_attribute(AWAITS_HEADING);

        let is_focus_lost = !last.element.is_connected() && focused_element().is_none();
        if is_focus_lost
            && let Some((ancestor, index)) =
                last.ancestors.iter().find(|(ancestor, _)| ancestor.is_connected())
        {
            restore_focus(ancestor, &last.element, *index);
        }
    }
    focused_element().map(Focused::new)
}

fn controls_within(node: &Element) -> Vec<HtmlElement> {
    let Ok(list) = node.query_selector_all(FOCUSABLE) else { return Vec::new() };
    (0..list.length()).filter_map(|index| list.item(index)?.dyn_into().ok()).collect()
}

/// The tag and label of an element, by which it is recognised after its parent was rebuilt.
fn signature(element: &Element) -> String {
    let label = element.get_attribute("aria-label").or_else(|| element.get_attribute("id"));
    let label = label.unwrap_or_else(|| match element.tag_name().as_str() {
        "SELECT" => String::new(),
        _ => element.text_content().unwrap_or_default(),
    });
    format!("{} {label}", element.tag_name())
}

fn is_twin(control: &Element, lost: &Element) -> bool {
    let action = lost.get_attribute("data-act");
    let has_same_action = action.is_some() && control.get_attribute("data-act") == action;
    has_same_action || signature(control) == signature(lost)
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

/// Tries the five candidates that the top of this file lists.
fn restore_focus(ancestor: &Element, lost: &Element, lost_index: usize) {
    if lost.has_attribute(FIELD_IDENTITY) {
        return restore_typing(ancestor, lost);
    }

    let mut controls = controls_within(ancestor);
    let twin = controls.iter().position(|control| is_twin(control, lost));
    if twin.is_some_and(|index| try_focus(Some(controls.swap_remove(index)))) {
        return;
    }

    if try_focus(heading(ancestor)) {
        return;
    }

    if let Ok(Some(placeholder)) = ancestor.query_selector("[data-lands]")
        && placeholder.set_attribute(AWAITS_HEADING, "").is_ok()
        && try_focus(placeholder.dyn_into().ok())
    {
        return;
    }

    let changes_run = matches!(ancestor.closest(RUN_CONTROLS), Ok(Some(_)));
    if !controls.is_empty() && !changes_run {
        let index = lost_index.min(controls.len() - 1);
        if try_focus(Some(controls.swap_remove(index))) {
            return;
        }
    }

    focus_nearest_visible(ancestor);
}

fn restore_typing(ancestor: &Element, lost: &Element) {
    let identity = lost.get_attribute(FIELD_IDENTITY);
    let mut controls = controls_within(ancestor).into_iter();
    let Some(field) = controls.find(|control| control.get_attribute(FIELD_IDENTITY) == identity)
    else {
        return focus_nearest_visible(ancestor);
    };
    // A fold that has been built anew is closed.
    if let Ok(Some(fold)) = field.closest("details") {
        let _ = fold.set_attribute("open", "");
    }
    let _ = field.focus();
    caret::continue_in(&field, lost);
}

/// Gives the focus to `start`, or else to the nearest visible element around it.
fn focus_nearest_visible(start: &Element) {
    let mut next = Some(start.clone());
    while let Some(element) = next {
        if element.get_bounding_client_rect().height() > 0.0 {
            // The heading that should get the focus may still be loading.
            let _ = element
                .set_attribute("tabindex", "-1")
                .and_then(|()| element.set_attribute(AWAITS_HEADING, ""));
            if try_focus(heading(&element)) || try_focus(element.clone().dyn_into().ok()) {
                return;
            }
        }
        next = element.parent_element();
    }
}
