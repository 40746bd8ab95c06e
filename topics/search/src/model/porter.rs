//! Porter's stemmer for English. Like SQLite's, it works on bytes, and takes all that are no vowel
//! for consonants.

/// Suffixes, each with its replacement. Only the first that fits a word is tried.
type Rules = &'static [(&'static str, &'static str)];

const PLURALS: Rules = &[("sses", "ss"), ("ies", "i"), ("ss", "ss"), ("s", "")];
const RESTORED_E: Rules = &[("at", "ate"), ("bl", "ble"), ("iz", "ize")];
#[rustfmt::skip]
const DOUBLE_SUFFIXES: Rules = &[
    ("ational", "ate"), ("tional", "tion"), ("enci", "ence"), ("anci", "ance"), ("izer", "ize"), ("logi", "log"),
    ("bli", "ble"), ("alli", "al"), ("entli", "ent"), ("eli", "e"), ("ousli", "ous"), ("ization", "ize"),
    ("ation", "ate"), ("ator", "ate"), ("alism", "al"), ("iveness", "ive"), ("fulness", "ful"), ("ousness", "ous"),
    ("aliti", "al"), ("iviti", "ive"), ("biliti", "ble"),
];
const DERIVATIONS: Rules = &[
    ("icate", "ic"),
    ("ative", ""),
    ("alize", "al"),
    ("iciti", "ic"),
    ("ical", "ic"),
    ("ful", ""),
    ("ness", ""),
];
#[rustfmt::skip]
const ENDINGS: Rules = &[
    ("al", ""), ("ance", ""), ("ence", ""), ("er", ""), ("ic", ""), ("able", ""), ("ible", ""), ("ant", ""),
    ("ement", ""), ("ment", ""), ("ent", ""), ("ou", ""), ("ism", ""), ("ate", ""), ("iti", ""), ("ous", ""),
    ("ive", ""), ("ize", ""),
];
/// Shorter and longer words stay as they are.
const STEMMED_BYTES: std::ops::RangeInclusive<usize> = 3..=64;

pub fn stem(word: String) -> String {
    if !STEMMED_BYTES.contains(&word.len()) {
        return word;
    }
    let mut word = word.into_bytes();
    replace(&mut word, PLURALS, |_| true);
    remove_tense(&mut word);
    replace(&mut word, &[("y", "i")], has_vowel);
    replace(&mut word, DOUBLE_SUFFIXES, |stem| measure(stem) > 0);
    replace(&mut word, DERIVATIONS, |stem| measure(stem) > 0);
    if !replace(&mut word, &[("ion", "")], |stem| {
        matches!(stem.last(), Some(b's' | b't')) && measure(stem) > 1
    }) {
        replace(&mut word, ENDINGS, |stem| measure(stem) > 1);
    }

    replace(&mut word, &[("e", "")], |stem| {
        measure(stem) > 1 || (measure(stem) == 1 && !ends_short(stem))
    });
    replace(&mut word, &[("l", "")], |stem| stem.ends_with(b"l") && measure(stem) > 1);
    String::from_utf8_lossy(&word).into()
}

/// Removes -ed and -ing, and repairs what is left: “hopping” becomes “hop”, and “hoping” becomes
/// “hope”.
fn remove_tense(word: &mut Vec<u8>) {
    if word.len() > 3 && word.ends_with(b"eed") {
        replace(word, &[("eed", "ee")], |stem| measure(stem) > 0);
    } else if replace(word, &[("ed", ""), ("ing", "")], has_vowel)
        && !replace(word, RESTORED_E, |_| true)
    {
        if matches!(word.as_slice(), [.., before, last] if before == last && !b"aeioulsz".contains(last))
        {
            word.pop();
        } else if measure(word) == 1 && ends_short(word) {
            word.push(b'e');
        }
    }
}

/// Applies the first rule whose suffix follows a stem, if that stem is allowed. Returns whether it
/// did.
fn replace(word: &mut Vec<u8>, rules: Rules, allows: fn(&[u8]) -> bool) -> bool {
    for (suffix, replacement) in rules {
        let Some(stem) = word.strip_suffix(suffix.as_bytes()).filter(|stem| !stem.is_empty())
        else {
            continue;
        };
        let is_allowed = allows(stem);
        if is_allowed {
            word.truncate(stem.len());
            word.extend(replacement.bytes());
        }
        return is_allowed;
    }
    false
}

/// For each letter, whether it is a vowel. A y is one after a consonant.
fn vowels(stem: &[u8]) -> Vec<bool> {
    let mut vowels = Vec::with_capacity(stem.len());
    for letter in stem {
        vowels
            .push(b"aeiou".contains(letter) || (*letter == b'y' && vowels.last() == Some(&false)));
    }
    vowels
}

fn has_vowel(stem: &[u8]) -> bool {
    vowels(stem).contains(&true)
}

/// How often a consonant follows a vowel: roughly the number of syllables.
fn measure(stem: &[u8]) -> usize {
    vowels(stem).windows(2).filter(|pair| *pair == [true, false]).count()
}

/// Whether a stem ends like “hop”.
fn ends_short(stem: &[u8]) -> bool {
    vowels(stem).ends_with(&[false, true, false])
        && !matches!(stem.last(), Some(b'w' | b'x' | b'y'))
}
