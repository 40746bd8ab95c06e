//! Lets one tab at a time read and write the storage that all tabs share.
//!
//! A Web Lock alone is not enough. Each of a browser's processes has a copy of `localStorage`, and
//! a write may reach it after the lock does. So writes are counted in the storage, and a writer
//! *announces* its count by holding a lock of that name for a while. The next tab waits until its
//! copy has every announced write.

use super::browser::{self, call_method, field};
use super::storage::Store;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Function, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

const LOCK: &str = "moving-parts.work";
const COUNT_KEY: &str = "moving-parts.writes.1";
/// With a count after it, the name of an announcement.
const ANNOUNCEMENT_PREFIX: &str = "moving-parts.written.";
/// This also ends the wait for a write that has been erased since.
const ANNOUNCEMENT_MS: u32 = 2_000;
const POLL_MS: u32 = 4;

/// Dropping it releases the lock.
struct Held(Function);

impl Drop for Held {
    fn drop(&mut self) {
        let _ = self.0.call0(&JsValue::NULL);
    }
}

fn manager() -> JsValue {
    field(&field(&js_sys::global(), "navigator"), "locks")
}

/// `None` if the browser has no locks for this page, as over plain HTTP.
async fn acquire(name: &str) -> Option<Held> {
    let granted = Promise::new(&mut |resolve, reject| {
        // The browser holds the lock until the callback's promise is resolved.
        let hold = Closure::once_into_js(move || {
            Promise::new(&mut |release, _| _ = resolve.call1(&JsValue::NULL, &release))
        });
        match call_method(&manager(), "request", &[&name.into(), &hold]) {
            Some(request) => _ = call_method(&request, "catch", &[&reject]),
            None => _ = reject.call0(&JsValue::NULL),
        }
    });
    Some(Held(JsFuture::from(granted).await.ok()?.unchecked_into()))
}

fn count_in_this_tab() -> u64 {
    Store::Lasting.get(COUNT_KEY).and_then(|count| count.parse().ok()).unwrap_or(0)
}

async fn highest_announced_count() -> Option<u64> {
    let query: Promise = call_method(&manager(), "query", &[])?.unchecked_into();
    let held: Array = field(&JsFuture::from(query).await.ok()?, "held").dyn_into().ok()?;
    let count_of = |lock: JsValue| {
        field(&lock, "name").as_string()?.strip_prefix(ANNOUNCEMENT_PREFIX)?.parse().ok()
    };
    held.iter().filter_map(count_of).max()
}

/// Calls `write` while no other tab writes, and when this one sees all that they have written.
/// `write` returns whether it has changed the storage.
pub async fn exclusively(write: impl FnOnce() -> bool) {
    let _held = acquire(LOCK).await;
    while highest_announced_count().await.is_some_and(|count| count > count_in_this_tab()) {
        TimeoutFuture::new(POLL_MS).await;
    }

    let count = count_in_this_tab().saturating_add(1);
    if write() && Store::Lasting.set(COUNT_KEY, &count.to_string()) {
        let announcement = acquire(&format!("{ANNOUNCEMENT_PREFIX}{count}")).await;
        browser::after_ms(ANNOUNCEMENT_MS, move || drop(announcement));
    }
}
