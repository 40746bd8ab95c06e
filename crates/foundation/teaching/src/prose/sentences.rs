//! Finds where a text's last sentence begins, in the languages in which teachers write. The page
//! shows the last sentence of a lesson's question apart from its introduction.

/// Abbreviations that often come before a capital or a number, with `|` between them.
const ABBREVIATIONS: &str = "e.g.|i.e.|vs.|cf.|approx.|Dr.|Prof.|Mr.|Mrs.|\
                             bzw.|z. B.|z.B.|d. h.|d.h.|u. a.|u.a.|ca.|ggf.|evtl.|inkl.|bspw.|\
                             sog.|vgl.|max.|mind.|Nr.|Mio.|Mrd.|\
                             p. ex.|env.|p. ej.|aprox.|Sr.|Sra.|bijv.|np.|т. е.|напр.";
/// After these German words, a number with a full stop is an ordinal: “der 3. Server”.
const BEFORE_ORDINALS: &str =
    "der die das dem den des ein eine einen einem jeder jede jedes am im beim vom zum zur";

/// Splits a text into all before its last sentence, and that sentence.
pub fn split_last(text: &str) -> (&str, &str) {
    for (offset, _) in text.char_indices().rev() {
        let (before, after) = text.split_at(offset);
        if is_between_sentences(before, after) && !has_open_markup(before) {
            return (before, after.trim_start());
        }
    }
    ("", text)
}

fn is_between_sentences(before: &str, after: &str) -> bool {
    // Chinese and Japanese have their own marks, and no space after them.
    if before.ends_with(['。', '？', '！']) {
        return !after.starts_with(['？', '！', '”', '」', '』', '）']);
    }

    let Some(sentence) = before.strip_suffix(['.', '?', '!', ':']) else { return false };
    let Some(next) = after.strip_prefix(' ') else { return false };
    let may_begin_sentence = next.starts_with(|first: char| !first.is_lowercase());
    let is_mark_escaped = sentence.ends_with('\\');
    may_begin_sentence
        && !is_mark_escaped
        && !is_in_abbreviation(before, after)
        && !ends_with_ordinal(before)
}

/// Whether a text ends inside bold text, code or a link, which splitting it there would break.
fn has_open_markup(text: &str) -> bool {
    let is_unpaired = |delimiter: &str| text.matches(delimiter).count() % 2 == 1;
    let has_open_bracket = text.rfind('[') > text.rfind(']');
    is_unpaired("**") || is_unpaired("`") || has_open_bracket
}

/// Whether `before` ends with a full stop of an abbreviation. That may be an inner one, as in “z.
/// B.”.
fn is_in_abbreviation(before: &str, after: &str) -> bool {
    let is_word_boundary = |earlier: &str| earlier.is_empty() || earlier.ends_with([' ', '(']);
    for abbreviation in ABBREVIATIONS.split('|') {
        for (offset, _) in abbreviation.match_indices('.') {
            let (start, end) = abbreviation.split_at(offset + 1);
            if before.strip_suffix(start).is_some_and(is_word_boundary) && after.starts_with(end) {
                return true;
            }
        }
    }
    false
}

/// Whether a text ends like “der 3.”.
fn ends_with_ordinal(text: &str) -> bool {
    let mut words = text.rsplit(' ');
    let (Some(last), Some(before_last)) = (words.next(), words.next()) else { return false };
    let is_number = last.strip_suffix('.').is_some_and(|digits| digits.parse::<u32>().is_ok());
    is_number && BEFORE_ORDINALS.split(' ').any(|word| word.eq_ignore_ascii_case(before_last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_sentence_stays_whole() {
        for (first, gap, last) in [
            ("Cedar fällt aus.", " ", "Wie viele Schlüssel bzw. Werte fehlen, z. B. Preise?"),
            ("Es sind 3.", " ", "Was bekommt der 4. Server lt\\. Plan?"),
            ("The leader is B.", " ", "Who reads **x: Ann** or Ben?"),
            ("It writes z.", " ", "Who has it?"),
            ("一台服务器宕机。", "", "**会丢失多少个键？**"),
            ("", "", "何個ですか？"),
        ] {
            assert_eq!(split_last(&format!("{first}{gap}{last}")), (first, last));
        }
    }
}
