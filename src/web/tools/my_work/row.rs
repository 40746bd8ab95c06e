//! One item in the list of the user's work, with the buttons that open, rename, copy and delete it.

use super::versions::Versions;
use crate::learning::writing::Writing;
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::loading::topics;
use crate::web::state::work::change_work;
use crate::web::widgets::work::{date_of, delete, offer_undo, open};
use crate::work::{Id, Item, Kind, Store, distinct_title};
use explainer::words::{capitalised, count};
use leptos::prelude::*;
use leptos::{ev, html};

/// What the list shows of an item.
#[derive(Clone, PartialEq)]
pub struct Row {
    id: Id,
    title: String,
    /// Such as “Lecture · 8 slides · 4 Jan 2027, 14:05”.
    about: String,
    is_stored: bool,
    /// The latest is first.
    versions: Vec<Item>,
    can_be_renamed: bool,
}

impl Row {
    pub fn all(store: &Store) -> Vec<Row> {
        let versions = store.versions();
        let items = store.all();
        let row = |item| Row::of(item, distinct_title(item, &items), &versions, store);
        items.iter().map(row).collect()
    }

    fn of(item: &Item, title: String, versions: &[Item], store: &Store) -> Row {
        let kind = item.id.kind;
        let mut facts = vec![capitalised(kind.noun())];
        let mut can_be_renamed = true;
        match kind {
            Kind::Lecture => {
                let writing = Writing::new(item.body.clone());
                can_be_renamed = writing.draft().is_ok();
                let slides = count(writing.steps().len(), "slide");
                facts.push(if can_be_renamed { slides } else { "has a mistake".into() });
            }
            Kind::Sheet | Kind::Plan | Kind::Figure => {
                facts.extend(topic_of(item).map(String::from))
            }
            Kind::Design | Kind::Interview | Kind::Homework | Kind::Progress => {}
        }
        if item.is_other_version {
            facts.push("other version".into());
        }
        facts.extend(date_of(item));

        Row {
            id: item.id,
            title,
            about: facts.join(" · "),
            is_stored: store.is_stored(item.id),
            versions: versions.iter().filter(|version| version.id == item.id).cloned().collect(),
            can_be_renamed,
        }
    }
}

fn topic_of(item: &Item) -> Option<&'static str> {
    let (link, _) = link::parse(item.fragment()?);
    Some(topics::find(&link.slug)?.label().title)
}

#[component]
pub fn ItemRow(row: Row) -> impl IntoView {
    let Row { id, title, about, is_stored, versions, can_be_renamed } = row;
    let is_renaming = State::new(false);
    let short_title = link::shorten(&title);
    let label = |verb: &str| format!("{verb} “{short_title}”");
    let copied = label("Copied") + ".";
    let copy = move |_| {
        change_work(|store| store.copy(id));
        offer_undo(copied.clone());
    };
    // A reader has only one progress.
    let is_progress = id == Id::PROGRESS;
    let old_title = title.clone();
    view! {
        <li>
            <div class="contents">
                <Show when=move || is_renaming.get()>
                    <RenameForm id title=old_title.clone() is_renaming />
                </Show>
            </div>
            <button type="button" class="open" on:click=move |_| open(id)>
                <b>{title}</b>
                <small>{about} {(!is_stored).then(|| view! { " · " <em>"only in this tab"</em> })}</small>
            </button>
            <button
                type="button"
                aria-label=label("Rename")
                hidden=is_progress
                disabled=!can_be_renamed
                on:click=move |_| _ = is_renaming.set(true)
            >
                "Rename"
            </button>
            <button
                type="button"
                aria-label=label("Copy")
                hidden=is_progress
                on:click=copy
            >
                "Copy"
            </button>
            <button
                type="button"
                aria-label=label("Delete")
                on:click=move |_| delete(id)
            >
                "Delete"
            </button>
            {(!versions.is_empty()).then(|| view! { <Versions versions /> })}
        </li>
    }
}

#[component]
fn RenameForm(id: Id, title: String, is_renaming: State<bool>) -> impl IntoView {
    let field = NodeRef::<html::Input>::new();
    effect(move || {
        if let Some(field) = field.get() {
            let _ = field.focus();
            field.select();
        }
    });
    let cancel = move || {
        is_renaming.set(false);
        browser::after_ms(0, || browser::focus(".work-list button"));
    };
    let old_title = title.clone();
    let rename = move |event: ev::SubmitEvent| {
        event.prevent_default();
        let typed = field.get_untracked().map(|field| field.value()).unwrap_or_default();
        let new_title = typed.trim();
        if new_title.is_empty() || new_title == old_title {
            return cancel();
        }
        change_work(|store| store.rename(id, new_title));
        offer_undo(format!("Renamed to “{}”.", link::shorten(new_title)));
    };
    let cancel_by_key = move |event: ev::KeyboardEvent| {
        if event.key() == "Escape" {
            cancel();
        }
    };
    let label = format!("New name for “{}”", link::shorten(&title));
    view! {
        <form on:submit=rename on:keydown=cancel_by_key>
            <input
                class="text"
                aria-label=label
                autocomplete="off"
                value=title
                node_ref=field
            />
            <button type="submit">"Save"</button>
            <button type="button" on:click=move |_| cancel()>"Cancel"</button>
        </form>
    }
}
