//! The one number or check under a step's picture.

use super::checks::CheckFact;
use super::readouts::ReadoutFact;
use crate::state::steps::playing;
use crate::state::steps::run_on;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageContext, Phase, use_page};
use explainer::Readout;
use leptos::prelude::*;
use teaching::fact::Evidence;

/// Shows the metric or check that supports the lesson step's claim, or “?” until the step's
/// question is answered. A number that the step's text already states is shown only once the reader
/// has changed the run.
#[component]
pub fn Fact() -> impl IntoView {
    let page = use_page();
    // The second closure says whether the evidence has changed.
    let shown = Memo::new_with_compare(
        move |_| shown_evidence(page),
        |old, new| match (old, new) {
            (Some(Some(Evidence::Readout(old))), Some(Some(Evidence::Readout(new)))) => {
                !look_alike(old, new)
            }
            _ => old != new,
        },
    );
    let content = |evidence| match evidence {
        Some(Evidence::Readout(readout)) => view! { <ReadoutFact readout /> }.into_any(),
        Some(Evidence::Check(check)) => view! { <CheckFact check /> }.into_any(),
        None => ().into_any(),
    };
    view! {
        <div class="fact" role="group" aria-label="What this step is about">
            <Remount on=shown children=content />
        </div>
    }
}

/// A readout's exact value changes more often than its rounded text.
fn look_alike(old: &Readout, new: &Readout) -> bool {
    old.text == new.text && old.unit == new.unit && old.label == new.label
}

fn shown_evidence(page: PageContext) -> Option<Evidence> {
    let step = page.place()?.get()?;
    let outcome = page.with_untracked(playing::outcome);
    let found = page.with(|state| run_on::shown_evidence(state, step, &outcome))?;
    let is_original_run = page.attempt().is_none() && !page.is_altered();
    if is_original_run && found.is_quoted_by(step) {
        return None;
    }

    // While the step's question is open, the evidence must not give the answer away.
    if let Some(ask) = &step.ask
        && page.phase() != Phase::Explained
        && !page.is_altered()
    {
        let answer = ask.correct_answer(&outcome).map(|truth| truth.shown).unwrap_or_default();
        return found.hidden(step, &answer);
    }

    let (now, _) = page.time();
    let step_end = page.with_untracked(|state| state.lesson.step_end());
    Some(if now < step_end { so_far(found.pending()) } else { found })
}

/// Marks a percentage as provisional while the step plays, since it may rest on very few events.
fn so_far(evidence: Evidence) -> Evidence {
    match evidence {
        Evidence::Readout(readout) if readout.unit == "%" => {
            Evidence::Readout(Readout { unit: "% so far", ..readout })
        }
        other => other,
    }
}
