//! Calls to the JavaScript that surrounds this program, through the global `movingPartsLoading`.
//!
//! `boot.js` recovers when a new version of the site has replaced the files of the open page.
//! `save-figure.js` saves a figure or a lecture as one HTML file. `poster.js` makes a figure's
//! poster. `.ci/types/window.d.ts` lists the functions.

use super::browser::field;
use super::owned::listen;
use js_sys::{Function, Promise, Reflect};
use leptos::ev;
use leptos::prelude::window;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

fn scripts() -> JsValue {
    field(&js_sys::global(), "movingPartsLoading")
}

fn function(name: &str) -> Option<Function> {
    field(&scripts(), name).dyn_into().ok()
}

/// `None` if the scripts lack the function, or if it throws.
pub fn call(name: &str, argument: &JsValue) -> Option<JsValue> {
    function(name)?.call1(&JsValue::NULL, argument).ok()
}

/// Like `call`, for a function that returns a promise.
pub async fn ask(name: &str, argument: &JsValue) -> Option<JsValue> {
    JsFuture::from(call(name, argument)?.unchecked_into::<Promise>()).await.ok()
}

/// Returns the message to show after a file could not be loaded. If the site has a new version and
/// a reload loses nothing, the page reloads instead, and this future never completes.
pub async fn recover() -> &'static str {
    if ask("recover", &JsValue::NULL).await.is_some_and(|is_outdated| is_outdated.is_truthy()) {
        "The site has been updated, so this part needs a reload. Your data is too large for the \
         address: after the reload, open it again."
    } else if super::site::is_single_file() {
        "This file was saved without this part."
    } else {
        "This part of the page could not be loaded. Check the connection, then try again."
    }
}

/// A screen's answer when the page is about to reload itself.
pub enum Reload {
    /// Cancels the reload.
    WouldLoseData,
    /// Allows the reload. Afterwards, `take_note` returns this number.
    WithNote(Option<u8>),
}

/// The property under which the scripts keep the number during the reload.
const NOTE: &str = "note";

/// Calls `answer` before the page reloads itself to get a new version of the site.
pub fn before_reload(answer: impl Fn() -> Reload + 'static) {
    let reply = move |event: ev::Event| match answer() {
        Reload::WouldLoseData => event.prevent_default(),
        Reload::WithNote(Some(note)) => {
            drop(Reflect::set(&field(&event, "detail"), &NOTE.into(), &note.into()))
        }
        Reload::WithNote(None) => {}
    };
    listen(&window(), ev::Custom::new("movingparts:reload"), reply);
}

/// The number that `Reload::WithNote` left before the reload. Later calls return `None`.
pub fn take_note() -> Option<u8> {
    let notes = field(&scripts(), "beforeReload");
    let note = field(&notes, NOTE).as_f64()?;
    let _ = Reflect::set(&notes, &NOTE.into(), &JsValue::NULL);
    Some(note as u8)
}

/// A saved figure or lecture is assembled from the program's modules, and a development build is
/// not split into modules.
pub fn can_save_files() -> bool {
    function("figureFile").is_some() && !cfg!(feature = "development")
}

/// The HTML of a saved figure. `figure` is a `SavedFigure` of `.ci/types/site.d.ts`.
pub async fn figure_file(figure: &JsValue) -> Option<String> {
    ask("figureFile", figure).await?.as_string()
}

/// The HTML of the file for students. `lecture` is a `SavedLecture` of `.ci/types/site.d.ts`.
pub async fn lecture_file(lecture: &JsValue) -> Option<String> {
    ask("lectureFile", lecture).await?.as_string()
}
