//! Splits one SQL statement into tokens, and lets the parser step through them.
//!
//! Methods that take `words` expect tokens separated by single spaces, such as `"count (
//! DISTINCT"`, and ignore case. A *fault* is a `ParseError` that points at a token.

use explainer::ParseError;

pub struct Tokens<'a> {
    /// Each token with its byte offset in the statement.
    all: Vec<(usize, &'a str)>,
    next: usize,
    /// The byte offset of the statement's end.
    end: usize,
}

pub fn is_word_letter(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The length of the text in single quotes with which `code` begins. `None` if it is never closed.
pub fn quoted_length(code: &str) -> Option<usize> {
    let mut rest = code;

    // A doubled quote inside the text looks like a second text that follows at once.
    while let Some(quoted) = rest.strip_prefix('\'') {
        rest = quoted.split_once('\'')?.1;
    }
    Some(code.len() - rest.len())
}

/// The length in bytes of the token with which `code` begins. `first` is its first character.
fn token_length(code: &str, first: char) -> usize {
    if first.is_ascii_digit() {
        code.find(|letter| !is_word_letter(letter) && letter != '.').unwrap_or(code.len())
    } else if is_word_letter(first) {
        code.find(|letter| !is_word_letter(letter)).unwrap_or(code.len())
    } else if first == '\'' {
        quoted_length(code).unwrap_or(code.len())
    } else if ["<=", ">=", "<>", "!="].iter().any(|sign| code.starts_with(sign)) {
        2
    } else {
        first.len_utf8()
    }
}

impl<'a> Tokens<'a> {
    /// The tokens of a statement without its comments. Names lose their quotes.
    pub fn new(code: &'a str) -> Tokens<'a> {
        let is_space =
            |letter: char| letter.is_whitespace() || ['`', '"', '\u{feff}'].contains(&letter);
        let mut all = Vec::new();
        let mut rest = code.trim_start_matches(is_space);
        while let Some(first) = rest.chars().next() {
            let (token, after) = rest.split_at(token_length(rest, first));
            all.push((code.len() - rest.len(), if token == "!=" { "<>" } else { token }));
            rest = after.trim_start_matches(is_space);
        }
        Tokens { all, next: 0, end: code.trim_end().len() }
    }

    /// The token this many after the next one. It is empty at the end.
    pub fn ahead(&self, count: usize) -> &'a str {
        self.all.get(self.next + count).map_or("", |(_, token)| token)
    }

    pub fn peek(&self) -> &'a str {
        self.ahead(0)
    }

    pub fn skip(&mut self, count: usize) {
        self.next += count;
    }

    /// The statement with single spaces.
    pub fn compact(&self) -> String {
        let mut text = String::new();
        let mut end = 0;
        for (start, token) in &self.all {
            if *start > end {
                text.push(' ');
            }
            text += token;
            end = start + token.len();
        }
        text
    }

    fn are_ahead(&self, count: usize, words: &str) -> bool {
        words
            .split(' ')
            .enumerate()
            .all(|(nth, word)| self.ahead(count + nth).eq_ignore_ascii_case(word))
    }

    pub fn follows(&self, words: &str) -> bool {
        self.are_ahead(0, words)
    }

    /// Whether these words come anywhere in the rest.
    pub fn has(&self, words: &str) -> bool {
        (0..self.all.len()).any(|count| self.are_ahead(count, words))
    }

    /// Takes these words, in any case, if all of them follow.
    pub fn take(&mut self, words: &str) -> bool {
        let follows = self.follows(words);
        if follows {
            self.skip(words.split(' ').count());
        }
        follows
    }

    /// Takes the first of several phrases that follows.
    pub fn take_any(&mut self, phrases: &[&'static str]) -> Option<&'static str> {
        phrases.iter().copied().find(|phrase| self.take(phrase))
    }

    pub fn require(&mut self, words: &str) -> Result<(), ParseError> {
        if self.take(words) { Ok(()) } else { Err(self.expected(&format!("“{words}”"))) }
    }

    /// A fault at the next token.
    pub fn fault(&self, why: &str) -> ParseError {
        self.fault_at(self.next, why)
    }

    /// A fault at the token that was taken last.
    pub fn fault_before(&self, why: &str) -> ParseError {
        self.fault_at(self.next.saturating_sub(1), why)
    }

    fn fault_at(&self, place: usize, why: &str) -> ParseError {
        let (from, token) = self.all.get(place).copied().unwrap_or((self.end, ""));
        ParseError { from, to: from + token.len(), why: why.into() }
    }

    pub fn expected(&self, what: &str) -> ParseError {
        self.fault(&match self.peek() {
            "" => format!("the line ends too early; go on with {what}"),
            found => format!("“{}” is not understood here; write {what}", shorten_name(found)),
        })
    }
}

/// The beginning of a name that is too long for a message or a label.
pub fn shorten_name(name: &str) -> String {
    const MOST_LETTERS: usize = 30;
    name.chars().filter(|letter| !letter.is_control()).take(MOST_LETTERS).collect()
}
