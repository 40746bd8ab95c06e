//! Carries out the effects of a command on `PageState`. The command only reports what it has
//! changed (`Changes`). This module then notifies components, repaints, sets timers and updates the
//! URL.

use super::{PageContext, PageState, frames};
use crate::state::{Changed, Changes, HistoryEntry};
use crate::web::dom::browser;
use gloo_timers::callback::Timeout;
use leptos::prelude::*;

/// The delay before the URL is updated, so that a drag does not write it for each frame.
const ADDRESS_MS: u32 = 350;
/// The delay between a keystroke and the update of pictures and readouts.
const TYPING_MS: u32 = 50;

/// A page's pending timers. Replacing or dropping one cancels it.
#[derive(Default)]
pub(super) struct Timers {
    /// Paints the next animation frame.
    pub frame: Option<frames::Request>,
    /// Writes the URL. `None` once it has done so.
    pub address: Option<Timeout>,
    /// Computes the next slice of a heavy change.
    work: Option<Timeout>,
    /// Plays a lesson's step after the time for reading it.
    wait: Option<Timeout>,
    /// Applies what the user has typed.
    typing: Option<Timeout>,
    /// Refines sampled results with more samples.
    sampling: Option<Timeout>,
}

pub(super) fn notify(page: PageContext, changes: Changes) {
    let Some(store) = page.store() else { return };
    let status = &store.status;
    let has_new_values = page.with_untracked(|state| status.publish(state));
    if changes.has(Changed::Picture) {
        page.pictures().paint();
    }
    if has_new_values || changes.has(Changed::Results) {
        status.any.notify();
    }
    if changes.has(Changed::Time) {
        status.time.notify();
    }
    if changes.has(Changed::Text) {
        status.text.notify();
    }
    if changes.has(Changed::Input) {
        status.count_input_change();
    }
    if changes.has(Changed::Playback) {
        frames::request(page);
    }
    page.borrow_mut(|state, devices| {
        set_timers(page, state, &changes, &mut devices.timers);
        // The command has moved to a new place in the browser's history. The entry that it has left
        // is brought up to date first, so that Back returns to its latest state.
        if let Some(left) = &changes.left {
            write_entry(left);
            let entry = state.history_entry();
            browser::push_fragment(&entry.fragment);
            write_entry(&entry);
        }
    });
}

fn set_timers(page: PageContext, state: &PageState, changes: &Changes, timers: &mut Timers) {
    timers.work =
        if state.runs.is_busy() { Some(command_after(page, 0, PageState::work)) } else { None };
    if changes.has(Changed::Wait) {
        timers.wait =
            state.playback.wait_ms().map(|ms| command_after(page, ms, PageState::play_shown_step));
    }
    if changes.has(Changed::Typing) {
        timers.typing = Some(command_after(page, TYPING_MS, PageState::follow_text));
    }
    if changes.has(Changed::Sampling) {
        timers.sampling = Some(command_after(page, 0, PageState::refine));
    }
    if changes.has(Changed::Link) {
        timers.address = Some(Timeout::new(ADDRESS_MS, move || write_address(page)));
    }
}

pub(super) fn command_after(page: PageContext, ms: u32, command: fn(&mut PageState)) -> Timeout {
    Timeout::new(ms, move || page.update(command))
}

fn write_address(page: PageContext) {
    page.borrow_mut(|state, devices| {
        devices.timers.address = None;
        if state.writes_address() {
            write_entry(&state.history_entry());
        }
    });
}

fn write_entry(entry: &HistoryEntry) {
    browser::replace_history_entry(&entry.fragment, entry.complete.as_deref());
}
