//! The page's access to the store of the user's work (`crate::work`). It connects the store to the
//! browser's storage, tells components of changes by any tab, and guards work that could be lost.

mod warning;

use crate::web::dom::owned::listen;
use crate::web::dom::signal::{State, Trigger};
use crate::web::dom::storage::{self, Store as BrowserStore};
use crate::web::dom::visit::use_visit;
use crate::web::dom::{browser, download, frame, lock, notice};
use crate::work::{Item, Kind, Storage, Store, backup};
use leptos::ev;
use leptos::prelude::*;
use leptos::task::spawn_local;

impl Storage for BrowserStore {
    fn keys(&self) -> Vec<String> {
        BrowserStore::keys(*self)
    }

    fn get(&self, key: &str) -> Option<String> {
        BrowserStore::get(*self, key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        BrowserStore::set(*self, key, value)
    }

    fn remove(&self, key: &str) {
        BrowserStore::remove(*self, key);
    }
}

/// Milliseconds since 1970.
pub fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// Created on first use, and kept until the page closes.
struct Connection {
    store: Store,
    changed: Trigger,
    is_persistent: State<bool>,
    /// Whether a flush is waiting for the lock.
    is_flush_due: bool,
}

impl Default for Connection {
    fn default() -> Connection {
        if !frame::embedded() {
            // Another tab's change may also have made room for what this one could not store.
            listen(&window(), ev::storage, |_| change_work(|_| ()));
            listen(&window(), ev::pagehide, |_| _ = flush_now());
            listen(&window(), ev::Custom::new("beforeunload"), ask_before_leaving);
            storage::if_persistent(note_persistence);
            warning::mount_soon();
            // Opening the store may change items.
            browser::after_ms(0, flush_soon);
        }
        Connection {
            store: Store::open(
                Box::new(BrowserStore::Lasting),
                Box::new(BrowserStore::Tab),
                now_ms,
            ),
            changed: Trigger::new(),
            is_persistent: State::new(false),
            is_flush_due: false,
        }
    }
}

/// Reads the store, and subscribes to its changes.
pub fn with_work<T>(read: impl FnOnce(&Store) -> T) -> T {
    let connection = use_visit::<Connection>().read_value();
    connection.changed.track();
    read(&connection.store)
}

pub fn with_work_untracked<T>(read: impl FnOnce(&Store) -> T) -> T {
    read(&use_visit::<Connection>().read_value().store)
}

/// `change` must use its argument, and not these functions.
pub fn change_work<T>(change: impl FnOnce(&mut Store) -> T) -> T {
    let connection = use_visit::<Connection>();
    let result = change(&mut connection.write_value().store);
    if with_work_untracked(Store::has_edits) {
        ask_to_persist();
    }
    connection.read_value().changed.notify();
    flush_soon();
    result
}

fn flush_soon() {
    let connection = use_visit::<Connection>();
    if with_work_untracked(Store::needs_flush) && !connection.read_value().is_flush_due {
        connection.write_value().is_flush_due = true;
        spawn_local(flush());
    }
}

async fn flush() {
    if frame::embedded() {
        flush_now();
    } else {
        lock::exclusively(flush_now).await;
    }
}

/// Stores this tab's changes without the lock, for which a page that is closing cannot wait. Returns
/// whether it has written anything.
pub fn flush_now() -> bool {
    let connection = use_visit::<Connection>();
    connection.write_value().is_flush_due = false;
    let has_written = connection.write_value().store.flush();
    connection.read_value().changed.notify();
    has_written
}

/// Merges the items of a file into the store, and says what they have added.
pub async fn add_file(items: Vec<Item>) -> String {
    let additions = change_work(|store| store.add_file(items));
    flush().await;
    with_work_untracked(|store| additions.message(store))
}

pub fn ask_to_persist() {
    storage::ask_to_persist(note_persistence);
}

fn note_persistence() {
    use_visit::<Connection>().read_value().is_persistent.set(true);
}

/// How far the browser's storage can be relied on.
#[derive(Clone, Copy, PartialEq)]
pub enum Durability {
    /// The page is a `file://` URL, to which a browser may tie the storage.
    LocalFile,
    Erasable,
    /// The browser has agreed not to erase it on its own.
    Persistent,
}

impl Durability {
    pub fn current() -> Durability {
        if is_local_file() {
            Durability::LocalFile
        } else if use_visit::<Connection>().read_value().is_persistent.get() {
            Durability::Persistent
        } else {
            Durability::Erasable
        }
    }

    pub fn explanation(self) -> &'static str {
        match self {
            Durability::LocalFile => {
                "This page is a local file. Firefox shows your work only while that file keeps its \
                 name and folder. In Chrome and Edge, other local pages can read your work, \
                 except homework."
            }
            Durability::Erasable => {
                "Your work is only in this browser, which may erase it: Safari after seven days \
                 in which you have not used this site, a private window when it closes."
            }
            Durability::Persistent => {
                "Your work is only in this browser, which has agreed to keep it, unless this is a \
                 private window."
            }
        }
    }
}

fn is_local_file() -> bool {
    browser::page_address().starts_with("file:")
}

/// Makes the browser ask, if work could be lost with the tab.
fn ask_before_leaving(event: ev::Event) {
    flush_now();
    let is_at_risk = |store: &Store| {
        store.has_unstored_work() || (is_local_file() && store.has_edits_for_a_file())
    };
    if with_work_untracked(is_at_risk) {
        event.prevent_default();
        // Chromium before version 119 asks only if this is set.
        let _ = js_sys::Reflect::set(&event, &"returnValue".into(), &"unsaved".into());
    }
}

/// Downloads the user's work as one file.
pub fn save_backup() {
    if !browser::save(backup::FILE_NAME, "text/plain", &with_work_untracked(Store::backup)) {
        return notice::announce("The browser did not allow the download.");
    }
    change_work(|store| store.note_download(backup::has));
    let started = download::started(backup::FILE_NAME);
    let mut message = format!("{started} To restore your work, drop that file on this site.");
    if with_work_untracked(|store| !store.all_of(Kind::Homework).is_empty()) {
        message += " Homework is not in it: save that on its own page.";
    }
    notice::mention(&message);
}
