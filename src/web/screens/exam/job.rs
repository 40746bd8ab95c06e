//! Computes many variants while the page stays usable.

use super::alert;
use crate::exam::{Exam, Runnable, no_explainer};
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, div, el};
use crate::web::loading::{LoadingPart, Missing, When, load, topics};
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;

const SLICE_MS: f64 = 40.0;
/// The timers of a tab in the background fire rarely.
const HIDDEN_SLICE_MS: f64 = 2_000.0;

pub struct Job {
    pub exam: Exam,
    pub runnables: Vec<Runnable>,
    /// How many variants are done. `None` once the job has ended, or its part of the page is gone.
    done: State<Option<usize>>,
    slice_began_ms: Cell<f64>,
}

impl Job {
    /// Counts a variant, and lets the browser work. Fails if nobody waits for the result any more.
    pub async fn step(&self) -> Result<(), String> {
        let slice_ms = if browser::is_hidden() { HIDDEN_SLICE_MS } else { SLICE_MS };
        if browser::now_ms() - self.slice_began_ms.get() > slice_ms {
            TimeoutFuture::new(0).await;
            self.slice_began_ms.set(browser::now_ms());
        }
        self.done.set(Some(self.done.get_untracked().ok_or("the work was stopped")? + 1));
        Ok(())
    }
}

/// Builds the elements for a job's result. It is called where their listeners and signals have an owner.
pub type Show = Box<dyn FnOnce() -> Vec<El>>;

/// Shows the progress of `work` through `total` variants, and then its result.
pub fn computed(exam: Exam, total: usize, work: impl Fn(Job) -> LoadingPart<Show, String> + Clone + 'static) -> El {
    let done = State::new(None);
    let start = move || -> LoadingPart<_, Missing> {
        let (exam, work) = (exam.clone(), work.clone());
        done.set(Some(0));
        Box::pin(async move {
            let result = run(exam, done, &work).await;
            done.set(None);
            result
        })
    };
    let show = |result: Result<Show, String>| result.map_or_else(|why| vec![alert(&why)], |show| show());
    div("contents").child(progress(done, total)).child(load(div("contents"), When::Now, start, show))
}

async fn run(
    exam: Exam,
    done: State<Option<usize>>,
    work: &dyn Fn(Job) -> LoadingPart<Show, String>,
) -> Result<Result<Show, String>, Missing> {
    let mut runnables = Vec::new();
    for exercise in exam.exercises.iter().cloned() {
        let Some(topic) = topics::find(&exercise.topic) else { return Ok(Err(no_explainer(&exercise))) };
        runnables.push(Runnable { exercise, entry: topic.load_whole().await.map_err(|_| Missing)? });
    }
    Ok(work(Job { exam, runnables, done, slice_began_ms: Cell::new(0.0) }).await)
}

fn progress(done: State<Option<usize>>, total: usize) -> El {
    let bar = el("progress").attr("max", &total.to_string()).attr("value", move || Some(done.get()?.to_string()));
    let words = el("span").text(move || format!("Computing question {} of {total}…", done.get().unwrap_or(0).max(1)));
    el("label").class("exam-progress").flag("hidden", move || done.get().is_none()).child([words, bar])
}
