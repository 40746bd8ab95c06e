//! The Explore screen, where the reader experiments with a topic's simulation.
//!
//! On the left is a card with the picture and its actions, and on the right a column with settings
//! and a chart. A topic has a few prepared *questions* (see the crate `questions`). Each opens a
//! run, and has a few controls and buttons of its own. Any other change goes on in the reader's own
//! simulation, which has all settings and only computed words.

mod action_bar;
mod answer;
mod breaking;
mod column;
mod finder;
mod heading;
mod key_results;
mod own_column;
mod plan;
mod see_it_run;
mod tabs;
mod undo;

use crate::markup::address;
use crate::state::steps::navigation;
use crate::web::dom::remount::Remount;
use crate::web::dom::site;
use crate::web::state::{PageState, Place, Tab, use_page};
use crate::web::widgets::calculator::{Templates, Worksheet};
use crate::web::widgets::card::RunCard;
use crate::web::widgets::overlays::Overlays;
use crate::web::widgets::question_chart::PlanChart;
use crate::web::widgets::readouts::ReadoutStrip;
use crate::web::widgets::workbench::DrawingBoard;
use action_bar::ActionBar;
use breaking::{Breaking, FailureSearch, PictureMarks, TimelineMarks};
use heading::Heading;
use leptos::prelude::*;
use plan::Planning;
use see_it_run::FromEstimate;
use tabs::Tabs;

pub use heading::QuestionRow;

#[component]
pub fn ExploreScreen() -> impl IntoView {
    let page = use_page();
    let breaking = Breaking::provide();
    let has_plan = Planning::provide().is_shown;
    provide_context(Overlays {
        picture: ViewFn::from(move || view! { <PictureMarks breaking /> }),
        timeline: ViewFn::from(move || view! { <TimelineMarks breaking /> }),
    });
    // The lesson step that the reader has left in order to explore its run, if any.
    let waiting_place = Memo::new(move |_| page.waiting_place());
    // The picture stays pinned in view while the reader adjusts settings. A calculator's text tab
    // pins it like its sliders do, so that the tabs do not move when the reader switches.
    let is_adjusting = move || match page.tab() {
        Tab::Settings => page.with_untracked(|state| state.has_settings() || state.has_sliders()),
        Tab::Text => page.with_untracked(PageState::has_sliders),
        Tab::Workbench | Tab::Writing => false,
    };
    // A comparison needs the full width, so the side column is hidden until the reader opens it.
    let is_column_hidden = move || page.is_comparing() && !page.layout.column.get();
    let timeline = page.memo(timeline_state);
    // With a notepad, the title goes above that and not into the picture's card.
    let has_notepad = page.memo(answer::has_notepad);
    let heading = move || {
        view! {
            <div class="contents">
                <Show when=move || !has_notepad.get() fallback=answer::ConclusionInCard>
                    <Heading />
                    <Templates />
                </Show>
            </div>
        }
    };
    let actions = move || {
        view! {
            <div class="contents">
                <Show when=move || has_plan.get()>
                    <PlanChart />
                </Show>
            </div>
            <ActionBar />
        }
    };
    view! {
        <Show when=move || has_notepad.get()>
            <Heading />
            <Worksheet />
        </Show>
        <RunCard
            heading
            board=DrawingBoard
            actions
            strip=ReadoutStrip
            attr:data-pinned=is_adjusting
            attr:data-timeline=timeline
        />
        <aside hidden=is_column_hidden>
            <div class="contents">
                <Remount on=waiting_place let:place>
                    {place.map(|place| view! { <WayBack place /> })}
                </Remount>
            </div>
            <FromEstimate />
            <FailureSearch breaking />
            <Tabs />
        </aside>
    }
}

/// Tells the style sheet whether the play bar is in sight.
fn timeline_state(state: &PageState) -> &'static str {
    if state.question().is_none_or(|question| question.has_timeline) { "shown" } else { "absent" }
}

/// Leads back to the article or lesson step whose run the reader is exploring.
#[component]
fn WayBack(place: Place) -> impl IntoView {
    let page = use_page();
    let title = place.get()?.title;
    let content = if page.with_untracked(|state| state.lesson.waits_in_article) {
        let href = site::href(&address::near_step(page.topic(), place.lesson, place.step));
        view! {
            <small>{format!("You are exploring the run of “{title}”.")}</small>
            <a class="read-on" href=href>"← Back to the article"</a>
        }
        .into_any()
    } else {
        let number = place.lesson.position_of(place.step) + 1;
        let steps = place.lesson.order_around(place.step).len();
        let words = format!(
            "You are exploring a copy of the run. The lesson waits at step {number} of {steps}, \
             “{title}”."
        );
        view! {
            <small>{words}</small>
            <button
                type="button"
                class="primary"
                on:click=move |_| page.update(navigation::back_to_lesson)
            >
                "← Back to the lesson"
            </button>
        }
        .into_any()
    };
    Some(view! { <div class="door">{content}</div> })
}
