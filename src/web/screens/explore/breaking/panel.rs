//! The panel of the failure search. It runs the search in short slices of time, lists the result (a
//! *finding*) for each of the topic's guarantees, and shows the selected counterexample.
//!
//! A counterexample replaces the reader's own run in the picture. Closing the panel restores that
//! run.

use super::Breaking;
use super::counterexample::CounterexampleSteps;
use super::faults::Faults;
use crate::state::explore::counterexample;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::use_page;
use explainer::faults::Planner;
use failure_search::{RUNS, Report, Search, Stage};
use leptos::html;
use leptos::prelude::*;

/// How long the search computes before the browser gets a turn.
const SLICE_MS: f64 = 25.0;

/// A search and what the user has picked from it.
#[derive(Clone, Copy)]
pub struct Searching {
    pub report: State<Report>,
    is_cancelled: State<bool>,
    /// The index of the finding whose counterexample is shown.
    selected: State<Option<usize>>,
    search: StoredValue<Option<Search>, LocalStorage>,
    timer: Timer,
}

impl Searching {
    fn start(self, search: Search) {
        self.search.try_set_value(Some(search));
        self.selected.set(None);
        self.resume();
    }

    /// Searches for one slice of time, publishes the results so far, and schedules the next slice.
    fn resume(self) {
        self.is_cancelled.set(false);
        let deadline = browser::now_ms() + SLICE_MS;
        let work = |search: &mut Search| {
            search.work(&|| browser::now_ms() >= deadline);
            search.report()
        };
        let Some(report) =
            self.search.try_update_value(|search| search.as_mut().map(work)).flatten()
        else {
            return;
        };
        if !report.is_final() {
            self.timer.start(0, move || self.resume());
        }
        // A search that is starting has no findings yet, so the previous ones stay on the screen.
        if report.stage != Stage::Starting {
            self.selected.set(self.selected.get_untracked().or(default_selection(&report)));
            self.report.set(report);
        }
    }

    fn cancel(self) {
        self.timer.cancel();
        self.is_cancelled.set(true);
    }
}

/// The index of the finding to show if the reader has chosen none: the first broken guarantee.
/// Unless it is the very first, it waits until the search is over, because a more important one
/// above it may still break.
fn default_selection(report: &Report) -> Option<usize> {
    let index = report.findings.iter().position(|finding| finding.counterexample.is_some())?;
    let is_searching = matches!(report.stage, Stage::Searching { .. });
    (index == 0 || !is_searching).then_some(index)
}

#[component]
pub fn Panel(breaking: Breaking, planner: Planner) -> impl IntoView {
    let page = use_page();
    let own_run = StoredValue::new_local(page.try_update(counterexample::set_aside).flatten());
    // Every search starts from the reader's own run, and not from a counterexample.
    let input = StoredValue::new_local(page.extras().with_untracked(|run| run.version()));
    let searching = Searching {
        report: State::new(Report::default()),
        is_cancelled: State::new(false),
        selected: State::new(None),
        search: StoredValue::new_local(None),
        timer: Timer::new(),
    };
    let bring_back = move || {
        page.update(|state| {
            if let Some(own_run) = own_run.get_value() {
                counterexample::bring_back(state, own_run);
            }
        });
    };
    // `kinds` names the allowed kinds of fault. `None` stands for the topic's defaults.
    let search = move |kinds: Option<Vec<String>>| {
        if let Some(input) = input.get_value() {
            searching.start(Search::new(&input, planner, kinds));
        }
    };
    search(None);
    let on_choose = move |kinds| {
        bring_back();
        search(Some(kinds));
    };

    let heading = NodeRef::<html::H2>::new();
    effect(move || _ = heading.get().map(|heading| heading.focus()));
    let close = move |_| {
        bring_back();
        breaking.is_open.set(false);
        // The button is hidden until the panel is gone.
        browser::after_ms(0, || browser::focus(".to-breaking"));
    };
    let setup = Memo::new(move |_| searching.report.get().setup);
    let count = Memo::new(move |_| searching.report.get().findings.len());
    let shown = Memo::new(move |_| {
        let index = searching.selected.get()?;
        let counterexample = searching.report.get().findings.get(index)?.counterexample.clone()?;
        Some((index, counterexample))
    });
    let row = move |index| view! { <GuaranteeRow searching index /> };
    let steps =
        move |(index, found)| view! { <CounterexampleSteps breaking searching index found /> };
    view! {
        <section class="breaking" aria-label="Try to break it">
            <div class="heading-row">
                <h2 class="kicker" tabindex="-1" node_ref=heading>"Try to break it"</h2>
                <button type="button" title="Back to your run" on:click=close>"Close"</button>
            </div>
            <p class="soft" prop:textContent=setup />
            <div class="guarantees">
                <Remount on=count let:count>
                    {(0..count).map(row).collect_view()}
                </Remount>
            </div>
            <Progress searching />
            <Faults report=searching.report on_choose />
            <Remount on=shown let:shown>
                {shown.map(steps)}
            </Remount>
        </section>
    }
}

