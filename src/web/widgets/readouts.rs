//! The numbers that a run reports.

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

fn rows(state: &PageState, shorten: fn(Readout) -> Readout) -> Vec<Row> {
    let read = |side| {
        state
            .runs
            .get(side)
            .into_iter()
            .flat_map(|run| run.readouts())
            .map(shorten)
            .collect::<Vec<_>>()
    };
    let [first, second] = Side::BOTH.map(read);
    let is_labelled = |readout: &&Readout| !readout.label.is_empty();
    let shown = first.iter().filter(is_labelled);
    let of_first =
        shown.clone().map(|one| [Some(one), second.iter().find(|other| other.pairs(one))]);
    // The second run may have readouts that the first lacks.
    let further = second
        .iter()
        .filter(is_labelled)
        .filter(|one| shown.clone().all(|known| !known.pairs(one)));
    let of_second = further.map(|one| [first.iter().find(|other| other.pairs(one)), Some(one)]);
    let row = |pair| Row::new(pair, state.runs.are_compared());
    of_first.chain(of_second).map(row).collect()
}

impl Row {
    fn new(pair: [Option<&Readout>; 2], is_compared: bool) -> Row {
        let value = |(readout, side): (Option<&Readout>, Side)| {
            readout.map(|it| Value {
                side: is_compared.then_some(side),
                text: it.text.clone(),
                unit: unit_suffix(it),
            })
        };
        let values = pair.into_iter().zip(Side::BOTH).filter_map(value).collect();
        let [first, second] = pair
            .map(|readout| readout.map(|it| it.label.clone()).filter(|label| !label.is_empty()));
        // “1 request” and “6 requests” share the plural.
        let singular =
            |label: &Option<String>| label.as_ref().map(|label| Readout::count("", 1, label).label);
        let first = first.filter(|label| singular(&second).as_ref() != Some(label));
        let second = second.filter(|label| singular(&first).as_ref() != Some(label));
        let second_label =
            second.clone().filter(|second| first.as_ref().is_some_and(|first| first != second));
        Row { values, label: first.or(second), second_label }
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
