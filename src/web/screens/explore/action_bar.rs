//! The row of buttons below the picture in Explore: up to three actions (such as crashing a
//! server), Undo and the play button. All other actions and tools are under “More”.
//!
//! If a prepared question is open, it has only its own actions, and no “More”. It may also have a
//! *story*, a scripted run that its main button plays. An *offer* is a button for an action that the
//! simulation allows at the moment.

use super::plan::{PlanButtons, PlanStatus, has_plan};
use super::see_it_run::SeeItRun;
use super::undo::{HistoryButton, StopFollowing, listen_for_undo};
use crate::state::explore::action_buttons::{asked_actions, split_buttons};
use crate::state::explore::asking;
use crate::state::explore::comparing;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::actions::{
    AnotherSample, HeldOffers, OfferButtons, StrokeHint, TextActionForm,
};
use crate::web::widgets::follow::FollowList;
use crate::web::widgets::related::RelatedTopics;
use crate::web::widgets::transport::PlayButton;
use crate::web::widgets::typing::TextFields;
use explainer::TextAction;
use explainer::player::HistoryDirection;
use leptos::ev;
use leptos::prelude::*;
use questions::{Action, Button, Command};
use std::sync::OnceLock;

#[component]
pub fn ActionBar() -> impl IntoView {
    let page = use_page();
    listen_for_undo();
    let held = HeldOffers::new();
    let main_offers = page.memo(move |state| split_buttons(state, held.offers.get()).0);
    let more_offers = page.memo(move |state| split_buttons(state, held.offers.get()).1);
    let is_open = State::new(false);
    let has_question = page.memo(|state| state.question().is_some());
    let shows_more = move || is_open.get() && !has_question.get();
    let has_plan = has_plan();
    let is_still = page.memo(|state| !state.run().is_playable());

    // The question is part of this value so that the buttons are also rebuilt between two questions
    // with the same actions, whose stories differ.
    let asked = page.memo(|state| (state.question(), asked_actions(state)));
    let text_actions = page.with_untracked(|state| state.run().text_actions());
    let main_actions = move |(_, asked): (_, Option<&'static [Action]>)| {
        let buttons = asked.into_iter().flatten().map(|action| view! { <AskedButton action /> });
        view! {
            {text_forms(text_actions, asked, Row::Main)}
            <div class="contents">
                {asked.map(|_| StoryButton())}
                {buttons.collect_view()}
            </div>
        }
    };
    let more_actions = move |(_, asked)| text_forms(text_actions, asked, Row::More);

    view! {
        <TextFields />
        <div class="actions" on:pointerleave=move |_| held.release_soon()>
            <div class="action-row" tabindex="-1">
                <div class="offers">
                    <div class="contents">
                        <Show when=has_plan>
                            <PlanButtons />
                        </Show>
                    </div>
                    <Remount on=asked children=main_actions />
                    <OfferButtons held offers=main_offers />
                </div>
                <SeeItRun />
                <StopFollowing />
                <button
                    type="button"
                    class="more"
                    hidden=has_question
                    aria-expanded=move || shows_more().to_string()
                    prop:textContent=move || if is_open.get() { "Fewer" } else { "More" }
                    on:click=move |_| _ = is_open.set(!is_open.get_untracked())
                />
                <div class="action-end">
                    <HistoryButton direction=HistoryDirection::Back label="Undo" keys="Ctrl+Z" />
                    <div class="contents" hidden=is_still data-idle=page.memo(has_nothing_to_play)>
                        <PlayButton />
                    </div>
                </div>
            </div>
            <PlanStatus />
            <div class="more-actions" hidden=move || !shows_more()>
                <div class="offers">
                    <OfferButtons held offers=more_offers />
                    <Remount on=asked children=more_actions />
                </div>
                <Tools is_open />
            </div>
        </div>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Row {
    /// Always visible.
    Main,
    /// Visible after a press of “More”.
    More,
}

/// The forms of those actions that take typed text and belong in `row`. `asked` has the actions of
/// the open question, if there is one.
fn text_forms(
    text_actions: &'static [TextAction],
    asked: Option<&[Action]>,
    row: Row,
) -> impl IntoView + use<> {
    let row_of = |action: &TextAction| {
        let is_main = match asked {
            Some(asked) => asked.contains(&Action::Typed(action.act)),
            None => action.is_main,
        };
        if is_main { Row::Main } else { Row::More }
    };
    let in_row = text_actions.iter().filter(|action| row_of(action) == row);
    in_row.map(|action| view! { <TextActionForm action /> }).collect_view()
}

/// Whether the play button is of no use for the open question.
fn has_nothing_to_play(state: &PageState) -> bool {
    let Some(question) = state.question() else { return false };
    if question.run.play || state.playback.is_playing() {
        return false;
    }

    // The main button begins the story, and plays it again. Play only goes on after a pause.
    let now = state.runs.now();
    let end = state.run().settled_at();
    let is_paused_midway = now != question.run.at.unwrap_or(0) && now < end;
    let is_play_useful = question.has_timeline || is_paused_midway;
    !is_play_useful || end == 0
}

/// The main button of a question that has a story.
#[component]
fn StoryButton() -> impl IntoView {
    let page = use_page();
    let story = page.with_untracked(|state| state.question()?.story.as_ref())?;
    let label = Memo::new(move |_| page.extras().with(|run| story.label(run)).unwrap_or_default());
    let play = move |_| page.update(asking::play_story);
    Some(view! { <button type="button" class="story" prop:textContent=label on:click=play /> })
}

/// The button for one of a question's actions. While the action is impossible, the button is
/// disabled, but keeps its place and the focus. It then has the label that it opens with.
#[component]
fn AskedButton(action: &'static Action) -> impl IntoView {
    let page = use_page();
    page.with_untracked(|state| action.button(state.extras()?))?;
    let first_label = OnceLock::new();
    let button = page.memo(move |state| {
        let now = state.extras().and_then(|run| action.button(run)).unwrap_or_default();
        if !now.label.is_empty() {
            return now;
        }
        let at_opening = || {
            let (run, _) = state.extras()?.open_beside(&state.question()?.run);
            Some(action.button(&*run)?.label)
        };
        let label: &String = first_label.get_or_init(|| at_opening().unwrap_or_default());
        Button { label: label.clone(), command: None }
    });

    let last_pressed = State::new(String::new());
    let press = move |event: ev::MouseEvent| {
        let Button { label, command } = button.get_untracked();
        // A press can turn “Crash” into “Restart”, and the second half of a double click must not
        // then undo the first.
        let has_label_changed = last_pressed.set(label.clone());
        let is_double_click = event.detail() > 1;
        if has_label_changed && is_double_click {
            return;
        }
        match command {
            Some(Command::Act(act)) => page.update(|state| state.act_named(&act, &label)),
            Some(Command::AnotherSample) => page.update(PageState::take_another_sample),
            None => {}
        }
    };
    Some(view! {
        <button
            type="button"
            hidden=move || button.get().label.is_empty()
            aria-disabled=move || button.get().command.is_none().to_string()
            prop:textContent=move || button.get().label
            on:click=press
        />
    })
}

/// The tools under “More”. `is_open` says whether that section is open.
#[component]
fn Tools(is_open: State<bool>) -> impl IntoView {
    let page = use_page();
    let compare = move |_| {
        page.update(comparing::toggle_side_by_side);
        // Two pictures need the room.
        is_open.set(false);
        // This button is gone now. On any other, a second Enter would do something else.
        browser::focus(".action-row");
        // On a phone, the first run is above the window.
        browser::scroll_to(0.0);
    };
    let start_over = move |_| page.update(PageState::start_over);
    let cannot_compare =
        move || page.is_comparing() || !page.with_untracked(PageState::has_settings);
    view! {
        <div class="action-tools">
            <HistoryButton direction=HistoryDirection::Forward label="Redo" keys="Ctrl+Shift+Z" />
            <button type="button" class="start-over" on:click=start_over>"Start over"</button>
            <button type="button" hidden=cannot_compare on:click=compare>"Compare"</button>
            <AnotherSample />
            <FollowList />
        </div>
        // The hint is about the topic's usual picture, and a question may have left a different one.
        <div class="contents" hidden=page.memo(|state| state.latest_question().is_some())>
            <StrokeHint />
        </div>
        <RelatedTopics />
    }
}
