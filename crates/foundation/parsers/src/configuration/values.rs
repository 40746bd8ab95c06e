//! Finds the value that follows a name, in the syntax of configuration files and programming
//! languages.

use super::CodeLine;
use super::spelling::words;

/// Longer values are not those of settings. The limits keep the scan linear.
const MOST_VALUE_BYTES: usize = 400;
const MOST_VALUE_LINES: usize = 12;
/// Chats and word processors turn straight quotes into curly ones.
const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];
const CASTS: [&str; 4] = ["(short)", "(int)", "(long)", "(string)"];

/// A word that may be a setting's name, with the text around it.
pub struct Name<'a> {
    pub word: &'a str,
    pub before: &'a str,
    pub rest: &'a str,
    pub following: &'a [CodeLine<'a>],
    /// Whether it stands where a directive does, which needs no sign before its value.
    pub is_directive: bool,
}

impl Name<'_> {
    /// `None` unless the text after the name gives it a value.
    pub fn value(&self) -> Option<String> {
        let after = self.after();
        let mut text = self.text_of_value(after)?.trim().to_string();
        let next_opens_block =
            self.following.first().is_some_and(|(_, line)| line.trim().starts_with('{'));
        let is_on_next_line =
            text.is_empty() && ([",", "=>", "->"].contains(&after) || next_opens_block);
        if text.starts_with('{') || is_on_next_line {
            let lines = self.following.iter().take(MOST_VALUE_LINES).map(|(_, line)| line.trim());
            text.extend(lines.take_while(|line| line.len() < MOST_VALUE_BYTES));
        }

        let value = first_value(default_of_variable(&text).unwrap_or(&text));
        let placeholder =
            value.strip_prefix("${").and_then(|it| it.strip_suffix('}')?.split_once(':'));
        Some(match placeholder {
            Some((_, default)) => self.without_shell_sign(default).into(),
            None if self.is_placeholder() => self.without_shell_sign(value).into(),
            None => value.into(),
        })
    }

    /// As `ACKS` in `${ACKS:all}`.
    pub fn is_placeholder(&self) -> bool {
        self.before.ends_with("${")
    }

    /// Whether the name is that of a method or a program, as in `settings.put(…)`, `rows.each do`
    /// or `redis-cli -c`.
    pub fn is_call(&self) -> bool {
        let argument = self.rest.strip_prefix(' ').unwrap_or_default();
        let is_method = self.word.contains('.')
            && argument.starts_with(|it: char| it.is_alphabetic() || it == '{');
        self.rest.starts_with('(')
            || is_method
            || (argument.starts_with('-') && !argument.starts_with("->"))
    }

    /// Whether the name's value stands in quotes.
    pub fn is_quoted_value(&self, value: &str) -> bool {
        self.after().split_once(value).is_some_and(|(before, _)| before.ends_with(QUOTES))
    }

    /// A shell writes a default as `${NAME:-1}`. In Spring, whose names are in lower case, that is
    /// minus one.
    fn without_shell_sign<'a>(&self, default: &'a str) -> &'a str {
        if default == "-1" && self.word.contains(char::is_lowercase) {
            default
        } else {
            default.trim_start_matches('-')
        }
    }

    fn is_quoted(&self) -> bool {
        self.rest.trim_start_matches('\\').starts_with(QUOTES)
    }

    /// The text before the colon of `:name` or `:"name"`, as in Ruby, Elixir and Clojure.
    fn before_symbol(&self) -> Option<&str> {
        let before = self.before.trim_end_matches(QUOTES).strip_suffix(':')?;
        (before.is_empty() || before.ends_with([' ', '\t', '(', '[', '{', ','])).then_some(before)
    }

    /// Whether a comma may stand between the name and its value, as in a call or a tuple.
    fn is_argument(&self) -> bool {
        let opens_tuple =
            self.before_symbol().is_some_and(|before| before.ends_with(['(', '[', '{']));
        self.is_quoted() || self.word.ends_with("_CONFIG") || opens_tuple
    }

    /// What follows the name, and the quotes and brackets that close it.
    fn after(&self) -> &str {
        let rest = &self.rest[..self.rest.floor_char_boundary(MOST_VALUE_BYTES)];
        // A call may wrap a name, as in `put(producerPrefix(ACKS_CONFIG), "1")`.
        let is_wrapped = self.is_argument();
        let closes_name = |sign: char| {
            QUOTES.contains(&sign) || sign == ']' || (is_wrapped && ")\\".contains(sign))
        };
        rest.trim_start_matches(closes_name).trim_start_matches(">>").trim_start()
    }

    fn text_of_value<'a>(&'a self, after: &'a str) -> Option<&'a str> {
        if self.before.ends_with("</") {
            return None;
        }
        if let Some(value) = self.paired_value(after) {
            return Some(value);
        }
        let follows_key = self.before.trim_end_matches(QUOTES).trim_end().ends_with(':');
        if self.is_quoted() && follows_key && self.before_symbol().is_none() {
            // As in `"topic": "acks", "size": 1`.
            return None;
        }
        if after.is_empty() || after == ":" {
            return item_in(self.following.first()?.1);
        }
        if let Some(value) = after.strip_prefix(':').and_then(after_type) {
            return Some(value);
        }
        let is_keyword = self.before_symbol().is_some() && self.rest.starts_with(' ');
        if is_keyword && after.starts_with(':') {
            // In Clojure's `:acks :all`, the colon is part of the value.
            return Some(after);
        }
        if let Some(value) =
            ["=>", "->", ":=", "=", ":"].iter().find_map(|sign| after.strip_prefix(sign))
        {
            return Some(value);
        }
        if self.rest.starts_with('(') {
            return Some(after);
        }
        if after.starts_with("....") {
            // HikariCP logs its settings with dots between name and value.
            return Some(after.trim_start_matches('.'));
        }
        if let Some(content) = after.strip_prefix('>').filter(|content| content.contains("</")) {
            return Some(content);
        }
        if self.before.trim_matches(['|', ' ', '`']).is_empty()
            && let Some(cell) = after.strip_prefix('|')
        {
            return Some(cell);
        }
        if self.is_argument() {
            let is_literal =
                after.starts_with(QUOTES) || after.starts_with(|it: char| it.is_ascii_digit());
            let is_plain_pair =
                is_literal || after.starts_with("true") || after.starts_with("false");
            let value = after.strip_prefix(',').or(after.strip_prefix("to "));
            return value.or((is_keyword || is_plain_pair).then_some(after));
        }
        ((self.is_directive || is_keyword) && self.rest.starts_with([' ', '\t'])).then_some(after)
    }

    /// The value in a field of its own, as in `{"name": "acks", "value": "all"}`, Kubernetes' `env`
    /// or XML.
    fn paired_value<'a>(&'a self, after: &'a str) -> Option<&'a str> {
        let closing_tag = after.strip_prefix("</").and_then(|tag| tag.split_once('>'));
        let after = closing_tag.map_or(after, |(_, rest)| rest).trim_matches([',', '>', ' ']);
        let field = if after.is_empty() { self.following.first()?.1 } else { after };
        let field = field[..field.floor_char_boundary(MOST_VALUE_BYTES)].trim_start();
        let field = field.trim_start_matches('<').trim_start_matches(QUOTES);
        let (label, rest) = field.split_at(field.find(|it: char| !it.is_ascii_alphabetic())?);
        // Maven's `<version>` follows the name of a library.
        let is_value =
            label.eq_ignore_ascii_case("value") || (label == "version" && closing_tag.is_some());
        // A name that is itself a key has its own value, as in `acks: all`.
        let is_key = self.rest.starts_with([':', '=']);
        if !is_value || is_key {
            return None;
        }
        let rest = rest.trim_start_matches(QUOTES).trim_start();
        ["=>", ":", "=", ">"].iter().find_map(|sign| rest.strip_prefix(sign))
    }
}

