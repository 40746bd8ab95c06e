//! Computations that take longer than a frame (`Study`). They run in a worker, or in slices on the
//! page if there is no worker.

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
    all: Vec<Box<dyn Study>>,
    stopped: bool,
    timer: Option<Timeout>,
    helper: Option<WorkerHandle>,
    /// Whether computations run on the main thread, because the worker is unavailable or has
    /// failed.
    on_page: bool,
}

impl StudyList {
    fn is_unfinished(&self) -> bool {
        !self.stopped && self.all.iter().any(|study| study.progress() < 1.0)
    }

    /// Works for some milliseconds on the first unfinished computation.
    fn slice(&mut self) {
        let begun = browser::now_ms();
        if let Some(study) = self.all.iter_mut().find(|study| study.progress() < 1.0) {
            while browser::now_ms() - begun < SLICE_MS && study.step() {}
        }
    }
}

/// The studies of a page's first run.
#[derive(Clone, Copy)]
pub struct Studies(PageContext);

impl PageContext {
    pub fn studies(self) -> Studies {
        Studies(self)
    }
}

impl Studies {
    /// Computes the studies of each new input for as long as the calling component exists. They
    /// take up to a second of processor time, so only a component that shows them calls this.
    pub fn keep_current(self) {
        effect(move || {
            self.0.input_changes();
            self.begin();
        });
    }

    /// Starts the computations for the run's current input, keeping results that are still valid.
    fn begin(self) {
        self.0.borrow_mut(|state, devices| {
            let list = &mut devices.studies;
            if list.topic != state.entry.meta.slug {
                *list = StudyList { topic: state.entry.meta.slug, ..StudyList::default() };
            }
            let mut old = std::mem::take(&mut list.all);
            let keep = |study: Box<dyn Study>| match old
                .iter()
                .position(|other| other.key() == study.key())
            {
                Some(index) => old.swap_remove(index),
                None => study,
            };
            list.all = state.run().studies().into_iter().map(keep).collect();
            list.stopped = false;
            list.helper.iter().for_each(WorkerHandle::stop);
        });
        self.go_on_after(CALM_MS);
    }

    fn update(self, edit: impl FnOnce(&mut StudyList)) {
        self.0.borrow_mut(|_, devices| edit(&mut devices.studies));
        self.0.store().inspect(|store| store.status.studies.notify());
    }

    fn read<T>(self, read: impl FnOnce(&StudyList) -> T) -> Option<T> {
        self.0.store()?.status.studies.track();
        self.0.borrow(|_, devices| read(&devices.studies))
    }

    fn go_on_after(self, ms: u32) {
        self.update(|list| {
            list.timer = if list.is_unfinished() {
                Some(Timeout::new(ms, move || self.go_on()))
            } else {
                None
            };
        });
    }

    fn go_on(self) {
        if self.0.borrow_mut(|state, devices| self.send_to_worker(state, &mut devices.studies))
            == Some(false)
        {
            self.update(StudyList::slice);
            self.go_on_after(PAUSE_MS);
        }
    }

    /// Returns `false` if the page has to compute by itself.
    fn send_to_worker(self, state: &PageState, list: &mut StudyList) -> bool {
        // A worker opens the run from its link, which large data is not in.
        if list.on_page || state.run().data_missing_from_link().is_some() {
            return false;
        }
        if list.helper.is_none() {
            list.helper = WorkerHandle::new(
                move |key, found| self.receive(key, found),
                move || self.worker_failed(),
            );
            list.on_page = list.helper.is_none();
        }
        let Some(helper) = &list.helper else { return false };
        let unfinished =
            list.all.iter().filter(|study| study.progress() < 1.0).map(|study| study.key());
        helper.compute(&link::write(&state.link()), unfinished.collect());
        true
    }

    fn worker_failed(self) {
        self.update(|list| {
            list.on_page = true;
            list.helper = None;
        });
        self.go_on_after(PAUSE_MS);
    }

    fn receive(self, key: u32, found: &[f64]) {
        self.update(|list| {
            list.all.iter_mut().filter(|study| study.key() == key).for_each(|it| it.resume(found))
        });
    }

    pub fn set_stopped(self, is_stopped: bool) {
        self.update(|list| {
            list.stopped = is_stopped;
            list.helper.iter().filter(|_| is_stopped).for_each(WorkerHandle::stop);
        });
        self.go_on_after(PAUSE_MS);
    }

    pub fn are_stopped(self) -> bool {
        self.read(|list| list.stopped) == Some(true)
    }

    /// Reads one study, and subscribes to new results.
    pub fn with<T>(self, index: usize, read: impl FnOnce(&dyn Study) -> T) -> Option<T> {
        self.read(|list| list.all.get(index).map(|study| read(&**study)))?
    }

    /// There are none while a question is open, because their results would give the answer away.
    pub fn count(self) -> usize {
        if self.0.phase() == super::Phase::Unanswered && !self.0.is_altered() {
            return 0;
        }
        self.read(|list| list.all.len()).unwrap_or(0)
    }
}
