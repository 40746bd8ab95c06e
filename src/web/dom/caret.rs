//! Keeps the selection in a text field on the same characters when the page changes its text.

use super::browser::{call_method, field};
use super::focus::has_focus;
use explainer::Edit;
use web_sys::Element;

/// The text of an `<input>` or a `<textarea>`.
pub fn text_of(element: &Element) -> String {
    field(element, "value").as_string().unwrap_or_default()
}

/// Where the selection starts and ends, in characters. The browser counts units of UTF-16.
pub fn selection(element: &Element) -> [usize; 2] {
    let text = text_of(element);
    ["selectionStart", "selectionEnd"].map(|end| {
        let units = field(element, end).as_f64().unwrap_or(0.0);
        char::decode_utf16(text.encode_utf16().take(units as usize)).count()
    })
}

/// Gives a field another text.
pub fn set_text(element: &Element, text: &str) {
    show(element, text, element);
}

/// Lets the focused field `new` go on where `old`, which it replaces, has left off.
pub fn continue_in(new: &Element, old: &Element) {
    // What is stored may lack a space or a line break that has just been typed.
    let typed = text_of(old);
    let stored = text_of(new);
    let has_same_words = typed.split_whitespace().eq(stored.split_whitespace());
    show(new, if has_same_words { &typed } else { &stored }, old);
}

/// Puts `text` into `element`, and selects what is selected in `old`.
fn show(element: &Element, text: &str, old: &Element) {
    let edit = Edit::between(&text_of(old), text, 0);
    let moved = |position| {
        let before = text.chars().take(edit.moves(position));
        (before.map(char::len_utf16).sum::<usize>() as u32).into()
    };
    let [start, end] = selection(old).map(moved);
    let _ = js_sys::Reflect::set(element, &"value".into(), &text.into());
    // Safari gives the focus to a field whose selection is set.
    if has_focus(element) {
        call_method(element, "setSelectionRange", &[&start, &end]);
    }
}
