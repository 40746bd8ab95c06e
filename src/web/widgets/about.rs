//! The section “About this model”: a topic's question and claim, what its model agrees with, where
//! it is simpler than real systems, and its sources.

use explainer::{AGREES_WITH, Meta};
use leptos::prelude::*;

#[component]
pub fn AboutModel(meta: &'static Meta) -> impl IntoView {
    let agreements = meta.agreements();
    let simplifications: Vec<_> = meta.simplified.iter().map(|text| text.to_string()).collect();
    let sources = meta.sources.iter().map(|source| {
        view! {
            <li><a href=source.url rel="noreferrer noopener" target="_blank">{source.what}</a></li>
        }
    });
    view! {
        <section class="about-model">
            <p class="ask">{meta.question}</p>
            <p>{meta.claim}</p>
            {(!agreements.is_empty()).then(|| view! {
                <TitledList title=AGREES_WITH items=agreements />
            })}
            <TitledList
                title="Where this model is simpler than real systems"
                items=simplifications
            />
            <h2 class="small">"Sources"</h2>
            <ul>{sources.collect_view()}</ul>
        </section>
    }
}

#[component]
fn TitledList(title: &'static str, items: Vec<String>) -> impl IntoView {
    view! {
        <h2 class="small">{title}</h2>
        <ul>{items.into_iter().map(|item| view! { <li>{item}</li> }).collect_view()}</ul>
    }
}