/// One guarantee and the search's verdict on it. A click shows its counterexample, if it has one.
#[component]
fn GuaranteeRow(searching: Searching, index: usize) -> impl IntoView {
    let page = use_page();
    let finding = Memo::new(move |_| searching.report.get().findings.get(index).cloned());
    let found = move || finding.get()?.counterexample;
    let select = move |_| {
        let Some(found) = found() else { return };
        // A new selection opens its run by itself. A click on the selected row opens it again.
        let is_new_selection = searching.selected.set(Some(index));
        if !is_new_selection {
            page.update(|state| counterexample::show_counterexample(state, &found));
        }
    };
    let verdict = move || finding.get().map(|finding| finding.verdict()).unwrap_or_default();
    let remark = move || finding.get().map(|finding| finding.remark()).unwrap_or_default();
    view! {
        <button
            type="button"
            aria-disabled=move || found().is_none().to_string()
            aria-pressed=move || (searching.selected.get() == Some(index)).to_string()
            on:click=select
        >
            <span>{finding.get_untracked().map(|finding| finding.title)}</span>
            " "
            <small prop:textContent=verdict />
            " "
            <small class="basis" prop:textContent=remark />
        </button>
    }
}

#[component]
fn Progress(searching: Searching) -> impl IntoView {
    let Searching { report, is_cancelled, .. } = searching;
    let runs = move || match report.get().stage {
        Stage::Searching { runs } | Stage::CheckingRemedy { runs, .. } => runs,
        _ => 0,
    };
    let status = Memo::new(move |_| {
        let Report { stage, findings, .. } = report.get();
        if is_cancelled.get() {
            return "Cancelled".into();
        }
        match stage {
            Stage::Starting | Stage::Searching { .. } => "Searching…".into(),
            Stage::CheckingRemedy { .. } => "Testing a remedy…".into(),
            Stage::Refused(why) => why,
            Stage::Done if findings.iter().all(|finding| finding.counterexample.is_some()) => {
                "Done. Each one broke.".into()
            }
            Stage::Done if findings.iter().all(|finding| !finding.basis.is_judged()) => {
                "Nothing could be judged.".into()
            }
            Stage::Done => "Done. Finding no failure is no proof.".into(),
        }
    });
    let is_over = move || report.get().is_final();
    let cancel_or_resume =
        move |_| if is_cancelled.get_untracked() { searching.resume() } else { searching.cancel() };
    view! {
        <div class="search-progress">
            <span role="status" prop:textContent=status />
            <progress
                aria-label="Runs"
                max=RUNS.to_string()
                value=move || runs().to_string()
                hidden=is_over
            />
            <button
                type="button"
                hidden=is_over
                prop:textContent=move || if is_cancelled.get() { "Resume" } else { "Cancel" }
                on:click=cancel_or_resume
            />
        </div>
    }
}
