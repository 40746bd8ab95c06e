//! What several screens do with the user's work: open an item, delete it with Undo, and save
//! it as a file.

use crate::exam::hand_in::HandIn;
use crate::learning::{course, writing};
use crate::state::explore::sizing::choice::is_pick;
use crate::web::dom::{browser, notice};
use crate::web::state::arrival::{self, Arrival, open_anew};
use crate::web::state::work::{change_work, save_backup, with_work, with_work_untracked};
use crate::work::{Id, Item, Kind, Store, distinct_title, figure};
use leptos::prelude::*;
use link::Link;
use practice::url::HOMEWORK;

/// Goes to the page on which an item is edited.
pub fn open(id: Id) {
    let Some(item) = with_work_untracked(|store| store.get(id)) else {
        return notice::announce("This has been deleted.");
    };
    notice::dismiss();
    let fragment = item.fragment().unwrap_or_default();
    match id.kind {
        Kind::Lecture => {
            with_work_untracked(|store| store.set_open_lecture(id));
            open_anew(&format!("#/{}", writing::SLUG), None);
        }
        Kind::Sheet | Kind::Design | Kind::Interview | Kind::Plan => {
            // The question from which the user has started would open on its chart, not on their text.
            let (mut link, _) = link::parse(fragment);
            if id.kind != Kind::Plan {
                link.parts.retain(|(key, _)| !link::is_of_explore(key) || is_pick(key));
            }
            with_work_untracked(|store| store.set_open_in(&link.slug, Some(id)));
            arrival::open_long(&link.slug, &link::write(&link));
        }
        Kind::Figure => {
            with_work_untracked(|store| store.set_open_in(figure::REQUESTED, Some(id)));
            open_anew(fragment, Some(Arrival::FigureEditor));
        }
        Kind::Homework => open_homework(&HandIn::read(&item.body).unwrap_or_default()),
        Kind::Progress => open_anew(&format!("#/{}", course::SLUG), None),
    }
}

pub fn open_homework(hand_in: &HandIn) {
    open_anew(&link::write(&Link { slug: HOMEWORK.into(), ..hand_in.homework.clone() }), None);
}

/// When an item was changed, such as “4 Jan 2027, 14:05” in the reader's time zone.
pub fn date_of(item: &Item) -> Option<String> {
    let style = browser::object(&[("dateStyle", "medium".into()), ("timeStyle", "short".into())]);
    let date = js_sys::Date::new(&(item.saved_at as f64).into());
    item.has_date().then(|| date.to_locale_string("en-GB", &style).into())
}

/// Homework asks first, since its removal is final. All else offers Undo.
pub fn delete(id: Id) {
    let Some(item) = with_work_untracked(|store| store.get(id)) else { return };
    if id.kind == Kind::Homework {
        return ask_to_remove_answers(&item);
    }
    let title = with_work_untracked(|store| distinct_title(&item, &store.all_of(id.kind)));
    change_work(|store| store.delete(id));
    offer_undo(format!("Deleted “{title}”."));
}

fn ask_to_remove_answers(homework: &Item) {
    let id = homework.id;
    let name = HandIn::read(&homework.body).unwrap_or_default().name;
    let question = format!(
        "Remove the answers of {} from this computer? This cannot be undone. Only a file saved with \
         “Save the file to hand in” brings them back.",
        name.as_str()
    );
    // Replacing the notice drops its click handlers, so that waits until they have returned.
    let remove = move |_| {
        change_work(|store| store.delete(id));
        browser::after_ms(0, || notice::mention("The answers are removed from this computer."));
    };
    notice::mount(move || {
        view! {
            <div class="announced removal" role="alertdialog" aria-label="Remove the answers?">
                <div class="note">
                    <p id="removal-question">{question}</p>
                    <button
                        type="button"
                        aria-describedby="removal-question"
                        on:click=|_| browser::after_ms(0, notice::dismiss)
                    >
                        "Keep them"
                    </button>
                    <button type="button" on:click=remove>"Remove them"</button>
                </div>
            </div>
        }
    });
    browser::after_ms(0, || browser::focus(".removal button"));
}

/// Says what a command has done. The notice takes the focus, because the pressed button may be
/// gone.
pub fn offer_undo(message: String) {
    let cannot_undo = || !with_work(Store::can_undo);
    // Replacing the notice drops its click handlers, so that waits until they have returned.
    let undo =
        |_| browser::after_ms(0, || offer_undo(change_work(Store::undo).unwrap_or_default()));
    let dismiss = |_| {
        change_work(Store::forget_undo);
        browser::after_ms(0, notice::dismiss);
    };
    notice::mount(move || {
        view! {
            <div class="announced done undoable" role="status">
                <div class="note">
                    <p>{message}</p>
                    <button type="button" hidden=cannot_undo on:click=undo>"Undo"</button>
                    <button type="button" on:click=dismiss>"Dismiss"</button>
                </div>
            </div>
        }
    });
    browser::after_ms(0, || browser::focus(".undoable button:not([hidden])"));
}

#[component]
pub fn BackupButton() -> impl IntoView {
    let save = |_| save_backup();
    view! { <button type="button" on:click=save>"Save my work as a file"</button> }
}

/// The button is shown beside the date of the next review, which may come after the browser has
/// erased its storage.
#[component]
pub fn SaveProgress() -> impl IntoView {
    view! {
        <div class="save-progress">
            <BackupButton />
            "Safari can erase your progress after seven days in which you have not used this site."
        </div>
    }
}
