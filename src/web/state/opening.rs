//! Computes the runs that a link describes. A heavy run takes seconds, so the computation regularly
//! yields to the browser and reports its progress.

use super::{Host, OpenedLink, OwnLesson, Place};
use crate::state::{Environment, Topic};
use crate::web::dom::signal::State;
use crate::web::dom::{browser, frame};
use explainer::{Entry, PlainOpened, PlainOpening};
use gloo_timers::future::TimeoutFuture;
use link::{Complaint, Link};

/// A run that is computed within this many milliseconds shows no progress.
const QUIET_MS: f64 = 250.0;
/// After that, the browser gets a turn this often.
const SLICE_MS: f64 = 40.0;

/// What `PageState` needs to know about the browser.
pub fn environment(host: Host) -> Environment {
    Environment {
        host,
        frame: frame::current(),
        now_ms: browser::now_ms,
        is_hidden: browser::is_hidden,
        prefers_reduced_motion: browser::reduced_motion,
    }
}

/// `percent` is set once the work takes long. Returns `None` if the user leaves the page before it
/// is done.
pub async fn open_link(
    topic: Topic,
    own: Option<OwnLesson>,
    link: &Link,
    complaints: Vec<Complaint>,
    percent: State<Option<u8>>,
) -> Option<OpenedLink> {
    let runs = if link.versus.is_some() { 2.0 } else { 1.0 };
    let mut work = Work { percent, runs, runs_done: 0.0, next_turn: browser::now_ms() + QUIET_MS };
    let compute = async |opening| work.finish(opening).await;
    crate::state::open_link(topic, own, link, complaints, &environment(Host::Window), compute).await
}

/// Opens a step of a built-in lesson. `run` is the step's run, with the user's changes if there are
/// any.
pub async fn open_step(
    entry: &'static Entry,
    place: Place,
    run: &Link,
    percent: State<Option<u8>>,
) -> Option<OpenedLink> {
    let mut work =
        Work { percent, runs: 1.0, runs_done: 0.0, next_turn: browser::now_ms() + SLICE_MS };
    let opened = work.finish((entry.begin)(run)).await?;
    Some(OpenedLink::of_step(entry, place, opened))
}

/// The progress of computing one run, or two that are compared.
struct Work {
    percent: State<Option<u8>>,
    runs: f64,
    runs_done: f64,
    /// When the browser gets its next turn, as a time of `browser::now_ms`.
    next_turn: f64,
}

impl Work {
    /// Computes one run to its end. `None` if the page is closed meanwhile.
    async fn finish(&mut self, mut opening: Box<dyn PlainOpening>) -> Option<PlainOpened> {
        while opening.step() {
            // A hidden tab has nobody waiting, and its timers fire only once a second.
            if browser::now_ms() < self.next_turn || browser::is_hidden() {
                continue;
            }
            let percent = (100.0 * (self.runs_done + opening.progress()) / self.runs) as u8;
            self.percent.set(self.percent.get_untracked().max(Some(percent)));
            TimeoutFuture::new(0).await;
            // `percent` was just set, so it reads as `None` only if its page has been removed.
            self.percent.get_untracked()?;
            self.next_turn = browser::now_ms() + SLICE_MS;
        }
        self.runs_done += 1.0;
        Some(opening.finish_plain())
    }
}
