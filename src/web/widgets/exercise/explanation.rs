//! Why the right answer is right.

use super::Question;
use crate::markup::{Words, div, tag};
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
    let words = Words { readouts: &[], run: solved.as_deref() };
    let remark = given
        .and_then(|answer| variant.remark(answer))
        .map(|text| tag("p").child(words.line(text)));
    let text = div("prose")
        .attr("id", EXPLANATION_ID)
        .children(remark)
        .child(words.blocks(&variant.explanation));
    markup(text, terms::bind_terms)
}

/// Focuses the explanation, and scrolls until it stands above the button that goes on, as far as
/// the verdict stays in sight.
pub fn bring_into_view(form: &Element, explanation: &HtmlElement) {
    const ROOM_FOR_BUTTON: f64 = 84.0;
    const ROOM_FOR_VERDICT: f64 = 64.0;
    let bottom = |part: &Element| part.get_bounding_client_rect().bottom();
    let hidden = bottom(explanation) + ROOM_FOR_BUTTON - f64::from(browser::window_size().1);
    let top = browser::scroll_y() + hidden.min(bottom(form) - ROOM_FOR_VERDICT).max(0.0);
    let _ = explanation.focus();
    browser::scroll_to(top);
}
