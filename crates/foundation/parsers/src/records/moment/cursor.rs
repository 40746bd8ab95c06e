//! A position in a text, with which dates and times are parsed from left to right.

/// A parser that returns `None` may have moved the cursor, unless it is called through `attempt`.
#[derive(Clone, Copy)]
pub struct Cursor<'a> {
    rest: &'a str,
}

impl<'a> Cursor<'a> {
    pub fn new(text: &'a str) -> Cursor<'a> {
        Cursor { rest: text }
    }

    /// The text that has not been consumed yet.
    pub fn rest(&self) -> &'a str {
        self.rest
    }

    /// Runs a parser, and moves on only if it succeeds.
    pub fn attempt<T>(&mut self, parse: impl FnOnce(&mut Cursor<'a>) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        let parsed = parse(&mut ahead)?;
        *self = ahead;
        Some(parsed)
    }

    pub fn take_while(&mut self, is_wanted: impl Fn(char) -> bool) -> &'a str {
        let end = self.rest.find(|letter| !is_wanted(letter)).unwrap_or(self.rest.len());
        let (taken, rest) = self.rest.split_at(end);
        self.rest = rest;
        taken
    }

    /// Consumes the next character if it is among these, and otherwise nothing.
    pub fn one_of(&mut self, letters: &str) -> Option<char> {
        let letter = self.rest.chars().next().filter(|next| letters.contains(*next))?;
        self.rest = &self.rest[letter.len_utf8()..];
        Some(letter)
    }

    /// Consumes `text`, if it comes next.
    pub fn skip(&mut self, text: &str) {
        self.rest = self.rest.strip_prefix(text).unwrap_or(self.rest);
    }

    /// Also skips the narrow no-break space that some programs put before AM and PM.
    pub fn skip_spaces(&mut self) {
        self.take_while(|letter| letter == ' ' || letter == '\u{202f}');
    }

    pub fn digits(&mut self) -> &'a str {
        self.take_while(|letter| letter.is_ascii_digit())
    }

    /// Reads a number that has exactly this many digits.
    pub fn number_of_length(&mut self, length: usize) -> Option<u32> {
        let digits = self.digits();
        if digits.len() == length { digits.parse().ok() } else { None }
    }

    /// Reads a number with one or two digits.
    pub fn short_number(&mut self) -> Option<u32> {
        let digits = self.digits();
        if matches!(digits.len(), 1 | 2) { digits.parse().ok() } else { None }
    }
}
