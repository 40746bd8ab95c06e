//! Finds the value that follows a setting's name, in the syntax of many configuration files and
//! programming languages. All of these give `acks` the value `all`:
//!
//! ```text
//! acks=all
//! acks: ${ACKS:all}
//! props.put("acks", "all");
//! {"name": "acks", "value": "all"}
//! <acks>all</acks>
//! ```
//!
//! The first step finds where the value begins, and the second one where it ends.

use super::CodeLine;
use super::spelling::words;

/// No setting has a longer value. The limits keep the scan linear.
const MOST_VALUE_BYTES: usize = 400;
const MOST_VALUE_LINES: usize = 12;
/// Chats and word processors turn straight quotes into curly ones.
const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];
const CASTS: [&str; 4] = ["(short)", "(int)", "(long)", "(string)"];
const ASSIGNMENT_OPERATORS: [&str; 5] = ["=>", "->", ":=", "=", ":"];

/// A word that may be a setting's name, with the text around it.
pub struct NameInContext<'a> {
    pub word: &'a str,
    /// The part of the line before the word.
    pub before: &'a str,
    /// The part of the line after the word.
    pub after: &'a str,
    pub next_lines: &'a [CodeLine<'a>],
    /// Whether the word is in the position of a directive, whose value follows after a mere space,
    /// as in `maxmemory 2gb`.
    pub is_directive: bool,
}

impl<'a> NameInContext<'a> {
    /// `None` unless the text after the name gives it a value.
    pub fn value(&self) -> Option<String> {
        let rest = self.after_closing_quotes();
        let mut text = self.start_of_value(rest)?.trim().to_string();

        let next_line_opens_block =
            self.next_line().is_some_and(|line| line.trim().starts_with('{'));
        let line_ends_with_operator = [",", "=>", "->"].contains(&rest);
        let is_on_next_line = text.is_empty() && (line_ends_with_operator || next_line_opens_block);
        if text.starts_with('{') || is_on_next_line {
            let lines = self.next_lines.iter().take(MOST_VALUE_LINES).map(|(_, line)| line.trim());
            text.extend(lines.take_while(|line| line.len() < MOST_VALUE_BYTES));
        }

        let value = first_value(default_of_environment_variable(&text).unwrap_or(&text));
        let value = match default_of_placeholder(value) {
            Some(default) => self.without_shell_dash(default),
            None if self.is_placeholder() => self.without_shell_dash(value),
            None => value,
        };
        Some(value.into())
    }

    /// Whether the name names a placeholder, as `ACKS` does in `${ACKS:all}`.
    pub fn is_placeholder(&self) -> bool {
        self.before.ends_with("${")
    }

    /// Whether the name belongs to a method or a program, as in `settings.put(…)`, `rows.each do`
    /// or `redis-cli -c`.
    pub fn is_call(&self) -> bool {
        let argument = self.after.strip_prefix(' ').unwrap_or_default();
        let is_method = self.word.contains('.')
            && argument.starts_with(|letter: char| letter.is_alphabetic() || letter == '{');
        let is_program = argument.starts_with('-') && !argument.starts_with("->");
        self.after.starts_with('(') || is_method || is_program
    }

    /// Whether the name's value is in quotes.
    pub fn is_quoted_value(&self, value: &str) -> bool {
        let around_value = self.after_closing_quotes().split_once(value);
        around_value.is_some_and(|(before_value, _)| before_value.ends_with(QUOTES))
    }

