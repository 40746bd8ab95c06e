//! Splits a configuration of nginx, such as `upstream app { server a; }`, into blocks and
//! directives.
//!
//! It is more lenient than nginx, because people paste excerpts from chats and templates. It skips
//! prose and Markdown, keeps a template's `{{ tag }}` within a word, and tolerates missing
//! semicolons and braces.

use super::Directive;
use explainer::own_data::Span;

/// The index of the block that is the whole text.
pub const ROOT: usize = 0;
/// Blocks below this depth count as part of the block around them.
const MOST_DEPTH: usize = 32;
/// A line that begins with one of these words begins a directive, even if the line before lacks its
/// semicolon.
const ALWAYS_FIRST_WORDS: [&str; 7] = [
    "server",
    "upstream",
    "location",
    "limit_req",
    "limit_req_zone",
    "limit_conn",
    "limit_conn_zone",
];
/// The usual directives whose names have no underscore, and so could also begin a sentence.
const PLAIN_NAMES: &str = "http stream events server upstream location listen root alias index \
                           rewrite return if set include allow deny internal expires resolver map \
                           hash random keepalive zone";
/// A longer line that begins with one of `PLAIN_NAMES`, and lacks a semicolon, is a sentence.
const MOST_WORDS_WITH_PLAIN_NAME: usize = 7;
/// How the tags of template languages open and close.
pub const TEMPLATE_TAGS: [(&str, &str); 3] = [("{{", "}}"), ("{%", "%}"), ("<%", "%>")];
/// How far ahead the end of a template's tag or of a sentence is looked for.
const LOOKAHEAD_BYTES: usize = 200;

/// A pair of braces. Words have lost their quotes, and keep their backslashes.
#[derive(Default)]
pub struct Block {
    /// What precedes the opening brace. It may have no words.
    pub opening: Directive,
    /// The index of the block around it.
    pub parent: usize,
    pub directives: Vec<Directive>,
    pub is_closed: bool,
}

/// The blocks in the order of the text, and the line of a quote that is never closed. Block 0 is
/// the whole text.
pub fn blocks(mut text: &str) -> (Vec<Block>, Option<u64>) {
    let mut scanner = Scanner {
        blocks: vec![Block::default()],
        line: 1,
        line_ends_like_code: ends_like_code(first_line(text)),
        ..Scanner::default()
    };
    while let Some(first) = text.chars().next() {
        let rest = scanner.read_token(text, first);
        scanner.advance(&text[..text.len() - rest.len()], rest);
        text = rest;
    }
    scanner.end_directive(Ending::WithoutSemicolon);
    (scanner.blocks, scanner.line_of_open_quote)
}

#[derive(PartialEq)]
enum Ending {
    Semicolon,
    WithoutSemicolon,
}

#[derive(Default)]
struct Scanner {
    blocks: Vec<Block>,
    /// The indexes of the open blocks, the innermost last.
    open_blocks: Vec<usize>,
    /// The words since the last semicolon or brace.
    directive: Directive,
    line: u32,
    /// In bytes.
    column: usize,
    line_ends_like_code: bool,
    line_of_open_quote: Option<u64>,
}

impl Scanner {
    /// Reads what `text` begins with, and returns the rest. `first` is its first character.
    fn read_token<'a>(&mut self, text: &'a str, first: char) -> &'a str {
        let after_first = &text[first.len_utf8()..];
        let skip_line = || &text[first_line(text).len()..];
        if first.is_whitespace() {
            return after_first;
        }

        let begins_directive = self.directive.words.is_empty();
        match first {
            '#' => return skip_line(),
            ';' => self.end_directive(Ending::Semicolon),
            '{' if tag_length(text).is_none() => self.begin_block(),
            '}' => self.end_block(),
            // Markdown's code, bullets and quotations.
            '`' | '*' | '>' if begins_directive => {}
            _ => {
                let is_prose =
                    begins_directive && !self.line_ends_like_code && !begins_like_code(text);
                return if is_prose { skip_line() } else { self.read_word(text) };
            }
        }
        after_first
    }

    /// Adds the first word of `text` to the directive, and returns the rest.
    fn read_word<'a>(&mut self, text: &'a str) -> &'a str {
        let (word, rest) = split_word(text);
        let lacks_closing_quote = text.starts_with(['"', '\'']) && word.len() + 1 == text.len();
        if lacks_closing_quote {
            self.line_of_open_quote = Some(u64::from(self.line));
        }

        let is_first_in_line = self.directive.spans.last().is_some_and(|at| at.line < self.line);
        if is_first_in_line && ALWAYS_FIRST_WORDS.contains(&word) {
            self.end_directive(Ending::WithoutSemicolon);
        }

        // People shorten an excerpt with dots.
        if !matches!(word, "..." | "…") {
            let as_written = &text[..text.len() - rest.len()];
            let end = self.column + first_line(as_written).len();
            let at = Span { line: self.line, from: self.column as u32, to: end as u32 };
            self.directive.push(word.into(), at);
        }
        rest
    }

    /// Moves the position past `consumed`, which is followed by `rest`.
    fn advance(&mut self, consumed: &str, rest: &str) {
        match consumed.rsplit_once('\n') {
            None => self.column += consumed.len(),
            Some((_, start_of_line)) => {
                self.line += consumed.matches('\n').count() as u32;
                self.column = start_of_line.len();
                self.line_ends_like_code = ends_like_code(first_line(rest));
            }
        }
    }

    fn current_block(&self) -> usize {
        self.open_blocks.last().copied().unwrap_or(ROOT)
    }

    fn end_directive(&mut self, ending: Ending) {
        let mut directive = std::mem::take(&mut self.directive);
        if !directive.words.is_empty() {
            directive.lacks_semicolon = ending == Ending::WithoutSemicolon;
            let block = self.current_block();
            self.blocks[block].directives.push(directive);
        }
    }

    fn begin_block(&mut self) {
        let opening = std::mem::take(&mut self.directive);
        let parent = self.current_block();
        if self.open_blocks.len() >= MOST_DEPTH {
            self.open_blocks.push(parent);
        } else {
            self.open_blocks.push(self.blocks.len());
            self.blocks.push(Block { opening, parent, ..Block::default() });
        }
    }

    fn end_block(&mut self) {
        self.end_directive(Ending::WithoutSemicolon);
        if let Some(block) = self.open_blocks.pop() {
            self.blocks[block].is_closed = true;
        }
    }
}

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or_default()
}

