//! The browser's storage. It may be forbidden or full, and an embedded figure never uses it.

use super::frame;
use js_sys::Reflect;
use leptos::task::spawn_local;
use std::cell::Cell;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Storage, StorageManager, Window};

#[derive(Clone, Copy)]
pub enum Store {
    /// Shared by all tabs, and kept until the reader or the browser erases it: see
    /// `ask_to_persist`.
    Lasting,
    /// Kept while this tab is open. It has room of its own when the other is full.
    Tab,
}

/// The window, unless this is an embedded figure, which must not use storage.
fn storage_window() -> Option<Window> {
    if frame::embedded() { None } else { web_sys::window() }
}

impl Store {
    fn open(self) -> Option<Storage> {
        let window = storage_window()?;
        match self {
            Store::Lasting => window.local_storage().ok()?,
            Store::Tab => window.session_storage().ok()?,
        }
    }

    pub fn get(self, key: &str) -> Option<String> {
        self.open()?.get_item(key).ok()?
    }

    pub fn keys(self) -> Vec<String> {
        let Some(storage) = self.open() else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
    }

    /// Returns whether the value was stored.
    pub fn set(self, key: &str, value: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    pub fn remove(self, key: &str) {
        if let Some(storage) = self.open() {
            let _ = storage.remove_item(key);
        }
    }
}

/// `None` without a secure context.
fn manager() -> Option<StorageManager> {
    let navigator = storage_window()?.navigator();
    let is_available = Reflect::has(&navigator, &"storage".into()).ok()?;
    is_available.then(|| navigator.storage())
}

/// Asks the browser not to erase the lasting store on its own, and calls `agreed` if it says yes.
/// Firefox shows the reader a prompt, so call this only after they have created something worth
/// keeping. Only the first call of a visit asks.
pub fn ask_to_persist(agreed: fn()) {
    thread_local!(static WAS_ASKED: Cell<bool> = const { Cell::new(false) });
    if !WAS_ASKED.replace(true) {
        if_true(manager().and_then(|manager| manager.persist().ok()), agreed);
    }
}

/// Calls `agreed` if the browser has agreed earlier to keep the lasting store.
pub fn if_persistent(agreed: fn()) {
    if_true(manager().and_then(|manager| manager.persisted().ok()), agreed);
}

/// Calls `then` if the promise resolves to `true`.
fn if_true(answer: Option<js_sys::Promise>, then: fn()) {
    let Some(answer) = answer else { return };
    spawn_local(async move {
        if JsFuture::from(answer).await.is_ok_and(|answer| answer.is_truthy()) {
            then();
        }
    });
}
