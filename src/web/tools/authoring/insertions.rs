//! Drop-down lists that insert markup at the caret in a lesson step's text: the value of a readout
//! (`{lost}`), a link to an object in the picture, or a link to a term of the glossary.

use super::fields::{Options, named_readouts, readout_option};
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use leptos::{ev, html};
use std::rc::Rc;
use teaching::lesson::StepRun;
use teaching::lesson::glossary::{self, Term};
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
    let readouts = readout_items(&run);
    let subjects = subject_items(&run);
    let terms = glossary::terms().map(|terms| terms.iter().map(term_item).collect());
    view! {
        <div class="pair even">
            <InsertList label="Insert a readout…" items=readouts on_insert />
            {(!subjects.is_empty()).then(|| view! {
                <InsertList label="Point at…" items=subjects on_insert />
            })}
            {terms.map(|items| view! { <InsertList label="Insert a term…" items on_insert /> })}
        </div>
    }
}

/// An entry of a list: the markup that it inserts, and its label.
type Item = (String, String);

fn readout_items(run: &StepRun) -> Vec<Item> {
    let readouts = named_readouts(run, "");
    readouts.iter().map(readout_option).map(|(key, label)| (format!("{{{key}}}"), label)).collect()
}

/// The objects in the picture that a text can point at, such as a server.
fn subject_items(run: &StepRun) -> Vec<Item> {
    let item = |subject| {
        let name = run.player.subject_name(subject)?;
        Some((format!("[{name}]({})", subject.word()), name))
    };
    run.player.followable().into_iter().filter_map(item).collect()
}

fn term_item(term: &Term) -> Item {
    let short_title = term.title.split(':').next().unwrap_or_default();
    (format!("[{short_title}](term:{})", term.name), term.title.clone())
}

/// A list that inserts the chosen item, and then shows its label again.
#[component]
fn InsertList(
    label: &'static str,
    items: Vec<Item>,
    on_insert: impl Fn(String) + Copy + 'static,
) -> impl IntoView {
    let options = [(String::new(), label.to_string())].into_iter().chain(items).collect();
    let insert = move |list: HtmlSelectElement| {
        on_insert(list.value());
        list.set_value("");
    };
    // Arrow keys fire `change` on a closed list while the author is still choosing. So a change
    // that a key has caused inserts nothing, and Enter does.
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
