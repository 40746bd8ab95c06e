//! Decides when an article's figure plays by itself, and makes sure that only one plays at a time.

use super::figure::{Figure, Spot};
use crate::markup::handle;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::observers::{in_window, on_screen};
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PageState};
use leptos::prelude::*;
use std::rc::Rc;
use teaching::Step;
use teaching::lesson::timing;

/// A figure is in view if its middle is in the viewport, shrunk by this CSS margin.
const IN_VIEW: &str = "-8% 0px -18%";
/// A figure that has come into view waits for at least and at most this long, in milliseconds.
const MIN_WAIT_MS: u32 = 1_500;
const MAX_WAIT_MS: u32 = 4_000;

/// Plays the figure once: when it is in view, the reader has had time to read its passage, and no
/// other figure is playing.
pub fn play_when_read(section: &Bound, figure: Figure, page: PageContext, step: &'static Step) {
    let playing = figure.article.playing;
    let is_in_view = State::new(false);
    let text_appeared_at = State::new(browser::now_ms());
    in_window(
        &section.find(handle::FRAME_MIDDLE),
        IN_VIEW,
        Rc::new(move |now| _ = is_in_view.set(now)),
    );
    on_screen(section, move |_| _ = text_appeared_at.set(browser::now_ms()));

    // The article's opening figure and figures with a task or with rules wait for the reader to act.
    let plays_by_itself = matches!(figure.spot, Spot::InChapter(_))
        && step.task.is_none()
        && step.rules().is_none()
        && section.try_find(handle::PLAY).is_some();
    effect(move || {
        let may_play = plays_by_itself
            && !browser::reduced_motion()
            && is_in_view.get()
            && playing.get().is_none();
        if !may_play || figure.memory().has_played {
            return untrack(|| page.update(PageState::stop_waiting));
        }
        let read_ms = (browser::now_ms() - text_appeared_at.get_untracked()) as u32;
        let unread_ms = timing::wait_ms(step).saturating_sub(read_ms);
        let wait_ms = unread_ms.clamp(MIN_WAIT_MS, MAX_WAIT_MS);
        untrack(|| page.update(|state| state.start_step_after(wait_ms)));
    });
}

/// Stops the figure when it is out of sight, or when another one plays.
pub fn take_turns(section: &Bound, figure: Figure, page: PageContext) {
    let playing = figure.article.playing;
    let spot = figure.spot;
    // A figure that has to stop shows its last frame, because the text describes that one.
    let finish = move || {
        if page.is_playing() {
            page.update(|state| state.pause_at(state.lesson.step_end()));
        }
    };
    let give_way = move || {
        if playing.get_untracked() == Some(spot) {
            playing.set(None);
        }
    };
    on_screen(&section.find(handle::FRAME), move |is_seen| {
        if !is_seen {
            finish();
        }
    });
    effect(move || {
        if page.is_playing() {
            playing.set(Some(spot));
        } else {
            give_way();
        }
    });
    effect(move || {
        if playing.get().is_some_and(|other| other != spot) {
            untrack(finish);
        }
    });
    on_cleanup(give_way);
}
