//! A student's answers in the browser's storage, and the files that a teacher has opened in this tab.

use crate::exam::hand_in::HandIn;
use crate::exam::marking::Received;
use crate::exam::name::Name;
use crate::web::dom::storage::Store;
use std::cell::RefCell;

const KEY: &str = "moving-parts.homework.1.";

thread_local! {
    pub static RECEIVED: RefCell<Vec<Received>> = const { RefCell::new(Vec::new()) };
}

fn key_of_answers(code: &str, name: &Name) -> String {
    [KEY, code, ".", &name.key()].concat()
}

/// The student who has last worked on the homework with this code.
pub fn last_name(code: &str) -> Option<Name> {
    Name::read(&Store::Lasting.get(&[KEY, code].concat())?).ok()
}

pub fn stored(code: &str, name: &Name) -> Option<HandIn> {
    HandIn::read(&Store::Lasting.get(&key_of_answers(code, name))?).ok()
}

/// Returns whether the browser has kept it.
pub fn store(work: &HandIn) -> bool {
    let code = work.code();
    Store::Lasting.set(&key_of_answers(&code, &work.name), &work.write())
        && Store::Lasting.set(&[KEY, &code].concat(), work.name.as_str())
}

pub fn erase(work: &HandIn) {
    Store::Lasting.remove(&key_of_answers(&work.code(), &work.name));
    Store::Lasting.remove(&[KEY, &work.code()].concat());
}
