//! The part of the failure search's panel that is about faults. It has a checkbox for each kind of
//! fault that the search may inject, and says which kinds it has not tried and which settings it
//! has overridden.

use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use explainer::words::{capitalised, count, listed};
use failure_search::{Kind, Report};
use leptos::ev;
use leptos::prelude::*;

fn sentence(names: &[impl AsRef<str>]) -> String {
    if names.is_empty() { "none.".into() } else { listed(names) + "." }
}

/// Whether to leave a kind of fault out of the list “Not tried”. Every allowed kind is left out,
/// unless the search has ended with a guarantee unbroken: then it matters what was really tried.
fn is_tried(report: &Report, kind: &Kind) -> bool {
    let has_unbroken_guarantee = report
        .findings
        .iter()
        .any(|finding| finding.basis.is_judged() && finding.counterexample.is_none());
    if report.is_final() && has_unbroken_guarantee { kind.was_tried } else { kind.is_allowed }
}

/// A checkbox for each kind of fault, given as its name and whether this topic can simulate it.
fn checkboxes(
    kinds: Vec<(&'static str, bool)>,
    allowed: State<Vec<&'static str>>,
    on_choose: impl Fn(Vec<String>) + Copy + 'static,
) -> impl IntoView {
    let checkbox = |(name, is_possible): (&'static str, bool)| {
        let toggle = move |event: ev::Event| {
            let mut names = allowed.get_untracked();
            names.retain(|other| *other != name);
            if event_target_checked(&event) {
                names.push(name);
            }
            allowed.set(names.clone());
            on_choose(names.into_iter().map(String::from).collect());
        };
        let is_allowed = allowed.get().contains(&name);
        view! {
            <label>
                <input type="checkbox" disabled=!is_possible checked=is_allowed on:change=toggle />
                {capitalised(name)}
                {if is_possible { "" } else { " (not simulated here)" }}
            </label>
        }
    };
    kinds.into_iter().map(checkbox).collect_view()
}

/// `on_choose` gets the names of all allowed kinds whenever the reader changes a checkbox.
#[component]
pub fn Faults(
    report: State<Report>,
    on_choose: impl Fn(Vec<String>) + Copy + 'static,
) -> impl IntoView {
    let text = |write: fn(&Report) -> String| Memo::new(move |_| write(&report.get()));
    let allowed =
        text(|report| capitalised(&sentence(&report.kinds_where(|kind| kind.is_allowed))));
    let untried = text(|report| sentence(&report.kinds_where(|kind| !is_tried(report, kind))));
    let replaced = text(|report| report.replaced_settings.join("; "));
    let replaced_count = text(|report| {
        format!("The search changes {}", count(report.replaced_settings.len(), "setting"))
    });
    let kinds: Memo<Vec<_>> = Memo::new(move |_| {
        report.get().kinds.iter().map(|kind| (kind.name, kind.is_possible)).collect()
    });
    let boxes = move |kinds| {
        let allowed = report.get_untracked().kinds_where(|kind| kind.is_allowed);
        checkboxes(kinds, State::new(allowed), on_choose)
    };

    view! {
        <div class="fault-kinds" hidden=move || kinds.with(Vec::is_empty)>
            <details class="fold">
                <summary>"Faults allowed"</summary>
                <Remount on=kinds children=boxes />
            </details>
            <p class="soft" prop:textContent=allowed />
            <p class="soft"><b>"Not tried: "</b> <span prop:textContent=untried /></p>
            <details class="soft" hidden=move || replaced.with(String::is_empty)>
                <summary prop:textContent=replaced_count />
                <p prop:textContent=replaced />
            </details>
        </div>
    }
}
