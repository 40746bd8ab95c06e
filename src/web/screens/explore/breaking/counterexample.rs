//! Shows a counterexample that the failure search has found, as a numbered list of steps that ends
//! with the broken guarantee. If the search has also found a *remedy*, a setting under which the
//! guarantee holds, a button replays the same steps with it.

use super::Breaking;
use super::marks::Mark;
use super::panel::Searching;
use super::recipe::RecipeCard;
use crate::state::Difference;
use crate::state::explore::counterexample;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::words::Paragraph;
use explainer::Verdict;
use explainer::words::{capitalised, count};
use failure_search::{Counterexample, DescribedStep, Offer, RUNS};
use leptos::prelude::*;
use teaching::prose::with_links_only;

const CROSS: &str = "✕";

/// The badges for the picture and the timeline: a number for each step, and a cross at the moment
/// when `check` breaks, if it does. There are none once the user has changed the steps.
fn marks(state: &PageState, check: &str, found: &Counterexample) -> Vec<Mark> {
    if !counterexample::has_steps_of(state, found) {
        return Vec::new();
    }
    let mark = |(number, DescribedStep { at, what, .. }): (usize, DescribedStep)| Mark {
        sign: number.to_string(),
        label: what.label,
        at,
        is_bad: what.is_fault,
        subject: what.subject,
    };
    let mut marks: Vec<_> = (1..).zip(found.steps.clone()).map(mark).collect();
    let checks = state.run().all_checks();
    let verdict = checks.into_iter().find(|other| other.key == check).map(|check| check.verdict);
    if let Some(Verdict::Broken(at, _)) = verdict {
        marks.push(Mark {
            sign: CROSS.into(),
            label: "broken".into(),
            at,
            is_bad: true,
            subject: None,
        });
        marks.sort_by_key(|mark| mark.at);
    }
    marks
}

/// Lists the steps of `found`, the counterexample of the search's finding number `index`. Building
/// this component also opens that run in the picture.
#[component]
pub fn CounterexampleSteps(
    breaking: Breaking,
    searching: Searching,
    index: usize,
    found: Counterexample,
) -> impl IntoView {
    let page = use_page();
    let finding = searching.report.get_untracked().findings.get(index)?.clone();
    page.update(|state| counterexample::show_counterexample(state, &found));
    let Counterexample { steps, why, random_steps, .. } = found.clone();
    let found = StoredValue::new(found);
    effect(move || {
        let current = page.with_input(|state| marks(state, finding.check, &found.read_value()));
        breaking.marks.set(current);
    });
    on_cleanup(move || _ = breaking.marks.set(Vec::new()));

    let offer = Memo::new(move |_| {
        searching.report.get().findings.get(index).map(|finding| finding.offer.clone())
    });
    // Whether the picture shows the same steps with the remedy's settings.
    let is_remedied = page.input_memo(move |state| match offer.get() {
        Some(Offer::Remedy(remedy)) => {
            counterexample::has_settings_of(state, &remedy)
                && counterexample::has_steps_of(state, &found.read_value())
        }
        _ => false,
    });
    let run_number = finding.runs;
    let random_steps = count(random_steps, "random step");
    let step_count = steps.len();
    let origin = format!("Run {run_number} of {RUNS}: {random_steps}, cut down to {step_count}.");
    let title = move || if is_remedied.get() { "The same steps" } else { "How it breaks" };
    let breach = with_links_only(&capitalised(why.trim_end_matches('.'))) + ".";
    let step = move |(number, step)| view! { <StepButton number step found is_remedied /> };
    let replay = move |_| {
        page.update(|state| counterexample::replay_counterexample(state, &found.read_value()))
    };
    Some(view! {
        <div class="counterexample">
            <div class="heading-row">
                <h3 class="kicker" prop:textContent=title />
                <button type="button" hidden=is_remedied on:click=replay>"Play it"</button>
            </div>
            <ol>{(1..).zip(steps).map(step).collect_view()}</ol>
            <div class="breach" hidden=is_remedied>
                <span class="step-number" data-bad="" role="img" aria-label="Result">{CROSS}</span>
                <Paragraph text=breach class="" />
            </div>
            <p class="soft" hidden=is_remedied>{origin}</p>
        </div>
        <RemedyOffer found offer is_remedied />
    })
}