/// The start of a text's first line.
fn lookahead(text: &str) -> &str {
    first_line(&text[..text.floor_char_boundary(LOOKAHEAD_BYTES)])
}

/// The length of the template's tag with which a text begins.
fn tag_length(text: &str) -> Option<usize> {
    let (_, closer) = TEMPLATE_TAGS.iter().find(|(opener, _)| text.starts_with(opener))?;
    Some(lookahead(text).find(closer)? + closer.len())
}

/// Whether a line ends with a semicolon or a brace, apart from Markdown or a comment.
fn ends_like_code(line: &str) -> bool {
    let has_terminator =
        |code: &str| code.trim_end().trim_end_matches(['`', '*']).ends_with([';', '{', '}']);
    has_terminator(line) || line.split('#').next().is_some_and(has_terminator)
}

/// Whether a text begins with a directive, and not with a sentence, a message or a line of YAML.
fn begins_like_code(text: &str) -> bool {
    if tag_length(text).is_some() {
        return true;
    }
    let statement = lookahead(text).split([';', '{', '#']).next().unwrap_or_default().trim_end();
    let name = statement.split_whitespace().next().unwrap_or_default();

    let is_snake_case =
        name.contains('_') && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let is_plain_name = PLAIN_NAMES.split(' ').any(|plain| plain == name);
    let is_short = statement.split_whitespace().count() <= MOST_WORDS_WITH_PLAIN_NAME;
    let ends_like_prose = statement.ends_with([':', '.']);
    (is_snake_case || (is_plain_name && is_short)) && !ends_like_prose
}

/// Splits off the first word, and returns it without its quotes.
fn split_word(text: &str) -> (&str, &str) {
    match text.chars().next() {
        Some(quote @ ('"' | '\'')) => split_at_closing_quote(&text[1..], quote),
        _ => split_bare_word(text),
    }
}

fn split_at_closing_quote(text: &str, quote: char) -> (&str, &str) {
    let mut is_escaped = false;
    for (offset, letter) in text.char_indices() {
        if letter == quote && !is_escaped {
            return (&text[..offset], &text[offset + 1..]);
        }
        is_escaped = letter == '\\' && !is_escaped;
    }
    (text, "")
}

/// A word ends at a space, a semicolon or a brace, except within `${variable}` or a template's tag.
fn split_bare_word(text: &str) -> (&str, &str) {
    // The previous character, unless it was escaped or in a tag.
    let mut previous = None;
    let mut is_in_variable = false;
    let mut end_of_tag = 0;
    for (offset, letter) in text.char_indices() {
        if let Some(length) = tag_length(&text[offset..]) {
            end_of_tag = offset + length;
        }
        if previous == Some('\\') || offset < end_of_tag {
            previous = None;
            continue;
        }

        if letter == '{' && previous == Some('$') {
            is_in_variable = true;
        } else if letter == '}' && is_in_variable {
            is_in_variable = false;
        } else if letter.is_whitespace() || matches!(letter, ';' | '{' | '}') {
            return text.split_at(offset);
        }
        previous = Some(letter);
    }
    (text, "")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_quoted_word_keeps_its_braces_and_escapes() {
        let text = concat!("server {\n", r#"location ~ "^/\d{2};#'\"$" { deny all; }"#);

        let (blocks, line_of_open_quote) = super::blocks(text);

        let [_, server, location] = blocks.as_slice() else { panic!("{} blocks", blocks.len()) };
        assert_eq!(location.opening.words, ["location", "~", r#"^/\d{2};#'\"$"#]);
        assert_eq!(location.opening.line, 2);
        assert_eq!(location.parent, 1);
        assert_eq!(line_of_open_quote, None);
        assert!(location.is_closed && !server.is_closed);
    }
}
