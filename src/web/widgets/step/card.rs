//! The card with a step's picture, its controls or caption, and the play bar.

use crate::markup::{self, Words};
use crate::state::steps::playing;
use crate::web::dom::frame;
use crate::web::dom::remount::Remount;
use crate::web::paint::canvas::Fit;
use crate::web::state::{Place, use_page};
use crate::web::widgets::caption::{Announcer, Caption};
use crate::web::widgets::charts::StepCharts;
use crate::web::widgets::computing::Computing;
use crate::web::widgets::fact::Fact;
use crate::web::widgets::question::phase_word;
use crate::web::widgets::stage::StepPicture;
use crate::web::widgets::transport::LessonBar;
use crate::web::widgets::words::about_run;
use crate::web::widgets::{controls, run_marks};
use leptos::prelude::*;
use link::frame::Show;
use teaching::{Picture, Step};

#[component]
pub fn StepCard() -> impl IntoView {
    let page = use_page();
    let step = move || page.place()?.get();
    let fit = if frame::embedded() && !frame::fit() { Fit::Width } else { Fit::Place };
    // Each of these memos rebuilds one part of the card when it changes.
    let arrangement = Memo::new(move |_| {
        (step().map_or(Picture::Stage, |step| step.picture), page.is_comparing())
    });
    let charts = Memo::new(move |_| step().map(|step| step.charts).unwrap_or_default());
    let shown_step = Memo::new(move |_| (page.place(), page.is_altered()));
    let under_picture = |(place, is_altered): (Option<Place>, bool)| {
        place?.get().map(|step| view! { <UnderPicture step is_altered /> })
    };
    let live_values =
        |(place, _): (Option<Place>, bool)| place?.get().map(|step| view! { <LiveValues step /> });
    let moves = frame::shows(Show::TRANSPORT);
    view! {
        <section
            class="card stage-card"
            aria-label="The picture"
            data-phase=move || phase_word(page.phase())
            data-own=move || page.place().is_some_and(|place| place.lesson.own.is_some())
        >
            <Computing />
            <div class="pictures">
                <Remount
                    on=arrangement
                    children=move |(picture, _)| view! { <StepPicture picture fit /> }
                />
            </div>
            <div class="contents">
                <Remount on=charts let:charts>{(!charts.is_empty()).then(StepCharts)}</Remount>
            </div>
            <div class="said">
                <div class="contents">
                    <Remount on=shown_step children=under_picture />
                </div>
                <Fact />
            </div>
            <div class="contents">
                <Remount on=shown_step children=live_values />
            </div>
            <Announcer />
            {(moves || !frame::embedded()).then(|| view! { <LessonBar moves /> })}
        </section>
    }
}

/// A step's controls. A step without any, or whose run a link has altered, shows the caption
/// instead, unless the picture's note already says what happens.
#[component]
fn UnderPicture(step: &'static Step, is_altered: bool) -> impl IntoView {
    let page = use_page();
    if step.controls.is_empty() || is_altered {
        let is_needed = frame::asks_for(Show::CAPTION)
            || step.picture == Picture::Diagram
            || !page.pictures().has_note();
        return (frame::shows(Show::CAPTION) && is_needed).then(Caption).into_any();
    }
    let bar = |words: Words| {
        markup::div("figure-bar")
            .children(words.run.map(|run| markup::controls::controls(step, run)))
    };
    view! {
        <div class="contents">
            {about_run(&[], &bar, &|bar| controls::bind(bar, page, step))}
            {frame::asks_for(Show::CAPTION).then(Caption)}
        </div>
    }
    .into_any()
}

/// The reader's values of the readouts that the step's text quotes.
#[component]
fn LiveValues(step: &'static Step) -> impl IntoView {
    let page = use_page();
    let quoted = page.with_untracked(playing::outcome);
    let write = |words: Words| {
        let values =
            words.run.and_then(|run| markup::run_marks::live_values(step, run.extras()?, &quoted));
        markup::div("contents").children(values)
    };
    about_run(&[], &write, &|root| run_marks::bind(root, page, step))
}
