//! Saves the sheet, design, interview or plan on a topic's page as the user changes it, and offers their
//! latest one.

use super::work::{date_of, open};
use crate::state::OpenWork;
use crate::state::explore::open_work::{blank_beside, kind_of_work, passes_challenge};
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::remount::Remount;
use crate::web::loading::topics::current_fragment;
use crate::web::state::arrival::open_anew;
use crate::web::state::work::{change_work, flush_now, with_work, with_work_untracked};
use crate::web::state::{PageContext, use_page};
use crate::work::{Item, Kind};
use leptos::ev;
use leptos::prelude::*;

type Handle = StoredValue<OpenWork, LocalStorage>;

/// Does nothing in a topic without a text or a plan to edit.
#[component]
pub fn SavedWork() -> impl IntoView {
    let page = use_page();
    page.with_untracked(kind_of_work)?;
    let work =
        page.with_untracked(|state| with_work_untracked(|store| OpenWork::new(state, store)))?;
    let work = StoredValue::new_local(work);

    effect(move || {
        page.with_input(|_| ());
        save(page, work);
    });
    // The page's input follows a keystroke only after a moment.
    listen(&window(), ev::pagehide, move |_| {
        save(page, work);
        flush_now();
    });
    let passes = page.memo(passes_challenge);
    effect(move || {
        if passes.get() {
            page.with_input(|state| {
                change_work(|store| {
                    work.write_value().save(state, store);
                    work.write_value().note_passed(state, store);
                })
            });
        }
    });
    effect(move || {
        if with_work(|store| work.read_value().is_outdated(store)) {
            untrack(|| catch_up(page, work));
        }
    });
    if page.with_untracked(|state| state.has_text()) {
        warn_of_long_text(page, work);
    }
    Some(view! { <Offer work /> })
}

fn save(page: PageContext, work: Handle) {
    page.with_untracked(|state| change_work(|store| work.write_value().save(state, store)));
}

fn catch_up(page: PageContext, work: Handle) {
    // A keystroke may not have been saved yet.
    save(page, work);
    page.update(|state| with_work_untracked(|store| work.write_value().catch_up(state, store)));
}

/// Opens an empty sheet or design. The one on the page stays in the store.
#[component]
pub fn NewWorkButton(#[prop(optional)] class: Option<&'static str>) -> impl IntoView {
    let page = use_page();
    let kind = page
        .with_untracked(kind_of_work)
        .filter(|kind| matches!(kind, Kind::Sheet | Kind::Design))?;
    let begin = move |_| open_anew(&current_fragment(page.with_untracked(blank_beside)), None);
    Some(view! {
        <button
            type="button"
            class=class
            hidden=move || page.is_comparing()
            on:click=begin
        >
            {format!("New {}", kind.noun())}
        </button>
    })
}

/// It stays when the user begins another item, so that nothing moves under their pointer.
#[component]
fn Offer(work: Handle) -> impl IntoView {
    let page = use_page();
    let offered = Memo::new(move |_| {
        let item = with_work(|store| work.try_with_value(|work| work.latest(store)))??;
        Some((item, if work.read_value().id().is_some() { "other" } else { "latest" }))
    });
    let line = move |(item, which): (Item, &str)| {
        let id = item.id;
        view! {
            <p class="latest-work" hidden=move || page.place().is_some()>
                {format!("Your {which} {}:", id.kind.noun())}
                <button type="button" class="linkish" on:click=move |_| open(id)>{item.title()}</button>
                <span class="hide">{date_of(&item)}</span>
            </p>
        }
    };
    view! {
        <div class="contents">
            <Remount on=offered let:offered>{offered.map(line)}</Remount>
        </div>
    }
}

/// Shows a message while the text is too long for a link, which says where it is kept.
fn warn_of_long_text(page: PageContext, work: Handle) {
    const TOO_LONG: &str = "Your text is too long for a link";
    const STORED: &str = "this browser keeps it. To share it, copy the text itself";
    const NOT_STORED: &str = "only this tab keeps it. Copy the text before you close the tab";

    let warning = Memo::new(move |_| {
        page.with_input(|state| state.run().data_missing_from_link())?;
        let id = work.try_with_value(OpenWork::id)?;
        let is_stored = with_work(|store| id.is_some_and(|id| store.is_stored(id)));
        Some(if is_stored { STORED } else { NOT_STORED })
    });
    effect(move || {
        let warning = warning.get();
        untrack(|| match warning {
            Some(why) => page.update(|state| state.messages.say(TOO_LONG, why)),
            None => page.update(|state| state.messages.forget(TOO_LONG)),
        });
    });
}
