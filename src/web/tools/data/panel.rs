//! The dialog that imports the user's data from pasted text or a file. The data never leaves the
//! page.

use super::PRIVACY;
use super::fields::Fields;
use super::findings::{Findings, Rejected, Rejections, Report};
use super::importer::{Importer, Job, Reading};
use super::paste_dialog::{Carried, Offers, use_carrier};
use super::picture::AnalysisPicture;
use super::source::{Source, SourceField, SourceInput};
use crate::explainers::READING;
use crate::markup::address::topic_thumbnail;
use crate::recognition;
use crate::state::explore::imported;
use crate::web::dom::browser;
use crate::web::dom::owned::Timer;
use crate::web::dom::remount::Remount;
use crate::web::dom::site::Thumbnail;
use crate::web::state::use_page;
use explainer::Import;
use gloo_timers::future::TimeoutFuture;
use leptos::html;
use leptos::prelude::*;
use leptos::task::spawn_local;
use parsers::paste::Answer;
use std::rc::Rc;

/// Enough time for the browser to paint, in ms.
const PAINT_MS: u32 = 40;

#[component]
pub fn DataPanel() -> impl IntoView {
    let page = use_page();
    page.update(|state| state.pause());
    let importer = Importer::new(page.topic());
    let input = SourceInput::new(move |source| importer.start(source));
    // The user may have brought data along from the paste dialog of another page.
    if let Some(Carried { kind, source }) = use_carrier().take() {
        importer.kind.set(kind);
        if let Some(source) = source {
            input.area.on_load(move |_| input.fill(source));
        }
    }
    let hint = move || importer.chosen_import().map_or("", |import| import.hint);
    let example = move || importer.chosen_import().map_or("", |import| import.example);
    let fill_example = move |_| input.fill(Rc::new(Source::Text(example().into())));
    // The form can take the focus only once it is shown again.
    let once_shown = Timer::new();
    let on_edit = Callback::new(move |()| {
        importer.clear();
        once_shown.start(0, move || _ = input.area.get_untracked().map(|area| area.focus()));
    });
    view! {
        <p class="soft">{PRIVACY}</p>
        <Kinds importer />
        <p prop:textContent=hint />
        <SourceField input rows="8" placeholder=example>
            <button type="button" on:click=fill_example>"Example"</button>
        </SourceField>
        <Outcome importer on_edit />
    }
}

/// A button for each kind of data that the topic reads.
#[component]
fn Kinds(importer: Importer) -> impl IntoView {
    let button = |(index, import): (usize, &Import)| {
        let pressed = move || (importer.kind.get() == index).to_string();
        let choose = move |_| {
            importer.kind.set(index);
            importer.clear();
        };
        view! { <button type="button" aria-pressed=pressed on:click=choose>{import.title}</button> }
    };
    view! {
        <div class="seg wrap" role="group" aria-label="Kind of data">
            {importer.imports().iter().enumerate().map(button).collect_view()}
        </div>
    }
}

/// The progress or the result of the import. `on_edit` leads back to the input form.
#[component]
fn Outcome(importer: Importer, on_edit: Callback<()>) -> impl IntoView {
    let outcome = NodeRef::<html::Div>::new();
    let is_answered = move || importer.with(Job::is_answered) == Some(true);
    // The lists of fields are rebuilt even for an equal interpretation. Otherwise a list would keep
    // showing a choice that the parser has rejected.
    let interpretation =
        Memo::new_with_compare(move |_| importer.interpretation.get(), |_, _| true);
    let on_choose = move |choice| importer.choose(choice);
    let version = Memo::new(move |_| importer.version());
    let result = move |_| {
        importer.with(|job| {
            // A refusal appears below the form, where it may be out of sight.
            let is_finished = matches!(job.reading, Reading::Read(_) | Reading::Misplaced);
            if is_finished && !job.is_answered() {
                outcome.on_load(|outcome| outcome.scroll_into_view_with_bool(true));
            }
            job_view(job, importer, on_edit)
        })
    };
    view! {
        <div class="outcome" data-answered=is_answered node_ref=outcome>
            <div class="interpretation">
                <Remount on=interpretation let:read>
                    {read.map(|read| view! { <Fields read on_choose /> })}
                </Remount>
            </div>
            <div class="result" aria-live="polite">
                <Remount on=version children=result />
            </div>
        </div>
    }
}

