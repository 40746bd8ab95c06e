//! The warning that the browser has refused to store some work. It is above whatever screen is
//! open, until the work is stored.

use super::{save_backup, with_work};
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser};
use crate::work::{Kind, Store};
use leptos::prelude::*;

/// Waits until the store is open, which the warning reads.
pub fn mount_soon() {
    let Some(owner) = Owner::current() else { return };
    browser::after_ms(0, move || owner.with(|| bind::body().mount(Warning)));
}

#[component]
fn Warning() -> impl IntoView {
    let is_dismissed = State::new(false);
    let is_shown = move || with_work(Store::has_unstored_work) && !is_dismissed.get();
    let has_no_homework = || !with_work(Store::unstored_kinds).contains(&Kind::Homework);
    view! {
        <div class="contents">
            <Show when=is_shown>
                <div class="announced storage-warning" role="alert">
                    <div class="note">
                        <p>
                            "The browser’s storage is full or blocked, so your latest changes end \
                             with this tab. Save them as a file, or delete something under My work."
                            <span hidden=has_no_homework>
                                " For homework, press “Save the file to hand in”."
                            </span>
                        </p>
                        <button type="button" on:click=|_| save_backup()>
                            "Save as a file"
                        </button>
                        <button type="button" on:click=move |_| _ = is_dismissed.set(true)>
                            "Dismiss"
                        </button>
                    </div>
                </div>
            </Show>
        </div>
    }
}
