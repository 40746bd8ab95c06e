//! Runs the search in slices, and lists what it has found for each guarantee.

use super::Breaking;
use super::faults::Faults;
use super::story::Story;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use explainer::faults::Planner;
use explainer::player::Version;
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
        // A search that starts has no rows yet. Those of the last one keep their places meanwhile.
        if report.stage != Stage::Starting {
            // A lesser guarantee opens by itself only once those above it have had all their runs.
            let is_searching = matches!(report.stage, Stage::Searching { .. });
            let first_broken = report.findings.iter().position(|it| it.counterexample.is_some());
            let first_broken = first_broken.filter(|index| *index == 0 || !is_searching);
            self.selected.set(self.selected.get_untracked().or(first_broken));
            self.report.set(report);
        }
    }

    fn cancel(self) {
        self.timer.cancel();
        self.is_cancelled.set(true);
    }
}

#[component]
pub fn Panel(breaking: Breaking, planner: Planner) -> impl IntoView {
    let page = use_page();
    let own_run = StoredValue::new_local(page.try_update(PageState::set_aside).flatten());
    let input = StoredValue::new_local(page.with_untracked(|state| state.run().version()));
    let searching = Searching {
        report: State::new(Report::default()),
        is_cancelled: State::new(false),
        selected: State::new(None),
        search: StoredValue::new_local(None),
        timer: Timer::new(),
    };
    let bring_back = move || {
        page.update(|state| own_run.get_value().into_iter().for_each(|own| state.bring_back(own)))
    };
    let search = move |kinds: Option<Vec<String>>| {
        if let Some(search) =
            input.get_value().map(|input: Version| Search::new(&input, planner, kinds))
        {
            searching.start(search);
        }
    };
    search(None);
    let on_choose = move |kinds| {
        bring_back();
        search(Some(kinds));
    };

    let heading = NodeRef::<html::H2>::new();
    effect(move || _ = heading.get().map(|it| it.focus()));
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
        Some((index, searching.report.get().findings.get(index)?.counterexample.clone()?))
    });
    view! {
        <section class="breaking" aria-label="Try to break it">
            <div class="heading-row">
                <h2 class="kicker" tabindex="-1" node_ref=heading>"Try to break it"</h2>
                <button type="button" title="Back to your run" on:click=close>"Close"</button>
            </div>
            <p class="soft" prop:textContent=setup />
            <div class="guarantees">
                <Remount on=count let:count>
                    {(0..count).map(|index| view! { <GuaranteeRow searching index /> }).collect_view()}
                </Remount>
            </div>
            <Progress searching />
            <Faults report=searching.report on_choose />
            <Remount on=shown let:shown>
                {shown.map(|(index, found)| view! { <Story breaking searching index found /> })}
            </Remount>
        </section>
    }
}

#[component]
fn GuaranteeRow(searching: Searching, index: usize) -> impl IntoView {
    let page = use_page();
    let finding = Memo::new(move |_| searching.report.get().findings.get(index).cloned());
    let found = move || finding.get()?.counterexample;
    let select = move |_| {
        if let Some(found) = found()
            && !searching.selected.set(Some(index))
        {
            page.update(|state| state.show_counterexample(&found));
        }
    };
    view! {
        <button
            type="button"
            aria-disabled=move || found().is_none().to_string()
            aria-pressed=move || (searching.selected.get() == Some(index)).to_string()
            on:click=select
        >
            <span>{finding.get_untracked().map(|it| it.title)}</span>
            " "
            <small prop:textContent=move || finding.get().map(|it| it.verdict()).unwrap_or_default() />
            " "
            <small class="basis" prop:textContent=move || finding.get().map(|it| it.remark()).unwrap_or_default() />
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
        match stage {
            _ if is_cancelled.get() => "Cancelled".into(),
            Stage::Starting | Stage::Searching { .. } => "Searching…".into(),
            Stage::CheckingRemedy { .. } => "Testing a remedy…".into(),
            Stage::Refused(why) => why,
            Stage::Done if findings.iter().all(|it| it.counterexample.is_some()) => {
                "Done. Each one broke.".into()
            }
            Stage::Done if findings.iter().all(|it| !it.basis.is_judged()) => {
                "Nothing could be judged.".into()
            }
            Stage::Done => "Done. Finding no failure is no proof.".into(),
        }
    });
    let is_over = move || report.get().is_final();
    view! {
        <div class="search-progress">
            <span role="status" prop:textContent=status />
            <progress aria-label="Runs" max=RUNS.to_string() value=move || runs().to_string() hidden=is_over />
            <button
                type="button"
                hidden=is_over
                prop:textContent=move || if is_cancelled.get() { "Resume" } else { "Cancel" }
                on:click=move |_| if is_cancelled.get_untracked() { searching.resume() } else { searching.cancel() }
            />
        </div>
    }
}
