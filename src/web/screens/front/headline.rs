//! A figure at the top of the front page. It has one button, whose presses perform a fixed sequence
//! of actions, such as crashing a server. After the last one, the button starts the figure again.

use super::figure;
use crate::front::figures::Headline;
use crate::markup::handle;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::caption::Announcer;
use leptos::ev;
use leptos::prelude::*;
use std::rc::Rc;

/// If the reader prefers reduced motion, a press jumps to the moment that playback would reach
/// after this many seconds. At the end of the run, later traffic would have hidden the effect.
const RESULT_SECONDS: u64 = 3;

pub fn bind(place: Bound, headline: &'static Headline) {
    let bind_controls = move |place: &Bound| {
        if !headline.presses.is_empty() {
            bind_button(&place.find(handle::HEADLINE_BUTTON), headline);
        }
        announce_while_focused(place);
    };
    figure::bind(place, &headline.figure, Rc::new(bind_controls));
}

fn bind_button(button: &Bound, headline: &'static Headline) {
    let page = use_page();
    let presses = State::new(0_usize);
    let label = move || {
        headline.presses.get(presses.get()).map_or("Start again", |(label, _)| label).to_string()
    };
    button.text(label).on(ev::click, move |_| {
        let done = presses.get_untracked();
        if let Some((label, action)) = headline.presses.get(done) {
            presses.set(done + 1);
            page.update(|state| act(state, action, label));
        } else {
            presses.set(0);
            page.update(|state| {
                state.messages.clear();
                state.open_run(&headline.figure.link());
            });
            figure::play(page);
        }
    });
}

fn act(state: &mut PageState, action: &str, label: &str) {
    let result_at = state.runs.now() + RESULT_SECONDS * state.pace();
    state.act_named(action, label);
    if browser::reduced_motion() {
        state.play_until(Some(result_at));
    }
}

/// Announces the run's events to screen readers, but only while the focus is within the figure. A
/// figure that plays by itself must not interrupt them.
fn announce_while_focused(place: &Bound) {
    let has_focus = State::new(false);
    let is_announced = Memo::new(move |_| has_focus.get());
    place
        .on(ev::focusin, move |_| _ = has_focus.set(true))
        .on(ev::focusout, move |_| _ = has_focus.set(false));
    let announcer = |is_announced: bool| is_announced.then(Announcer);
    place.mount(|| {
        view! {
            <div class="contents">
                <Remount on=is_announced children=announcer />
            </div>
        }
    });
}
