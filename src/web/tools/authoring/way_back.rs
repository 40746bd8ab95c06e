//! Presenting and sharing open the lecture on a topic's page. When either ends, this leads back to
//! where it began.

use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::storage::Store;
use crate::web::dom::visit::use_visit;
use crate::web::state::PageContext;
use leptos::prelude::*;

/// The storage key under which the origin's URL fragment survives a reload.
const KEY: &str = "moving-parts.way-back.1";

/// The fragment to which the page that opens next returns.
#[derive(Default)]
struct Origin(Option<String>);

pub fn set(fragment: String) {
    use_visit::<Origin>().set_value(Origin(Some(fragment)));
}

/// Goes back to the origin once the page neither presents nor shows a dialog. Does nothing if no
/// origin was `set` before the page opened.
pub fn return_when_done(page: PageContext) {
    let before_reload = || if browser::was_reloaded() { Store::Tab.get(KEY) } else { None };
    let origin = use_visit::<Origin>().write_value().0.take().or_else(before_reload);
    Store::Tab.remove(KEY);
    let Some(fragment) = origin else { return };

    Store::Tab.set(KEY, &fragment);
    on_cleanup(|| Store::Tab.remove(KEY));
    effect(move || {
        if !page.is_presented() && page.layout.dialog.get().is_none() {
            let fragment = fragment.clone();
            browser::after_ms(0, move || browser::go_to(&fragment));
        }
    });
}
