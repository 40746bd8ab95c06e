//! The form beside a lecture's thumbnails, with the fields and buttons of the selected slide.

use super::super::commands::{change_simulation, present};
use super::super::desk::{NewField, use_desk};
use super::super::fields::{TextArea, TextField, focused_if_new};
use super::super::question_form::QuestionForm;
use super::grid::add_slide;
use super::menus::OpenButton;
use super::reorder::remove_selected;
use crate::learning::writing::{Writing, pages_of};
use crate::web::dom::notice;
use crate::web::dom::remount::Remount;
use crate::web::loading::topics;
use leptos::prelude::*;
use teaching::lesson::StepKind;
use teaching::lesson::draft::DraftStep;

#[component]
pub fn SlideForm() -> impl IntoView {
    let desk = use_desk();
    let version = Memo::new(move |_| desk.form_version());
    let form = move |_| {
        let index = desk.with_untracked(|writing| writing.selected);
        let count = desk.with_untracked(|writing| writing.steps().len());
        let topic = desk
            .with_untracked(|writing| writing.steps().get(index).map(|step| step.topic.clone()))?;
        let source = topics::find(&topic).map(|card| format!(" from {}", card.label().title));
        let step = desk.with_untracked(Writing::step);
        let has_run = step.as_ref().is_some_and(DraftStep::has_run);
        let other_layout = match step.as_ref().map(|step| step.kind) {
            Some(StepKind::Title) => Some("Make it a text slide"),
            Some(StepKind::Text) => Some("Make it a title slide"),
            _ => None,
        };
        let next = Some(index + 1).filter(|next| *next < count);
        Some(view! {
            <div class="slide-head">
                <h2><b>{format!("Slide {}", index + 1)}</b> {source}</h2>
                <MoveButton sign="←" label="Move the slide earlier" to=index.checked_sub(1) />
                <MoveButton sign="→" label="Move the slide later" to=next />
            </div>
            <div class="slide-actions">
                <OpenButton label="Present from here" open=present slide=index />
                <button
                    type="button"
                    hidden=other_layout.is_none()
                    on:click=move |_| desk.restructure(Writing::switch_layout)
                >
                    {other_layout}
                </button>
                <button type="button" hidden=!has_run on:click=move |_| change_simulation(desk)>
                    "Change the simulation"
                </button>
                <button type="button" on:click=move |_| add_slide(desk, Writing::duplicate_step)>
                    "Duplicate"
                </button>
                <button type="button" on:click=move |_| remove_selected(desk)>"Remove"</button>
            </div>
            {step.map(|step| view! { <Fields step /> })}
        })
    };
    view! {
        <div class="slide-form">
            <Remount on=version children=form />
        </div>
    }
}

#[component]
fn MoveButton(sign: &'static str, label: &'static str, to: Option<usize>) -> impl IntoView {
    let desk = use_desk();
    let click = move |_| {
        if let Some(to) = to {
            desk.restructure(|writing| writing.move_step(to));
        }
    };
    let disabled = to.is_none().then_some("true");
    view! {
        <button type="button" aria-label=label title=label aria-disabled=disabled on:click=click>
            {sign}
        </button>
    }
}

#[component]
fn Fields(step: DraftStep) -> impl IntoView {
    let desk = use_desk();
    let title = focused_if_new(NewField::Title);
    let set_title = Callback::new(move |title| desk.update(|writing| writing.rename_step(title)));
    let set_notes = desk.step_setter("notes", |step, text| step.metadata.notes = text);
    let content = if step.has_run() {
        view! { <QuestionForm step=step.clone() /> }.into_any()
    } else {
        let on_input = desk.step_setter("words", |step, text| step.text = text);
        let (label, placeholder) = match step.kind {
            StepKind::Title => ("Under the title", "Your name, the course, the date"),
            _ => ("Text", "- A point\n  - A detail\n- Another point"),
        };
        view! { <TextArea label value=step.text on_input rows="5" placeholder /> <TooLong /> }
            .into_any()
    };
    view! {
        <TextField label="Title" value=step.title on_input=set_title node_ref=title />
        {content}
        <TextArea label="Speaker notes" value=step.metadata.notes on_input=set_notes rows="5" />
    }
}

/// Says that the selected slide's text takes several pages, and offers to split it.
#[component]
fn TooLong() -> impl IntoView {
    let desk = use_desk();
    let pages = Memo::new(move |_| {
        desk.with(|writing| writing.step()).map_or(1, |step| pages_of(&step).len())
    });
    let warning = move || match pages.get() {
        1 => String::new(),
        pages => format!("This text is too long to read on one slide, so it takes {pages} pages."),
    };
    let label = move || format!("Split into {} slides", pages.get());
    let split = move |_| {
        if let Err(why) = desk.restructure(Writing::split_step) {
            notice::announce(&format!("The slide was not split: {why}."));
        }
    };
    view! {
        <div class="warning too-long" hidden=move || pages.get() == 1>
            <p role="status" prop:textContent=warning />
            <button type="button" class="linkish" prop:textContent=label on:click=split />
        </div>
    }
}
