//! Saves a file under a name that a user has chosen.

use super::browser;
use explainer::words;

/// Saves a file that is named after `title`, and says what has come of it.
pub fn save(title: &str, ending: &str, kind: &str, bytes: &[u8]) -> String {
    const MOST_LETTERS: usize = 60;
    let words =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let stem: String =
        words.into_iter().collect::<Vec<_>>().join("-").chars().take(MOST_LETTERS).collect();
    let name = stem + ending;
    if browser::blob(&js_sys::Uint8Array::from(bytes), kind)
        .is_some_and(|blob| browser::save_file(&name, &blob))
    {
        format!("Saved as {name} ({}).", words::bytes(bytes.len() as u64))
    } else {
        "The browser did not allow the download. Open this page in a tab of its own.".into()
    }
}
