//! The main tab of Explore's side column. From top to bottom: the most important settings (with a
//! chart, if a prepared question is open), the fold “All settings”, the fold “Numbers and log”, and
//! the button that starts the search for failures.

use super::answer::Answer;
use super::breaking::BreakButton;
use super::finder::SettingFinder;
use crate::state::Question;
use crate::state::explore::demonstration;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, Side, use_page};
use crate::web::widgets::branches::Branches;
use crate::web::widgets::calculator::{CalculatorSliders, Measurements};
use crate::web::widgets::caption::Caption;
use crate::web::widgets::charts::Charts;
use crate::web::widgets::checks::Checks;
use crate::web::widgets::defaults::Leftovers;
use crate::web::widgets::log::Log;
use crate::web::widgets::readouts::Readouts;
use crate::web::widgets::related::RelatedTopics;
use crate::web::widgets::settings::{
    Caveats, PartButtons, SeedRow, SettingRows, SideChoice, fold_title,
};
use explainer::Verdict;
use leptos::ev;
use leptos::prelude::*;

#[component]
pub fn Column() -> impl IntoView {
    let question = use_page().memo(PageState::question);
    view! {
        <section class="settings" aria-label="Settings">
            <SideChoice />
            <Remount on=question let:question>
                {match question {
                    Some(question) => view! { <QuestionSettings question /> }.into_any(),
                    None => view! { <OwnSettings /> }.into_any(),
                }}
            </Remount>
        </section>
        <Numbers />
        <BreakButton />
    }
}

#[component]
fn QuestionSettings(question: &'static Question) -> impl IntoView {
    let schema = use_page().with_untracked(|state| state.run().schema());
    let all: Vec<_> = (0..schema.len()).collect();
    let is_hidden =
        |index: &usize| question.settings.iter().all(|shown| shown.key != schema[*index].key);
    let hidden = all.iter().copied().filter(is_hidden).collect();
    view! {
        <Answer question />
        <AllSettings hidden>
            <SettingRows indices=all />
            <CalculatorSliders />
        </AllSettings>
    }
}

/// The settings of the reader's own simulation, which is shown if no question is open.
#[component]
fn OwnSettings() -> impl IntoView {
    let page = use_page();
    let featured = page.with_untracked(demonstration::featured_settings);
    let count = page.with_untracked(|state| state.run().schema().len());
    let others: Vec<_> = (0..count).filter(|index| !featured.contains(index)).collect();
    view! {
        <SettingRows indices=featured />
        <CalculatorSliders />
        <AllSettings hidden=others.clone()>
            <SettingRows indices=others />
        </AllSettings>
    }
}

#[component]
fn AllSettings(
    /// The indices of the settings that are out of sight while the fold is closed.
    hidden: Vec<usize>,
    children: Children,
) -> impl IntoView {
    let summary = NodeRef::new();
    view! {
        <Caveats />
        // A calculator links its results to other topics, such as a Kafka group that it has sized.
        {use_page().with_untracked(PageState::has_sliders).then(RelatedTopics)}
        <details class="fold all-settings">
            <summary
                node_ref=summary
                prop:textContent=fold_title("All settings", hidden)
                on:click=reveal
            />
            <SettingFinder />
            {children()}
            <SeedRow />
            <PartButtons />
            <Leftovers next=summary />
        </details>
    }
}

/// Scrolls to a fold that a click is about to open. At the foot of the column, its content would
/// otherwise be out of sight.
fn reveal(event: ev::MouseEvent) {
    if let Ok(Some(fold)) = event_target::<web_sys::Element>(&event).closest("details:not([open])")
    {
        browser::after_ms(0, move || browser::scroll_to_show(&fold));
    }
}

/// The number of checks that do not hold at the moment, added up over all runs on the page.
fn broken_checks(state: &PageState) -> usize {
    let runs = Side::BOTH.into_iter().filter_map(|side| state.runs.get(side));
    runs.flat_map(|run| run.checks()).filter(|check| check.verdict != Verdict::Holds).count()
}

/// The fold with a run's readouts, checks, log and charts. Its content exists only while it is
/// open.
#[component]
fn Numbers() -> impl IntoView {
    let failures = use_page().memo(|state| {
        let broken = broken_checks(state);
        // A question's run may break a check on purpose.
        if broken == 0 || state.question().is_some() {
            return String::new();
        }
        format!(" ✕ {}", explainer::words::count(broken, "failed check"))
    });
    let is_open = State::new(false);
    let toggled = move |event: ev::Event| {
        _ = is_open.set(event_target::<web_sys::Element>(&event).has_attribute("open"))
    };
    view! {
        <details class="fold numbers" on:toggle=toggled>
            <summary on:click=reveal>
                "Numbers and log" <span class="no" prop:textContent=move || failures.get() />
            </summary>
            <div class="contents">
                <Show when=move || is_open.get()>
                    <Readouts />
                    <p class="no-figures soft">"There are no readouts yet."</p>
                    <Measurements />
                    <h2 class="kicker">"Checks"</h2>
                    <Checks />
                    <h2 class="kicker">"Log"</h2>
                    <Caption />
                    <Log />
                    <Branches />
                    <Charts />
                </Show>
            </div>
        </details>
    }
}
