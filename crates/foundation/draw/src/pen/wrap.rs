//! Breaks a text into lines.

use super::measure_text;

/// A word is split only if it is wider than this many times the text's size. In a narrower place, a
/// caller does better to try a shorter wording.
const NARROWEST_SPLIT: f32 = 14.0;
/// In Chinese and Japanese, no line begins with one of the first, or ends with one of the second.
const CLOSING: &str = "、。，．：；？！）」』】》ー々ゃゅょっャュョッ”’…,.:;?!)%";
const OPENING: &str = "（「『【《“‘(";

/// Whether a character fills a square, as those of Chinese, Japanese and Korean do.
pub fn is_wide(letter: char) -> bool {
    letter >= '\u{2e80}'
}

/// Wraps `text` to lines of at most `room` pixels: at spaces, between Chinese or Japanese
/// characters, and within a very long word. Breaks at a non-breaking space only if the joined words
/// do not fit on one line.
pub fn wrap(text: &str, room: f32, size: f32, weight: u16) -> Vec<String> {
    let fits = |text: &str| measure_text(text, size, weight) <= room;
    let mut lines: Vec<String> = Vec::new();
    let mut add = |gap: &str, piece: &str| {
        let longer =
            lines.last().map(|line| [line, gap, piece].concat()).filter(|longer| fits(longer));
        match (longer, lines.last_mut()) {
            (Some(longer), Some(line)) => *line = longer,
            _ => lines.push(piece.to_string()),
        }
    };
    for phrase in text.split(' ') {
        let words = if fits(phrase) { vec![phrase] } else { phrase.split('\u{a0}').collect() };
        for word in words {
            let mut gap = " ";
            for piece in split(word, may_break) {
                if room < NARROWEST_SPLIT * size || fits(piece) {
                    add(std::mem::take(&mut gap), piece);
                    continue;
                }
                for letter in split(piece, are_separate) {
                    add(std::mem::take(&mut gap), letter);
                }
            }
        }
    }
    lines
}

fn split(text: &str, is_boundary: fn(char, char) -> bool) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    for (before, (at, after)) in text.chars().zip(text.char_indices().skip(1)) {
        if is_boundary(before, after) {
            pieces.push(&text[start..at]);
            start = at;
        }
    }
    pieces.push(&text[start..]);
    pieces
}

/// Korean has spaces, so its words stay whole.
fn may_break(before: char, after: char) -> bool {
    let has_no_spaces =
        |letter| matches!(letter, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}');
    (has_no_spaces(before) || has_no_spaces(after))
        && !OPENING.contains(before)
        && !CLOSING.contains(after)
}

/// Accents, Thai vowel and tone marks, and the parts of an emoji stay with the character before
/// them.
fn are_separate(before: char, after: char) -> bool {
    const JOINER: char = '\u{200d}';
    let is_mark = matches!(after, '\u{300}'..='\u{36f}' | '\u{e30}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}' | '\u{fe0f}');
    !is_mark && before != JOINER && after != JOINER
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn chinese_breaks_between_characters_but_not_before_a_comma() {
        assert_eq!(
            wrap("这就是哈希，Kafka的代价。", 53.0, 10.0, 400),
            ["这就是哈", "希，Kafka", "的代价。"]
        );
    }

    #[test]
    fn only_a_very_long_word_is_split() {
        assert_eq!(wrap("a rebalance", 30.0, 10.0, 400), ["a", "rebalance"]);
        assert_eq!(wrap(&"a".repeat(30), 150.0, 10.0, 400), ["a".repeat(24), "a".repeat(6)]);
    }
}
