//! Computes many variants of an exam's exercises behind a progress bar, while the page stays
//! usable. A variant is an exercise with one student's numbers, and each needs a simulation.

use super::Alert;
use crate::exam::{Exam, Runnable, no_explainer};
use crate::web::dom::signal::State;
use crate::web::dom::time_slice::TimeSlice;
use crate::web::loading::{Lazy, Missing, topics};
use leptos::prelude::*;

pub struct Job {
    pub exam: Exam,
    /// The exam's exercises, each with its loaded topic.
    pub runnables: Vec<Runnable>,
    /// How many variants are done. `None` once the job has ended.
    done: State<Option<usize>>,
    slice: TimeSlice,
}

impl Job {
    /// Call this before each variant. It advances the progress bar, and sometimes yields to the
    /// browser.
    pub async fn step(&self) {
        self.slice.yield_if_over().await;
        self.done.set(self.done.get_untracked().map(|done| done + 1));
    }
}

/// Shows the progress of `work` through `total` variants, and then its result. The work stops when
/// this is removed.
#[component]
pub fn Computed<T, Working, W, V, F>(
    exam: Exam,
    total: usize,
    work: W,
    children: F,
) -> impl IntoView
where
    T: 'static,
    Working: Future<Output = Result<T, String>> + 'static,
    W: Fn(Job) -> Working + Clone + 'static,
    V: IntoView + 'static,
    F: Fn(T) -> V + 'static,
{
    let done = State::new(None);
    let load = move || {
        done.set(Some(0));
        let running = run(exam.clone(), done, work.clone());
        async move {
            let result = running.await;
            done.set(None);
            result
        }
    };
    let show = move |result: Result<T, String>| match result {
        Ok(value) => children(value).into_any(),
        Err(why) => view! { <Alert why /> }.into_any(),
    };
    view! {
        <div class="contents">
            <ProgressBar done total />
            <div class="contents">
                <Lazy load children=show />
            </div>
        </div>
    }
}

/// Loads the topics of the exam's exercises, and then runs `work`. The outer error means that a
/// topic could not be loaded, which is worth a retry. The inner one is a mistake in the exam.
async fn run<T, Working: Future<Output = Result<T, String>>>(
    exam: Exam,
    done: State<Option<usize>>,
    work: impl Fn(Job) -> Working,
) -> Result<Result<T, String>, Missing> {
    let mut runnables = Vec::new();
    for exercise in exam.exercises.iter().cloned() {
        let Some(topic) = topics::find(&exercise.topic) else {
            return Ok(Err(no_explainer(&exercise)));
        };
        let entry = topic.load_whole().await.map_err(|_| Missing)?;
        runnables.push(Runnable { exercise, entry });
    }
    Ok(work(Job { exam, runnables, done, slice: TimeSlice::new() }).await)
}

#[component]
fn ProgressBar(done: State<Option<usize>>, total: usize) -> impl IntoView {
    let text = move || format!("Computing question {} of {total}…", done.get().unwrap_or(0).max(1));
    view! {
        <label class="exam-progress" hidden=move || done.get().is_none()>
            <span prop:textContent=text />
            <progress max=total value=move || done.get() />
        </label>
    }
}
