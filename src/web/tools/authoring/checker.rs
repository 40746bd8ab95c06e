//! Runs the steps of the draft while the author writes: for the figures that the form offers, and
//! for the mistakes that only a run can show.

use super::desk::{Desk, use_desk};
use crate::learning::writing::Writing;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::visit::use_visit;
use crate::web::loading::{load_glossary, topics};
use explainer::lesson::draft::{DraftStep, LineError};
use explainer::lesson::{StepKind, StepRun};
use gloo_timers::future::TimeoutFuture;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Checking begins when the author has not typed for this many milliseconds.
const CALM_MS: u32 = 400;

/// The faults of the draft's steps, by `step_key`. They are kept when another topic's page opens.
#[derive(Default)]
struct KnownFaults(BTreeMap<u64, Vec<String>>);

#[derive(Clone, Copy, PartialEq)]
pub enum Wanted {
    Faults,
    /// Also the run of the selected step, for its form.
    FaultsAndRun,
}

#[derive(Clone, Copy)]
pub struct Checker {
    desk: Desk,
    wanted: Wanted,
    known: StoredValue<KnownFaults, LocalStorage>,
    /// The run of the selected step, with its `run_key`.
    run: StoredValue<Option<(u64, Rc<StepRun>)>, LocalStorage>,
    /// The key of that run.
    ready: State<u64>,
    /// The number of the latest round of checks. Earlier rounds stop.
    round: State<u64>,
    /// Notifies whenever a step has been checked.
    checked: Trigger,
}

fn run_key(step: &DraftStep) -> u64 {
    sim::digest(&(&step.topic, &step.state, step.until))
}

/// Covers all that `StepRun::faults` looks at.
fn step_key(step: &DraftStep) -> u64 {
    let question = step.question.as_ref().map(|it| {
        (&it.text, &it.readout, it.choices.iter().map(|it| &it.remark).collect::<Vec<_>>())
    });
    let touched = (&step.controls, &step.task, step.after_action);
    sim::digest(&(
        run_key(step),
        &step.reference,
        [&step.lead, &step.text, &step.metadata.slide, &step.metadata.notes],
        question,
        touched,
        &step.fact,
        step.picture,
        [&step.breaks, &step.charts, &step.parts],
    ))
}

async fn run_of(step: &DraftStep) -> Option<StepRun> {
    // Without the glossary, terms are neither offered nor checked.
    let _ = load_glossary().await;
    Some(StepRun::new(topics::find(&step.topic)?.load_whole().await.ok()?, step))
}

/// The mistakes that only a step's explainer can show. `None` if that cannot be loaded.
async fn faults_of_step(step: &DraftStep, known_run: Option<Rc<StepRun>>) -> Option<Vec<String>> {
    if !step.has_run() {
        return Some(Vec::new());
    }
    let step = match step.resolved(&[use_desk().load_topic(&step.topic).await?]) {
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
    let mut all = Vec::new();
    for step in steps {
        all.extend(
            faults_of_step(step, None).await.into_iter().flatten().map(|why| (step.line, why)),
        );
        TimeoutFuture::new(0).await;
    }
    all
}

impl Checker {
    pub fn start(desk: Desk, wanted: Wanted) -> Checker {
        let round = State::new(0);
        let checker = Checker {
            desk,
            wanted,
            known: use_visit(),
            run: StoredValue::new_local(None),
            ready: State::new(0),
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

    /// Returns `None` as soon as a later round has begun, or the panel is gone.
    async fn check(self, steps: Vec<DraftStep>, round: u64) -> Option<()> {
        let pause = async |ms| {
            TimeoutFuture::new(ms).await;
            (self.round.get_untracked() == round).then_some(())
        };
        pause(0).await?;
        if let Some(selected) = steps.get(self.desk.with_untracked(|writing| writing.selected)) {
            self.desk.load_topic(&selected.topic).await;
            pause(0).await?;
        }
        let selected =
            self.desk.with_untracked(Writing::step).filter(|_| self.wanted == Wanted::FaultsAndRun);
        if let Some(step) = selected.as_ref().filter(|step| self.cached_run(step).is_none())
            && let Some(run) = run_of(step).await
        {
            pause(0).await?;
            self.run.try_set_value(Some((run_key(step), Rc::new(run))));
            self.ready.set(run_key(step));
        }
        pause(CALM_MS).await?;
        self.known.update_value(|known| {
            known.0.retain(|key, _| steps.iter().any(|step| step_key(step) == *key))
        });
        for step in steps.iter().take(explainer::lesson::own::MOST_STEPS) {
            if self.known.with_value(|known| known.0.contains_key(&step_key(step))) {
                continue;
            }
            let known_run = self.cached_run(step).filter(|_| step.reference.is_none());
            if let Some(faults) = faults_of_step(step, known_run).await {
                self.known.write_value().0.insert(step_key(step), faults);
                self.checked.notify();
            }
            pause(0).await?;
        }
        Some(())
    }

    fn cached_run(self, step: &DraftStep) -> Option<Rc<StepRun>> {
        let (key, run) = self.run.try_get_value()??;
        (key == run_key(step)).then_some(run)
    }

    /// The selected step with its run at its end, if that has been computed.
    pub fn selected(self) -> Option<(Rc<StepRun>, DraftStep)> {
        let step = self.desk.with_untracked(Writing::step)?;
        Some((self.cached_run(&step)?, step))
    }

    /// All known mistakes of the draft, by their lines. Subscribes the calling effect.
    pub fn faults(self) -> Vec<LineError> {
        self.checked.track();
        self.desk.with(|writing| {
            let mut all =
                if writing.is_empty() { Vec::new() } else { writing.faults(&topics::slugs()) };
            for step in writing.steps() {
                let known = self
                    .known
                    .with_value(|known| known.0.get(&step_key(step)).cloned())
                    .unwrap_or_default();
                let place = all.partition_point(|(line, _)| *line <= step.line);
                all.splice(place..place, known.into_iter().map(|why| (step.line, why)));
            }
            all
        })
    }

    /// Whether the lesson can be opened. Subscribes the calling effect.
    pub fn can_be_shown(self) -> bool {
        self.desk.with(|writing| writing.faults(&topics::slugs()).is_empty())
    }
}

/// The part of a step's form that needs the step's run. It is empty until that has been computed.
#[component]
pub fn WithRun<V, F>(children: F) -> impl IntoView
where
    V: IntoView + 'static,
    F: Fn(Rc<StepRun>, DraftStep) -> V + 'static,
{
    let checker = expect_context::<Checker>();
    let ready = Memo::new(move |_| checker.ready.get());
    let content = move |_| checker.selected().map(|(run, step)| children(run, step));
    view! {
        <div class="contents">
            <Remount on=ready children=content />
        </div>
    }
}
