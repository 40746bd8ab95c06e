//! The one number or check under a step's picture.

use super::checks::CheckFact;
use super::readouts::ReadoutFact;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageContext, PageState, Phase, use_page};
use explainer::Readout;
use explainer::fact::{Evidence, evidence};
use leptos::prelude::*;

/// Shows the metric or check that supports the lesson step's claim, or “?” until the step's
/// question is answered. A number that the text has is shown only when the reader has changed the
/// run.
#[component]
pub fn Fact() -> impl IntoView {
    let page = use_page();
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
fn look_alike(one: &Readout, other: &Readout) -> bool {
    one.text == other.text && one.unit == other.unit && one.label == other.label
}

fn shown_evidence(page: PageContext) -> Option<Evidence> {
    let step = page.place()?.get()?;
    let outcome = page.with_untracked(PageState::outcome);
    let found = page.run().with(|player| evidence(player, step, &outcome))??;
    if page.attempt().is_none() && !page.is_altered() && found.is_told_by(step) {
        return None;
    }
    match step.ask.as_ref().filter(|_| page.phase() != Phase::Explained && !page.is_altered()) {
        Some(ask) => found.hidden(
            step,
            &ask.correct_answer(&outcome).map(|truth| truth.shown).unwrap_or_default(),
        ),
        None if page.time().0 < page.with_untracked(|state| state.lesson.step_end()) => {
            Some(so_far(found.pending()))
        }
        None => Some(found),
    }
}

/// Marks a share that the rest of the step may still change: one read of one is not 100%.
fn so_far(evidence: Evidence) -> Evidence {
    match evidence {
        Evidence::Readout(readout) if readout.unit == "%" => {
            Evidence::Readout(Readout { unit: "% so far", ..readout })
        }
        other => other,
    }
}
