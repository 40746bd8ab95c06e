//! Keeps students from computing the answer key of a printed exam.
//!
//! Anybody who has an exam's whole URL can open its key. So the teacher's URL has a random secret,
//! on which the printed questions depend, and which appears neither in the homework link nor on the
//! sheets.

use crate::exam::secret::Secret;
use crate::exam::{Exam, Page, SECRET};
use crate::web::dom::browser;
use crate::web::dom::storage::Store;
use crate::web::state::arrival::open_anew;
use leptos::prelude::*;
use link::Link;

/// With an exam's code after it, the key under which releases up to 2.0.0 stored its secret.
const OLD_STORAGE_PREFIX: &str = "moving-parts.secret.1.";
/// With an exam's code after it, the text that replaces the secret in the address bar.
const HIDDEN_PREFIX: &str = "hidden-";
const NOT_IN_THIS_TAB: &str =
    "the papers’ address leaves out the exam’s secret. Open the address of the exam or its key";
const EXPOSED: &str = "Students can work out this paper’s key from the homework’s link or from a \
                       sheet, because this address has no secret. If you made the exam at an \
                       address with “secret=”, open that one.";
const EFFECT: &str =
    "With a secret, the papers, key and quiz get new numbers. The homework stays the same.";

/// The same exercises with other numbers, another secret and another seal.
pub fn drawn_anew(exam: Exam) -> Exam {
    let seed = (js_sys::Math::random() * 1e15) as u64;
    Exam { seed, secret: fresh_secret(), seal: fresh_secret(), ..exam }
}

/// `None` if the browser has no cryptographic random numbers.
fn fresh_secret() -> Option<Secret> {
    let bytes = js_sys::Uint8Array::new_with_length(size_of::<u128>() as u32);
    let crypto = browser::field(&js_sys::global(), "crypto");
    browser::call_method(&crypto, "getRandomValues", &[&bytes])?;
    Some(Secret(u128::from_le_bytes(bytes.to_vec().try_into().ok()?)))
}

/// Warns if an exam has no secret, and offers to add one. That is not done automatically, because
/// it changes the questions, and the teacher may need the key to sheets that are already printed.
#[component]
pub fn SecretWarning(exam: impl Fn() -> Exam + 'static) -> impl IntoView {
    if exam().secret.is_some() {
        return None;
    }
    let add =
        move |_| open_anew(&Exam { secret: fresh_secret(), ..exam() }.fragment(Page::Choice), None);
    Some(view! {
        <div class="exam-exposed" role="note">
            <p>{EXPOSED}</p>
            <p>{EFFECT}</p>
            <button type="button" on:click=add>"Add a secret"</button>
        </div>
    })
}

/// Writes a page's address. A browser may print the address on each sheet, so on the page of the
/// sheets the secret moves to the history entry, which no other page can read. Hiding it on
/// `beforeprint` is not enough: Chromium can have read the address by then.
pub fn write_address(exam: &Exam, page: Page) {
    let fragment = exam.fragment(page);
    let (Page::Sheets, Some(secret)) = (page, exam.secret) else {
        return browser::replace_fragment(&fragment);
    };
    let secret = secret.to_string();
    let hidden = format!("{HIDDEN_PREFIX}{}", exam.code_of_variants());
    browser::replace_history_entry(&fragment.replace(&secret, &hidden), Some(&secret));
}

/// Puts back the secret that `write_address` has hidden.
pub fn restore_secret(link: &mut Link) -> Result<(), String> {
    for (_, value) in link.parts.iter_mut().filter(|(key, _)| key == SECRET) {
        if let Some(code) = value.strip_prefix(HIDDEN_PREFIX) {
            let old_key = format!("{OLD_STORAGE_PREFIX}{code}");
            let secret = browser::history_state().or_else(|| Store::Tab.get(&old_key));
            Store::Tab.remove(&old_key);
            *value = secret.ok_or(NOT_IN_THIS_TAB)?;
        }
    }
    Ok(())
}
