//! Moves painting to a worker when frames are expensive, to keep the main thread responsive during
//! playback. Any change to the run or the page moves painting back to the main thread until the
//! changes stop.

use super::pictures::{Painting, Pictures};
use super::{Host, PageState};
use crate::web::dom::browser;
use crate::web::paint::offscreen::{Clock, Run};
use crate::web::worker::WorkerHandle;
use draw::scene::Subject;
use js_sys::Array;
use sim::Micros;

/// Milliseconds without a change before a worker starts painting. This avoids repeated handovers
/// while a slider is dragged.
const CALM_MS: f64 = 400.0;
/// A gap between frames longer than this means that the page was suspended.
const AWAY_MS: f64 = 1_000.0;

#[derive(Default)]
pub struct WorkerPainting {
    handle: Option<WorkerHandle>,
    /// Whether painting in a worker is unsupported in this browser or has failed.
    unavailable: bool,
    /// The sequence number of the latest paint request. The worker's replies to earlier requests
    /// are ignored.
    number: u32,
    /// The clock that the page and the worker share. `None`: the page paints by itself.
    clock: Option<Clock>,
    /// Whether the reader sees the worker's canvas.
    seen: bool,
    /// When painting last moved back to the main thread, as a `browser::now_ms` timestamp.
    resumed: f64,
}

impl WorkerPainting {
    /// The virtual time by the clock that the page shares with the worker. `None` while the page
    /// paints by itself.
    pub fn now(&self) -> Option<Micros> {
        self.clock.map(|clock| clock.now())
    }

    pub fn is_seen(&self) -> bool {
        self.seen
    }

    /// How many milliseconds the main thread can sleep: until playback ends, capped at `most`.
    /// `None` if the worker's canvas is not visible.
    pub fn wait(&self, most: f64) -> Option<u32> {
        if !self.seen {
            return None;
        }
        let clock = self.clock?;
        let left = clock.until.saturating_sub(clock.now()) as f64 / clock.rate;
        Some(left.min(most).ceil() as u32)
    }

    /// Tells the worker what to highlight. Returns `false` if the user sees the page's own canvas.
    pub fn point_at(&self, subject: Option<Subject>) -> bool {
        if !self.seen {
            return false;
        }
        let Some(worker) = &self.handle else { return false };
        worker.point(&subject.map(Subject::word).unwrap_or_default());
        true
    }
}

/// Whether the shared clock can be trusted. It cannot after the page was suspended or the machine's
/// clock was set.
pub(super) fn keeps_time(state: &PageState, now_ms: f64) -> bool {
    (0.0..AWAY_MS).contains(&(now_ms - state.playback.last_frame_ms))
}

/// Whether the runs can be opened from their links alone, which is all that a worker gets.
fn is_all_in_link(state: &PageState) -> bool {
    state.calculator.measurements.is_empty()
        && state.runs.iter().all(|run| run.data_missing_from_link().is_none())
}

impl Painting {
    /// Takes painting back from the worker. The page's canvases are out of date then and have to be
    /// painted in full.
    pub fn stop_worker(&mut self, state: &mut PageState) {
        let Some(clock) = self.worker.clock.take() else { return };
        let now_ms = browser::now_ms();
        // Playback continues from the moment on the worker's canvas.
        if keeps_time(state, now_ms) {
            let shown = clock.now();
            state.runs.iter_mut().for_each(|run| run.seek(shown));
            state.playback.last_frame_ms = now_ms;
        }
        self.worker.seen = false;
        self.worker.resumed = now_ms;
        if let Some(worker) = &self.worker.handle {
            worker.stop_painting();
        }
        self.panes.iter_mut().flatten().for_each(|pane| pane.cover = None);
    }

    fn wants_worker(&self, now_ms: f64) -> bool {
        let is_dragging = self.panes.iter().flatten().any(|pane| pane.drag.is_some());
        let is_free = !self.worker.unavailable && self.worker.clock.is_none();
        self.is_expensive
            && is_free
            && !self.is_off_screen
            && !is_dragging
            && now_ms - self.worker.resumed >= CALM_MS
    }

    /// Lays a canvas over each picture, and sends those canvases to the worker with the runs'
    /// links. `None` if the browser cannot paint in a worker.
    fn start_worker(&mut self, state: &PageState) -> Option<()> {
        let until = state.playback.stop(state.runs.end());
        let clock =
            Clock { at: state.runs.now(), since: browser::now_ms(), rate: state.rate(), until };
        self.worker.clock = Some(clock);
        let links: Vec<_> = state.runs.iter().map(|run| link::write(&run.link())).collect();
        let panes = &mut self.panes[..links.len()];
        let canvases = Array::new();
        for pane in panes.iter_mut().flatten().filter(|pane| pane.is_laid_out()) {
            let (cover, canvas) = pane.painter.as_ref()?.cover()?;
            pane.cover = Some(cover);
            canvases.push(&canvas);
        }
        let sizes = panes
            .iter()
            .map(|side| side.each_ref().map(|pane| (pane.width, pane.height)))
            .collect();
        let focus = self.focus.map(Subject::word).unwrap_or_default();
        self.worker.number += 1;
        let run = Run { links, focus, clock, look: self.look, sizes };
        self.worker.handle.as_ref()?.paint(self.worker.number, &run, canvases);
        Some(())
    }
}

impl Pictures {
    /// Makes the page paint by itself, before anything changes the run.
    pub(super) fn take_back_from_worker(&self) {
        if self.page.borrow(|_, devices| devices.painting.worker.clock.is_some()) == Some(true) {
            self.paint();
        }
    }

    /// Lets a worker paint if frames are expensive.
    pub(super) fn hand_over_to_worker(self, now_ms: f64) {
        self.page.borrow_mut(|state, devices| {
            let painting = &mut devices.painting;
            // The worker plays at a constant rate, so it cannot take over a fast-forward.
            let is_plain_playback =
                self.page.host == Host::Window && state.playback.hurry.is_none();
            if !(is_plain_playback && painting.wants_worker(now_ms) && is_all_in_link(state)) {
                return;
            }
            if painting.worker.handle.is_none() {
                // See `WorkerHandle::paint` for the meaning of an empty result.
                let on_report =
                    move |number, result: &[f64]| self.worker_reported(number, result.is_empty());
                painting.worker.handle = WorkerHandle::new(on_report, move || self.worker_failed());
            }
            if painting.start_worker(state).is_none() {
                painting.worker.unavailable = true;
                painting.stop_worker(state);
            }
        });
    }

    fn worker_failed(&self) {
        self.page.borrow_mut(|_, devices| {
            devices.painting.worker.unavailable = true;
            devices.painting.worker.handle = None;
        });
        self.take_back_from_worker();
    }

    /// Handles a report from the worker: it has painted its first frame (`is_seen`), or it cannot
    /// go on.
    fn worker_reported(&self, number: u32, is_seen: bool) {
        let is_current =
            |worker: &WorkerPainting| worker.clock.is_some() && worker.number == number;
        if self.page.borrow(|_, devices| is_current(&devices.painting.worker)) != Some(true) {
            return;
        }
        if !is_seen {
            return self.take_back_from_worker();
        }
        self.page.borrow_mut(|_, devices| {
            devices.painting.worker.seen = true;
            let panes = devices.painting.panes.iter_mut().flatten();
            for cover in panes.filter_map(|pane| pane.cover.as_mut()) {
                cover.hide();
            }
        });
    }
}
