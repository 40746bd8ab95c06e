//! The branches of a run. An action in the past starts a new branch, and the old one is kept.

use crate::web::dom::remount::Remount;
use crate::web::state::use_page;
use explainer::player::BranchLine;
use leptos::prelude::*;

#[component]
pub fn Branches() -> impl IntoView {
    let run = use_page().extras();
    let branches = Memo::new(move |_| run.with(|run| run.branches()).unwrap_or_default());
    let has_choice = move || branches.with(|lines| lines.len() > 1);
    let lines = |lines: Vec<BranchLine>| {
        lines
            .into_iter()
            .enumerate()
            .map(|(index, line)| view! { <Branch index line /> })
            .collect_view()
    };
    view! {
        <div class="contents">
            <Show when=has_choice>
                <section class="runs">
                    <h2 class="small">"Runs"</h2>
                    <p class="soft">
                        "You changed the past. That started a new run, and the old one is kept \
                         here."
                    </p>
                    <ul class="bare">
                        <Remount on=branches children=lines />
                    </ul>
                </section>
            </Show>
        </div>
    }
}

#[component]
fn Branch(index: usize, line: BranchLine) -> impl IntoView {
    let page = use_page();
    let switch = move |_| page.update(|state| state.switch_branch(index));
    view! {
        <li>
            <button type="button" class="run" aria-pressed=line.current.to_string() on:click=switch>
                {line.label}
            </button>
        </li>
    }
}
