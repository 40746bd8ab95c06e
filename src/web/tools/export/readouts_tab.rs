//! The tab that saves a run's results as tables.

use super::fields::Checkbox;
use super::state::use_export;
use super::subject;
use crate::export::Subject;
use crate::export::tables::Tables;
use crate::web::dom::browser;
use crate::web::dom::owned::Tasks;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::PageContext;
use explainer::Table;
use explainer::csv::Dialect;
use leptos::prelude::*;

/// The error is a message for the user.
async fn tables_of(page: PageContext) -> Result<Tables, String> {
    let subject = subject::of(page, 0.0).await?;
    Ok(page.with_untracked(|state| {
        let titles = state.run_titles();
        if let Subject::Figure(figure) = &subject {
            return Tables::of_figure(figure, &titles, &mut state.runs.copies());
        }
        let runs = state.runs.iter().filter_map(|run| run.extras());
        Tables::of_runs(&titles.iter().map(String::as_str).zip(runs).collect::<Vec<_>>())
    }))
}

#[component]
pub fn ReadoutsTab() -> impl IntoView {
    let export = use_export();
    let computed = State::new(None);
    Tasks::new().spawn(async move {
        match tables_of(export.page).await {
            Ok(tables) => _ = computed.set(Some(tables)),
            Err(why) => export.say(&why),
        }
    });
    let content = |tables| match tables {
        None => view! { <p class="soft">"Computing…"</p> }.into_any(),
        Some(Tables { of_topic: Some(table), .. }) => view! { <TopicTable table /> }.into_any(),
        Some(tables) => view! { <RunTables tables /> }.into_any(),
    };
    view! {
        <div class="contents">
            <Remount on=Memo::new(move |_| computed.get()) children=content />
        </div>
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
fn RunTables(tables: Tables) -> impl IntoView {
    let button = |label, suffix, table: Table| {
        (!table.rows.is_empty()).then(|| view! { <CsvButton label suffix table /> })
    };
    view! {
        <p class="soft">
            "CSV files with the values at the picture’s moment, for a spreadsheet or a program."
        </p>
        <DialectField />
        <div class="row">
            {button("Readouts and checks", "-figures.csv", tables.readouts)}
            {button("What happened", "-events.csv", tables.events)}
            {button("Charts", "-charts.csv", tables.charts)}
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
