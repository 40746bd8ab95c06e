//! A student's name, which decides the numbers of their homework.

const MOST_LETTERS: usize = 80;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Name(String);

/// Characters that come along when a name is pasted, or that would reverse the direction of the
/// text around it.
fn is_invisible(letter: char) -> bool {
    let is_direction = matches!(
        letter,
        '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
    );
    // A soft hyphen, a zero-width space, a word joiner, or a byte order mark.
    is_direction || matches!(letter, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')
}

impl Name {
    /// The page first brings a typed name into Unicode's form NFKC, since browsers have the large
    /// tables for that.
    pub fn read(typed: &str) -> Result<Name, String> {
        let visible = typed.replace(is_invisible, "").replace(char::is_control, " ");
        let name = visible.split_whitespace().collect::<Vec<_>>().join(" ");
        if !name.contains(char::is_alphanumeric) {
            return Err("a name needs at least one letter or digit".into());
        }
        if name.chars().count() > MOST_LETTERS {
            return Err(format!("a name has at most {MOST_LETTERS} characters"));
        }
        Ok(Name(name))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The same for all ways to type this name. The detour through capitals makes “ß” and “SS”
    /// equal.
    pub fn key(&self) -> String {
        // The Turkish “İ” becomes an “i” with a combining dot in lower case.
        self.0.to_uppercase().to_lowercase().replace("i\u{307}", "i").replace('’', "'")
    }

    /// The name without capitals, spaces and punctuation, as Canvas writes it in a path.
    pub fn letters(&self) -> String {
        self.key().replace(|letter: char| !letter.is_alphanumeric(), "")
    }

    /// The name's `letters`, beginning at each of its words, because the family name may come first
    /// or last.
    pub fn rotations(&self) -> Vec<String> {
        let key = self.key();
        let words: Vec<_> = key.split(|letter: char| !letter.is_alphanumeric()).collect();
        (0..words.len()).map(|first| words[first..].concat() + &words[..first].concat()).collect()
    }

    pub fn has_words_of(&self, other: &Name) -> bool {
        self.rotations().contains(&other.letters())
    }

    pub fn without_numbers(&self) -> Name {
        let words: Vec<_> =
            self.0.split(' ').filter(|word| !word.contains(char::is_numeric)).collect();
        Name(words.join(" "))
    }

    /// Sorts “Student 9” before “Student 10”.
    pub fn order(&self) -> (String, usize, String) {
        let key = self.key();
        (key.trim_end_matches(|letter: char| letter.is_ascii_digit()).into(), key.len(), key)
    }
}
