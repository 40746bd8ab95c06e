//! An author's own figure: the picture, a play button, their controls, their readouts and their
//! caption.

use crate::markup::{self, prompts, top_bar};
use crate::state::readouts::{AuthorsResult, ShownResult};
use crate::web::dom::bind::Bound;
use crate::web::dom::markup::markup;
use crate::web::dom::site::SiteLink;
use crate::web::dom::{frame, host};
use crate::web::paint::canvas::Fit;
use crate::web::state::use_page;
use crate::web::widgets::authorship::AuthorshipNotice;
use crate::web::widgets::caption::Announcer;
use crate::web::widgets::computing::Computing;
use crate::web::widgets::notes::{EarlierModel, Notes};
use crate::web::widgets::question_chart::FigureChart;
use crate::web::widgets::stage::StepPicture;
use crate::web::widgets::{controls, keys, transport};
use explainer::Step;
use explainer::figure::readouts::Reading;
use explainer::figure::{Figure, Opens};
use explainer::words::capitalised;
use leptos::prelude::*;
use leptos::{ev, html};
use sim::Micros;

#[component]
pub fn OwnFigure() -> impl IntoView {
    let page = use_page();
    let link = page.link();
    let (figure, mut mistakes) = Figure::read(&link);
    let step = page.try_update(|state| {
        let step = &*Box::leak(Box::new(figure.step(state.run())));
        mistakes.extend(figure.mistakes(state.run()));
        state.messages.extend(mistakes);
        state.show_own_figure(step);
        step
    })?;
    keys::follow_window(page);
    let opening = if figure.opens == Opens::Start {
        0
    } else {
        page.with_untracked(|state| state.runs.now())
    };
    let results = page.with_untracked(|state| state.authors_results(step, &figure.readouts));
    page.update(|state| state.pause_at(opening));

    let main = NodeRef::<html::Main>::new();
    let card = NodeRef::new();
    let name = if figure.caption.is_empty() { page.entry()?.meta.title } else { &figure.caption }
        .to_string();
    let fit = if frame::fit() { Fit::Place } else { Fit::Width };
    let is_alone = host::window().is_none() && !frame::fit();
    let view = view! {
        <main class="figure-page" data-alone=is_alone node_ref=main>
            <AuthorshipNotice />
            <EarlierModel />
            <figure class="card stage-card own-figure" aria-label=name node_ref=card>
                <Computing />
                <div class="pictures">
                    <StepPicture picture=step.picture fit />
                </div>
                <FigureBar step />
                <Readouts results />
                {figure.chart.map(|name| view! { <FigureChart name /> })}
                <Caveats />
                <Notes />
                <Announcer />
                <figcaption data-changed=move || page.attempt().is_some()>
                    <p dir="auto">{figure.caption}</p>
                    <div class="own-figure-links">
                        <ResetButton opening card />
                        <Credit fragment=link::write(&link) />
                    </div>
                </figcaption>
            </figure>
        </main>
    };
    super::start(page, main);
    Some(view)
}

/// The numbers that follow the picture.
#[component]
fn Readouts(results: Vec<AuthorsResult>) -> impl IntoView {
    if results.is_empty() {
        return None;
    }
    let page = use_page();
    let names: Vec<_> = results.iter().map(|it| capitalised(&it.at_rest.name)).collect();
    let all = page.memo(move |state| state.shown_results(&results));
    let readout = |(index, name): (usize, String)| {
        let shown = Memo::new(move |_| all.with(|all| all.get(index).cloned().unwrap_or_default()));
        view! {
            <p aria-atomic="true">
                <small>{name}</small>
                <span prop:textContent=move || before_arrow(&shown.get().now) />
                <b prop:textContent=move || shown.get().now.value />
                <small prop:textContent=move || [" ", shown.get().now.unit].concat() />
                <small class="own-figure-final" prop:textContent=move || final_words(shown.get()) />
            </p>
        }
    };
    Some(view! {
        <div class="own-figure-readouts" aria-live=move || if page.is_playing() { "off" } else { "polite" }>
            {names.into_iter().enumerate().map(readout).collect_view()}
        </div>
    })
}

fn before_arrow(reading: &Reading) -> String {
    reading.before.as_ref().map_or(String::new(), |before| format!("{before} → "))
}

/// Leaves out a unit that stands in the line above, so that the words fit a phone.
fn final_words(ShownResult { now, at_end }: ShownResult) -> String {
    let Some(at_end) = at_end else { return String::new() };
    let unit = if at_end.unit == now.unit { "" } else { at_end.unit };
    format!("in the end {}{} {unit}", before_arrow(&at_end), at_end.value)
}

/// The play button and the author's controls.
#[component]
fn FigureBar(step: &'static Step) -> impl IntoView {
    let page = use_page();
    let html = page.run().with_untracked(|run| {
        let play = run.is_playable().then(|| markup::button("replay"));
        markup::div("figure-bar").children(play).child(markup::controls::controls(step, run))
    })?;
    Some(markup(html, |bar| {
        if let Some(play) = bar.try_find(".replay") {
            transport::bind_play_button(&play, page, "");
        }
        controls::bind(bar, page, step);
    }))
}

/// Goes back to the author's run, at the moment at which it opens.
#[component]
fn ResetButton(opening: Micros, card: NodeRef<html::Figure>) -> impl IntoView {
    let page = use_page();
    let first_control = move || {
        Bound::from(web_sys::Element::from(card.get_untracked()?))
            .try_find(".figure-bar :is(button, input, select)")
    };
    markup(prompts::reset_button(), |button| {
        transport::bind_reset_button(button, page, first_control);
        button.on(ev::click, move |_| page.update(|state| state.pause_at(opening)));
    })
}

/// Says when a reader's setting does not act as its control shows. The author has seen the caveats
/// of their own run.
#[component]
fn Caveats() -> impl IntoView {
    let page = use_page();
    let authors = page.with_untracked(|state| state.run().caveats());
    let text = page.memo(move |state| {
        let mut all = state.run().caveats();
        all.retain(|caveat| !authors.contains(caveat));
        all.join(" ")
    });
    view! { <p class="own-figure-caveats" aria-live="polite" prop:textContent=move || text.get() /> }
}

/// Leads to the run as its author has made it, where Share can edit the figure.
#[component]
fn Credit(fragment: String) -> impl IntoView {
    view! {
        <SiteLink fragment class="made-with" attr:translate="no">
            {markup(top_bar::logo_sign(), |_| ())}
            <span>"Moving Parts"</span>
        </SiteLink>
    }
}