fn job_view(job: &Job, importer: Importer, on_edit: Callback<()>) -> AnyView {
    match &job.reading {
        Reading::Idle => ().into_any(),
        Reading::Busy => view! {
            <Progress label="Reading" importer on_cancel=on_edit />
        }
        .into_any(),
        Reading::Applying => view! { <p>"Putting your data into the run…"</p> }.into_any(),
        Reading::Failed(why) => view! { <p>{why.clone()}</p> }.into_any(),
        Reading::Misplaced if recognition::is_credential(&job.elsewhere) => view! {
            <p>{recognition::CREDENTIAL}</p>
            <OffersElsewhere importer />
        }
        .into_any(),
        Reading::Misplaced => view! {
            <p>{recognition::MISPLACED}</p>
            <OffersElsewhere importer />
            <button type="button" on:click=move |_| importer.read_here_anyway()>
                "Read it here anyway"
            </button>
        }
        .into_any(),
        Reading::Read(answer) => answer_view(answer, importer, on_edit),
    }
}

fn answer_view(answer: &Answer, importer: Importer, on_edit: Callback<()>) -> AnyView {
    match &answer.result {
        Ok(imported) => {
            let has_data = imported.data.is_some() || imported.run.is_some();
            let is_configuration = imported.run.is_some() && !imported.set.is_empty();
            let is_busy = answer.analysis().is_some() && !answer.is_complete();
            let has_picture = answer.analysis().is_some() && answer.is_complete();
            view! {
                <Findings report=Report::new(answer, imported) on_edit=move || on_edit.run(())>
                    {is_busy.then(|| view! {
                        <Progress label="Working out the answer" importer on_cancel=on_edit />
                    })}
                    {has_data.then(|| view! { <ToSimulator importer is_configuration /> })}
                </Findings>
                {has_picture.then(|| view! { <AnalysisPicture importer /> })}
            }
            .into_any()
        }
        Err(why) => view! {
            <p>{why.clone()}</p>
            {Rejected::of(answer).map(|rejected| view! { <Rejections rejected /> })}
            <OffersElsewhere importer />
        }
        .into_any(),
    }
}

/// Buttons that take the data to the other topics that can read it.
#[component]
fn OffersElsewhere(importer: Importer) -> impl IntoView {
    let carrier = use_carrier();
    let offers = importer.with(|job| job.elsewhere.clone()).filter(|offers| !offers.is_empty());
    let on_choose = move |topic, way| {
        carrier.carry(topic, way, importer.with(|job| job.source.clone()).flatten())
    };
    offers.map(|offers| view! { <Offers offers on_choose /> })
}

#[derive(Clone, Copy)]
enum Destination {
    Run,
    FailureSearch,
}

/// The buttons that close the dialog and load the data into the simulation.
#[component]
fn ToSimulator(importer: Importer, is_configuration: bool) -> impl IntoView {
    let page = use_page();
    let can_break = is_configuration
        && READING.iter().any(|topic| topic.slug == page.topic() && topic.has_faults);
    let show = move |destination| {
        let Some(imported) = importer.take_imported() else { return };
        // Loading a million keys blocks the page briefly, so the browser must paint the status
        // message first.
        spawn_local(async move {
            TimeoutFuture::new(PAINT_MS).await;
            page.layout.dialog.set(None);
            page.layout.breaking.set(false);
            page.update(|state| imported::use_imported_data(state, imported));
            // The closing dialog moves the keyboard focus, so this waits for a moment.
            TimeoutFuture::new(PAINT_MS).await;
            match destination {
                Destination::Run => browser::focus(".play"),
                Destination::FailureSearch => _ = page.layout.breaking.set(true),
            }
        });
    };
    view! {
        <div class="to-simulator">
            <Thumbnail file=topic_thumbnail(page.topic()) />
            <button type="button" class="primary" on:click=move |_| show(Destination::Run)>
                "Show it in the simulator"
            </button>
            {can_break.then(|| view! {
                <button type="button" on:click=move |_| show(Destination::FailureSearch)>
                    "Try to break it"
                </button>
            })}
        </div>
    }
}

#[component]
fn Progress(label: &'static str, importer: Importer, on_cancel: Callback<()>) -> impl IntoView {
    view! {
        <div class="under-way">
            <p>{format!("{label}…")}</p>
            <progress
                max="1"
                aria-label=label
                value=move || sim::decimal::fixed(importer.progress.get(), 3)
            />
            <button type="button" on:click=move |_| on_cancel.run(())>"Cancel"</button>
        </div>
    }
}