/// One step of the list. A click pauses the counterexample's run at that step.
#[component]
fn StepButton(
    number: usize,
    step: DescribedStep,
    found: StoredValue<Counterexample>,
    is_remedied: Memo<bool>,
) -> impl IntoView {
    let page = use_page();
    let DescribedStep { at, what, sentence } = step;
    let seek = move |state: &mut PageState| {
        if !counterexample::has_steps_of(state, &found.read_value()) {
            counterexample::show_counterexample(state, &found.read_value());
        }
        state.pause_at(at);
    };
    // The full sentence describes the step's consequences, which are different with a remedy.
    let text =
        move || if is_remedied.get() { format!("{}.", what.label) } else { sentence.clone() };
    view! {
        <li>
            <button type="button" on:click=move |_| page.update(seek)>
                <span class="step-number" data-bad=what.is_fault>{number.to_string()}</span>
                " "
                <span prop:textContent=text />
            </button>
        </li>
    }
}

/// The remedy, and a button that switches between the failing run and the remedied one.
#[component]
fn RemedyOffer(
    found: StoredValue<Counterexample>,
    offer: Memo<Option<Offer>>,
    is_remedied: Memo<bool>,
) -> impl IntoView {
    let page = use_page();
    let same = match found.read_value().faults() {
        0 => "Same steps",
        1 => "Same fault",
        _ => "Same faults",
    };
    let label = Memo::new(move |_| match (offer.get(), is_remedied.get()) {
        (_, true) => "Back to the failure".into(),
        (Some(Offer::Remedy(remedy)), false) => format!("{same} with {}", remedy.name),
        (_, false) => String::new(),
    });
    let remark = move || match offer.get() {
        Some(Offer::Remedy(remedy)) if is_remedied.get() => {
            format!(
                "With {}, this guarantee held here and in {RUNS} more runs with the allowed \
                 faults. The list above is still about your own settings.",
                remedy.name
            )
        }
        Some(Offer::NoneFound) => {
            "We found no setting with which this guarantee held in every run.".into()
        }
        _ => String::new(),
    };
    let recipe = Memo::new(move |_| match offer.get() {
        Some(Offer::Remedy(remedy)) => remedy.recipe,
        _ => None,
    });
    // What the remedy gains and costs in this run, compared with the failing one.
    let differences = State::new(Vec::new());
    let shown = Memo::new(move |_| if is_remedied.get() { differences.get() } else { Vec::new() });
    let switch = move |_| match offer.get_untracked() {
        Some(Offer::Remedy(remedy)) if !is_remedied.get_untracked() => {
            let changes = page.try_update(|state| {
                counterexample::show_remedy(state, &found.read_value(), &remedy)
            });
            differences.set(changes.unwrap_or_default());
        }
        _ => page.update(|state| counterexample::show_counterexample(state, &found.read_value())),
    };
    view! {
        <Remount on=recipe let:recipe>
            {recipe.map(|recipe| view! { <RecipeCard recipe /> })}
        </Remount>
        <div class="remedy-remark" role="status">
            <Remount on=shown let:lines>
                {lines.into_iter().map(difference_line).collect_view()}
            </Remount>
            <p prop:textContent=remark />
        </div>
        <button
            type="button"
            class="remedy"
            hidden=move || label.with(String::is_empty)
            prop:textContent=label
            on:click=switch
        />
    }
}

fn difference_line(Difference { text, is_gain }: Difference) -> impl IntoView {
    let (class, name) = if is_gain { ("ok", "Gain here: ") } else { ("no", "Cost here: ") };
    view! { <p><b class=class>{name}</b> {text}</p> }
}