/// The value in a declaration with a type: `int = 500` gives `500`.
fn after_type(text: &str) -> Option<&str> {
    let (type_name, value) = text.trim_start().split_once(" = ")?;
    type_name.chars().all(|it| it.is_ascii_alphanumeric()).then_some(value)
}

/// The value under a name: in a list, or in a reply of redis-cli.
fn item_in(line: &str) -> Option<&str> {
    let line = line.trim_start().trim_start_matches(|it: char| it.is_ascii_digit());
    let value = ["- ", ") "].iter().find_map(|sign| line.strip_prefix(sign));
    value.filter(|value| value.len() < MOST_VALUE_BYTES)
}

/// The text from the default in `getenv("ACKS", "all")` or `process.env.ACKS || "all"` on.
fn default_of_variable(text: &str) -> Option<&str> {
    let (lookup, rest) = text.split_at(text.find([',', '|', '?'])?);
    let names_environment = words(lookup)
        .iter()
        .any(|word| ["env", "getenv", "environ", "environment"].contains(&&**word));
    if !names_environment || lookup.trim().contains(' ') || lookup.starts_with(QUOTES) {
        return None;
    }
    let is_within_call = lookup.matches('(').count() > lookup.matches(')').count();
    let default = if is_within_call { rest.strip_prefix(',') } else { None };
    default
        .or(["||", "??", "?:"].iter().find_map(|sign| rest.strip_prefix(sign)))
        .map(str::trim_start)
}

/// A text up to the end of its first value, without quotes.
fn first_value(text: &str) -> &str {
    let text = without_cast(text)
        .trim_start_matches("<<")
        .trim_start_matches([':', '\\'])
        .trim_start_matches(QUOTES);
    let mut depth = 0u32;
    let mut end = text.len();
    for (at, sign) in text.char_indices() {
        let rest = &text[at + sign.len_utf8()..];
        match sign {
            '(' | '[' | '{' => depth += 1,
            ')' if depth == 1 && !rest.trim_start().starts_with(['*', '/', '+', '-']) => {
                end = at + 1
            }
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            ',' if continues_value(rest) => {}
            ')' | ']' | '}' | ',' | ';' | '\\' | '<' | '|' if depth == 0 => end = at,
            ' ' | '\t' if depth == 0 && begins_setting(rest) => end = at,
            quote if depth == 0 && QUOTES.contains(&quote) => end = at,
            _ => {}
        }
        if end < text.len() {
            break;
        }
    }
    let value = text[..end].trim();
    let value = value.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or(value);
    without_cast(value).trim_matches(QUOTES)
}

fn without_cast(text: &str) -> &str {
    CASTS.iter().find_map(|cast| text.strip_prefix(cast)).map_or(text, str::trim_start)
}

/// Whether a comma before this text is within a list or a number, rather than before the next
/// setting.
fn continues_value(rest: &str) -> bool {
    let item = rest.trim_start().split([',', '"', '\'', ')']).next().unwrap_or_default();
    !item.is_empty() && item.chars().all(|it| it.is_ascii_alphanumeric() || "._-".contains(it))
}

fn begins_setting(rest: &str) -> bool {
    let mut words = rest.split_whitespace();
    let first = words.next().unwrap_or_default();
    let is_option_or_keyword = first.starts_with(['-', ':']) && first.contains(char::is_alphabetic);
    is_option_or_keyword
        || first.contains('=')
        || first.eq_ignore_ascii_case("and")
        || words.next() == Some("=")
}
