//! Runs a page's *studies*: computations for charts that take longer than a frame. They run in a
//! worker, or in short slices on the main thread if there is no worker.

use super::{PageContext, PageState};
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::worker::WorkerHandle;
use explainer::Study;
use gloo_timers::callback::Timeout;
use leptos::prelude::{Notify, Track};

/// The debounce delay between the last change of settings and the start of a computation.
const CALM_MS: u32 = 400;
/// Without a worker, the main thread computes for `SLICE_MS` at a time and then yields for
/// `PAUSE_MS`.
const SLICE_MS: f64 = 8.0;
const PAUSE_MS: u32 = 30;

#[derive(Default)]
pub(super) struct StudyList {
    /// The slug of the topic. Keys of studies are unique only within one.
    topic: &'static str,
    studies: Vec<Box<dyn Study>>,
    /// Whether the user has stopped the computations.
    stopped: bool,
    timer: Option<Timeout>,
    worker: Option<WorkerHandle>,
    /// Whether computations run on the main thread, because the worker is unavailable or has
    /// failed.
    on_page: bool,
}

impl StudyList {
    fn is_unfinished(&self) -> bool {
        !self.stopped && self.studies.iter().any(|study| study.progress() < 1.0)
    }

    fn stop_worker(&self) {
        if let Some(worker) = &self.worker {
            worker.stop();
        }
    }

    /// Works for some milliseconds on the first unfinished computation.
    fn slice(&mut self) {
        let begun = browser::now_ms();
        if let Some(study) = self.studies.iter_mut().find(|study| study.progress() < 1.0) {
            while browser::now_ms() - begun < SLICE_MS && study.step() {}
        }
    }
}

/// The studies of a page's first run.
#[derive(Clone, Copy)]
pub struct Studies {
    page: PageContext,
}

impl PageContext {
    pub fn studies(self) -> Studies {
        Studies { page: self }
    }
}

impl Studies {
    /// Computes the studies of each new input for as long as the calling component exists. They
    /// take up to a second of processor time, so only a component that shows them calls this.
    pub fn keep_current(self) {
        effect(move || {
            self.page.input_changes();
            self.begin();
        });
    }

    /// Starts the computations for the run's current input, keeping results that are still valid.
    fn begin(self) {
        self.page.borrow_mut(|state, devices| {
            let list = &mut devices.studies;
            if list.topic != state.topic.meta().slug {
                *list = StudyList { topic: state.topic.meta().slug, ..StudyList::default() };
            }
            // A study with the same key has the same input, so its results so far are still valid.
            let mut old = std::mem::take(&mut list.studies);
            for study in state.extras().into_iter().flat_map(|run| run.studies()) {
                let same = old.iter().position(|other| other.key() == study.key());
                list.studies.push(same.map_or(study, |index| old.swap_remove(index)));
            }
            list.stopped = false;
            list.stop_worker();
        });
        self.continue_after(CALM_MS);
    }

    fn update(self, edit: impl FnOnce(&mut StudyList)) {
        self.page.borrow_mut(|_, devices| edit(&mut devices.studies));
        self.page.store().inspect(|store| store.status.studies.notify());
    }

    fn read<T>(self, read: impl FnOnce(&StudyList) -> T) -> Option<T> {
        self.page.store()?.status.studies.track();
        self.page.borrow(|_, devices| read(&devices.studies))
    }

    fn continue_after(self, ms: u32) {
        self.update(|list| {
            list.timer = if list.is_unfinished() {
                Some(Timeout::new(ms, move || self.continue_now()))
            } else {
                None
            };
        });
    }

    fn continue_now(self) {
        let was_sent =
            self.page.borrow_mut(|state, devices| self.send_to_worker(state, &mut devices.studies));
        if was_sent == Some(false) {
            self.update(StudyList::slice);
            self.continue_after(PAUSE_MS);
        }
    }

    /// Returns `false` if the page has to compute by itself.
    fn send_to_worker(self, state: &PageState, list: &mut StudyList) -> bool {
        // A worker opens the run from its link, and large data does not fit into a link.
        if list.on_page || state.run().data_missing_from_link().is_some() {
            return false;
        }
        if list.worker.is_none() {
            list.worker = WorkerHandle::new(
                move |key, found| self.receive(key, found),
                move || self.worker_failed(),
            );
            list.on_page = list.worker.is_none();
        }
        let Some(worker) = &list.worker else { return false };
        let unfinished =
            list.studies.iter().filter(|study| study.progress() < 1.0).map(|study| study.key());
        worker.compute(&link::write(&state.link()), unfinished.collect());
        true
    }

    fn worker_failed(self) {
        self.update(|list| {
            list.on_page = true;
            list.worker = None;
        });
        self.continue_after(PAUSE_MS);
    }

    /// Takes over the results that the worker has so far for one study.
    fn receive(self, key: u32, results: &[f64]) {
        self.update(|list| {
            for study in list.studies.iter_mut().filter(|study| study.key() == key) {
                study.resume(results);
            }
        });
    }

    pub fn set_stopped(self, is_stopped: bool) {
        self.update(|list| {
            list.stopped = is_stopped;
            if is_stopped {
                list.stop_worker();
            }
        });
        self.continue_after(PAUSE_MS);
    }

    pub fn are_stopped(self) -> bool {
        self.read(|list| list.stopped) == Some(true)
    }

    /// Reads one study, and subscribes to new results.
    pub fn with<T>(self, index: usize, read: impl FnOnce(&dyn Study) -> T) -> Option<T> {
        self.read(|list| list.studies.get(index).map(|study| read(&**study)))?
    }

    /// The number of studies to show. It is 0 while a lesson's question is unanswered, because
    /// their results would give the answer away.
    pub fn count(self) -> usize {
        if self.page.phase() == super::Phase::Unanswered && !self.page.is_altered() {
            return 0;
        }
        self.read(|list| list.studies.len()).unwrap_or(0)
    }
}
