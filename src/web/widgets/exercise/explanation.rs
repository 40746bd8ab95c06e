//! The explanation that appears once an exercise's question is answered: a remark on the reader's
//! answer, if the exercise has one, and why the right answer is right.

use super::Question;
use crate::markup::{Words, handle, tag};
use crate::web::dom::browser;
use crate::web::dom::markup::markup;
use crate::web::widgets::terms;
use leptos::prelude::*;
use practice::Answer;
use std::sync::Arc;
use web_sys::{Element, HtmlElement};

pub const EXPLANATION_ID: &str = "explanation";

#[component]
pub fn Explanation(question: Arc<Question>, given: Option<Answer>) -> impl IntoView {
    let Question { variant, entry, .. } = &*question;
    let solved = variant.right.run.open(entry).ok();
    let words = Words { readouts: &[], run: solved.as_deref().map(|run| run as _) };
    let remark = given
        .and_then(|answer| variant.remark(answer))
        .map(|text| tag("p").child(words.line(text)));
    let text = handle::PROSE
        .div()
        .attr("id", EXPLANATION_ID)
        .children(remark)
        .child(words.blocks(&variant.explanation));
    markup(text, terms::bind_terms)
}

/// Focuses the explanation, and scrolls down until it and the “Next” button are in sight. It stops
/// earlier if the verdict, at the bottom of `form`, would leave the window.
pub fn bring_into_view(form: &Element, explanation: &HtmlElement) {
    const ROOM_FOR_BUTTON: f64 = 84.0;
    const ROOM_FOR_VERDICT: f64 = 64.0;
    let bottom = |part: &Element| part.get_bounding_client_rect().bottom();
    let (_, window_height) = browser::window_size();
    let needed = bottom(explanation) + ROOM_FOR_BUTTON - f64::from(window_height);
    let allowed = bottom(form) - ROOM_FOR_VERDICT;
    let top = browser::scroll_y() + needed.min(allowed).max(0.0);
    let _ = explanation.focus();
    browser::scroll_to(top);
}
