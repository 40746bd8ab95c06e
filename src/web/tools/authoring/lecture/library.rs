//! The dialog “My lectures”, which lists every lecture in this browser.

use super::super::commands;
use super::super::desk::{Desk, use_desk};
use super::super::dropping::FileButton;
use super::super::mistakes::{SaveAllButton, StorageWarning};
use crate::learning::writing::library::{Lecture, LectureId};
use crate::learning::writing::{READY_LECTURE, Writing};
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::widgets::modal::{Modal, Sheet};
use explainer::words::count;
use leptos::prelude::*;
use leptos::{ev, html};

const TITLE: &str = "My lectures";
const UNDO_BUTTON: &str = ".library-status button";

/// What the list shows of a lecture.
#[derive(Clone, PartialEq)]
struct Row {
    id: LectureId,
    title: String,
    /// The number of slides, and the date.
    about: String,
    has_mistake: bool,
    is_open: bool,
}

fn rows(desk: Desk) -> Vec<Row> {
    let open = desk.open_id();
    desk.with_library(|library| {
        let row = |(id, Lecture { saved_at, text }): (LectureId, Lecture)| {
            let writing = Writing::new(text);
            let has_mistake = writing.draft().is_err();
            let size_or_mistake = if has_mistake {
                "has a mistake".into()
            } else {
                count(writing.steps().len(), "slide")
            };

            let mut facts = vec![size_or_mistake];
            if saved_at > 0 {
                facts.push(date_of(saved_at));
            }
            if !library.is_lasting(id) {
                facts.push("not saved".into());
            }
            Row {
                id,
                title: writing.title().into(),
                about: facts.join(" · "),
                has_mistake,
                is_open: id == open,
            }
        };
        library.all().into_iter().map(row).collect()
    })
}

/// Such as “4 Jan 2027, 14:05”, in the reader's time zone.
fn date_of(milliseconds: u64) -> String {
    let style = browser::object(&[("dateStyle", "medium".into()), ("timeStyle", "short".into())]);
    js_sys::Date::new(&(milliseconds as f64).into()).to_locale_string("en-GB", &style).into()
}

/// The dialog, which `Desk::set_listing` opens and closes.
#[component]
pub fn LibraryDialog() -> impl IntoView {
    let desk = use_desk();
    let dialog = NodeRef::<html::Dialog>::new();
    let is_listing = Memo::new(move |_| desk.listing_status().is_some());
    let close = move || desk.set_listing(None);
    let content = move |is_listing: bool| {
        // As an effect of the content, this runs when there is something to focus.
        effect(move || {
            let Some(dialog) = dialog.get() else { return };
            if !is_listing {
                dialog.close();
            } else if !dialog.open() {
                let _ = dialog.show_modal();
            }
        });
        is_listing.then(|| view! { <Sheet title=TITLE on_close=close><LectureList /></Sheet> })
    };
    on_cleanup(close);
    view! {
        <Modal node_ref=dialog label=TITLE on_close=close>
            <Remount on=is_listing children=content />
        </Modal>
    }
}

#[component]
fn LectureList() -> impl IntoView {
    let desk = use_desk();
    let rows = Memo::new(move |_| rows(desk));
    let list =
        |rows: Vec<Row>| rows.into_iter().map(|row| view! { <LectureRow row /> }).collect_view();
    let undo = move |_| {
        desk.change_library(|library, _| library.undo());
        desk.set_listing(Some("Undone.".into()));
        browser::after_ms(0, || {
            browser::focus(&format!("{UNDO_BUTTON}:not([hidden]), .library-list button"))
        });
    };
    view! {
        <div class="library">
            <div class="row">
                <button
                    type="button"
                    class="primary"
                    on:click=move |_| commands::edit(desk, String::new(), 0)
                >
                    "New lecture"
                </button>
                <button
                    type="button"
                    on:click=move |_| commands::edit(desk, READY_LECTURE.into(), 0)
                >
                    "Start from the ready lecture"
                </button>
            </div>
            <StorageWarning />
            <ul class="bare library-list" aria-label=TITLE>
                <Remount on=rows children=list />
            </ul>
            <p class="soft" hidden=move || !rows.with(Vec::is_empty)>
                "This browser has no lectures yet."
            </p>
            <div class="library-status">
                <p
                    role="status"
                    prop:textContent=move || desk.listing_status().unwrap_or_default()
                />
                <button
                    type="button"
                    hidden=move || !desk.with_library(|library| library.can_undo())
                    on:click=undo
                >
                    "Undo"
                </button>
            </div>
            <div class="row">
                <SaveAllButton />
                <FileButton label="Open a file" />
            </div>
        </div>
    }
}

