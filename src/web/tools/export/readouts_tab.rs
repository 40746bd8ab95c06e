//! The tab that saves a run's results as tables.

use super::fields::Checkbox;
use super::state::use_export;
use crate::export::tables::{self, Runs};
use crate::web::dom::browser;
use crate::web::dom::owned::Tasks;
use crate::web::state::use_page;
use explainer::Table;
use explainer::csv::Dialect;
use leptos::prelude::*;

/// Calls `read` with the title and the player of each of the page's runs.
fn with_runs<T: Default>(read: fn(&Runs) -> T) -> T {
    use_page().with_untracked(|state| {
        let titles = state.run_titles();
        let runs = state.runs.iter().filter_map(|run| run.extras());
        let runs: Vec<_> = titles.iter().map(String::as_str).zip(runs).collect();
        read(&runs)
    })
}

#[component]
pub fn ReadoutsTab() -> impl IntoView {
    match with_runs(tables::of_topic) {
        Some(table) => view! { <TopicTable table /> }.into_any(),
        None => view! { <RunTables /> }.into_any(),
    }
}

/// The export of a topic that has a table of its own, such as a calculator.
#[component]
fn TopicTable(table: Table) -> impl IntoView {
    let export = use_export();
    let tasks = Tasks::new();
    let markdown = StoredValue::new(table.markdown());
    let save = move |_| export.save_text(".md", "text/markdown", &markdown.get_value());
    let copy = move |_| {
        tasks.spawn(async move {
            if browser::copy(markdown.get_value()).await {
                export.say("The table is copied, as Markdown.");
            } else {
                export.say("The browser did not allow copying. Save the table instead.");
            }
        });
    };
    view! {
        <DialectField />
        <div class="row">
            <CsvButton label="Save CSV" suffix=".csv" table />
            <button type="button" on:click=save>"Save Markdown"</button>
            <button type="button" on:click=copy>"Copy as Markdown"</button>
        </div>
    }
}

#[component]
fn RunTables() -> impl IntoView {
    let button = |label, suffix, tabulate: fn(&Runs) -> Table| {
        let table = with_runs(tabulate);
        (!table.rows.is_empty()).then(|| view! { <CsvButton label suffix table /> })
    };
    view! {
        <p class="soft">
            "CSV files with the values at this moment, for a spreadsheet or a program."
        </p>
        <DialectField />
        <div class="row">
            {button("Readouts and checks", "-figures.csv", tables::readouts)}
            {button("What happened", "-events.csv", tables::events)}
            {button("Charts", "-charts.csv", tables::charts)}
        </div>
    }
}

#[component]
fn DialectField() -> impl IntoView {
    view! {
        <div class="fields">
            <Checkbox
                label="CSV with semicolons and decimal commas"
                field=|choices| &mut choices.has_semicolons
            />
        </div>
    }
}

#[component]
fn CsvButton(label: &'static str, suffix: &'static str, table: Table) -> impl IntoView {
    let export = use_export();
    let save = move |_| {
        let dialect =
            if export.choices.get().has_semicolons { Dialect::Semicolon } else { Dialect::Comma };
        export.save_text(suffix, "text/csv", &table.csv(dialect));
    };
    view! { <button type="button" on:click=save>{label}</button> }
}
