//! A student's answers in the browser's storage, and the files that a teacher has opened in this
//! tab.

use crate::exam::hand_in::HandIn;
use crate::exam::name::Name;
use crate::exam::received::{self, Received};
use crate::web::dom::storage::Store;
use std::cell::RefCell;

const ANSWERS_PREFIX: &str = "moving-parts.homework.1.";
const RECEIVED_KEY: &str = "moving-parts.received.1";

thread_local! {
    /// The teacher's files, if the tab's storage has refused them.
    static UNSTORED: RefCell<Option<Vec<Received>>> = const { RefCell::new(None) };
}

/// The students' files that a teacher has opened for marking.
pub fn received() -> Vec<Received> {
    let stored = || received::read(&Store::Tab.get(RECEIVED_KEY).unwrap_or_default());
    UNSTORED.with_borrow(Option::clone).unwrap_or_else(stored)
}

pub fn set_received(files: Vec<Received>) {
    // If the new files do not fit, a reload must not show the earlier ones as the whole class.
    erase_received();
    if !Store::Tab.set(RECEIVED_KEY, &received::write(&files)) {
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

/// `code` identifies the homework.
fn key_of_answers(code: &str, name: &Name) -> String {
    format!("{ANSWERS_PREFIX}{code}.{}", name.key())
}

fn key_of_last_name(code: &str) -> String {
    format!("{ANSWERS_PREFIX}{code}")
}

/// The student who has last worked on the homework with this code.
pub fn last_name(code: &str) -> Option<Name> {
    Name::read(&Store::Lasting.get(&key_of_last_name(code))?).ok()
}

pub fn stored(code: &str, name: &Name) -> Option<HandIn> {
    HandIn::read(&Store::Lasting.get(&key_of_answers(code, name))?).ok()
}

/// Stores a student's answers and name. Returns `false` if the browser refuses.
pub fn store(work: &HandIn) -> bool {
    let code = work.code();
    Store::Lasting.set(&key_of_answers(&code, &work.name), &work.write())
        && Store::Lasting.set(&key_of_last_name(&code), work.name.as_str())
}

pub fn erase(work: &HandIn) {
    Store::Lasting.remove(&key_of_answers(&work.code(), &work.name));
    Store::Lasting.remove(&key_of_last_name(&work.code()));
}
