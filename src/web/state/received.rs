//! The files that a teacher has opened for marking. They stay in this tab, and are no part of the
//! teacher's own work. They are sealed, because the next local file in the tab can read its storage.

use crate::exam::received::{self, Received};
use crate::exam::seal::{Seal, is_sealed};
use crate::web::dom::storage::Store;
use link::Link;
use std::cell::RefCell;

const RECEIVED_KEY: &str = "moving-parts.received.1";

thread_local! {
    /// The teacher's files, if the tab's storage has refused them.
    static UNSTORED: RefCell<Option<Vec<Received>>> = const { RefCell::new(None) };
}

/// The students' files that a teacher has opened for marking this homework.
pub fn received(homework: &Link) -> Vec<Received> {
    let stored = || {
        let value = Store::Tab.get(RECEIVED_KEY).unwrap_or_default();
        // Release 2.0.0 has stored them in the clear.
        let text = if is_sealed(&value) { Seal::of(homework).open(&value) } else { Some(value) };
        received::read(&text.unwrap_or_default())
    };
    UNSTORED.with_borrow(Option::clone).unwrap_or_else(stored)
}

pub fn set_received(homework: &Link, files: Vec<Received>) {
    // If the new files do not fit, a reload must not show the earlier ones as the whole class.
    erase_received();
    let sealed = Seal::of(homework).close(&received::write(&files));
    if !sealed.is_some_and(|sealed| Store::Tab.set(RECEIVED_KEY, &sealed)) {
        UNSTORED.set(Some(files));
    }
}

pub fn erase_received() {
    Store::Tab.remove(RECEIVED_KEY);
    UNSTORED.take();
}

pub fn would_reload_lose_received() -> bool {
    UNSTORED.with_borrow(Option::is_some)
}
