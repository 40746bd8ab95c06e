//! What can cover a presentation: the list of keys, a QR code, or a dark screen.

use super::commands::{SHORTCUTS, Shortcut};
use crate::web::dom::bind::{Bound, body};
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{browser, site};
use crate::web::state::use_page;
use crate::web::widgets::qr::QrCode;
use leptos::html::{Button, Div};
use leptos::prelude::*;
use web_sys::Element;

#[derive(Clone, Copy, PartialEq)]
pub enum Overlay {
    /// The list of keyboard shortcuts.
    Help,
    /// A QR code for the current moment of the run.
    Code,
    /// A dark screen.
    Blank,
}

/// Shows the open overlay over the lesson and the presentation's `bar`.
#[component]
pub fn Overlays(open: State<Option<Overlay>>, bar: NodeRef<Div>) -> impl IntoView {
    let close_button = NodeRef::new();
    trap_focus(open, bar, close_button);
    let close = move |_| _ = open.set(None);
    let card = move |class: &'static str, label: &'static str, content: AnyView| {
        view! {
            <div class=class role="dialog" aria-modal="true" aria-label=label>
                {content}
                <button type="button" class="primary" node_ref=close_button on:click=close>
                    "Close"
                </button>
            </div>
        }
        .into_any()
    };
    let content = move |overlay| match overlay {
        None => ().into_any(),
        Some(Overlay::Help) => {
            card("card present-help", "Keyboard shortcuts", ShortcutList().into_any())
        }
        Some(Overlay::Code) => card(
            "card present-help present-code",
            "This moment, for phones",
            MomentCode().into_any(),
        ),
        Some(Overlay::Blank) => view! {
            <button
                type="button"
                class="blank"
                aria-label="The screen is dark. Press to show the lesson again"
                node_ref=close_button
                on:click=close
            />
        }
        .into_any(),
    };
    view! {
        <div class="contents">
            <Remount on=Memo::new(move |_| open.get()) children=content />
        </div>
    }
}

#[component]
fn ShortcutList() -> impl IntoView {
    let available = SHORTCUTS.iter().filter(|shortcut| shortcut.command.is_available());
    let row = |shortcut: &Shortcut| {
        let keys = shortcut.labels.split(' ').map(|label| view! { <kbd>{label}</kbd> });
        view! {
            <dt>{keys.collect_view()}</dt>
            <dd>{shortcut.help}</dd>
        }
    };
    view! {
        <h2>"Keyboard shortcuts"</h2>
        <dl class="keys">
            {available.map(row).collect_view()}
            <dt><kbd>"1"</kbd> <kbd>"2"</kbd> <kbd>"Enter"</kbd></dt>
            <dd>"go to the slide with this number"</dd>
        </dl>
    }
}

/// A QR code that opens the current moment of the run on a student's phone.
#[component]
fn MomentCode() -> impl IntoView {
    // With a teacher's own lesson in it, the link would be too long for a code. So it has only the
    // run.
    let mut link = use_page().link();
    if teaching::lesson::own::take_text(&mut link).is_some() {
        link.lesson = None;
    }
    if !site::has_web_address() {
        return view! {
            <p>"This page is a file, so a phone cannot open it. Give students the file instead."</p>
        }
        .into_any();
    }
    let address = browser::address(&link::write(&link));
    view! {
        <QrCode address=address.clone() />
        <p class="soft">{address}</p>
    }
    .into_any()
}

/// Keeps the keyboard focus out of the page while an overlay is open, and restores the focus
/// afterwards.
fn trap_focus(open: State<Option<Overlay>>, bar: NodeRef<Div>, close_button: NodeRef<Button>) {
    let focused_before = StoredValue::new_local(None::<Bound>);
    let set_inert = move |is_inert: bool| {
        let bar = bar.try_get_untracked().flatten().map(|bar| Bound::from(Element::from(bar)));
        for part in [body().select("main"), bar].into_iter().flatten() {
            part.set_attr("inert", is_inert.then_some(""));
        }
    };
    let cover = move || {
        // When one overlay replaces another, the element from before the first one is kept.
        focused_before.update_value(|before| {
            before.get_or_insert(document().active_element().into());
        });
        set_inert(true);
        if let Some(button) = close_button.get_untracked() {
            let _ = button.focus();
        }
    };
    let uncover = move || {
        set_inert(false);
        if let Some(before) = focused_before.try_update_value(Option::take).flatten() {
            before.focus();
        }
    };
    // The overlay may not be in the page yet when this effect runs.
    let timer = Timer::new();
    effect(
        move || if open.get().is_some() { timer.start(0, cover) } else { timer.start(0, uncover) },
    );
    on_cleanup(uncover);
}
