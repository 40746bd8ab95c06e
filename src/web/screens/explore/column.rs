//! The main tab of Explore's side column: a question's chart and controls, or else the reader's own
//! simulation.

use super::answer::Answer;
use super::heading::{TITLE, own_title};
use super::own_column::OwnColumn;
use super::plan::PlanEditor;
use crate::state::Question;
use crate::state::explore::own_simulation;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::calculator::CalculatorSliders;
use crate::web::widgets::settings::{Caveats, SideChoice};
use leptos::prelude::*;
use questions::Scale;
use teaching::lesson::Control;

#[component]
pub fn Column() -> impl IntoView {
    let question = use_page().memo(PageState::question);
    view! {
        <Remount on=question let:question>
            {match question {
                Some(question) => view! { <QuestionColumn question /> }.into_any(),
                None => view! { <OwnColumn /> }.into_any(),
            }}
        </Remount>
    }
}

#[component]
fn QuestionColumn(question: &'static Question) -> impl IntoView {
    let page = use_page();
    let open = move |_| {
        page.update(own_simulation::open_with_this_run);
        // This button goes with the question.
        browser::after_ms(0, || browser::focus(TITLE));
    };
    let needs_sliders = page.input_memo(move |state| has_no_number_of(question, state));
    let destination = page.with_untracked(own_title).to_lowercase();
    view! {
        <section class="settings" aria-label="Settings">
            <SideChoice />
            {question.is_about_change().then(PlanEditor)}
            <Answer question />
            <div class="contents">
                <Show when=move || needs_sliders.get()>
                    <CalculatorSliders />
                </Show>
            </div>
            <Caveats />
        </section>
        <button type="button" class="to-own" on:click=open>
            "Change anything else" <small>{format!("Opens this run as {destination}.")}</small>
        </button>
    }
}

/// Whether the question has controls for a sheet's numbers, and the reader's sheet has none of these.
fn has_no_number_of(question: &'static Question, state: &PageState) -> bool {
    let Some(run) = state.edited_extras() else { return false };
    let mut numbers =
        question.settings.iter().filter(|it| it.key.starts_with(Control::SHEET)).peekable();
    numbers.peek().is_some() && numbers.all(|it| Scale::of(question, it, run).is_none())
}