/// Says what has happened, and moves the focus to Undo, because the list is built anew.
fn report(desk: Desk, what: String) {
    desk.set_listing(Some(what));
    browser::after_ms(0, || browser::focus(UNDO_BUTTON));
}

#[component]
fn LectureRow(row: Row) -> impl IntoView {
    let desk = use_desk();
    let Row { id, title, about, has_mistake, is_open } = row;
    let is_renaming = State::new(false);
    let short_title = link::shorten(&title);
    let label = |verb: &str| format!("{verb} “{short_title}”");

    // `detail` counts clicks. The second half of a double click is ignored, because it would hit
    // the lecture that has moved into this row.
    let duplicated = label("Duplicated") + ".";
    let duplicate = move |event: ev::MouseEvent| {
        if event.detail() <= 1 {
            desk.change_library(|library, now| library.duplicate(id, now));
            report(desk, duplicated.clone());
        }
    };
    let deleted = label("Deleted") + ".";
    let delete = move |event: ev::MouseEvent| {
        if event.detail() <= 1 {
            desk.change_library(|library, _| library.delete(id));
            report(desk, deleted.clone());
        }
    };
    let old_title = title.clone();
    view! {
        <li>
            <div class="contents">
                <Show when=move || is_renaming.get()>
                    <RenameForm id title=old_title.clone() is_renaming />
                </Show>
            </div>
            <button
                type="button"
                class="open"
                aria-current=is_open.then_some("true")
                on:click=move |_| desk.open(id)
            >
                <b>{title}</b>
                <small>{about}</small>
            </button>
            <button
                type="button"
                aria-label=label("Rename")
                disabled=has_mistake
                on:click=move |_| _ = is_renaming.set(true)
            >
                "Rename"
            </button>
            <button type="button" aria-label=label("Duplicate") on:click=duplicate>
                "Duplicate"
            </button>
            <button type="button" aria-label=label("Delete") on:click=delete>"Delete"</button>
        </li>
    }
}

#[component]
fn RenameForm(id: LectureId, title: String, is_renaming: State<bool>) -> impl IntoView {
    let desk = use_desk();
    let field = NodeRef::<html::Input>::new();
    effect(move || {
        if let Some(field) = field.get() {
            let _ = field.focus();
            field.select();
        }
    });
    let cancel = move || {
        is_renaming.set(false);
        browser::after_ms(0, || browser::focus(".library-list button"));
    };
    let old_title = title.clone();
    let rename = move |event: ev::SubmitEvent| {
        event.prevent_default();
        let typed = field.get_untracked().map(|field| field.value()).unwrap_or_default();
        let new_title = typed.trim();
        if new_title.is_empty() || new_title == old_title {
            return cancel();
        }
        desk.change_library(|library, now| library.rename(id, new_title, now));
        report(desk, format!("Renamed to “{}”.", link::shorten(new_title)));
    };
    // Esc ends the renaming, and leaves the dialog open.
    let cancel_by_key = move |event: ev::KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            cancel();
        }
    };
    view! {
        <form on:submit=rename on:keydown=cancel_by_key>
            <input
                class="text"
                aria-label="The lecture’s new title"
                autocomplete="off"
                prop:value=title
                node_ref=field
            />
            <button type="submit">"Save"</button>
            <button type="button" on:click=move |_| cancel()>"Cancel"</button>
        </form>
    }
}
