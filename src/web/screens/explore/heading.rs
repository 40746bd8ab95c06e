//! Explore's title, which is the current prepared question. A click on it opens a menu of the
//! topic's other questions and of neighbouring topics.

use crate::markup::address;
use crate::markup::top_bar::neighbours;
use crate::state::Question;
use crate::state::explore::asking;
use crate::state::explore::comparing;
use crate::state::explore::demonstration;
use crate::web::dom::owned::listen;
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser, site};
use crate::web::loading::topics;
use crate::web::state::use_page;
use crate::web::widgets::open_work::NewWorkButton;
use crate::web::widgets::top_bar;
use leptos::ev;
use leptos::prelude::*;
use link::QUESTION_KEY;

const TITLE: &str = ".question-head h1";
const TITLE_BUTTON: &str = ".question-head h1 button";

#[component]
pub fn Heading() -> impl IntoView {
    let page = use_page();
    let entry = page.entry()?;
    let questions = questions::of(entry);
    if questions.is_empty() {
        // The class `heard` shows this title to screen readers only.
        let title =
            view! { <h1 class="heard" tabindex="-1" data-landing="">{entry.meta.title}</h1> };
        return Some(title.into_any());
    }

    let current =
        page.memo(
            |state| if demonstration::has_replaced_text(state) { None } else { state.question() },
        );
    let is_calculator = page.with_untracked(|state| state.has_text() && !state.has_form());
    let own_title = if is_calculator { "Your estimate" } else { "Your simulation" };
    let title = move || current.get().map_or(own_title, |question| question.title).to_string();
    let number = move || match questions.iter().position(|other| Some(other) == current.get()) {
        Some(index) => format!("{} of {}", index + 1, questions.len()),
        None => explainer::words::count(questions.len(), "question"),
    };

    let is_open = State::new(false);
    let toggle = move |_| _ = is_open.set(!is_open.get_untracked());
    let links = questions.iter().map(|question| view! { <QuestionLink question is_open /> });
    close_when_left(is_open);
    let stop_comparing = move |_| {
        browser::focus(TITLE);
        page.update(comparing::toggle_compare);
    };
    let view = view! {
        <div class="question-head">
            <h1 tabindex="-1" data-landing="">
                <button
                    type="button"
                    aria-expanded=move || is_open.get().to_string()
                    on:click=toggle
                >
                    <span prop:textContent=title />
                    " "
                    <small prop:textContent=number />
                </button>
            </h1>
            <nav class="questions" aria-label="Questions" hidden=move || !is_open.get()>
                {links.collect_view()}
                <Nearby />
            </nav>
            <div class="question-tools">
                <NewWorkButton />
                <button type="button" hidden=move || !page.is_comparing() on:click=stop_comparing>
                    "Stop comparing"
                </button>
            </div>
        </div>
    };
    Some(view.into_any())
}

/// Closes the menu on Escape, or when a click or the focus goes elsewhere.
fn close_when_left(is_open: State<bool>) {
    let close_if_outside = move |event: &ev::Event| {
        if bind::target_of(event, ".questions, .question-head h1").is_none() {
            is_open.set(false);
        }
    };
    listen(&document(), ev::pointerdown, move |event| close_if_outside(&event));
    listen(&document(), ev::focusin, move |event| close_if_outside(&event));
    listen(&document(), ev::keydown, move |event| {
        if is_open.get_untracked() && event.key() == "Escape" {
            event.prevent_default();
            is_open.set(false);
            browser::focus(TITLE_BUTTON);
        }
    });
}

#[component]
fn QuestionLink(question: &'static Question, is_open: State<bool>) -> impl IntoView {
    let page = use_page();
    let is_current = page.memo(move |state| (state.question() == Some(question)).to_string());
    let ask = move |event: ev::MouseEvent| {
        let opens_other_tab = event.ctrl_key() || event.meta_key() || event.shift_key();
        if !opens_other_tab {
            event.prevent_default();
            is_open.set(false);
            browser::focus(TITLE);
            page.update(|state| asking::ask(state, question));
        }
    };
    let href = format!("#/{}?{QUESTION_KEY}={}", question.run.slug, question.name);
    view! { <a href=href aria-current=is_current on:click=ask>{question.title}</a> }
}

/// Links to the previous and the next topic.
#[component]
fn Nearby() -> impl IntoView {
    let card = topics::find(use_page().topic())?;
    let links = neighbours(&top_bar::all_topics(), top_bar::listed(card)).map(|topic| {
        let href = site::href(&address::article(topic.slug));
        view! { <a href=href>{topic.title}</a> }
    });
    Some(view! {
        <div class="nearby">
            <span>"Neighbouring topics"</span>
            {links}
        </div>
    })
}
