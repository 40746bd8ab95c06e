//! Shows a round of practice, one question after the other, and then its results.
//!
//! An unfinished round is kept in the tab's storage, so that it outlasts a reload or a visit to an
//! article. A finished round is kept in its history entry instead. So Back shows the results again,
//! while a link to the same URL begins a new round.

use super::overview::Results;
use super::turn::{InRound, TurnView};
use super::{bar_slots, fresh_seed};
use crate::learning::round::{Reply, Round};
use crate::markup::icon;
use crate::web::dom::browser;
use crate::web::dom::markup::markup;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::storage::Store;
use crate::web::state::progress::{change_progress, now};
use crate::web::state::work::ask_to_persist;
use crate::web::widgets::exercise::Next;
use crate::web::widgets::top_bar::TopBar;
use leptos::prelude::*;
use link::Link;
use practice::Exercise;

/// An icon, as an SVG path.
const CROSS: &str = "M7 7l10 10M17 7L7 17";

fn storage_key(link: &Link) -> String {
    format!("moving-parts.round.1.{}", sim::digest(&link::write(link)))
}

/// The round that was stored for this link, if any. `pool` has the exercises that it may refer to.
pub fn resumed(link: &Link, pool: &[Exercise]) -> Option<Round> {
    let stored = browser::history_state().or_else(|| Store::Tab.get(&storage_key(link)))?;
    Round::read(&stored, pool)
}

fn change(state: State<Round>, edit: impl FnOnce(&mut Round)) {
    let mut round = state.get_untracked();
    edit(&mut round);
    state.set(round);
}

#[component]
pub fn RoundPage(link: Link, round: Round, built_in: &'static [Exercise]) -> impl IntoView {
    let round = State::new(round);
    let stored = storage_key(&link);
    let is_over = move || round.get().current().is_none();
    effect(move || {
        if is_over() {
            Store::Tab.remove(&stored);
            browser::set_history_state(&round.get().write());
        } else {
            Store::Tab.set(&stored, &round.get().write());
        }
    });
    let label = Memo::new(move |_| {
        let is_last = round.get().is_at_last();
        if is_last { "See how it went" } else { "Next question" }
    });
    let next = Next {
        label: label.into(),
        go: Callback::new(move |()| change(round, |round| round.place += 1)),
    };
    let in_round = InRound {
        on_reply: Callback::new(move |reply| record(round, reply)),
        ask_another: Callback::new(move |()| {
            change(round, |round| round.ask_another(fresh_seed()))
        }),
        returns: Memo::new(move |_| round.get().returns()),
    };
    // The content is rebuilt when the round moves on to another question.
    let place = Memo::new(move |_| round.get().place);
    let content = move |_| {
        let round = round.get_untracked();
        if let Some(turn) = round.current().cloned() {
            return view! { <TurnView turn next in_round /> }.into_any();
        }
        if !round.first_tries().is_empty() {
            ask_to_persist();
        }
        view! { <Results round built_in /> }.into_any()
    };
    let stop = move |_| change(round, Round::stop);
    let marks = view! { <Marks round /> }.into_any();
    view! {
        <TopBar slots=bar_slots() middle=marks>
            <button
                type="button"
                class="way-out"
                aria-label="Stop for now"
                hidden=is_over
                on:click=stop
            >
                <span class="hide">"Stop for now"</span>
                {markup(icon(CROSS), |_| ())}
            </button>
        </TopBar>
        <main>
            <Remount on=place children=content />
        </main>
    }
}

/// Adds a reply to the round and, for a built-in exercise, to the reader's progress.
fn record(round: State<Round>, reply: Reply) {
    change(round, |round| {
        if let Some(id) = round.current().and_then(|turn| turn.exercise.id()) {
            change_progress(|progress| progress.practised(id, reply.is_right, now()));
        }
        round.answer(reply, fresh_seed());
    });
}

/// One mark for each question, which shows whether it was answered correctly, and “3 of 5”.
#[component]
fn Marks(round: State<Round>) -> impl IntoView {
    let replies =
        Memo::new(move |_| round.get().turns.iter().map(|turn| turn.reply).collect::<Vec<_>>());
    let place = Memo::new(move |_| round.get().place);
    let total = move || replies.with(Vec::len);
    let is_open = move || place.get() < total();
    let class_of =
        move |index: usize| match replies.with(|replies| replies.get(index).copied().flatten()) {
            Some(reply) if reply.is_right => "is-right",
            Some(_) => "is-wrong",
            None => "",
        };
    view! {
        <div class="round-marks">
            <For each=move || 0..total() key=|index| *index let:index>
                <i class=move || class_of(index) data-here=move || place.get() == index />
            </For>
            <Show when=is_open>
                <span prop:textContent=move || format!("{} of {}", place.get() + 1, total()) />
            </Show>
        </div>
    }
}
