//! When an article's figure plays by itself, and when it has to stop.

use super::figure::{Figure, Spot};
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::observers::{in_window, on_screen};
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PageState};
use explainer::Step;
use explainer::lesson::timing;
use leptos::prelude::*;
use std::rc::Rc;

/// A figure whose middle is in this part of the window is in view.
const IN_VIEW: &str = "-8% 0px -18%";
/// A figure that has come into view waits for at least and at most this long, in milliseconds.
const WAITS_MS: (u32, u32) = (1_500, 4_000);

/// Plays the figure once: when it is in view, its words could be read, and no other figure moves.
pub fn play_when_read(section: &Bound, figure: Figure, page: PageContext, step: &'static Step) {
    let playing = figure.article.playing;
    let is_in_view = State::new(false);
    let words_came = State::new(browser::now_ms());
    in_window(&section.find(".middle"), IN_VIEW, Rc::new(move |now| _ = is_in_view.set(now)));
    on_screen(section, move |_| _ = words_came.set(browser::now_ms()));
    // The first screen and a task wait for the reader's move.
    let plays_by_itself = matches!(figure.spot, Spot::InChapter(_))
        && step.task.is_none()
        && section.try_find(".replay").is_some();
    effect(move || {
        let may_play = plays_by_itself
            && !browser::reduced_motion()
            && is_in_view.get()
            && playing.get().is_none();
        if !may_play || figure.memory().has_played {
            return untrack(|| page.update(PageState::stop_waiting));
        }
        let read_ms = (browser::now_ms() - words_came.get_untracked()) as u32;
        let unread_ms = timing::wait_ms(step).saturating_sub(read_ms);
        untrack(|| {
            page.update(|state| state.start_step_after(unread_ms.clamp(WAITS_MS.0, WAITS_MS.1)))
        });
    });
}

/// Stops the figure when it is out of sight, or when another one plays.
pub fn take_turns(section: &Bound, figure: Figure, page: PageContext) {
    let playing = figure.article.playing;
    let spot = figure.spot;
    // A figure that has to stop shows its last frame, of which the text speaks.
    let finish = move || {
        if page.is_playing() {
            page.update(|state| state.pause_at(state.lesson.step_end()));
        }
    };
    let give_way = move || {
        playing.set(playing.get_untracked().filter(|other| *other != spot));
    };
    on_screen(&section.find(".frame"), move |is_seen| {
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
