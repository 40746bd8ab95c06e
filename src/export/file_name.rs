//! The names of saved files, by which an author tells their figures apart.

use explainer::PlainPlayer;
use link::Link;
use teaching::figure::Figure;

/// The most characters between the topic and the time.
const MOST_LETTERS: usize = 48;

/// The name of a file, without its ending: the topic and the figure's caption, or else the topic,
/// the settings, the actions and the time. `run` only tells which parameters are settings.
pub fn stem(link: &Link, run: &dyn PlainPlayer) -> String {
    let caption = Figure::of(link).map(|figure| figure.caption).unwrap_or_default();
    let mut words = words_of(&caption);
    let mut time = None;
    if words.is_empty() {
        let is_setting = |key: &str| {
            key == run.text_link_key() || run.schema().iter().any(|spec| spec.key == key)
        };
        for (key, value) in link.parts.iter().filter(|(key, _)| is_setting(key)) {
            words.extend(words_of(&format!("{key} {value}")));
        }
        words.extend(
            link.actions.iter().flat_map(|(_, action)| words_of(action).into_iter().next()),
        );
        let label = sim::time::label(link.at.unwrap_or(0), run.meta().pace);
        time = run.is_playable().then(|| label.replace(' ', ""));
    }
    let pieces = [link.slug.clone(), shortened(&words.join("-")), time.unwrap_or_default()];
    pieces.into_iter().filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join("-")
}

/// Letters and digits are safe in file names, URLs and Markdown.
fn words_of(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// A text that is cut ends with a digest, because two may differ only at their ends.
fn shortened(text: &str) -> String {
    if text.chars().count() <= MOST_LETTERS {
        return text.into();
    }
    let start: String = text.chars().take(MOST_LETTERS).collect();
    let whole_words = start.rsplit_once('-').map_or(&*start, |(words, _)| words);
    format!("{whole_words}-{:04x}", sim::digest(text) as u16)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::tests::open;

    fn stem_of(fragment: &str) -> String {
        stem(&link::parse(fragment).0, open(fragment).run())
    }

    #[test]
    fn a_file_is_named_after_its_caption_or_its_settings() {
        assert_eq!(
            stem_of("#/hash-ring?servers=3&do=1s:crash(2)&t=6"),
            "hash-ring-servers-3-crash-6.0s"
        );
        assert_eq!(stem_of("#/hash-ring?figure.caption=../Größer%3A%20<5>"), "hash-ring-größer-5");
        assert_eq!(stem_of("#/hash-ring?figure.caption=%3F%21&t=1"), "hash-ring-1.0s");
    }

    #[test]
    fn long_captions_that_differ_at_their_ends_have_different_names() {
        let [first, second] = ["a", "b"]
            .map(|end| stem_of(&format!("#/quorum?figure.caption={}{end}", "word%20".repeat(30))));
        assert!(first != second && first.len() < 64, "{first} {second}");
    }
}
