//! The animation loop: each frame advances the simulation, paints it, and requests the next frame.
//! Most frames update no signal, so no component reruns.

use super::notify::{command_after, notify};
use super::{Host, PageContext, PageState};
use crate::state::Tick;
use crate::web::dom::browser;
use crate::web::paint::panes::{self, IDLE_MS, NextFrame};
use gloo_timers::callback::Timeout;
use leptos::prelude::*;

/// How long a looping figure pauses before it restarts.
const REST_MS: u32 = 1_500;
/// Milliseconds between two updates of the play bar while a worker paints and the page is otherwise
/// idle.
const WORKER_TIME_MS: f64 = 250.0;

/// The request for the next frame. Dropping it cancels the frame.
pub(super) enum Request {
    Display(AnimationFrameRequestHandle),
    Timer { _timer: Timeout },
}

impl Drop for Request {
    fn drop(&mut self) {
        if let Request::Display(handle) = self {
            handle.cancel();
        }
    }
}

/// Asks for the next frame if the run plays, in place of an earlier request.
pub(super) fn request(page: PageContext) {
    let next = page.borrow(|state, devices| {
        let painting = &devices.painting;
        // A figure is a part of a longer page, and costs nothing while it is out of view.
        let is_figure = page.host == Host::Article || state.environment.is_embedded();
        let is_unseen = painting.is_tab_hidden || (painting.is_off_screen && is_figure);
        if !state.playback.is_playing() || is_unseen {
            return None;
        }
        // On a full page, the run goes on without a picture in sight, because its caption and
        // readouts may still be visible.
        if painting.is_off_screen {
            return Some(NextFrame::Idle(IDLE_MS));
        }
        if let Some(ms) = painting.worker.wait(WORKER_TIME_MS) {
            return Some(NextFrame::Idle(ms));
        }
        let runs: Vec<_> = state.runs.iter().collect();
        Some(panes::next(&runs, &painting.panes, state.rate(), painting.is_expensive))
    });
    schedule(page, next.flatten());
}

/// Replaces the pending request. `None` only cancels it.
fn schedule(page: PageContext, next: Option<NextFrame>) {
    let after = |ms, then: fn(PageContext)| {
        Some(Request::Timer { _timer: Timeout::new(ms, move || then(page)) })
    };
    let request = match next {
        None => None,
        Some(NextFrame::Frame) => {
            request_animation_frame_with_handle(move || frame(page)).ok().map(Request::Display)
        }
        Some(NextFrame::After(ms)) => after(ms, |page| schedule(page, Some(NextFrame::Frame))),
        Some(NextFrame::Idle(ms)) => after(ms, frame),
    };
    page.borrow_mut(|_, devices| devices.timers.frame = request);
}

fn frame(page: PageContext) {
    let now_ms = browser::now_ms();
    // While a change is still being computed, playback waits.
    if page.with_untracked(|state| state.runs.is_busy()) {
        return schedule(page, Some(NextFrame::Frame));
    }
    if !page.with_untracked(|state| super::worker_painting::keeps_time(state, now_ms)) {
        page.pictures().take_back_from_worker();
    }
    let advanced = page.borrow_mut(|state, devices| {
        let (tick, changes) =
            state.command(|state| state.advance(now_ms, devices.painting.worker.now()));
        devices.painting.paint_frame(state, now_ms, tick, &changes);
        (tick, changes)
    });
    let Some((tick, changes)) = advanced else { return };
    if !changes.is_empty() {
        notify(page, changes);
    }
    match tick {
        Tick::Still | Tick::Moved => {
            page.pictures().hand_over_to_worker(now_ms);
            request(page);
        }
        Tick::Looping => {
            let _timer = command_after(page, REST_MS, PageState::play);
            page.borrow_mut(|_, devices| devices.timers.frame = Some(Request::Timer { _timer }));
        }
        Tick::Stopped => {}
    }
}
