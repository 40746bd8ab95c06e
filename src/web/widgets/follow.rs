//! The list from which the reader picks a subject to follow. A subject is an object in the
//! simulation, such as a server or a key. Following it highlights it in all pictures.

use crate::web::dom::owned::effect;
use crate::web::dom::rows::bind_rows;
use crate::web::state::use_page;
use draw::scene::Subject;
use explainer::Player;
use leptos::prelude::*;
use leptos::{ev, html};

#[component]
pub fn FollowList() -> impl IntoView {
    let page = use_page();
    let list = NodeRef::<html::Select>::new();
    let subjects = page.memo(|state| state.extras().map(named_subjects).unwrap_or_default());
    effect(move || {
        if let Some(list) = list.get() {
            list.set_value(&page.followed().map(Subject::word).unwrap_or_default());
        }
    });
    let follow = move |event: ev::Event| {
        page.update(|state| state.follow(state.run().parse_subject(&event_target_value(&event))));
    };
    let option = move |(subject, name): (Subject, String)| {
        let is_followed = page.followed() == Some(subject);
        view! { <option value=subject.word() prop:selected=is_followed>{name}</option> }
    };
    // Subjects that appear during playback are added one by one, because rebuilding the list would
    // close it.
    bind_rows(list, subjects, option);
    view! {
        <div class="follow">
            <select aria-label="Follow one thing" node_ref=list on:change=follow>
                <option value="">"Follow…"</option>
            </select>
        </div>
    }
}

/// The subjects that the topic offers and the one that is followed, each once.
fn named_subjects(run: &dyn Player) -> Vec<(Subject, String)> {
    let mut seen = std::collections::BTreeSet::new();
    let subjects =
        run.followable().into_iter().chain(run.followed()).filter(|subject| seen.insert(*subject));
    subjects.filter_map(|subject| Some((subject, run.subject_name(subject)?))).collect()
}
