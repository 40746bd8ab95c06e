//! Saves a file under a name that a user has chosen.

use super::browser;
use explainer::words;

/// Saves `bytes` as a file of the MIME type `kind`, and returns a message for the user. The title
/// “My lecture!” and the extension `.zip` give the name `My-lecture.zip`.
pub fn save(title: &str, extension: &str, kind: &str, bytes: &[u8]) -> String {
    const MAX_STEM_CHARS: usize = 60;
    let title_words: Vec<_> = title
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let stem: String = title_words.join("-").chars().take(MAX_STEM_CHARS).collect();
    let name = stem + extension;

    let blob = browser::blob(&js_sys::Uint8Array::from(bytes), kind);
    if blob.is_some_and(|blob| browser::save_file(&name, &blob)) {
        started(&format!("{name} ({})", words::bytes(bytes.len() as u64)))
    } else {
        "The browser did not allow the download. Open this page in a tab of its own.".into()
    }
}

/// All that a page knows of a download. The user may still refuse it, and the disk may be full.
pub fn started(name: &str) -> String {
    format!("The download of {name} has started.")
}
