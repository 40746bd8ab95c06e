//! The frame of a dialog.

use leptos::prelude::*;
use leptos::{ev, html};
use web_sys::{Element, HtmlDialogElement};

/// A dialog, which its parent opens through `node_ref`.
#[component]
pub fn Modal(
    #[prop(optional)] node_ref: NodeRef<html::Dialog>,
    #[prop(into)] label: TextProp,
    on_close: impl Fn() + Copy + 'static,
    children: Children,
) -> impl IntoView {
    // The `close` event fires asynchronously, so the user may already have opened another dialog.
    let closed = move |event: ev::Event| {
        if !event_target::<HtmlDialogElement>(&event).open() {
            on_close();
        }
    };
    // The target of a click on the backdrop is the dialog itself, not something in it.
    let clicked = move |event: ev::MouseEvent| {
        if event_target::<Element>(&event).tag_name() == "DIALOG" {
            on_close();
        }
    };
    let label = move || Some(label.get().to_string()).filter(|label| !label.is_empty());
    view! {
        <dialog node_ref=node_ref aria-label=label on:close=closed on:click=clicked>
            {children()}
        </dialog>
    }
}

/// A dialog's content under its title.
#[component]
pub fn Sheet(
    #[prop(into)] title: String,
    on_close: impl Fn() + 'static,
    children: Children,
) -> impl IntoView {
    view! {
        <div class="sheet">
            <div class="sheet-head">
                <h2>{title}</h2>
                <button type="button" aria-label="Close" on:click=move |_| on_close()>"✕"</button>
            </div>
            {children()}
        </div>
    }
}
