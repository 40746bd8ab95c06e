//! The definition that opens when the reader taps a term.

use crate::markup::{Words, address, tag};
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, built, el, keep, key_of, target_of};
use crate::web::dom::{browser, frame, site};
use crate::web::loading::{When, load, load_glossary};
use explainer::lesson::glossary;
use gloo_events::{EventListener, EventListenerOptions};

/// The card's width, the height that it may need, and its distance from the text, in pixels.
const WIDTH: f64 = 252.0;
const HEIGHT: f64 = 250.0;
const GAP: f64 = 12.0;

/// Gives each term within an element its definition.
pub fn bind(root: &El) {
    for word in root.find_all("[data-term]") {
        let (is_open, defined) = (State::new(false), word.clone());
        // The card follows its word, so that the Tab key and screen readers come to it next.
        let place =
            el("span").attr("aria-live", "polite").when(move || is_open.get(), move || vec![card(&defined, is_open)]);
        if let (Some(word), Some(place)) = (word.node(), place.node()) {
            let _ = word.after_with_node_1(place);
        }
        word.attr("aria-expanded", move || Some(is_open.get().to_string())).on_press(move || {
            is_open.set(!is_open.get_untracked());
        });
    }
}

fn card(word: &El, is_open: State<bool>) -> El {
    let name = word.read("data-term");
    let card = el("span").class("definition").attr("role", "note");
    place_beside(&card, word);
    for kind in ["pointerdown", "focusin", "keydown", "scroll", "resize"] {
        let (card, word) = (card.clone(), word.clone());
        let react = move |event: &web_sys::Event| match kind {
            "scroll" | "resize" => place_beside(&card, &word),
            "keydown" if key_of(event) == "Escape" => {
                event.stop_propagation();
                word.focus();
                is_open.set(false);
            }
            "keydown" => {}
            _ => {
                is_open
                    .set(target_of(event, ".definition").exists() || target_of(event, ".term").node() == word.node());
            }
        };
        let first = EventListenerOptions::run_in_capture_phase();
        keep(web_sys::window().map(|window| EventListener::new_with_options(&window, kind, first, react)));
    }
    load(card, When::Now, || Box::pin(load_glossary()), move |_| definition(&name))
}

fn definition(name: &str) -> Vec<El> {
    let Some(term) = glossary::find(name) else {
        return vec![el("span").text("The glossary does not have this term.")];
    };
    let (title, step) = &term.taught;
    let taught = el("a").text(&[title, " ›"].concat());
    let taught = match frame::embedded() {
        true => site::leading_to(taught, &address::as_fragment(&address::in_article(step))),
        false => taught.attr("href", &site::article_href(step)),
    };
    vec![el("b").text(&term.title), built(tag("span").child(Words::default().line(&term.definition))), taught]
}

/// Puts the card into the right margin if there is one, and otherwise below or above its word.
fn place_beside(card: &El, word: &El) {
    let Some(word) = word.node() else { return };
    let (width, height) = browser::window_size();
    let (width, height, at) = (f64::from(width), f64::from(height), word.get_bounding_client_rect());
    let column = word.closest(".prose, .guess-card").ok().flatten().map(|it| it.get_bounding_client_rect().right());
    let (left, below, above) = match column.filter(|right| right + WIDTH + 3.0 * GAP <= width) {
        Some(right) => (right + 2.0 * GAP, at.top() - GAP, at.bottom() + GAP),
        None => (at.left().min(width - WIDTH - GAP), at.bottom() + GAP / 2.0, at.top() - GAP / 2.0),
    };
    let goes_up = below + HEIGHT > height && above > HEIGHT;
    card.set_flag("data-above", goes_up);
    for (property, pixels) in [("left", left), ("top", if goes_up { above } else { below }), ("width", WIDTH)] {
        card.set_style(property, &format!("{}px", pixels as i32));
    }
}
