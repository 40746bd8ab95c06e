//! Shows readouts: the numbers that a run reports, each with a unit and a label. When two runs are
//! compared, their corresponding readouts share a row.

use crate::markup::{Html, div, tag};
use crate::web::dom::markup::markup;
use crate::web::dom::rows::bind_rows;
use crate::web::state::{PageState, Side, use_page};
use explainer::Readout;
use leptos::html;
use leptos::prelude::*;

/// A value with more characters gets a smaller font.
const LONG_VALUE: usize = 10;

/// In a comparison, each readout has the values of both runs.
#[component]
pub fn Readouts() -> impl IntoView {
    view! { <ReadoutList class="figures" shorten=|readout| readout /> }
}

/// The readouts in one row, under two compared runs. The row has one label for both, so it leaves
/// out what follows a semicolon: further numbers of one run.
#[component]
pub fn ReadoutStrip() -> impl IntoView {
    let without_aside = |mut readout: Readout| {
        readout.label.truncate(readout.label.find(';').unwrap_or(readout.label.len()));
        readout
    };
    view! { <ReadoutList class="figures strip" shorten=without_aside /> }
}

#[component]
fn ReadoutList(class: &'static str, shorten: fn(Readout) -> Readout) -> impl IntoView {
    let rows = use_page().memo(move |state| rows(state, shorten));
    let list = NodeRef::<html::Section>::new();
    bind_rows(list, rows, |row| view! { <ReadoutRow row /> });
    view! { <section class=class aria-label="Readouts" node_ref=list /> }
}

#[component]
fn ReadoutRow(row: Row) -> impl IntoView {
    let second_label = |label| {
        view! { <div class="l"><span class="which">{Side::Second.name()}</span> {label}</div> }
    };
    view! {
        <div class="fig">
            {row.values.into_iter().map(|value| markup(value.html(), |_| ())).collect_view()}
            {row.label.map(|label| view! { <div class="l">{label}</div> })}
            {row.second_label.map(second_label)}
        </div>
    }
}

#[derive(Clone, PartialEq)]
struct Row {
    values: Vec<Value>,
    label: Option<String>,
    /// Only if the second run's label differs.
    second_label: Option<String>,
}

#[derive(Clone, PartialEq)]
struct Value {
    /// Only in a comparison.
    side: Option<Side>,
    text: String,
    unit: String,
}

impl Value {
    /// Unlike `view!`, markup puts no comment nodes around the number, which the browser tests find
    /// by its position.
    fn html(&self) -> Html {
        let name = self.side.map(|side| tag("span").class("which").text(side.name()));
        div("n").children(name).text(&self.text).child(tag("small").text(&self.unit))
    }
}

/// A row for each labelled readout of either run.
fn rows(state: &PageState, shorten: fn(Readout) -> Readout) -> Vec<Row> {
    let readouts_of = |side| -> Vec<Readout> {
        let run = state.runs.get(side).and_then(|run| run.extras());
        run.into_iter().flat_map(|run| run.readouts()).map(shorten).collect()
    };
    let first_run = readouts_of(Side::First);
    let second_run = readouts_of(Side::Second);
    let is_labelled = |readout: &&Readout| !readout.label.is_empty();
    let is_compared = state.runs.are_compared();

    let mut rows = Vec::new();
    for first in first_run.iter().filter(is_labelled) {
        let second = second_run.iter().find(|second| second.pairs(first));
        rows.push(Row::new(Some(first), second, is_compared));
    }
    // The second run may have readouts that the first lacks, or has without a label.
    for second in second_run.iter().filter(is_labelled) {
        let has_row = first_run.iter().filter(is_labelled).any(|first| first.pairs(second));
        if !has_row {
            let first = first_run.iter().find(|first| first.pairs(second));
            rows.push(Row::new(first, Some(second), is_compared));
        }
    }
    rows
}

impl Row {
    fn new(first: Option<&Readout>, second: Option<&Readout>, is_compared: bool) -> Row {
        let mut values = Vec::new();
        for (side, readout) in [(Side::First, first), (Side::Second, second)] {
            if let Some(readout) = readout {
                values.push(Value {
                    side: is_compared.then_some(side),
                    text: readout.text.clone(),
                    unit: unit_suffix(readout),
                });
            }
        }

        let label_of = |readout: Option<&Readout>| {
            readout.map(|readout| readout.label.clone()).filter(|label| !label.is_empty())
        };
        let (label, second_label) = match (label_of(first), label_of(second)) {
            (Some(first), Some(second)) => merged_labels(first, second),
            (first, second) => (first.or(second), None),
        };
        Row { values, label, second_label }
    }
}

/// The labels of two runs, of which the second is `None` if one label serves both. “1 request” and
/// “6 requests” share the plural.
fn merged_labels(first: String, second: String) -> (Option<String>, Option<String>) {
    let singular = |label: &str| Readout::count("", 1, label).label;
    if first == singular(&second) {
        (Some(second), None)
    } else if second == first || second == singular(&first) {
        (Some(first), None)
    } else {
        (Some(first), Some(second))
    }
}

/// One readout's value and label, under a step's picture.
#[component]
pub fn ReadoutFact(readout: Readout) -> impl IntoView {
    let unit = unit_suffix(&readout);
    let class = if readout.text.chars().count() > LONG_VALUE { "n long" } else { "n" };
    view! {
        <div class=class>{readout.text} <small>{unit}</small></div>
        <div class="l">{readout.label}</div>
    }
}

fn unit_suffix(readout: &Readout) -> String {
    format!(" {}", if readout.value.is_some() { readout.unit } else { "" })
}
