//! An embedded figure that an author has put together in the figure editor. From top to bottom, it
//! shows the picture, a play button with the author's controls, the readouts and chart that the
//! author has chosen, and a caption.
//!
//! The link describes all of that. The figure is run as a lesson's `Step` that is made from it.

use crate::markup::run_marks::Described;
use crate::markup::{self, handle, prompts, top_bar};
use crate::state::own_figure;
use crate::state::own_figure::Times;
use crate::state::readouts;
use crate::state::readouts::{AuthorsResult, before_arrow};
use crate::state::steps::described;
use crate::web::dom::browser::field;
use crate::web::dom::markup::markup;
use crate::web::dom::site::SiteLink;
use crate::web::dom::{frame, host};
use crate::web::paint::canvas::Fit;
use crate::web::state::{PageContext, use_page};
use crate::web::widgets::authorship::AuthorshipNotice;
use crate::web::widgets::caption::Announcer;
use crate::web::widgets::computing::Computing;
use crate::web::widgets::notes::{EarlierModel, Notes, SimulatorLimits};
use crate::web::widgets::question_chart::FigureChart;
use crate::web::widgets::run_marks::MarkAnnouncer;
use crate::web::widgets::stage::StepPicture;
use crate::web::widgets::{controls, keys, transport};
use explainer::words::capitalised;
use leptos::prelude::*;
use leptos::{ev, html};
use sim::Micros;
use teaching::Step;
use teaching::figure::Figure;

#[component]
pub fn OwnFigure() -> impl IntoView {
    let page = use_page();
    let link = page.link();
    let (figure, mut mistakes) = Figure::read(&link);
    let step = page.try_update(|state| {
        // Steps are `'static`, like the steps of the built-in lessons.
        let step = &*Box::leak(Box::new(figure.step(state.run())));
        mistakes.extend(figure.mistakes(state.run()));
        state.messages.extend(mistakes);
        state.show_own_figure(step);
        step
    })?;
    keys::follow_window(page);
    let times = page.with_untracked(|state| Times::of(&figure, step, state.run()));
    let opening = times.opening;
    let results = page.entry().map(|entry| AuthorsResult::all(entry, step, &figure.readouts));
    page.update(|state| state.pause_at(opening));
    follow_poster(page, times);

    let main = NodeRef::<html::Main>::new();
    let has_caption = !figure.caption.is_empty();
    let is_marked = page.memo(move |state| has_caption && described::has_left_start(state));
    let name = if figure.caption.is_empty() { page.meta()?.title } else { &figure.caption };
    let name = name.to_string();
    let fit = if frame::fit() { Fit::Place } else { Fit::Width };
    let is_alone = host::window().is_none() && !frame::fit();
    let view = view! {
        <main class="figure-page" data-alone=is_alone node_ref=main>
            <AuthorshipNotice />
            <EarlierModel />
            <SimulatorLimits />
            <figure class="card stage-card own-figure" aria-label=name>
                <Computing />
                <div class="pictures">
                    <StepPicture picture=step.picture fit />
                </div>
                <FigureBar step />
                <Readouts results=results.unwrap_or_default() />
                {figure.chart.map(|name| view! { <FigureChart name results=figure.results /> })}
                <Caveats />
                <Notes />
                <Announcer />
                <MarkAnnouncer is_marked />
                <figcaption data-changed=move || is_marked.get()>
                    {markup(Described::Start.mark(), |_| ())}
                    <p dir="auto">{figure.caption}</p>
                    <div class="own-figure-links">
                        <ResetButton opening />
                        <Credit fragment=link::write(&link) />
                    </div>
                </figcaption>
            </figure>
        </main>
    };
    super::start(page, main);
    Some(view)
}

/// Lets the host say for how long its poster has played, and ask for the pictures of a new one.
fn follow_poster(page: PageContext, times: Times) {
    let Some(host) = host::window() else { return };
    host::on_call(&host.clone(), move |message| {
        match field(&message, "call").as_string().as_deref() {
            Some("take-over") => {
                let seconds = field(&message, "seconds").as_f64().unwrap_or(0.0);
                page.update(|state| own_figure::take_over_from_poster(state, times, seconds));
            }
            Some("moving-pictures") => super::send_pictures(page, &host, Some(times)),
            _ => {}
        }
    });
}

/// The numbers that the author has chosen. Each shows its name, its current value and unit, and its
/// value at the end of the run.
#[component]
fn Readouts(results: Vec<AuthorsResult>) -> impl IntoView {
    if results.is_empty() {
        return None;
    }
    let page = use_page();
    let names: Vec<_> = results.iter().map(|result| capitalised(&result.at_rest.name)).collect();
    let current = page.memo(move |state| readouts::shown_results(state, &results));
    let readout = |(index, name): (usize, String)| {
        let shown = Memo::new(move |_| {
            current.with(|results| results.get(index).cloned().unwrap_or_default())
        });
        view! {
            <p aria-atomic="true">
                <small>{name}</small>
                <span prop:textContent=move || before_arrow(&shown.get().now) />
                <b prop:textContent=move || shown.get().now.value />
                <small prop:textContent=move || format!(" {}", shown.get().now.unit) />
                <small class="own-figure-final" prop:textContent=move || shown.get().final_words() />
            </p>
        }
    };
    // During playback the numbers change too often to be read aloud.
    let aria_live = move || if page.is_playing() { "off" } else { "polite" };
    Some(view! {
        <div class="own-figure-readouts" aria-live=aria_live>
            {names.into_iter().enumerate().map(readout).collect_view()}
        </div>
    })
}

/// The play button and the author's controls.
#[component]
fn FigureBar(step: &'static Step) -> impl IntoView {
    let page = use_page();
    let html = page.run().with_untracked(|run| {
        let play = run.is_playable().then(|| handle::PLAY.button());
        markup::div("figure-bar").children(play).child(markup::controls::controls(step, run))
    })?;
    Some(markup(html, |bar| {
        if let Some(play) = bar.try_find(handle::PLAY) {
            transport::bind_play_button(&play, page, "");
        }
        controls::bind(bar, page, step);
    }))
}

/// Goes back to the author's run, at the moment at which it opens.
#[component]
fn ResetButton(opening: Micros) -> impl IntoView {
    let page = use_page();
    markup(prompts::reset_button(), |button| {
        transport::bind_reset_button(button, page);
        button.on(ev::click, move |_| page.update(|state| state.pause_at(opening)));
    })
}

/// Warns when a setting that the reader has changed does not have the effect that its control
/// suggests. The warnings of the original run are left out, because the author has seen those.
#[component]
fn Caveats() -> impl IntoView {
    let page = use_page();
    let original = page.with_untracked(|state| state.run().caveats());
    let text = page.memo(move |state| {
        let mut caveats = state.run().caveats();
        caveats.retain(|caveat| !original.contains(caveat));
        caveats.join(" ")
    });
    view! {
        <p class="own-figure-caveats" aria-live="polite" prop:textContent=move || text.get() />
    }
}

/// A link that opens the author's run on the full site, whose Share dialog can edit the figure.
#[component]
fn Credit(fragment: String) -> impl IntoView {
    view! {
        <SiteLink fragment class="made-with" attr:translate="no">
            {markup(top_bar::logo_sign(), |_| ())}
            <span>"Moving Parts"</span>
        </SiteLink>
    }
}
