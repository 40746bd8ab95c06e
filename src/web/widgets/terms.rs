//! The card with a definition from the glossary, which opens when the reader taps a term in a text.

use crate::markup::handle::{self, Handle};
use crate::markup::{Words, address, tag};
use crate::web::dom::bind::{Bound, target_of};
use crate::web::dom::markup::parse;
use crate::web::dom::owned::keep;
use crate::web::dom::signal::State;
use crate::web::dom::site::SiteLink;
use crate::web::dom::{browser, frame, site};
use crate::web::loading::{Lazy, load_glossary};
use gloo_events::{EventListener, EventListenerOptions};
use leptos::prelude::*;
use teaching::lesson::glossary;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

/// The card's width, the height that it may need, and its distance from the text, in pixels.
const WIDTH: f64 = 252.0;
const HEIGHT: f64 = 250.0;
const GAP: f64 = 12.0;

/// Gives each term within an element its definition.
pub fn bind_terms(root: &Bound) {
    for word in root.find_all(handle::TERM) {
        let is_open = State::new(false);
        word.attr("aria-expanded", move || Some(is_open.get().to_string()))
            .on_press(move || _ = is_open.set(!is_open.get_untracked()));
        // The card follows its word, so that the Tab key and screen readers come to it next.
        let place = parse(&tag("span").attr("aria-live", "polite").written());
        let (Some(word), Some(element)) = (word.element(), place.element()) else { continue };
        let _ = word.after_with_node_1(element);
        let word = StoredValue::new_local(word.clone());
        place.fill(|| {
            view! {
                <Show when=move || is_open.get()>
                    <DefinitionCard word on_close=move || _ = is_open.set(false) />
                </Show>
            }
        });
    }
}

#[component]
fn DefinitionCard(
    word: StoredValue<Element, LocalStorage>,
    on_close: impl Fn() + Copy + 'static,
) -> impl IntoView {
    let name = Bound::from(word.get_value()).data(handle::TERM);
    let position = State::new(word.with_value(Position::beside));
    for kind in ["scroll", "resize"] {
        capture(kind, move |_| _ = position.set(word.with_value(Position::beside)));
    }
    // The card closes when the reader clicks or tabs elsewhere, or presses Escape.
    for kind in ["pointerdown", "focusin"] {
        capture(kind, move |event| {
            let is_on_word = Bound::from(word.get_value()).contains_target(event);
            if !is_on_word && target_of(event, ".definition").is_none() {
                on_close();
            }
        });
    }
    capture("keydown", move |event| {
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
            event.stop_propagation();
            Bound::from(word.get_value()).focus();
            on_close();
        }
    });
    let pixels = |length: f64| format!("{}px", length as i32);
    view! {
        <span
            class="definition"
            role="note"
            data-above=move || position.get().is_above
            style:left=move || pixels(position.get().left)
            style:top=move || pixels(position.get().top)
            style:width=pixels(WIDTH)
        >
            <Lazy load=load_glossary children=move |_| view! { <Definition name=name.clone() /> } />
        </span>
    }
}

/// Listens for an event anywhere in the window, before its target does.
fn capture(kind: &'static str, run: impl Fn(&Event) + 'static) {
    keep(EventListener::new_with_options(
        &window(),
        kind,
        EventListenerOptions::run_in_capture_phase(),
        run,
    ));
}

#[component]
fn Definition(name: String) -> impl IntoView {
    let Some(term) = glossary::find(&name) else {
        return view! { <span>"The glossary does not have this term."</span> }.into_any();
    };
    // The link to the lesson step that teaches the term.
    let (title, step) = &term.taught;
    let label = format!("{title} ›");
    let taught = if frame::embedded() {
        let fragment = address::as_fragment(&address::in_article(step));
        view! { <SiteLink fragment>{label}</SiteLink> }.into_any()
    } else {
        view! { <a href=site::article_href(step)>{label}</a> }.into_any()
    };
    view! {
        <b>{term.title.as_str()}</b>
        <span inner_html=Words::default().line(&term.definition).written() />
        {taught}
    }
    .into_any()
}

/// Where the card is in the window.
#[derive(Clone, Copy, Default, PartialEq)]
struct Position {
    left: f64,
    top: f64,
    /// Whether the card extends upwards from `top`.
    is_above: bool,
}

impl Position {
    /// In the right margin if there is one, and otherwise below or above the word.
    fn beside(word: &Element) -> Position {
        let (window_width, window_height) = browser::window_size();
        let window_width = f64::from(window_width);
        let word_box = word.get_bounding_client_rect();
        let columns = format!("{}, .guess-card", handle::PROSE.selector());
        let column = word.closest(&columns).ok().flatten();
        let column_right = column.map(|column| column.get_bounding_client_rect().right());

        // The card extends either downwards from `below` or upwards from `above`.
        let (left, below, above) = match column_right {
            Some(right) if right + WIDTH + 3.0 * GAP <= window_width => {
                (right + 2.0 * GAP, word_box.top() - GAP, word_box.bottom() + GAP)
            }
            _ => {
                let left = word_box.left().min(window_width - WIDTH - GAP);
                (left, word_box.bottom() + GAP / 2.0, word_box.top() - GAP / 2.0)
            }
        };
        let overflows_window = below + HEIGHT > f64::from(window_height);
        let is_above = overflows_window && above > HEIGHT;
        Position { left, top: if is_above { above } else { below }, is_above }
    }
}
