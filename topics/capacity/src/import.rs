//! Stores the sheet that the user has edited and encodes it for shareable URLs, the only way it
//! leaves the browser.

use crate::settings::Setting;
use estimate::notepad::with_composed_accents;
use estimate::{MOST_BYTES, MOST_LINES, TextLimit};
use explainer::{Fit, OwnData, SettingSpec, Typed};
use std::rc::Rc;

/// A link contains the reader’s sheet only if it has at most this many bytes, because some programs
/// cut off longer links.
const IN_LINK: usize = 6_000;

pub const KEY: &str = "sheet";

/// Limits on the lines and bytes of sheet text that are stored.
const LIMIT: TextLimit = TextLimit { lines: MOST_LINES, bytes: MOST_BYTES };

#[derive(Clone, Debug, Default)]
pub struct Data {
    /// The reader’s own text of the sheet. `None`: the sheet has the text of the preset.
    pub sheet: Option<Rc<str>>,
}

impl Data {
    /// Keeps the text as the reader’s own sheet, unless it is equal to the preset.
    pub fn write(&mut self, example: &str, text: &str) {
        let text = cleaned(text);
        self.sheet = (*text != *example).then_some(text);
    }
}

/// The text within the limits, with composed accents, and without a terminal's colour codes.
fn cleaned(text: &str) -> Rc<str> {
    with_composed_accents(&parsers::paste::without_escape_sequences(&LIMIT.clip(text))).into()
}

/// How well a pasted text suits this topic. It is probably a sheet if it is about users or traffic,
/// or calculates with sizes, and is not JSON or code.
fn fit(text: &str) -> Fit {
    let text = text.to_ascii_lowercase();

    // Whether the text has one of the terms, which are separated by `|`, as a whole word.
    let has_any = |line: &str, terms: &str| {
        let mut found = terms.split('|').flat_map(|term| line.match_indices(term));
        found.any(|(at, term)| {
            let begins_word = term.starts_with('/') || !line[..at].ends_with(char::is_alphabetic);
            begins_word && !line[at + term.len()..].starts_with(char::is_alphabetic)
        })
    };

    let is_about_traffic = has_any(
        &text,
        "86400|86,400|dau|daus|mau|qps|rps|active users|per day|/day|per month|/month|bytes per",
    );
    let estimates_size =
        |line| has_any(line, "kb|mb|gb|tb|pb") && has_any(line, "storage|x|×|*|per");
    let is_estimate = is_about_traffic
        || text.lines().map(|line| line.trim_matches(['*', ' '])).any(estimates_size);
    Fit::Likely
        .only_if(is_estimate && text.contains(char::is_numeric) && !text.contains(['{', '"']))
}

impl OwnData for Data {
    const TYPED: Option<Typed> = Some(Typed { title: "A sheet of estimates", fit });

    /// Encodes the user's sheet as URL parameters. If the sheet is too long, returns a description
    /// of it instead.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match &self.sheet {
            None => (Vec::new(), None),
            Some(text) if text.len() <= IN_LINK => (vec![(KEY, text.to_string())], None),
            Some(text) => {
                let lines = explainer::grouped(text.lines().count() as i64);
                (Vec::new(), Some(format!("your sheet of {lines} lines")))
            }
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != KEY {
            return None;
        }
        self.sheet = Some(cleaned(value));
        Some(LIMIT.check(value))
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.is(Setting::Preset) {
            self.sheet = None;
        }
    }
}
