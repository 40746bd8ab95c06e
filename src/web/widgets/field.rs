//! Fields for one line of text, such as the one beside a slider.

use crate::web::dom::bind::Bound;
use crate::web::dom::observers::Target;
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::Trigger;
use leptos::prelude::*;
use leptos::{ev, html};
use std::rc::Rc;

/// Refuses too long a line. The attribute `maxlength` would silently cut a paste.
pub fn check_length(text: &str) -> Result<(), &'static str> {
    const MOST_CHARACTERS: usize = 250;
    if text.chars().count() > MOST_CHARACTERS {
        Err("this field takes at most 250 characters; shorten the text")
    } else {
        Ok(())
    }
}

/// A handler for `on:change` that gets the field's text. After the Tab key, it waits until the
/// focus has moved. Otherwise the element that is about to get the focus might be replaced first.
pub fn after_typing(commit: impl Fn(String) + 'static) -> impl Fn(ev::Event) {
    let delay = Timer::new();
    let commit = Rc::new(commit);
    move |event| {
        let commit = commit.clone();
        let text = event_target_value(&event);
        delay.start(0, move || commit(text));
    }
}

/// Lets a field show `value`, and commits what is typed. If the typed text changes nothing or is
/// refused, the field shows the value again.
pub fn bind_value(
    field: NodeRef<html::Input>,
    value: impl Fn() -> String + 'static,
    commit: impl Fn(String) + 'static,
) {
    let typed = Trigger::new();
    let shown = move || {
        typed.track();
        value()
    };
    let on_change = after_typing(move |text| {
        commit(text);
        typed.notify();
    });
    field.with_element(Box::new(|field| {
        _ = Bound::from(field).prop("value", shown).on(ev::change, on_change)
    }));
}
