//! Carries over a reload what the user has typed but not yet confirmed, and the page's latest
//! address. The tab's storage has them from the moment the page is left until the next one loads.
//!
//! Fields within an element with `data-no-draft` are left alone: they save each keystroke
//! themselves, or may hold secrets.

use super::browser::{self, call_method};
use super::caret::text_of;
use super::owned::{Timer, listen};
use super::storage::Store;
use leptos::ev;
use leptos::prelude::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// Its value has a line for each field: the digest of its identity, a space, and its encoded text.
const FIELDS_KEY: &str = "moving-parts.unsent.1";
/// Its value is the fragment, and in a second line the state of the history entry, if any.
const ADDRESS_KEY: &str = "moving-parts.address.1";
const TEXT_FIELDS: &str = "textarea, input:not([type]), input:is([type=text], [type=number])";
/// Marks a field that the user has typed in.
const TYPED: &str = "data-typed";
/// How often the page looks for a field that has not appeared yet, such as one in a dialog.
const RETRY_MS: u32 = 200;

/// A browser reloads the address that it had when the reload began, which may lack the last
/// keystrokes. Call this when the page is left, with its latest fragment and history state.
pub fn keep_address(fragment: &str, state: Option<String>) {
    Store::Tab.set(ADDRESS_KEY, &format!("{fragment}\n{}", state.unwrap_or_default()));
}

/// Call this before the address is read.
pub fn restore_after_reload() {
    let kept_address = take(ADDRESS_KEY);
    if let Some((fragment, state)) = kept_address.split_once('\n') {
        // Only an address that the app has seen can be replaced.
        browser::fragment();
        browser::replace_history_entry(fragment, Some(state).filter(|state| !state.is_empty()));
    }

    let read = |line: &str| {
        let (identity, text) = line.split_once(' ')?;
        Some((identity.parse().ok()?, link::decode(text)))
    };
    let timer = Timer::new();
    retype(take(FIELDS_KEY).lines().filter_map(read).collect(), timer);
    listen(&window(), ev::hashchange, move |_| timer.cancel());

    listen(&document(), ev::input, |event| {
        if let Some(field) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
            let _ = field.set_attribute(TYPED, "");
        }
    });
    listen(&window(), ev::pagehide, |_| keep_fields());
}

/// Removes a stored value, and returns it if the page has been reloaded.
fn take(key: &str) -> String {
    let value = Store::Tab.get(key);
    Store::Tab.remove(key);
    value.filter(|_| browser::was_reloaded()).unwrap_or_default()
}

/// The fields that can be typed in, each with a digest of its label and of how many fields before
/// it have that label.
fn fields() -> Vec<(u64, HtmlElement)> {
    let Ok(all) = document().query_selector_all(TEXT_FIELDS) else { return Vec::new() };
    let mut labels = Vec::new();
    let mut fields = Vec::new();
    for field in (0..all.length()).filter_map(|index| all.item(index)) {
        let field: HtmlElement = field.unchecked_into();
        if matches!(field.closest("[readonly], [data-no-draft]"), Ok(Some(_))) {
            continue;
        }
        let name = field.get_attribute("id").or_else(|| field.get_attribute("aria-label"));
        let label = name.or_else(|| field.closest("label").ok()??.text_content());
        let earlier = labels.iter().filter(|known| **known == label).count();
        fields.push((sim::digest(&(&label, earlier)), field));
        labels.push(label);
    }
    fields
}

fn keep_fields() {
    let mut lines = String::new();
    for (identity, field) in fields() {
        if field.has_attribute(TYPED) {
            lines += &format!("{identity} {}\n", link::encode(&text_of(&field)));
        }
    }
    if !lines.is_empty() {
        Store::Tab.set(FIELDS_KEY, &lines);
    }
}

/// Types each text into its field, as soon as that is there.
fn retype(mut texts: Vec<(u64, String)>, timer: Timer) {
    if texts.is_empty() {
        return;
    }
    timer.start(RETRY_MS, move || {
        for (identity, field) in fields() {
            texts.retain(|(wanted, text)| *wanted != identity || !type_into(&field, text));
        }
        retype(texts, timer);
    });
}

/// Returns `false` if the field is hidden.
fn type_into(field: &HtmlElement, text: &str) -> bool {
    if text_of(field) == text {
        return true;
    }
    let _ = field.focus();
    if !super::focus::has_focus(field) {
        return false;
    }
    // After setting the field's value instead, neither Enter nor leaving it would confirm the text.
    call_method(field, "select", &[]);
    call_method(&document(), "execCommand", &[&"insertText".into(), &false.into(), &text.into()]);
    true
}
