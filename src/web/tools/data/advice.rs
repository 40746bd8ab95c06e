//! The advice under a finding about the user's pasted data: labelled texts, and a link to the
//! procedure that they recommend.

use explainer::own_data::Advice;
use leptos::prelude::*;

#[component]
pub fn AdviceList(advice: Vec<Advice>) -> impl IntoView {
    let entry =
        |(label, text): (&'static str, &str)| view! { <Entry label text=text.to_string() /> };
    let entries = |advice: &Advice| {
        view! {
            {advice.labelled_texts().into_iter().map(entry).collect_view()}
            {advice.procedure().map(|url| view! { <Procedure url /> })}
        }
    };
    (!advice.is_empty())
        .then(|| view! { <dl class="advice">{advice.iter().map(entries).collect_view()}</dl> })
}

/// A label and its text, in which anything between backticks is shown as code.
#[component]
fn Entry(label: &'static str, text: String) -> impl IntoView {
    let piece = |(index, piece): (usize, &str)| {
        if index.is_multiple_of(2) {
            view! { <span>{piece.to_string()}</span> }.into_any()
        } else {
            view! { <code>{piece.to_string()}</code> }.into_any()
        }
    };
    view! {
        <dt>{label}</dt>
        <dd>{text.split('`').enumerate().map(piece).collect_view()}</dd>
    }
}

#[component]
fn Procedure(url: &'static str) -> impl IntoView {
    let host = url.split('/').nth(2).unwrap_or(url);
    view! {
        <dt>"Procedure"</dt>
        <dd>
            <a href=url target="_blank" rel="noreferrer">
                {format!("Read it at {host}, in a new tab ›")}
            </a>
        </dd>
    }
}
