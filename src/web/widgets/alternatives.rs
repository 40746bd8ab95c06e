//! Makes a step's table of alternatives live. Its rows are computed anew, in slices, whenever the
//! reader changes the step's run.

use super::words::about_run;
use crate::markup::alternatives::{self, Cell};
use crate::markup::{Words, handle};
use crate::state::steps::attempt;
use crate::web::dom::bind::Bound;
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::time_slice::TimeSlice;
use crate::web::state::{PageContext, use_page};
use explainer::Entry;
use leptos::ev;
use leptos::prelude::*;
use link::Link;
use teaching::Step;
use teaching::lesson::Attempt;
use teaching::lesson::alternatives::{Alternatives, Cells, RowRun};

/// The table of a step that is not prerendered. Empty if the step has none.
#[component]
pub fn AlternativesTable(step: &'static Step) -> impl IntoView {
    let page = use_page();
    let table = step.alternatives()?;
    let write = |_: Words| alternatives::table(&table, &step.link(), None);
    Some(about_run(&[], &write, &|root| bind(root, page, step)))
}

/// Binds the element of a step's table.
pub fn bind(root: &Bound, page: PageContext, step: &'static Step) {
    let attempt = move || page.attempt().unwrap_or_else(|| step.attempt());
    for (index, button) in root.find_all(handle::CHOOSE_ROW).iter().enumerate() {
        let is_shown = move || step.alternatives()?.row_of(&attempt().link).map(|row| row == index);
        button
            .attr("aria-pressed", move || Some((is_shown() == Some(true)).to_string()))
            .on(ev::click, move |_| page.update(|state| attempt::show_row(state, index)));
    }
    if let Some(switch) = root.try_find(handle::FAULT_SWITCH) {
        let is_on = move || step.alternatives()?.fault.map(|fault| fault.is_in(&attempt().link));
        switch.prop("checked", move || is_on() == Some(true)).on(ev::change, move |event| {
            page.update(|state| attempt::switch_fault(state, event_target_checked(&event)));
        });
    }
    keep_cells_current(root.clone(), page, step);
}

fn keep_cells_current(root: Bound, page: PageContext, step: &'static Step) {
    let links_of = move |attempt: &Attempt| -> Vec<Link> {
        let Some(table) = step.alternatives() else { return Vec::new() };
        (0..table.rows.len()).map(|index| table.link_of_row(index, attempt)).collect()
    };
    // Choosing another row leaves these links as they are.
    let links = Memo::new(move |_| links_of(&page.attempt().unwrap_or_else(|| step.attempt())));
    // The cells of an article are computed at build time.
    let has_cells = root.get_attr("aria-busy").as_deref() == Some("false");
    let is_up_to_date = std::cell::Cell::new(has_cells && untrack(|| page.attempt()).is_none());
    effect(move || {
        let links = links.get();
        if is_up_to_date.replace(false) {
            return;
        }
        let (Some(entry), Some(table)) = (page.entry(), step.alternatives()) else { return };
        let root = root.clone();
        root.set_attr("aria-busy", Some("true"));
        // The task belongs to this run of the effect, and so ends when the links change again.
        Tasks::new().spawn(async move {
            show_cells(&root, &compute(entry, &table, &links).await);
            root.set_attr("aria-busy", Some("false"));
        });
    });
}

async fn compute(entry: &Entry, table: &Alternatives<'_>, links: &[Link]) -> Vec<Cells> {
    let slice = TimeSlice::new();
    let mut rows = Vec::new();
    for link in links {
        slice.yield_if_over().await;
        let mut opening = (entry.begin)(link);
        while opening.step() {
            slice.yield_if_over().await;
        }
        let mut run = RowRun::new(table, opening.finish());
        while run.refine() {
            slice.yield_if_over().await;
        }
        rows.push(run.cells());
    }
    rows
}

fn show_cells(root: &Bound, rows: &[Cells]) {
    for (row, row_element) in root.find_all(handle::ROW).iter().enumerate() {
        for (column, element) in row_element.find_all(handle::CELL).iter().enumerate() {
            let Cell { text, bar_width } = Cell::at(rows, row, column);
            element.find(handle::CELL_TEXT).set_text(&text);
            element.find(handle::CELL_BAR).set_attr("width", Some(&bar_width));
        }
    }
}
