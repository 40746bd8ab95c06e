//! The numbers that the reader sees below the picture.

use super::inputs::{Heading, Mistake};
use super::named_run::NamedRun;
use super::state::use_editor;
use crate::web::dom::owned::effect;
use explainer::figure::MOST_READOUTS;
use leptos::prelude::*;

#[component]
pub fn Readouts(run: NamedRun) -> impl IntoView {
    let editor = use_editor();
    let offered = Memo::new(move |_| run.readouts());
    // After a change of the run, the draft may have readouts that the run lacks. They keep a button
    // that removes them. Not a memo: an effect that reads an unchanged memo before that memo's
    // source can miss the source's change.
    let missing = move || {
        let Some(offered) = offered.get() else { return Vec::new() };
        editor
            .draft
            .get()
            .readouts
            .into_iter()
            .filter(|id| offered.iter().all(|it| it.0 != *id))
            .collect::<Vec<_>>()
    };
    let all = move || {
        let missing = missing().into_iter().map(|id| (id.clone(), id));
        offered.get().into_iter().flatten().chain(missing).collect::<Vec<_>>()
    };
    effect(move || {
        let mistake = missing()
            .first()
            .map(|id| format!("this run has no number “{id}”: press it to remove it"));
        editor.readout_mistake.set(mistake);
    });
    view! {
        <section hidden=move || all().is_empty()>
            <Heading title="Numbers to show" remark="up to three" />
            <div class="editor-parts editor-readouts">
                <For each=all key=|it| it.clone() children=|(id, name)| view! { <ReadoutButton id name /> } />
            </div>
            <Mistake text=move || editor.readout_mistake.get() />
        </section>
    }
}

#[component]
fn ReadoutButton(id: String, name: String) -> impl IntoView {
    let editor = use_editor();
    let id = StoredValue::new(id);
    let is_chosen =
        move || id.try_with_value(|id| editor.draft.get().readouts.contains(id)) == Some(true);
    let lacks_room = move || !is_chosen() && editor.draft.get().readouts.len() >= MOST_READOUTS;
    let toggle = move |_| {
        let id = id.get_value();
        editor.edit(&|draft| {
            if draft.readouts.contains(&id) {
                draft.readouts.retain(|known| *known != id);
            } else {
                draft.readouts.push(id.clone());
            }
        });
    };
    view! {
        <button type="button" aria-pressed=move || is_chosen().to_string() disabled=lacks_room on:click=toggle>
            {name}
        </button>
    }
}
