//! Finds where a text's last sentence begins, in the languages in which teachers write.

/// Abbreviations that often stand before a capital or a number.
const ABBREVIATIONS: &str = "e.g.|i.e.|vs.|cf.|approx.|Dr.|Prof.|Mr.|Mrs.|bzw.|z. B.|z.B.|d. \
                             h.|d.h.|u. \
                             a.|u.a.|ca.|ggf.|evtl.|inkl.|bspw.|sog.|vgl.|max.|mind.|Nr.|Mio.|Mrd.\
                             |p. ex.|env.|p. ej.|aprox.|Sr.|Sra.|bijv.|np.|т. е.|напр.";
/// After these German words, a number with a full stop is an ordinal: “der 3. Server”.
const BEFORE_ORDINALS: &str =
    "der die das dem den des ein eine einen einem jeder jede jedes am im beim vom zum zur";

/// All before the last sentence, and that sentence.
pub fn split_last(text: &str) -> (&str, &str) {
    let mut places = text.char_indices().rev().map(|(at, _)| text.split_at(at));
    let found = places.find(|(before, after)| is_boundary(before, after));
    found.map_or(("", text), |(before, after)| (before, after.trim_start()))
}

fn is_boundary(before: &str, after: &str) -> bool {
    let has_ended = match before.strip_suffix(['.', '?', '!', ':']) {
        Some(words) => {
            let begins = after
                .strip_prefix(' ')
                .is_some_and(|next| next.starts_with(|it: char| !it.is_lowercase()));
            begins
                && !words.ends_with('\\')
                && !is_in_abbreviation(before, after)
                && !ends_with_ordinal(before)
        }
        None => {
            before.ends_with(['。', '？', '！'])
                && !after.starts_with(['？', '！', '”', '」', '』', '）'])
        }
    };
    has_ended && !has_open_markup(before)
}

fn has_open_markup(text: &str) -> bool {
    ["**", "`"].iter().any(|sign| text.matches(sign).count() % 2 == 1)
        || text.rfind('[') > text.rfind(']')
}

fn is_in_abbreviation(before: &str, after: &str) -> bool {
    let stands_here = |(start, end): (&str, &str)| {
        let is_word = |earlier: &str| earlier.is_empty() || earlier.ends_with([' ', '(']);
        before.strip_suffix(start).is_some_and(is_word) && after.starts_with(end)
    };
    ABBREVIATIONS
        .split('|')
        .any(|short| short.match_indices('.').any(|(at, _)| stands_here(short.split_at(at + 1))))
}

fn ends_with_ordinal(text: &str) -> bool {
    let mut words = text.rsplit(' ');
    let is_number = words
        .next()
        .and_then(|word| word.strip_suffix('.'))
        .is_some_and(|it| it.parse::<u32>().is_ok());
    is_number
        && words
            .next()
            .is_some_and(|word| BEFORE_ORDINALS.split(' ').any(|it| it.eq_ignore_ascii_case(word)))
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
            assert_eq!(split_last(&[first, gap, last].concat()), (first, last));
        }
    }
}
