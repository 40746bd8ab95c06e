//! The texts that the user has written in one topic's editor, the newest first. All tabs share
//! them, so an edit replaces only the text from which it was made. No draft is evicted.

/// A longer text is not kept, so that the browser's storage keeps room for lectures and progress.
const MOST_BYTES: usize = 500_000;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drafts(pub Vec<String>);

impl Drafts {
    /// Each text follows a line with its length in bytes. Reading ends at the first damaged one.
    pub fn read(mut stored: &str) -> Drafts {
        let next = || {
            let (length, rest) = stored.split_once('\n')?;
            let (text, rest) = rest.split_at_checked(length.parse().ok()?)?;
            stored = rest;
            Some(text.to_string())
        };
        Drafts(std::iter::from_fn(next).collect())
    }

    pub fn write(&self) -> String {
        self.0.iter().map(|text| format!("{}\n{text}", text.len())).collect()
    }

    pub fn has(&self, text: &str) -> bool {
        self.0.iter().any(|draft| draft == text)
    }

    /// Records that the editor's text has changed from `before` to `now`. A small edit replaces the
    /// draft `before`. That draft stays if the edit clears or overwrites most of it, or if `now` is
    /// another draft.
    pub fn record(&mut self, before: &str, now: &str) {
        if now.len() > MOST_BYTES {
            return;
        }
        let same_start =
            before.bytes().zip(now.bytes()).take_while(|(old, new)| old == new).count();
        let same_end =
            before.bytes().rev().zip(now.bytes().rev()).take_while(|(old, new)| old == new).count();
        let is_continued = same_start + same_end >= before.len() / 2 && !self.has(now);
        if is_continued {
            self.erase(before);
        }
        self.erase(now);
        if !now.trim().is_empty() {
            self.0.insert(0, now.into());
        }
    }

    pub fn erase(&mut self, text: &str) {
        self.0.retain(|draft| draft != text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(edits: &[(&str, &str)]) -> Vec<String> {
        let mut drafts = Drafts::default();
        for (before, now) in edits {
            drafts.record(before, now);
        }
        drafts.0
    }

    #[test]
    fn typing_makes_one_draft_and_overwriting_another() {
        assert_eq!(after(&[("", "a"), ("a", "ab"), ("ab", "a"), ("a", ""), ("", "x")]), ["x"]);
        assert_eq!(
            after(&[("", "a = 1"), ("a = 1", ""), ("", "disk"), ("disk", "users")]),
            ["users", "disk", "a = 1"]
        );
    }

    #[test]
    fn two_tabs_keep_their_own_versions() {
        assert_eq!(
            after(&[("", "a = 1"), ("a = 1", "a = 12"), ("a = 1", "a = 13")]),
            ["a = 13", "a = 12"]
        );
        assert_eq!(
            after(&[("", "a = 12"), ("", "a = 13"), ("a = 13", "a = 12")]),
            ["a = 12", "a = 13"]
        );
    }

    #[test]
    fn no_draft_is_evicted_and_one_that_is_too_long_is_not_kept() {
        let mut drafts = Drafts::default();
        let texts: Vec<String> =
            (0..50).map(|number| format!("{number}\n").repeat(MOST_BYTES / 20)).collect();
        for text in &texts {
            drafts.record("", text);
        }
        drafts.record("", &"a".repeat(MOST_BYTES + 1));
        assert!(Drafts::read(&drafts.write()).0.iter().rev().eq(&texts));
    }

    #[test]
    fn the_stored_format_is_read_as_far_as_it_is_whole() {
        let stored = include_str!("../../tests/samples/texts-format-1.txt");
        assert_eq!(Drafts::read(stored).0, ["# Größe\ndisk = 3TB", "db: 5 ms"]);
        for damage in ["", "9\nshort", "1\nö", "-1\n", "99999999999999999999999\n"] {
            assert_eq!(Drafts::read(&[stored, damage].concat()).write(), stored);
        }
    }
}
