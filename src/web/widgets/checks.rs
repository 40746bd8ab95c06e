//! The list of checks: the invariants that a model promises, and whether the run has kept each so
//! far. A check has held (✓), is broken (✕), or is pending (?).

use super::words::Paragraph;
use crate::web::dom::remount::Remount;
use crate::web::state::{Side, use_page};
use explainer::{Check, Player, Verdict};
use leptos::prelude::*;
use sim::{Micros, time};
use teaching::prose::with_links_only;

#[derive(Clone, PartialEq)]
struct Line {
    check: Check,
    /// Whether the check holds so far, but waits for its outcome or breaks later.
    is_pending: bool,
}

fn lines_of(run: &dyn Player) -> Vec<Line> {
    let at_end = run.all_checks();
    let line = |check: Check| {
        let breaks =
            at_end.iter().any(|last| last.key == check.key && last.verdict != Verdict::Holds);
        let is_pending =
            check.verdict == Verdict::Holds && (breaks || run.pending_reason(&check).is_some());
        Line { check, is_pending }
    };
    run.checks().into_iter().map(line).collect()
}

#[component]
pub fn Checks() -> impl IntoView {
    let runs = use_page().memo(|state| {
        Side::BOTH
            .into_iter()
            .filter_map(|side| Some((side, lines_of(state.runs.get(side)?.extras()?))))
            .collect::<Vec<_>>()
    });
    let lists = |runs: Vec<(Side, Vec<Line>)>| {
        let is_compared = runs.len() > 1;
        let list = |(side, lines): (Side, Vec<Line>)| {
            view! {
                {is_compared.then(|| view! { <p class="which">{side.name()}</p> })}
                <CheckList side lines />
            }
        };
        runs.into_iter().map(list).collect_view()
    };
    view! {
        <section class="verified" aria-label="Checks">
            <div class="contents">
                <Remount on=runs children=lists />
            </div>
        </section>
    }
}

#[component]
fn CheckList(side: Side, lines: Vec<Line>) -> impl IntoView {
    if lines.is_empty() {
        let text = "With these settings, the model promises nothing that could be checked.";
        return view! { <p class="soft">{text}</p> }.into_any();
    }
    let line = |(index, Line { check, is_pending })| match check.verdict {
        Verdict::Broken(at, why) => {
            view! { <BrokenCheck index breach=check.breach at why /> }.into_any()
        }
        Verdict::Holds if is_pending => view! { <PendingCheck side check /> }.into_any(),
        Verdict::Holds => view! { <HeldCheck claim=check.claim /> }.into_any(),
    };
    view! { <ul class="bare">{lines.into_iter().enumerate().map(line).collect_view()}</ul> }
        .into_any()
}

/// A check that has held. Its text says "in this run", because one run proves nothing about others.
#[component]
fn HeldCheck(claim: &'static str) -> impl IntoView {
    view! {
        <li class="check">
            <Sign holds=true /> <span>{claim} <p class="soft">"It held in this run."</p></span>
        </li>
    }
}

#[component]
fn PendingCheck(side: Side, check: Check) -> impl IntoView {
    let claim = check.claim;
    let reason = use_page().memo(move |state| {
        let reason = state.runs.get(side).and_then(|run| run.extras()?.pending_reason(&check));
        reason.unwrap_or_else(|| "It breaks later in this run.".into())
    });
    view! {
        <li class="check">
            <span class="soft" role="img" aria-label="pending">"?"</span>
            <span>{claim} <p class="soft" prop:textContent=move || reason.get() /></span>
        </li>
    }
}

/// A broken check, with a button that goes to the moment at which it broke.
///
/// Under the pointer, it highlights the subjects in its counterexample, if the topic supports that.
#[component]
fn BrokenCheck(index: usize, breach: &'static str, at: Micros, why: String) -> impl IntoView {
    let page = use_page();
    let subject =
        page.with_untracked(|state| state.run().parse_subject(&format!("check-{}", index + 1)));
    let highlight = move |subject| page.pictures().set_focus(subject);
    let moment = time::label(at, page.pace());
    let label = format!("Go to {moment}, when this check broke");
    // `pointerover` also fires when the pointer comes back from a child that has a highlight of its
    // own.
    view! {
        <li
            class="check"
            on:pointerover=move |_| highlight(subject)
            on:pointerleave=move |_| highlight(None)
        >
            <Sign holds=false />
            <span>{breach} <Paragraph text=with_links_only(&why) class="soft" /></span>
            <button
                type="button"
                class="linkish"
                aria-label=label
                on:click=move |_| page.update(|state| state.pause_at(at))
                on:focus=move |_| highlight(subject)
                on:blur=move |_| highlight(None)
            >
                {moment}
            </button>
        </li>
    }
}

/// One check's sign and finding, under a step's picture.
#[component]
pub fn CheckFact(check: Check) -> impl IntoView {
    view! {
        <Sign holds=check.verdict == Verdict::Holds />
        <div class="l">{check.finding()}</div>
    }
}

#[component]
fn Sign(holds: bool) -> impl IntoView {
    let (class, label, sign) = if holds { ("ok", "holds", "✓") } else { ("no", "broken", "✕") };
    view! { <span class=class role="img" aria-label=label>{sign}</span> }
}
