//! The foot of the card: up to three actions, Undo and the play button. Everything else is under
//! “More”.

use super::ways_back::{HistoryButton, StopFollowing, listen_for_undo};
use crate::state::action_buttons::{asked_actions, split_buttons};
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

#[component]
pub fn ActionBar() -> impl IntoView {
    let page = use_page();
    listen_for_undo();
    let held = HeldOffers::new();
    // Two questions may both have no action besides their stories.
    let asked = page.memo(|state| (state.question(), asked_actions(state)));
    let main = page.memo(move |state| split_buttons(state, held.offers.get()).0);
    let other = page.memo(move |state| split_buttons(state, held.offers.get()).1);
    let is_open = State::new(false);
    let is_still = page.memo(|state| !state.run().is_playable());
    let text_actions = page.with_untracked(|state| state.run().text_actions());
    let fields = move |asked: Option<&[Action]>, in_sight: bool| {
        let is_in_sight =
            |it: &TextAction| asked.map_or(it.is_main, |all| all.contains(&Action::Typed(it.act)));
        let chosen = text_actions.iter().filter(|it| is_in_sight(it) == in_sight);
        chosen.map(|action| view! { <TextActionForm action /> }).collect_view()
    };
    let buttons = |asked: Option<&'static [Action]>| {
        asked.into_iter().flatten().map(|action| view! { <AskedButton action /> }).collect_view()
    };
    view! {
        <TextFields />
        <div class="actions" on:pointerleave=move |_| held.release_soon()>
            <div class="action-row">
                <div class="offers">
                    <Remount on=asked let:asked>{fields(asked.1, true)} <div class="contents">{asked.1.map(|_| StoryButton())} {buttons(asked.1)}</div></Remount>
                    <OfferButtons held offers=main />
                </div>
                <StopFollowing />
                <button
                    type="button"
                    class="more"
                    aria-expanded=move || is_open.get().to_string()
                    prop:textContent=move || if is_open.get() { "Fewer" } else { "More" }
                    on:click=move |_| _ = is_open.set(!is_open.get_untracked())
                />
                <div class="action-end">
                    <HistoryButton direction=HistoryDirection::Back label="Undo" keys="Ctrl+Z" />
                    <div class="contents" hidden=is_still data-idle=page.memo(has_nothing_to_play)><PlayButton /></div>
                </div>
            </div>
            <div class="more-actions" hidden=move || !is_open.get()>
                <div class="offers">
                    <OfferButtons held offers=other />
                    <Remount on=asked let:asked>{fields(asked.1, false)}</Remount>
                </div>
                <Tools is_open />
            </div>
        </div>
    }
}

fn has_nothing_to_play(state: &PageState) -> bool {
    let Some(question) = state.question().filter(|it| !it.run.play && !state.playback.is_playing())
    else {
        return false;
    };
    // The main button begins the story, and plays it again. Play only goes on after a pause.
    let is_paused = state.runs.now() != question.run.at.unwrap_or(0)
        && state.runs.now() < state.run().settled_at();
    !(question.has_timeline || is_paused) || state.run().settled_at() == 0
}

/// The main button of a question that has a story.
#[component]
fn StoryButton() -> impl IntoView {
    let page = use_page();
    let label = page.with_untracked(|state| Some(state.question()?.story.as_ref()?.label))?;
    Some(
        view! { <button type="button" class="story" on:click=move |_| page.update(PageState::play_story)>{label}</button> },
    )
}

/// It keeps its place, its label and the focus while it is impossible.
#[component]
fn AskedButton(action: &'static Action) -> impl IntoView {
    let page = use_page();
    page.with_untracked(|state| action.button(state.run()))?;
    let button = Memo::new(move |before: Option<&Button>| {
        let now = page.with(|state| action.button(state.run())).unwrap_or_default();
        before
            .filter(|_| now.label.is_empty())
            .map_or(now, |it| Button { command: None, ..it.clone() })
    });
    let last_pressed = State::new(String::new());
    let press = move |event: ev::MouseEvent| {
        let Button { label, command } = button.get_untracked();
        // The second half of a double click must not restart what the first has crashed.
        if last_pressed.set(label.clone()) && event.detail() > 1 {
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

#[component]
fn Tools(is_open: State<bool>) -> impl IntoView {
    let page = use_page();
    let compare = move |_| {
        page.update(PageState::toggle_side_by_side);
        // Two pictures need the room.
        is_open.set(false);
        browser::focus(".actions .more");
        // On a phone, the first run is above the window.
        browser::scroll_to(0.0);
    };
    view! {
        <div class="action-tools">
            <HistoryButton direction=HistoryDirection::Forward label="Redo" keys="Ctrl+Shift+Z" />
            <button type="button" class="start-over" on:click=move |_| page.update(PageState::start_over)>"Start over"</button>
            <button type="button" hidden=move || page.is_comparing() || !page.with_untracked(PageState::has_settings) on:click=compare>"Compare"</button>
            <AnotherSample />
            <FollowList />
        </div>
        // A question may have another picture than the hint is about.
        <div class="contents" hidden=page.memo(|state| state.question().is_some())><StrokeHint /></div>
        {(!page.with_untracked(PageState::has_sliders)).then(RelatedTopics)}
    }
}
