//! Breaks a text into lines.

use super::measure_text;

/// A word is split only if it is wider than this many times the text's size. In a narrower place, a
/// caller does better to try a shorter wording.
const MIN_SPLIT_WORD_WIDTH: f32 = 14.0;
/// In Chinese and Japanese, no line begins with one of these characters.
const CLOSING: &str = "、。，．：；？！）」』】》ー々ゃゅょっャュョッ”’…,.:;?!)%";
/// In Chinese and Japanese, no line ends with one of these characters.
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
    let keeps_words_whole = room < MIN_SPLIT_WORD_WIDTH * size;

    let mut lines = Vec::new();
    for phrase in text.split(' ') {
        let words = if fits(phrase) { vec![phrase] } else { phrase.split('\u{a0}').collect() };
        for word in words {
            // Only the first piece of a word has a space before it.
            let mut gap = " ";
            let mut add = |piece: &str| {
                append_or_break(&mut lines, gap, piece, &fits);
                gap = "";
            };
            for piece in split(word, may_break) {
                if keeps_words_whole || fits(piece) {
                    add(piece);
                } else {
                    split(piece, are_separate).into_iter().for_each(&mut add);
                }
            }
        }
    }
    lines
}

/// Appends `gap` and `piece` to the last line if they fit, or else begins a new line with `piece`.
fn append_or_break(lines: &mut Vec<String>, gap: &str, piece: &str, fits: &impl Fn(&str) -> bool) {
    if let Some(line) = lines.last_mut() {
        let old_len = line.len();
        line.push_str(gap);
        line.push_str(piece);
        if fits(line) {
            return;
        }
        line.truncate(old_len);
    }
    lines.push(piece.to_string());
}

/// Splits a text between each two characters for which `is_boundary` is true.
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

/// Whether a line may end between two characters although there is no space: next to a Chinese or
/// Japanese character. Korean has spaces, so its words stay whole.
fn may_break(before: char, after: char) -> bool {
    let is_chinese_or_japanese =
        |letter| matches!(letter, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}');
    (is_chinese_or_japanese(before) || is_chinese_or_japanese(after))
        && !OPENING.contains(before)
        && !CLOSING.contains(after)
}

/// Whether two characters are separate letters. Accents, Thai vowel and tone marks, and the parts
/// of an emoji stay with the character before them.
fn are_separate(before: char, after: char) -> bool {
    const JOINER: char = '\u{200d}';
    const EMOJI_SELECTOR: char = '\u{fe0f}';

    let is_accent = matches!(after, '\u{300}'..='\u{36f}');
    let is_thai_mark = matches!(after, '\u{e30}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}');
    let is_mark = is_accent || is_thai_mark || after == EMOJI_SELECTOR;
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
