//! The kinds of fault that the search may use, and those that it has not tried.

use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use explainer::words::{capitalised, count, listed};
use failure_search::{Kind, Report};
use leptos::ev;
use leptos::prelude::*;

fn sentence(names: &[impl AsRef<str>]) -> String {
    if names.is_empty() { "none.".into() } else { listed(names) + "." }
}

/// An allowed kind counts until the search has ended without it, although a guarantee still stood.
fn is_tried(report: &Report, kind: &Kind) -> bool {
    let is_exhausted = report.is_final()
        && report.findings.iter().any(|it| it.basis.is_judged() && it.counterexample.is_none());
    if is_exhausted { kind.was_tried } else { kind.is_allowed }
}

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
    let kinds = Memo::new(move |_| {
        report.get().kinds.iter().map(|it| (it.name, it.is_possible)).collect::<Vec<_>>()
    });
    let boxes = move |kinds: Vec<(&'static str, bool)>| {
        let chosen = State::new(report.get_untracked().kinds_where(|kind| kind.is_allowed));
        let checkbox = |(name, is_possible): (&'static str, bool)| {
            let toggle = move |event: ev::Event| {
                let mut names = chosen.get_untracked();
                names.retain(|it| *it != name);
                if event_target_checked(&event) {
                    names.push(name);
                }
                chosen.set(names.clone());
                on_choose(names.into_iter().map(String::from).collect());
            };
            view! {
                <label>
                    <input type="checkbox" disabled=!is_possible checked=chosen.get().contains(&name) on:change=toggle />
                    {capitalised(name)}
                    {if is_possible { "" } else { " (not simulated here)" }}
                </label>
            }
        };
        kinds.into_iter().map(checkbox).collect_view()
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
