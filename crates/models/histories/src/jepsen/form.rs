//! Parses one value in Clojure's notation (EDN) or in JSON. One parser reads both: a comma counts
//! as a space, and the colon after a quoted key of a map is skipped.

/// How many levels deep values may be nested.
const MAX_DEPTH: u32 = 32;

#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    Nil,
    Bool(bool),
    /// A number, kept as its source text.
    Number(String),
    Text(String),
    /// A keyword such as `:read`, without its colon.
    Keyword(String),
    Symbol(String),
    /// A vector, a list or a set.
    List(Vec<Form>),
    Map(Vec<(Form, Form)>),
}

impl Form {
    /// Formats the value as the string that identifies it in a history.
    pub fn name(&self) -> String {
        match self {
            Form::Nil => "nil".into(),
            Form::Bool(is) => is.to_string(),
            Form::Number(raw) => raw.trim_end_matches(['N', 'M']).to_string(),
            // A string is quoted only if it could be mistaken for another kind of value, such as a
            // number.
            Form::Text(text) => match parse(text) {
                Ok(Form::Symbol(same)) if same == *text => same,
                _ => format!("“{text}”"),
            },
            Form::Keyword(word) => format!(":{word}"),
            Form::Symbol(word) => word.clone(),
            Form::List(items) => {
                let items: Vec<String> = items.iter().map(Form::name).collect();
                format!("[{}]", items.join(" "))
            }
            Form::Map(pairs) => {
                let pairs: Vec<String> = pairs
                    .iter()
                    .map(|(key, value)| format!("{} {}", key.name(), value.name()))
                    .collect();
                format!("{{{}}}", pairs.join(", "))
            }
        }
    }

    /// The content of a string, keyword or symbol: `ok` for `"ok"`, `:ok` and `ok`.
    pub fn word(&self) -> Option<&str> {
        match self {
            Form::Text(word) | Form::Keyword(word) | Form::Symbol(word) => Some(word),
            _ => None,
        }
    }
}

/// Parses the first value of a text and ignores the rest. The error says what was expected.
pub fn parse(text: &str) -> Result<Form, &'static str> {
    Parser { text, at: 0 }.form(0)
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
}

