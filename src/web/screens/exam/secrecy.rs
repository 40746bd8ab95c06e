//! Keeps the paper's key from the students.

use crate::exam::secret::Secret;
use crate::exam::{Exam, Page, SECRET};
use crate::web::dom::browser;
use crate::web::dom::storage::Store;
use crate::web::state::arrival::go_and;
use leptos::prelude::*;
use link::Link;

const KEY: &str = "moving-parts.secret.1.";
const HIDDEN: &str = "hidden-";
const NOT_IN_THIS_TAB: &str =
    "the sheets’ address leaves out the exam’s secret. Open the address of the exam or its key";
const EXPOSED: &str = "Students can work out this paper’s key from the homework’s link or from a \
                       sheet, because this address has no secret. If you made the exam at an \
                       address with “secret=”, open that one.";
const EFFECT: &str =
    "With a secret, the sheets, key and quiz get new numbers. The homework stays the same.";

/// `None` if the browser has no cryptographic random numbers.
pub fn fresh_secret() -> Option<Secret> {
    let bytes = js_sys::Uint8Array::new_with_length(size_of::<u128>() as u32);
    browser::call_method(
        &browser::field(&js_sys::global(), "crypto"),
        "getRandomValues",
        &[&bytes],
    )?;
    Some(Secret(u128::from_le_bytes(bytes.to_vec().try_into().ok()?)))
}

/// For an exam without a secret. Only the teacher adds one, since they may need the key to sheets
/// that are printed.
#[component]
pub fn SecretWarning(exam: impl Fn() -> Exam + 'static) -> impl IntoView {
    if exam().secret.is_some() {
        return None;
    }
    let add =
        move |_| go_and(&Exam { secret: fresh_secret(), ..exam() }.fragment(Page::Choice), None);
    Some(view! {
        <div class="exam-exposed" role="note">
            <p>{EXPOSED}</p>
            <p>{EFFECT}</p>
            <button type="button" on:click=add>"Add a secret"</button>
        </div>
    })
}

/// The fragment for the address bar. A browser may print it on each sheet, so there the secret
/// stays in the tab's storage. Hiding it on `beforeprint` is not enough: Chromium can have read the
/// address by then.
pub fn shown_fragment(exam: &Exam, page: Page) -> String {
    let fragment = exam.fragment(page);
    let Some(secret) = exam.secret.filter(|_| page == Page::Sheets) else { return fragment };
    let code = exam.code_of_variants();
    Store::Tab.set(&[KEY, &code].concat(), &secret.to_string());
    fragment.replace(&secret.to_string(), &[HIDDEN, &code].concat())
}

/// Puts back the secret that `shown_fragment` has hidden.
pub fn restore_secret(link: &mut Link) -> Result<(), String> {
    for (_, value) in link.parts.iter_mut().filter(|(key, _)| key == SECRET) {
        if let Some(code) = value.strip_prefix(HIDDEN) {
            *value = Store::Tab.get(&[KEY, code].concat()).ok_or(NOT_IN_THIS_TAB)?;
        }
    }
    Ok(())
}
