//! Checks the draft of a lecture in the background while the author writes.
//!
//! Most steps (slides) of a lecture show a run of a simulation. The checker computes these runs for
//! two purposes: the selected step's form lists the readouts of its run, and some mistakes
//! ("faults"), such as a misspelled readout, show only in a run. Results are cached by a hash of
//! the step, so that only changed steps are run again.

use super::desk::{Desk, use_desk};
use crate::learning::writing::Writing;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::visit::use_visit;
use crate::web::loading::{load_glossary, topics};
use gloo_timers::future::TimeoutFuture;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::collections::BTreeMap;
use std::rc::Rc;
use teaching::lesson::draft::{DraftStep, LineError};
use teaching::lesson::{StepKind, StepRun};

/// Checking begins when the author has not typed for this many milliseconds.
const IDLE_MS: u32 = 400;
/// How long a slide must be selected before it is run for its form. That would be wasted on a slide
/// that the author only steps past.
const SETTLED_MS: u32 = 60;

/// The faults of the draft's steps, by `step_key`. They are kept when another topic's page opens.
#[derive(Default)]
struct KnownFaults {
    by_step: BTreeMap<u64, Vec<String>>,
}

/// The handle to the background checks and their results.
#[derive(Clone, Copy)]
pub struct Checker {
    desk: Desk,
    known: StoredValue<KnownFaults, LocalStorage>,
    /// The run of the selected step, with its `run_key`.
    run: StoredValue<Option<(u64, Rc<StepRun>)>, LocalStorage>,
    /// The key of that run again, as a signal that tells the form when the run is ready.
    ready_run_key: State<u64>,
    /// The number of the latest round of checks. Earlier rounds stop.
    round: State<u64>,
    /// Notifies whenever a step has been checked.
    checked: Trigger,
}

/// A hash of everything that determines a step's run.
fn run_key(step: &DraftStep) -> u64 {
    sim::digest(&(&step.topic, &step.state, step.until))
}

/// A hash of every part of a step that `StepRun::faults` looks at.
fn step_key(step: &DraftStep) -> u64 {
    let question = step.question.as_ref().map(|question| {
        let remarks: Vec<_> = question.choices.iter().map(|choice| &choice.remark).collect();
        (&question.text, &question.readout, remarks)
    });
    let interaction = (&step.controls, &step.task, step.after_action, &step.metadata.table);
    sim::digest(&(
        run_key(step),
        &step.reference,
        [&step.lead, &step.text, &step.metadata.slide, &step.metadata.notes],
        question,
        interaction,
        &step.fact,
        step.picture,
        [&step.breaks, &step.charts, &step.parts],
    ))
}

/// Runs a step's simulation to the step's end. `None` if its topic cannot be loaded.
async fn run_of(step: &DraftStep) -> Option<StepRun> {
    // Without the glossary, terms are neither offered nor checked.
    let _ = load_glossary().await;
    let entry = topics::find(&step.topic)?.load_whole().await.ok()?;
    Some(StepRun::new(entry, step))
}

/// The mistakes that only a step's explainer can show. `None` if the explainer cannot be loaded.
async fn faults_of_step(step: &DraftStep, known_run: Option<Rc<StepRun>>) -> Option<Vec<String>> {
    if !step.has_run() {
        return Some(Vec::new());
    }
    if topics::find(&step.topic).is_none() {
        return Some(step.resolved(&[]).err().into_iter().collect());
    }
    let entry = use_desk().load_for(step).await?;
    let step = match step.resolved(&[entry]) {
        Ok(step) if step.kind == StepKind::BuiltIn => return Some(Vec::new()),
        Ok(step) => step,
        Err(why) => return Some(vec![why]),
    };
    Some(match known_run {
        Some(run) => run.faults(&step),
        None => run_of(&step).await?.faults(&step),
    })
}

/// The mistakes that the runs of these steps show.
pub async fn faults_of(steps: &[DraftStep]) -> Vec<LineError> {
    let mut faults = Vec::new();
    for step in steps {
        let reasons = faults_of_step(step, None).await.unwrap_or_default();
        faults.extend(reasons.into_iter().map(|why| (step.line, why)));
        // Lets the browser handle input between two runs.
        TimeoutFuture::new(0).await;
    }
    faults
}

