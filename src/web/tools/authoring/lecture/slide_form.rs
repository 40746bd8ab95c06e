//! The form beside a lecture's thumbnails, with the fields and buttons of the selected slide.

use super::super::commands::{change_simulation, present};
use super::super::desk::{NewField, use_desk};
use super::super::fields::{TextArea, TextField, focused_if_new};
use super::grid::add_slide;
use super::menus::OpenButton;
use super::reorder::remove_selected;
use crate::learning::writing::Writing;
use crate::slides::Slide;
use crate::web::dom::owned::Timer;
use crate::web::dom::remount::Remount;
use crate::web::loading::topics;
use explainer::lesson::StepKind;
use explainer::lesson::draft::DraftStep;
use leptos::html::Textarea;
use leptos::prelude::*;

/// How long a slide must be selected before its default question is filled in. That takes a run of
/// its simulation, which would be wasted on a slide that the teacher only steps past.
const SETTLED_MS: u32 = 60;

#[component]
pub fn SlideForm() -> impl IntoView {
    let desk = use_desk();
    let version = Memo::new(move |_| desk.form_version());
    let form = move |_| {
        let index = desk.with_untracked(|writing| writing.selected);
        let count = desk.with_untracked(|writing| writing.steps().len());
        let topic = desk
            .with_untracked(|writing| writing.steps().get(index).map(|step| step.topic.clone()))?;
        let source = topics::find(&topic).map(|card| format!(" from {}", card.title));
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
            {step.map(|step| view! { <Fields step /> })}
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
        view! { <QuestionField step=step.clone() /> }.into_any()
    } else {
        let on_input = desk.step_setter("words", |step, text| step.text = text);
        let (label, placeholder) = match step.kind {
            StepKind::Title => ("Under the title", "Your name, the course, the date"),
            _ => ("Text", "- A point\n  - A detail\n- Another point"),
        };
        view! { <TextArea label value=step.text on_input rows="5" placeholder /> }.into_any()
    };
    view! {
        <TextField label="Title" value=step.title on_input=set_title node_ref=title />
        {content}
        <TextArea label="Speaker notes" value=step.metadata.notes on_input=set_notes rows="7" />
    }
}

/// The field for the text under the slide's picture. Until the teacher writes their own, it shows
/// the step's default question.
#[component]
fn QuestionField(step: DraftStep) -> impl IntoView {
    let desk = use_desk();
    let field = NodeRef::<Textarea>::new();
    let value = step.metadata.slide.clone();
    let on_input = desk.step_setter("slide", |step, text| step.metadata.slide = text);
    Timer::new().start(SETTLED_MS, move || {
        let Some(field) = field.get_untracked() else { return };
        if step.question.is_none() && step.task.is_none() {
            return field.set_placeholder("Ask the room something, if you like");
        }
        if let Some(entry) = desk.with_untracked(|writing| writing.entry(&step.topic))
            && field.value().is_empty()
        {
            let usual = Slide::of_step(&step.publish(&|_| None), Some(entry)).prompt;
            field.set_value(&usual);
            field.set_placeholder(&usual);
        }
    });
    view! { <TextArea label="Question" value on_input rows="3" node_ref=field /> }
}
