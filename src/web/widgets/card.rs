//! The card of a run outside lessons: picture, caption, actions and play bar.

use super::caption::{Announcer, Caption};
use super::computing::Computing;
use super::stage::{Diagram, Stage};
use super::transport::PlayBar;
use crate::web::dom::frame;
use crate::web::dom::remount::Remount;
use crate::web::paint::canvas::Fit;
use crate::web::state::Side;
use crate::web::state::use_page;
use crate::web::state::{PageContext, Tab};

use explainer::PlainPlayer;
use leptos::prelude::*;
use link::frame::Show;

/// The main card: picture, caption, actions and play bar. An embed may omit some of them.
#[component]
pub fn RunCard(
    /// The row of actions. A figure loads its code only if it has one.
    #[prop(into)]
    actions: ViewFn,
    /// The readouts of two compared runs.
    #[prop(optional, into)]
    strip: ViewFn,
    /// The tools of a drawing board, which lie over the pictures.
    #[prop(optional, into)]
    board: ViewFn,
    #[prop(optional, into)] heading: ViewFn,
) -> impl IntoView {
    let page = use_page();
    let opened_compared = page.is_comparing();
    // An embedded figure keeps the layout with which it has opened.
    let has_strip = move || if frame::embedded() { opened_compared } else { page.is_comparing() };
    view! {
        <section class="card stage-card" aria-label="The picture">
            {heading.run()}
            <Computing />
            <Pictures />
            {board.run()}
            {frame::shows(Show::CAPTION).then(CaptionIfNeeded)}
            <Announcer />
            <div class="contents">
                <Show when=has_strip>{strip.run()}</Show>
            </div>
            {frame::shows(Show::ACTIONS).then(|| actions.run())}
            {frame::shows(Show::TRANSPORT).then(Timeline)}
        </section>
    }
}

/// The caption, which describes the latest event.
///
/// A picture with a note of its own needs no caption, unless a figure's author asks for it, two
/// runs are compared, or the caption may have the verdict on what the reader has built, typed or
/// pasted.
#[component]
fn CaptionIfNeeded() -> impl IntoView {
    let page = use_page();
    let question = page.memo(|state| state.question().map_or("", |open| open.name).to_string());
    let is_wanted =
        move || frame::asks_for(Show::CAPTION) || page.is_comparing() || page.tab() == Tab::Text;
    let has_note = move || untrack(|| page.pictures().has_note());
    let opens_without_note = Memo::new(move |_| {
        // Each question has its own picture, so this is checked anew for each.
        question.with(|_| ());
        !has_note()
    });
    let has_room = move || {
        opens_without_note.get() || is_wanted() || page.run().with(has_verdict) == Some(true)
    };

    // A note may appear later in the run. The caption then falls silent but keeps its room, so that
    // the picture keeps its size. This is checked at each event, and when playback starts or stops.
    let progress = page.memo(|state| (state.captions(), state.playback.is_playing()));
    let is_silent = move || {
        progress.with(|_| ());
        !question.with(String::is_empty) && has_room() && !is_wanted() && has_note()
    };
    view! {
        <div class="contents" data-silent=is_silent>
            <Show when=has_room>
                <Caption />
            </Show>
        </div>
    }
}

/// Whether the run has input from the reader on which its caption may comment.
fn has_verdict(run: &dyn PlainPlayer) -> bool {
    if run.is_text_collapsed() {
        return false;
    }
    let has_form = run.extras().is_some_and(|run| !run.form_label().is_empty());
    has_form || !run.text_label().is_empty() || run.has_own_data()
}

/// How many runs have a picture, and whether their diagram is shown.
#[derive(Clone, Copy, PartialEq)]
struct Arrangement {
    runs: usize,
    has_diagram: bool,
}

fn run_count(page: PageContext) -> usize {
    if page.is_comparing() { 2 } else { 1 }
}

/// A single picture, two side by side for a comparison, or a picture with its diagram.
#[component]
fn Pictures() -> impl IntoView {
    let page = use_page();
    let is_diagram_below =
        page.run().with_untracked(|player| player.is_diagram_below()) == Some(true);
    let arrangement = Memo::new(move |_| {
        let runs = run_count(page);
        Arrangement {
            runs,
            has_diagram: !is_diagram_below && runs == 1 && page.with(|state| state.has_diagram()),
        }
    });
    let pictures = |Arrangement { runs, has_diagram }| {
        let fit = if !frame::embedded() || frame::fit() {
            Fit::Place
        } else if has_diagram {
            Fit::Pair
        } else {
            Fit::Width
        };
        view! {
            {Side::BOTH.into_iter().take(runs).map(|side| view! {
                <Stage side fit />
            }).collect_view()}
            {has_diagram.then(|| view! { <Diagram side=Side::First class="diagram-side" fit /> })}
        }
    };
    view! {
        <div class="pictures">
            <Remount on=arrangement children=pictures />
        </div>
    }
}

/// The play bar, and below it the topic's diagram if it belongs there.
#[component]
fn Timeline() -> impl IntoView {
    let page = use_page();
    let is_still =
        Memo::new(move |_| page.run().with(|player| player.is_playable()) == Some(false));
    let arrangement = Memo::new(move |_| {
        // Subscribes to the followed subject, on which the diagram may depend.
        page.followed();
        let has_diagram = page.with(|state| {
            state.run().is_diagram_below()
                && state.run().has_diagram()
                && !state.is_diagram_hidden()
        });
        Arrangement { runs: run_count(page), has_diagram }
    });
    let lanes = |Arrangement { runs, has_diagram }| {
        let diagram = |side| view! { <Diagram side class="lanes" fit=Fit::Place /> };
        if !has_diagram {
            return None;
        }
        let diagrams = move || Side::BOTH.into_iter().take(runs).map(diagram).collect_view();
        Some(view! { <div class="lanes-place">{diagrams()}</div> })
    };
    view! {
        <div class="timeline" hidden=move || is_still.get()>
            <PlayBar />
            <div class="contents">
                <Remount on=arrangement children=lanes />
            </div>
        </div>
    }
}
