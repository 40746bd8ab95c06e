//! Where the reader has left a prerendered page. It is in the tab's storage until they are back,
//! because the browser restores neither folds nor the position in content that is fetched later.

use super::bind::Bound;
use super::browser;
use super::storage::Store;

/// With a page's name after it, the key of that page's place.
const KEY_PREFIX: &str = "moving-parts.place.1.";
const FOLDS: &str = "details:not(.menu)";

pub struct ReadingPlace {
    scroll_y: u64,
    /// The `identity_of` each open fold.
    open_folds: Vec<u64>,
}

/// The program adds folds of its own, so a fold is known by its title and not by its position.
fn identity_of(fold: &Bound) -> u64 {
    sim::digest(&fold.select("summary").and_then(|title| title.element()?.text_content()))
}

fn address() -> u64 {
    sim::digest(&browser::here())
}

impl ReadingPlace {
    pub fn of(page: &Bound) -> ReadingPlace {
        let open_folds =
            page.select_all(&format!("{FOLDS}[open]")).iter().map(identity_of).collect();
        ReadingPlace { scroll_y: browser::scroll_y() as u64, open_folds }
    }

    pub fn store(self, name: &str) {
        let numbers = [address(), self.scroll_y].into_iter().chain(self.open_folds);
        let words: Vec<_> = numbers.map(|number| number.to_string()).collect();
        Store::Tab.set(&format!("{KEY_PREFIX}{name}"), &words.join(" "));
    }

    /// `None` unless the reader has left the page at the present address.
    pub fn take(name: &str) -> Option<ReadingPlace> {
        let key = format!("{KEY_PREFIX}{name}");
        let text = Store::Tab.get(&key)?;
        Store::Tab.remove(&key);
        let mut numbers = text.split(' ').filter_map(|word| word.parse().ok());
        numbers.next().filter(|left_at| *left_at == address())?;
        Some(ReadingPlace { scroll_y: numbers.next()?, open_folds: numbers.collect() })
    }

    pub fn restore(self, page: &Bound) {
        for fold in page.select_all(FOLDS) {
            if self.open_folds.contains(&identity_of(&fold)) {
                fold.set_attr("open", Some(""));
            }
        }
        browser::scroll_to(self.scroll_y as f64);
    }
}