impl Checker {
    /// Begins a new round of checks now, and after every change of the draft.
    pub fn start(desk: Desk) -> Checker {
        let round = State::new(0);
        let checker = Checker {
            desk,
            known: use_visit(),
            run: StoredValue::new_local(None),
            ready_run_key: State::new(0),
            round,
            checked: Trigger::new(),
        };
        effect(move || {
            let steps = desk.with(|writing| writing.steps().to_vec());
            let this_round = round.get_untracked() + 1;
            round.set(this_round);
            spawn_local(async move {
                checker.check(steps, this_round).await;
            });
        });
        checker
    }

    /// One round of checks. Returns `None` as soon as a later round has begun, or the panel is
    /// gone.
    async fn check(self, steps: Vec<DraftStep>, round: u64) -> Option<()> {
        self.pause(0, round).await?;
        let selected_index = self.desk.with_untracked(|writing| writing.selected);
        if let Some(selected) = steps.get(selected_index) {
            self.desk.load_for(selected).await;
        }

        // The form waits for the selected step's run, so that comes first.
        self.pause(SETTLED_MS, round).await?;
        if let Some(step) = self.desk.with_untracked(Writing::step)
            && step.has_run()
            && self.cached_run(&step).is_none()
            && let Some(run) = run_of(&step).await
        {
            self.pause(0, round).await?;
            self.run.try_set_value(Some((run_key(&step), Rc::new(run))));
            self.ready_run_key.set(run_key(&step));
        }

        self.pause(IDLE_MS, round).await?;
        self.find_faults(&steps, round).await
    }

    /// Forgets the faults of steps that are gone, and checks the steps that are new or changed.
    async fn find_faults(self, steps: &[DraftStep], round: u64) -> Option<()> {
        let is_in_draft = |key: u64| steps.iter().any(|step| step_key(step) == key);
        self.known.update_value(|known| known.by_step.retain(|key, _| is_in_draft(*key)));

        for step in steps.iter().take(teaching::lesson::own::MOST_STEPS) {
            let key = step_key(step);
            if self.known.with_value(|known| known.by_step.contains_key(&key)) {
                continue;
            }
            // A step that refers to a built-in step gets its run from there.
            let known_run = if step.reference.is_none() { self.cached_run(step) } else { None };
            if let Some(faults) = faults_of_step(step, known_run).await {
                self.known.write_value().by_step.insert(key, faults);
                self.checked.notify();
            }
            self.pause(0, round).await?;
        }
        Some(())
    }

    /// Yields to the browser. Returns `None` if `round` is no longer the latest one afterwards.
    async fn pause(self, ms: u32, round: u64) -> Option<()> {
        TimeoutFuture::new(ms).await;
        (self.round.get_untracked() == round).then_some(())
    }

    fn cached_run(self, step: &DraftStep) -> Option<Rc<StepRun>> {
        let (key, run) = self.run.try_get_value()??;
        (key == run_key(step)).then_some(run)
    }

    /// The selected step with its run at its end, if the run has been computed. Subscribes the
    /// calling effect to the arrival of runs.
    pub fn selected(self) -> Option<(Rc<StepRun>, DraftStep)> {
        self.ready_run_key.get();
        let step = self.desk.with_untracked(Writing::step)?;
        Some((self.cached_run(&step)?, step))
    }

    /// All known mistakes of the draft, by their lines. Subscribes the calling effect.
    pub fn faults(self) -> Vec<LineError> {
        self.checked.track();
        self.desk.with(|writing| {
            let mut faults =
                if writing.is_empty() { Vec::new() } else { writing.faults(&topics::slugs()) };

            // Merges the faults of the runs into the faults of the text, in the order of their
            // lines.
            for step in writing.steps() {
                let key = step_key(step);
                let of_run = self.known.with_value(|known| known.by_step.get(&key).cloned());
                let of_run = of_run.unwrap_or_default().into_iter().map(|why| (step.line, why));
                let position = faults.partition_point(|(line, _)| *line <= step.line);
                faults.splice(position..position, of_run);
            }
            faults
        })
    }

    /// Whether the lesson can be opened. Subscribes the calling effect.
    pub fn can_be_shown(self) -> bool {
        self.desk.with(|writing| writing.faults(&topics::slugs()).is_empty())
    }
}

/// The part of a step's form that needs the step's run. It is empty until the run has been
/// computed.
#[component]
pub fn WithRun<V, F>(children: F) -> impl IntoView
where
    V: IntoView + 'static,
    F: Fn(Rc<StepRun>, DraftStep) -> V + 'static,
{
    let checker = expect_context::<Checker>();
    let ready = Memo::new(move |_| checker.ready_run_key.get());
    let content = move |_| checker.selected().map(|(run, step)| children(run, step));
    view! {
        <div class="contents">
            <Remount on=ready children=content />
        </div>
    }
}
