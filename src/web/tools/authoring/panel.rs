//! The tab beside a picture, in which a teacher changes the run of the selected slide.

use super::checker::Checker;
use super::commands::step_history;
use super::desk::use_desk;
use super::lecture_fragment;
use super::mistakes::MistakesOfSlide;
use super::step_form::StepForm;
use crate::learning::writing::Writing;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use leptos::ev;
use leptos::prelude::*;
use teaching::lesson::draft::DraftStep;

#[component]
pub fn SlidePanel() -> impl IntoView {
    let desk = use_desk();
    desk.follow_storage();
    provide_context(Checker::start(desk));
    let version = Memo::new(move |_| desk.form_version());
    let form = move |_| {
        let Some(step) = desk.with_untracked(Writing::step).filter(DraftStep::has_run) else {
            let hint = "In your lecture, choose a slide with a simulation.";
            return view! { <p class="soft">{hint}</p> }.into_any();
        };
        let number = desk.with_untracked(|writing| writing.selected + 1);
        view! {
            <h2>{format!("Slide {number}: {}", step.title)}</h2>
            <StepForm step />
        }
        .into_any()
    };
    let cannot_undo = move || (!desk.with(Writing::can_undo)).then_some("true");
    view! {
        <div class="writing" data-no-draft="" on:keydown=undo_by_key>
            <div class="row">
                <a class="go-on" href=lecture_fragment()>"← Back to my lecture"</a>
                <button
                    type="button"
                    aria-disabled=cannot_undo
                    on:click=move |_| desk.restructure(Writing::undo)
                >
                    "Undo"
                </button>
            </div>
            <div class="contents">
                <Remount on=version children=form />
            </div>
            <MistakesOfSlide />
        </div>
    }
}

/// In a field, Ctrl+Z undoes typing. Elsewhere it undoes a change of the lecture.
pub fn undo_by_key(event: ev::KeyboardEvent) {
    let has_modifier = event.ctrl_key() || event.meta_key();
    if has_modifier && !browser::is_typing() && event.key().eq_ignore_ascii_case("z") {
        event.prevent_default();
        step_history(use_desk(), if event.shift_key() { Writing::redo } else { Writing::undo });
    }
}
