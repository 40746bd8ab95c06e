//! Porter's stemmer for English, which cuts suffixes off so that “runs” and “running” both become
//! “run”. Like SQLite's, it works on bytes, and treats every byte that is not a vowel as a
//! consonant.

/// Suffixes, each with its replacement. Only the first that fits a word is tried.
type Rules = &'static [(&'static str, &'static str)];

const PLURALS: Rules = &[("sses", "ss"), ("ies", "i"), ("ss", "ss"), ("s", "")];
const RESTORED_E: Rules = &[("at", "ate"), ("bl", "ble"), ("iz", "ize")];
const DOUBLE_SUFFIXES: Rules = &[
    ("ational", "ate"),
    ("tional", "tion"),
    ("enci", "ence"),
    ("anci", "ance"),
    ("izer", "ize"),
    ("logi", "log"),
    ("bli", "ble"),
    ("alli", "al"),
    ("entli", "ent"),
    ("eli", "e"),
    ("ousli", "ous"),
    ("ization", "ize"),
    ("ation", "ate"),
    ("ator", "ate"),
    ("alism", "al"),
    ("iveness", "ive"),
    ("fulness", "ful"),
    ("ousness", "ous"),
    ("aliti", "al"),
    ("iviti", "ive"),
    ("biliti", "ble"),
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
const ENDINGS: Rules = &[
    ("al", ""),
    ("ance", ""),
    ("ence", ""),
    ("er", ""),
    ("ic", ""),
    ("able", ""),
    ("ible", ""),
    ("ant", ""),
    ("ement", ""),
    ("ment", ""),
    ("ent", ""),
    ("ou", ""),
    ("ism", ""),
    ("ate", ""),
    ("iti", ""),
    ("ous", ""),
    ("ive", ""),
    ("ize", ""),
];
/// Shorter and longer words stay as they are.
const STEMMED_BYTES: std::ops::RangeInclusive<usize> = 3..=64;

pub fn stem(word: String) -> String {
    if !STEMMED_BYTES.contains(&word.len()) {
        return word;
    }
    let mut word = word.into_bytes();

    // Step 1: inflections.
    replace(&mut word, PLURALS, |_| true);
    remove_tense(&mut word);
    replace(&mut word, &[("y", "i")], has_vowel);

    // Steps 2 and 3: suffixes that derive one word from another.
    replace(&mut word, DOUBLE_SUFFIXES, |stem| measure(stem) > 0);
    replace(&mut word, DERIVATIONS, |stem| measure(stem) > 0);

    // Step 4: the remaining suffix of a long stem.
    let may_lose_ion = |stem: &[u8]| matches!(stem.last(), Some(b's' | b't')) && measure(stem) > 1;
    if !replace(&mut word, &[("ion", "")], may_lose_ion) {
        replace(&mut word, ENDINGS, |stem| measure(stem) > 1);
    }

    // Step 5: a final e, and the second of two ls.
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
        return;
    }

    let has_lost_suffix = replace(word, &[("ed", ""), ("ing", "")], has_vowel);
    if !has_lost_suffix || replace(word, RESTORED_E, |_| true) {
        return;
    }
    let has_doubled_consonant = match word.as_slice() {
        [.., before, last] => before == last && !b"aeioulsz".contains(last),
        _ => false,
    };
    if has_doubled_consonant {
        word.pop();
    } else if measure(word) == 1 && ends_short(word) {
        word.push(b'e');
    }
}

/// Replaces the first suffix of `rules` that the word has, if `allows` accepts the stem before it.
/// Returns whether it did.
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
        let follows_consonant = vowels.last() == Some(&false);
        vowels.push(b"aeiou".contains(letter) || (*letter == b'y' && follows_consonant));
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

/// Whether a stem ends like “hop”: consonant, vowel, and a consonant other than w, x or y.
fn ends_short(stem: &[u8]) -> bool {
    vowels(stem).ends_with(&[false, true, false])
        && !matches!(stem.last(), Some(b'w' | b'x' | b'y'))
}