impl Parser<'_> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    /// Skips spaces, commas and comments.
    fn skip(&mut self) {
        while let Some(byte) = self.peek() {
            match byte {
                b';' => {
                    while self.peek().is_some_and(|byte| byte != b'\n') {
                        self.at += 1;
                    }
                }
                b',' | b' ' | b'\t' | b'\n' | b'\r' | b'\x0c' => self.at += 1,
                _ => return,
            }
        }
    }

    fn form(&mut self, depth: u32) -> Result<Form, &'static str> {
        if depth > MAX_DEPTH {
            return Err("a value of at most 32 nested levels");
        }
        self.skip();
        match self.peek() {
            None => Err("a value"),
            Some(b'{') => self.map(depth),
            Some(b'[') => self.list(b']', depth),
            Some(b'(') => self.list(b')', depth),
            Some(b'"') => self.string(),
            Some(b'#') => self.tagged(depth),
            Some(b'^') => {
                // `^` begins metadata about the next value in Clojure. It is not needed, so it is
                // skipped.
                self.at += 1;
                self.form(depth + 1)?;
                self.form(depth + 1)
            }
            Some(b'\\') => {
                // A character literal, such as `\a` or `\newline`.
                self.at += 1;
                let rest = self.text.get(self.at..).unwrap_or_default();
                let first = rest.chars().next().map_or(0, char::len_utf8);
                self.at += first;
                let more = self.atom().len();
                Ok(Form::Text(rest.get(..first + more).unwrap_or_default().to_string()))
            }
            Some(b']' | b')' | b'}') => Err("a value before the closing bracket"),
            Some(_) => Ok(Self::plain(self.atom())),
        }
    }

    /// Takes everything up to a space, comma, semicolon, bracket or quote.
    fn atom(&mut self) -> &str {
        let from = self.at;
        while let Some(byte) = self.peek() {
            if byte.is_ascii_whitespace() || b",;()[]{}\"".contains(&byte) {
                break;
            }
            self.at += 1;
        }
        self.text.get(from..self.at).unwrap_or_default()
    }

    fn plain(word: &str) -> Form {
        match word {
            "nil" | "null" => return Form::Nil,
            "true" => return Form::Bool(true),
            "false" => return Form::Bool(false),
            _ => {}
        }
        if let Some(word) = word.strip_prefix(':') {
            return Form::Keyword(word.to_string());
        }
        match word.strip_prefix(['-', '+']).unwrap_or(word).bytes().next() {
            Some(b'0'..=b'9') => Form::Number(word.to_string()),
            _ => Form::Symbol(word.to_string()),
        }
    }

    fn list(&mut self, close: u8, depth: u32) -> Result<Form, &'static str> {
        self.at += 1;
        let mut items = Vec::new();
        loop {
            self.skip();
            match self.peek() {
                None => return Err("the closing bracket of this list"),
                Some(byte) if byte == close => break,
                Some(b'#') if self.skip_discarded(depth)? => {}
                Some(_) => items.push(self.form(depth + 1)?),
            }
        }
        self.at += 1;
        Ok(Form::List(items))
    }

    fn map(&mut self, depth: u32) -> Result<Form, &'static str> {
        self.at += 1;
        let mut pairs = Vec::new();
        loop {
            self.skip();
            match self.peek() {
                None => return Err("the closing brace of this map"),
                Some(b'}') => break,
                Some(b'#') if self.skip_discarded(depth)? => continue,
                Some(_) => {}
            }
            let key = self.form(depth + 1)?;
            if let Form::Text(_) = key {
                self.skip_colon();
            }
            self.skip();
            if self.peek() == Some(b'}') {
                return Err("a value after each key of a map");
            }
            pairs.push((key, self.form(depth + 1)?));
        }
        self.at += 1;
        Ok(Form::Map(pairs))
    }

    /// Skips JSON's colon after a key, but not the colon that begins a keyword, as in `{"a" :b}`.
    fn skip_colon(&mut self) {
        let key_end = self.at;
        self.skip();
        let next = self.text.as_bytes().get(self.at + 1).copied().unwrap_or(b' ');
        let follows_space = self.at > key_end;
        let begins_keyword = follows_space && next.is_ascii_alphabetic() && !self.is_literal_next();
        if self.peek() == Some(b':') && !begins_keyword {
            self.at += 1;
        }
    }

    /// Whether `true`, `false` or `null` follows the colon at the current position.
    fn is_literal_next(&self) -> bool {
        let rest = self.text.get(self.at + 1..).unwrap_or_default();
        ["true", "false", "null"].iter().any(|word| rest.starts_with(word))
    }

    /// Skips `#_` and the value after it, because `#_` removes the next value in Clojure. Returns
    /// whether there was a `#_`.
    fn skip_discarded(&mut self, depth: u32) -> Result<bool, &'static str> {
        if self.text.as_bytes().get(self.at + 1) != Some(&b'_') {
            return Ok(false);
        }
        self.at += 2;
        self.form(depth + 1)?;
        Ok(true)
    }

    /// Parses what begins with `#`: a set, a regular expression, a discarded or a tagged value.
    fn tagged(&mut self, depth: u32) -> Result<Form, &'static str> {
        self.at += 1;
        match self.peek() {
            Some(b'{') => self.list(b'}', depth),
            Some(b'"') => self.string(),
            Some(b'_') => {
                self.at += 1;
                self.form(depth + 1)?;
                self.form(depth + 1)
            }
            // A tag such as `#jepsen.history.Op` names the value's type, which is not needed.
            Some(_) if !self.atom().is_empty() => self.form(depth + 1),
            _ => Err("a value after #"),
        }
    }

    fn string(&mut self) -> Result<Form, &'static str> {
        self.at += 1;
        let mut out = String::new();
        let mut chars = self.text.get(self.at..).unwrap_or_default().char_indices();
        while let Some((place, c)) = chars.next() {
            match c {
                '"' => {
                    self.at += place + 1;
                    return Ok(Form::Text(out));
                }
                '\\' => match chars.next().map(|(_, c)| c) {
                    Some('n') => out.push('\n'),
                    Some('t') => out.push('\t'),
                    Some('r') => out.push('\r'),
                    Some('b' | 'f') => out.push(' '),
                    Some('u') => {
                        let code: String = chars.by_ref().take(4).map(|(_, c)| c).collect();
                        let code =
                            u32::from_str_radix(&code, 16).map_err(|_| "four digits after \\u")?;
                        out.push(char::from_u32(code).unwrap_or('\u{fffd}'));
                    }
                    Some(c) => out.push(c),
                    None => break,
                },
                c => out.push(c),
            }
        }
        Err("the quote that ends a text")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn edn_and_json_are_parsed() {
        let name = |text: &str| parse(text).map(|form| form.name());
        for (text, expected) in [
            ("3", "3"),
            ("-4", "-4"),
            ("3N", "3"),
            ("nil", "nil"),
            ("null", "nil"),
            (":timed-out", ":timed-out"),
            ("\"abc\"", "abc"),
            ("\"3\"", "“3”"),
            ("\"nil\"", "“nil”"),
            ("\"a\\n\\u0062\"", "“a\nb”"),
            ("[1, 2]", "[1 2]"),
            ("(1 2 ; three\n 4)", "[1 2 4]"),
            ("[1 #_[2 3] 4]", "[1 4]"),
            ("#{1 2}", "[1 2]"),
            ("#jepsen.independent.Tuple[3 [1 2]]", "[3 [1 2]]"),
            ("#inst \"2020\"", "“2020”"),
            ("^{:a 1} [2]", "[2]"),
            ("\\newline", "newline"),
            ("[\\} 1]", "[“}” 1]"),
            ("{:a 1, :b {:c nil}}", "{:a 1, :b {:c nil}}"),
            ("{\"a\":1,\"b\":{\"c\":null}}", "{a 1, b {c nil}}"),
            ("{\"a\" : true, \"b\" :false, \"c\": \"x\"}", "{a true, b false, c x}"),
            ("{\"a\" :b}", "{a :b}"),
        ] {
            assert_eq!(name(text), Ok(expected.to_string()), "{text}");
        }
        for text in
            ["", " ; only a comment", "[1", "{:a}", "{:a 1", "\"a", "\"\\u00\"", "]", "#", "[}"]
        {
            assert!(parse(text).is_err(), "{text}");
        }
        assert!(parse(&"[".repeat(100_000)).is_err());
    }

    proptest! {
        #[test]
        fn never_panics(text in "[\\[\\]{}()\"\\\\#_:; a1é,^\n-]{0,40}") {
            let _ = parse(&text).map(|form| form.name());
        }
    }
}
