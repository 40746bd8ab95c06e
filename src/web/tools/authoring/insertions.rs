//! Lists that put a readout, a term, or a pointer to a thing in the picture, into a step's words.

use super::fields::{Options, named_readouts, readout_option};
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use explainer::lesson::StepRun;
use explainer::lesson::glossary::{self, Term};
use leptos::prelude::*;
use leptos::{ev, html};
use std::rc::Rc;
use web_sys::HtmlSelectElement;

#[component]
pub fn Insertions(
    run: Rc<StepRun>,
    area: NodeRef<html::Textarea>,
    on_input: Callback<String>,
) -> impl IntoView {
    let on_insert = move |markup: String| {
        let Some(area) = area.try_get_untracked().flatten() else { return };
        let start = area.selection_start().ok().flatten().unwrap_or(0);
        let end = area.selection_end().ok().flatten().unwrap_or(0);
        let _ = area.set_range_text_with_start_and_end_and_mode(&markup, start, end, "end");
        on_input.run(area.value());
        let _ = area.focus();
    };
    let readouts = named_readouts(&run, "")
        .iter()
        .map(readout_option)
        .map(|(key, label)| (format!("{{{key}}}"), label))
        .collect();
    let thing = |subject| {
        let name = run.player.subject_name(subject)?;
        Some((format!("[{name}]({})", subject.word()), name))
    };
    let things: Vec<_> = run.player.followable().into_iter().filter_map(thing).collect();
    let term = |term: &Term| {
        (
            format!("[{}](term:{})", term.title.split(':').next().unwrap_or_default(), term.name),
            term.title.clone(),
        )
    };
    let terms = glossary::terms().map(|all| all.iter().map(term).collect());
    view! {
        <div class="pair even">
            <InsertList label="Insert a readout…" items=readouts on_insert />
            {(!things.is_empty()).then(|| view! { <InsertList label="Point at…" items=things on_insert /> })}
            {terms.map(|items| view! { <InsertList label="Insert a term…" items on_insert /> })}
        </div>
    }
}

/// Each item is `(markup, label)`.
#[component]
fn InsertList(
    label: &'static str,
    items: Vec<(String, String)>,
    on_insert: impl Fn(String) + Copy + 'static,
) -> impl IntoView {
    let options = [(String::new(), label.to_string())].into_iter().chain(items).collect();
    let insert = move |list: HtmlSelectElement| {
        on_insert(list.value());
        list.set_value("");
    };
    // Keys change a closed list at once. Then the author is still choosing, and Enter inserts.
    let is_key_down = State::new(false);
    let release = Timer::new();
    let key_down = move |event: ev::KeyboardEvent| {
        if event.key() == "Enter" && !event_target_value(&event).is_empty() {
            event.prevent_default();
            insert(event_target(&event));
        }
        is_key_down.set(true);
        release.start(0, move || _ = is_key_down.set(false));
    };
    let changed = move |event: ev::Event| {
        if !is_key_down.get_untracked() {
            insert(event_target(&event));
        }
    };
    view! {
        <select aria-label=label on:keydown=key_down on:change=changed>
            <Options options chosen="" />
        </select>
    }
}
