//! Splits a configuration of nginx into blocks and statements, and passes over the prose and markup
//! around it.

use super::Directive;
use explainer::own_data::Span;

/// Blocks below this depth count as part of the block around them.
const DEEPEST: usize = 32;
/// A line that begins with one of these words begins a statement, even if the line before lacks its
/// semicolon.
const ALWAYS_FIRST: [&str; 7] = [
    "server",
    "upstream",
    "location",
    "limit_req",
    "limit_req_zone",
    "limit_conn",
    "limit_conn_zone",
];
/// The usual directives whose names have no underscore.
const PLAIN_NAMES: &str = "http stream events server upstream location listen root alias index \
                           rewrite return if set include allow deny internal expires resolver map \
                           hash random keepalive zone";
pub const TEMPLATE_TAGS: [(&str, &str); 3] = [("{{", "}}"), ("{%", "%}"), ("<%", "%>")];
/// How far ahead the end of a template's tag or of a sentence is looked for, in bytes.
const REACH: usize = 200;
const MOST_WORDS_WITHOUT_END: usize = 7;

/// A pair of braces. Words have lost their quotes, and keep their backslashes.
#[derive(Default)]
pub struct Block {
    /// What stands before the brace. It may have no words.
    pub opening: Directive,
    pub parent: usize,
    pub directives: Vec<Directive>,
    pub is_closed: bool,
}

#[derive(Default)]
struct Scanner {
    blocks: Vec<Block>,
    open: Vec<usize>,
    statement: Directive,
}

impl Scanner {
    fn current(&self) -> usize {
        self.open.last().copied().unwrap_or(0)
    }

    fn end_statement(&mut self, lacks_semicolon: bool) {
        let statement = std::mem::take(&mut self.statement);
        let block = self.current();
        if !statement.words.is_empty() {
            self.blocks[block].directives.push(Directive { lacks_semicolon, ..statement });
        }
    }

    fn begin_block(&mut self) {
        let opening = std::mem::take(&mut self.statement);
        let parent = self.current();
        if self.open.len() >= DEEPEST {
            return self.open.push(parent);
        }
        self.open.push(self.blocks.len());
        self.blocks.push(Block { opening, parent, ..Block::default() });
    }

    fn end_block(&mut self) {
        self.end_statement(true);
        if let Some(block) = self.open.pop() {
            self.blocks[block].is_closed = true;
        }
    }

    fn add_word(&mut self, word: &str, at: Span) {
        if self.statement.spans.last().is_some_and(|last| last.line < at.line)
            && ALWAYS_FIRST.contains(&word)
        {
            self.end_statement(true);
        }
        // People shorten an excerpt with dots.
        if !matches!(word, "..." | "…") {
            self.statement.push(word.into(), at);
        }
    }
}

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or_default()
}

fn nearby(text: &str) -> &str {
    first_line(&text[..text.floor_char_boundary(REACH)])
}

/// The length of the template's tag with which a text begins.
fn tag_length(text: &str) -> Option<usize> {
    let (_, closes) = TEMPLATE_TAGS.iter().find(|(opens, _)| text.starts_with(opens))?;
    Some(nearby(text).find(closes)? + closes.len())
}

fn ends_like_code(line: &str) -> bool {
    let ends = |code: &str| code.trim_end().trim_end_matches(['`', '*']).ends_with([';', '{', '}']);
    ends(line) || line.split('#').next().is_some_and(ends)
}

/// Whether a text begins with a directive, and not with a sentence, a message or a line of YAML.
fn begins_like_code(text: &str) -> bool {
    let head = nearby(text).split([';', '{', '#']).next().unwrap_or_default().trim_end();
    let name = head.split_whitespace().next().unwrap_or_default();
    let is_name =
        name.contains('_') && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let is_short = head.split_whitespace().count() <= MOST_WORDS_WITHOUT_END;
    let is_plain = is_short && PLAIN_NAMES.split(' ').any(|known| known == name);
    tag_length(text).is_some() || ((is_name || is_plain) && !head.ends_with([':', '.']))
}

/// Splits off the first word, and returns it without its quotes.
fn split_word(text: &str) -> (&str, &str) {
    let quote = text.chars().next().filter(|first| matches!(first, '"' | '\''));
    let text = &text[usize::from(quote.is_some())..];
    let mut before = ' ';
    let mut is_in_variable = false;
    let mut end_of_tag = 0;
    for (at, letter) in text.char_indices() {
        if quote.is_none()
            && let Some(length) = tag_length(&text[at..])
        {
            end_of_tag = at + length;
        }
        match letter {
            _ if before == '\\' || at < end_of_tag => {
                before = ' ';
                continue;
            }
            _ if quote == Some(letter) => return (&text[..at], &text[at + 1..]),
            _ if quote.is_some() => {}
            '{' if before == '$' => is_in_variable = true,
            '}' if is_in_variable => is_in_variable = false,
            _ if letter.is_whitespace() || matches!(letter, ';' | '{' | '}') => {
                return text.split_at(at);
            }
            _ => {}
        }
        before = letter;
    }
    (text, "")
}

/// The blocks in the order of the text, and the line of a quote that is never closed. Block 0 is
/// the whole text.
pub fn blocks(mut text: &str) -> (Vec<Block>, Option<u64>) {
    let mut scanner = Scanner { blocks: vec![Block::default()], ..Scanner::default() };
    let mut line = 1;
    let mut column = 0;
    let mut open_quote = None;
    let mut is_code = ends_like_code(first_line(text));
    while let Some(first) = text.chars().next() {
        let mut rest = &text[first.len_utf8()..];
        let is_first = scanner.statement.words.is_empty();
        match first {
            '#' => rest = &text[first_line(text).len()..],
            ';' => scanner.end_statement(false),
            '{' if tag_length(text).is_none() => scanner.begin_block(),
            '}' => scanner.end_block(),
            '`' | '*' | '>' if is_first => {}
            _ if first.is_whitespace() => {}
            _ if is_first && !is_code && !begins_like_code(text) => {
                rest = &text[first_line(text).len()..]
            }
            _ => {
                let word;
                (word, rest) = split_word(text);
                if matches!(first, '"' | '\'') && word.len() + 1 == text.len() {
                    open_quote = Some(u64::from(line));
                }
                let length = first_line(&text[..text.len() - rest.len()]).len();
                scanner.add_word(
                    word,
                    Span { line, from: column as u32, to: (column + length) as u32 },
                );
            }
        }
        let passed = &text[..text.len() - rest.len()];
        column += passed.len();
        if let Some((_, last)) = passed.rsplit_once('\n') {
            line += passed.matches('\n').count() as u32;
            column = last.len();
            is_code = ends_like_code(first_line(rest));
        }
        text = rest;
    }
    scanner.end_statement(true);
    (scanner.blocks, open_quote)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_quoted_heading_keeps_its_braces_and_escapes() {
        let (blocks, open_quote) =
            super::blocks(concat!("server {\n", r#"location ~ "^/\d{2};#'\"$" { deny all; }"#));
        let [_, server, location] = blocks.as_slice() else { panic!("{} blocks", blocks.len()) };
        assert_eq!(location.opening.words, ["location", "~", r#"^/\d{2};#'\"$"#]);
        assert_eq!((location.opening.line, location.parent, open_quote), (2, 1, None));
        assert!(location.is_closed && !server.is_closed);
    }
}