    fn next_line(&self) -> Option<&'a str> {
        self.next_lines.first().map(|(_, line)| *line)
    }

    /// A shell writes the default 1 as `${NAME:-1}`. In Spring, whose names are in lower case, that
    /// is minus one.
    fn without_shell_dash<'v>(&self, default: &'v str) -> &'v str {
        let is_minus_one = default == "-1" && self.word.contains(char::is_lowercase);
        if is_minus_one { default } else { default.trim_start_matches('-') }
    }

    /// Whether the name is in quotes, which may be escaped.
    fn is_quoted(&self) -> bool {
        self.after.trim_start_matches('\\').starts_with(QUOTES)
    }

    /// If the name is a symbol of Ruby, Elixir or Clojure, such as `:name` or `:"name"`, returns
    /// the text before its colon.
    fn before_symbol(&self) -> Option<&str> {
        let before = self.before.trim_end_matches(QUOTES).strip_suffix(':')?;
        let colon_begins_word =
            before.is_empty() || before.ends_with([' ', '\t', '(', '[', '{', ',']);
        colon_begins_word.then_some(before)
    }

    /// Whether a comma may separate the name from its value, as in a call or a tuple.
    fn is_argument(&self) -> bool {
        let begins_tuple =
            self.before_symbol().is_some_and(|before| before.ends_with(['(', '[', '{']));
        self.is_quoted() || self.word.ends_with("_CONFIG") || begins_tuple
    }

    /// The text after the name, without the quotes and brackets that close the name.
    fn after_closing_quotes(&self) -> &'a str {
        let after = &self.after[..self.after.floor_char_boundary(MOST_VALUE_BYTES)];
        // A call may wrap an argument, as in `put(producerPrefix(ACKS_CONFIG), "1")`.
        let is_argument = self.is_argument();
        let closes_name = |letter: char| match letter {
            ']' => true,
            ')' | '\\' => is_argument,
            _ => QUOTES.contains(&letter),
        };
        // Erlang writes a string as `<<"acks">>`.
        after.trim_start_matches(closes_name).trim_start_matches(">>").trim_start()
    }

    /// The text from the start of the value on. `rest` is the result of `after_closing_quotes`.
    fn start_of_value(&self, rest: &'a str) -> Option<&'a str> {
        let is_closing_tag = self.before.ends_with("</");
        if is_closing_tag {
            return None;
        }
        if let Some(value) = self.in_value_field(rest) {
            return Some(value);
        }

        // In `"topic": "acks", "size": 1`, the word `acks` is a value itself.
        let follows_key = self.before.trim_end_matches(QUOTES).trim_end().ends_with(':');
        if self.is_quoted() && follows_key && self.before_symbol().is_none() {
            return None;
        }

        let ends_line = rest.is_empty() || rest == ":";
        if ends_line {
            return list_item_in(self.next_line()?);
        }
        self.after_operator(rest).or_else(|| self.without_operator(rest))
    }

    /// Whether the name is a symbol that a space follows, as in Clojure's `:acks "all"`.
    fn is_keyword(&self) -> bool {
        self.before_symbol().is_some() && self.after.starts_with(' ')
    }

    /// Finds a value that punctuation, such as `=`, connects with the name.
    fn after_operator(&self, rest: &'a str) -> Option<&'a str> {
        // `acks: int = 1`
        if let Some(value) = rest.strip_prefix(':').and_then(after_type) {
            return Some(value);
        }
        // In Clojure's `:acks :all`, the colon is part of the value.
        if self.is_keyword() && rest.starts_with(':') {
            return Some(rest);
        }
        if let Some(value) = strip_any_prefix(rest, &ASSIGNMENT_OPERATORS) {
            return Some(value);
        }
        // `acks("all")`
        if self.after.starts_with('(') {
            return Some(rest);
        }
        // HikariCP logs its settings with dots between name and value.
        if rest.starts_with("....") {
            return Some(rest.trim_start_matches('.'));
        }
        // `<acks>all</acks>`
        if let Some(content) = rest.strip_prefix('>')
            && content.contains("</")
        {
            return Some(content);
        }
        // `| acks | all |`
        let is_first_cell = self.before.trim_matches(['|', ' ', '`']).is_empty();
        if is_first_cell { rest.strip_prefix('|') } else { None }
    }

    /// Finds a value that is the next argument, or simply the next word.
    fn without_operator(&self, rest: &'a str) -> Option<&'a str> {
        if !self.is_argument() {
            let takes_next_word = self.is_directive || self.is_keyword();
            return (takes_next_word && self.after.starts_with([' ', '\t'])).then_some(rest);
        }

        // `put("acks", "all")`, and Kotlin's `"acks" to "all"`
        if let Some(value) = strip_any_prefix(rest, &[",", "to "]) {
            return Some(value);
        }
        // `"acks" "all"`
        let is_literal = rest.starts_with(QUOTES)
            || rest.starts_with(|letter: char| letter.is_ascii_digit())
            || rest.starts_with("true")
            || rest.starts_with("false");
        (self.is_keyword() || is_literal).then_some(rest)
    }

    /// Finds a value in a field of its own, as in `{"name": "acks", "value": "all"}`, Kubernetes'
    /// `env` or XML.
    fn in_value_field(&self, rest: &'a str) -> Option<&'a str> {
        // A name that is itself a key has its own value, as in `acks: all`.
        if self.after.starts_with([':', '=']) {
            return None;
        }

        let closing_tag = rest.strip_prefix("</").and_then(|tag| tag.split_once('>'));
        let rest = closing_tag.map_or(rest, |(_, after_tag)| after_tag);
        let rest = rest.trim_matches([',', '>', ' ']);
        let next_field = if rest.is_empty() { self.next_line()? } else { rest };
        let next_field = &next_field[..next_field.floor_char_boundary(MOST_VALUE_BYTES)];
        let next_field = next_field.trim_start().trim_start_matches('<').trim_start_matches(QUOTES);

        let label_end = next_field.find(|letter: char| !letter.is_ascii_alphabetic())?;
        let (label, after_label) = next_field.split_at(label_end);
        // Maven's `<version>` follows the name of a library.
        let is_maven_version = label == "version" && closing_tag.is_some();
        if !label.eq_ignore_ascii_case("value") && !is_maven_version {
            return None;
        }
        let after_label = after_label.trim_start_matches(QUOTES).trim_start();
        strip_any_prefix(after_label, &["=>", ":", "=", ">"])
    }
}

/// Removes the first of the prefixes that the text has.
fn strip_any_prefix<'a>(text: &'a str, prefixes: &[&str]) -> Option<&'a str> {
    prefixes.iter().find_map(|prefix| text.strip_prefix(prefix))
}

/// The value in a declaration with a type: `int = 500` gives `500`.
fn after_type(text: &str) -> Option<&str> {
    let (type_name, value) = text.trim_start().split_once(" = ")?;
    type_name.chars().all(|letter| letter.is_ascii_alphanumeric()).then_some(value)
}

/// The value in a line of a YAML list (`- all`) or of a reply of redis-cli (`2) "all"`).
fn list_item_in(line: &str) -> Option<&str> {
    let after_number = line.trim_start().trim_start_matches(|letter: char| letter.is_ascii_digit());
    strip_any_prefix(after_number, &["- ", ") "]).filter(|value| value.len() < MOST_VALUE_BYTES)
}

/// `${ACKS:all}` gives `all`.
fn default_of_placeholder(value: &str) -> Option<&str> {
    let (_name, default) = value.strip_prefix("${")?.strip_suffix('}')?.split_once(':')?;
    Some(default)
}

/// In `getenv("ACKS", "all")` or `process.env.ACKS || "all"`, returns the text from `"all"` on.
fn default_of_environment_variable(text: &str) -> Option<&str> {
    let (lookup, rest) = text.split_at(text.find([',', '|', '?'])?);
    let names_environment = words(lookup)
        .iter()
        .any(|word| matches!(word.as_str(), "env" | "getenv" | "environ" | "environment"));
    let is_one_expression = !lookup.trim().contains(' ') && !lookup.starts_with(QUOTES);
    if !names_environment || !is_one_expression {
        return None;
    }

    let is_within_call = lookup.matches('(').count() > lookup.matches(')').count();
    let default = match rest.strip_prefix(',') {
        Some(second_argument) if is_within_call => second_argument,
        _ => strip_any_prefix(rest, &["||", "??", "?:"])?,
    };
    Some(default.trim_start())
}

/// The value with which a text begins, without its quotes, brackets and cast.
fn first_value(text: &str) -> &str {
    let text = without_cast(text)
        .trim_start_matches("<<")
        .trim_start_matches([':', '\\'])
        .trim_start_matches(QUOTES);
    let value = text[..value_length(text)].trim();
    let inside_brackets = value.strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
    without_cast(inside_brackets.unwrap_or(value)).trim_matches(QUOTES)
}

/// The length in bytes of the value with which a text begins.
fn value_length(text: &str) -> usize {
    let mut depth = 0u32;
    for (offset, letter) in text.char_indices() {
        let rest = &text[offset + letter.len_utf8()..];
        match letter {
            '(' | '[' | '{' => depth += 1,
            // The end of a call ends the value, unless a calculation goes on.
            ')' if depth == 1 && !rest.trim_start().starts_with(['*', '/', '+', '-']) => {
                return offset + 1;
            }
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            _ => {
                if depth == 0 && ends_value(letter, rest) {
                    return offset;
                }
            }
        }
    }
    text.len()
}

/// Whether a character outside of all brackets ends a value. `rest` is the text after it.
fn ends_value(letter: char, rest: &str) -> bool {
    match letter {
        ')' | ']' | '}' | ';' | '\\' | '<' | '|' => true,
        ',' => !begins_with_list_item(rest),
        ' ' | '\t' => begins_with_setting(rest),
        _ => QUOTES.contains(&letter),
    }
}

fn without_cast(text: &str) -> &str {
    strip_any_prefix(text, &CASTS).map_or(text, str::trim_start)
}

/// Whether the text after a comma continues a list or a number, and is not the next setting.
fn begins_with_list_item(text: &str) -> bool {
    let item = text.trim_start().split([',', '"', '\'', ')']).next().unwrap_or_default();
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    !item.is_empty() && item.chars().all(is_plain)
}

/// Whether the text after a space is the next setting: `--name`, `:name`, `name=…`, `name = …` or
/// CQL's `AND …`.
fn begins_with_setting(text: &str) -> bool {
    let mut words = text.split_whitespace();
    let first = words.next().unwrap_or_default();
    let is_option_or_keyword = first.starts_with(['-', ':']) && first.contains(char::is_alphabetic);
    is_option_or_keyword
        || first.contains('=')
        || first.eq_ignore_ascii_case("and")
        || words.next() == Some("=")
}
